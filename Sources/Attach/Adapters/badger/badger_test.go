package badger

import (
	"fmt"
	"math/rand"
	"os"
	"reflect"
	"sort"
	"strings"
	"testing"

	"raftarium/badger/table"
	"raftarium/badger/y"
)

type model map[string]string

func (m model) copy() model {
	result := model{}
	for key, value := range m {
		result[key] = value
	}
	return result
}

// An openTxn is a transaction, what it must see, and what it has written; "" is a deletion.
type openTxn struct {
	*Txn
	view, writes model
}

func (m model) set(key, value string) {
	m[key] = value
	if value == "" {
		delete(m, key)
	}
}

// Short keys from few bytes collide, and are prefixes of each other.
func randomKey(random *rand.Rand) (key string) {
	for count := 1 + random.Intn(3); count > 0; count-- {
		key += []string{"\x00", "a", "\xff"}[random.Intn(3)]
	}
	return key
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// compare looks up a key, and iterates from it to the end.
func compare(t *testing.T, txn *Txn, view model, key string) {
	item, err := txn.Get([]byte(key))
	if expected, exists := view[key]; exists != (err == nil) || !exists && err != ErrKeyNotFound {
		t.Fatalf("Get(%q) returns %v, but the map has %q", key, err, expected)
	} else if exists {
		if value, _ := item.Value(); string(value) != expected {
			t.Fatalf("Get(%q) is %q, but the map has %q", key, value, expected)
		}
	}
	var keys, expected, found []string
	for other := range view {
		if other >= key {
			keys = append(keys, other)
		}
	}
	sort.Strings(keys)
	for _, other := range keys {
		expected = append(expected, fmt.Sprint(other, "=", view[other], strings.HasPrefix(other, key)))
	}
	items := txn.NewIterator(DefaultIteratorOptions)
	defer items.Close()
	for items.Seek([]byte(key)); items.Valid(); items.Next() {
		value, _ := items.Item().ValueCopy(nil)
		hasPrefix := items.ValidForPrefix([]byte(key))
		found = append(found, fmt.Sprint(string(items.Item().Key()), "=", string(value), hasPrefix))
	}
	if !reflect.DeepEqual(found, expected) {
		t.Fatalf("from %q, the iterator finds %q, but the map has %q", key, found, expected)
	}
}

func TestOverlappingTransactionsBehaveLikeCopiesOfAMap(t *testing.T) {
	for seed := int64(0); seed < 30; seed++ {
		random, db, saved := rand.New(rand.NewSource(seed)), new(DB), model{}
		var open [3]*openTxn
		for step := 0; step < 300; step++ {
			slot, key := random.Intn(len(open)), randomKey(random)
			if open[slot] == nil {
				open[slot] = &openTxn{db.NewTransaction(true), saved.copy(), model{}}
			}
			switch txn, choice := open[slot], random.Intn(10); {
			case choice < 4:
				value := []byte(fmt.Sprint(step))
				check(t, txn.Set([]byte(key), value))
				txn.view[key], txn.writes[key] = string(value), string(value)
			case choice < 6:
				check(t, txn.Delete([]byte(key)))
				txn.view.set(key, "")
				txn.writes[key] = ""
			case choice < 8:
				check(t, txn.Commit())
				for key, value := range txn.writes {
					saved.set(key, value)
				}
				open[slot] = nil
			case choice == 8:
				txn.Discard()
				open[slot] = nil
			}
			for _, txn := range open {
				if txn != nil {
					compare(t, txn.Txn, txn.view, randomKey(random))
				}
			}
			compare(t, db.NewTransaction(false), saved, key)
		}
	}
}

func TestACrashBeforeAWriteLosesAllOfIt(t *testing.T) {
	db, count := new(DB), 0
	db.BeforeWrite = func(writes []*Item) { count = len(writes); panic("crash") }
	func() {
		defer func() { _ = recover() }()
		db.Update(func(txn *Txn) error {
			check(t, txn.Set([]byte("a"), []byte("1")))
			return txn.Set([]byte("b"), []byte("2"))
		})
	}()
	if compare(t, db.NewTransaction(false), model{}, "a"); count != 2 {
		t.Fatalf("the hook saw %d of 2 writes", count)
	}
}

func TestAnEntryThatIsWrittenTwiceGetsAnotherKey(t *testing.T) {
	db, entry := new(DB), &Entry{Key: []byte("a"), Value: []byte("1")}
	for i := 0; i < 2; i++ {
		check(t, db.Update(func(txn *Txn) error { return txn.SetEntry(entry) }))
	}
	compare(t, db.NewTransaction(false), model{"a": "1", "a\xff\xff\xff\xff\xff\xff\xff\xfe": "1"}, "a")
}

func TestMisuseIsAnError(t *testing.T) {
	db, key := new(DB), []byte("a")
	discarded := db.NewTransaction(true)
	discarded.Discard()
	found := []error{
		db.NewTransaction(false).Set(key, key), db.NewTransaction(true).Delete(nil), discarded.Commit(),
	}
	if !reflect.DeepEqual(found, []error{ErrReadOnlyTxn, ErrEmptyKey, ErrDiscardedTxn}) {
		t.Fatal(found)
	}
}

func TestAnIngestedTableAddsItsKeys(t *testing.T) {
	db, expected := new(DB), model{"a": "old", "b": strings.Repeat("x", 300), "c": "3"}
	check(t, db.Update(func(txn *Txn) error { return txn.Set([]byte("a"), []byte("old")) }))
	file, err := os.Create(t.TempDir() + "/table")
	check(t, err)
	builder := table.NewExternalTableBuilder(file, nil, nil)
	for _, key := range []string{"b", "c"} {
		check(t, builder.Add([]byte(key), y.ValueStruct{Value: []byte(expected[key])}))
	}
	check(t, builder.Finish())
	builder.Close()
	file, err = os.Open(file.Name())
	check(t, err)
	defer file.Close()
	_, err = db.IngestExternalFiles([]*os.File{file})
	check(t, err)
	compare(t, db.NewTransaction(false), expected, "a")
}

func withKeys(t *testing.T, keys ...string) *Txn {
	txn := new(DB).NewTransaction(true)
	for _, key := range keys {
		check(t, txn.Set([]byte(key), []byte(key)))
	}
	return txn
}

func TestNextOverwritesTheItem(t *testing.T) {
	txn := withKeys(t, "a", "b")
	items := txn.NewIterator(DefaultIteratorOptions)
	items.Rewind()
	kept, copied := items.Item(), y.SafeCopy(nil, items.Item().Key())
	items.Next()
	if string(kept.Key()) != "b" || string(copied) != "a" {
		t.Fatalf("the kept item has key %q, and the copy is %q", kept.Key(), copied)
	}
	compare(t, txn, model{"a": "a", "b": "b"}, "a")
}

func TestAReverseIteratorStartsAtOrBeforeItsKey(t *testing.T) {
	items := withKeys(t, "b", "d", "f").NewIterator(IteratorOptions{Reverse: true})
	for start, expected := range map[string]string{"": "fdb", "a": "", "d": "db", "e": "db", "g": "fdb"} {
		found := ""
		for items.Seek([]byte(start)); items.Valid(); items.Next() {
			found += string(items.Item().Key())
		}
		if found != expected {
			t.Errorf("from %q, it finds %q instead of %q", start, found, expected)
		}
	}
}

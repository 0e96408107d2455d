// Package badger is an in-memory stand-in for the part of badger's API that TinyKV uses.
// A database is an immutable sorted slice, so a transaction's view costs nothing.
package badger

import (
	"bytes"
	"errors"
	"io/ioutil"
	"os"
	"sort"
	"sync"

	"raftarium/badger/table"
)

var (
	ErrKeyNotFound  = errors.New("Key not found")
	ErrEmptyKey     = errors.New("Key cannot be empty")
	ErrReadOnlyTxn  = errors.New("No sets or deletes are allowed in a read-only transaction")
	ErrDiscardedTxn = errors.New("This transaction has been discarded. Create a new one")
	// These never occur, because the workers take turns and write little.
	ErrConflict  = errors.New("the transaction conflicts with another")
	ErrTxnTooBig = errors.New("the transaction is too big")
)

type Options struct {
	Dir, ValueDir       string
	ValueThreshold      int
	TableBuilderOptions struct{}
}

type IteratorOptions struct {
	Reverse          bool
	StartKey, EndKey []byte // only hints, as in badger
}

var DefaultOptions Options
var DefaultIteratorOptions IteratorOptions

type Entry struct{ Key, Value []byte }

type DB struct {
	// BeforeWrite runs before each atomic write. It may end the goroutine: that is a crash.
	BeforeWrite func(writes []*Item)
	mutex       sync.Mutex
	items       []*Item
}

func Open(Options) (*DB, error)       { return new(DB), nil }
func (db *DB) Close() error           { return nil }
func (db *DB) Size() (lsm, log int64) { return 0, 0 }

func search(items []*Item, key []byte) (int, bool) {
	i := sort.Search(len(items), func(i int) bool { return bytes.Compare(items[i].key, key) >= 0 })
	return i, i < len(items) && bytes.Equal(items[i].key, key)
}

func merged(items, writes []*Item) []*Item {
	if len(writes) == 0 {
		return items
	}
	items = append(make([]*Item, 0, len(items)+len(writes)), items...)
	for _, write := range writes {
		switch i, found := search(items, write.key); {
		case found && write.deleted:
			items = append(items[:i], items[i+1:]...)
		case found:
			items[i] = write
		case !write.deleted:
			items = append(items, nil)
			copy(items[i+1:], items[i:])
			items[i] = write
		}
	}
	return items
}

func (db *DB) write(writes []*Item) {
	if db.BeforeWrite != nil {
		db.BeforeWrite(writes)
	}
	db.mutex.Lock()
	defer db.mutex.Unlock()
	db.items = merged(db.items, writes)
}

func (db *DB) IngestExternalFiles(files []*os.File) (int, error) {
	var writes []*Item
	for _, file := range files {
		data, err := ioutil.ReadAll(file)
		if err != nil {
			return 0, err
		}
		for _, pair := range table.Decode(data) {
			writes = append(writes, &Item{key: pair[0], value: pair[1]})
		}
	}
	db.write(writes)
	return len(files), nil
}

type Txn struct {
	db                *DB
	view, writes      []*Item
	entries           map[string]*Entry
	update, discarded bool
	iterators         int
}

func (db *DB) NewTransaction(update bool) *Txn {
	db.mutex.Lock()
	defer db.mutex.Unlock()
	return &Txn{db: db, view: db.items, update: update}
}

func (db *DB) View(body func(*Txn) error) error {
	txn := db.NewTransaction(false)
	defer txn.Discard()
	return body(txn)
}

func (db *DB) Update(body func(*Txn) error) error {
	txn := db.NewTransaction(true)
	defer txn.Discard()
	if err := body(txn); err != nil {
		return err
	}
	return txn.Commit()
}

func clone(data []byte) []byte { return append([]byte{}, data...)[:len(data):len(data)] }

func (txn *Txn) modify(entry *Entry, deleted bool) error {
	switch {
	case !txn.update:
		return ErrReadOnlyTxn
	case txn.discarded:
		return ErrDiscardedTxn
	case len(entry.Key) == 0:
		return ErrEmptyKey
	case txn.entries == nil:
		txn.entries = map[string]*Entry{}
	}
	txn.entries[string(entry.Key)] = entry
	txn.writes = append(txn.writes, &Item{clone(entry.Key), clone(entry.Value), deleted})
	return nil
}

func (txn *Txn) SetEntry(entry *Entry) error { return txn.modify(entry, false) }
func (txn *Txn) Set(key, value []byte) error { return txn.modify(&Entry{key, value}, false) }
func (txn *Txn) Delete(key []byte) error     { return txn.modify(&Entry{Key: key}, true) }

func (txn *Txn) Get(key []byte) (*Item, error) {
	if len(key) == 0 {
		return nil, ErrEmptyKey
	} else if txn.discarded {
		return nil, ErrDiscardedTxn
	}
	items := merged(txn.view, txn.writes)
	if i, found := search(items, key); found {
		return items[i], nil
	}
	return nil, ErrKeyNotFound
}

func (txn *Txn) Commit() error {
	if txn.discarded {
		return ErrDiscardedTxn
	}
	defer txn.Discard()
	if len(txn.writes) > 0 {
		txn.db.write(txn.writes)
	}
	// The real one appends its timestamp to the caller's keys. So a WriteBatch that is written
	// twice without Reset stores junk keys; it does not write the old keys again.
	for _, entry := range txn.entries {
		entry.Key = append(clone(entry.Key), "\xff\xff\xff\xff\xff\xff\xff\xfe"...)
	}
	return nil
}

func (txn *Txn) Discard() {
	if !txn.discarded && txn.iterators > 0 {
		panic("Unclosed iterator at time of Txn.Discard.")
	}
	txn.discarded = true
}

type Item struct {
	key, value []byte
	deleted    bool
}

func (i *Item) String() string                      { return string(i.key) }
func (i *Item) Key() []byte                         { return i.key }
func (i *Item) KeyCopy(to []byte) []byte            { return append(to[:0], i.key...) }
func (i *Item) Value() ([]byte, error)              { return i.value, nil }
func (i *Item) ValueCopy(to []byte) ([]byte, error) { return append(to[:0], i.value...), nil }
func (i *Item) ValueSize() int                      { return len(i.value) }
func (i *Item) Version() uint64                     { return 1 }
func (i *Item) IsEmpty() bool                       { return len(i.value) == 0 }
func (i *Item) IsDeleted() bool                     { return i.deleted }
func (i *Item) EstimatedSize() int64                { return int64(len(i.key) + len(i.value)) }
func (i *Item) UserMeta() []byte                    { return nil }

type Iterator struct {
	txn   *Txn
	items []*Item
	at    int
	step  int
	item  Item // Each move overwrites it, as in badger.
}

func (txn *Txn) NewIterator(options IteratorOptions) *Iterator {
	txn.iterators++
	it := &Iterator{txn: txn, items: merged(txn.view, txn.writes), at: -1, step: 1}
	if options.Reverse {
		it.step = -1
	}
	return it
}

func (it *Iterator) Seek(key []byte) {
	at, found := search(it.items, key)
	if it.step < 0 && len(key) == 0 {
		at = len(it.items) - 1
	} else if it.step < 0 && !found {
		at--
	}
	it.move(at)
}

func (it *Iterator) move(to int) {
	it.at = to
	if it.Valid() {
		it.item = *it.items[to]
	}
}

func (it *Iterator) Item() *Item {
	if !it.Valid() {
		return nil
	}
	return &it.item
}

func (it *Iterator) Rewind()     { it.Seek(nil) }
func (it *Iterator) Next()       { it.move(it.at + it.step) }
func (it *Iterator) Valid() bool { return 0 <= it.at && it.at < len(it.items) }
func (it *Iterator) Close()      { it.txn.iterators-- }

func (it *Iterator) ValidForPrefix(prefix []byte) bool {
	return it.Valid() && bytes.HasPrefix(it.Item().key, prefix)
}

// Package engine_util reads and writes a store's two databases.
package engine_util

import (
	"example.com/minikv/proto/pkg/wire"
	"github.com/Connor1996/badger"
)

const CfDefault = "default"

// Engines holds the log and RaftLocalState in Raft, and everything else in Kv.
type Engines struct{ Kv, Raft *badger.DB }

func NewEngines(kv, raft *badger.DB, _, _ string) *Engines { return &Engines{kv, raft} }

func (e *Engines) Close() error { return nil }

func KeyWithCF(cf string, key []byte) []byte { return append([]byte(cf+"_"), key...) }

func get(txn *badger.Txn, key []byte) ([]byte, error) {
	item, err := txn.Get(key)
	if err != nil {
		return nil, err
	}
	return item.Value()
}

func GetCF(db *badger.DB, cf string, key []byte) ([]byte, error) {
	txn := db.NewTransaction(false)
	defer txn.Discard()
	return get(txn, KeyWithCF(cf, key))
}

func GetMeta(db *badger.DB, key []byte, record wire.Record) error {
	return db.View(func(txn *badger.Txn) error { return GetMetaFromTxn(txn, key, record) })
}

func GetMetaFromTxn(txn *badger.Txn, key []byte, record wire.Record) error {
	value, err := get(txn, key)
	if err != nil {
		return err
	}
	return record.Unmarshal(value)
}

// ForEach visits the items whose keys begin with a prefix, in order.
func ForEach(txn *badger.Txn, prefix []byte, visit func(key, value []byte)) {
	items := txn.NewIterator(badger.DefaultIteratorOptions)
	defer items.Close()
	for items.Seek(prefix); items.ValidForPrefix(prefix); items.Next() {
		value, _ := items.Item().Value()
		visit(items.Item().KeyCopy(nil), value)
	}
}

// A WriteBatch is written atomically. An entry without a value deletes its key.
type WriteBatch struct{ entries []*badger.Entry }

func (b *WriteBatch) add(key, value []byte) {
	b.entries = append(b.entries, &badger.Entry{Key: key, Value: value})
}

func (b *WriteBatch) SetCF(cf string, key, value []byte) { b.add(KeyWithCF(cf, key), value) }
func (b *WriteBatch) DeleteCF(cf string, key []byte)     { b.add(KeyWithCF(cf, key), nil) }
func (b *WriteBatch) DeleteMeta(key []byte)              { b.add(key, nil) }
func (b *WriteBatch) Reset()                             { b.entries = nil }

func (b *WriteBatch) SetMeta(key []byte, record wire.Record) {
	value, _ := record.Marshal()
	b.add(key, value)
}

// DeletePrefix deletes what the database now has under a prefix.
func (b *WriteBatch) DeletePrefix(db *badger.DB, prefix []byte) {
	txn := db.NewTransaction(false)
	defer txn.Discard()
	ForEach(txn, prefix, func(key, _ []byte) { b.DeleteMeta(key) })
}

func (b *WriteBatch) MustWriteToDB(db *badger.DB) {
	err := db.Update(func(txn *badger.Txn) (err error) {
		for i := 0; i < len(b.entries) && err == nil; i++ {
			if entry := b.entries[i]; len(entry.Value) == 0 {
				err = txn.Delete(entry.Key)
			} else {
				err = txn.SetEntry(entry)
			}
		}
		return err
	})
	if err != nil {
		panic(err)
	}
}

// A CFIterator shows the keys of one column family, without its prefix.
type CFIterator struct {
	*badger.Iterator
	cf string
}

type CFItem struct {
	*badger.Item
	cf string
}

func NewCFIterator(cf string, txn *badger.Txn) CFIterator {
	return CFIterator{txn.NewIterator(badger.DefaultIteratorOptions), cf}
}

func (i CFIterator) Seek(key []byte) { i.Iterator.Seek(KeyWithCF(i.cf, key)) }
func (i CFIterator) Valid() bool     { return i.ValidForPrefix(KeyWithCF(i.cf, nil)) }
func (i CFIterator) Item() CFItem    { return CFItem{i.Iterator.Item(), i.cf} }
func (i CFItem) Key() []byte         { return i.Item.Key()[len(i.cf)+1:] }

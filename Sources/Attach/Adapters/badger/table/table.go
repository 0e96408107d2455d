// Package table writes a snapshot's keys and values, each preceded by its length.
package table

import (
	"encoding/binary"
	"os"

	"raftarium/badger/y"
)

type Builder struct {
	file *os.File
	data []byte
}

func NewExternalTableBuilder(file *os.File, _, _ interface{}) *Builder { return &Builder{file: file} }

func (b *Builder) Add(key []byte, value y.ValueStruct) error {
	for _, part := range [][]byte{key, value.Value} {
		b.data = append(binary.AppendUvarint(b.data, uint64(len(part))), part...)
	}
	return nil
}

func (b *Builder) Finish() error { _, err := b.file.Write(b.data); return err }
func (b *Builder) Close()        { b.file.Close() }

func Decode(data []byte) (pairs [][2][]byte) {
	for len(data) > 0 {
		var pair [2][]byte
		for i := range pair {
			length, n := binary.Uvarint(data)
			end := n + int(length)
			pair[i], data = data[n:end:end], data[end:]
		}
		pairs = append(pairs, pair)
	}
	return pairs
}

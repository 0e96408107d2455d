// Package wire takes the place of protobuf. A record is a sequence of varints and byte strings.
package wire

import (
	"encoding/binary"
	"errors"
)

type Record interface {
	Marshal() ([]byte, error)
	Unmarshal([]byte) error
}

type Writer []byte

func (w Writer) Numbers(numbers ...uint64) Writer {
	if w == nil {
		w = make(Writer, 0, 32)
	}
	for _, number := range numbers {
		w = binary.AppendUvarint(w, number)
	}
	return w
}

func (w Writer) Bytes(data []byte) Writer { return append(w.Numbers(uint64(len(data))), data...) }

// A Reader returns zeros once it has run out of data.
type Reader struct {
	Data    []byte
	isShort bool
}

func (r *Reader) Number() uint64 {
	number, size := binary.Uvarint(r.Data)
	if size <= 0 {
		r.Data, r.isShort = nil, true
		return 0
	}
	r.Data = r.Data[size:]
	return number
}

func (r *Reader) Bytes() (data []byte) {
	size := r.Number()
	if size > uint64(len(r.Data)) {
		r.Data, r.isShort = nil, true
		return nil
	}
	data, r.Data = append(data, r.Data[:size]...), r.Data[size:]
	return data
}

// End fails unless the record was read exactly to its end.
func (r *Reader) End() error {
	if r.isShort || len(r.Data) > 0 {
		return errors.New("the data is not a record of this type")
	}
	return nil
}

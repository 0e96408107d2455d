//go:build go1.25

package host

import (
	"bytes"
	"encoding"
	"encoding/binary"
	"encoding/gob"
	"math"
	"reflect"
	"slices"
	"sync"
)

// labrpc copies arguments and replies with gob, whose bytes differ from one process to the next and
// are slow to decode. This encoding is repeatable, and has gob's effects: it skips lowercase
// fields, and a zero value doesn't overwrite a field of the destination.

// The tags of an interface value.
const (
	nilTag = iota
	intTag
	gobTag
)

var sentFieldsCache sync.Map

func sentFields(t reflect.Type) []int {
	if fields, ok := sentFieldsCache.Load(t); ok {
		return fields.([]int)
	}
	var fields []int
	for i := range t.NumField() {
		f := t.Field(i)
		kind := bareType(f.Type).Kind()
		if f.IsExported() && kind != reflect.Chan && kind != reflect.Func {
			fields = append(fields, i)
		}
	}
	sentFieldsCache.Store(t, fields)
	return fields
}

func appendBytes(data, value []byte) []byte {
	return append(binary.AppendUvarint(data, uint64(len(value))), value...)
}

func appendValue(data []byte, v reflect.Value) []byte {
	switch kind := v.Kind(); {
	case v.CanInt():
		return binary.AppendVarint(data, v.Int())
	case v.CanUint():
		return binary.AppendUvarint(data, v.Uint())
	case v.CanFloat():
		return binary.AppendUvarint(data, math.Float64bits(v.Float()))
	case kind == reflect.Bool && v.Bool():
		return append(data, 1)
	case kind == reflect.String:
		return appendBytes(data, []byte(v.String()))
	case isBytes(v.Type()):
		return appendBytes(data, v.Bytes())
	case kind == reflect.Slice || kind == reflect.Array:
		data = binary.AppendUvarint(data, uint64(v.Len()))
		for i := range v.Len() {
			if v.Index(i).Kind() == reflect.Pointer && v.Index(i).IsNil() {
				panic("gob: encodeArray: nil element")
			}
			data = appendValue(data, v.Index(i))
		}
		return data
	case kind == reflect.Map:
		var pairs [][]byte
		for key, value := range v.Seq2() {
			pairs = append(pairs, appendValue(appendValue(nil, key), value))
		}
		slices.SortFunc(pairs, bytes.Compare)
		return append(binary.AppendUvarint(data, uint64(len(pairs))), bytes.Join(pairs, nil)...)
	case kind == reflect.Struct:
		return appendStruct(data, v)
	case kind == reflect.Pointer && !v.IsNil():
		return appendValue(append(data, 1), v.Elem())
	case kind == reflect.Interface && !v.IsNil():
		value := v.Interface()
		if command, ok := value.(int); ok {
			return binary.AppendVarint(append(data, intTag), int64(command))
		}
		return appendBytes(append(data, gobTag), gobEncode(&value))
	}
	return append(data, nilTag)
}

func appendStruct(data []byte, v reflect.Value) []byte {
	fields := sentFields(v.Type())
	for _, i := range fields {
		data = appendValue(data, v.Field(i))
	}
	if len(fields) > 0 {
		return data
	}
	var opaque []byte
	if marshaler, ok := v.Interface().(encoding.BinaryMarshaler); ok { // such as time.Time
		opaque, _ = marshaler.MarshalBinary()
	}
	return appendBytes(data, opaque)
}

// A decoder holds the bytes that are still to be read.
type decoder []byte

func (d *decoder) unsigned() uint64 {
	value, size := binary.Uvarint(*d)
	*d = (*d)[size:]
	return value
}

func (d *decoder) signed() int64 {
	value, size := binary.Varint(*d)
	*d = (*d)[size:]
	return value
}

func (d *decoder) bytes() []byte {
	size := d.unsigned()
	value := (*d)[:size]
	*d = (*d)[size:]
	return value
}

func (d *decoder) decode(v reflect.Value) {
	switch kind := v.Kind(); {
	case v.CanInt():
		setUnlessZero(v.SetInt, d.signed())
	case v.CanUint():
		setUnlessZero(v.SetUint, d.unsigned())
	case v.CanFloat():
		setUnlessZero(v.SetFloat, math.Float64frombits(d.unsigned()))
	case kind == reflect.Bool:
		setUnlessZero(v.SetBool, d.unsigned() != 0)
	case kind == reflect.String:
		setUnlessZero(v.SetString, string(d.bytes()))
	case isBytes(v.Type()):
		if value := d.bytes(); len(value) > 0 {
			v.SetBytes(bytes.Clone(value))
		}
	case kind == reflect.Slice || kind == reflect.Array:
		count := int(d.unsigned())
		if kind == reflect.Slice && count > 0 {
			v.Set(reflect.MakeSlice(v.Type(), count, count))
		}
		for i := range count {
			d.decode(v.Index(i))
		}
	case kind == reflect.Map:
		for range d.unsigned() {
			if v.IsNil() {
				v.Set(reflect.MakeMap(v.Type()))
			}
			v.SetMapIndex(d.new(v.Type().Key()), d.new(v.Type().Elem()))
		}
	case kind == reflect.Struct:
		d.decodeStruct(v)
	default:
		d.decodeReference(v)
	}
}

func (d *decoder) new(t reflect.Type) reflect.Value {
	v := reflect.New(t).Elem()
	d.decode(v)
	return v
}

func (d *decoder) decodeStruct(v reflect.Value) {
	fields := sentFields(v.Type())
	for _, i := range fields {
		d.decode(v.Field(i))
	}
	if len(fields) == 0 {
		if opaque := d.bytes(); len(opaque) > 0 {
			err := v.Addr().Interface().(encoding.BinaryUnmarshaler).UnmarshalBinary(opaque)
			if err != nil {
				panic(err)
			}
		}
	}
}

func (d *decoder) decodeReference(v reflect.Value) {
	switch tag := d.unsigned(); {
	case tag == nilTag:
	case v.Kind() == reflect.Pointer:
		if v.IsNil() {
			v.Set(reflect.New(v.Type().Elem()))
		}
		d.decode(v.Elem())
	case tag == intTag:
		v.Set(reflect.ValueOf(int(d.signed())))
	default:
		var value any
		gobDecode(d.bytes(), &value)
		v.Set(reflect.ValueOf(value))
	}
}

func setUnlessZero[T comparable](set func(T), value T) {
	if value != *new(T) {
		set(value)
	}
}

func gobEncode(value any) []byte {
	var buffer bytes.Buffer
	if err := gob.NewEncoder(&buffer).Encode(value); err != nil {
		panic(err)
	}
	return buffer.Bytes()
}

func gobDecode(data []byte, destination any) {
	if err := gob.NewDecoder(bytes.NewReader(data)).Decode(destination); err != nil {
		panic(err)
	}
}

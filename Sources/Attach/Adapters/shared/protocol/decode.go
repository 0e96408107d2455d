package protocol

import (
	"bytes"
	"encoding/base64"
	"errors"
	"reflect"
	"strconv"
)

// requestFields has the position of each field of Request, by its name in the protocol.
var requestFields = map[string]int{}

func init() {
	for i, field := range reflect.VisibleFields(reflect.TypeOf(Request{})) {
		requestFields[field.Tag.Get("json")] = i
	}
}

// decode reads a request without encoding/json, because every step of a fuzzing run passes through it.
// It relies on how Raftarium writes requests to these adapters: as one flat object without spaces,
// in whose strings there is no comma and no escape, and which omits a flag that is false.
func (r *Request) decode(line []byte) (err error) {
	fields := reflect.ValueOf(r).Elem()
	for rest := bytes.Trim(line, "{}"); len(rest) > 0 && err == nil; {
		var pair []byte
		pair, rest, _ = bytes.Cut(rest, []byte(","))
		name, value, _ := bytes.Cut(pair, []byte(":"))
		if len(value) == 0 {
			return errors.New("expected a name and a value: " + string(pair))
		}
		if i, ok := requestFields[string(bytes.Trim(name, `"`))]; ok {
			err = set(fields.Field(i), bytes.Trim(value, `"`))
		}
	}
	return err
}

func set(field reflect.Value, text []byte) error {
	switch field.Kind() {
	case reflect.Bool:
		field.SetBool(true)
	case reflect.String:
		field.SetString(string(text))
	case reflect.Slice:
		data, err := base64.StdEncoding.DecodeString(string(text))
		field.SetBytes(data)
		return err
	default:
		number, err := strconv.ParseInt(string(text), 10, 64)
		field.SetInt(number)
		return err
	}
	return nil
}

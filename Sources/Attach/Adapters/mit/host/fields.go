//go:build go1.25

package host

import (
	"maps"
	"reflect"
	"regexp"
	"slices"
	"strings"

	"raftarium/shared/protocol"
)

// A field is a field of one of the user's structs, or of a struct within it.
type field struct {
	Name   string // such as "state.votedFor"
	Path   []int
	Offset int64 `json:",omitempty"` // what to add to a number, for logs that count from 0
	// The type that was behind each interface on the path, by its position in the path.
	Behind map[int]string `json:",omitempty"`
	typ    reflect.Type
}

// value returns the field of root. It is invalid if the field or a pointer on its path is nil.
// Reflection can read private fields, but only a blocked node's fields are consistent.
func (f *field) value(root reflect.Value) reflect.Value {
	if f == nil {
		return reflect.Value{}
	}
	v := bare(root)
	for position, i := range f.Path {
		if v.IsValid() {
			v = bare(v.Field(i))
		}
		if expected, ok := f.Behind[position]; ok && v.IsValid() && v.Type().String() != expected {
			return reflect.Value{}
		}
	}
	return v
}

// number returns an index or a term. Some solutions use -1 for "none".
func (f *field) number(root reflect.Value) protocol.Number {
	if value, ok := integer(f.value(root)); ok {
		return protocol.Known(max(value+f.Offset, 0))
	}
	return protocol.Number{}
}

// noteNegative keeps a negative value that number raises to 0, so that a report can quote it.
func (f *field) noteNegative(root reflect.Value, name string, values *map[string]int64) {
	if value, ok := integer(f.value(root)); ok && value < 0 && value+f.Offset < 0 {
		if *values == nil {
			*values = map[string]int64{}
		}
		(*values)[name] = value
	}
}

func (f *field) flag(root reflect.Value) protocol.Flag {
	if v := f.value(root); v.Kind() == reflect.Bool {
		return protocol.KnownFlag(v.Bool())
	}
	return protocol.Flag{}
}

// fieldsOf lists the fields of a struct and of the user's structs within it, the outermost first.
func fieldsOf(root reflect.Type) []*field { return fieldsIn(reflect.Zero(root)) }

// fieldsIn is like fieldsOf, but also looks at what the interfaces of this instance hold.
func fieldsIn(instance reflect.Value) (fields []*field) {
	root := bareType(instance.Type())
	if root.Kind() != reflect.Struct {
		return nil
	}
	for queue := []*field{{typ: root}}; len(queue) > 0; queue = queue[1:] {
		parent := queue[0]
		for i := range parent.typ.NumField() {
			member := parent.typ.Field(i)
			name := strings.TrimPrefix(parent.Name+"."+member.Name, ".")
			f := &field{Name: name, Path: append(slices.Clip(parent.Path), i), typ: bareType(member.Type)}
			f.Behind = parent.Behind
			f.resolveInterface(instance)
			if inner, ok := atomicContents(f.typ); ok {
				f.Path, f.typ = append(f.Path, inner.Index...), inner.Type
			}
			if len(f.Path) < 4 && f.typ != root && isUsersStruct(f.typ, root) {
				queue = append(queue, f)
			} else {
				fields = append(fields, f)
			}
		}
	}
	return fields
}

// resolveInterface gives a field the type of the struct or the slice that its interface holds.
func (f *field) resolveInterface(instance reflect.Value) {
	held := f.value(instance)
	if !isInterface(f.typ) || held.Kind() != reflect.Struct && held.Kind() != reflect.Slice {
		return
	}
	behind := map[int]string{len(f.Path) - 1: held.Type().String()}
	maps.Copy(behind, f.Behind)
	f.typ, f.Behind = held.Type(), behind
}

func atomicContents(t reflect.Type) (reflect.StructField, bool) {
	if t.PkgPath() != "sync/atomic" {
		return reflect.StructField{}, false
	}
	return t.FieldByName("v")
}

func isUsersStruct(t, root reflect.Type) bool {
	module, _, _ := strings.Cut(root.PkgPath(), "/")
	path := t.PkgPath()
	return t.Kind() == reflect.Struct && t.Name() != "Persister" && t.Name() != "ClientEnd" &&
		(path == "" || strings.HasPrefix(path+"/", module+"/") && !strings.Contains(path, "zz_raftarium"))
}

// A spelling matches the usual names of a field, in lowercase and without underscores.
type spelling struct{ *regexp.Regexp }

func spelled(pattern string) spelling { return spelling{regexp.MustCompile(pattern)} }

func (s spelling) matches(name string) bool {
	return s.MatchString(strings.ToLower(strings.ReplaceAll(name, "_", "")))
}

// pick returns the fields of a suitable type whose names match, those for the first spelling first.
func pick(fields []*field, suits func(reflect.Type) bool, spellings ...spelling) (picked []*field) {
	for _, spelling := range spellings {
		for _, f := range fields {
			if suits(f.typ) && spelling.matches(f.Name) && !slices.Contains(picked, f) {
				picked = append(picked, f)
			}
		}
	}
	return picked
}

// withOffsets returns a copy of each field for each offset.
func withOffsets(fields []*field, offsets ...int64) (copies []*field) {
	for _, offset := range offsets {
		for _, f := range fields {
			copies = append(copies, &field{f.Name, f.Path, offset, f.Behind, f.typ})
		}
	}
	return copies
}

func isInteger(t reflect.Type) bool {
	return t.Kind() >= reflect.Int && t.Kind() <= reflect.Uint64
}

func isBool(t reflect.Type) bool      { return t.Kind() == reflect.Bool }
func isInterface(t reflect.Type) bool { return t.Kind() == reflect.Interface }

func isBytes(t reflect.Type) bool {
	return t.Kind() == reflect.Slice && t.Elem().Kind() == reflect.Uint8
}

// isEntries reports whether a type is a slice of commands, or of structs that hold one.
func isEntries(t reflect.Type) bool {
	isList := t.Kind() == reflect.Slice || t.Kind() == reflect.Array
	return isList && (isInterface(t.Elem()) || commandField(t.Elem()) != nil)
}

// commandField returns the field in which a log entry keeps its command, or nil.
func commandField(entry reflect.Type) *field {
	return first(pick(fieldsOf(entry), isInterface, anyName))
}

var anyName = spelled(``)

func first[T any](values []T) (value T) {
	if len(values) > 0 {
		value = values[0]
	}
	return value
}

func bareType(t reflect.Type) reflect.Type {
	for t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	return t
}

// bare follows pointers and interfaces.
func bare(v reflect.Value) reflect.Value {
	for v.Kind() == reflect.Pointer || v.Kind() == reflect.Interface {
		v = v.Elem()
	}
	return v
}

func integer(v reflect.Value) (int64, bool) {
	switch {
	case v.CanInt():
		return v.Int(), true
	case v.CanUint():
		return int64(v.Uint()), true
	}
	return 0, false
}

func isTrue(v reflect.Value) bool { return v.Kind() == reflect.Bool && v.Bool() }

// commandNumber returns a proposed command, or 0 for anything that the solution made up itself.
func commandNumber(v reflect.Value) int64 {
	if v = bare(v); v.Kind() == reflect.Int {
		return max(v.Int(), 0)
	}
	return 0
}

package trace

// Values are read by reflection alone, because the user's String methods may lock or have effects.

import (
	"fmt"
	"reflect"
	"sort"
	"strings"
	"time"
)

// A slice or a map with more elements than this is shown as one value.
const mostElements = 9

// A node is what is known of the user's structs for one server.
type node struct {
	roots          [3]reflect.Value // the Raft, the RawNode around it, and a raftstore's PeerStorage
	fields         []value
	paths          map[pointer]string
	calls, skipped int
}

type pointer struct {
	address uintptr
	target  reflect.Type
}

// adopt recognizes the node's struct as soon as its constructor has it in a variable.
func (n *node) adopt(v reflect.Value) {
	if (request.Do == "start" || request.Do == "restart") && v.Kind() == reflect.Ptr && !v.IsNil() {
		if index, ok := map[string]int{"Raft": 0, "raft": 0, "RawNode": 1, "PeerStorage": 2}[v.Type().Elem().Name()]; ok {
			n.roots[index] = v
		}
	}
}

// pathOf returns the field that points to the same struct as v, if there is one.
func (n *node) pathOf(v reflect.Value) string {
	if v.Kind() != reflect.Ptr {
		return ""
	}
	return n.paths[pointer{v.Pointer(), v.Type()}]
}

// changes reads the fields again, and returns those that differ from the last time.
func (n *node) changes() (changes []value) {
	old := make(map[string]string, len(n.fields))
	for _, field := range n.fields {
		old[field.Name] = field.Value
	}
	earlier := n.fields
	n.fields, n.paths = nil, map[pointer]string{}
	for _, root := range n.roots {
		if root.IsValid() {
			n.flatten(root, program.Receivers[root.Type().Elem().Name()], root.Type().Elem().PkgPath())
		}
	}
	for _, field := range n.fields {
		if old[field.Name] != field.Value {
			changes = append(changes, value{Name: field.Name, Value: field.Value, Old: old[field.Name], Field: field.Name})
		}
		delete(old, field.Name)
	}
	for _, field := range earlier {
		if old[field.Name] != "" {
			changes = append(changes, value{Name: field.Name, Value: "-", Old: field.Value, Field: field.Name})
		}
	}
	return changes
}

// flatten adds the fields at and below a path. It follows only the types of the user's package.
func (n *node) flatten(v reflect.Value, path, own string) {
	t, kind := v.Type(), v.Kind()
	isList := (kind == reflect.Slice || kind == reflect.Array || kind == reflect.Map) && v.Len() <= mostElements
	switch inner := bare(t); {
	case len(n.fields) > 200 || kind == reflect.Interface || inner.Name() == "Persister":
	case isList && bare(t.Elem()).Kind() != reflect.Uint8 && bare(t.Elem()).Kind() != reflect.Interface &&
		(bare(t.Elem()).Kind() != reflect.Struct || isProgress(bare(t.Elem()))):
		forEach(v, func(key string, element reflect.Value) { n.flatten(element, path+"["+key+"]", own) })
	case inner.Kind() != reflect.Struct || !strings.HasPrefix(inner.PkgPath(), own) || isForeign(inner) ||
		strings.HasSuffix(inner.PkgPath(), "pb") || kind == reflect.Ptr && v.IsNil():
		if shown := describe(v, path, 0); shown != "" && !isForeign(inner) || inner == timeType {
			n.fields = append(n.fields, value{Name: path, Value: shown})
		}
	case kind == reflect.Ptr:
		if n.pathOf(v) == "" {
			n.paths[pointer{v.Pointer(), t}] = path
			n.flatten(v.Elem(), path, own)
		}
	default:
		if v.CanAddr() { // Its methods get a pointer to it.
			n.paths[pointer{v.UnsafeAddr(), reflect.PtrTo(t)}] = path
		}
		for i := 0; i < t.NumField(); i++ {
			if field := t.Field(i); field.Anonymous && bare(field.Type).Kind() == reflect.Struct && !isForeign(bare(field.Type)) &&
				!strings.HasSuffix(bare(field.Type).PkgPath(), "pb") {
				n.flatten(v.Field(i), path, own)
			} else {
				n.flatten(v.Field(i), path+"."+field.Name, own)
			}
		}
	}
}

var timeType = reflect.TypeOf(time.Time{})

func bare(t reflect.Type) reflect.Type {
	for t.Kind() == reflect.Ptr {
		t = t.Elem()
	}
	return t
}

// isForeign reports whether a type is a struct of the standard library, the lab, or the adapter.
func isForeign(t reflect.Type) bool {
	path := t.PkgPath()
	return t.Kind() == reflect.Struct && (strings.Contains(path, "zz_raftarium") || strings.HasSuffix(path, "labrpc") ||
		strings.HasPrefix(t.Name(), "zz") || t.Name() == "Persister" ||
		strings.Contains(" sync time log os bytes context math/rand encoding/gob ", " "+path+" "))
}

// isProgress reports whether a struct is what a leader keeps for each follower.
func isProgress(t reflect.Type) bool {
	_, ok := t.FieldByNameFunc(func(name string) bool { return strings.HasPrefix(strings.ToLower(name), "match") })
	return ok
}

func forEach(v reflect.Value, visit func(key string, element reflect.Value)) {
	if v.Kind() != reflect.Map {
		for i := 0; i < v.Len(); i++ {
			visit(fmt.Sprint(i), v.Index(i))
		}
		return
	}
	keys := v.MapKeys()
	sort.Slice(keys, func(i, j int) bool { return text(keys[i], "", 1) < text(keys[j], "", 1) })
	for _, key := range keys {
		visit(text(key, "", 1), v.MapIndex(key))
	}
}

// The names of constants, by their type or their field, and by their value.
var names = map[[2]string]string{}

// Name registers a constant, and the fields that it is used with.
func Name(name string, constant interface{}, fields ...string) {
	v := reflect.ValueOf(constant)
	if t := v.Type(); t.PkgPath() != "" {
		fields = []string{t.String()}
	} else {
		name += "(" + number(v) + ")"
	}
	for _, field := range fields {
		if key := [2]string{field, number(v)}; names[key] == "" {
			names[key] = name
		}
	}
}

func number(v reflect.Value) string {
	if kind := v.Kind(); kind >= reflect.Int && kind <= reflect.Int64 {
		return fmt.Sprint(v.Int())
	} else if kind >= reflect.Uint && kind <= reflect.Uintptr {
		return fmt.Sprint(v.Uint())
	}
	return fmt.Sprint(v.Float())
}

// text describes a value in a few words; a pointer into the node is named after its field.
func text(v reflect.Value, path string, depth int) string {
	if field := current.pathOf(v); field != "" {
		return "&" + field
	}
	return describe(v, path, depth)
}

func describe(v reflect.Value, path string, depth int) string {
	switch kind := v.Kind(); {
	case kind == reflect.Invalid || (kind == reflect.Ptr || kind == reflect.Interface) && v.IsNil():
		return "nil"
	case kind == reflect.Ptr || kind == reflect.Interface:
		return describe(v.Elem(), path, depth)
	case kind == reflect.Bool:
		return fmt.Sprint(v.Bool())
	case kind == reflect.String:
		return fmt.Sprintf("%.60q", v.String())
	case kind <= reflect.Float64:
		t := v.Type()
		// These String methods are not the user's.
		if kind <= reflect.Int64 && (t.PkgPath() == "time" || strings.HasSuffix(t.PkgPath(), "pb")) {
			own := reflect.New(t).Elem()
			own.SetInt(v.Int())
			return fmt.Sprint(own.Interface())
		}
		for _, owner := range []string{t.String(), path[strings.LastIndex(path, ".")+1:]} {
			if name := names[[2]string{owner, number(v)}]; name != "" {
				return name
			}
		}
		return number(v)
	case v.Type() == timeType: // Without a monotonic reading, ext counts seconds.
		wall, seconds := v.Field(0).Uint(), uint64(v.Field(1).Int())
		if wall>>63 == 1 {
			seconds = wall << 1 >> 31
		}
		return fmt.Sprintf("%02d:%02d.%03d", seconds/60%60, seconds%60, wall&(1<<30-1)/1e6)
	case kind == reflect.Struct && v.Type().Name() == "WriteBatch" && v.NumField() > 0:
		return "{writes:" + strings.TrimPrefix(describe(v.Field(0), "", 4), "len ") + "}"
	case kind == reflect.Struct && !isForeign(v.Type()) && depth > 2:
		return "{...}"
	case kind == reflect.Struct && !isForeign(v.Type()):
		var parts []string
		for _, member := range members(v, depth+1) {
			isEmpty := member.Value == "nil" || member.Value == "[]" || member.Value == "{}"
			if isZero := member.Value == "0" || member.Value == "false"; !isEmpty && (!isZero || v.NumField() < 8) {
				parts = append(parts, member.Name+":"+member.Value)
			}
		}
		return "{" + strings.Join(parts, " ") + "}"
	case kind == reflect.Slice || kind == reflect.Array || kind == reflect.Map:
		return list(v, depth)
	}
	return ""
}

func members(v reflect.Value, depth int) []value {
	values := []value{}
	v = reflect.Indirect(v)
	for i := 0; v.Kind() == reflect.Struct && i < v.NumField(); i++ {
		name := v.Type().Field(i).Name
		if strings.HasPrefix(name, "XXX_") || name == "state" && v.Field(i).Kind() == reflect.Struct {
			continue // Protobuf's own
		}
		if shown := text(v.Field(i), name, depth); shown != "" {
			values = append(values, value{Name: name, Value: shown})
		}
	}
	return values
}

// list shows log entries by their terms, and by their indexes if they have any: [6:t2 7:t3].
func list(v reflect.Value, depth int) string {
	count, element := v.Len(), bare(v.Type().Elem())
	has := func(name string) (field reflect.StructField, ok bool) {
		if element.Kind() == reflect.Struct && v.Kind() != reflect.Map {
			field, ok = element.FieldByNameFunc(func(own string) bool { return strings.HasSuffix(strings.ToLower(own), name) })
		}
		return field, ok
	}
	term, isLog := has("term")
	var parts []string
	switch index, hasIndex := has("index"); {
	case count > 0 && element.Kind() == reflect.Uint8:
		return fmt.Sprint(count, " bytes")
	case isLog:
		for i := 0; i < count; i++ {
			if entry := reflect.Indirect(v.Index(i)); i == 2 && count > 6 {
				parts, i = append(parts, fmt.Sprintf("(%d more)", count-5)), count-4
			} else if !entry.IsValid() {
				parts = append(parts, "nil")
			} else if parts = append(parts, "t"+describe(entry.FieldByIndex(term.Index), "", 4)); hasIndex {
				parts[len(parts)-1] = describe(entry.FieldByIndex(index.Index), "", 4) + ":" + parts[len(parts)-1]
			}
		}
	case count > mostElements || count > 0 && (element.Kind() >= reflect.Array || depth > 3):
		return fmt.Sprint("len ", count)
	default:
		forEach(v, func(key string, element reflect.Value) {
			key += ":"
			if v.Kind() != reflect.Map {
				key = ""
			}
			parts = append(parts, key+describe(element, "", depth+1))
		})
	}
	return "[" + strings.Join(parts, " ") + "]"
}

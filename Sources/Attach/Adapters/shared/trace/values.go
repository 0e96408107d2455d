package trace

// Values are read by reflection alone, because the user's String methods may lock or have effects.

import (
	"fmt"
	"reflect"
	"sort"
	"strconv"
	"strings"
	"time"

	"raftarium/shared/protocol"
)

// A slice or a map with more elements than this is shown as one value.
const mostElements = 9

// A node is what is known of the user's structs for one server.
type node struct {
	roots         [4]reflect.Value // the Raft, the RawNode around it, and a raftstore's PeerStorage and peer
	fields        []value
	paths         map[pointer]string
	calls, queued int
	startedAt     time.Time
}

type pointer struct {
	address uintptr
	target  reflect.Type
}

var rootTypes = map[string]int{"Raft": 0, "raft": 0, "RawNode": 1, "PeerStorage": 2, "peer": 3}

// adopt recognizes one of the node's structs, as soon as its constructor has it in a variable.
func (n *node) adopt(v reflect.Value) bool {
	if v.Kind() != reflect.Ptr || v.Elem().Kind() != reflect.Struct {
		return false
	}
	index, isRoot := rootTypes[v.Type().Elem().Name()]
	isRoot = isRoot && (index < 2 || strings.HasSuffix(v.Type().Elem().PkgPath(), "raftstore"))
	if isRoot && isStarting() {
		n.roots[index] = v
	}
	return isRoot
}

// forgetRaft drops the Raft and its RawNode, so that their successors are not compared with them.
func (n *node) forgetRaft() {
	n.roots[0], n.roots[1], n.queued = reflect.Value{}, reflect.Value{}, 0
	n.changes()
}

// namedFields returns the fields, each with the variable of Raft that it holds.
func (n *node) namedFields() []value {
	for i, field := range n.fields {
		path := field.Name
		if strings.HasSuffix(path, "]") {
			path = path[:strings.LastIndex(path, "[")]
		}
		for path != "" && protocol.Variables[path] == "" {
			_, path, _ = strings.Cut(path, ".")
		}
		if path != "" {
			n.fields[i].Holds = protocol.Variables[path]
		}
	}
	return n.fields
}

// newMessages returns the receivers of what TinyKV's or etcd's raft has queued since the last call.
func (n *node) newMessages() (to []int) {
	if !n.roots[0].IsValid() || protocol.Variables["msgs"] == "" {
		return nil
	}
	defer func() { _ = recover() }() // The user may have changed its type.
	queue := n.roots[0].Elem().FieldByName("msgs")
	for i := n.queued; i < queue.Len(); i++ {
		to = append(to, int(reflect.Indirect(reflect.Indirect(queue.Index(i)).FieldByName("To")).Uint()))
	}
	n.queued = queue.Len()
	return to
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
	earlier := n.fields
	n.fields, n.paths = make([]value, 0, len(earlier)), map[pointer]string{}
	for _, root := range n.roots {
		if root.IsValid() {
			n.flatten(root, program.Receivers[root.Type().Elem().Name()], root.Type().Elem().PkgPath())
		}
	}
	same := 0
	for same < len(earlier) && same < len(n.fields) && earlier[same].Name == n.fields[same].Name &&
		earlier[same].Value == n.fields[same].Value {
		same++
	}
	old := map[string]string{}
	for _, field := range earlier[same:] {
		old[field.Name] = field.Value
	}
	for _, field := range n.fields[same:] {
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
	case kind == reflect.Interface && holdsOwnState(v, own):
		n.flatten(v.Elem(), path, own)
	case len(n.fields) > 200 || len(path) > 100 || kind == reflect.Interface || inner.Name() == "Persister":
	case isList && bare(t.Elem()).Kind() != reflect.Uint8 && bare(t.Elem()).Kind() != reflect.Interface &&
		(bare(t.Elem()).Kind() != reflect.Struct || isProgress(bare(t.Elem()))):
		forEach(v, func(key string, element reflect.Value) { n.flatten(element, path+"["+key+"]", own) })
	case n.pathOf(v) != "":
	case inner == timeType:
		n.fields = append(n.fields, value{Name: path, Value: describe(v, path, 0), Holds: "timer"})
	case inner.Kind() != reflect.Struct || kind == reflect.Ptr && v.IsNil() || isForeign(inner) ||
		(!strings.HasPrefix(inner.PkgPath(), own) || strings.HasSuffix(inner.PkgPath(), "pb")) && !isRecord(inner):
		if shown := describe(v, path, 0); shown != "" && !isForeign(inner) {
			n.fields = append(n.fields, value{Name: path, Value: shown})
		}
	case kind == reflect.Ptr:
		n.paths[pointer{v.Pointer(), t}] = path
		n.flatten(v.Elem(), path, own)
	default:
		if v.CanAddr() { // Its methods get a pointer to it.
			n.paths[pointer{v.UnsafeAddr(), reflect.PtrTo(t)}] = path
		}
		for i := 0; i < t.NumField(); i++ {
			if field := t.Field(i); field.Anonymous && bare(field.Type).Kind() == reflect.Struct && !isForeign(bare(field.Type)) &&
				!strings.HasSuffix(bare(field.Type).PkgPath(), "pb") {
				n.flatten(v.Field(i), path, own)
			} else if !strings.HasPrefix(field.Name, "XXX_") {
				n.flatten(v.Field(i), path+"."+field.Name, own)
			}
		}
	}
}

// holdsOwnState reports whether an interface holds one of the user's types, such as a log. The
// interfaces of TinyKV and etcd, which queue their messages, hold only a storage or a logger.
func holdsOwnState(v reflect.Value, own string) bool {
	return protocol.Variables["msgs"] == "" && !v.IsNil() && strings.HasPrefix(bare(v.Elem().Type()).PkgPath(), own)
}

var timeType = reflect.TypeOf(time.Time{})

func bare(t reflect.Type) reflect.Type {
	for i := 0; i < 4 && t.Kind() == reflect.Ptr; i++ { // A type can point to itself.
		t = t.Elem()
	}
	return t
}

// isRecord reports whether a type is one of the records that TinyKV's raftstore saves.
func isRecord(t reflect.Type) bool {
	name := t.Name()
	return name == "RaftLocalState" || name == "RaftApplyState" || name == "RaftTruncatedState" ||
		name == "HardState" && protocol.NameRecord != nil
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
	if v.Kind() > reflect.Float64 {
		return
	}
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
		return strconv.FormatInt(v.Int(), 10)
	} else if kind >= reflect.Uint && kind <= reflect.Uintptr {
		return strconv.FormatUint(v.Uint(), 10)
	}
	return fmt.Sprint(v.Float())
}

// text describes a value in a few words; a pointer into the node is named after its field.
func text(v reflect.Value, path string, depth int) string {
	if field := current.pathOf(v); field != "" && !isRecord(bare(v.Type())) {
		return "&" + field
	}
	return describe(v, path, depth)
}

func describe(v reflect.Value, path string, depth int) string {
	// A pointer can point to itself.
	for i := 0; i < 8 && (v.Kind() == reflect.Ptr || v.Kind() == reflect.Interface); i++ {
		v = v.Elem()
	}
	switch kind := v.Kind(); {
	case kind == reflect.Invalid:
		return "nil"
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
	case v.Type() == timeType:
		return sinceStart(v.Field(0).Uint(), v.Field(1).Int())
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

// sinceStart describes the two numbers of a time.Time, which reflection can't copy from a private field.
func sinceStart(wall uint64, seconds int64) string {
	year := 1
	if wall>>63 == 1 { // It has a monotonic reading.
		year, seconds = 1885, int64(wall<<1>>31)
	}
	t := time.Date(year, 1, 1, 0, 0, int(seconds), int(wall&(1<<30-1)), time.UTC)
	if t.IsZero() {
		return "zero"
	}
	return fmt.Sprintf("start%+.3fs", t.Sub(current.startedAt).Seconds())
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

// An entryLayout says where a log entry has its term and its index.
type entryLayout struct{ term, index []int }

var layouts = map[reflect.Type]entryLayout{}

func layoutOf(t reflect.Type) entryLayout {
	layout, isKnown := layouts[t]
	if !isKnown && t.Kind() == reflect.Struct && t.Name() != "ApplyMsg" {
		find := func(suffix string) []int {
			field, _ := t.FieldByNameFunc(func(name string) bool { return strings.HasSuffix(strings.ToLower(name), suffix) })
			return field.Index
		}
		layout = entryLayout{find("term"), find("index")}
		layouts[t] = layout
	}
	return layout
}

func (l entryLayout) describe(entry reflect.Value) string {
	if entry.Kind() != reflect.Struct {
		return "nil"
	}
	// An embedded pointer may be nil, and then the field is invalid.
	term, _ := entry.FieldByIndexErr(l.term)
	if l.index == nil {
		return "t" + describe(term, "", 4)
	}
	index, _ := entry.FieldByIndexErr(l.index)
	return describe(index, "", 4) + ":t" + describe(term, "", 4)
}

// list shows log entries by their terms, and by their indexes if they have any: [6:t2 7:t3].
func list(v reflect.Value, depth int) string {
	count, element := v.Len(), bare(v.Type().Elem())
	layout := layoutOf(element)
	var parts []string
	switch {
	case count == 1 && element.Kind() == reflect.Uint8:
		return "1 byte"
	case count > 0 && element.Kind() == reflect.Uint8:
		return fmt.Sprint(count, " bytes")
	case layout.term != nil && v.Kind() != reflect.Map && depth <= 3:
		for i := 0; i < count; i++ {
			if i == 2 && count > 6 {
				parts, i = append(parts, fmt.Sprintf("(%d more)", count-5)), count-3
			}
			parts = append(parts, layout.describe(reflect.Indirect(v.Index(i))))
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

package trace

import (
	"fmt"
	"reflect"
	"strings"

	"raftarium/shared/protocol"
)

// An operand is described in the instrumenter.
type operand struct {
	Name, Role, Path, Into string
	Declared               int
}

type value struct {
	Name  string `json:"name"`
	Value string `json:"value"`
	Old   string `json:"old,omitempty"`
	Field string `json:"field,omitempty"`
	Local string `json:"local,omitempty"`
	Into  string `json:"into,omitempty"`
	Holds string `json:"holds,omitempty"`
}

// read adds the line's operands, before or after it has run.
func (c *Call) read(read Reader, isAfter bool) {
	hasFailed := false
	for i, o := range program.Sites[c.site].Operands {
		if read == nil || c.line == nil || o.Role == "container" && !hasFailed {
			continue
		}
		v, ok := c.evaluate(o, i, read, isAfter)
		hasFailed = hasFailed || !ok
		old, isKnown := c.before[o.Name]
		switch {
		case v.Value == "":
		case o.Role == "old" || o.Role == "argument" && !isAfter:
			if c.before == nil {
				c.before = map[string]string{}
			}
			c.before[o.Name] = v.Value
		case o.Role == "set" || o.Role == "argument" && old != v.Value && v.Local != "" && (v.Value[0] == '{' || isKnown):
			v.Old = old
			c.line.Writes = adding(c.line.Writes, v)
		case !isAfter:
			c.line.Reads = adding(c.line.Reads, v)
		}
	}
}

// adding keeps one value for each name, and for each field that a line changes.
func adding(values []value, v value) []value {
	for i, other := range values {
		if other.Name == v.Name || v.Field != "" && other.Field == v.Field && v.Name == v.Field {
			if v.Old != "" {
				values[i].Old = v.Old
			}
			if v.Into != other.Into {
				values[i].Into = ""
			}
			return values
		}
	}
	return append(values, v)
}

// evaluate returns false if the operand can't be evaluated, as in `p != nil && p.x`.
func (c *Call) evaluate(o operand, index int, read Reader, isAfter bool) (v value, ok bool) {
	defer func() { _ = recover() }()
	parts := read(index)
	if len(parts) == 0 {
		return v, true
	}
	operand, variable := reflect.ValueOf(parts[0]), reflect.ValueOf(parts[1]).Elem()
	if o.Path == "" && variable.Kind() == reflect.Struct {
		operand = variable.Addr()
	}
	if current.adopt(operand) {
		return v, true
	}
	if !isAfter {
		c.classify(operand)
	}
	for i, index := range parts[3:] {
		parts[3+i] = text(reflect.ValueOf(index), "", 0)
	}
	path := fmt.Sprintf(o.Path, parts[3:]...)
	v = value{Name: o.Name, Value: text(operand, o.Path, 0), Into: o.Into, Field: current.fieldAt(variable, path)}
	if operand.Kind() == reflect.Chan && operand.IsNil() {
		v.Value = "nil"
	}
	if call, _ := parts[2].(*Call); call != nil && v.Field == "" {
		v.Local = fmt.Sprint(call.number, "@", o.Declared, path)
	}
	return v, true
}

// classify refines what a line does by the type of an operand.
func (c *Call) classify(operand reflect.Value) {
	if operand.Kind() != reflect.Chan && (operand.Kind() != reflect.Ptr || operand.IsNil()) {
		return
	}
	switch l, name := c.line, operand.Type().Elem().Name(); {
	case name == "ApplyMsg" && l.Does == "put":
		l.Does = "apply"
	case name == "Task" && l.Does == "put":
		l.Does = "schedule"
	case name == "Callback" && l.Does == "wake":
		l.Does = "answer"
	case name == "WriteBatch":
		newRecords(operand)
		c.batches = append(c.batches, operand)
		if l.Does == "timer" { // Reset
			l.Does = "stage"
		}
	}
}

// How many records of each of TinyKV's WriteBatches have been seen.
var staged map[uintptr]int

// newRecords returns the keys that were added to a WriteBatch since the last call.
func newRecords(batch reflect.Value) (keys []string) {
	defer func() { _ = recover() }() // It may be another type of that name.
	entries := batch.Elem().FieldByName("entries")
	for i := staged[batch.Pointer()]; i < entries.Len(); i++ {
		keys = append(keys, protocol.NameRecord(entries.Index(i).Elem().FieldByName("Key").Bytes()))
	}
	staged[batch.Pointer()] = entries.Len()
	return keys
}

// fieldAt returns the node's field that a path from a variable leads to, if there is one.
func (n *node) fieldAt(v reflect.Value, path string) (field string) {
	for strings.HasPrefix(path, ".") && reflect.Indirect(v).Kind() == reflect.Struct {
		end := 1 + strings.IndexAny(path[1:]+".", ".[")
		member, _ := bare(v.Type()).FieldByName(path[1:end])
		for _, index := range member.Index { // several for an embedded struct
			if owner := n.pathOf(v); owner != "" {
				field = owner + path
			}
			v = reflect.Indirect(v).Field(index)
		}
		path = path[end:]
	}
	if owner := n.pathOf(v); owner != "" && path == "" && isRecord(bare(v.Type())) && field != "" {
		return owner
	}
	return field
}

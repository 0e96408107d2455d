// Package trace records the lines that the instrumented code runs, and what they read and change.
package trace

import (
	"bytes"
	"encoding/json"
	"fmt"
	"reflect"
	"regexp"
	"runtime"
	"strings"
	"sync"

	"raftarium/shared/protocol"
)

// Beyond this many lines in a request, only those that change a field are kept.
const lineLimit = 3000

var program struct {
	Sites []struct {
		File, Function, Text, Kind string
		Line                       int
		MayChange                  bool
		Operands                   []operand
	}
	Receivers map[string]string // by their types
}

type operand struct {
	Name, Role, Path string
	Declared         int
}

type value struct {
	Name  string `json:"name"`
	Value string `json:"value"`
	Old   string `json:"old,omitempty"`
	Field string `json:"field,omitempty"`
	Local string `json:"local,omitempty"`
}

type line struct {
	File     string  `json:"file"`
	Line     int     `json:"line"`
	Function string  `json:"function"`
	Text     string  `json:"text"`
	Kind     string  `json:"kind,omitempty"`
	Thread   int     `json:"thread"`
	Depth    int     `json:"depth"`
	Result   string  `json:"result,omitempty"`
	Reads    []value `json:"reads,omitempty"`
	Writes   []value `json:"writes,omitempty"`
	site     int
	call     *Call
}

// A Call is one call of one of the user's functions.
type Call struct {
	number, depth int
	goroutine     string
	isProbe       bool // whether the adapter has made it only to read the state
	line          *line
	request       *protocol.Request // during which that line began
	before        map[string]string // the operands that the line may change
}

type reader = func(int) []interface{}

var (
	guard   sync.Mutex
	nodes   = map[int]*node{}
	current = new(node)
	request = new(protocol.Request)
	lines   []*line
	threads map[string]int
	isCut   bool
	probe   = regexp.MustCompile(`\.(zzRawNode\.(status|progress|termInMemory|lastIndex)|\(\*Monitor\)\.Probe)\(`)
	stack   = make([]byte, 16<<10)
)

func init() {
	if err := json.Unmarshal([]byte(table), &program); err != nil {
		panic(err)
	}
	protocol.Tracer = func(next *protocol.Request) func(*protocol.Answer) interface{} {
		guard.Lock()
		defer guard.Unlock()
		if next.Do == "start" || next.Do == "restart" || nodes[next.Node] == nil {
			nodes[next.Node] = &node{}
		}
		current, request, lines, threads, isCut = nodes[next.Node], next, nil, map[string]int{}, false
		if next.Trace {
			current.changes()
		}
		return func(answer *protocol.Answer) interface{} {
			guard.Lock()
			defer guard.Unlock()
			return result(answer)
		}
	}
}

func result(answer *protocol.Answer) interface{} {
	if !request.Trace {
		return nil
	}
	kept, sent := []*line{}, [][]value{}
	for _, l := range lines {
		if !l.call.isProbe || len(answer.Problems) > 0 {
			kept = append(kept, l)
		}
	}
	for _, message := range answer.Send {
		sent = append(sent, members(reflect.ValueOf(message.Body), 0))
	}
	current.changes()
	return map[string]interface{}{"lines": kept, "fields": current.fields, "sent": sent, "cut": isCut}
}

// Enter begins a call.
func Enter() *Call {
	current.calls++
	return &Call{number: current.calls}
}

// At is called before a statement or a condition.
func (c *Call) At(site int, read reader) bool {
	if request.Trace {
		guard.Lock()
		defer guard.Unlock()
		// The parts of one header, as in `if x := f(); x > 0`, share a line.
		if l, s := c.line, &program.Sites[site]; c.request == request && l.Line == s.Line && l.site < site &&
			l.Kind == "" && s.Kind != "" && s.Kind != "return" {
			l.site, l.Kind = site, s.Kind
		} else {
			c.begin(site)
		}
		c.before = map[string]string{}
		c.read(read, false)
	}
	return true
}

// Is is called with the outcome of a condition.
func (c *Call) Is(outcome bool, site int, read reader) bool {
	if request.Trace {
		c.Done(site, read)
		c.line.Result = fmt.Sprint(outcome)
	}
	return outcome
}

// Done is called after a statement.
func (c *Call) Done(site int, read reader) {
	if !request.Trace {
		return
	}
	guard.Lock()
	defer guard.Unlock()
	// A statement that has waited appears again where it goes on.
	if c.request != request {
		c.before = nil
		c.begin(site)
	} else if !isCut && lines[len(lines)-1].Thread != c.line.Thread {
		c.begin(site)
	}
	c.read(read, true)
	c.noteChanges()
}

// Exit ends a call.
func (c *Call) Exit(results ...interface{}) {
	if !request.Trace {
		return
	}
	guard.Lock()
	defer guard.Unlock()
	if caller, _, _, _ := runtime.Caller(2); runtime.FuncForPC(caller).Name() == "runtime.gopanic" {
		if request.Last && c.depth == 1 {
			protocol.Abandon(result(new(protocol.Answer)))
		}
	} else if c.request == request {
		for _, result := range results {
			c.line.Result = strings.TrimPrefix(c.line.Result+", "+text(reflect.ValueOf(result), "", 0), ", ")
		}
		c.noteChanges()
	}
}

func (c *Call) begin(site int) {
	if c.depth == 0 {
		dump := stack[:runtime.Stack(stack, false)]
		c.goroutine = string(bytes.Fields(dump[:24])[1])
		frames := strings.Split(strings.SplitN(string(dump), "\ncreated by ", 2)[0], "\n\t")
		for i, frame := range frames {
			if _, isUsers := protocol.UserFile(frame[:strings.IndexByte(frame+"\n", '\n')]); isUsers {
				c.depth++
			} else if i > 0 && c.depth > 0 {
				c.isProbe = c.isProbe || probe.MatchString(frames[i-1])
			}
		}
	}
	if threads[c.goroutine] == 0 {
		threads[c.goroutine] = len(threads) + 1
	}
	s := &program.Sites[site]
	c.request, c.line = request, &line{
		File: s.File, Line: s.Line, Function: s.Function, Text: s.Text, Kind: s.Kind,
		Thread: threads[c.goroutine], Depth: c.depth, site: site, call: c,
	}
	current.skipped++
	if len(lines) < lineLimit {
		lines, current.skipped = append(lines, c.line), 0
	} else if isCut = true; request.Last && current.skipped > lineLimit { // an endless loop
		protocol.Abandon(result(new(protocol.Answer)))
	}
}

// read adds the line's operands, before or after it has run.
func (c *Call) read(read reader, isAfter bool) {
	hasFailed := false
	for i, o := range program.Sites[c.line.site].Operands {
		if read == nil || o.Role == "container" && !hasFailed {
			continue
		}
		v, ok := evaluate(o, i, read)
		old, isKnown := c.before[o.Name]
		switch hasFailed = hasFailed || !ok; {
		case v.Value == "":
		case o.Role == "old" || o.Role == "argument" && !isAfter:
			c.before[o.Name] = v.Value
		case o.Role == "set" || o.Role == "argument" && old != v.Value && (v.Value[0] == '{' || isKnown && v.Local != ""):
			if isKnown {
				v.Old = old
			}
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
			return values
		}
	}
	return append(values, v)
}

// evaluate returns false if the operand can't be evaluated, as in `p != nil && p.x`.
func evaluate(o operand, index int, read reader) (v value, ok bool) {
	defer func() { _ = recover() }()
	parts := read(index)
	if len(parts) == 0 {
		return v, true
	}
	current.adopt(reflect.ValueOf(parts[0]))
	v = value{Name: o.Name, Value: text(reflect.ValueOf(parts[0]), o.Path, 0)}
	for i, index := range parts[3:] {
		parts[3+i] = text(reflect.ValueOf(index), "", 0)
	}
	path := fmt.Sprintf(o.Path, parts[3:]...)
	if owner := current.pathOf(reflect.ValueOf(parts[1])); owner != "" && path != "" {
		v.Field = owner + path
		// The RawNode's Raft has a name of its own.
		if rest := strings.TrimPrefix(strings.TrimPrefix(path, ".Raft."), ".raft."); rest != path {
			v.Field = current.pathOf(current.roots[0]) + "." + rest
		}
	} else if call, _ := parts[2].(*Call); call != nil {
		v.Local = fmt.Sprint(call.number, "@", o.Declared, path)
	}
	return v, true
}

// noteChanges compares the node's fields, because a setter or a pointer can hide a change.
func (c *Call) noteChanges() {
	if !program.Sites[c.line.site].MayChange && request.Do != "start" && request.Do != "restart" {
		return
	}
	changes := current.changes()
	for _, change := range changes {
		c.line.Writes = adding(c.line.Writes, change)
	}
	if isCut && len(changes) > 0 && len(lines) < 2*lineLimit && lines[len(lines)-1] != c.line {
		lines = append(lines, c.line)
	}
}

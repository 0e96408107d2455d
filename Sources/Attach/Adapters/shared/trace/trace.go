// Package trace records the lines that the instrumented code runs, and what they read and change.
package trace

import (
	"bytes"
	"encoding/json"
	"reflect"
	"runtime"
	"sort"
	"strconv"
	"strings"
	"sync"
	"time"

	"raftarium/shared/protocol"
)

const (
	// Beyond this many lines in a request, a loop's later passes keep only the lines that change a
	// field. Beyond twice as many, all code does.
	lineLimit = 3000
	// The same for a request that asks for a brief trace.
	briefLineLimit = 100
	// The passes that are always kept, which are enough for a loop over five nodes.
	keptPasses = 6
)

var program struct {
	Sites     []site
	Receivers map[string]string // by their types
}

// source is what a line has from its site.
type source struct {
	File     string `json:"file"`
	Line     int    `json:"line"`
	Function string `json:"function"`
	Text     string `json:"text"`
	Kind     string `json:"kind,omitempty"`
	Does     string `json:"does,omitempty"`
	Computes bool   `json:"computes,omitempty"`
	Until    int    `json:"until,omitempty"`
}

type site struct {
	source
	Assigns, Calls bool
	Loop           int
	Skips          [2][]string
	Operands       []operand
}

type line struct {
	source
	Thread    int      `json:"thread"`
	Depth     int      `json:"depth"`
	Call      int      `json:"call"`
	StartedAt string   `json:"startedAt,omitempty"`
	Result    string   `json:"result,omitempty"`
	Reads     []value  `json:"reads,omitempty"`
	Writes    []value  `json:"writes,omitempty"`
	Skips     []string `json:"skips,omitempty"`
	To        []int    `json:"to,omitempty"`
	Records   []string `json:"records,omitempty"`
	Waits     bool     `json:"waits,omitempty"`
	call      *Call
	isKept    bool
}

// A Call is one call of one of the user's functions.
type Call struct {
	number, depth, site int
	goroutine           string
	caller              *Call             // nil unless it has run in the same request
	line                *line             // nil while it is muted
	request             *protocol.Request // during which its current line began
	before              map[string]string // the operands that the line may change
	batches             []reflect.Value   // the WriteBatches among them
	passes              map[int]int       // how often each site has run in that request
	isProbe             bool              // whether the adapter has made it only to read the state
	isMuted             bool              // whether a line that is left out has made it
	isDone              bool              // whether its current line has finished
	isEarly, hasEnded   bool
}

// The types that the inserted code uses.
type (
	Reader = func(int) []interface{}
	Bool   = bool
	Int    = int
)

var (
	guard    sync.Mutex
	nodes    = map[int]*node{}
	current  = new(node)
	request  = new(protocol.Request)
	lines    []*line
	threads  map[string]int
	latest   map[string]*line // by goroutine
	running  *Call
	cutLines int
	stack    = make([]byte, 16<<10)
)

func init() {
	if err := json.Unmarshal([]byte(table), &program); err != nil {
		panic(err)
	}
	protocol.Note = note
	protocol.Tracer = func(next *protocol.Request) func(*protocol.Answer) interface{} {
		guard.Lock()
		defer guard.Unlock()
		request, lines, running, cutLines = next, nil, nil, 0
		if isStarting() || nodes[next.Node] == nil {
			nodes[next.Node] = &node{}
		}
		current = nodes[next.Node]
		if next.Trace {
			threads, latest, staged = map[string]int{}, map[string]*line{}, map[uintptr]int{}
			current.changes()
			current.newMessages()
		}
		return func(answer *protocol.Answer) interface{} {
			guard.Lock()
			defer guard.Unlock()
			return result(answer)
		}
	}
}

func isStarting() bool { return request.Do == "start" || request.Do == "restart" }

func result(answer *protocol.Answer) interface{} {
	if !request.Trace {
		return nil
	}
	firstAdded := len(lines)
	for _, l := range latest {
		l.Waits = !l.call.hasEnded
		// A goroutine may block in any pass of a loop.
		if l.Waits && !l.isKept && !l.call.isMuted && l.call.line == l && !l.call.isDone {
			lines, l.isKept = append(lines, l), true
		}
	}
	added := lines[firstAdded:]
	sort.Slice(added, func(i, j int) bool { return added[i].Thread < added[j].Thread })
	for _, l := range lines {
		// Between two statements, only a loop that ranges over a channel can wait.
		c, s := l.call, program.Sites[l.call.site]
		if l.Waits && s.Loop > 0 && (c.isDone || s.Does == "spawn" || s.Kind == "branch" || s.Does == "" && !s.Calls) {
			l.Waits = false
			lines = append(lines, &line{source: program.Sites[s.Loop].source,
				Thread: l.Thread, Depth: l.Depth, Call: l.Call, Waits: true, call: c})
		} else if c.isDone {
			l.Waits = false // It waits where no line is traced, such as in a deferred call.
		}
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
	return map[string]interface{}{
		"lines": kept, "fields": current.namedFields(), "sent": sent, "cut": cutLines > 0, "locks": answer.Locks,
	}
}

// note adds what the adapter has seen to the line that this goroutine is at, or has ended with.
func note(operation string, to int, record string) {
	if !request.Trace {
		return
	}
	guard.Lock()
	defer guard.Unlock()
	l := latest[goroutineOf(stack[:runtime.Stack(stack[:32], false)])]
	if l == nil {
		return
	}
	if !l.call.hasEnded {
		l.Does = operation
	}
	if to != 0 {
		l.To = append(l.To, to)
	}
	if record != "" {
		l.Records = append(l.Records, record)
	}
}

func goroutineOf(dump []byte) string { return string(bytes.Fields(dump[:24])[1]) }

// Enter begins a call.
func Enter() *Call {
	if current.calls++; current.calls == 1 {
		current.startedAt = time.Now()
	}
	c := &Call{number: current.calls}
	// A line that waits has not made this call.
	if r := running; r != nil && (r.line == nil || !r.line.isKept) && program.Sites[r.site].Does == "" {
		c.isMuted, c.caller = true, r
	}
	return c
}

// Reach is called before a pause point, so that a goroutine which waits there has a line.
func (c *Call) Reach(site int) {
	c.At(site, nil)
	c.isEarly = true
}

// At is called before a statement or a condition.
func (c *Call) At(site int, read Reader) bool {
	previous, wasEarly := c.site, c.isEarly
	c.site, c.isEarly, c.isDone = site, false, false
	if !request.Trace {
		return true
	}
	guard.Lock()
	defer guard.Unlock()
	s := &program.Sites[site]
	// TinyKV's adapter makes a second RawNode if the first has not found its peers.
	if isStarting() && s.Kind == "call" && s.Function == "NewRawNode" {
		current.forgetRaft()
	}
	// The parts of one header, as in `if x := f(); x > 0`, share a line.
	isHeader := previous < site && program.Sites[previous].Line == s.Line && program.Sites[previous].Kind == "" &&
		(s.Kind == "condition" || s.Kind == "branch")
	switch l := c.line; {
	case isHeader && l != nil && c.request == request:
		c.read(read, true)
		c.noteChanges(&program.Sites[previous])
		l.Kind, l.Until, l.Computes = s.Kind, s.Until, l.Computes || s.Computes
	case isHeader && c.request != request:
		c.resume()
		c.read(read, true)
	case !wasEarly || c.request != request:
		c.begin()
	}
	c.before, c.batches = nil, nil
	c.read(read, false)
	return true
}

// Is is called with the outcome of a condition.
func (c *Call) Is(outcome bool, site int, read Reader) bool {
	c.Done(site, read)
	if request.Trace && c.line != nil {
		c.line.Result, c.line.Skips = strconv.FormatBool(outcome), program.Sites[site].Skips[0]
		if outcome {
			c.line.Skips = program.Sites[site].Skips[1]
		}
	}
	return outcome
}

// Done is called after a statement.
func (c *Call) Done(site int, read Reader) {
	c.site, c.isDone = site, true
	if !request.Trace {
		return
	}
	guard.Lock()
	defer guard.Unlock()
	c.resume()
	c.read(read, true)
	c.noteChanges(&program.Sites[site])
}

// Exit ends a call.
func (c *Call) Exit(results ...interface{}) {
	c.hasEnded = true
	if !request.Trace {
		return
	}
	guard.Lock()
	defer guard.Unlock()
	if request.Last && isPanicking() {
		if c.depth == 1 {
			protocol.Abandon(result(new(protocol.Answer)))
		}
		return
	}
	c.resume()
	for i := 0; c.line != nil && c.line.Kind == "return" && i < len(results); i++ {
		current.adopt(reflect.ValueOf(results[i]))
		c.line.Result = strings.TrimPrefix(c.line.Result+", "+text(reflect.ValueOf(results[i]), "", 0), ", ")
	}
	c.noteChanges(&program.Sites[c.site])
	running = c.caller
	if running != nil && running.line != nil {
		latest[running.goroutine] = running.line
	}
}

func isPanicking() bool {
	caller, _, _, _ := runtime.Caller(3)
	return runtime.FuncForPC(caller).Name() == "runtime.gopanic"
}

// resume repeats a statement that has waited, at the point where it continues.
func (c *Call) resume() {
	if c.request != request {
		c.before, c.batches = nil, nil
		c.begin()
	} else if cutLines == 0 && !c.hasEnded && lines[len(lines)-1].Thread != c.line.Thread {
		c.begin()
	}
	running = c
}

func (c *Call) begin() {
	if c.request != request {
		c.passes, c.isMuted = map[int]int{}, c.isMuted && c.request == nil
	}
	c.passes[c.site]++
	s := &program.Sites[c.site]
	isLong := len(lines) >= lineLimit || request.Brief && len(lines) >= briefLineLimit
	isKept := !c.isMuted && len(lines) < 2*lineLimit && (!isLong || c.passes[c.site] <= keptPasses)
	c.request, c.line, running = request, nil, c
	if !isKept {
		cutLines++
		if request.Last && cutLines > 10*lineLimit { // an endless loop
			protocol.Abandon(result(new(protocol.Answer)))
		}
		mayBlock := s.Does == "put" || s.Does == "take" || s.Does == "lock"
		if !s.Assigns && (c.isMuted || !mayBlock) {
			return
		}
	}
	c.line = &line{source: s.source, Call: c.number, call: c, isKept: isKept}
	if c.depth == 0 {
		c.locate()
	}
	if threads[c.goroutine] == 0 {
		threads[c.goroutine] = len(threads) + 1
	}
	c.line.Thread, c.line.Depth, latest[c.goroutine] = threads[c.goroutine], c.depth, c.line
	if isKept {
		lines = append(lines, c.line)
	}
}

// locate reads the call's goroutine and depth from the stack.
func (c *Call) locate() {
	dump := stack[:runtime.Stack(stack, false)]
	c.goroutine = goroutineOf(dump)
	calls, creator, _ := strings.Cut(string(dump), "\ncreated by ")
	frames := strings.Split(calls, "\n\t")
	for i, frame := range frames {
		if placeOf(frame) != "" {
			c.depth++
		} else if i > 0 && c.depth > 0 {
			c.isProbe = c.isProbe || isProbe(frames[i-1])
		}
	}
	if c.hasEnded { // The deferred function has a frame of its own.
		c.depth--
	}
	if l := latest[c.goroutine]; l != nil && !l.call.hasEnded && !c.isMuted {
		c.caller = l.call
	} else if c.depth == 1 && c.line.Kind == "call" {
		_, frame, _ := strings.Cut(creator, "\n\t")
		c.line.StartedAt = placeOf(frame)
	}
}

// placeOf returns the file and the line of a frame, if it is in the user's code.
func placeOf(frame string) string {
	frame, _, _ = strings.Cut(frame, "\n")
	frame, _, _ = strings.Cut(frame, " +0x")
	if place, isUsers := protocol.UserFile(frame); isUsers {
		return place
	}
	return ""
}

// noteChanges compares the node's fields, because a setter or a pointer can hide a change.
func (c *Call) noteChanges(s *site) {
	l := c.line
	if l == nil || !s.Assigns && !s.Calls && !isStarting() || s.Does == "lock" || s.Does == "unlock" {
		return
	}
	changes := current.changes()
	for _, change := range changes {
		l.Writes = adding(l.Writes, change)
	}
	if to := current.newMessages(); to != nil {
		l.Does, l.To = "send", to
	}
	for _, batch := range c.batches {
		if records := newRecords(batch); records != nil {
			l.Does, l.Records = "stage", append(l.Records, records...)
		}
	}
	if !l.isKept && len(changes) > 0 && len(lines) < 3*lineLimit {
		lines, l.isKept = append(lines, l), true
	}
}

// The functions through which an adapter reads a node's state.
var probes = []string{
	"(*Monitor).Probe(", "ZZStatus(", "zzRawNode.status(", "zzRawNode.progress(",
	"zzRawNode.termInMemory(", "zzRawNode.lastIndex(",
}

// isProbe runs for most frames of every call, where a regular expression is too slow.
func isProbe(frame string) bool {
	for _, name := range probes {
		if strings.Contains(frame, name) {
			return true
		}
	}
	return false
}

package protocol

import (
	"bufio"
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"sort"
	"syscall"
	"time"
)

// The build makes each of the user's packages import this one, so this runs before they can print.
var requests, answers = takeStandardStreams()

// Log files that the user's code creates go into the copy of its folders that the build has made.
var _ = os.Chdir(filepath.Join(filepath.Dir(os.Args[0]), "work", "raft"))

// takeStandardStreams moves the protocol to private descriptors. Afterward, the user's code reads
// from /dev/null and prints to standard error.
func takeStandardStreams() (*os.File, *os.File) {
	input, _ := syscall.Dup(0)
	output, _ := syscall.Dup(1)
	syscall.CloseOnExec(input)
	syscall.CloseOnExec(output)
	// Dup2 is not portable, but a new descriptor always gets the lowest free number.
	syscall.Close(0)
	syscall.Open(os.DevNull, syscall.O_RDONLY, 0)
	syscall.Close(1)
	syscall.Dup(2)
	return os.NewFile(uintptr(input), "requests"), os.NewFile(uintptr(output), "answers")
}

// Tracer is nil unless the user's code is instrumented. It is called before each request, and its
// result afterward, which returns the trace.
var Tracer func(*Request) func(*Answer) interface{}

// Note tells the tracer that the current line sends to a node, or saves a record.
var Note = func(operation string, to int, record string) {}

// NameRecord returns the protocol's name for a key on a store's disk. It is nil without a store.
var NameRecord func(key []byte) string

// Variables says which variable of Raft a field holds, by the end of its path. These are the fields
// of TinyKV's skeleton and of etcd.
var Variables = map[string]string{
	"State": "role", "state": "role", "Term": "term", "Vote": "vote", "entries": "log", "committed": "commit",
	"applied": "applied", "stabled": "stable", "pendingSnapshot": "snapshot", "Match": "match", "Next": "next",
	"msgs": "outbox", "electionElapsed": "timer", "heartbeatElapsed": "timer", "proposals": "proposals",
	"raftState.LastIndex": "savedLast", "raftState.LastTerm": "savedLast", "AppliedIndex": "savedApplied",
	"HardState.Term": "savedVote", "HardState.Vote": "savedVote",
	"TruncatedState.Index": "truncated", "TruncatedState.Term": "truncated",
}

// Abandon answers the current request with a trace, and exits. It is for a node that can't go on.
func Abandon(trace interface{}) {
	json.NewEncoder(answers).Encode(map[string]interface{}{"trace": trace, "problems": []Problem{{Kind: "panic"}}})
	os.Exit(0)
}

// Raftarium limits the time between two answers, so slow requests must not wait for each other.
const longestBatch = 20 * time.Millisecond

// Serve answers requests until its input ends, and then exits. It seeds the random numbers before
// each request, reports a panic in handle as a problem, and sorts the messages by receiver.
func Serve(greet func() Greeting, handle func(*Request, *Answer)) {
	runtime.GOMAXPROCS(1)
	debug.SetGCPercent(400)
	debug.SetMaxStack(32 << 20) // Endless recursion ends quickly.
	lines := bufio.NewReaderSize(requests, 64<<10)
	var out encoder
	var unsent []byte
	var batchStart time.Time
	lastStates := map[int][]byte{}
	for {
		line, err := lines.ReadBytes('\n')
		if err != nil {
			break
		}
		if len(unsent) == 0 {
			batchStart = time.Now()
		}
		var request Request
		if err := request.decode(line[:len(line)-1]); err != nil {
			fmt.Fprintln(os.Stderr, "the adapter can't read a request:", err)
			os.Exit(2)
		}
		Seed(request.Draw)
		out.bytes = out.bytes[:0]
		if request.Do == "hello" {
			greeting := greet()
			greeting.Protocol, greeting.Parallel, greeting.Trace = 1, true, Tracer != nil
			out.bytes, _ = json.Marshal(greeting)
		} else {
			if request.Do == "start" || request.Do == "restart" || request.Do == "crash" {
				delete(lastStates, request.Node)
			}
			lastStates[request.Node] = out.answer(run(handle, &request), lastStates[request.Node])
		}
		out.close('\n')
		// The fuzzer sends the ticks of all nodes together, and gets their answers together.
		unsent = append(unsent, out.bytes...)
		if lines.Buffered() > 0 && time.Since(batchStart) < longestBatch {
			continue
		}
		if _, err := answers.Write(unsent); err != nil {
			break
		}
		unsent = unsent[:0]
	}
	os.Exit(0)
}

func run(handle func(*Request, *Answer), request *Request) *Answer {
	answer := new(Answer)
	if Tracer != nil {
		finish := Tracer(request)
		defer func() { answer.trace = finish(answer) }()
	}
	if problem := Try(func() { handle(request, answer) }); problem != nil {
		answer.Problems = append(answer.Problems, *problem)
	}
	// Ranging over a map of peers gives any order. The order on each link is kept.
	if send := answer.Send; len(send) > 1 {
		sort.SliceStable(send, func(i, j int) bool { return send[i].To < send[j].To })
	}
	return answer
}

// answer writes an answer, without its state if that equals lastState. It returns the new lastState.
func (e *encoder) answer(answer *Answer, lastState []byte) []byte {
	e.open('{')
	if answer.State != nil {
		start := len(e.bytes)
		e.state(answer.State)
		if bytes.Equal(e.bytes[start:], lastState) {
			e.bytes = e.bytes[:start]
		} else {
			lastState = append(lastState[:0], e.bytes[start:]...)
		}
	}
	e.effects(answer)
	e.close('}')
	return lastState
}

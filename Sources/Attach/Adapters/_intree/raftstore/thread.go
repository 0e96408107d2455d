package raftstore

// The user's code runs on goroutines of its own, one at a time. A plain call is not enough: most
// ApplySnapshots block until the region worker answers, and a crash must unwind the stack.

import (
	"runtime"
	"strings"
	"time"

	zzprotocol "raftarium/shared/protocol"
)

type zzThread struct {
	header  string // how its stack begins, as in "goroutine 7 ["
	work    chan func()
	done    chan struct{} // closed when the current work has ended
	problem *zzprotocol.Problem
}

func zzNewThread() *zzThread {
	t := &zzThread{work: make(chan func(), 1)}
	run := func(body func()) {
		defer close(t.done) // also after a crash
		t.problem = zzprotocol.Try(body)
	}
	go func(work chan func()) {
		line := make([]byte, 32)
		t.header = strings.SplitAfter(string(line[:runtime.Stack(line, false)]), "[")[0]
		for body := range work {
			run(body)
		}
	}(t.work)
	return t
}

func (t *zzThread) start(body func()) {
	t.done = make(chan struct{})
	t.work <- body
}

func (t *zzThread) end() {
	if t != nil && t.work != nil {
		close(t.work)
		t.work = nil
	}
}

func (t *zzThread) isBusy() bool {
	if t == nil || t.done == nil {
		return false
	}
	select {
	case <-t.done:
		return false
	default:
		return true
	}
}

// wait returns "" once the work has ended, or else the stack at which the thread is blocked. Unless
// mayWait says that it has something to wait for, it first gets time for a timer of its own.
func (t *zzThread) wait(mayWait func() bool) string {
	for turn := 0; ; turn++ {
		// Goroutines that the user's code has started get their turn too.
		runtime.Gosched()
		if !t.isBusy() {
			return ""
		}
		if isExpected := mayWait(); isExpected || turn%100 == 99 {
			stack := t.stack()
			isBlocked := strings.HasPrefix(stack, "chan ") || strings.Contains(stack, "\nsync.runtime_")
			mayWake := strings.HasPrefix(stack, "select") || strings.HasPrefix(stack, "sleep")
			if t.isBusy() && (isBlocked || isExpected && mayWake) {
				return stack
			}
		}
		timer := time.NewTimer(time.Millisecond)
		select {
		case <-t.done:
		case <-timer.C:
		}
		timer.Stop()
	}
}

var zzStacks = make([]byte, 4<<20)

// stack begins with the thread's state, such as "chan receive]:".
func (t *zzThread) stack() string {
	all := string(zzStacks[:runtime.Stack(zzStacks, true)])
	start := strings.Index(all, t.header)
	if start < 0 || t.header == "" {
		return ""
	}
	return strings.SplitN(all[start+len(t.header):], "\n\n", 2)[0]
}

// zzLocations returns the innermost lines of the user's code in a stack.
func zzLocations(stack string) (lines []string) {
	for _, frame := range strings.Split(stack, "\n\t")[1:] {
		place := strings.SplitN(strings.SplitN(frame, "\n", 2)[0], " +0x", 2)[0]
		if name, ok := zzprotocol.UserFile(place); ok && len(lines) < 4 {
			lines = append(lines, name)
		}
	}
	return lines
}

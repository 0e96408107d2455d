//go:build go1.25

package monitor

import (
	"fmt"
	"regexp"
	"runtime"
	"slices"
	"strings"

	"raftarium/shared/protocol"
)

// A goroutine is one entry of a stack dump.
type goroutine struct {
	state        string // such as "chan send"
	waitsForLock bool
	frames       []protocol.Frame
}

var (
	bubbleLabel    = regexp.MustCompile(`synctest bubble \d+\b`)
	goroutineState = regexp.MustCompile(`\[([\w. ]*\w)`)
	callLines      = regexp.MustCompile(`(?m)^(\S+)\(.*\)\n\t(.+:\d+)`)
)

// Deadlock explains why a call of the named method doesn't return. Call it in the node's bubble.
func (m *Monitor) Deadlock(method string) protocol.Problem {
	goroutines := goroutinesInBubble()
	problem := protocol.Problem{Kind: "deadlock", Message: method + " never returns"}
	guard.Lock()
	defer guard.Unlock()
	if !m.raftLock.isHeld() {
		for _, g := range goroutines {
			if strings.HasSuffix(g.frames[len(g.frames)-1].Function, "."+method) {
				problem.Message += ": it is blocked in " + g.operation()
				problem.Where = innermostLines(g.frames)
				break
			}
		}
		return problem
	}
	taken := m.raftLock.holders[0]
	problem.Message = fmt.Sprintf("the lock from %s is never released", taken.place())
	// Where is the stack of one blocked goroutine: the holder, or else one that needs a lock.
	if holder := findHolder(goroutines, taken.frames()); holder != nil {
		problem.Message += fmt.Sprintf(", and %s is blocked in %s",
			holder.frames[0].Line, holder.operation())
		problem.Where = innermostLines(holder.frames)
	} else if i := slices.IndexFunc(goroutines, func(g goroutine) bool { return g.waitsForLock }); i >= 0 {
		problem.Where = innermostLines(goroutines[i].frames)
	}
	return problem
}

func (g *goroutine) operation() string {
	switch {
	case g.waitsForLock:
		return "Lock"
	case strings.HasPrefix(g.state, "chan send"):
		return "a channel send"
	case strings.HasPrefix(g.state, "chan receive"):
		return "a channel receive"
	}
	return g.state
}

// findHolder returns the goroutine that has gone on from where the lock was taken, if there is one.
func findHolder(goroutines []goroutine, taken []protocol.Frame) (holder *goroutine) {
	best := 0
	for i, g := range goroutines {
		if g.state == "sleep" || slices.Equal(g.frames, taken) {
			continue
		}
		score := 2 * commonCallers(g.frames, taken)
		if score > 0 && !g.waitsForLock {
			score++
		}
		if score > best {
			holder, best = &goroutines[i], score
		}
	}
	return holder
}

// goroutinesInBubble returns the goroutines that are in the user's code, sorted by line.
func goroutinesInBubble() (goroutines []goroutine) {
	dump := make([]byte, (runtime.NumGoroutine()+16)*4096)
	entries := strings.Split(string(dump[:runtime.Stack(dump, true)]), "\n\n")
	bubble := bubbleLabel.FindString(entries[0])
	for _, entry := range entries[1:] {
		heading, calls, _ := strings.Cut(entry, "\n")
		if bubbleLabel.FindString(heading) != bubble {
			continue
		}
		g := goroutine{
			state:        goroutineState.FindStringSubmatch(heading)[1],
			waitsForLock: strings.Contains(calls, "monitor.(*Lock).Acquire"),
		}
		for _, call := range callLines.FindAllStringSubmatch(calls, -1) {
			if line, ok := protocol.UserFile(call[2]); ok {
				g.frames = append(g.frames, protocol.Frame{Function: call[1], Line: line})
			}
		}
		if len(g.frames) > 0 {
			goroutines = append(goroutines, g)
		}
	}
	slices.SortStableFunc(goroutines, func(a, b goroutine) int {
		return strings.Compare(a.frames[0].Line, b.frames[0].Line)
	})
	return goroutines
}

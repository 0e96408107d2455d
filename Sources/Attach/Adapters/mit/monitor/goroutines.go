//go:build go1.25

package monitor

import (
	"fmt"
	"regexp"
	"runtime"
	"slices"
	"strconv"
	"strings"

	"raftarium/shared/protocol"
)

// A goroutine is one entry of a stack dump.
type goroutine struct {
	id, parent int
	state      string           // such as "chan send"
	frames     []protocol.Frame // the user's, innermost first; never empty
	isService  bool             // whether it is the one that reads applyCh
	isCall     bool             // whether the adapter has started it for a method or a handler
	isHandler  bool
}

var (
	bubbleLabel      = regexp.MustCompile(`synctest bubble \d+\b`)
	goroutineHeading = regexp.MustCompile(`^goroutine (\d+).*?\[([\w. ]*\w)`)
	parentLine       = regexp.MustCompile(`(?m)^created by .* in goroutine (\d+)`)
	callLines        = regexp.MustCompile(`(?m)^(\S+)\(.*\)\n\t(.+:\d+)`)
)

// goroutinesInBubble returns the goroutines that are in the user's code, oldest first.
func goroutinesInBubble() (goroutines []*goroutine) {
	dump := make([]byte, (runtime.NumGoroutine()+16)*4096)
	entries := strings.Split(string(dump[:runtime.Stack(dump, true)]), "\n\n")
	bubble := bubbleLabel.FindString(entries[0])
	for _, entry := range entries[1:] {
		heading, calls, _ := strings.Cut(entry, "\n")
		if bubbleLabel.FindString(heading) != bubble {
			continue
		}
		if g := parseGoroutine(heading, calls); len(g.frames) > 0 {
			goroutines = append(goroutines, g)
		}
	}
	slices.SortFunc(goroutines, func(a, b *goroutine) int { return a.id - b.id })
	return goroutines
}

func parseGoroutine(heading, calls string) *goroutine {
	fields := goroutineHeading.FindStringSubmatch(heading)
	g := &goroutine{
		state:     fields[2],
		isService: strings.Contains(calls, "host.(*service)."),
		isCall:    strings.Contains(calls, "host.(*node).spawn"),
		isHandler: strings.Contains(calls, "host.(*node).receive"),
	}
	g.id, _ = strconv.Atoi(fields[1])
	if parent := parentLine.FindStringSubmatch(calls); parent != nil {
		g.parent, _ = strconv.Atoi(parent[1])
	}
	for _, call := range callLines.FindAllStringSubmatch(calls, -1) {
		if line, ok := protocol.UserFile(call[2]); ok {
			g.frames = append(g.frames, protocol.Frame{Function: call[1], Line: line})
		}
	}
	return g
}

// entry returns the name of its outermost function.
func (g *goroutine) entry() string { return functionName(g.frames[len(g.frames)-1]) }

// isIn reports whether the named function is on its stack.
func (g *goroutine) isIn(name string) bool {
	return slices.ContainsFunc(g.frames, func(f protocol.Frame) bool { return functionName(f) == name })
}

// sendPoint returns the pause point of the send at which it waits. It is empty if there is none.
func (g *goroutine) sendPoint() protocol.Point {
	for _, point := range points {
		if point.Channel != "" && point.Where == g.frames[0].Line {
			return point
		}
	}
	return protocol.Point{}
}

func (g *goroutine) isSending() bool {
	return g.state == "chan send" || g.state == "select" && g.sendPoint().Channel != ""
}

// operation completes "it waits", unless it waits for a lock or in Call.
func (g *goroutine) operation() string {
	if channel := g.sendPoint().Channel; g.isSending() && channel != "" {
		return "to send on " + channel
	}
	switch g.state {
	case "chan send":
		return "to send on a channel"
	case "chan receive":
		return "to receive from a channel"
	case "select":
		return "in a select"
	case "sleep":
		return "in time.Sleep"
	}
	return fmt.Sprint("in ", g.state)
}

//go:build go1.25

package monitor

import (
	"bytes"
	"fmt"
	"path"
	"regexp"
	"runtime"
	"strconv"
	"strings"

	"raftarium/shared/protocol"
)

// A stack holds the program counters of a goroutine, innermost first.
type stack [16]uintptr

func callers() (s stack) {
	runtime.Callers(3, s[:])
	return s
}

// frames returns the user's part of the stack. The unused counters are 0, which is in no file.
func (s stack) frames() []protocol.Frame { return protocol.UserFrames(s[:]) }

// entry returns the outermost of the user's functions.
func (s stack) entry() string {
	if frames := s.frames(); len(frames) > 0 {
		return frames[len(frames)-1].Function
	}
	return ""
}

func (s stack) lines() []string { return innermostLines(s.frames()) }

// place returns the user's line that takes a lock.
func (s stack) place() string {
	return append(innermostLines(withoutWrappers(s.frames())), "an unknown line")[0]
}

var wrapperName = regexp.MustCompile(`^(?i:[rw]?lock|acquire)|[a-z_](R|W)?Lock$`)

// withoutWrappers leaves out innermost functions such as rf.lock, whose lines all callers share.
func withoutWrappers(frames []protocol.Frame) []protocol.Frame {
	for len(frames) > 1 && wrapperName.MatchString(functionName(frames[0])) {
		frames = frames[1:]
	}
	return frames
}

// placeWithin returns the innermost line, and also the line of the given function that has led there.
func placeWithin(frames []protocol.Frame, function protocol.Frame) string {
	frames = withoutWrappers(frames)
	for depth, frame := range frames {
		if frame.Function != function.Function {
			continue
		}
		if depth > 0 {
			return fmt.Sprintf("%s (called from %s)", frames[0].Line, frame.Line)
		}
		break
	}
	return frames[0].Line
}

var closureSuffix = regexp.MustCompile(`(\.(func|gowrap|deferwrap)?\d+|-range\d+|\[\.\.\.\])+$`)

// subject names a function in a sentence. A closure often runs beside the function that has it.
func subject(frame protocol.Frame) string {
	if strings.Contains(closureSuffix.FindString(frame.Function), ".func") {
		return "a closure in " + functionName(frame)
	}
	return functionName(frame)
}

// functionName turns "lab/raft.(*Raft).campaign.func1" into "campaign".
func functionName(frame protocol.Frame) string {
	name := closureSuffix.ReplaceAllString(path.Base(frame.Function), "")
	return name[strings.LastIndex(name, ".")+1:]
}

func innermostLines(frames []protocol.Frame) []string { return protocol.Lines(frames, 3) }

// commonCallers counts the outermost functions that two stacks share.
func commonCallers(one, other []protocol.Frame) (count int) {
	for count < min(len(one), len(other)) && one[len(one)-1-count].Function == other[len(other)-1-count].Function {
		count++
	}
	return count
}

// currentGoroutine returns the number at the start of the caller's stack trace. It is slow.
func currentGoroutine() int {
	var start [32]byte
	runtime.Stack(start[:], false)
	id, _ := strconv.Atoi(string(bytes.Fields(start[:])[1]))
	return id
}

//go:build go1.25

package monitor

import (
	"fmt"
	"runtime"

	"raftarium/shared/protocol"
)

// A stack holds the program counters of a goroutine, innermost first.
type stack [16]uintptr

// A frame is a call in the user's code.
type frame struct{ function, line string }

func callers() (s stack) {
	runtime.Callers(3, s[:])
	return s
}

// frames returns the user's part of the stack, innermost first.
func (s stack) frames() (frames []frame) {
	count := 0
	for count < len(s) && s[count] != 0 {
		count++
	}
	all := runtime.CallersFrames(s[:count])
	for more := count > 0; more; {
		var call runtime.Frame
		call, more = all.Next()
		if name, ok := protocol.UserFile(call.File); ok {
			frames = append(frames, frame{call.Function, fmt.Sprint(name, ":", call.Line)})
		}
	}
	return frames
}

// entry returns the outermost of the user's functions.
func (s stack) entry() string {
	if frames := s.frames(); len(frames) > 0 {
		return frames[len(frames)-1].function
	}
	return ""
}

func (s stack) lines() []string { return innermostLines(s.frames()) }

// place returns the innermost of the user's lines.
func (s stack) place() string { return append(s.lines(), "an unknown line")[0] }

func innermostLines(frames []frame) (lines []string) {
	for _, frame := range frames[:min(len(frames), 3)] {
		lines = append(lines, frame.line)
	}
	return lines
}

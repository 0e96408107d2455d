//go:build go1.25

package monitor

import (
	"runtime"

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

// place returns the innermost of the user's lines.
func (s stack) place() string { return append(s.lines(), "an unknown line")[0] }

func innermostLines(frames []protocol.Frame) []string { return protocol.Lines(frames, 3) }

// commonCallers counts the outermost functions that two stacks share.
func commonCallers(one, other []protocol.Frame) (count int) {
	for count < min(len(one), len(other)) && one[len(one)-1-count].Function == other[len(other)-1-count].Function {
		count++
	}
	return count
}

// An identity is the start of a goroutine's stack trace, which has its number. It is slow to get.
type identity [20]byte

func currentGoroutine() (g identity) {
	runtime.Stack(g[:], false)
	return g
}

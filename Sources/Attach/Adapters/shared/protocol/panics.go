package protocol

import (
	"fmt"
	"path/filepath"
	"runtime"
	"strings"
)

// marker is in the path of every file that the build adds.
const marker = "zz_raftarium"

// sourceFolder is the folder of the user's Raft package, with a final slash.
var sourceFolder = func() string {
	_, file, _, _ := runtime.Caller(0)
	if end := strings.LastIndex(file, marker); end >= 0 {
		return file[:end]
	}
	return file
}()

// IncludeNeighbors makes the packages beside the Raft package count as the user's code.
func IncludeNeighbors() { sourceFolder = filepath.Dir(filepath.Dir(sourceFolder)) + "/" }

// Try calls a function and returns its panic, if any.
func Try(function func()) (problem *Problem) {
	returned := false
	defer func() {
		if value := recover(); !returned {
			problem = &Problem{Kind: "panic", Message: describe(value), Where: Where()}
		}
	}()
	function()
	returned = true
	return nil
}

func describe(value interface{}) string {
	text := strings.TrimSpace(strings.TrimPrefix(fmt.Sprint(value), "runtime error: "))
	if characters := []rune(text); len(characters) > 300 {
		return string(characters[:300]) + "..."
	}
	return text
}

// A Frame is a call in the user's code.
type Frame struct{ Function, Line string }

// UserFrames returns the user's part of a stack, innermost first.
func UserFrames(counters []uintptr) (frames []Frame) {
	all := runtime.CallersFrames(counters)
	for more := true; more; {
		var call runtime.Frame
		call, more = all.Next()
		if name, ok := UserFile(call.File); ok {
			frames = append(frames, Frame{call.Function, fmt.Sprint(name, ":", call.Line)})
		}
	}
	return frames
}

// Lines returns the lines of the innermost frames.
func Lines(frames []Frame, limit int) (lines []string) {
	for i := 0; i < len(frames) && i < limit; i++ {
		lines = append(lines, frames[i].Line)
	}
	return lines
}

// Where returns the innermost lines of the user's Raft package on this goroutine's stack.
func Where() []string {
	counters := make([]uintptr, 64)
	return Lines(UserFrames(counters[:runtime.Callers(2, counters)]), 4)
}

// UserFile returns a path relative to the user's Raft package, if the file is the user's.
// TinyKV's logger is not, because it only passes a panic on.
func UserFile(path string) (string, bool) {
	name := strings.TrimPrefix(path, sourceFolder)
	return name, name != path && !strings.Contains(name, marker) && name != "log/log.go"
}

// The build turns a call such as log.Fatalf(...) into Fatalf(log.Fatalf)(...). The result panics
// instead of exiting, which shows where the call was. The argument only keeps its import in use.

// Fatal replaces Fatal and Fatalln.
func Fatal(interface{}) func(...interface{}) {
	return func(values ...interface{}) { panic("log.Fatal: " + fmt.Sprint(values...)) }
}

// Fatalf replaces Fatalf.
func Fatalf(interface{}) func(string, ...interface{}) {
	return func(format string, values ...interface{}) {
		panic("log.Fatal: " + fmt.Sprintf(format, values...))
	}
}

// Exit replaces os.Exit.
func Exit(interface{}) func(int) {
	return func(code int) { panic(fmt.Sprintf("os.Exit(%d)", code)) }
}

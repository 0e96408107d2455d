package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"go/build"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

type tracedValue struct{ Name, Value, Old, Field string }

type tracedLine struct {
	File, Text, Result  string
	Line, Thread, Depth int
	Reads, Writes       []tracedValue
}

type tracedAnswer struct {
	Problems []struct {
		Message string
		Where   []string
	}
	Trace *struct {
		Lines []tracedLine
		Cut   bool
	}
}

// The instrumenter and package trace work only together, so this test runs instrumented code.
func TestInstrumentedCodeReportsItsLines(t *testing.T) {
	program := buildTraced(t)
	expectFile(t, "traces/run", listLines(t, program,
		"start", "Writes", "OutOfRange", "Conditions", "Loops", "Ranges", "Elements", "Goroutines", "Declarations", "Statements"))

	if callMethod(t, program, "Writes", "").Trace != nil {
		t.Error("a request got a trace without asking for one")
	}
	long := callMethod(t, program, "LongLoop", `,"trace":true`).Trace
	if count := len(long.Lines); !long.Cut || count > 4000 || long.Lines[count-1].Text != "rf.term = 7" {
		t.Errorf("a long trace should be cut and keep its writes, but line %d is %v", count, long.Lines[count-1])
	}
}

func TestALoopOverAnIteratorIsTraced(t *testing.T) {
	if !strings.Contains(strings.Join(build.Default.ReleaseTags, " "), "go1.23") {
		t.Skip("iterators need Go 1.23")
	}
	expectFile(t, "traces/iterators", listLines(t, buildTraced(t), "Iterators"))
}

// listLines calls each method on a new node, and lists the lines that ran.
func listLines(t *testing.T, program string, methods ...string) (text string) {
	for _, method := range methods {
		answer := callMethod(t, program, method, `,"trace":true`)
		text += "== " + method + "\n"
		for _, line := range answer.Trace.Lines {
			text += line.String()
		}
		for _, problem := range answer.Problems {
			text += fmt.Sprintln("panic:", problem.Message, problem.Where)
		}
	}
	return text
}

func (l tracedLine) String() string {
	indent := strings.Repeat("    ", l.Depth-1)
	text := fmt.Sprintf("%s%s:%d (thread %d) %s\n", indent, l.File, l.Line, l.Thread, l.Text)
	for _, v := range l.Reads {
		text += fmt.Sprintf("%s  reads %v\n", indent, v)
	}
	for _, v := range l.Writes {
		text += fmt.Sprintf("%s  writes %v\n", indent, v)
	}
	if l.Result != "" {
		text += fmt.Sprintf("%s  result %s\n", indent, l.Result)
	}
	return text
}

func (v tracedValue) String() string {
	text := v.Name + " = " + v.Value
	if v.Old != "" {
		text += ", was " + v.Old
	}
	if v.Field != "" {
		text += " (field " + v.Field + ")"
	}
	return text
}

// buildTraced lays out testdata/traces like the build of an adapter, and returns the program.
func buildTraced(t *testing.T) string {
	root := layOut(t, "raft", "1.13", readPackage(t, "testdata/traces", "raft"), readPackage(t, "testdata", "."))
	runGo(t, root, "build", "-o", "traced")
	return filepath.Join(root, "traced")
}

// layOut writes a module with the traced files in the folder raft, and returns its root.
func layOut(t *testing.T, name, version string, traced, others map[string]string) string {
	const added = "raft/zz_raftarium/"
	output, err := runJob(t, "traces", traced)
	must(t, err)
	root := t.TempDir()
	for _, files := range []map[string]string{
		traced, output.Files, others,
		readPackage(t, "../shared/protocol", added+"shared/protocol"),
		readPackage(t, "../shared/trace", added+"shared/trace"),
		{
			"go.mod":                       "module lab\n\ngo " + version + "\n",
			"raft/zz_raftarium.go":         strings.Replace(output.Hooks["raft"], "package hook", "package "+name, 1),
			added + "shared/trace/stub.go": "package trace\n\nconst table = " + output.Table,
		},
	} {
		for name, text := range files {
			path := filepath.Join(root, name)
			must(t, os.MkdirAll(filepath.Dir(path), 0o755))
			must(t, os.WriteFile(path, []byte(strings.ReplaceAll(text, `"raftarium/`, `"lab/`+added)), 0o644))
		}
	}
	return root
}

func runGo(t *testing.T, folder string, arguments ...string) {
	command := exec.Command("go", arguments...)
	command.Dir = folder
	if printed, err := command.CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, printed)
	}
}

// callMethod calls a method of a new node. The options are further fields of the request.
func callMethod(t *testing.T, program, method, options string) (answer tracedAnswer) {
	adapter := exec.Command(program)
	adapter.Stdin = strings.NewReader(fmt.Sprintf("{\"do\":\"start\",\"trace\":true}\n{\"do\":%q%s}\n", method, options))
	printed, err := adapter.Output()
	must(t, err)
	must(t, json.Unmarshal(bytes.Split(printed, []byte("\n"))[1], &answer))
	return answer
}

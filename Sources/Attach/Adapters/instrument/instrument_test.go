package main

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"reflect"
	"strings"
	"testing"
)

// The tests run this program as the instrumenter, which handles one job per process.
func TestMain(m *testing.M) {
	if len(os.Args) == 2 && filepath.Base(os.Args[1]) == "job.json" {
		main()
		return
	}
	os.Exit(m.Run())
}

type jobOutput struct {
	Files, Hooks  map[string]string
	Points, Table string
	Map           struct {
		Sites     []site
		Omissions []omission
	}
}

// runJob adds "pauses" or "traces" to the package in the folder raft.
func runJob(t *testing.T, mode string, files map[string]string, failures ...string) (output jobOutput, err error) {
	job, err := json.Marshal(map[string]interface{}{"folder": "raft", "files": files, mode: true, "failures": failures})
	must(t, err)
	path := filepath.Join(t.TempDir(), "job.json")
	must(t, os.WriteFile(path, job, 0o644))
	printed, err := exec.Command(os.Args[0], path).Output()
	if err == nil {
		err = json.Unmarshal(printed, &output)
	}
	return output, err
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// readPackage returns the Go files of a folder, with the paths that they would have in another.
func readPackage(t *testing.T, folder, target string) map[string]string {
	paths, err := filepath.Glob(folder + "/*.go")
	if len(paths) == 0 {
		t.Fatalf("no Go files in %s (%v)", folder, err)
	}
	files := map[string]string{}
	for _, path := range paths {
		text, err := os.ReadFile(path)
		must(t, err)
		files[target+"/"+filepath.Base(path)] = string(text)
	}
	return files
}

// expectFile compares a text with a file in testdata. UPDATE=1 rewrites the file instead.
func expectFile(t *testing.T, name, actual string) {
	t.Helper()
	path := filepath.Join("testdata", name+".golden")
	if os.Getenv("UPDATE") == "1" {
		must(t, os.WriteFile(path, []byte(actual), 0o644))
	}
	expected, err := os.ReadFile(path)
	must(t, err)
	got, want := strings.Split(actual+"(end)", "\n"), strings.Split(string(expected)+"(end)", "\n")
	for i := range got {
		if got[i] != want[i] {
			t.Errorf("%s:%d differs (UPDATE=1 rewrites it)\n got: %s\nwant: %s", path, i+1, got[i], want[i])
			return
		}
	}
}

// instrumentTestdata checks the rewritten files of a folder in testdata.
func instrumentTestdata(t *testing.T, mode string) jobOutput {
	files := readPackage(t, "testdata/"+mode, "raft")
	output, err := runJob(t, mode, files)
	must(t, err)
	for path, text := range files {
		expectFile(t, mode+"/"+filepath.Base(path), output.Files[path])
		if strings.Count(output.Files[path], "\n") != strings.Count(text, "\n") {
			t.Errorf("the lines of %s have moved", path)
		}
	}
	// Otherwise Go's cache would be of no use for the next build.
	for i := 0; i < 8; i++ {
		if again, err := runJob(t, mode, files); !reflect.DeepEqual(again, output) {
			t.Fatalf("the same job gave another result (%v)", err)
		}
	}
	return output
}

func TestPausePoints(t *testing.T) {
	output := instrumentTestdata(t, "pauses")
	expectFile(t, "pauses/points", strings.ReplaceAll(output.Points, "},", "},\n")+"\n")
}

func TestTracingHooks(t *testing.T) {
	output := instrumentTestdata(t, "traces")
	expectFile(t, "traces/hook", output.Hooks["raft"])
	var rows string
	for _, s := range output.Map.Sites {
		rows += fmt.Sprintf("%s:%d\t%-9s %s\t%v\n", s.File, s.Line, s.Kind, s.Text, s.facts)
	}
	expectFile(t, "traces/sites", rows)
}

func TestOnlyTheUsersOwnFilesAreTraced(t *testing.T) {
	const code = "package p\nfunc f() { println() }\n"
	expected := map[string]bool{
		"raft/raft.go": true, "raft/log/log.go": true,
		"raft/persister.go": false, "raft/messages.pb.go": false, "raftapi/api.go": false,
	}
	for path, isTraced := range expected {
		output, err := runJob(t, "traces", map[string]string{path: code})
		must(t, err)
		if _, isChanged := output.Files[path]; isChanged != isTraced {
			t.Errorf("%s: traced is %t", path, isChanged)
		}
	}
}

func TestAFunctionThatDoesNotCompileLosesItsOperandsAndThenItsLines(t *testing.T) {
	files := map[string]string{"raft/a.go": "package p\nfunc f(x int) {}\nfunc g(x int) {}\n"}
	const failure = "# p\nraft/a.go:3:9: no good"
	once, err := runJob(t, "traces", files, failure)
	must(t, err)
	if len(once.Map.Sites[0].Operands) != 1 || len(once.Map.Sites[1].Operands) != 0 || len(once.Map.Omissions) != 0 {
		t.Errorf("after one failure: %v", once)
	}
	twice, err := runJob(t, "traces", files, failure, failure)
	must(t, err)
	if len(twice.Map.Sites) != 1 || !reflect.DeepEqual(twice.Map.Omissions, []omission{{"g", "a.go:3: no good"}}) {
		t.Errorf("after two failures: %v", twice)
	}
}

func TestASyntaxErrorFailsTheJob(t *testing.T) {
	_, err := runJob(t, "traces", map[string]string{"raft/raft.go": "package raft\nfunc {"})
	if exit, ok := err.(*exec.ExitError); !ok || !strings.Contains(string(exit.Stderr), "raft.go:2") {
		t.Errorf("got %v, want a failure that names the line", err)
	}
}

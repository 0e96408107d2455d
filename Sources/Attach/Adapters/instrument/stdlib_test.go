package main

import (
	"go/build"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// Each of the library's tests is one traced request.
const traceRequests = `package tracing

import "raftarium/shared/protocol"

func Begin() { protocol.Tracer(&protocol.Request{Trace: true}) }
`

// STD_PACKAGES names others. They are copied, so they must not import an internal package.
func TestStandardPackagesPassTheirTestsWhenTraced(t *testing.T) {
	paths := strings.Fields(os.Getenv("STD_PACKAGES"))
	if len(paths) == 0 {
		paths = []string{"container/list", "text/scanner"}
	}
	for _, path := range paths {
		t.Run(path, func(t *testing.T) {
			library, err := build.Import(path, "", 0)
			must(t, err)
			all := readPackage(t, library.Dir, "raft")
			traced, tests := map[string]string{}, map[string]string{"tracing/tracing.go": traceRequests}
			for _, name := range library.GoFiles {
				traced["raft/"+name] = all["raft/"+name]
			}
			for _, name := range append(library.TestGoFiles, library.XTestGoFiles...) {
				tests["raft/"+name] = withTracing(strings.Replace(all["raft/"+name], `"`+path+`"`+"\n", `"lab/raft"`+"\n", 1))
			}
			if len(tests) == 1 {
				t.Skip("this installation of Go has no tests")
			}
			releases := build.Default.ReleaseTags
			root := layOut(t, library.Name, strings.TrimPrefix(releases[len(releases)-1], "go"), traced, tests)
			must(t, os.Symlink(library.Dir+"/testdata", filepath.Join(root, "raft", "testdata")))
			runGo(t, root, "test", "-short", "-vet=off", "-cpu=1", "-timeout=2m", "./raft")
		})
	}
}

func withTracing(test string) string {
	const start = "(t *testing.T) {\n"
	if !strings.Contains(test, start) {
		return test
	}
	test = strings.Replace(test, "\nimport ", "\nimport \"lab/tracing\"\nimport ", 1)
	return strings.ReplaceAll(test, start, start+"tracing.Begin()\n")
}

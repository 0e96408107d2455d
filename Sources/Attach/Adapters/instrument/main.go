// The instrumenter rewrites copies of the user's Go files. It only inserts text within lines, so
// every line keeps its number.
//
// Its argument is a JSON file with a job. It prints a JSON object: "files" has the new text of each
// file that changed, by its path, and "points" has the table of pause points as a Go expression.
// For tracing, "map" has the lines and the functions that are left out, "table" has the lines as a
// Go string, and "hooks" has a file to add to each folder.
package main

import (
	"encoding/json"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"io/ioutil"
	"os"
	"path/filepath"
	"sort"
	"strconv"
	"strings"
)

// A source is a parsed file, and the insertions that are planned for it.
type source struct {
	path       string
	text       []byte
	tree       *ast.File
	insertions []*insertion
}

type insertion struct {
	offset int
	text   string
}

var positions = token.NewFileSet()

// The names that some file declares at package level, which may hide a built-in function.
var redefined = map[string]bool{}

func main() {
	var job struct {
		Folder         string            // of the Raft package
		Files          map[string]string // of that package and the user's others, by their paths
		Pauses, Traces bool
		Failures       []string // of earlier attempts to compile with tracing
	}
	input, err := ioutil.ReadFile(os.Args[1])
	check(err)
	check(json.Unmarshal(input, &job))
	var all, raft []*source
	for path, text := range job.Files {
		text = strings.ReplaceAll(text, "\r\n", "\n") // The parser miscounts a raw string with these.
		tree, err := parser.ParseFile(positions, path, text, parser.ParseComments)
		check(err)
		for name := range tree.Scope.Objects {
			redefined[name] = true
		}
		all = append(all, &source{path: path, text: []byte(text), tree: tree})
	}
	sort.Slice(all, func(i, j int) bool { return all[i].path < all[j].path })
	changed := map[string]string{}
	result := map[string]interface{}{"files": changed}
	if job.Pauses {
		for _, file := range all {
			shareOnces(file)
			if filepath.Dir(file.path) == job.Folder {
				raft = append(raft, file)
			}
		}
		result["points"] = addPausePoints(raft)
	}
	if job.Traces {
		result["hooks"] = addTracing(all, job.Folder, job.Failures)
		table, err := json.Marshal(map[string]interface{}{"Sites": sites, "Receivers": receivers})
		check(err)
		// The build would take this text for one of the adapter's imports.
		result["table"] = strings.ReplaceAll(strconv.Quote(string(table)), "raftarium/", `raftarium\x2f`)
		result["map"] = map[string]interface{}{"sites": sites, "omissions": omissions}
	}
	for _, file := range all {
		if len(file.insertions) > 0 {
			changed[file.path] = file.rewritten()
		}
	}
	json.NewEncoder(os.Stdout).Encode(result)
}

func check(err error) {
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

// insert plans an insertion. The text must not contain a line break.
func (s *source) insert(at token.Pos, text string) *insertion {
	planned := &insertion{positions.Position(at).Offset, text}
	s.insertions = append(s.insertions, planned)
	return planned
}

// lineOf ignores //line directives.
func lineOf(at token.Pos) int { return positions.PositionFor(at, false).Line }

func encloses(node ast.Node, at token.Pos) bool {
	return node != nil && node.Pos() <= at && at < node.End()
}

func (s *source) textOf(node ast.Node) string {
	return s.between(node.Pos(), node.End())
}

// between returns a part of the file as one line, without its comments.
func (s *source) between(start, end token.Pos) string {
	var text string
	offset := positions.File(start).Offset
	for _, comment := range s.tree.Comments {
		if start <= comment.Pos() && comment.End() <= end {
			text += string(s.text[offset(start):offset(comment.Pos())]) + " "
			start = comment.End()
		}
	}
	return strings.Join(strings.Fields(text+string(s.text[offset(start):offset(end)])), " ")
}

func (s *source) rewritten() string {
	sort.SliceStable(s.insertions, func(i, j int) bool { return s.insertions[i].offset < s.insertions[j].offset })
	var text []byte
	copied := 0
	for _, insertion := range s.insertions {
		text = append(append(text, s.text[copied:insertion.offset]...), insertion.text...)
		copied = insertion.offset
	}
	return string(append(text, s.text[copied:]...))
}

// shareOnces turns each package-level sync.Once into the adapter's sync.SharedOnce.
func shareOnces(file *source) {
	for _, declaration := range file.tree.Decls {
		variables, ok := declaration.(*ast.GenDecl)
		if !ok || variables.Tok != token.VAR {
			continue
		}
		ast.Inspect(variables, func(node ast.Node) bool {
			if name, ok := node.(*ast.SelectorExpr); ok && name.Sel.Name == "Once" {
				if owner, ok := name.X.(*ast.Ident); ok && owner.Name == "sync" {
					file.insert(name.Sel.Pos(), "Shared")
				}
			}
			_, isFunction := node.(*ast.FuncLit)
			return !isFunction
		})
	}
}

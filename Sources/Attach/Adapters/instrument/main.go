// The instrumenter rewrites copies of the user's Go files. It only inserts text within lines, so
// every line keeps its number.
//
// Its arguments are the folder of the Raft package, and the files of that package and of the user's
// other packages. It prints a JSON object: "files" has the new text of each file that changed, by
// its path, and "points" has the table of pause points as a Go expression.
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
)

// A source is a parsed file, and the insertions that are planned for it.
type source struct {
	path       string
	text       []byte
	tree       *ast.File
	insertions []insertion
}

type insertion struct {
	offset int
	text   string
}

var positions = token.NewFileSet()

func main() {
	var all, raft []*source
	for _, path := range os.Args[2:] {
		file, err := parse(path)
		if err != nil {
			fmt.Fprintln(os.Stderr, err)
			os.Exit(1)
		}
		shareOnces(file)
		if all = append(all, file); filepath.Dir(path) == os.Args[1] {
			raft = append(raft, file)
		}
	}
	points := addPausePoints(raft)
	changed := map[string]string{}
	for _, file := range all {
		if len(file.insertions) > 0 {
			changed[file.path] = file.rewritten()
		}
	}
	json.NewEncoder(os.Stdout).Encode(map[string]interface{}{"files": changed, "points": points})
}

func parse(path string) (*source, error) {
	text, err := ioutil.ReadFile(path)
	if err != nil {
		return nil, err
	}
	tree, err := parser.ParseFile(positions, path, text, 0)
	return &source{path: path, text: text, tree: tree}, err
}

// insert plans an insertion. The text must not contain a line break.
func (s *source) insert(at token.Pos, text string) {
	s.insertions = append(s.insertions, insertion{positions.Position(at).Offset, text})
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

package main

import (
	"go/ast"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
)

// A declaration is a function, or a package-level variable whose value may contain functions.
type declaration struct {
	file     *source
	path     string // relative to the Raft package
	isUnused bool
	isPlain  bool // whether it reports its lines without their operands
}

// An omission is a function that doesn't compile with tracing.
type omission struct {
	Function string `json:"function"`
	Message  string `json:"message"`
}

// The user's code may give any other meaning to names such as bool and nil.
const hookFile = `package hook

import zztrace "raftarium/shared/trace"

type (
	zzList = []interface{}
	zzBool = zztrace.Bool
	zzInt  = zztrace.Int
)

var zzNothing zztrace.Reader

func zzEnter() *zztrace.Call { return zztrace.Enter() }
`

var (
	receivers = map[string]string{} // the name of each type's receiver
	omissions = []omission{}
)

// addTracing makes the files in and below a folder report each line that runs, and returns the file
// that each package needs. The failures are the compiler's messages about earlier attempts. A
// function that has failed once loses its operands, and then its tracing.
func addTracing(all []*source, folder string, failures []string) map[string]string {
	packages, uses := map[string][]*source{}, map[string]int{}
	for _, file := range all {
		ast.Inspect(file.tree, func(node ast.Node) bool {
			if name, ok := node.(*ast.Ident); ok {
				uses[name.Name]++
			} else if d, ok := node.(*ast.FuncDecl); ok && d.Body != nil && !file.isLabs(d) {
				bodies[d.Name.Name] = append(bodies[d.Name.Name], d.Body)
			}
			return true
		})
	}
	for _, file := range all {
		if strings.HasPrefix(file.path, folder+"/") && !strings.HasSuffix(file.path, ".pb.go") {
			packages[filepath.Dir(file.path)] = append(packages[filepath.Dir(file.path)], file)
			file.disableLineDirectives()
			for _, node := range file.tree.Decls {
				(&declaration{file: file, path: file.path[len(folder)+1:]}).trace(node, uses, failures)
			}
		}
	}
	hooks := map[string]string{}
	for path, files := range packages {
		hooks[path] = hookFile + "\nfunc init() {\n" + nameConstants(files) + "}\n"
	}
	return hooks
}

func (d *declaration) trace(node ast.Decl, uses map[string]int, failures []string) {
	f := &function{declaration: d, name: "init", level: -1}
	named, isFunction := node.(*ast.FuncDecl)
	if isFunction {
		f.name, f.node, f.level = named.Name.Name, named, 0
	}
	messages := d.file.messagesAbout(node, failures)
	d.isPlain = len(messages) > 0
	switch {
	case len(messages) > 1:
		omissions = append(omissions, omission{f.name, d.path + messages[1]})
	case !isFunction:
		ast.Inspect(node, f.visit)
	case named.Body != nil && !d.file.isLabs(named):
		if named.Recv != nil && len(named.Recv.List[0].Names) > 0 {
			receivers[nameOf(named.Recv.List[0].Type)] = named.Recv.List[0].Names[0].Name
		}
		// The adapter's calls of GetState are not traced. TinyKV's skeleton calls private functions.
		isPrivate := !named.Name.IsExported() && d.file.tree.Name.Name != "raftstore"
		d.isUnused = uses[f.name] == 1 && (isPrivate && f.name != "newRaft" && f.name != "tick" || f.name == "GetState")
		f.instrument(named.Type, named.Body)
	}
}

// isLabs reports whether a function comes with the lab, which until 2024 had files in the Raft package.
func (s *source) isLabs(function *ast.FuncDecl) bool {
	name := filepath.Base(s.path)
	return name == "persister.go" && (function.Recv == nil || isLabs(function)) ||
		name == "config.go" && s.tree.Scope.Lookup("make_config") != nil
}

// messagesAbout returns, from each failure, the first message about a declaration, as ":LINE: TEXT".
func (s *source) messagesAbout(node ast.Node, failures []string) (messages []string) {
	for _, failure := range failures {
		pattern := regexp.MustCompile(regexp.QuoteMeta(s.path) + `:(\d+)(?::\d+)?(: .*)`)
		for _, match := range pattern.FindAllStringSubmatch(failure, -1) {
			line, _ := strconv.Atoi(match[1])
			if lineOf(node.Pos()) <= line && line <= lineOf(node.End()) {
				messages = append(messages, ":"+match[1]+match[2])
				break
			}
		}
	}
	return messages
}

// disableLineDirectives keeps stacks and the compiler's messages in the file that the user sees.
func (s *source) disableLineDirectives() {
	for _, group := range s.tree.Comments {
		for _, comment := range group.List {
			if strings.HasPrefix(comment.Text[2:], "line ") {
				s.insert(comment.Pos()+2, " ")
			}
		}
	}
}

package main

import (
	"encoding/json"
	"fmt"
	"go/ast"
	"go/token"
	"path/filepath"
	"strconv"
	"strings"
)

// A site is a statement or a condition, as package trace reads it.
type site struct {
	File, Function, Text, Kind string
	Line                       int
	MayChange                  bool // whether it can change the node's fields
	Operands                   []operand
}

// A function is being instrumented. Its call is in the variable zzN, where N is its nesting level.
type function struct {
	file       *source
	path, name string
	node       ast.Node
	outer      *function
	level      int
}

var sites []site

// addTracing makes the files in and below a folder report each line that runs. It returns the table
// of those lines as a Go string, and the file that each package needs.
func addTracing(all []*source, folder string) (string, map[string]string) {
	packages, receivers := map[string][]*source{}, map[string]string{}
	for _, file := range all {
		isLabs := strings.HasSuffix(file.path, ".pb.go") || filepath.Base(file.path) == "persister.go"
		if strings.HasPrefix(file.path, folder+"/") && !isLabs {
			packages[filepath.Dir(file.path)] = append(packages[filepath.Dir(file.path)], file)
			forEachFunction([]*source{file}, func(_ *source, d *ast.FuncDecl) {
				if d.Recv != nil && len(d.Recv.List[0].Names) > 0 {
					receivers[strings.TrimPrefix(file.textOf(d.Recv.List[0].Type), "*")] = d.Recv.List[0].Names[0].Name
				}
				(&function{file: file, path: file.path[len(folder)+1:], name: d.Name.Name, node: d}).instrument(d.Type, d.Body)
			})
		}
	}
	hooks := map[string]string{}
	for path, files := range packages {
		hooks[path] = "package hook\n\nimport zztrace \"raftarium/shared/trace\"\n\ntype zzList = []interface{}\n\n" +
			"var zzEnter = zztrace.Enter\n\nfunc init() {\n" + nameConstants(files) + "}\n"
	}
	table, _ := json.Marshal(map[string]interface{}{"Sites": sites, "Receivers": receivers})
	return strconv.Quote(string(table)), hooks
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

func (f *function) instrument(signature *ast.FuncType, body *ast.BlockStmt) {
	var parameters operands
	for _, field := range signature.Params.List {
		for _, name := range field.Names {
			parameters.add(f, name, "set")
		}
	}
	// A deferred call can read the results only if they have names.
	var results []string
	for i := 0; signature.Results != nil && i < len(signature.Results.List); i++ {
		field := signature.Results.List[i]
		for _, name := range field.Names {
			results = append(results, strings.Replace(" "+name.Name+",", " _,", "", 1))
		}
		if len(field.Names) == 0 {
			if !signature.Results.Opening.IsValid() {
				f.file.insert(field.Pos(), "(")
				f.file.insert(field.End(), ")")
			}
			f.file.insert(field.Pos(), fmt.Sprintf("zzResult%d ", i))
			results = append(results, fmt.Sprintf("zzResult%d,", i))
		}
	}
	f.file.insert(body.Lbrace+1, fmt.Sprintf("zz%d := zzEnter(); defer func() { zz%[1]d.Exit(%s) }(); %s; ",
		f.level, strings.Join(results, ""), f.hook("At", f.site("call", signature.Pos(), body.Lbrace, parameters), parameters)))
	ast.Inspect(body, f.visit)
}

func (f *function) visit(node ast.Node) bool {
	switch n := node.(type) {
	case *ast.FuncLit:
		(&function{f.file, f.path, strings.TrimSuffix(f.name, ".func") + ".func", n, f, f.level + 1}).instrument(n.Type, n.Body)
		return false
	case *ast.BlockStmt:
		f.statements(n.List)
	case *ast.CaseClause:
		f.statements(n.Body)
	case *ast.CommClause:
		f.begin(n.Colon, n.Pos(), f.operandsOf(n.Comm).only("set"))
		f.statements(n.Body)
	case *ast.IfStmt:
		if next, ok := n.Else.(*ast.IfStmt); ok && next.Init != nil {
			f.file.insert(next.Pos(), "{ ")
			f.statements([]ast.Stmt{next})
			f.file.insert(next.End(), " }")
		}
		f.condition(n.Cond, n.Pos(), n.Body.Lbrace, n.Init)
	case *ast.ForStmt:
		f.condition(n.Cond, n.Pos(), n.Body.Lbrace, n.Init, n.Post)
	case *ast.RangeStmt:
		var variables operands
		variables.add(f, n.Key, "set")
		variables.add(f, n.Value, "set")
		f.begin(n.Body.Lbrace, n.Pos(), variables)
	case *ast.SwitchStmt:
		for _, statement := range n.Body.List {
			clause := statement.(*ast.CaseClause)
			if n.Tag != nil || clause.List == nil {
				f.begin(clause.Colon, clause.Pos(), f.operandsOf(n.Tag))
				continue
			}
			for _, condition := range clause.List {
				f.condition(condition, clause.Pos(), clause.Colon+1, n.Init)
			}
		}
	}
	return true
}

// begin reports the branch or the iteration whose body starts after a colon or a brace.
func (f *function) begin(opening, start token.Pos, list operands) {
	f.file.insert(opening+1, f.hook("At", f.site("branch", start, opening+1, list), list)+"; ")
}

// condition wraps a condition, which still runs only once. The statements are those of its header.
func (f *function) condition(condition ast.Expr, start, end token.Pos, header ...ast.Stmt) {
	if condition == nil {
		return
	}
	list := f.operandsOf(condition)
	for _, statement := range header {
		list = append(f.operandsOf(statement).only("set"), list...)
	}
	number := f.site("condition", start, end, list)
	f.file.insert(condition.Pos(), fmt.Sprintf("%s && zz%d.Is(bool(", f.hook("At", number, list), f.level))
	f.file.insert(condition.End(), fmt.Sprintf("), %d, %s)", number, list.reader("argument")))
}

func (f *function) statements(list []ast.Stmt) {
	for _, statement := range list {
		// Of a compound statement, only the part of its header that runs first belongs here.
		var part ast.Node = statement
		kind, end, hasEnd := "", statement.End(), false
		switch s := statement.(type) {
		case *ast.IfStmt:
			part, end = s.Init, s.Body.Lbrace
		case *ast.ForStmt:
			part, end = s.Init, s.Body.Lbrace
		case *ast.SwitchStmt:
			part, end = s.Init, s.Body.Lbrace
		case *ast.RangeStmt:
			part, end = s.X, s.Body.Lbrace
		case *ast.ReturnStmt:
			kind = "return"
			if f.name == "Ready" {
				kind = "save"
			}
		case *ast.ExprStmt:
			// Nothing may follow a panic at the end of a function.
			hasEnd = calledName(s) != "panic"
			if strings.HasPrefix(calledName(s), "Save") {
				kind = "save"
			}
		case *ast.AssignStmt, *ast.IncDecStmt, *ast.DeclStmt:
			hasEnd = true
		case *ast.SendStmt, *ast.GoStmt, *ast.DeferStmt, *ast.BranchStmt:
		default:
			continue
		}
		if part == nil {
			continue
		}
		list := f.operandsOf(part)
		number := f.site(kind, statement.Pos(), end, list)
		f.file.insert(statement.Pos(), fmt.Sprintf("zz%d.At(%d, %s); ", f.level, number, list.reader("read", "old", "argument", "container")))
		if hasEnd {
			f.file.insert(statement.End(), fmt.Sprintf("; zz%d.Done(%d, %s)", f.level, number, list.reader("set", "argument")))
		}
	}
}

func (f *function) hook(name string, number int, list operands) string {
	return fmt.Sprintf("zz%d.%s(%d, %s)", f.level, name, number, list.reader("read", "set", "argument", "container"))
}

func (f *function) site(kind string, start, end token.Pos, list operands) int {
	text := f.file.between(start, end)
	mayChange := kind != "call" && f.mayChange(start, end)
	if characters := []rune(text); len(characters) > 240 {
		text = string(characters[:240]) + "..."
	}
	sites = append(sites, site{f.path, f.name, text, kind, positions.Position(start).Line, mayChange, list})
	return len(sites) - 1
}

// mayChange looks for a call, or an assignment to something other than a plain variable.
func (f *function) mayChange(start, end token.Pos) (found bool) {
	ast.Inspect(f.node, func(node ast.Node) bool {
		if node == nil || node.End() <= start || node.Pos() >= end {
			return false
		}
		var targets []ast.Expr
		switch n := node.(type) {
		case *ast.CallExpr:
			found = true
		case *ast.AssignStmt:
			targets = n.Lhs
		case *ast.IncDecStmt:
			targets = []ast.Expr{n.X}
		}
		for _, target := range targets {
			_, isVariable := target.(*ast.Ident)
			found = found || !isVariable
		}
		return !found
	})
	return found
}

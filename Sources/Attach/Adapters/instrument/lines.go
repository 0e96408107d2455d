package main

import (
	"fmt"
	"go/ast"
	"go/token"
	"strings"
)

// A site is a statement or a condition, as package trace and the debugger read it.
type site struct {
	File     string    `json:"file"`
	Function string    `json:"function"`
	Text     string    `json:"text"`
	Kind     string    `json:"kind"`
	Line     int       `json:"line"`
	LastLine int       `json:"lastLine"`
	IsUnused bool      `json:"isUnused"` // whether nothing that is traced calls its function
	Operands []operand `json:",omitempty"`
	facts
}

// A function is being instrumented. Its call is in the variable zzN, where N is its nesting level.
type function struct {
	*declaration
	name  string
	node  ast.Node
	outer *function
	level int
	// The latest loop that may range over a channel and is not within another, and its site.
	loop     ast.Node
	loopSite int
}

var sites []site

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
	number := f.site("call", signature.Pos(), body.Lbrace, parameters, facts{})
	f.file.insert(body.Lbrace+1, fmt.Sprintf("zz%d := zzEnter(); defer func() { zz%[1]d.Exit(%s) }(); %s; ",
		f.level, strings.Join(results, ""), f.hook(number, parameters)))
	ast.Inspect(body, f.visit)
}

func (f *function) visit(node ast.Node) bool {
	switch n := node.(type) {
	case *ast.FuncLit:
		name := strings.TrimSuffix(f.name, ".func") + ".func"
		(&function{declaration: f.declaration, name: name, node: n, outer: f, level: f.level + 1}).instrument(n.Type, n.Body)
		return false
	case *ast.BlockStmt:
		f.statements(n.List)
	case *ast.CaseClause:
		f.statements(n.Body)
	case *ast.CommClause:
		f.begin(n.Colon, n, f.operandsOf(n.Comm).only("set"), factsOf(n.Comm))
		f.statements(n.Body)
	case *ast.IfStmt:
		if next, ok := n.Else.(*ast.IfStmt); ok && next.Init != nil {
			f.file.insert(next.Pos(), "{ ")
			f.statement(next, next.Pos())
			f.file.insert(next.End(), " }")
		}
		f.condition(n.Cond, n.Pos(), n.Body.Lbrace, f.choice(n, n.Cond, n.Body.List, []ast.Stmt{n.Else}), n.Init)
	case *ast.ForStmt:
		if n.Cond == nil {
			f.begin(n.Body.Lbrace, n, f.assignedIn(n.Init, n.Post), factsOf(n.Post))
		} else {
			f.condition(n.Cond, n.Pos(), n.Body.Lbrace, f.choice(n, n.Cond, n.Body.List, nil), n.Init, n.Post)
		}
		f.post(n)
	case *ast.RangeStmt:
		if n.Value == nil && !encloses(f.loop, n.Pos()) {
			f.loop, f.loopSite = n, len(sites)
		}
		var variables operands
		variables.addElement(f, n)
		variables.add(f, n.Key, "set")
		variables.add(f, n.Value, "set")
		f.begin(n.Body.Lbrace, n, variables, facts{})
	case *ast.TypeSwitchStmt:
		for _, clause := range n.Body.List {
			f.begin(clause.(*ast.CaseClause).Colon, clause, f.assignedIn(n.Assign), facts{})
		}
	case *ast.SwitchStmt:
		for i, statement := range n.Body.List {
			clause := statement.(*ast.CaseClause)
			if n.Tag != nil || clause.List == nil {
				f.begin(clause.Colon, clause, append(f.assignedIn(n.Init), f.operandsOf(n.Tag)...), facts{})
				continue
			}
			for _, condition := range clause.List {
				f.condition(condition, clause.Pos(), clause.Colon+1, f.choice(n, condition, clause.Body, n.Body.List[i+1:]), n.Init)
			}
		}
	}
	return true
}

// post reports the last clause of a for statement, if a goroutine can wait there. The clause must
// stay a single statement, so it becomes a call.
func (f *function) post(loop *ast.ForStmt) {
	known := factsOf(loop.Post)
	if known.Does == "" || known.Does == "print" {
		return
	}
	number := f.site("", loop.Pos(), loop.Body.Lbrace, nil, known)
	f.file.insert(loop.Post.Pos(), fmt.Sprintf("func() { %s; ", f.hook(number, nil)))
	f.file.insert(loop.Post.End(), " }()")
}

// begin reports the branch or the iteration whose body starts after a colon or a brace.
func (f *function) begin(opening token.Pos, branch ast.Node, list operands, known facts) {
	known.Until = lineOf(branch.End())
	f.file.insert(opening+1, f.hook(f.site("branch", branch.Pos(), opening+1, list, known), list)+"; ")
}

// condition wraps a condition, which still runs only once. The statements are those of its header.
func (f *function) condition(condition ast.Expr, start, end token.Pos, known facts, header ...ast.Stmt) {
	list := append(f.assignedIn(header...), f.operandsOf(condition)...)
	for _, statement := range header {
		known.Assigns = known.Assigns || factsOf(statement).Assigns
	}
	number := f.site("condition", start, end, list, known)
	f.file.insert(condition.Pos(), fmt.Sprintf(" %s && zz%d.Is(zzBool(", f.hook(number, list), f.level))
	f.file.insert(condition.End(), fmt.Sprintf("), %d, %s)", number, list.reader("argument")))
}

// assignedIn lists what the statements of a header have written, by the time its body runs.
func (f *function) assignedIn(header ...ast.Stmt) (list operands) {
	for _, statement := range header {
		all := f.operandsOf(statement)
		list = append(append(list, all.only("set")...), all.only("argument")...)
	}
	return list
}

func (f *function) statements(list []ast.Stmt) {
	for _, statement := range list {
		start := statement.Pos()
		for labeled, ok := statement.(*ast.LabeledStmt); ok; labeled, ok = statement.(*ast.LabeledStmt) {
			start, statement = labeled.Pos(), labeled.Stmt
		}
		// The label of a break or a continue must stay next to its statement.
		if !isBreakable(statement) {
			start = statement.Pos()
		}
		f.statement(statement, start)
	}
}

// statement reports a simple statement, or the part of a header that runs first.
func (f *function) statement(statement ast.Stmt, start token.Pos) {
	var part ast.Node = statement
	kind, end, hasEnd := "", statement.End(), false
	switch s := statement.(type) {
	case *ast.IfStmt:
		part, end = s.Init, s.Body.Lbrace
	case *ast.ForStmt:
		part, end = s.Init, s.Body.Lbrace
	case *ast.SwitchStmt:
		part, end = firstOf(s.Init, s.Tag, &ast.EmptyStmt{}), s.Body.Lbrace
	case *ast.TypeSwitchStmt:
		part, end = firstOf(s.Init, s.Assign), s.Body.Lbrace
	case *ast.SelectStmt:
		end = s.Body.Lbrace
	case *ast.RangeStmt:
		part, end = s.X, s.Body.Lbrace
	case *ast.ReturnStmt:
		kind = "return"
	case *ast.ExprStmt:
		hasEnd = nameOf(s.X) != "panic" // Nothing may follow a panic at the end of a function.
	case *ast.AssignStmt, *ast.IncDecStmt, *ast.DeclStmt, *ast.SendStmt:
		hasEnd = true
	case *ast.GoStmt, *ast.DeferStmt, *ast.BranchStmt:
	default:
		return
	}
	if part == nil {
		return
	}
	list, known := f.operandsOf(part), factsOf(part)
	if kind == "return" && f.name == "Ready" {
		known.Does = "save"
	}
	number := f.site(kind, statement.Pos(), end, list, known)
	if pause, ok := pauseCalls[statement]; ok {
		f.file.insert(start, fmt.Sprintf("zz%d.Reach(%d); %s", f.level, number, pause.text))
		pause.text = ""
	}
	f.file.insert(start, fmt.Sprintf("zz%d.At(%d, %s); ", f.level, number, list.reader("read", "old", "argument", "container")))
	if hasEnd {
		f.file.insert(statement.End(), fmt.Sprintf("; zz%d.Done(%d, %s)", f.level, number, list.reader("set", "argument")))
	}
}

func firstOf(nodes ...ast.Node) ast.Node {
	for nodes[0] == nil {
		nodes = nodes[1:]
	}
	return nodes[0]
}

func (f *function) hook(number int, list operands) string {
	return fmt.Sprintf("zz%d.At(%d, %s)", f.level, number, list.reader("read", "set", "argument", "container"))
}

func (f *function) site(kind string, start, end token.Pos, list operands, known facts) int {
	text := f.file.between(start, end)
	if characters := []rune(text); len(characters) > 400 {
		text = string(characters[:400]) + "..."
	}
	if encloses(f.loop, start) {
		known.Loop = f.loopSite
	}
	sites = append(sites, site{f.path, f.name, text, kind, lineOf(start), lineOf(end), f.isUnused, list, known})
	return len(sites) - 1
}

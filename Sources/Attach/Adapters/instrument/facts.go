package main

import (
	"go/ast"
	"go/token"
	"regexp"
	"sort"
)

// facts are what the syntax says about a site. AttachProtocol.md describes those that a trace has.
type facts struct {
	Does     string `json:",omitempty"`
	Computes bool   `json:",omitempty"`
	Assigns  bool   `json:",omitempty"` // to something other than a plain variable
	Calls    bool   `json:",omitempty"`
	Until    int    `json:",omitempty"`
	Loop     int    `json:",omitempty"` // the site of the loop around it that may range over a channel
	// What a condition skips if it is false, and if it is true.
	Skips [2][]string
}

// What the functions of the standard library and of the labs do.
var operations = map[string]string{
	"Lock": "lock", "RLock": "lock", "Unlock": "unlock", "RUnlock": "unlock",
	"Wait": "wait", "Sleep": "sleep", "Signal": "wake", "Broadcast": "wake", "Done": "wake",
	"Reset": "timer", "Stop": "timer", "NewTimer": "timer", "NewTicker": "timer", "AfterFunc": "timer",
	"Call": "send", "Encode": "stage", "SetMeta": "stage", "DeleteMeta": "stage", "SetCF": "stage",
	"DeleteCF": "stage", "WriteRegionState": "stage", "Save": "save", "SaveRaftState": "save",
	"SaveStateAndSnapshot": "save", "SaveSnapshot": "save", "WriteToDB": "save", "MustWriteToDB": "save",
	"Decode": "restore", "ReadRaftState": "restore", "ReadSnapshot": "restore", "InitialState": "restore",
	"GetCF": "load", "NewTransaction": "load",
}

var logger = regexp.MustCompile(`(?i)print|debug|^(d?log|info|warn|warning|trace)(f|ln|ger)?$`)

// The bodies of the user's functions, by their names.
var bodies = map[string][]*ast.BlockStmt{}

// nameOf returns the variable, field or function at the end of an expression.
func nameOf(e ast.Expr) string {
	switch e := e.(type) {
	case *ast.Ident:
		return e.Name
	case *ast.SelectorExpr:
		return e.Sel.Name
	case *ast.CallExpr:
		return nameOf(e.Fun)
	case *ast.IndexExpr:
		return nameOf(e.X)
	case *ast.SliceExpr:
		return nameOf(e.X)
	case *ast.StarExpr:
		return nameOf(e.X)
	case *ast.ParenExpr:
		return nameOf(e.X)
	}
	return ""
}

// effectOf returns what one node does by itself, and what it assigns to.
func effectOf(node ast.Node) (operation string, targets []ast.Expr) {
	switch n := node.(type) {
	case *ast.AssignStmt:
		if n.Tok != token.DEFINE {
			targets = n.Lhs
		}
	case *ast.IncDecStmt:
		targets = []ast.Expr{n.X}
	case *ast.GoStmt:
		operation = "spawn"
	case *ast.SendStmt:
		operation = "put"
	case *ast.UnaryExpr:
		if n.Op == token.ARROW {
			operation = "take"
		}
	case *ast.ExprStmt:
		if logger.MatchString(nameOf(n.X)) {
			operation = "print"
		}
	case *ast.CallExpr:
		if name := nameOf(n); bodies[name] == nil || name == "Lock" || name == "Unlock" {
			operation = operations[name]
		}
		if isBuiltin(n, "copy") || isBuiltin(n, "delete") {
			targets = n.Args[:1]
		}
	}
	return operation, targets
}

func isBuiltin(call *ast.CallExpr, name string) bool {
	callee, ok := call.Fun.(*ast.Ident)
	return ok && callee.Name == name && callee.Obj == nil && len(call.Args) > 0 && !redefined[name]
}

// inspectOwn visits what runs as a part of a statement, which leaves out the bodies within it.
func inspectOwn(part ast.Node, visit func(ast.Node) bool) {
	if part == nil {
		return
	}
	ast.Inspect(part, func(node ast.Node) bool {
		switch n := node.(type) {
		case *ast.CommClause:
			inspectOwn(n.Comm, visit)
		case nil, *ast.FuncLit, *ast.TypeSpec, *ast.FieldList, *ast.ArrayType:
		default:
			return visit(node)
		}
		return false
	})
}

func factsOf(part ast.Node) (known facts) {
	inspectOwn(part, func(node ast.Node) bool {
		operation, targets := effectOf(node)
		if known.Does == "" {
			known.Does = operation
		}
		for _, target := range targets {
			_, isVariable := target.(*ast.Ident)
			known.Assigns = known.Assigns || !isVariable
		}
		switch node.(type) {
		case *ast.CallExpr:
			known.Calls = true
		case *ast.BinaryExpr, *ast.SliceExpr, *ast.IncDecStmt:
			known.Computes = true
		}
		return true
	})
	return known
}

// choice returns the facts about a condition that chooses between two lists of statements.
func (f *function) choice(statement ast.Stmt, condition ast.Expr, ifTrue, ifFalse []ast.Stmt) facts {
	known := factsOf(condition)
	end := statement.End()
	skipped := [2]effects{{}, {}}
	for i, branch := range [2][]ast.Stmt{ifTrue, ifFalse} {
		for _, inner := range branch {
			if inner == nil {
				continue
			}
			skipped[i].add(inner, token.NoPos, 0)
			f.forEachExit(inner, func(exit, left ast.Node) {
				if left.End() > end {
					end = left.End()
				}
				if exit == inner {
					skipped[1-i].add(left, statement.End(), 0)
					skipped[i]["!leave"] = true
				}
			})
		}
	}
	known.Until, known.Skips = lineOf(end), [2][]string{skipped[0].sorted(), skipped[1].sorted()}
	return known
}

// forEachExit finds the jumps in a statement, each with the function or the statement that it leaves.
func (f *function) forEachExit(statement ast.Stmt, visit func(exit, left ast.Node)) {
	inspectOwn(statement, func(exit ast.Node) bool {
		left := f.node
		if jump, ok := exit.(*ast.BranchStmt); ok {
			ast.Inspect(f.node, func(outer ast.Node) bool {
				if encloses(outer, jump.Pos()) && jump.Label == nil && (isLoop(outer) || jump.Tok != token.CONTINUE && isBreakable(outer)) {
					left = outer
				}
				return encloses(outer, jump.Pos())
			})
			visit(exit, left)
		} else if _, ok := exit.(*ast.ReturnStmt); ok {
			visit(exit, left)
		}
		return true
	})
}

func isLoop(node ast.Node) bool {
	_, isFor := node.(*ast.ForStmt)
	_, isRange := node.(*ast.RangeStmt)
	return isFor || isRange
}

func isBreakable(node ast.Node) bool {
	switch node.(type) {
	case *ast.SwitchStmt, *ast.TypeSwitchStmt, *ast.SelectStmt:
		return true
	}
	return isLoop(node)
}

// effects are the fields (".name") and the variables that code assigns to, and its operations ("!name").
type effects map[string]bool

// How many calls deep effects are looked for. A helper often reaches labrpc through two others.
const effectDepth = 4

// By the function's name and the call's depth. Without this, the search takes exponential time.
var callEffects = map[[2]interface{}]effects{}

func (e effects) add(code ast.Node, from token.Pos, depth int) {
	ast.Inspect(code, func(node ast.Node) bool {
		if node == nil || node.Pos() < from {
			return true
		}
		operation, targets := effectOf(node)
		if operation != "" && operation != "print" && (depth == 0 || operation != "lock" && operation != "unlock") {
			e["!"+operation] = true
		}
		for _, target := range targets {
			if !isVariable(target) {
				e["."+nameOf(target)] = true
			} else if depth == 0 {
				e[nameOf(target)] = true
			}
		}
		if call, ok := node.(*ast.CallExpr); ok && depth < effectDepth && len(bodies[nameOf(call)]) == 1 {
			key := [2]interface{}{nameOf(call), depth}
			if callEffects[key] == nil {
				callEffects[key] = effects{}
				callEffects[key].add(bodies[nameOf(call)][0], token.NoPos, depth+1)
			}
			for name := range callEffects[key] {
				e[name] = true
			}
		}
		if call, ok := node.(*ast.CallExpr); ok && depth == 0 {
			if name, ok := call.Fun.(*ast.Ident); ok && name.Obj != nil && name.Obj.Kind == ast.Var {
				e["!call"] = true // A function in a variable may do anything.
			}
		}
		return operation != "print"
	})
}

// isVariable accepts a plain variable, and an element of one.
func isVariable(e ast.Expr) bool {
	if index, ok := e.(*ast.IndexExpr); ok {
		return isVariable(index.X)
	}
	_, ok := e.(*ast.Ident)
	return ok
}

func (e effects) sorted() (names []string) {
	for name := range e {
		names = append(names, name)
	}
	sort.Strings(names)
	return names
}

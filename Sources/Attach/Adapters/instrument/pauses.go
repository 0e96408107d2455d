package main

import (
	"fmt"
	"go/ast"
	"go/token"
	"path/filepath"
	"strings"
)

// The call of zzPause before each statement that has one.
var pauseCalls = map[ast.Stmt]*insertion{}

// addPausePoints inserts a call of zzPause before each statement that takes a lock or sends on a
// channel, and returns the table of those points.
//
// A point is named after its function and its position there, as in "applier/2". Unlike a line
// number, that survives most edits, so a failure can be replayed on the fixed code.
func addPausePoints(files []*source) string {
	var table []string
	lockers, counts := findLockers(files), map[string]int{}
	receivers := findReceivers(files)
	forEachFunction(files, func(file *source, function *ast.FuncDecl) {
		name := function.Name.Name
		for _, statement := range statementsOf(function) {
			before, details := "", ""
			if channel := sentOn(statement); channel != nil {
				before = "send"
				details = fmt.Sprintf(", Channel: %q, Receiver: %q", file.textOf(channel), receivers[nameOf(channel)])
			} else if call, ok := statement.(*ast.ExprStmt); ok && lockers[nameOf(call.X)] && !lockers[name] {
				before = "lock"
			} else {
				continue
			}
			counts[name]++
			pauseCalls[statement] = file.insert(statement.Pos(), fmt.Sprintf("zzPause(%d); ", len(table)))
			line := lineOf(statement.Pos())
			table = append(table, fmt.Sprintf("{Name: %q, Where: %q, Before: %q%s}",
				fmt.Sprint(name, "/", counts[name]), fmt.Sprint(filepath.Base(file.path), ":", line), before, details))
		}
	})
	return "{" + strings.Join(table, ", ") + "}"
}

// findLockers returns the names of the calls that take a lock. Many solutions wrap Lock in a
// function that logs, and a point inside that function would stand for all of its callers.
func findLockers(files []*source) map[string]bool {
	lockers := map[string]bool{"Lock": true, "RLock": true}
	forEachFunction(files, func(_ *source, function *ast.FuncDecl) {
		locks, isWrapper := false, true
		ast.Inspect(function.Body, func(node ast.Node) bool {
			switch node := node.(type) {
			case *ast.SelectorExpr:
				locks = locks || node.Sel.Name == "Lock" || node.Sel.Name == "RLock"
				isWrapper = isWrapper && !strings.Contains(strings.ToLower(node.Sel.Name), "unlock")
			case *ast.ForStmt, *ast.RangeStmt:
				isWrapper = false
			}
			return true
		})
		if locks && isWrapper {
			lockers[function.Name.Name] = true
		}
	})
	return lockers
}

// findReceivers returns a function that receives from each channel, by the last part of its name.
func findReceivers(files []*source) map[string]string {
	receivers := map[string]string{}
	forEachFunction(files, func(_ *source, function *ast.FuncDecl) {
		ast.Inspect(function.Body, func(node ast.Node) bool {
			if receive, ok := node.(*ast.UnaryExpr); ok && receive.Op == token.ARROW {
				receivers[nameOf(receive.X)] = function.Name.Name
			} else if loop, ok := node.(*ast.RangeStmt); ok {
				receivers[nameOf(loop.X)] = function.Name.Name
			}
			return true
		})
	})
	return receivers
}

func forEachFunction(files []*source, visit func(*source, *ast.FuncDecl)) {
	for _, file := range files {
		for _, declaration := range file.tree.Decls {
			if function, ok := declaration.(*ast.FuncDecl); ok && function.Body != nil && !isLabs(function) {
				visit(file, function)
			}
		}
	}
}

// isLabs reports whether a function belongs to the lab's tester or Persister, which until 2024 were
// in the Raft package.
func isLabs(function *ast.FuncDecl) bool {
	if function.Recv == nil || len(function.Recv.List) == 0 {
		return false
	}
	owner := nameOf(function.Recv.List[0].Type)
	return owner == "config" || owner == "Persister"
}

// statementsOf returns, in source order, the statements before which another one can be inserted.
func statementsOf(function *ast.FuncDecl) (statements []ast.Stmt) {
	isInList := map[ast.Node]bool{}
	ast.Inspect(function.Body, func(node ast.Node) bool {
		if isInList[node] {
			statements = append(statements, node.(ast.Stmt))
		}
		var list []ast.Stmt
		switch node := node.(type) {
		case *ast.BlockStmt:
			list = node.List
		case *ast.CaseClause:
			list = node.Body
		case *ast.CommClause:
			list = node.Body
		}
		for _, statement := range list {
			isInList[statement] = true
		}
		return true
	})
	return statements
}

// sentOn returns the channel of a send, or of a select's first case that sends, or else nil.
func sentOn(statement ast.Stmt) ast.Expr {
	if choice, ok := statement.(*ast.SelectStmt); ok {
		for _, clause := range choice.Body.List {
			if channel := sentOn(clause.(*ast.CommClause).Comm); channel != nil {
				return channel
			}
		}
	}
	if send, ok := statement.(*ast.SendStmt); ok {
		return send.Chan
	}
	return nil
}

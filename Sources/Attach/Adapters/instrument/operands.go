package main

import (
	"fmt"
	"go/ast"
	"go/token"
	"strings"
)

// An operand is a variable, or a part of one, that can be read without an effect.
type operand struct {
	Name string
	// read; set; old (what set replaces); argument (which a call may change); or container (which
	// is shown if an index is out of range)
	Role     string
	Path     string // from the variable to the operand, with %v for each index
	Declared int    // where the variable is declared
	values   string // the operand, the variable, the call that owns the variable, and the indexes
}

type operands []operand

// operandsOf lists what a simple statement or an expression reads and writes.
func (f *function) operandsOf(node ast.Node) (list operands) {
	var visit func(node ast.Node) bool
	read := func(nodes ...ast.Expr) {
		for _, e := range nodes {
			ast.Inspect(e, visit)
		}
	}
	indexes := func(e ast.Expr) {
		ast.Inspect(e, func(node ast.Node) bool {
			if index, ok := node.(*ast.IndexExpr); ok {
				read(index.Index)
				list.add(f, index.X, "container")
			}
			return true
		})
	}
	write := func(isNew bool, targets ...ast.Expr) {
		for _, target := range targets {
			indexes(target)
			if !isNew {
				list.add(f, target, "old")
			}
			list.add(f, target, "set")
		}
	}
	visit = func(node ast.Node) bool {
		switch n := node.(type) {
		case *ast.FuncLit, *ast.TypeSpec:
		case *ast.AssignStmt:
			read(n.Rhs...)
			write(n.Tok == token.DEFINE, n.Lhs...)
		case *ast.IncDecStmt:
			write(false, n.X)
		case *ast.ValueSpec:
			read(n.Values...)
			for _, name := range n.Names {
				write(true, name)
			}
		case *ast.KeyValueExpr:
			read(n.Value)
		case *ast.CallExpr:
			if list.add(f, n, "read") {
				return false
			}
			// An RPC's reply, or a decoded value, arrives in the last argument.
			read(n.Args...)
			if len(n.Args) > 0 {
				last := n.Args[len(n.Args)-1]
				if address, ok := last.(*ast.UnaryExpr); ok && address.Op == token.AND {
					list.add(f, address.X, "argument")
				} else if len(n.Args) > 1 {
					list.add(f, last, "argument")
				}
			}
			// Protobuf's getters stand for fields.
			if method, ok := n.Fun.(*ast.SelectorExpr); ok && strings.HasPrefix(method.Sel.Name, "Get") {
				read(method.X)
			}
		case ast.Expr:
			if list.add(f, n, "read") {
				indexes(n)
			} else if selector, ok := n.(*ast.SelectorExpr); ok {
				read(selector.X)
			} else {
				return true
			}
		default:
			return node != nil
		}
		return false
	}
	if node != nil {
		ast.Inspect(node, visit)
	}
	return list
}

// add adds an expression if it is an operand, and reports whether it is.
func (list *operands) add(f *function, e ast.Expr, role string) bool {
	path, indexes, rest := "", "", e
	if call, ok := e.(*ast.CallExpr); ok && f.file.textOf(call.Fun) == "len" && len(call.Args) == 1 {
		rest = call.Args[0]
	}
	for {
		switch n := rest.(type) {
		case *ast.SelectorExpr:
			path, rest = "."+n.Sel.Name+path, n.X
		case *ast.IndexExpr:
			if !isPure(n.Index) {
				return false
			}
			path, indexes, rest = "[%v]"+path, ", "+f.file.textOf(n.Index)+indexes, n.X
		case *ast.Ident:
			if n.Obj == nil || n.Obj.Kind != ast.Var || n.Name == "_" {
				return false
			}
			owner, name := "nil", f.file.textOf(e)
			for g := f; g != nil && owner == "nil"; g = g.outer {
				if g.node.Pos() <= n.Obj.Pos() && n.Obj.Pos() < g.node.End() {
					owner = fmt.Sprint("zz", g.level)
				}
			}
			declared := positions.Position(n.Obj.Pos()).Offset // the same each time, for Go's cache
			*list = append(*list, operand{name, role, path, declared, name + ", " + n.Name + ", " + owner + indexes})
			return true
		default:
			return false
		}
	}
}

func isPure(e ast.Expr) bool {
	switch e := e.(type) {
	case *ast.Ident, *ast.BasicLit:
		return true
	case *ast.SelectorExpr:
		return isPure(e.X)
	case *ast.IndexExpr:
		return isPure(e.X) && isPure(e.Index)
	case *ast.BinaryExpr:
		return isPure(e.X) && isPure(e.Y)
	case *ast.CallExpr:
		name, ok := e.Fun.(*ast.Ident)
		return ok && name.Name == "len" && len(e.Args) == 1 && isPure(e.Args[0])
	}
	return false
}

func (list operands) only(role string) (result operands) {
	for _, o := range list {
		if o.Role == role {
			result = append(result, o)
		}
	}
	return result
}

// reader returns a function that evaluates one operand at a time, because each of them may panic.
func (list operands) reader(roles ...string) string {
	cases := ""
	for i, o := range list {
		if strings.Contains(strings.Join(roles, " "), o.Role) {
			cases += fmt.Sprintf("case %d: return zzList{%s}; ", i, o.values)
		}
	}
	if cases == "" {
		return "nil"
	}
	return "func(zzIndex int) zzList { switch zzIndex { " + cases + "}; return zzList{} }"
}

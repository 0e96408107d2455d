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
	Into     string `json:",omitempty"` // the field of a composite literal that it is a part of
	Declared int    // where the variable is declared
	syntax   ast.Expr
	values   string // the operand, the variable's address, the call that owns the variable, and the indexes
}

type operands []operand

// operandsOf lists what a simple statement or an expression reads and writes.
func (f *function) operandsOf(part ast.Node) (list operands) {
	var all operands
	all.read(f, part)
	// What the statement declares doesn't exist before it, and hides other variables after it.
	declared := map[string]*ast.Object{}
	inspectOwn(part, func(node ast.Node) bool {
		if name, ok := node.(*ast.Ident); ok && name.Obj != nil && name.Obj.Pos() == name.Pos() {
			declared[name.Name] = name.Obj
		}
		return true
	})
	for _, o := range all {
		isVisible := true
		ast.Inspect(o.syntax, func(node ast.Node) bool {
			if name, ok := node.(*ast.Ident); ok && declared[name.Name] != nil && o.Role != "set" {
				isVisible = isVisible && o.Role != "argument" && name.Obj != declared[name.Name]
			}
			return true
		})
		if isVisible {
			list = append(list, o)
		}
	}
	return list
}

func (list *operands) read(f *function, part ast.Node) {
	inspectOwn(part, func(node ast.Node) bool {
		switch n := node.(type) {
		case *ast.AssignStmt:
			list.assign(f, n.Tok == token.DEFINE, n.Lhs, n.Rhs)
		case *ast.IncDecStmt:
			list.assign(f, false, []ast.Expr{n.X}, nil)
		case *ast.ValueSpec:
			list.assign(f, true, nil, n.Values)
			for _, name := range n.Names {
				list.add(f, name, "set")
			}
		case *ast.KeyValueExpr:
			first := len(*list)
			list.read(f, n.Value)
			for i := first; i < len(*list); i++ {
				(*list)[i].Into = nameOf(n.Key)
			}
		case *ast.CallExpr:
			if !list.add(f, n, "read") {
				list.call(f, n)
			}
		case ast.Expr:
			if list.add(f, n, "read") {
				list.indexes(f, n)
			} else if selector, ok := n.(*ast.SelectorExpr); ok {
				list.read(f, selector.X)
			} else {
				return true
			}
		default:
			return true
		}
		return false
	})
}

func (list *operands) assign(f *function, isNew bool, targets, values []ast.Expr) {
	for _, value := range values {
		list.read(f, value)
	}
	for _, target := range targets {
		list.indexes(f, target)
		if !isNew {
			list.add(f, target, "old")
		}
		list.add(f, target, "set")
	}
}

func (list *operands) indexes(f *function, e ast.Expr) {
	inspectOwn(e, func(node ast.Node) bool {
		if index, ok := node.(*ast.IndexExpr); ok {
			list.read(f, index.Index)
			list.add(f, index.X, "container")
		}
		return true
	})
}

func (list *operands) call(f *function, call *ast.CallExpr) {
	for i, argument := range call.Args {
		list.read(f, argument)
		// An RPC's reply, or a decoded value, arrives in the last argument.
		isLast := i == len(call.Args)-1
		if address, ok := argument.(*ast.UnaryExpr); ok && address.Op == token.AND && isLast {
			list.add(f, address.X, "argument")
		} else if isLast && i > 0 || i == 0 && isBuiltin(call, "copy") {
			list.add(f, argument, "argument")
		}
	}
	// The user's own methods show what they read. Others, such as protobuf's getters, don't.
	if method, ok := call.Fun.(*ast.SelectorExpr); ok && bodies[method.Sel.Name] == nil {
		list.read(f, method.X)
	}
}

// add adds an expression if it is an operand, and reports whether it is.
func (list *operands) add(f *function, e ast.Expr, role string) bool {
	path, indexes, rest := "", "", e
	if call, ok := e.(*ast.CallExpr); ok && isBuiltin(call, "len") {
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
			if n.Obj == nil || n.Obj.Kind != ast.Var || n.Name == "_" || f.isPlain {
				return false
			}
			owner, name := "0", f.file.textOf(e)
			for g := f; g != nil && owner == "0"; g = g.outer {
				if encloses(g.node, n.Obj.Pos()) {
					owner = fmt.Sprint("zz", g.level)
				}
			}
			declared := positions.Position(n.Obj.Pos()).Offset // the same each time, for Go's cache
			*list = append(*list, operand{name, role, path, "", declared, e, name + ", &" + n.Name + ", " + owner + indexes})
			return true
		default:
			return false
		}
	}
}

// addElement adds the element that an iteration takes from a slice or a map, so that a value can be
// followed through the loop. Its value comes from the loop's variable: the field may have changed
// since the loop began, or may be an iterator, which can't be indexed.
func (list *operands) addElement(f *function, loop *ast.RangeStmt) {
	key, hasKey := loop.Key.(*ast.Ident)
	value, hasValue := loop.Value.(*ast.Ident)
	if !hasKey || !hasValue || value.Name == "_" || loop.Tok != token.DEFINE {
		return
	}
	// In the body, the loop's variables hide others of the same name.
	isHidden := false
	ast.Inspect(loop.X, func(node ast.Node) bool {
		name, ok := node.(*ast.Ident)
		isVariable := ok && name.Obj != nil // A field's name has no object.
		isHidden = isHidden || isVariable && (name.Name == key.Name || name.Name == value.Name)
		return true
	})
	_, isField := loop.X.(*ast.SelectorExpr)
	if isHidden || !isField || !list.add(f, loop.X, "read") {
		return
	}
	index := key.Name
	if index == "_" {
		f.file.insert(key.Pos(), "zzKey")
		index = "zzKey_"
	}
	element := &(*list)[len(*list)-1]
	element.values = value.Name + element.values[len(element.Name):] + ", " + index
	element.Name += "[" + key.Name + "]"
	element.Path += "[%v]"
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
		return isBuiltin(e, "len") && isPure(e.Args[0])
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
		return "zzNothing"
	}
	return "func(zzIndex zzInt) zzList { switch zzIndex { " + cases + "}; return zzList{} }"
}

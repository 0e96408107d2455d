package main

import (
	"fmt"
	"go/ast"
	"go/token"
	"strconv"
)

// nameConstants returns calls that register each small constant, together with the fields that it
// is assigned to or compared with. Those identify it if it has no type of its own.
func nameConstants(files []*source) (calls string) {
	fields := fieldsByValue(files)
	for _, file := range files {
		for _, declaration := range file.tree.Decls {
			group, ok := declaration.(*ast.GenDecl)
			if !ok || group.Tok != token.CONST {
				continue
			}
			var value ast.Expr // A constant without a value repeats the one before.
			for _, spec := range group.Specs {
				constant := spec.(*ast.ValueSpec)
				if len(constant.Values) > 0 {
					value = constant.Values[0]
				}
				if name := constant.Names[0].Name; isSmall(value) && name != "_" {
					calls += fmt.Sprintf("zztrace.Name(%q, %[1]s%s)\n", name, fields[name])
				}
			}
		}
	}
	return calls
}

// fieldsByValue finds `x.field = name`, with == and != too. It lists each name's fields as arguments.
func fieldsByValue(files []*source) map[string]string {
	fields := map[string]string{}
	note := func(left, right ast.Expr) {
		field, isField := left.(*ast.SelectorExpr)
		if value, isName := right.(*ast.Ident); isField && isName {
			fields[value.Name] += ", " + strconv.Quote(field.Sel.Name)
		}
	}
	for _, file := range files {
		ast.Inspect(file.tree, func(node ast.Node) bool {
			switch n := node.(type) {
			case *ast.AssignStmt:
				for i := 0; n.Tok == token.ASSIGN && i < len(n.Rhs); i++ {
					note(n.Lhs[i], n.Rhs[i])
				}
			case *ast.BinaryExpr:
				if n.Op == token.EQL || n.Op == token.NEQ {
					note(n.X, n.Y)
				}
			}
			return true
		})
	}
	return fields
}

// isSmall accepts the values of an enumeration, such as -1, iota + 1 and Role(2).
func isSmall(value ast.Expr) bool {
	switch v := value.(type) {
	case *ast.BasicLit:
		return v.Kind == token.INT && len(v.Value) <= 9
	case *ast.Ident:
		return v.Name == "iota"
	case *ast.UnaryExpr:
		return v.Op == token.SUB && isSmall(v.X)
	case *ast.BinaryExpr:
		return (v.Op == token.ADD || v.Op == token.SUB) && isSmall(v.X) && isSmall(v.Y)
	case *ast.CallExpr:
		_, isConversion := v.Fun.(*ast.Ident)
		return isConversion && len(v.Args) == 1 && isSmall(v.Args[0])
	}
	return false
}

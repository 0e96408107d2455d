//go:build go1.25

package host

import (
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
)

// A guess holds the candidates that the calm run hasn't refuted, the likeliest first.
type guess[T comparable] struct {
	candidates []T
	confirmed  map[T]bool
	// Whether the calm run has come to a situation that would have confirmed a correct candidate.
	wasTested     bool
	hadCandidates bool
	describe      func(T) string // says how a candidate fails the next observation; may be nil
	objection     string         // why the last candidate was refuted
}

func newGuess[T comparable](candidates []T) *guess[T] {
	return &guess[T]{candidates: candidates, confirmed: map[T]bool{}, hadCandidates: len(candidates) > 0}
}

// require removes the candidates that contradict an observation.
func (g *guess[T]) require(holds func(T) bool) {
	hadCandidates, likeliest := len(g.candidates) > 0, first(g.candidates)
	g.candidates = slices.DeleteFunc(g.candidates, func(c T) bool { return !holds(c) })
	if hadCandidates && len(g.candidates) == 0 && g.describe != nil {
		g.objection = g.describe(likeliest)
	}
	g.describe = nil
}

// explain sets the description for the next observation.
func (g *guess[T]) explain(describe func(T) string) *guess[T] {
	g.describe = describe
	return g
}

// expect checks that a field of root has a value in a situation, such as "n1 had applied index 5".
func expect(g *guess[*field], root reflect.Value, value int64, situation string) {
	g.explain(func(f *field) string {
		actual, _ := integer(f.value(root))
		return fmt.Sprintf("%s, but %s was %d", situation, f.Name, actual)
	}).check(true, equals(root, value))
}

// confirm marks the candidates that explain an observation which is unlikely to be a coincidence.
func (g *guess[T]) confirm(holds func(T) bool) {
	g.wasTested = true
	for _, candidate := range g.candidates {
		g.confirmed[candidate] = g.confirmed[candidate] || holds(candidate)
	}
}

// check requires an observation to hold, and takes it as a confirmation if it is telling.
func (g *guess[T]) check(isTelling bool, holds func(T) bool) {
	if g.require(holds); isTelling {
		g.confirm(holds)
	}
}

// verified returns the candidates that are confirmed and not refuted.
func (g *guess[T]) verified() []T {
	return slices.DeleteFunc(slices.Clone(g.candidates), func(c T) bool { return !g.confirmed[c] })
}

func (g *guess[T]) best() T { return first(g.verified()) }

func (g *guess[T]) hasFailed() bool { return g.wasTested && len(g.verified()) == 0 }

// equals returns a test of whether a field of root has a value.
func equals(root reflect.Value, value int64) func(*field) bool {
	return func(f *field) bool {
		number := f.number(root)
		return number.IsKnown && number.Value == value
	}
}

// fieldOptions holds the user's values for the option --field. A name is a variable such as "vote",
// or a method and a part of its messages, such as "AppendEntries.commit".
type fieldOptions map[string]string

var (
	stateNames   = []string{"role", "vote", "commit", "log", "base", "baseTerm", "match", "next"}
	requestNames = []string{"term", "index", "logTerm", "entries", "commit"}
	replyNames   = []string{"replyTerm", "ok"}
)

// anyFields makes every field of a suitable type a candidate, whatever its name.
var anyFields = fieldOptions{"*": "*"}

func (o fieldOptions) ignoresNames() bool { return o["*"] != "" }

// pick is like the function pick, but returns only the field that the user has named, if any.
func (o fieldOptions) pick(
	name string, fields []*field, suits func(reflect.Type) bool, spellings ...spelling,
) []*field {
	if chosen, ok := o[name]; ok {
		return pick(fieldsNamed(chosen, fields), suits, anyName)
	}
	if o.ignoresNames() {
		spellings = append(spellings, anyName)
	}
	return pick(fields, suits, spellings...)
}

// fieldsNamed accepts a whole path, or its end.
func fieldsNamed(name string, fields []*field) []*field {
	return slices.DeleteFunc(slices.Clone(fields), func(f *field) bool {
		return !strings.HasSuffix("."+f.Name, "."+strings.TrimPrefix(name, "rf."))
	})
}

func (o fieldOptions) check(n *node) error {
	for _, name := range slices.Sorted(maps.Keys(o)) {
		owner := structFor(name, n)
		if !owner.IsValid() {
			return fmt.Errorf("--field doesn't know the name %s. Use one of %s, or the name of an RPC "+
				"handler followed by one of .%s.", name, strings.Join(stateNames, ", "),
				strings.Join(slices.Concat(requestNames, replyNames), ", ."))
		}
		if fields := fieldsIn(owner); len(fieldsNamed(o[name], fields)) == 0 {
			var names []string
			for _, f := range fields {
				names = append(names, f.Name)
			}
			return fmt.Errorf("--field %s=%s: %s has no field %s. Its fields are %s.",
				name, o[name], bareType(owner.Type()).Name(), o[name], strings.Join(names, ", "))
		}
	}
	return nil
}

// structFor returns the struct to whose fields an option's name refers, or an invalid value.
func structFor(name string, n *node) reflect.Value {
	method, part, _ := strings.Cut(name, ".")
	handler, isHandler := n.lab.handler(method)
	switch {
	case slices.Contains(stateNames, name):
		return n.raft
	case isHandler && slices.Contains(requestNames, part):
		return reflect.Zero(handler.Type.In(1))
	case isHandler && slices.Contains(replyNames, part):
		return reflect.Zero(handler.Type.In(2))
	}
	return reflect.Value{}
}

//go:build go1.25

package host

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// An unknown is a variable for which the calm run has found no field.
type unknown struct {
	option, meaning string
	objection       string // why the likeliest field was refuted
	canBeNamed      bool   // whether --field would help
}

// A note on unknowns fits into three lines of 80 columns.
const noteLimit = 215

func (g *guess[T]) unknown(option, meaning string) unknown {
	return unknown{option, meaning, g.objection, !g.hadCandidates}
}

// notes answers each --field that didn't work, and sums up the other unknowns in one note.
func (o fieldOptions) notes(unknowns []unknown) (notes []string) {
	var rest []unknown
	for _, u := range unknowns {
		if chosen, ok := o[u.option]; ok {
			objection := cmp.Or(u.objection, "it has another type, or never had the expected value")
			notes = append(notes, fmt.Sprintf("The field %s didn't behave like %s (%s), so that isn't checked.",
				chosen, u.meaning, objection))
		} else {
			rest = append(rest, u)
		}
	}
	// If the note can't list all of them, those that the user can name matter most.
	if len(rest) > 0 && len(summary(rest, len(rest))) > noteLimit {
		nameable := slices.DeleteFunc(slices.Clone(rest), func(u unknown) bool { return !u.canBeNamed })
		rest = append(nameable, slices.DeleteFunc(rest, func(u unknown) bool { return u.canBeNamed })...)
	}
	for shown := len(rest); shown > 0; shown-- {
		if note := summary(rest, shown); len(note) <= noteLimit || shown == 1 {
			return append(notes, note)
		}
	}
	return notes
}

func summary(unknowns []unknown, shown int) string {
	var meanings, options []string
	for _, u := range unknowns[:shown] {
		meanings = append(meanings, u.meaning)
		if u.canBeNamed {
			options = append(options, "--field "+u.option+"=FIELD")
		}
	}
	if shown < len(unknowns) {
		meanings = append(meanings, fmt.Sprintf("and %d more", len(unknowns)-shown))
	}
	note := "Unknown, and so not checked: " + strings.Join(meanings, ", ") + "."
	if len(options) > 0 {
		return note + " If you use other names, pass " + strings.Join(options, " ") + "."
	}
	reason := " In a trial run, " + unknowns[0].objection + "."
	if unknowns[0].objection != "" && len(note+reason) <= noteLimit {
		note += reason
	}
	return note
}

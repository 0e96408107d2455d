//go:build go1.25

package host

import (
	"fmt"
	"slices"

	"raftarium/shared/protocol"
)

var (
	logName      = spelled(`log|entries`)
	termName     = spelled(`term`)
	indexName    = spelled(`index|idx`)
	lastName     = spelled(`last.*(index|idx)|len|size|count|tail|top`)
	otherCounter = spelled(`appl|commit|match|next|persist|sent|vote`)
	snapshotSpot = spelled(`includ|snap|base|compact|offset|start|first|index0|ss|trim`)
)

// logGuesses finds the log, and then its convention for indexes after a snapshot.
type logGuesses struct {
	options fieldOptions
	fields  []*field
	plain   *guess[*logLayout]
	// These are nil until the calm run takes snapshots.
	compacted *guess[*logLayout]
	baseTerms *guess[*field]
	// Whether the placeholder has failed to hold the term of the last compacted entry.
	placeholderLacksTerm  bool
	hasShrunk             bool
	startsWithPlaceholder bool
}

func newLogGuesses(n *node, fields []*field, options fieldOptions) *logGuesses {
	var layouts []*logLayout
	for _, slice := range options.pick("log", fields, isEntries, logName, anyName) {
		entry := fieldsOf(slice.typ.Elem())
		for _, term := range pick(entry, isInteger, termName, anyName) {
			for _, index := range append(withOffsets(pick(entry, isInteger, indexName), 0, 1), nil) {
				for placeholders := range 2 {
					layouts = append(layouts,
						&logLayout{slice, term, commandField(slice.typ.Elem()), index, placeholders, nil, nil})
				}
			}
		}
	}
	// Other counters equal the last index in an idle node too, so their names must not match.
	ends := slices.DeleteFunc(pick(fields, isInteger, lastName), func(f *field) bool {
		return otherCounter.matches(f.Name)
	})
	for _, whole := range slices.Clone(layouts) {
		for _, end := range withOffsets(ends, 0, -1) {
			layout := *whole
			layout.Last = end
			layouts = append(layouts, &layout)
		}
	}
	g := &logGuesses{options: options, fields: fields, plain: newGuess(layouts)}
	if layout := first(layouts); layout != nil {
		slice := layout.Slice.value(n.raft)
		g.startsWithPlaceholder = slice.IsValid() && slice.Len() > 0
	}
	return g
}

// beginCompaction lists the conventions that the verified layout might have after a snapshot. A
// placeholder often still has its command, so the conventions with one come first.
func (g *logGuesses) beginCompaction() {
	var layouts []*logLayout
	plain := g.plain.best()
	if plain == nil {
		return
	}
	_, isChosen := g.options["base"]
	add := func(compaction compactionLayout) {
		for _, compaction.Placeholders = range []int{1, 0} {
			layout, convention := *plain, compaction
			layout.Compaction = &convention
			layouts = append(layouts, &layout)
		}
	}
	if plain.Index != nil && !isChosen {
		add(compactionLayout{UsesOwnIndex: true})
	}
	bases := g.options.pick("base", g.fields, isInteger, snapshotSpot, anyName)
	for _, base := range withOffsets(bases, 0, 1, -1) {
		add(compactionLayout{Bases: []*field{base}})
	}
	if !isChosen {
		add(compactionLayout{})
	}
	g.compacted = newGuess(layouts)
	g.baseTerms = newGuess(g.options.pick("baseTerm", g.fields, isInteger, snapshotTermName))
}

var snapshotTermName = spelled(`(includ|snap|base|compact|ss).*term`)

// check looks at a node that has applied its whole log.
func (g *logGuesses) check(n *node, terms map[int64]int64) {
	explains := func(layout *logLayout) bool {
		// Reading all of a large preallocated slice would take too long.
		slice := layout.Slice.value(n.raft)
		isTooLong := layout.Last == nil && slice.IsValid() && int64(slice.Len()) > n.service.applied()+1
		return !isTooLong && isAppliedLog(layout.read(n), n, terms)
	}
	describe := func(layout *logLayout) string {
		// A slice that was tried only for its type, such as a list of peers, isn't worth naming.
		if g.compacted == nil && g.options["log"] == "" && !logName.matches(layout.Slice.Name) {
			return ""
		}
		return fmt.Sprintf("attach couldn't match %s with the %d entries that an idle node had applied",
			layout.Slice.Name, n.service.applied())
	}
	if g.compacted == nil {
		if n.service.snapshotIndex == 0 {
			g.plain.explain(describe).check(true, explains)
		}
		return
	}
	hasShrunk := int64(g.plain.best().Slice.value(n.raft).Len()) < n.service.applied()
	g.hasShrunk = g.hasShrunk || hasShrunk
	isPreallocated := g.plain.best().Last != nil && len(n.server.savedSnapshot()) > 0
	g.compacted.explain(describe).check(hasShrunk || isPreallocated, explains)
	if layout := g.compacted.best(); layout != nil {
		if term, ok := terms[layout.read(n).Base]; ok {
			expect(g.baseTerms, n.raft, term, fmt.Sprint("that entry was from term ", term))
			hasTerm := layout.Compaction.Placeholders > 0 &&
				equals(layout.Slice.value(n.raft).Index(0), term)(layout.Term)
			g.placeholderLacksTerm = g.placeholderLacksTerm || !hasTerm
		}
	}
}

// showsBug reports whether a log that has been verified lacks what the node has applied. That is
// more likely a bug than a reason to doubt the layout.
func (g *logGuesses) showsBug(n *node) bool {
	if g.compacted != nil || g.plain.best() == nil {
		return false
	}
	log, applied := g.plain.best().read(n), asLogged(n.service.commands)
	return log != nil && !slices.Equal(log.Commands[:min(len(applied), len(log.Commands))], applied)
}

// isAppliedLog reports whether a log holds just what the node has applied since a snapshot.
func isAppliedLog(log *protocol.Log, n *node, terms map[int64]int64) bool {
	// A follower may adopt the leader's snapshot without telling a service that is already past it.
	saved, _ := decodeSnapshot(n.server.savedSnapshot())
	if log == nil || log.Base > min(max(n.service.snapshotIndex, int64(len(saved))), n.service.applied()) ||
		!slices.Equal(log.Commands, asLogged(n.service.commands[log.Base:])) {
		return false
	}
	for i, term := range log.Terms {
		if expected, ok := terms[log.Base+int64(i)+1]; ok && term != expected {
			return false
		}
	}
	return true
}

func (g *logGuesses) conclude(p *profile) (unknowns []unknown) {
	p.Log = g.plain.best()
	switch {
	case g.plain.hasFailed():
		unknowns = append(unknowns, g.plain.unknown("log", "the log"))
	case g.compacted == nil:
	case g.compacted.hasFailed():
		unknowns = append(unknowns, g.compacted.unknown("base", "the log after a snapshot"))
	case g.compacted.best() != nil:
		layout, compaction := *g.compacted.best(), *g.compacted.best().Compaction
		_, isChosen := g.options["baseTerm"]
		compaction.Bases = nil
		for _, other := range g.compacted.verified() {
			if other.Compaction.Placeholders == compaction.Placeholders {
				compaction.Bases = append(compaction.Bases, other.Compaction.Bases...)
			}
		}
		compaction.BaseTerms = g.baseTerms.verified()
		compaction.PlaceholderHasTerm = g.baseTerms.wasTested && !g.placeholderLacksTerm && !isChosen
		layout.Compaction, p.Log = &compaction, &layout
		if g.baseTerms.hasFailed() && !compaction.PlaceholderHasTerm {
			unknowns = append(unknowns, g.baseTerms.unknown("baseTerm", "the term of the last compacted entry"))
		}
	}
	return unknowns
}

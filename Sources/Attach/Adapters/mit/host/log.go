//go:build go1.25

package host

import (
	"reflect"
	"slices"

	"raftarium/shared/protocol"
)

// A logLayout says where a solution keeps its log, and how positions in that slice map to indexes.
type logLayout struct {
	Slice *field
	// These are fields of an entry. Index is nil if entries don't know their own index.
	Term, Command, Index *field
	// How many placeholders, 0 or 1, precede the entries before the first snapshot.
	Placeholders int
	// The last index, if the slice has unused elements at its end.
	Last *field
	// Nil if the log can be read only before the first snapshot.
	Compaction *compactionLayout
}

// A compactionLayout describes the log after a snapshot.
type compactionLayout struct {
	Placeholders int
	// The last compacted index follows from the first element's own index, or else from these
	// fields while they agree, or else from the Persister's snapshot.
	Bases        []*field
	UsesOwnIndex bool
	// The places that held the term of that index. They are believed only while they agree.
	BaseTerms          []*field
	PlaceholderHasTerm bool
}

// read returns nil if the log can't be read with certainty.
func (l *logLayout) read(n *node) *protocol.Log {
	if log, isCertain := l.estimate(n); isCertain {
		return log
	}
	return nil
}

// estimate returns the log's entries, if it can, and whether their indexes are certain.
func (l *logLayout) estimate(n *node) (*protocol.Log, bool) {
	slice := l.Slice.value(n.raft)
	if !slice.IsValid() {
		return nil, false
	}
	base, isCertain := l.base(n, slice)
	log, placeholders := &protocol.Log{Base: base, BaseTerm: protocol.Known(0)}, l.Placeholders
	if base > 0 {
		placeholders, log.BaseTerm = l.Compaction.Placeholders, l.baseTerm(n, slice)
		isCertain = isCertain && n.mayHaveCompacted() // A field can have any initial value.
	}
	count := max(slice.Len()-placeholders, 0)
	if l.Last != nil {
		count = min(count, int(max(l.Last.number(n.raft).Value-log.Base, 0)))
	}
	log.Terms, log.Commands = make([]int64, count), make([]int64, count)
	for i := range count {
		entry := slice.Index(placeholders + i)
		term, index := l.Term.number(entry), l.Index.number(entry)
		if !term.IsKnown || index.IsKnown && index.Value != log.Base+int64(i)+1 {
			return nil, false
		}
		log.Terms[i], log.Commands[i] = term.Value, commandNumber(l.Command.value(entry))
	}
	return log, isCertain
}

// mayHaveCompacted reports whether any snapshot has reached the node, even if it isn't saved yet.
func (n *node) mayHaveCompacted() bool {
	return n.service.snapshotIndex > 0 || n.server.hasSeenSnapshot || n.server.hasReceivedSnapshot ||
		len(n.server.savedSnapshot()) > 0
}

func (l *logLayout) base(n *node, slice reflect.Value) (index int64, isCertain bool) {
	compaction := l.Compaction
	switch {
	case compaction == nil:
		return 0, !n.mayHaveCompacted()
	case compaction.UsesOwnIndex && slice.Len() > 0:
		// Without a placeholder at the start, index 1 comes first and means "not compacted".
		own := l.Index.number(slice.Index(0)).Value
		if l.Placeholders == 0 && own == 1 && len(n.server.savedSnapshot()) == 0 {
			return 0, compaction.Placeholders == 0 || !n.mayHaveCompacted()
		}
		return max(own-1+int64(compaction.Placeholders), 0), true
	case len(compaction.Bases) > 0:
		index = compaction.Bases[0].number(n.raft).Value
		differs := func(f *field) bool { return f.number(n.raft).Value != index }
		return index, !n.mayHaveCompacted() || !slices.ContainsFunc(compaction.Bases, differs)
	}
	return l.savedBase(n, slice)
}

// savedBase returns the index of the Persister's snapshot. A node may save that before or after it
// shortens its log.
func (l *logLayout) savedBase(n *node, slice reflect.Value) (index int64, isCertain bool) {
	saved, _ := decodeSnapshot(n.server.savedSnapshot())
	index = int64(len(saved))
	for i := l.Compaction.Placeholders; i < slice.Len(); i++ {
		if command := commandNumber(l.Command.value(slice.Index(i))); command > 0 && slices.Contains(saved, command) {
			return index, false
		}
	}
	isPaused, _ := n.monitor.HasPause()
	return index, !n.mayHaveCompacted() || !isPaused && index >= n.service.snapshotIndex
}

func (l *logLayout) baseTerm(n *node, slice reflect.Value) (term protocol.Number) {
	if l.Compaction.PlaceholderHasTerm && slice.Len() > 0 {
		term = l.Term.number(slice.Index(0))
	}
	for _, field := range l.Compaction.BaseTerms {
		other := field.number(n.raft)
		if term.IsKnown && other != term {
			return protocol.Number{}
		}
		term = other
	}
	return term
}

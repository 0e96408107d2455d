//go:build go1.25

package host

import (
	"reflect"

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
	// Where the last compacted index is. Without a field, it follows from the first element's own
	// index, or else it is the index of the Persister's snapshot.
	Base         *field
	UsesOwnIndex bool
	// The places that held the term of that index. They are believed only while they agree.
	BaseTerms          []*field
	PlaceholderHasTerm bool
}

// read returns nil if the log can't be read with certainty.
func (l *logLayout) read(n *node) *protocol.Log {
	slice := l.Slice.value(n.raft)
	if !slice.IsValid() {
		return nil
	}
	log, placeholders := &protocol.Log{BaseTerm: protocol.Known(0)}, l.Placeholders
	if compaction := l.Compaction; compaction != nil {
		if log.Base = l.base(n, slice); log.Base > 0 {
			placeholders, log.BaseTerm = compaction.Placeholders, l.baseTerm(n, slice)
		}
	} else if n.service.snapshotIndex > 0 || len(n.server.savedSnapshot()) > 0 {
		return nil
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
			return nil
		}
		log.Terms[i], log.Commands[i] = term.Value, commandNumber(l.Command.value(entry))
	}
	return log
}

func (l *logLayout) base(n *node, slice reflect.Value) int64 {
	compaction := l.Compaction
	if compaction.Base != nil {
		return compaction.Base.number(n.raft).Value
	}
	if compaction.UsesOwnIndex && slice.Len() > 0 {
		// Without a placeholder at the start, index 1 comes first and means "not compacted".
		index := l.Index.number(slice.Index(0)).Value
		if l.Placeholders == 0 && index == 1 && len(n.server.savedSnapshot()) == 0 {
			return 0
		}
		return max(index-1+int64(compaction.Placeholders), 0)
	}
	commands, _ := decodeSnapshot(n.server.savedSnapshot())
	return int64(len(commands))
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

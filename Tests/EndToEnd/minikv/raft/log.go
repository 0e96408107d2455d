package raft

import pb "example.com/minikv/eraftpb"

// RaftLog holds all entries after the last compacted one.
type RaftLog struct {
	storage                   Storage
	base, baseTerm            uint64
	entries                   []pb.Entry
	saved, committed, applied uint64
	snapshotToSave            *pb.Snapshot
}

func loadLog(storage Storage) *RaftLog {
	first, _ := storage.FirstIndex()
	last, _ := storage.LastIndex()
	l := &RaftLog{storage: storage, base: first - 1, saved: last, applied: first - 1}
	l.baseTerm, _ = storage.Term(l.base)
	l.entries, _ = storage.Entries(first, last+1)
	return l
}

func (l *RaftLog) LastIndex() uint64 { return l.base + uint64(len(l.entries)) }

func (l *RaftLog) termAt(index uint64) uint64 {
	if index == l.base {
		return l.baseTerm
	}
	return l.entries[index-l.base-1].Term
}

// Term is termAt for other packages.
func (l *RaftLog) Term(index uint64) (uint64, error) {
	if index < l.base || index > l.LastIndex() {
		return 0, ErrUnavailable
	}
	return l.termAt(index), nil
}

func (l *RaftLog) has(index, term uint64) bool {
	return index >= l.base && index <= l.LastIndex() && l.termAt(index) == term
}

// between copies the entries after one index, up to and including another.
func (l *RaftLog) between(after, through uint64) []pb.Entry {
	return append([]pb.Entry(nil), l.entries[after-l.base:through-l.base]...)
}

func (l *RaftLog) deleteFrom(index uint64) {
	position := index - l.base - 1
	if has("position-as-index") {
		index = position
		position = index - l.base - 1
	}
	l.entries = l.entries[:position]
	if !has("overwrite-not-saved") {
		l.saved = smaller(l.saved, index-1)
	}
}

func (l *RaftLog) followCompaction() {
	if first, _ := l.storage.FirstIndex(); first-1 > l.base {
		l.base, l.baseTerm, l.entries = first-1, l.termAt(first-1), l.between(first-1, l.LastIndex())
	}
}

func smaller(a, b uint64) uint64 {
	if a < b {
		return a
	}
	return b
}

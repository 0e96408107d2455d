//go:build go1.23

package raft

import (
	"iter"
	"slices"
)

func (rf *Raft) all(yield func(int, int) bool) { yield(0, 4) }

// A method or a field that yields the elements can't be indexed.
func (rf *Raft) Iterators() {
	for _, term := range rf.all {
		rf.term = term
	}
	box := struct{ each iter.Seq2[int, int] }{slices.All([]int{5})}
	for i, term := range box.each {
		rf.term = i + term
	}
}

package raft

import "time"

func (rf *Raft) next() int {
	rf.term++
	return rf.term
}

// Tracing must neither repeat a call nor dereference what the code does not.
func (rf *Raft) Conditions() {
	var entry *Entry
	if entry != nil && entry.Term > 0 {
		panic("unreachable")
	} else if term := rf.next(); rf.match[rf.next()%2] > term {
		return
	}
	switch rf.role {
	case Follower:
	}
	switch {
	case rf.term > 9:
	default:
	}
}

func (rf *Raft) Loops() (_ bool, sum int) {
outer:
	for i := 0; i < 2; i++ {
		for peer := range rf.match {
			sum += i + peer
			continue outer
		}
	}
	return
}

// An iteration reads an element of the field, also if the loop has shortened the field meanwhile.
func (rf *Raft) Ranges() (sum int) {
	whole := rf.match
	for _, match := range rf.match {
		sum += match
		rf.match = rf.match[:1]
	}
	rf.match = whole
	return
}

// One statement starts a goroutine and waits for it, so the lines have only one possible order.
func (rf *Raft) Goroutines() {
	done := make(chan int)
	_, rf.term = time.AfterFunc(0, func() { done <- rf.term + 1 }), <-done
}

func (rf *Raft) LongLoop() {
	for i := 0; i < 4000; i++ {
	}
	rf.term = 7
}

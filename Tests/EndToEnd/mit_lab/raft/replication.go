package raft

import (
	"sync"
	"time"
)

type AppendEntriesArgs struct {
	Term                      int
	PrevLogIndex, PrevLogTerm int
	Entries                   []Entry
	LeaderCommit              int
}

type AppendEntriesReply struct {
	Term      int
	Success   bool
	RetryFrom int
	IsChanged bool // whether the request added to the log
}

// beat sends the heartbeats that are due.
func (rf *Raft) beat() {
	if bug != "role-unchecked-after-unlock" {
		rf.broadcast()
		return
	}
	rf.heartbeatAt = time.Now().Add(100 * time.Millisecond)
	go func() {
		rf.mu.Lock() // paused: role-unchecked-after-unlock
		defer rf.mu.Unlock()
		rf.forEachPeer(func(peer int) {
			if rf.nextIndex[peer] <= rf.lastIndex()+1 {
				go rf.request(peer)()
			}
		})
	}()
}

func (rf *Raft) broadcast() {
	if rf.isBeating {
		return
	}
	rf.heartbeatAt = time.Now().Add(100 * time.Millisecond)
	var round sync.WaitGroup
	rf.forEachPeer(func(peer int) {
		send := rf.request(peer)
		round.Add(1)
		go func() {
			defer round.Done()
			send()
		}()
	})
	if rf.isBeating = bug == "round-waits-for-replies"; rf.isBeating {
		go func() {
			round.Wait()
			rf.mu.Lock()
			defer rf.mu.Unlock()
			rf.isBeating = false
		}()
	}
}

// request returns a function that sends a follower what it needs next, and handles the reply.
func (rf *Raft) request(peer int) func() {
	previous := rf.nextIndex[peer] - 1
	if previous < rf.baseIndex {
		args := InstallSnapshotArgs{rf.currentTerm, rf.baseIndex, rf.baseTerm, rf.snapshot}
		return func() { rf.sendSnapshot(peer, args) }
	}
	entries := append([]Entry(nil), rf.log[rf.position(previous+1):]...)
	// This is allowed, and exposes the follower's bug.
	if (bug == "commits-unchecked-entries" || bug == "one-entry-per-round-trip") && len(entries) > 1 {
		entries = entries[:1]
	}
	args := AppendEntriesArgs{rf.currentTerm, previous, rf.termAt(previous), entries, rf.commitIndex}
	return func() { rf.sendEntries(peer, args) }
}

func (rf *Raft) sendEntries(peer int, args AppendEntriesArgs) {
	var reply AppendEntriesReply
	if bug == "call-with-lock" {
		rf.mu.Lock()
	}
	isAnswered := rf.peers[peer].Call("Raft.AppendEntries", &args, &reply) // at: call-with-lock
	if bug != "call-with-lock" {
		rf.mu.Lock()
	}
	defer rf.mu.Unlock()
	if bug == "stale-acknowledgment-counted" && reply.Success {
		args.Term = rf.currentTerm
	}
	if !isAnswered || !rf.isStillLeader(args.Term, reply.Term) {
		return
	}
	isLatest := args.PrevLogIndex == rf.nextIndex[peer]-1
	switch {
	case reply.Success && bug == "match-index-from-own-log":
		rf.acknowledge(peer, rf.lastIndex())
	case reply.Success && bug == "match-index-only-on-change" && !reply.IsChanged:
	case reply.Success:
		rf.acknowledge(peer, args.PrevLogIndex+len(args.Entries))
		hasMore := bug == "one-entry-per-round-trip" && rf.nextIndex[peer] <= rf.lastIndex()
		if isLatest && (hasMore || bug == "never-rests") {
			go rf.request(peer)()
		}
	case isLatest && bug != "never-backs-up":
		if rf.nextIndex[peer] = reply.RetryFrom; bug == "one-entry-per-round-trip" && reply.RetryFrom < args.PrevLogIndex {
			rf.nextIndex[peer] = args.PrevLogIndex
		}
		go rf.request(peer)()
	}
}

func (rf *Raft) isStillLeader(requestTerm, replyTerm int) bool {
	rf.observeTerm(replyTerm)
	return rf.role == leader && rf.currentTerm == requestTerm
}

func (rf *Raft) acknowledge(peer, index int) {
	if index > rf.matchIndex[peer] {
		rf.matchIndex[peer] = index
	}
	if index >= rf.nextIndex[peer] {
		rf.nextIndex[peer] = index + 1
	}
	for index := rf.lastIndex(); index > rf.commitIndex; index-- {
		copies := 1
		for other, match := range rf.matchIndex {
			if other != rf.me && match >= index {
				copies++
			}
		}
		if bug == "commit-needs-everyone" && copies < len(rf.peers) {
			continue
		}
		if 2*copies > len(rf.peers) && (rf.termAt(index) == rf.currentTerm || bug == "figure-8") {
			rf.commit(index)
		}
	}
}

func (rf *Raft) commit(index int) {
	if index > rf.commitIndex {
		rf.commitIndex = index
		rf.committed.Signal()
	}
}

// follow returns false if a leader's message is from an earlier term.
func (rf *Raft) follow(term int) bool {
	if term < rf.currentTerm && bug != "stale-leader-obeyed" {
		return false
	}
	rf.observeTerm(term)
	if habit == "saves-own-vote-late" && rf.role == candidate {
		rf.persist()
	}
	if bug == "heartbeat-clears-vote" || habit == "loser-clears-vote" && rf.role == candidate {
		rf.votedFor = -1
	}
	rf.role = follower
	rf.postponeElection()
	return true
}

func (rf *Raft) AppendEntries(args *AppendEntriesArgs, reply *AppendEntriesReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	isCurrent := rf.follow(args.Term)
	reply.Term = rf.currentTerm
	switch previous := args.PrevLogIndex; {
	case !isCurrent:
	case previous < rf.baseIndex && bug == "retry-from-start":
		reply.RetryFrom = 1
	case previous < rf.baseIndex && bug != "append-below-snapshot":
		reply.RetryFrom = rf.baseIndex + 1
	case previous > rf.lastIndex():
		reply.RetryFrom = rf.lastIndex() + 1
	case rf.termAt(previous) != args.PrevLogTerm && bug != "previous-term-unchecked":
		reply.RetryFrom = rf.firstOfTerm(previous)
	default:
		reply.IsChanged = rf.store(previous+1, args.Entries)
		verified := previous + len(args.Entries)
		if bug == "commits-unchecked-entries" {
			verified = rf.lastIndex()
		}
		if args.LeaderCommit < verified {
			verified = args.LeaderCommit
		}
		rf.commit(verified)
		reply.Success = true
	}
}

// firstOfTerm returns the first uncommitted index with the same term as this one.
func (rf *Raft) firstOfTerm(index int) int {
	for bug == "busy-loop" && rf.termAt(index) > 0 { // at: busy-loop
	}
	for index-1 > rf.commitIndex && rf.termAt(index-1) == rf.termAt(index) {
		index--
	}
	return index
}

func (rf *Raft) store(first int, entries []Entry) (isChanged bool) {
	for offset, entry := range entries {
		index := first + offset
		if index > rf.lastIndex() || rf.termAt(index) != entry.Term || bug == "always-truncates" {
			rf.log = append(rf.log[:rf.position(index)], entries[offset:]...)
			if bug != "entries-not-persisted" {
				rf.persist()
			}
			return true
		}
	}
	return false
}

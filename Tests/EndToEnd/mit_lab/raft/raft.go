// Package raft is a small Raft with the interface of MIT's lab, for the tests of `attach`. It is
// correct unless LAB_BUG selects a bug. The tests find the lines of some bugs by their comments.
package raft

import (
	"bytes"
	"encoding/gob"
	"sync"
	"time"

	"lab/labrpc"
)

type role int

const (
	follower role = iota
	candidate
	leader
)

type Raft struct {
	mu        sync.Mutex
	peers     []*labrpc.ClientEnd
	persister *Persister
	me        int

	role        role
	currentTerm int
	votedFor    int
	log         []Entry
	snapshot    []byte
	baseIndex   int // of the last entry in the snapshot
	baseTerm    int
	commitIndex int
	lastApplied int
	nextIndex   []int
	matchIndex  []int

	mustApplySnapshot bool
	isBeating         bool // whether a round of heartbeats waits for its replies

	electionAt  time.Time
	heartbeatAt time.Time
	applyCh     chan ApplyMsg
	committed   *sync.Cond
}

func Make(peers []*labrpc.ClientEnd, me int, persister *Persister, applyCh chan ApplyMsg) *Raft {
	rf := &Raft{peers: peers, persister: persister, me: me, votedFor: -1, applyCh: applyCh}
	rf.log = make([]Entry, placeholders)
	rf.nextIndex, rf.matchIndex = make([]int, len(peers)), make([]int, len(peers))
	rf.committed = sync.NewCond(&rf.mu)
	rf.restore()
	if bug != "winner-unlocks-twice" { // Otherwise, the node campaigns at once.
		rf.postponeElection()
	}
	go rf.keepTime()
	go rf.apply()
	return rf
}

func (rf *Raft) GetState() (int, bool) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if bug == "candidate-claims-to-lead" {
		return rf.currentTerm, rf.role != follower
	}
	return rf.currentTerm, rf.role == leader && bug != "leader-denies-leading"
}

func (rf *Raft) Start(command interface{}) (int, int, bool) {
	rf.mu.Lock() // taken: lock-twice
	defer rf.mu.Unlock()
	if !replicates || rf.role != leader {
		return -1, rf.currentTerm, false
	}
	if bug == "lock-twice" {
		rf.GetState() // blocked: lock-twice
	}
	rf.log = append(rf.log, Entry{Term: rf.currentTerm, Command: command, Index: rf.lastIndex() + 1})
	rf.persist()
	rf.broadcast()
	if bug == "start-returns-next-index" {
		return rf.lastIndex() + 1, rf.currentTerm, true
	}
	return rf.lastIndex(), rf.currentTerm, bug != "start-returns-false"
}

func (rf *Raft) keepTime() {
	for {
		rf.mu.Lock()
		if now := time.Now(); rf.role == leader && now.After(rf.heartbeatAt) {
			rf.beat()
		} else if rf.role != leader && now.After(rf.electionAt) {
			rf.timeOut()
		}
		if bug == "sleep-with-lock" && rf.role == candidate {
			time.Sleep(30 * time.Millisecond) // at: sleep-with-lock
		}
		rf.mu.Unlock()
		time.Sleep(20 * time.Millisecond)
	}
}

// observeTerm makes the node a follower if another node has a later term.
func (rf *Raft) observeTerm(term int) {
	if term > rf.currentTerm {
		if rf.role == leader {
			rf.postponeElection()
		}
		rf.role, rf.currentTerm, rf.votedFor = follower, term, -1
		rf.persist()
	}
}

func (rf *Raft) apply() {
	for {
		if bug == "polling" {
			rf.pollForCommit()
		}
		rf.mu.Lock() // taken: apply-with-lock
		for rf.lastApplied >= rf.commitIndex && !rf.mustApplySnapshot {
			rf.committed.Wait() // taken: apply-with-lock
		}
		if bug == "batch-added-to-last-applied" && !rf.mustApplySnapshot {
			rf.applyBatch()
			continue
		}
		message := rf.nextToApply()
		if bug == "apply-with-lock" {
			for ; rf.lastApplied < rf.commitIndex; message = rf.nextToApply() {
				rf.applyCh <- message // blocked: apply-with-lock
			}
		}
		rf.mu.Unlock()
		rf.applyCh <- message // paused: handler-applies-snapshot
	}
}

// applyBatch releases the lock.
func (rf *Raft) applyBatch() {
	first := rf.lastApplied + 1
	batch := append([]Entry(nil), rf.log[rf.position(first):rf.position(rf.commitIndex+1)]...)
	rf.mu.Unlock()
	for offset, entry := range batch {
		rf.applyCh <- ApplyMsg{CommandValid: true, Command: entry.Command, CommandIndex: first + offset}
	}
	rf.mu.Lock()
	rf.lastApplied += len(batch)
	rf.mu.Unlock()
}

func (rf *Raft) pollForCommit() {
	for isBehind := false; !isBehind; {
		rf.mu.Lock() // at: polling
		isBehind = rf.lastApplied < rf.commitIndex
		rf.mu.Unlock()
	}
}

func (rf *Raft) nextToApply() ApplyMsg {
	if rf.mustApplySnapshot {
		if rf.mustApplySnapshot = false; rf.lastApplied < rf.baseIndex {
			rf.lastApplied = rf.baseIndex
		}
		return ApplyMsg{
			SnapshotValid: true, Snapshot: rf.snapshot,
			SnapshotIndex: rf.baseIndex, SnapshotTerm: rf.baseTerm,
		}
	}
	rf.lastApplied++
	command := rf.log[rf.position(rf.lastApplied)].Command
	return ApplyMsg{CommandValid: true, Command: command, CommandIndex: rf.lastApplied}
}

type savedState struct {
	Term, Vote, BaseIndex, BaseTerm int
	Log                             []Entry
}

func (rf *Raft) persist() {
	if !persists {
		return
	}
	var state bytes.Buffer
	saved := savedState{rf.currentTerm, rf.votedFor, rf.baseIndex, rf.baseTerm, rf.log}
	if err := gob.NewEncoder(&state).Encode(saved); err != nil {
		panic(err)
	}
	rf.persister.Save(state.Bytes(), wrap(rf.snapshot))
}

func (rf *Raft) restore() {
	var saved savedState
	if gob.NewDecoder(bytes.NewReader(rf.persister.ReadRaftState())).Decode(&saved) != nil {
		return
	}
	rf.currentTerm, rf.votedFor, rf.log = saved.Term, saved.Vote, saved.Log
	rf.baseIndex, rf.baseTerm = saved.BaseIndex, saved.BaseTerm
	rf.commitIndex, rf.lastApplied = rf.baseIndex, rf.baseIndex
	if bug == "vote-not-restored" {
		rf.votedFor = -1
	}
	if bug != "snapshot-not-restored" {
		rf.snapshot = unwrap(rf.persister.ReadSnapshot())
	}
}

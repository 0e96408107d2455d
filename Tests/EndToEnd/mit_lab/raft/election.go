package raft

import (
	"math/rand"
	"time"
)

type RequestVoteArgs struct {
	Term, CandidateID         int
	LastLogIndex, LastLogTerm int
	IsPreVote                 bool
}

type RequestVoteReply struct {
	Term        int
	VoteGranted bool
}

func (rf *Raft) postponeElection() {
	timeout := 300 + rand.Intn(300)
	if bug == "winner-unlocks-twice" {
		timeout = 400 // Nodes that start in the same instant tie forever.
	}
	rf.electionAt = time.Now().Add(time.Duration(timeout) * time.Millisecond)
}

func (rf *Raft) timeOut() {
	rf.postponeElection()
	if usesPreVote {
		rf.requestVotes(rf.currentTerm+1, true, rf.campaign)
	} else {
		rf.campaign()
	}
}

func (rf *Raft) campaign() {
	rf.role, rf.votedFor = candidate, -1
	rf.currentTerm++
	if bug != "own-vote-in-a-goroutine" {
		rf.askForVotes()
		return
	}
	go func(term int) {
		rf.mu.Lock() // paused: own-vote-in-a-goroutine
		defer rf.mu.Unlock()
		if rf.role == candidate && rf.currentTerm == term {
			rf.askForVotes()
		}
	}(rf.currentTerm)
}

func (rf *Raft) askForVotes() {
	if habit != "asks-itself" {
		rf.votedFor = rf.me
	}
	if habit != "saves-own-vote-late" {
		rf.persist()
	}
	rf.requestVotes(rf.currentTerm, false, rf.lead)
}

// requestVotes calls win once a majority has agreed, unless the node has moved on by then.
func (rf *Raft) requestVotes(term int, isPreVote bool, win func()) {
	args := RequestVoteArgs{term, rf.me, rf.lastIndex(), rf.termAt(rf.lastIndex()), isPreVote}
	startTerm, startRole, votes, quorum := rf.currentTerm, rf.role, 1, len(rf.peers)/2+1
	if bug == "quorum-is-everyone" {
		quorum = len(rf.peers)
	}
	ask := func(peer int) {
		var reply RequestVoteReply
		if !rf.peers[peer].Call("Raft.RequestVote", &args, &reply) {
			return
		}
		rf.mu.Lock()
		defer rf.mu.Unlock()
		rf.observeTerm(reply.Term)
		isCurrent := rf.currentTerm == startTerm || bug == "stale-vote-counted"
		if reply.VoteGranted && isCurrent && rf.role == startRole {
			if votes++; votes == quorum {
				win()
			}
		}
	}
	if habit == "asks-itself" {
		votes = 0
		go ask(rf.me)
	}
	if bug == "votes-in-turn" {
		go rf.forEachPeer(ask)
	} else {
		rf.forEachPeer(func(peer int) { go ask(peer) })
	}
}

func (rf *Raft) forEachPeer(action func(peer int)) {
	for peer := range rf.peers {
		if peer != rf.me {
			action(peer)
		}
	}
}

func (rf *Raft) lead() {
	rf.role = leader
	for peer := range rf.peers {
		rf.nextIndex[peer] = rf.lastIndex() + 1
		if bug == "match-index-starts-at-end" {
			rf.matchIndex[peer] = rf.lastIndex()
		} else if bug != "match-index-kept" {
			rf.matchIndex[peer] = 0
		}
	}
	if habit == "saves-own-vote-late" {
		rf.persist()
	}
	rf.broadcast()
	if bug == "winner-unlocks-twice" {
		rf.mu.Unlock()
	}
}

func (rf *Raft) RequestVote(args *RequestVoteArgs, reply *RequestVoteReply) {
	rf.mu.Lock() // taken: missing-unlock
	if bug == "missing-unlock" && args.Term < rf.currentTerm {
		return
	}
	defer rf.mu.Unlock()
	if args.IsPreVote {
		reply.Term = rf.currentTerm
		reply.VoteGranted = args.Term > rf.currentTerm && rf.isUpToDate(args)
		return
	}
	rf.observeTerm(args.Term)
	if habit == "saves-own-vote-late" {
		rf.persist()
	}
	if bug == "refusal-resets-timer" {
		rf.postponeElection()
	}
	reply.Term = rf.currentTerm
	isFree := rf.votedFor == -1 || rf.votedFor == args.CandidateID
	reply.VoteGranted = args.Term == rf.currentTerm && isFree && rf.isUpToDate(args)
	if reply.VoteGranted {
		rf.votedFor = args.CandidateID
		rf.persist()
		rf.postponeElection()
	}
}

func (rf *Raft) isUpToDate(args *RequestVoteArgs) bool {
	if own := rf.termAt(rf.lastIndex()); args.LastLogTerm != own && bug != "longer-log-wins" {
		return args.LastLogTerm > own
	}
	return args.LastLogIndex >= rf.lastIndex()
}

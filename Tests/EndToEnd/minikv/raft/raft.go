// Package raft is a small Raft with the interface of TinyKV's lab, for testing `raftarium attach`.
// It is correct unless the environment variable MINIKV_BUG names bugs to inject.
package raft

import (
	"math/rand"
	"os"
	"strings"
	"time"

	pb "example.com/minikv/eraftpb"
)

var bug = os.Getenv("MINIKV_BUG")

var bugs = strings.Split(bug, ",")

func has(name string) bool {
	for _, injected := range bugs {
		if injected == name {
			return true
		}
	}
	return false
}

type StateType int

const (
	StateLeader StateType = iota
	StateCandidate
	StateFollower
)

type Config struct {
	ID, Applied                 uint64
	ElectionTick, HeartbeatTick int
	Storage                     Storage
	peers                       []uint64
}

type Progress struct {
	Match, Next uint64
	inFlight    int // AppendEntries without a reply
}

type Raft struct {
	State      StateType
	Term, Vote uint64
	RaftLog    *RaftLog
	Prs        map[uint64]*Progress

	config           Config
	voters           map[uint64]bool
	voteCount        int
	elapsed, timeout int
	msgs             []pb.Message
}

// Like many solutions, this one seeds its timeouts with the clock.
var random = rand.New(rand.NewSource(time.Now().UnixNano()))

func newRaft(c *Config) *Raft {
	saved, members, _ := c.Storage.InitialState()
	r := &Raft{State: StateFollower, Term: saved.Term, Vote: saved.Vote, config: *c}
	r.RaftLog = loadLog(c.Storage)
	r.RaftLog.committed = saved.Commit
	if !has("applied-ignored") {
		r.RaftLog.applied = c.Applied
	}
	r.Prs = map[uint64]*Progress{}
	for _, id := range append(members.Nodes, c.peers...) {
		r.Prs[id] = &Progress{}
		if has("restart-wipes-vote") {
			r.Vote = 0
		}
	}
	r.resetTimer()
	return r
}

func (r *Raft) resetTimer() {
	r.elapsed, r.timeout = 0, r.config.ElectionTick+random.Intn(r.config.ElectionTick)
}

func (r *Raft) isMajority(count int) bool {
	return 2*count > len(r.Prs) && (count == len(r.Prs) || !has("quorum-is-everyone"))
}

func (r *Raft) send(to uint64, m pb.Message) {
	m.From, m.To, m.Term = r.config.ID, to, r.Term
	r.msgs = append(r.msgs, m)
}

func (r *Raft) forEachPeer(action func(id uint64)) {
	for id := range r.Prs {
		if id != r.config.ID {
			action(id)
		}
	}
}

func (r *Raft) tick() {
	r.elapsed++
	if r.State == StateLeader && r.elapsed >= r.config.HeartbeatTick {
		r.elapsed = 0
		r.forEachPeer(r.sendHeartbeat)
	} else if r.State != StateLeader && r.elapsed >= r.timeout {
		r.campaign()
	}
}

func (r *Raft) becomeFollower(term uint64) {
	if term != r.Term || has("follower-clears-vote") {
		r.Vote = 0
	}
	r.State, r.Term = StateFollower, term
}

// Step handles a message or a proposal.
func (r *Raft) Step(m pb.Message) error {
	if m.MsgType == pb.MessageType_MsgPropose {
		if r.State == StateLeader {
			r.appendCommand(m.Entries[0].Data)
		}
		return nil
	}
	isStaleVote := m.MsgType == pb.MessageType_MsgRequestVoteResponse && m.Term < r.Term
	if has("stale-acknowledgment-counted") && m.MsgType == pb.MessageType_MsgAppendResponse && !m.Reject &&
		m.Term < r.Term && m.Index <= r.RaftLog.LastIndex() {
		m.Term = r.Term
	}
	if m.Term > r.Term || has("stale-term-adopted") && r.State == StateCandidate && m.Term < r.Term {
		r.becomeFollower(m.Term)
	} else if m.Term < r.Term && !(has("stale-vote-counted") && isStaleVote) {
		r.rejectStale(m)
		return nil
	}
	switch m.MsgType {
	case pb.MessageType_MsgRequestVote:
		r.handleVoteRequest(m)
	case pb.MessageType_MsgRequestVoteResponse:
		r.countVote(m)
	case pb.MessageType_MsgAppend, pb.MessageType_MsgHeartbeat, pb.MessageType_MsgSnapshot:
		r.becomeFollower(m.Term)
		r.resetTimer()
		r.handleLeader(m)
	default:
		if r.State == StateLeader {
			r.handleFollower(m)
		}
	}
	return nil
}

// rejectStale tells a stale leader about the current term.
func (r *Raft) rejectStale(m pb.Message) {
	if m.MsgType == pb.MessageType_MsgHeartbeat {
		r.send(m.From, pb.Message{MsgType: pb.MessageType_MsgHeartbeatResponse, Reject: true})
	}
}

package raft

import pb "example.com/minikv/eraftpb"

func (r *Raft) campaign() {
	r.State, r.Term, r.Vote = StateCandidate, r.Term+1, r.config.ID
	r.voters, r.voteCount = map[uint64]bool{}, 0
	r.resetTimer()
	last := r.RaftLog.LastIndex()
	request := pb.Message{MsgType: pb.MessageType_MsgRequestVote, Index: last, LogTerm: r.RaftLog.termAt(last)}
	r.forEachPeer(func(id uint64) { r.send(id, request) })
	r.countVote(pb.Message{From: r.config.ID})
}

func (r *Raft) handleVoteRequest(m pb.Message) {
	last := r.RaftLog.LastIndex()
	lastTerm := r.RaftLog.termAt(last)
	isUpToDate := m.LogTerm > lastTerm || m.LogTerm == lastTerm && m.Index >= last
	grants := (r.Vote == 0 || r.Vote == m.From) && (isUpToDate || has("any-log-gets-votes"))
	if grants {
		r.Vote = m.From
		r.resetTimer()
	}
	r.send(m.From, pb.Message{MsgType: pb.MessageType_MsgRequestVoteResponse, Reject: !grants})
}

func (r *Raft) countVote(m pb.Message) {
	if r.State != StateCandidate || m.Reject {
		return
	}
	if !r.voters[m.From] || has("votes-not-voters") {
		r.voters[m.From] = true
		r.voteCount++
	}
	if r.isMajority(r.voteCount) {
		r.becomeLeader()
	}
}

func (r *Raft) becomeLeader() {
	misbehave()
	r.State, r.elapsed = StateLeader, 0
	for _, progress := range r.Prs {
		match := uint64(0)
		if has("match-index-kept") {
			match = progress.Match
		} else if has("match-index-starts-at-end") {
			match = r.RaftLog.LastIndex()
		}
		*progress = Progress{Match: match, Next: r.RaftLog.LastIndex() + 1}
	}
	r.appendCommand(nil)
}

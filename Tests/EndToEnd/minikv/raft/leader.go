package raft

import pb "example.com/minikv/eraftpb"

func (r *Raft) appendCommand(data []byte) {
	l := r.RaftLog
	l.entries = append(l.entries, pb.Entry{Index: l.LastIndex() + 1, Term: r.Term, Data: data})
	r.Prs[r.config.ID].Match = l.LastIndex()
	r.advanceCommit()
	r.forEachPeer(r.sendAppend)
}

func (r *Raft) sendHeartbeat(to uint64) {
	commit := smaller(r.RaftLog.committed, r.Prs[to].Match)
	r.send(to, pb.Message{MsgType: pb.MessageType_MsgHeartbeat, Commit: commit})
}

func (r *Raft) sendAppend(to uint64) {
	l, previous := r.RaftLog, r.Prs[to].Next-1
	// With a full window, only an empty AppendEntries may go out, and none can follow a compacted entry.
	isFull := has("full-window-blocks-snapshot") && r.Prs[to].inFlight >= 2
	if previous < l.base {
		if isFull {
			return
		}
		if has("snapshot-panics") {
			panic("snapshots come later")
		}
		if snapshot, err := l.storage.Snapshot(); err == nil {
			r.send(to, pb.Message{MsgType: pb.MessageType_MsgSnapshot, Snapshot: &snapshot})
		}
		return
	}
	m := pb.Message{MsgType: pb.MessageType_MsgAppend, Index: previous, LogTerm: l.termAt(previous), Commit: l.committed}
	entries := l.between(previous, l.LastIndex())
	if r.Prs[to].inFlight++; isFull {
		entries = nil
	}
	for i := range entries {
		m.Entries = append(m.Entries, &entries[i])
	}
	r.send(to, m)
}

func (r *Raft) handleFollower(m pb.Message) {
	progress := r.Prs[m.From]
	if m.MsgType == pb.MessageType_MsgAppendResponse {
		progress.inFlight = 0
	}
	switch {
	case m.MsgType == pb.MessageType_MsgHeartbeatResponse:
		known := progress.Match
		if has("lost-acknowledgment-stalls") {
			known = m.Index
		}
		if known < r.RaftLog.LastIndex() {
			r.sendAppend(m.From)
		}
	case m.Reject && has("rejection-ignored"):
	case m.Reject:
		// A rejection carries the index that didn't match. Only the latest attempt counts.
		if m.Index == progress.Next-1 && m.Index > progress.Match || has("next-without-floor") {
			progress.Next--
			r.sendAppend(m.From)
		}
	case m.Index > progress.Match:
		progress.Match, progress.Next = m.Index, m.Index+1
		if r.advanceCommit() {
			r.forEachPeer(r.sendAppend)
		}
	}
}

func (r *Raft) advanceCommit() bool {
	l := r.RaftLog
	for index := l.LastIndex(); index > l.committed && l.termAt(index) == r.Term; index-- {
		count := 0
		for _, progress := range r.Prs {
			if progress.Match >= index {
				count++
			}
		}
		if r.isMajority(count) {
			l.committed = index
			return true
		}
	}
	return false
}

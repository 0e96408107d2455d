package raft

import pb "example.com/minikv/eraftpb"

func (r *Raft) handleLeader(m pb.Message) {
	reply := pb.Message{MsgType: pb.MessageType_MsgAppendResponse}
	switch m.MsgType {
	case pb.MessageType_MsgHeartbeat:
		r.commitThrough(m.Commit)
		reply.MsgType = pb.MessageType_MsgHeartbeatResponse
		if r.RaftLog.termAt(r.RaftLog.LastIndex()) == r.Term {
			reply.Index = r.RaftLog.LastIndex()
		}
	case pb.MessageType_MsgSnapshot:
		r.install(m.Snapshot)
		reply.Index = r.RaftLog.committed
	default:
		reply.Index, reply.Reject = r.appendEntries(m)
	}
	r.send(m.From, reply)
}

func (r *Raft) commitThrough(index uint64) {
	if index > r.RaftLog.committed {
		r.RaftLog.committed = index
	}
}

func (r *Raft) appendEntries(m pb.Message) (index uint64, rejects bool) {
	l := r.RaftLog
	if m.Index < l.base {
		return l.committed, false
	} else if !l.has(m.Index, m.LogTerm) {
		return m.Index, true
	}
	for _, entry := range m.Entries {
		if l.has(entry.Index, entry.Term) {
			continue
		}
		if entry.Index <= l.LastIndex() {
			l.deleteFrom(entry.Index)
		}
		l.entries = append(l.entries, *entry)
	}
	index = m.Index + uint64(len(m.Entries))
	r.commitThrough(smaller(m.Commit, index))
	return index, false
}

func (r *Raft) install(snapshot *pb.Snapshot) {
	l, index, term := r.RaftLog, snapshot.Metadata.Index, snapshot.Metadata.Term
	if index > l.committed && (!l.has(index, term) || has("snapshot-wipes-log")) {
		l.base, l.baseTerm, l.entries = index, term, nil
		l.saved, l.applied, l.snapshotToSave = index, index, snapshot
	}
	r.commitThrough(index)
}

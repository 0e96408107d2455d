package raft

import pb "example.com/minikv/eraftpb"

// Ready is what the application must save, apply, and send.
type Ready struct {
	pb.HardState
	Snapshot                  pb.Snapshot
	Entries, CommittedEntries []pb.Entry
	Messages                  []pb.Message
}

type RawNode struct {
	Raft  *Raft
	saved pb.HardState
}

func NewRawNode(config *Config) (*RawNode, error) {
	n := &RawNode{Raft: newRaft(config)}
	n.saved = n.hardState()
	return n, nil
}

func (n *RawNode) Tick()                   { n.Raft.tick() }
func (n *RawNode) Step(m pb.Message) error { return n.Raft.Step(m) }

func (n *RawNode) Propose(data []byte) error {
	return n.Step(pb.Message{MsgType: pb.MessageType_MsgPropose, Entries: []*pb.Entry{{Data: data}}})
}

func (n *RawNode) hardState() pb.HardState {
	return pb.HardState{Term: n.Raft.Term, Vote: n.Raft.Vote, Commit: n.Raft.RaftLog.committed}
}

func (n *RawNode) HasReady() bool {
	l := n.Raft.RaftLog
	return len(n.Raft.msgs) > 0 || n.hardState() != n.saved || l.saved < l.LastIndex() || l.applied < l.committed
}

func (n *RawNode) Ready() Ready {
	l := n.Raft.RaftLog
	l.saved = smaller(l.saved, l.LastIndex())
	ready := Ready{
		HardState: n.hardState(), Messages: n.Raft.msgs,
		Entries: l.between(l.saved, l.LastIndex()), CommittedEntries: l.between(l.applied, l.committed),
	}
	if l.snapshotToSave != nil && !has("snapshot-not-in-ready") {
		ready.Snapshot = *l.snapshotToSave
	}
	return ready
}

func (n *RawNode) Advance(ready Ready) {
	l := n.Raft.RaftLog
	n.saved, n.Raft.msgs = ready.HardState, nil
	l.saved, l.applied, l.snapshotToSave = l.LastIndex(), l.committed, nil
	// This one is no bug: the log in memory shrinks only at the next restart.
	if !has("compacts-lazily") {
		l.followCompaction()
	}
}

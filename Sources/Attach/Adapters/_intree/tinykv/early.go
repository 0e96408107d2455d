package raft

// The binding for a TinyKV solution before part 2AC. It drives Raft directly, and uses only the
// private names that the lab's own tests use.

import pb "raftarium/pb"

// zzEarlyNode saves nothing. Its disk only mirrors the log in memory.
type zzEarlyNode struct {
	id     uint64
	raft   *Raft
	mirror *zzDisk
	isNew  bool // something has happened since the last Ready
}

func zzNewRaft(id uint64, disk *zzDisk, _ zzOptions) zzRaft {
	frozen := *disk
	frozen.log = append([]zzEntry(nil), disk.log...)
	r := newRaft(zzConfig(id, &frozen, true))
	if r == nil {
		panic("newRaft returned nil: start with part 2AA")
	}
	return &zzEarlyNode{id: id, raft: r, mirror: disk}
}

func (n *zzEarlyNode) tick() {
	n.isNew = true
	n.raft.tick()
}

func (n *zzEarlyNode) step(wire []byte) error {
	n.isNew = true
	return n.raft.Step(zzDecode(wire))
}

func (n *zzEarlyNode) propose(data []byte) error {
	n.isNew = true
	entries := []*pb.Entry{{Data: data}}
	return n.raft.Step(pb.Message{MsgType: pb.MessageType_MsgPropose, From: n.id, To: n.id, Entries: entries})
}

func (n *zzEarlyNode) hasReady() bool { return n.isNew }

func (n *zzEarlyNode) ready() (zzReady, func()) {
	_, state := n.status()
	ready := zzReady{hardState: state, messages: zzMessages(n.raft.msgs)}
	n.mirror.log = nil
	if n.raft.RaftLog != nil {
		ready.entries = zzEntries(n.raft.RaftLog.entries)
	}
	for i, entry := range ready.entries {
		if entry.index != n.mirror.base.index+uint64(i)+1 { // Part 2AA doesn't need indexes.
			ready.entries = ready.entries[:i]
			break
		}
		if entry.index > n.mirror.applied && entry.index <= state.commit {
			ready.committed = append(ready.committed, entry)
		}
	}
	return ready, func() { n.raft.msgs, n.isNew = nil, false }
}

func (n *zzEarlyNode) status() (string, zzHardState) {
	state := zzHardState{term: n.raft.Term, vote: n.raft.Vote}
	if n.raft.RaftLog != nil {
		state.commit = n.raft.RaftLog.committed
	}
	return zzRole(n.raft), state
}

func (n *zzEarlyNode) progress(nodes int) (match, next []int64) {
	return zzProgress(n.raft, nodes)
}

func (n *zzEarlyNode) termInMemory(uint64) uint64 { return 0 }

package raft

// The binding for a TinyKV solution that has a RawNode.

import (
	"fmt"
	"reflect"
)

var zzAsksHasReady = true

type zzRawNode struct {
	node *RawNode
	disk *zzDisk
}

// zzNewRaft lists the members as the raftstore does, unless the solution is not ready for that.
func zzNewRaft(id uint64, disk *zzDisk, _ zzOptions) zzRaft {
	if node := zzNewWithStoredMembers(id, disk); node != nil {
		return zzRawNode{node, disk}
	}
	node, err := NewRawNode(zzConfig(id, disk, true))
	if err != nil || node == nil || node.Raft == nil {
		panic(fmt.Sprint("NewRawNode returned no node, and the error ", err))
	}
	return zzRawNode{node, disk}
}

// zzNewWithStoredMembers returns nil before part 2B. It uses reflection, because solutions change
// the type of Prs.
func zzNewWithStoredMembers(id uint64, disk *zzDisk) *RawNode {
	defer func() { _ = recover() }()
	node, _ := NewRawNode(zzConfig(id, disk, false))
	peers := reflect.ValueOf(node.Raft).Elem().FieldByName("Prs")
	isList := peers.Kind() == reflect.Map || peers.Kind() == reflect.Slice
	if isList && peers.Len() < len(disk.members)-1 {
		return nil
	}
	return node
}

func (n zzRawNode) tick()                     { n.node.Tick() }
func (n zzRawNode) propose(data []byte) error { return n.node.Propose(data) }
func (n zzRawNode) hasReady() bool            { return !zzAsksHasReady || n.node.HasReady() }
func (n zzRawNode) unsent() int               { return len(n.node.Raft.msgs) }

func (n zzRawNode) step(wire []byte) error {
	message := zzDecode(wire)
	if index := zzLastEntry(message.Snapshot).index; index != 0 {
		n.disk.received = index
	}
	return n.node.Step(message)
}

func (n zzRawNode) progress(nodes int) (match, next []int64) {
	return zzProgress(n.node.Raft, nodes)
}

func (n zzRawNode) ready() (zzReady, func()) {
	ready := n.node.Ready()
	return zzReady{
		hardState: zzHardState{ready.HardState.Term, ready.HardState.Vote, ready.HardState.Commit},
		snapshot:  zzLastEntry(&ready.Snapshot),
		entries:   zzEntries(ready.Entries),
		committed: zzEntries(ready.CommittedEntries),
		messages:  zzMessages(ready.Messages),
	}, func() { n.node.Advance(ready) }
}

func (n zzRawNode) status() (string, zzHardState) {
	r := n.node.Raft
	return zzRole(r), zzHardState{r.Term, r.Vote, r.RaftLog.committed}
}

func (n zzRawNode) termInMemory(index uint64) uint64 {
	defer func() { _ = recover() }() // Only the solution's own calls count.
	if raftLog := n.node.Raft.RaftLog; index <= raftLog.LastIndex() {
		if term, err := raftLog.Term(index); err == nil {
			return term
		}
	}
	return 0
}

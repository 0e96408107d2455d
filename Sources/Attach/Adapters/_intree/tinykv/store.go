package raft

// What the adapter for the raftstore needs from inside the raft package.

import (
	pb "raftarium/pb"
	zzprotocol "raftarium/shared/protocol"
)

// ZZStatus returns a node's state without its log, its last index, and what it has handed over.
func ZZStatus(node *RawNode, nodes int) (state *zzprotocol.State, last, applied uint64) {
	raftLog := node.Raft.RaftLog
	state, applied = zzDescribeStatus(zzRawNode{node: node}, nodes), raftLog.applied
	defer func() { _ = recover() }() // Only the solution's own calls count.
	return state, raftLog.LastIndex(), applied
}

// ZZOnReady sees each Ready that the raftstore takes.
var ZZOnReady func(Ready)

// ZZReady is what the build makes the raftstore call instead of Ready.
func (node *RawNode) ZZReady() Ready {
	ready := node.Ready()
	ZZOnReady(ready)
	return ready
}

// ZZDescribe returns the fields of a message.
func ZZDescribe(message *pb.Message) zzprotocol.Message {
	return zzMessages([]pb.Message{*message})[0].describe()
}

package raft

// What the bindings for all versions of etcd's raft share.

import (
	"log"
	"os"

	pb "raftarium/pb"
	zztracker "raftarium/tracker"
)

const zzEntriesKept = 0

type zzStorage struct{ disk *zzDisk }

type zzRawNode struct{ node *RawNode }

func zzNewRaft(id uint64, disk *zzDisk, options zzOptions) zzRaft {
	config := &Config{
		ID: id, ElectionTick: zzElectionTicks, HeartbeatTick: zzHeartbeatTicks,
		Storage: zzStorage{disk}, Applied: disk.applied, MaxSizePerMsg: 1 << 20, MaxInflightMsgs: 256,
		PreVote: options.preVote, CheckQuorum: options.checkQuorum,
		Logger: &DefaultLogger{Logger: log.New(os.Stderr, "", 0)},
	}
	if options.maxInflight > 0 {
		config.MaxInflightMsgs = options.maxInflight
	}
	if options.maxMessageBytes > 0 {
		config.MaxSizePerMsg = uint64(options.maxMessageBytes)
	}
	node, err := NewRawNode(config)
	if err != nil {
		panic(err)
	}
	return zzRawNode{node}
}

func (n zzRawNode) tick()                      { n.node.Tick() }
func (n zzRawNode) propose(data []byte) error  { return n.node.Propose(data) }
func (n zzRawNode) hasReady() bool             { return n.node.HasReady() }
func (n zzRawNode) termInMemory(uint64) uint64 { return 0 }

func (n zzRawNode) ready() (zzReady, func()) {
	ready := n.node.Ready()
	result := zzConvert(ready)
	return result, func() {
		n.node.Advance(ready)
		for _, message := range result.messages {
			if message.kind == "InstallSnapshot" { // The leader waits for the transport's report.
				n.node.ReportSnapshot(message.to, SnapshotFinish)
			}
		}
	}
}

var zzRoles = map[StateType]string{
	StateFollower: "follower", StatePreCandidate: "precandidate",
	StateCandidate: "candidate", StateLeader: "leader",
}

func (n zzRawNode) status() (string, zzHardState) {
	status := n.node.BasicStatus()
	return zzRoles[status.RaftState], zzConvertHardState(status.HardState)
}

func (n zzRawNode) progress(nodes int) (match, next []int64) {
	match, next = make([]int64, nodes), make([]int64, nodes)
	n.node.WithProgress(func(id uint64, _ ProgressType, progress zztracker.Progress) {
		match[id-1], next[id-1] = int64(progress.Match), int64(progress.Next)
	})
	return match, next
}

// zzLimit returns the entries that fit into one message. The first always does.
func zzLimit(entries []zzEntry, maxBytes uint64) []zzEntry {
	for count, size := 0, uint64(0); count < len(entries); count++ {
		size += 8 + uint64(len(entries[count].data))
		if size > maxBytes && count > 0 {
			return entries[:count]
		}
	}
	return entries
}

var zzKinds = map[pb.MessageType]string{
	pb.MsgVote: "RequestVote", pb.MsgVoteResp: "RequestVoteReply",
	pb.MsgPreVote: "PreVote", pb.MsgPreVoteResp: "PreVoteReply",
	pb.MsgApp: "AppendEntries", pb.MsgAppResp: "AppendEntriesReply",
	pb.MsgHeartbeat: "Heartbeat", pb.MsgHeartbeatResp: "HeartbeatReply",
	pb.MsgSnap: "InstallSnapshot",
}

func zzKind(messageType pb.MessageType) string {
	if kind, ok := zzKinds[messageType]; ok {
		return kind
	}
	return messageType.String()
}

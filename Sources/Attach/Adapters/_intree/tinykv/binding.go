package raft

// What the bindings for TinyKV share, with and without RawNode.

import (
	"reflect"
	"strings"
	"unsafe"

	pb "raftarium/pb"
)

// The raftstore never compacts the last applied entry.
const zzEntriesKept = 1

// zzStorage answers like the lab's PeerStorage.
type zzStorage struct {
	disk         *zzDisk
	hidesMembers bool
}

func (s zzStorage) InitialState() (pb.HardState, pb.ConfState, error) {
	state := pb.HardState{Term: s.disk.term, Vote: s.disk.vote, Commit: s.disk.commit}
	if s.hidesMembers {
		return state, pb.ConfState{}, nil
	}
	return state, pb.ConfState{Nodes: s.disk.voters()}, nil
}

// AppliedIndex is a method of PeerStorage that some solutions add to Storage.
func (s zzStorage) AppliedIndex() uint64 { return s.disk.applied }

func (s zzStorage) Entries(low, high uint64) (result []pb.Entry, err error) {
	entries, err := s.entries(low, high)
	for _, entry := range entries {
		result = append(result, pb.Entry{Index: entry.index, Term: entry.term, Data: entry.bytes()})
	}
	return result, err
}

func (s zzStorage) Snapshot() (pb.Snapshot, error) {
	last, isReady := s.disk.snapshot()
	if !isReady {
		return pb.Snapshot{}, ErrSnapshotTemporarilyUnavailable
	}
	members := &pb.ConfState{Nodes: s.disk.voters()}
	metadata := &pb.SnapshotMetadata{Index: last.index, Term: last.term, ConfState: members}
	return pb.Snapshot{Data: []byte("snapshot"), Metadata: metadata}, nil
}

// zzConfig lists the members in peers, as the tests of part 2A do, or in the storage, as the
// raftstore does.
func zzConfig(id uint64, disk *zzDisk, usesPeers bool) *Config {
	config := &Config{
		ID: id, ElectionTick: zzElectionTicks, HeartbeatTick: zzHeartbeatTicks,
		Storage: zzStorage{disk, usesPeers}, Applied: disk.applied,
	}
	if usesPeers {
		// Some solutions export this field.
		isPeers := func(name string) bool { return strings.EqualFold(name, "peers") }
		peers := reflect.ValueOf(config).Elem().FieldByNameFunc(isPeers)
		if peers.IsValid() && peers.Type() == reflect.TypeOf(disk.members) {
			*(*[]uint64)(unsafe.Pointer(peers.UnsafeAddr())) = disk.voters()
		}
	}
	return config
}

// zzRole compares names, because a solution with PreVote renumbers the roles.
func zzRole(r *Raft) string {
	switch r.State {
	case StateFollower:
		return "follower"
	case StateCandidate:
		return "candidate"
	case StateLeader:
		return "leader"
	}
	return "precandidate"
}

// zzProgress reads Prs. Some solutions have changed its type, and their progress is unknown.
func zzProgress(r *Raft, nodes int) (match, next []int64) {
	field := reflect.ValueOf(r).Elem().FieldByName("Prs")
	if !field.IsValid() {
		return nil, nil
	}
	peers, isUnchanged := field.Interface().(map[uint64]*Progress)
	if !isUnchanged {
		return nil, nil
	}
	match, next = make([]int64, nodes), make([]int64, nodes)
	for id, progress := range peers {
		if progress != nil && id >= 1 && id <= uint64(nodes) {
			match[id-1], next[id-1] = int64(progress.Match), int64(progress.Next)
		}
	}
	return match, next
}

func zzEntries(entries []pb.Entry) (result []zzEntry) {
	for i := range entries {
		if entry := &entries[i]; entry.Index != 0 { // Many solutions keep a dummy at index 0.
			result = append(result, zzEntry{entry.Index, entry.Term, string(entry.Data)})
		}
	}
	return result
}

func zzLastEntry(snapshot *pb.Snapshot) zzEntry {
	if snapshot == nil || snapshot.Metadata == nil {
		return zzEntry{}
	}
	return zzEntry{index: snapshot.Metadata.Index, term: snapshot.Metadata.Term}
}

var zzKinds = map[pb.MessageType]string{
	pb.MessageType_MsgRequestVote:         "RequestVote",
	pb.MessageType_MsgRequestVoteResponse: "RequestVoteReply",
	pb.MessageType_MsgAppend:              "AppendEntries",
	pb.MessageType_MsgAppendResponse:      "AppendEntriesReply",
	pb.MessageType_MsgHeartbeat:           "Heartbeat",
	pb.MessageType_MsgHeartbeatResponse:   "HeartbeatReply",
	pb.MessageType_MsgSnapshot:            "InstallSnapshot",
}

func zzKind(messageType pb.MessageType) string {
	if kind, ok := zzKinds[messageType]; ok {
		return kind
	}
	name := messageType.String()
	if !strings.Contains(name, "Pre") || !strings.Contains(name, "Vote") {
		return name
	} else if strings.Contains(name, "Resp") {
		return "PreVoteReply"
	}
	return "PreVote"
}

func zzMessages(messages []pb.Message) (result []zzMessage) {
	for i := range messages {
		m := &messages[i]
		wire, err := m.Marshal()
		if err != nil {
			panic(err)
		}
		message := zzMessage{
			kind: zzKind(m.MsgType), to: m.To, term: m.Term, index: m.Index, logTerm: m.LogTerm,
			count: uint64(len(m.Entries)), commit: m.Commit, ok: !m.Reject, wire: wire,
		}
		if m.MsgType == pb.MessageType_MsgSnapshot {
			last := zzLastEntry(m.Snapshot)
			message.index, message.logTerm = last.index, last.term
		}
		result = append(result, message)
	}
	return result
}

func zzDecode(wire []byte) (message pb.Message) {
	if err := message.Unmarshal(wire); err != nil {
		panic(err)
	}
	return message
}

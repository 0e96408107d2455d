package raft

// The binding for etcd's raft 3.7, whose API passes pointers.

import (
	"google.golang.org/protobuf/proto"

	pb "raftarium/pb"
)

func (s zzStorage) InitialState() (*pb.HardState, *pb.ConfState, error) {
	state := s.disk.zzHardState
	hardState := &pb.HardState{Term: &state.term, Vote: &state.vote, Commit: &state.commit}
	return hardState, s.members(), nil
}

func (s zzStorage) members() *pb.ConfState {
	return &pb.ConfState{Voters: s.disk.voters(), AutoLeave: proto.Bool(false)}
}

func (s zzStorage) Entries(low, high, maxBytes uint64) (result []*pb.Entry, err error) {
	entries, err := s.entries(low, high)
	for _, entry := range zzLimit(entries, maxBytes) {
		index, term := entry.index, entry.term
		result = append(result, &pb.Entry{Index: &index, Term: &term, Data: entry.bytes()})
	}
	return result, err
}

func (s zzStorage) Snapshot() (*pb.Snapshot, error) {
	last, isReady := s.disk.snapshot()
	if !isReady {
		return nil, ErrSnapshotTemporarilyUnavailable
	}
	metadata := &pb.SnapshotMetadata{Index: &last.index, Term: &last.term, ConfState: s.members()}
	return &pb.Snapshot{Metadata: metadata}, nil
}

func (n zzRawNode) step(wire []byte) error { return n.node.Step(zzDecode(wire)) }

func zzDecode(wire []byte) *pb.Message {
	message := new(pb.Message)
	if err := proto.Unmarshal(wire, message); err != nil {
		panic(err)
	}
	return message
}

func zzConvertHardState(state *pb.HardState) zzHardState {
	return zzHardState{state.GetTerm(), state.GetVote(), state.GetCommit()}
}

func zzEntries(entries []*pb.Entry) (result []zzEntry) {
	for _, entry := range entries {
		result = append(result, zzEntry{entry.GetIndex(), entry.GetTerm(), string(entry.GetData())})
	}
	return result
}

func zzLastEntry(snapshot *pb.Snapshot) zzEntry {
	return zzEntry{index: snapshot.GetMetadata().GetIndex(), term: snapshot.GetMetadata().GetTerm()}
}

func zzConvert(ready Ready) zzReady {
	result := zzReady{
		hardState: zzConvertHardState(ready.HardState),
		snapshot:  zzLastEntry(ready.Snapshot),
		entries:   zzEntries(ready.Entries),
		committed: zzEntries(ready.CommittedEntries),
	}
	for _, m := range ready.Messages {
		message := zzMessage{
			kind: zzKind(m.GetType()), to: m.GetTo(), term: m.GetTerm(), index: m.GetIndex(),
			logTerm: m.GetLogTerm(), count: uint64(len(m.GetEntries())), commit: m.GetCommit(),
			ok: !m.GetReject(),
		}
		if m.GetType() == pb.MsgSnap {
			last := zzLastEntry(m.GetSnapshot())
			message.index, message.logTerm = last.index, last.term
		}
		message.wire, _ = proto.Marshal(m)
		result.messages = append(result.messages, message)
	}
	return result
}

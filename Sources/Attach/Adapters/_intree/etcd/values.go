package raft

// The binding for etcd's raft 3.4 to 3.6, whose API passes values.

import pb "raftarium/pb"

func (s zzStorage) InitialState() (pb.HardState, pb.ConfState, error) {
	state := pb.HardState{Term: s.disk.term, Vote: s.disk.vote, Commit: s.disk.commit}
	return state, pb.ConfState{Voters: s.disk.voters()}, nil
}

func (s zzStorage) Entries(low, high, maxBytes uint64) (result []pb.Entry, err error) {
	entries, err := s.entries(low, high)
	for _, entry := range zzLimit(entries, maxBytes) {
		result = append(result, pb.Entry{Index: entry.index, Term: entry.term, Data: entry.bytes()})
	}
	return result, err
}

func (s zzStorage) Snapshot() (pb.Snapshot, error) {
	last, isReady := s.disk.snapshot()
	if !isReady {
		return pb.Snapshot{}, ErrSnapshotTemporarilyUnavailable
	}
	members := pb.ConfState{Voters: s.disk.voters()}
	return pb.Snapshot{Metadata: pb.SnapshotMetadata{Index: last.index, Term: last.term, ConfState: members}}, nil
}

func (n zzRawNode) step(wire []byte) error { return n.node.Step(zzDecode(wire)) }

func zzDecode(wire []byte) (message pb.Message) {
	if err := message.Unmarshal(wire); err != nil {
		panic(err)
	}
	return message
}

func zzConvertHardState(state pb.HardState) zzHardState {
	return zzHardState{state.Term, state.Vote, state.Commit}
}

func zzEntries(entries []pb.Entry) (result []zzEntry) {
	for _, entry := range entries {
		result = append(result, zzEntry{entry.Index, entry.Term, string(entry.Data)})
	}
	return result
}

func zzConvert(ready Ready) zzReady {
	result := zzReady{
		hardState: zzConvertHardState(ready.HardState),
		snapshot:  zzEntry{index: ready.Snapshot.Metadata.Index, term: ready.Snapshot.Metadata.Term},
		entries:   zzEntries(ready.Entries),
		committed: zzEntries(ready.CommittedEntries),
	}
	for _, m := range ready.Messages {
		message := zzMessage{
			kind: zzKind(m.Type), to: m.To, term: m.Term, index: m.Index, logTerm: m.LogTerm,
			count: uint64(len(m.Entries)), commit: m.Commit, ok: !m.Reject,
		}
		if m.Type == pb.MsgSnap {
			message.index, message.logTerm = m.Snapshot.Metadata.Index, m.Snapshot.Metadata.Term
		}
		message.wire, _ = m.Marshal()
		result.messages = append(result.messages, message)
	}
	return result
}

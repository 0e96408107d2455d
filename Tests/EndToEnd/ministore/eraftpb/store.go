package eraftpb

// What the store needs in addition to what the raft package needs.

import "example.com/minikv/proto/pkg/wire"

func (e *Entry) Marshal() ([]byte, error) {
	return wire.Writer(nil).Numbers(e.Index, e.Term).Bytes(e.Data), nil
}

func (e *Entry) Unmarshal(data []byte) error {
	r := wire.Reader{Data: data}
	*e = Entry{Index: r.Number(), Term: r.Number(), Data: r.Bytes()}
	return r.End()
}

func (x *Entry) GetTerm() uint64 {
	if x == nil {
		return 0
	}
	return x.Term
}

func (x *HardState) GetTerm() uint64 {
	if x == nil {
		return 0
	}
	return x.Term
}

func (x *HardState) GetVote() uint64 {
	if x == nil {
		return 0
	}
	return x.Vote
}

func (x *HardState) GetCommit() uint64 {
	if x == nil {
		return 0
	}
	return x.Commit
}

func (x *Snapshot) GetMetadata() *SnapshotMetadata {
	if x == nil {
		return nil
	}
	return x.Metadata
}

func (x *SnapshotMetadata) GetIndex() uint64 {
	if x == nil {
		return 0
	}
	return x.Index
}

func (x *SnapshotMetadata) GetTerm() uint64 {
	if x == nil {
		return 0
	}
	return x.Term
}

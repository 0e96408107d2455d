// Package raft_serverpb has the records that a store saves, and the messages between stores.
package raft_serverpb

import (
	"example.com/minikv/eraftpb"
	"example.com/minikv/proto/pkg/metapb"
	"example.com/minikv/proto/pkg/wire"
)

type RaftMessage struct {
	RegionId         uint64
	FromPeer, ToPeer *metapb.Peer
	Message          *eraftpb.Message
}

// Marshal adds a snapshot's data, which the inner message leaves out.
func (m *RaftMessage) Marshal() ([]byte, error) {
	inner, err := m.Message.Marshal()
	w := wire.Writer(nil).Numbers(m.RegionId).Bytes(inner)
	w = w.Numbers(m.FromPeer.Id, m.FromPeer.StoreId, m.ToPeer.Id, m.ToPeer.StoreId)
	if m.Message.MsgType == eraftpb.MessageType_MsgSnapshot {
		w = w.Bytes(m.Message.Snapshot.Data)
	}
	return w, err
}

func (m *RaftMessage) Unmarshal(data []byte) error {
	r := wire.Reader{Data: data}
	m.RegionId, m.Message = r.Number(), new(eraftpb.Message)
	if err := m.Message.Unmarshal(r.Bytes()); err != nil {
		return err
	}
	m.FromPeer, m.ToPeer = readPeer(&r), readPeer(&r)
	if m.Message.MsgType == eraftpb.MessageType_MsgSnapshot {
		m.Message.Snapshot.Data = r.Bytes()
	}
	return r.End()
}

func readPeer(r *wire.Reader) *metapb.Peer {
	return &metapb.Peer{Id: r.Number(), StoreId: r.Number()}
}

type RaftLocalState struct {
	HardState           *eraftpb.HardState
	LastIndex, LastTerm uint64
}

func (s *RaftLocalState) Marshal() ([]byte, error) {
	hard := s.HardState
	return wire.Writer(nil).Numbers(hard.Term, hard.Vote, hard.Commit, s.LastIndex, s.LastTerm), nil
}

func (s *RaftLocalState) Unmarshal(data []byte) error {
	r := wire.Reader{Data: data}
	s.HardState = &eraftpb.HardState{Term: r.Number(), Vote: r.Number(), Commit: r.Number()}
	s.LastIndex, s.LastTerm = r.Number(), r.Number()
	return r.End()
}

type RaftTruncatedState struct{ Index, Term uint64 }

func (s *RaftTruncatedState) GetIndex() uint64 { return s.Index }
func (s *RaftTruncatedState) GetTerm() uint64  { return s.Term }

type RaftApplyState struct {
	AppliedIndex   uint64
	TruncatedState *RaftTruncatedState
}

func (s *RaftApplyState) Marshal() ([]byte, error) {
	truncated := s.TruncatedState
	return wire.Writer(nil).Numbers(s.AppliedIndex, truncated.Index, truncated.Term), nil
}

func (s *RaftApplyState) Unmarshal(data []byte) error {
	r := wire.Reader{Data: data}
	s.AppliedIndex = r.Number()
	s.TruncatedState = &RaftTruncatedState{Index: r.Number(), Term: r.Number()}
	return r.End()
}

type PeerState int32

const (
	PeerState_Normal PeerState = iota
	PeerState_Tombstone
)

type RegionLocalState struct {
	State  PeerState
	Region *metapb.Region
}

func (s *RegionLocalState) Marshal() ([]byte, error) {
	return writeRegion(wire.Writer(nil).Numbers(uint64(s.State)), s.Region), nil
}

func (s *RegionLocalState) Unmarshal(data []byte) error {
	r := wire.Reader{Data: data}
	s.State, s.Region = PeerState(r.Number()), readRegion(&r)
	return r.End()
}

// RaftSnapshotData travels in a snapshot's message. The keys and values travel in a file.
type RaftSnapshotData struct{ Region *metapb.Region }

func (d *RaftSnapshotData) Marshal() ([]byte, error) { return writeRegion(nil, d.Region), nil }

func (d *RaftSnapshotData) Unmarshal(data []byte) error {
	r := wire.Reader{Data: data}
	d.Region = readRegion(&r)
	return r.End()
}

func writeRegion(w wire.Writer, region *metapb.Region) wire.Writer {
	w = w.Numbers(region.Id, region.RegionEpoch.ConfVer, region.RegionEpoch.Version)
	for _, peer := range region.Peers {
		w = w.Numbers(peer.Id, peer.StoreId)
	}
	return w
}

func readRegion(r *wire.Reader) *metapb.Region {
	region := &metapb.Region{Id: r.Number()}
	region.RegionEpoch = &metapb.RegionEpoch{ConfVer: r.Number(), Version: r.Number()}
	for len(r.Data) > 0 {
		region.Peers = append(region.Peers, readPeer(r))
	}
	return region
}

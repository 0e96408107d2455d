package raftstore

import (
	"example.com/minikv/eraftpb"
	"example.com/minikv/kv/raftstore/message"
	"example.com/minikv/proto/pkg/metapb"
	rspb "example.com/minikv/proto/pkg/raft_serverpb"
	"example.com/minikv/raft"
)

// A proposal waits for the entry with its index and term.
type proposal struct {
	index, term uint64
	cb          *message.Callback
}

// A peer is one store's replica of a region.
type peer struct {
	RaftGroup   *raft.RawNode
	Meta        *metapb.Peer
	regionId    uint64
	peerStorage *PeerStorage
	proposals   []*proposal
	stopped     bool
}

func newPeer(ctx *GlobalContext, region *metapb.Region) *peer {
	storage := NewPeerStorage(ctx.engine, region, ctx.regionTaskSender)
	p := &peer{regionId: region.Id, peerStorage: storage}
	for _, member := range region.Peers {
		if member.StoreId == ctx.store.Id {
			p.Meta = member
		}
	}
	var err error
	p.RaftGroup, err = raft.NewRawNode(&raft.Config{
		ID: p.Meta.Id, Applied: storage.applyState.AppliedIndex, Storage: storage,
		ElectionTick: ctx.cfg.RaftElectionTimeoutTicks, HeartbeatTick: ctx.cfg.RaftHeartbeatTicks,
	})
	must(err)
	return p
}

func (p *peer) Term() uint64           { return p.RaftGroup.Raft.Term }
func (p *peer) IsLeader() bool         { return p.RaftGroup.Raft.State == raft.StateLeader }
func (p *peer) Region() *metapb.Region { return p.peerStorage.region }

// Send ignores errors, because Raft sends again what is lost.
func (p *peer) Send(transport Transport, messages []eraftpb.Message) {
	for i := range messages {
		for _, to := range p.Region().Peers {
			if m := &messages[i]; to.Id == m.To {
				_ = transport.Send(&rspb.RaftMessage{RegionId: p.regionId, FromPeer: p.Meta, ToPeer: to, Message: m})
			}
		}
	}
}

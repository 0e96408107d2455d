// Package raftstore is a small replicated store with the names of TinyKV's lab, for testing
// `raftarium attach`. The tests copy this tree over a copy of minikv. It has no workers of its own,
// and no badger: the adapter supplies both.
//
// What a student would write is in peer_storage.go and peer_msg_handler.go.
package raftstore

import (
	"example.com/minikv/eraftpb"
	"example.com/minikv/kv/config"
	"example.com/minikv/kv/raftstore/message"
	"example.com/minikv/kv/raftstore/meta"
	"example.com/minikv/kv/raftstore/snap"
	"example.com/minikv/kv/util/engine_util"
	"example.com/minikv/kv/util/worker"
	"example.com/minikv/proto/pkg/metapb"
	rspb "example.com/minikv/proto/pkg/raft_serverpb"
)

type Transport interface {
	Send(*rspb.RaftMessage) error
}

// With one region per store, there is nothing to route and nothing to look up.
type router struct{ peerSender, storeSender chan message.Msg }
type storeMeta struct{}

func (*router) register(*peer) {}
func newStoreMeta() *storeMeta { return &storeMeta{} }

type GlobalContext struct {
	cfg       *config.Config
	engine    *engine_util.Engines
	store     *metapb.Store
	storeMeta *storeMeta
	snapMgr   *snap.SnapManager
	router    *router
	trans     Transport

	regionTaskSender, raftLogGCTaskSender     chan<- worker.Task
	schedulerTaskSender, splitCheckTaskSender chan<- worker.Task
	tickDriverSender                          chan uint64
}

type Raftstore struct {
	ctx    *GlobalContext
	router *router
}

// loadPeers makes a peer for each RegionLocalState on the disk.
func (s *Raftstore) loadPeers() (peers []*peer, err error) {
	txn := s.ctx.engine.Kv.NewTransaction(false)
	defer txn.Discard()
	engine_util.ForEach(txn, meta.RegionStatePrefix, func(_, value []byte) {
		var state rspb.RegionLocalState
		must(state.Unmarshal(value))
		peers = append(peers, newPeer(s.ctx, state.Region))
	})
	return peers, nil
}

func BootstrapStore(_ *engine_util.Engines, clusterID, storeID uint64) error { return nil }
func ClearPrepareBootstrapState(*engine_util.Engines) error                  { return nil }

// PrepareBootstrapCluster writes a region's first records. Like the lab, it leaves LastTerm at 0.
func PrepareBootstrapCluster(engines *engine_util.Engines, region *metapb.Region) error {
	const index, term = meta.RaftInitLogIndex, meta.RaftInitLogTerm
	var kvWB, raftWB engine_util.WriteBatch
	meta.WriteRegionState(&kvWB, region, rspb.PeerState_Normal)
	kvWB.SetMeta(meta.ApplyStateKey(region.Id), applyStateAt(index, term))
	kvWB.MustWriteToDB(engines.Kv)
	hardState := &eraftpb.HardState{Term: term, Commit: index}
	raftWB.SetMeta(meta.RaftStateKey(region.Id), &rspb.RaftLocalState{HardState: hardState, LastIndex: index})
	raftWB.MustWriteToDB(engines.Raft)
	return nil
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}

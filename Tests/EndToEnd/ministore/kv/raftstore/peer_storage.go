package raftstore

import (
	"example.com/minikv/eraftpb"
	"example.com/minikv/kv/raftstore/meta"
	"example.com/minikv/kv/raftstore/runner"
	"example.com/minikv/kv/util/engine_util"
	"example.com/minikv/kv/util/worker"
	"example.com/minikv/proto/pkg/metapb"
	rspb "example.com/minikv/proto/pkg/raft_serverpb"
	"example.com/minikv/raft"
	"github.com/Connor1996/badger/y"
)

// PeerStorage keeps a peer's log and state in the two engines.
type PeerStorage struct {
	Engines     *engine_util.Engines
	region      *metapb.Region
	raftState   *rspb.RaftLocalState
	applyState  *rspb.RaftApplyState
	regionSched chan<- worker.Task
	generated   chan *eraftpb.Snapshot // nil unless a snapshot has been ordered
}

type ApplySnapResult struct{ Region *metapb.Region }

func NewPeerStorage(engines *engine_util.Engines, region *metapb.Region, tasks chan<- worker.Task) *PeerStorage {
	raftState, err := meta.GetRaftLocalState(engines.Raft, region.Id)
	must(err)
	applyState, err := meta.GetApplyState(engines.Kv, region.Id)
	must(err)
	y.AssertTruef(applyState.AppliedIndex <= raftState.LastIndex, "entry %d is applied, but the log ends at %d",
		applyState.AppliedIndex, raftState.LastIndex)
	return &PeerStorage{
		Engines: engines, region: region, raftState: raftState, applyState: applyState, regionSched: tasks,
	}
}

// applyStateAt is the state of a peer that has nothing but a snapshot.
func applyStateAt(index, term uint64) *rspb.RaftApplyState {
	truncated := &rspb.RaftTruncatedState{Index: index, Term: term}
	return &rspb.RaftApplyState{AppliedIndex: index, TruncatedState: truncated}
}

func (ps *PeerStorage) InitialState() (hardState eraftpb.HardState, members eraftpb.ConfState, err error) {
	for _, member := range ps.region.Peers {
		members.Nodes = append(members.Nodes, member.Id)
	}
	return *ps.raftState.HardState, members, nil
}

func (ps *PeerStorage) truncatedIndex() uint64      { return ps.applyState.TruncatedState.Index }
func (ps *PeerStorage) FirstIndex() (uint64, error) { return ps.truncatedIndex() + 1, nil }
func (ps *PeerStorage) LastIndex() (uint64, error)  { return ps.raftState.LastIndex, nil }

func (ps *PeerStorage) Term(index uint64) (uint64, error) {
	if index == ps.truncatedIndex() {
		return ps.applyState.TruncatedState.Term, nil
	} else if index == ps.raftState.LastIndex {
		return ps.raftState.LastTerm, nil
	}
	entries, err := ps.Entries(index, index+1)
	if err != nil {
		return 0, err
	}
	return entries[0].Term, nil
}

func (ps *PeerStorage) Entries(low, high uint64) (entries []eraftpb.Entry, err error) {
	if low <= ps.truncatedIndex() {
		return nil, raft.ErrCompacted
	}
	for index := low; index < high; index++ {
		entry, err := meta.GetRaftEntry(ps.Engines.Raft, ps.region.Id, index)
		if err != nil || index > ps.raftState.LastIndex {
			return nil, raft.ErrUnavailable
		}
		entries = append(entries, *entry)
	}
	return entries, nil
}

// Snapshot orders a snapshot from the region worker, and returns it in a later call.
func (ps *PeerStorage) Snapshot() (eraftpb.Snapshot, error) {
	select {
	case snapshot := <-ps.generated:
		ps.generated = nil
		if snapshot != nil && snapshot.Metadata.Index >= ps.truncatedIndex() {
			return *snapshot, nil
		}
	default:
	}
	if ps.generated == nil {
		ps.generated = make(chan *eraftpb.Snapshot, 1)
		ps.regionSched <- &runner.RegionTaskGen{RegionId: ps.region.Id, Notifier: ps.generated}
	}
	return eraftpb.Snapshot{}, raft.ErrSnapshotTemporarilyUnavailable
}

// clearMeta deletes all of the region's records, but not its data.
func (ps *PeerStorage) clearMeta(kvWB, raftWB *engine_util.WriteBatch) {
	kvWB.DeleteMeta(meta.RegionStateKey(ps.region.Id))
	kvWB.DeleteMeta(meta.ApplyStateKey(ps.region.Id))
	raftWB.DeleteMeta(meta.RaftStateKey(ps.region.Id))
	raftWB.DeletePrefix(ps.Engines.Raft, meta.RaftLogPrefix(ps.region.Id))
}

// Append makes the entries the end of the log.
func (ps *PeerStorage) Append(entries []eraftpb.Entry, raftWB *engine_util.WriteBatch) error {
	if len(entries) == 0 {
		return nil
	}
	for i := range entries {
		raftWB.SetMeta(meta.RaftLogKey(ps.region.Id, entries[i].Index), &entries[i])
	}
	last := entries[len(entries)-1]
	for index := last.Index + 1; index <= ps.raftState.LastIndex; index++ {
		raftWB.DeleteMeta(meta.RaftLogKey(ps.region.Id, index))
	}
	ps.raftState.LastIndex, ps.raftState.LastTerm = last.Index, last.Term
	return nil
}

// ApplySnapshot replaces the data at once, and the records when the batches are written.
func (ps *PeerStorage) ApplySnapshot(snapshot *eraftpb.Snapshot, kvWB, raftWB *engine_util.WriteBatch) (*ApplySnapResult, error) {
	var data rspb.RaftSnapshotData
	if err := data.Unmarshal(snapshot.Data); err != nil {
		return nil, err
	}
	ps.clearMeta(kvWB, raftWB)
	index, term := snapshot.Metadata.Index, snapshot.Metadata.Term
	ps.region, ps.applyState = data.Region, applyStateAt(index, term)
	ps.raftState.LastIndex, ps.raftState.LastTerm = index, term
	kvWB.SetMeta(meta.ApplyStateKey(ps.region.Id), ps.applyState)
	meta.WriteRegionState(kvWB, ps.region, rspb.PeerState_Normal)
	done := make(chan bool, 1)
	ps.regionSched <- &runner.RegionTaskApply{RegionId: ps.region.Id, Notifier: done, SnapMeta: snapshot.Metadata}
	<-done
	return &ApplySnapResult{Region: ps.region}, nil
}

// SaveReadyState writes the entries and the HardState in one batch.
func (ps *PeerStorage) SaveReadyState(ready *raft.Ready) (result *ApplySnapResult, err error) {
	kvWB, raftWB := new(engine_util.WriteBatch), new(engine_util.WriteBatch)
	if ready.Snapshot.Metadata != nil {
		if result, err = ps.ApplySnapshot(&ready.Snapshot, kvWB, raftWB); err != nil {
			return nil, err
		}
	}
	if err = ps.Append(ready.Entries, raftWB); err != nil {
		return nil, err
	}
	if result != nil || len(ready.Entries) > 0 || ready.HardState != *ps.raftState.HardState {
		*ps.raftState.HardState = ready.HardState
		raftWB.SetMeta(meta.RaftStateKey(ps.region.Id), ps.raftState)
	}
	raftWB.MustWriteToDB(ps.Engines.Raft)
	kvWB.MustWriteToDB(ps.Engines.Kv)
	return result, nil
}

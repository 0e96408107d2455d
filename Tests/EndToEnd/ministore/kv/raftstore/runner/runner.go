// Package runner does the tasks of the region worker and of the log GC worker.
package runner

import (
	"example.com/minikv/eraftpb"
	"example.com/minikv/kv/raftstore/meta"
	"example.com/minikv/kv/raftstore/snap"
	"example.com/minikv/kv/util/engine_util"
	"example.com/minikv/kv/util/worker"
	rspb "example.com/minikv/proto/pkg/raft_serverpb"
	"github.com/Connor1996/badger"
)

// RegionTaskGen asks for a snapshot. The answer is nil if none can be made.
type RegionTaskGen struct {
	RegionId uint64
	Notifier chan<- *eraftpb.Snapshot
}

// RegionTaskApply asks to replace a region's data with that of a snapshot.
type RegionTaskApply struct {
	RegionId uint64
	Notifier chan<- bool
	SnapMeta *eraftpb.SnapshotMetadata
}

// RegionTaskDestroy is for regions that split or move, which ours never do.
type RegionTaskDestroy struct{}

type regionTaskHandler struct {
	engines *engine_util.Engines
	files   *snap.SnapManager
}

func NewRegionTaskHandler(engines *engine_util.Engines, files *snap.SnapManager) *regionTaskHandler {
	return &regionTaskHandler{engines, files}
}

func (h *regionTaskHandler) Handle(task worker.Task) {
	switch task := task.(type) {
	case *RegionTaskGen:
		task.Notifier <- h.generate(task.RegionId)
	case *RegionTaskApply:
		key := snap.SnapKey{RegionID: task.RegionId, Term: task.SnapMeta.Term, Index: task.SnapMeta.Index}
		if err := h.files.Apply(key, h.engines.Kv); err != nil {
			panic(err)
		}
		task.Notifier <- true
	}
}

// generate trusts that the data and AppliedIndex, read in one transaction, belong together.
func (h *regionTaskHandler) generate(region uint64) *eraftpb.Snapshot {
	txn := h.engines.Kv.NewTransaction(false)
	defer txn.Discard()
	var applyState rspb.RaftApplyState
	var regionState rspb.RegionLocalState
	if engine_util.GetMetaFromTxn(txn, meta.ApplyStateKey(region), &applyState) != nil ||
		engine_util.GetMetaFromTxn(txn, meta.RegionStateKey(region), &regionState) != nil {
		return nil
	}
	key := snap.SnapKey{RegionID: region, Term: applyState.TruncatedState.Term, Index: applyState.AppliedIndex}
	if key.Index != applyState.TruncatedState.Index {
		entry, err := meta.GetRaftEntry(h.engines.Raft, region, key.Index)
		if err != nil {
			return nil
		}
		key.Term = entry.Term
	}
	if h.files.Build(key, txn) != nil {
		return nil
	}
	data, _ := (&rspb.RaftSnapshotData{Region: regionState.Region}).Marshal()
	return &eraftpb.Snapshot{Data: data, Metadata: &eraftpb.SnapshotMetadata{Index: key.Index, Term: key.Term}}
}

// RaftLogGCTask asks to delete the entries from StartIdx up to, but not including, EndIdx.
type RaftLogGCTask struct {
	RaftEngine                 *badger.DB
	RegionID, StartIdx, EndIdx uint64
}

type raftLogGCTaskHandler struct{}

func NewRaftLogGCTaskHandler() *raftLogGCTaskHandler { return &raftLogGCTaskHandler{} }

func (*raftLogGCTaskHandler) Handle(work worker.Task) {
	task := work.(*RaftLogGCTask)
	var batch engine_util.WriteBatch
	for index := task.StartIdx; index < task.EndIdx; index++ {
		batch.DeleteMeta(meta.RaftLogKey(task.RegionID, index))
	}
	batch.MustWriteToDB(task.RaftEngine)
}

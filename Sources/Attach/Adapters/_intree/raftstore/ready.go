package raftstore

// A store can save and apply only what a Ready contains. The adapter tracks each Ready, so that a
// bug in package raft is not blamed on the store.

import (
	"fmt"

	zzraft "raftarium/library"
	zzprotocol "raftarium/shared/protocol"
)

// zzHanded is what the disk would hold if every Ready had been saved and applied.
type zzHanded struct {
	zzprotocol.Handed
	applied  uint64
	advanced uint64            // RaftLog.applied after the last batch
	terms    map[uint64]uint64 // of the committed entries, by index
}

func init() { zzraft.ZZOnReady = func(ready zzraft.Ready) { zzCurrent.takeReady(ready) } }

func (d *zzDisk) handed() zzHanded {
	hard, last := d.local.HardState, d.local.LastIndex
	return zzHanded{applied: d.apply.AppliedIndex, terms: map[uint64]uint64{}, Handed: zzprotocol.Handed{
		Term: hard.GetTerm(), Vote: hard.GetVote(), Last: last, LastTerm: d.term(last),
	}}
}

func (n *zzNode) takeReady(ready zzraft.Ready) {
	h, truncated := &n.handed, n.disk.apply.TruncatedState.GetIndex()
	refuse := func(field string, index uint64, reason string, limit uint64) {
		n.fail("invalid", fmt.Sprintf("Ready.%s has index %d, but %s %d", field, index, reason, limit), nil)
	}
	if hard := ready.HardState; hard.Term != 0 {
		h.Term, h.Vote = hard.Term, hard.Vote
	}
	if snapshot := ready.Snapshot.Metadata; snapshot != nil && snapshot.Index != 0 {
		if snapshot.Index < h.applied {
			refuse("Snapshot", snapshot.Index, "the node has applied entries up to index", h.applied)
		}
		h.Last, h.LastTerm, h.applied, truncated = snapshot.Index, snapshot.Term, snapshot.Index, snapshot.Index
		n.report.Snapshot = true
	}
	for _, entry := range ready.Entries {
		if entry.Index > h.Last+1 {
			refuse("Entries", entry.Index, "the saved log ends at index", h.Last)
		} else if entry.Index > truncated {
			h.Last, h.LastTerm = entry.Index, entry.Term
			n.report.Entries = append(n.report.Entries, entry.Index, entry.Term)
		}
	}
	for _, entry := range ready.CommittedEntries {
		switch {
		case entry.Index > h.Last:
			refuse("CommittedEntries", entry.Index, "the saved log ends at index", h.Last)
		case entry.Index > h.applied+1, entry.Index != 0 && entry.Index <= h.advanced:
			refuse("CommittedEntries", entry.Index, "the next index to apply is", h.applied+1)
		case entry.Index > h.applied:
			h.applied, h.terms[entry.Index] = entry.Index, entry.Term
		}
	}
}

// checkRestoredLog finds a raft package that takes uncommitted entries for applied after a restart.
func (n *zzNode) checkRestoredLog() {
	if !n.isStrict || len(n.answer.Problems) > 0 {
		return
	}
	state, _, applied := zzraft.ZZStatus(n.peer.RaftGroup, n.count)
	if applied > n.applied && int64(applied) > state.Commit.Value {
		n.fail("invalid", fmt.Sprintf("Ready.CommittedEntries will skip index %d, because RaftLog.applied "+
			"is %d after the restart, although Config.Applied is %d", n.applied+1, applied, n.applied), nil)
	}
}

package raft

// The host runs a node of a library like TinyKV's or etcd's raft: it provides the disk and handles
// each Ready. This file and a binding are laid into the user's package, both in the adapter and in
// the test that --test writes. Their names start with zz, so that they collide with nothing there.

import (
	"fmt"
	"reflect"
	"sort"
	"strconv"
)

const zzElectionTicks, zzHeartbeatTicks = 10, 2

// zzEntry is a log entry. Its command is 0 for a no-op.
type zzEntry struct {
	index, term uint64
	data        string
}

func (e zzEntry) command() int64 {
	command, _ := strconv.ParseInt(e.data, 10, 64)
	return command
}

func (e zzEntry) bytes() []byte {
	if e.data == "" {
		return nil
	}
	return []byte(e.data)
}

// zzMessage is a message in flight. The receiver gets wire, which the other fields describe.
type zzMessage struct {
	kind                        string
	from, to                    uint64
	term, index, logTerm, count uint64
	commit                      uint64
	ok                          bool
	wire                        []byte
}

type zzHardState struct{ term, vote, commit uint64 }

// zzReady is a Ready, and also the sum of all that one step has caused.
type zzReady struct {
	hardState          zzHardState
	snapshot           zzEntry // its last entry, or zero
	entries, committed []zzEntry
	messages           []zzMessage
}

// zzRaft is the library's node. A binding implements it and provides zzNewRaft.
type zzRaft interface {
	tick()
	step(wire []byte) error
	propose(data []byte) error
	hasReady() bool
	ready() (ready zzReady, advance func())
	status() (role string, state zzHardState)
	termInMemory(index uint64) uint64 // 0 if unknown
	// progress returns a leader's matchIndex and nextIndex for each node, or nil if they are unknown.
	progress(nodes int) (match, next []int64)
}

// zzOptions are the settings of the cluster, most of them for etcd. Zero stands for the default.
type zzOptions struct {
	maxInflight, maxMessageBytes int
	preVote, checkQuorum         bool
	strict                       bool // adds the checks that older recordings lack
}

// zzDisk is what survives a crash.
type zzDisk struct {
	zzHardState
	members []uint64
	base    zzEntry // the last compacted entry
	log     []zzEntry
	applied uint64

	snapshotRequests int // in the current step
	isSnapshotReady  bool

	// The index of a snapshot that has arrived in the current step.
	received uint64
	// The log that the latest snapshot replaced.
	erased []zzEntry
}

func zzNewDisk(nodes int, base uint64) *zzDisk {
	disk := &zzDisk{base: zzEntry{index: base, term: base}, applied: base}
	disk.term, disk.commit = base, base
	for id := 1; id <= nodes; id++ {
		disk.members = append(disk.members, uint64(id))
	}
	return disk
}

func (d *zzDisk) lastIndex() uint64 { return d.base.index + uint64(len(d.log)) }

// entry returns the entry at an index from base.index to lastIndex.
func (d *zzDisk) entry(index uint64) zzEntry {
	if index == d.base.index {
		return d.base
	}
	return d.log[index-d.base.index-1]
}

// snapshot is ready only in a later step, or after busy waiting, because a store creates it in the
// background. Within a step, all followers get the same answer, whatever order they come in.
func (d *zzDisk) snapshot() (last zzEntry, isReady bool) {
	d.snapshotRequests++
	return d.entry(d.applied), d.isSnapshotReady || d.snapshotRequests > 2*len(d.members)
}

func (d *zzDisk) endStep() {
	if d.snapshotRequests > 0 {
		d.snapshotRequests, d.isSnapshotReady = 0, !d.isSnapshotReady
	}
}

func (d *zzDisk) voters() []uint64 { return append([]uint64(nil), d.members...) }

func (d *zzDisk) save(ready zzReady) error {
	if ready.snapshot.index != 0 {
		d.erased = d.log
		d.base, d.log, d.applied = ready.snapshot, nil, ready.snapshot.index
	}
	for _, entry := range ready.entries {
		if entry.index > d.lastIndex()+1 {
			return fmt.Errorf("Ready.Entries has index %d, but the saved log ends at index %d",
				entry.index, d.lastIndex())
		}
		if entry.index > d.base.index {
			d.log = append(d.log[:entry.index-d.base.index-1], entry)
		}
	}
	if ready.hardState != (zzHardState{}) {
		d.zzHardState = ready.hardState
	}
	for _, entry := range ready.committed {
		if entry.index > d.applied && entry.index <= d.lastIndex() {
			d.applied = entry.index
		}
	}
	if d.applied > d.lastIndex() { // The node has deleted applied entries.
		d.applied = d.lastIndex()
	}
	return nil
}

func (d *zzDisk) compact() {
	if d.applied > d.base.index+zzEntriesKept {
		base := d.entry(d.applied - zzEntriesKept)
		d.base, d.log = base, d.log[base.index-d.base.index:]
	}
}

// A binding declares zzStorage, the library's view of a disk, and adds the methods that differ.

func (s zzStorage) FirstIndex() (uint64, error) { return s.disk.base.index + 1, nil }
func (s zzStorage) LastIndex() (uint64, error)  { return s.disk.lastIndex(), nil }

func (s zzStorage) Term(index uint64) (uint64, error) {
	if index < s.disk.base.index {
		return 0, ErrCompacted
	} else if index > s.disk.lastIndex() {
		return 0, ErrUnavailable
	}
	return s.disk.entry(index).term, nil
}

func (s zzStorage) entries(low, high uint64) ([]zzEntry, error) {
	if low <= s.disk.base.index {
		return nil, ErrCompacted
	} else if low > high || high > s.disk.lastIndex()+1 {
		return nil, ErrUnavailable
	}
	return s.disk.log[low-s.disk.base.index-1 : high-s.disk.base.index-1], nil
}

// zzNode is a server. Its raft is nil while it is down.
type zzNode struct {
	id            uint64
	raft          zzRaft
	disk          *zzDisk
	snapshotEvery uint64
	options       zzOptions
	hasSent       bool
}

func (n *zzNode) start() {
	n.disk.snapshotRequests, n.disk.isSnapshotReady = 0, false
	n.raft = zzNewRaft(n.id, n.disk, n.options)
}

// propose does nothing unless the node is the leader, like the servers that use these libraries.
func (n *zzNode) propose(command int64) error {
	if role, _ := n.raft.status(); role != "leader" {
		return nil
	}
	return n.raft.propose([]byte(strconv.FormatInt(command, 10)))
}

// handleReady saves, applies, and advances until the node has nothing more to do. TinyKV compacts
// only between Ready and Advance, and solutions rely on that.
func (n *zzNode) handleReady(mustCompact bool) (sum zzReady, err error) {
	applied := n.disk.applied
	var previous []zzMessage
	for round := 0; round < 4 && (mustCompact || n.raft.hasReady()); round++ {
		ready, advance := n.raft.ready()
		if n.options.strict && len(previous) >= zzUnsentLimit && reflect.DeepEqual(previous, ready.messages) {
			return zzReady{}, fmt.Errorf("Ready.Messages has the same %d messages again after Advance. "+
				"Clear Raft.msgs in Ready or Advance", len(previous))
		}
		previous = ready.messages
		if err := n.disk.save(ready); err != nil {
			return sum, err
		}
		isDue := n.snapshotEvery > 0 && n.disk.applied >= n.disk.base.index+zzEntriesKept+n.snapshotEvery
		if mustCompact || isDue && len(ready.committed) > 0 {
			n.disk.compact()
			mustCompact = false
		}
		advance()
		if ready.snapshot.index != 0 {
			sum.snapshot = ready.snapshot
		}
		sum.committed = append(sum.committed, ready.committed...)
		for _, message := range ready.messages {
			message.from = n.id
			if message.to >= 1 && message.to <= uint64(len(n.disk.members)) {
				sum.messages, n.hasSent = append(sum.messages, message), true
			}
		}
	}
	n.disk.endStep()
	if err := n.checkSnapshotSaved(); err != nil {
		return sum, err
	}
	if n.options.strict {
		if err := n.checkNothingWithheld(sum.snapshot.index); err != nil {
			return sum, err
		}
	}
	// Ranging over a map of peers gives any order.
	sort.SliceStable(sum.messages, func(i, j int) bool { return sum.messages[i].to < sum.messages[j].to })
	for _, message := range sum.messages {
		if message.kind == "AppendEntriesReply" && message.ok {
			return sum, n.checkSaved(applied)
		}
	}
	return sum, nil
}

// zzUnsentLimit is more messages than a solution holds back or repeats on purpose.
const zzUnsentLimit = 20

// checkNothingWithheld finds what is only in memory: messages, or the entries after a new snapshot.
func (n *zzNode) checkNothingWithheld(snapshot uint64) error {
	queue, hasQueue := n.raft.(interface{ unsent() int })
	if hasQueue && queue.unsent() >= zzUnsentLimit && !n.raft.hasReady() && !n.hasSent {
		return fmt.Errorf("HasReady returns false, although %d messages wait to be sent", queue.unsent())
	}
	for i := 0; snapshot != 0 && i+1 < len(n.disk.erased); i++ {
		if entry := n.disk.erased[i]; entry.index == snapshot && entry.term == n.disk.base.term {
			return n.checkSaved(snapshot)
		}
	}
	return nil
}

// checkSaved compares the log in memory with the saved one after an index. The rules are checked on
// the saved log, so a difference would otherwise show later, as the violation of some other rule.
func (n *zzNode) checkSaved(after uint64) error {
	if after < n.disk.base.index {
		after = n.disk.base.index
	}
	for index := after + 1; index <= n.disk.lastIndex()+1; index++ {
		term := n.raft.termInMemory(index)
		if term == 0 || index <= n.disk.lastIndex() && term == n.disk.entry(index).term {
			continue
		}
		for _, entry := range n.disk.erased {
			if entry.index == index && entry.term == term {
				return fmt.Errorf("it has acknowledged entry %d of term %d, but saving Ready.Snapshot "+
					"erased that entry from the disk, and Ready.Entries didn't have it again", index, term)
			}
		}
		return fmt.Errorf("it acknowledges entries, and RaftLog.Term(%d) is %d, but that entry was never in Ready.Entries",
			index, term)
	}
	return nil
}

// checkSnapshotSaved finds a snapshot that the node has installed only in its memory.
func (n *zzNode) checkSnapshotSaved() error {
	received := n.disk.received
	n.disk.received = 0
	if received <= n.disk.lastIndex() {
		return nil
	}
	if _, state := n.raft.status(); state.commit == received {
		return fmt.Errorf("it accepts a snapshot that ends at index %d, but no Ready has it in Snapshot, "+
			"so the saved log still ends at index %d", received, n.disk.lastIndex())
	}
	return nil
}

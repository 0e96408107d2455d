package raft

import (
	"fmt"
	"sync/atomic"
	"testing"
)

// zzState is a copy of a node's state.
type zzState struct {
	zzDisk
	role  string
	match []int64 // for a leader, its matchIndex for each node
}

// termAt returns 0 for an entry that is compacted or missing.
func (s *zzState) termAt(index uint64) uint64 {
	if index <= s.base.index || index > s.lastIndex() {
		return 0
	}
	return s.entry(index).term
}

func (s *zzState) holds(entry zzEntry) bool {
	return entry.index <= s.base.index || s.termAt(entry.index) == entry.term
}

// zzStep is what one tick, proposal, restart, or batch of messages did to a node.
type zzStep struct {
	zzReady
	node          uint64
	before, after zzState
	received      []zzFlight
	isRestart     bool
}

// answers returns the request of this kind if it alone caused the step, and whether it was accepted.
func (s *zzStep) answers(kind string) (request *zzMessage, ok bool) {
	if len(s.received) != 1 || s.received[0].kind != kind {
		return nil, false
	}
	for _, m := range s.messages {
		ok = ok || m.kind == kind+"Reply" && m.to == s.received[0].from && m.ok
	}
	return &s.received[0].zzMessage, ok
}

type zzFlight struct {
	zzMessage
	dueAt       int
	requestTerm uint64 // For a reply: the term of the request, or else its own.
}

type zzCommitted struct {
	zzEntry
	inTerm uint64
}

type zzCluster struct {
	t         *testing.T
	setup     zzSetup
	ids       []uint64
	nodes     map[uint64]*zzNode
	states    map[uint64]*zzState
	isCut     map[[2]uint64]bool
	steps     []*zzStep
	lines     []string
	stepCount *int64

	network []*zzFlight // oldest first

	// The leader of each term and the entry at each committed index, before the current step.
	leaders   map[uint64]uint64
	committed map[uint64]zzCommitted

	ticks, sent int
	proposals   int64
}

func zzNewCluster(t *testing.T, setup zzSetup, stepCount *int64) *zzCluster {
	c := &zzCluster{
		t: t, setup: setup, stepCount: stepCount, ids: zzNewDisk(setup.nodes, 0).members,
		nodes: map[uint64]*zzNode{}, states: map[uint64]*zzState{}, isCut: map[[2]uint64]bool{},
		leaders: map[uint64]uint64{}, committed: map[uint64]zzCommitted{},
	}
	for _, id := range c.ids {
		disk := zzNewDisk(setup.nodes, setup.base)
		c.nodes[id] = &zzNode{id: id, disk: disk, snapshotEvery: setup.snapshotEvery, options: setup.options}
		c.states[id] = &zzState{zzDisk: *disk}
	}
	for _, id := range c.ids {
		c.perform(&zzStep{node: id}, "starts", c.nodes[id].start)
	}
	return c
}

// perform runs one step of a node, sends its messages, and checks the rule.
func (c *zzCluster) perform(step *zzStep, label string, action func()) {
	atomic.AddInt64(c.stepCount, 1)
	defer func() {
		if value := recover(); value != nil {
			c.failf("n%d %s and panics: %v\n%s", step.node, label, value, zzStacks(false))
		}
	}()
	node := c.nodes[step.node]
	action()
	ready, err := node.handleReady(label == "compacts")
	if err != nil {
		c.failf("n%d %s: %v", step.node, label, err)
	}
	step.zzReady, step.before, step.after = ready, *c.states[step.node], zzState{zzDisk: *node.disk}
	after := &step.after
	after.log = append([]zzEntry(nil), after.log...)
	after.role, after.zzHardState = node.raft.status()
	if after.role == "leader" {
		after.match, _ = node.raft.progress(len(c.ids))
	}
	c.states[step.node] = after
	if label != "ticks" || len(step.messages) > 0 {
		c.describe(step, label)
	}
	for _, message := range step.messages {
		flight := &zzFlight{zzMessage: message, requestTerm: message.term}
		if len(step.received) == 1 && step.received[0].from == message.to {
			flight.requestTerm = step.received[0].term
		}
		if c.sent++; !c.isCut[[2]uint64{message.from, message.to}] {
			c.network = append(c.network, flight)
		}
	}
	c.steps = append(c.steps, step)
	if c.setup.check != nil {
		c.setup.check(c, step)
	}
	c.remember(step)
}

func (c *zzCluster) describe(step *zzStep, label string) {
	state, terms := &step.after, []uint64{}
	for _, entry := range state.log {
		terms = append(terms, entry.term)
	}
	c.lines = append(c.lines, fmt.Sprintf("n%d %s: %s, term %d, vote %d, commit %d, terms after index %d: %v",
		step.node, label, state.role, state.term, state.vote, state.commit, state.base.index, terms))
}

func (c *zzCluster) remember(step *zzStep) {
	if step.after.role == "leader" {
		c.leaders[step.after.term] = step.node
	}
	for _, entry := range step.newlyCommitted() {
		if _, ok := c.committed[entry.index]; !ok {
			c.committed[entry.index] = zzCommitted{entry, step.after.term}
		}
	}
}

// newlyCommitted includes the entries that the node has applied and compacted at once.
func (s *zzStep) newlyCommitted() []zzEntry {
	entries := append([]zzEntry(nil), s.committed...)
	for _, entry := range s.after.log {
		if entry.index > s.before.commit && entry.index <= s.after.commit {
			entries = append(entries, entry)
		}
	}
	return entries
}

func (c *zzCluster) majorityHolds(entry zzEntry) bool {
	count := 0
	for _, state := range c.states {
		if state.holds(entry) {
			count++
		}
	}
	return 2*count > len(c.ids)
}

// leader returns the live leader with the highest term in a group, or 0.
func (c *zzCluster) leader(group ...uint64) (leader uint64) {
	for _, id := range c.ids {
		if state := c.states[id]; c.isUp(id) && zzIncludes(group, id) && state.role == "leader" &&
			(leader == 0 || state.term > c.states[leader].term) {
			leader = id
		}
	}
	return leader
}

func (c *zzCluster) isUp(id uint64) bool { return id != 0 && c.nodes[id].raft != nil }

package raft

import (
	"fmt"
	"reflect"
	"strings"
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
	return entry.index <= s.base.index || entry.index <= s.lastIndex() && s.entry(entry.index) == entry
}

// zzStep is what one tick, proposal, restart, or batch of messages did to a node. Its campaign is a
// RequestVote that the node has sent for its current term.
type zzStep struct {
	zzReady
	node                               uint64
	tick                               int
	before, after                      zzState
	received, sent                     []zzFlight
	campaign                           *zzFlight
	votes                              []zzVote
	isRestart, hasChanged, staysLeader bool
}

// zzVote is a vote, and the candidate that has already got the node's vote in that term, or 0.
type zzVote struct{ term, candidate, earlier uint64 }

// firstLost returns the first index whose entry the step has deleted or replaced, or 0.
func (s *zzStep) firstLost() uint64 {
	for _, entry := range s.before.log {
		if entry.index > s.after.base.index && s.after.termAt(entry.index) != entry.term {
			return entry.index
		}
	}
	return 0
}

// answers returns the request of this kind if it alone caused the step, and whether it was accepted.
func (s *zzStep) answers(kind string) (request *zzMessage, ok bool) {
	if len(s.received) != 1 || s.received[0].kind != kind {
		return nil, false
	}
	for _, m := range s.sent {
		ok = ok || m.kind == kind+"Reply" && m.request.kind == kind && m.ok
	}
	return &s.received[0].zzMessage, ok
}

// possibleTerms returns the terms of the RequestVotes that a vote may answer. Its own term doesn't
// settle that, because some replies carry the voter's previous term.
func (s *zzStep) possibleTerms(offset int) map[uint64]bool {
	reply := s.messages[offset]
	var asked []uint64
	for _, m := range s.received {
		if reply.kind == "RequestVoteReply" && m.kind == "RequestVote" && m.from == reply.to {
			asked = append(asked, m.term)
		}
	}
	position, replies := 0, 0
	for i, m := range s.messages {
		if i == offset {
			position = replies
		}
		if m.kind == reply.kind && m.to == reply.to {
			replies++
		}
	}
	// Replies keep the order of their requests, but any request may have been ignored.
	ignored := len(asked) - replies
	if ignored >= 0 {
		asked = asked[position : position+ignored+1]
	}
	all, current := map[uint64]bool{}, map[uint64]bool{}
	for _, term := range asked {
		if all[term] = true; term >= reply.term {
			current[term] = true
		}
	}
	if len(current) == 0 {
		current = all
	}
	if ignored < 0 && reply.kind == "RequestVoteReply" && reply.term > 0 {
		current[reply.term] = true // It may repeat an earlier reply.
	}
	return current
}

// zzFlight is a message. The request that it answers is empty if that arrived in a batch. One of an
// unknown kind may be a vote or an acknowledgment.
type zzFlight struct {
	zzMessage
	dueAt         int
	request       zzMessage
	requestTerm   uint64
	possibleTerms map[uint64]bool
	isUnknown     bool
}

// zzNote names a number that a check remembers about a node, for one term or for all (0).
type zzNote struct {
	name       string
	node, term uint64
}

type zzCommitted struct {
	zzEntry
	inTerm uint64
}

type zzCluster struct {
	t         testing.TB
	setup     zzSetup
	ids       []uint64
	nodes     map[uint64]*zzNode
	states    map[uint64]*zzState
	isCut     map[[2]uint64]bool
	steps     []*zzStep
	lines     []string
	stepCount *int64
	notes     map[zzNote]uint64
	network   []*zzFlight

	// The leader of each term and the entry at each committed index, before the current step.
	leaders   map[uint64]uint64
	committed map[uint64]zzCommitted

	majority, ticks, sent            int
	proposals                        int64
	hasChanged, hasUnlabeledPreVotes bool
}

func zzNewCluster(t testing.TB, setup zzSetup, stepCount *int64) *zzCluster {
	c := &zzCluster{
		t: t, setup: setup, stepCount: stepCount, ids: zzNewDisk(setup.nodes, 0).members, majority: setup.nodes/2 + 1,
		nodes: map[uint64]*zzNode{}, states: map[uint64]*zzState{}, isCut: map[[2]uint64]bool{},
		leaders: map[uint64]uint64{}, committed: map[uint64]zzCommitted{}, notes: map[zzNote]uint64{},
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
	step.staysLeader = step.before.role == "leader" && after.role == "leader" && step.before.term == after.term
	step.tick, step.hasChanged = c.ticks, !reflect.DeepEqual(&step.before, after)
	c.hasChanged = c.hasChanged || step.hasChanged
	c.states[step.node], c.steps = after, append(c.steps, step)
	if label != "ticks" || len(step.messages) > 0 {
		c.describe(step, label)
	}
	for i, message := range step.messages {
		c.send(step, &zzFlight{zzMessage: message, possibleTerms: step.possibleTerms(i)})
	}
	if after.role == "leader" && c.leaders[after.term] != step.node && c.voteCount(step.node, after.term) == c.majority {
		c.addVote(step, after.term, step.node) // Its own vote binds it only once it wins with it.
	}
	if c.setup.check != nil {
		c.setup.check(c, step)
	}
	c.remember(step)
}

func (c *zzCluster) send(s *zzStep, m *zzFlight) {
	m.requestTerm = m.term
	for term := range m.possibleTerms {
		if len(m.possibleTerms) == 1 { // Otherwise it counts for each term, and binds its voter in none.
			m.requestTerm = term
		}
	}
	if len(s.received) == 1 && s.received[0].from == m.to && len(m.possibleTerms) <= 1 {
		m.request = s.received[0].zzMessage
		if m.kind != "RequestVoteReply" || m.request.kind == "PreVote" || s.received[0].isUnknown {
			m.requestTerm = m.request.term
		}
	}
	m.isUnknown = !strings.Contains("RequestVoteReply PreVoteReply AppendEntriesReply HeartbeatReply InstallSnapshot", m.kind)
	// Some implementations send a pre-vote as a RequestVote for a term that they haven't reached.
	if m.kind == "RequestVote" && m.term > s.after.term {
		m.kind, c.hasUnlabeledPreVotes = "PreVote", true
	} else if m.kind == "RequestVote" && m.term == s.after.term {
		s.campaign = m
	} else if m.kind == "RequestVoteReply" && c.hasUnlabeledPreVotes && m.request.kind != "RequestVote" {
		m.kind, m.isUnknown = "PreVoteReply", m.request.kind == ""
	} else if m.kind == "RequestVoteReply" && m.ok && m.requestTerm > 0 && len(m.possibleTerms) <= 1 {
		c.addVote(s, m.requestTerm, m.to)
	}
	s.sent, c.sent = append(s.sent, *m), c.sent+1
	if !c.isCut[[2]uint64{m.from, m.to}] {
		c.network = append(c.network, m)
	}
}

func (c *zzCluster) addVote(s *zzStep, term, candidate uint64) {
	vote := zzNote{"vote", s.node, term}
	if s.votes = append(s.votes, zzVote{term, candidate, c.notes[vote]}); c.notes[vote] == 0 {
		c.notes[vote] = candidate
	}
}

// voteCount counts a candidate and the nodes whose replies may have granted it their vote.
func (c *zzCluster) voteCount(candidate, term uint64) int {
	voters := map[uint64]bool{candidate: true}
	for _, step := range c.steps {
		for _, m := range step.received {
			isGrant := m.kind == "RequestVoteReply" && m.ok
			if isGrant && len(m.possibleTerms) > 1 {
				isGrant, m.requestTerm = m.possibleTerms[term], term
			}
			mayCount := (m.isUnknown || isGrant && m.requestTerm == 0) && (step.before.term >= term || len(step.received) > 1)
			if m.to == candidate && (isGrant && m.requestTerm == term || mayCount) {
				voters[m.from] = true
			}
		}
	}
	return len(voters)
}

func (c *zzCluster) raise(note zzNote, value uint64) {
	if value >= c.notes[note] {
		c.notes[note] = value
	}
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
	for index := step.before.applied + 1; index <= step.after.applied; index++ {
		c.raise(zzNote{"command", step.node, 0}, uint64(c.committed[index].command()))
	}
}

// newlyCommitted includes the entries that the node has applied and compacted at once.
func (s *zzStep) newlyCommitted() []zzEntry {
	entries := append([]zzEntry(nil), s.committed...)
	for _, entry := range s.after.log {
		if (entry.index > s.before.commit || s.isRestart) && entry.index <= s.after.commit {
			entries = append(entries, entry)
		}
	}
	return entries
}

func (c *zzCluster) holderCount(entry zzEntry) (count int) {
	for _, state := range c.states {
		if state.holds(entry) {
			count++
		}
	}
	return count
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

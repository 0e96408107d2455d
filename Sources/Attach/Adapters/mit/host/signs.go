//go:build go1.25

package host

import (
	"cmp"
	"slices"
	"time"

	"raftarium/shared/protocol"
)

// signs are what the calm run has seen of each stage's code, whether or not that code works.
type signs struct {
	accepts, saves, compacts bool
	hasSkeletonStart         bool
	hasCalledSnapshot        bool
	blankSnapshotSize        int // Some solutions save a struct even if it has no snapshot in it.
}

func (s *signs) look(n *node) {
	s.accepts = s.accepts || n.lastStart.index >= 1 || len(n.answer.Applied) > 0
	s.hasSkeletonStart = s.hasSkeletonStart || n.lastStart.isSkeletons()
	s.saves = s.saves || len(n.server.savedState()) > 0
	s.hasCalledSnapshot = s.hasCalledSnapshot || n.server.hasSeenSnapshot
	size := len(n.server.savedSnapshot())
	if !s.hasCalledSnapshot {
		s.blankSnapshotSize = max(s.blankSnapshotSize, size)
	}
	s.compacts = s.compacts || n.server.hasSeenSnapshot && size > s.blankSnapshotSize
}

// conclude names the last stage with a sign, which implies the earlier ones. The exception is a
// student who has filled in persist during part A, and has not touched Start.
func (s *signs) conclude(p *profile, hasSnapshots bool) {
	switch {
	case s.hasSkeletonStart && !s.accepts:
		p.Written, p.Untested = "elections", "Start still returns index -1, as in the skeleton"
	case s.compacts:
		p.Written = "snapshots"
	case s.saves && !hasSnapshots:
		p.Written, p.Untested = "persistence", "the code lacks the interface that the lab has had "+
			"since 2021: a method Snapshot(int, []byte), and SnapshotValid in ApplyMsg"
	case s.saves && s.hasCalledSnapshot:
		p.Written, p.Untested = "persistence", "Snapshot neither saved one nor shortened the log"
	case s.saves:
		p.Written = "persistence"
	case s.accepts:
		p.Written, p.Untested = "replication", "no node has saved anything in its Persister"
	default:
		p.Written, p.Untested = "elections", "Start accepted no command with an index of 1 or more"
	}
	if !hasSnapshots {
		p.Stage = "persistence"
	}
}

// provokeSigns calls Start and Snapshot in a calm run that has ended before it came to them.
func (c *calmRun) provokeSigns() {
	c.isolated, c.isGuessing = 0, false
	for range 3 {
		c.propose(cmp.Or(c.leader(), c.node(1)))
	}
	c.runUntil(time.Second, func() bool { return false })
	for id := 1; id <= calmNodes; id++ {
		c.takeSnapshot(id, 1)
	}
}

// tryKill kills the nodes as they are, and then new ones that have never led. If that ends the
// process with a panic, the adapter will call Kill at each crash. Otherwise it never does, because
// goroutines that spin after Kill pass the lab's tests, but would stop virtual time.
func (c *calmRun) tryKill() {
	c.isGuessing, c.lab.profile.KillPanics = false, true
	for id := 1; id <= calmNodes; id++ {
		for _, action := range []string{"crash", "start", "crash"} {
			c.lab.servers[id].isStrict = true
			answer := c.ask(protocol.Request{Do: action, Node: id, Nodes: calmNodes})
			if slices.ContainsFunc(answer.Problems, func(p protocol.Problem) bool { return p.Kind == "panic" }) {
				panic("Kill has panicked")
			}
		}
	}
}

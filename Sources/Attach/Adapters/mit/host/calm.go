//go:build go1.25

package host

import (
	"slices"
	"sync/atomic"
	"time"

	"raftarium/mit/monitor"
	"raftarium/shared/protocol"
)

const (
	calmNodes = 3
	patience  = 10 * time.Second
	// How long heartbeats may take to bring every node up to date.
	settlingTime = 600 * time.Millisecond
)

// A calmRun takes three nodes through a history in which it knows what every variable must be, and
// shows that history to the guesses. Its network loses messages only while a node is isolated.
type calmRun struct {
	lab      *lab
	requests atomic.Int64
	states   *stateGuesses
	messages *messageGuesses

	inFlight []flight
	failed   []flight // calls that fail at the next tick
	isolated int
	commands int64
	// The term of the entry at each index, and the index of each command, as far as Start has told.
	terms   map[int64]int64
	indexes map[int64]int64
	// Whether all connected nodes have the same log, and know that all of it is committed.
	isSettled bool
	// Whether the solution has failed in a way that makes the rest of the history unknown.
	hasFailed bool
}

type flight struct {
	protocol.Message
	from int
}

// perform calls save whenever it knows more.
func (c *calmRun) perform(fields map[string]string, save func(*profile)) {
	c.terms, c.indexes = map[int64]int64{}, map[int64]int64{}
	save(&profile{Notes: []string{stoppedEarlyNote}, Points: monitor.Points()})
	for id := 1; id <= calmNodes; id++ {
		c.ask(protocol.Request{Do: "start", Node: id, Nodes: calmNodes})
	}
	if c.hasFailed {
		return
	}
	options := fieldOptions(fields)
	if err := options.check(c.lab); err != nil {
		save(&profile{Error: err.Error()})
		return
	}
	c.states, c.messages = newStateGuesses(c.node(1), options), newMessageGuesses(c, options)
	// Nodes with equal timeouts would tie forever if they all started in the same instant.
	for id := 1; id <= calmNodes; id++ {
		for range calmNodes - id {
			c.ask(protocol.Request{Do: "tick", Node: id})
		}
	}
	// Each phase returns whether the solution has come far enough for the next.
	stage := ""
	phases := []func(*string) bool{c.elect, c.replicate, c.overwrite, c.compact, c.catchUp}
	for _, phase := range phases {
		continues := phase(&stage)
		save(c.profile(stage, c.hasFailed || continues))
		if c.hasFailed || !continues {
			return
		}
	}
	save(c.profile(stage, false))
}

func (c *calmRun) profile(stage string, isIncomplete bool) *profile {
	p := &profile{Stage: stage, Points: monitor.Points()}
	c.states.conclude(p)
	c.messages.conclude(p)
	if isIncomplete {
		p.Notes = append(p.Notes, stoppedEarlyNote)
	} else if stage == "persistence" && !c.lab.hasSnapshots() {
		p.Notes = append(p.Notes, noSnapshotsNote)
	} else if stage != "" {
		p.Notes = append(p.Notes, untestedNotes[stage])
	}
	return p
}

const (
	stoppedEarlyNote = "Your code failed in the calm run that verifies where it keeps its state, so " +
		"some values may be shown as unknown."
	noSnapshotsNote = "Snapshots aren't tested, because the code lacks the interface that the lab has " +
		"had since 2021: a method Snapshot(int, []byte), and SnapshotValid in ApplyMsg."
)

var untestedNotes = map[string]string{
	"replication": "Restarts and snapshots aren't tested yet, because no node has saved anything in its Persister.",
	"persistence": "Snapshots aren't tested yet, because Snapshot neither saved one nor shortened the log.",
}

// elect changes the leader a few times, so that terms differ from indexes and node numbers.
func (c *calmRun) elect(*string) bool {
	if !c.runUntil(patience, func() bool { return c.leader() != nil }) {
		return false
	}
	return c.settle() && c.changeLeader() && c.changeLeader()
}

func (c *calmRun) replicate(stage *string) bool {
	if !c.lab.servers[1].hasSavedState() && !c.lab.servers[2].hasSavedState() {
		// Elections have changed the term, so a solution with persistence would have saved it.
		*stage = "replication"
	}
	replicates := c.commit(5) && c.changeLeader() && c.commit(2)
	if c.lab.servers[1].hasSavedState() {
		*stage = ""
	}
	return replicates
}

// overwrite lets a new leader replace several entries of the old leader with one.
func (c *calmRun) overwrite(stage *string) bool {
	old := c.leader().server.id
	c.isolated = old
	for range 3 {
		c.commands++
		c.ask(protocol.Request{Do: "propose", Node: old, Command: c.commands})
	}
	isElected := c.runUntil(patience, func() bool { return c.leader() != nil })
	if !isElected || !c.commit(1) || !c.reconnect() || *stage != "" {
		return false
	}
	if !c.lab.hasSnapshots() {
		*stage = "persistence"
	}
	return *stage == ""
}

// compact takes snapshots at different indexes, none of which is the last.
func (c *calmRun) compact(stage *string) bool {
	c.states.log.beginCompaction()
	for _, lag := range []int64{6, 2} {
		for id := 1; id <= calmNodes; id++ {
			c.takeSnapshot(id, lag-int64(id%2))
		}
		if !c.commit(1) {
			return false
		}
		if len(c.lab.servers[1].savedSnapshot()) == 0 && !c.states.log.hasSeenCompaction() {
			*stage = "persistence"
			return false
		}
	}
	return true
}

// catchUp lets a follower fall behind a snapshot, and then restarts it.
func (c *calmRun) catchUp(*string) bool {
	follower := c.leader().server.id%calmNodes + 1
	c.isolated = follower
	if !c.commit(3) {
		return false
	}
	for id := 1; id <= calmNodes; id++ {
		if id != follower {
			c.takeSnapshot(id, 0)
		}
	}
	if !c.reconnect() || !c.commit(1) {
		return false
	}
	c.isSettled = false
	c.ask(protocol.Request{Do: "crash", Node: follower})
	c.ask(protocol.Request{Do: "restart", Node: follower})
	return c.reconnect() && c.commit(1)
}

// takeSnapshot asks a node's service for a snapshot that omits its last entries.
func (c *calmRun) takeSnapshot(id int, lag int64) {
	c.ask(protocol.Request{Do: "compact", Node: id, Command: c.node(id).service.applied() - lag})
}

func (c *calmRun) changeLeader() bool {
	c.isolated = c.leader().server.id
	return c.runUntil(patience, func() bool { return c.leader() != nil }) && c.reconnect()
}

func (c *calmRun) reconnect() bool {
	c.isolated, c.isSettled = 0, false
	return c.settle()
}

// commit proposes commands, and waits until all connected nodes have applied them.
func (c *calmRun) commit(count int) bool {
	c.isSettled = false
	for range count {
		leader := c.leader()
		if leader == nil {
			return false
		}
		c.commands++
		request := protocol.Request{Do: "propose", Node: leader.server.id, Command: c.commands}
		// If Start blocks, it fills in this answer later.
		answer := c.ask(request)
		isAccepted := func() bool { return answer.Accepted.IsKnown }
		if !isAccepted() && !c.runUntil(time.Second, isAccepted) {
			return false
		}
		c.terms[answer.Accepted.Value], c.indexes[c.commands] = leader.term, answer.Accepted.Value
	}
	return c.settle()
}

// settle waits until the connected nodes agree and are idle, and then checks the guesses.
func (c *calmRun) settle() bool {
	agree := func() bool {
		leader := c.leader()
		return leader != nil && !slices.ContainsFunc(c.connected(), func(n *node) bool {
			return n.term != leader.term || n.isLeader != (n == leader) ||
				n.service.applied() != max(leader.service.applied(), c.lastIndex())
		})
	}
	if !c.runUntil(patience/2, agree) {
		return false
	}
	c.runUntil(settlingTime, func() bool { return false })
	if c.isSettled = c.runUntil(patience/2, agree); !c.isSettled {
		return false
	}
	for _, n := range c.connected() {
		if c.hasFailed = c.hasFailed || c.states.log.showsBug(n); !c.hasFailed {
			c.states.checkSettled(n, c.terms)
		}
	}
	// Only an entry of its own term makes every leader learn what its followers have.
	if leader := c.leader(); !c.hasFailed && c.terms[leader.service.applied()] == leader.term {
		followers := slices.DeleteFunc(c.connected(), func(n *node) bool { return n == leader })
		c.states.match.checkLeader(leader, followers)
		c.states.next.checkLeader(leader, followers)
	}
	c.runUntil(settlingTime/2, func() bool { return false }) // for the guesses about heartbeats
	return c.runUntil(patience/2, agree)
}

// lastIndex returns the index of the last command that should be committed.
func (c *calmRun) lastIndex() (last int64) {
	for index := range c.terms {
		last = max(last, index)
	}
	return last
}

func (c *calmRun) node(id int) *node { return c.lab.servers[id].node }

func (c *calmRun) connected() (nodes []*node) {
	for id := 1; id <= calmNodes; id++ {
		if id != c.isolated {
			nodes = append(nodes, c.node(id))
		}
	}
	return nodes
}

// leader returns the connected node that leads the highest term, or nil.
func (c *calmRun) leader() (leader *node) {
	for _, n := range c.connected() {
		if n.isLeader && (leader == nil || n.term > leader.term) {
			leader = n
		}
	}
	return leader
}

func (c *calmRun) runUntil(limit time.Duration, isDone func() bool) bool {
	for range limit / tick {
		// The count is limited, because a solution may resend until time passes.
		for count := 0; len(c.inFlight) > 0 && count < 200; count++ {
			next := c.inFlight[0]
			c.inFlight = c.inFlight[1:]
			c.deliver(next)
		}
		if c.hasFailed || isDone() {
			return !c.hasFailed
		}
		failed := c.failed
		c.failed = nil
		for _, call := range failed {
			c.ask(protocol.Request{Do: "fail", Node: call.from, Call: call.Call})
		}
		for id := 1; id <= calmNodes; id++ {
			c.ask(protocol.Request{Do: "tick", Node: id})
		}
	}
	return false
}

func (c *calmRun) deliver(f flight) {
	switch {
	case f.from != c.isolated && f.To != c.isolated:
		c.ask(protocol.Request{
			Do: "deliver", Node: f.To, From: f.from, Data: f.Data, Call: f.Call, Reply: f.Reply,
		})
	case f.Reply != 0:
		c.failed = append(c.failed, flight{protocol.Message{Call: f.Reply}, f.To})
	default:
		c.failed = append(c.failed, f)
	}
}

func (c *calmRun) ask(request protocol.Request) *protocol.Answer {
	answer := new(protocol.Answer)
	if c.hasFailed {
		return answer
	}
	protocol.Seed(c.requests.Add(1))
	c.lab.handle(&request, answer)
	for _, problem := range answer.Problems {
		c.hasFailed = c.hasFailed || problem.Kind == "deadlock" || problem.Kind == "invalid"
	}
	c.hasFailed = c.hasFailed || answer.Error != ""
	for _, message := range answer.Send {
		c.inFlight = append(c.inFlight, flight{message, request.Node})
	}
	if n := c.node(request.Node); c.states != nil {
		for _, message := range answer.Send {
			c.messages.check(n, message)
			c.states.checkSent(n, message)
		}
	}
	return answer
}

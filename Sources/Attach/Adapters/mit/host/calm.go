//go:build go1.25

package host

import (
	"fmt"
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
	// A solution may resend until time passes.
	messagesPerTick = 200
	// This many copies of a request within one tick show that it does.
	endlessCopies = 15
)

// A calmRun takes three nodes through a history in which it knows what every variable must be, and
// shows that history to the guesses. Its network loses messages only while a node is isolated.
type calmRun struct {
	lab      *lab
	requests atomic.Int64
	states   *stateGuesses
	messages *messageGuesses
	// The same guesses without regard to names. They only tell whether --field would help.
	anyStates   *stateGuesses
	anyMessages *messageGuesses
	signs       signs
	changes     changePoints
	noOps       noOpRuns
	// Whether the history is still the one that the guesses expect.
	isGuessing bool

	inFlight       []flight
	failed         []flight // calls that fail at the next tick
	isolated       int
	keepsResending bool
	commands       int64
	ticks          int64 // of n1, which starts first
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
	c.changes, c.noOps = changePoints{}, noOpRuns{}
	save(&profile{Points: monitor.Points()})
	for id := 1; id <= calmNodes; id++ {
		c.ask(protocol.Request{Do: "start", Node: id, Nodes: calmNodes, Quick: true})
	}
	if c.hasFailed {
		return
	}
	options := fieldOptions(fields)
	if err := options.check(c.node(1)); err != nil {
		save(&profile{Error: err.Error()})
		return
	}
	c.states, c.messages = newStateGuesses(c.node(1), options), newMessageGuesses(c, options)
	c.anyStates, c.anyMessages = newStateGuesses(c.node(1), anyFields), newMessageGuesses(c, anyFields)
	c.isGuessing = true
	// Nodes with equal timeouts would tie forever if they all started in the same instant.
	for id := 1; id <= calmNodes; id++ {
		for range calmNodes - id {
			c.ask(protocol.Request{Do: "tick", Node: id})
		}
	}
	// Each phase returns whether the solution has come far enough for the next.
	for _, phase := range []func() bool{c.elect, c.replicate, c.overwrite, c.compact, c.catchUp} {
		if !phase() || c.hasFailed {
			break
		}
		save(c.profile(true))
	}
	if !c.hasFailed && len(c.indexes) > 1 && !c.states.log.plain.wasTested && c.leader() != nil {
		c.messages.trustSuccess()
		c.states.checkUnapplied(c.leader(), c.terms, c.indexes)
		c.anyStates.checkUnapplied(c.leader(), c.terms, c.indexes)
	}
	isIncomplete := c.hasFailed
	save(c.profile(isIncomplete))
	if !c.signs.hasCalledSnapshot {
		c.provokeSigns()
		save(c.profile(isIncomplete))
	}
}

func (c *calmRun) profile(isIncomplete bool) *profile {
	p := &profile{Points: append(monitor.Points(), c.changes.all()...), HidesNoOps: c.hidesNoOps()}
	c.signs.compacts = c.signs.compacts || c.states.log.hasShrunk
	c.signs.conclude(p, c.lab.hasSnapshots())
	unknowns := append(c.states.conclude(p), c.messages.conclude(p)...)
	hopeless := append(c.anyStates.conclude(new(profile)), c.anyMessages.conclude(new(profile))...)
	for i, u := range unknowns {
		unknowns[i].canBeNamed = u.canBeNamed && !slices.ContainsFunc(hopeless, func(h unknown) bool { return h.option == u.option })
	}
	if p.HidesNoOps && (p.Log == nil || c.signs.compacts && p.Log.Compaction == nil) {
		p.forgetIndexes()
		unknowns = []unknown{{meaning: "the log and its indexes, which count no-ops that applyCh doesn't"}}
	}
	if p.Written == "elections" { // A heartbeat needn't succeed yet.
		unknowns = slices.DeleteFunc(unknowns, func(u unknown) bool { return appendName.matches(u.option) })
	}
	p.Guessed = p.guessedFields(c.lab, c.states.options)
	p.Notes = append(p.Notes, c.states.options.notes(unknowns)...)
	if isIncomplete && len(unknowns) == 0 {
		p.Notes = append(p.Notes, stoppedEarlyNote)
	}
	return p
}

func (c *calmRun) hidesNoOps() bool {
	return slices.ContainsFunc(c.connected(), func(n *node) bool { return n != nil && n.service.hasHiddenNoOps() })
}

const stoppedEarlyNote = "The trial run that verifies where your code keeps its state ended early, so " +
	"some values may be shown as unknown."

// elect changes the leader a few times, so that terms differ from indexes and node numbers.
func (c *calmRun) elect() bool {
	return c.awaitLeader() && c.settle() && c.changeLeader() && c.changeLeader()
}

func (c *calmRun) replicate() bool { return c.commit(5) && c.changeLeader() && c.commit(2) }

// overwrite lets a new leader replace several entries of the old leader with one.
func (c *calmRun) overwrite() bool {
	old := c.leader()
	c.isolated = old.server.id
	for range 3 {
		c.propose(old)
	}
	return c.awaitLeader() && c.commit(1) && c.reconnect() && c.lab.hasSnapshots()
}

// compact takes snapshots at different indexes, none of which is the last.
func (c *calmRun) compact() bool {
	c.states.log.beginCompaction()
	c.anyStates.log.beginCompaction()
	for _, lag := range []int64{6, 2} {
		for id := 1; id <= calmNodes; id++ {
			c.takeSnapshot(id, lag-int64(id%2))
		}
		if !c.commit(1) {
			return false
		}
		if !c.signs.compacts && !c.states.log.hasShrunk {
			return false
		}
	}
	return true
}

// catchUp lets a follower fall behind a snapshot, and then restarts it.
func (c *calmRun) catchUp() bool {
	follower := c.leader().server.id%calmNodes + 1
	c.isolated = follower
	var lag int64
	if c.hidesNoOps() {
		lag = 1 // A no-op at the start of the log would look like a placeholder.
	}
	if !c.commit(3) {
		return false
	}
	for id := 1; id <= calmNodes; id++ {
		if id != follower {
			c.takeSnapshot(id, lag)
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
	return c.awaitLeader() && c.reconnect()
}

func (c *calmRun) awaitLeader() bool {
	return c.runUntil(patience, func() bool { return c.leader() != nil })
}

func (c *calmRun) propose(n *node) *protocol.Answer {
	c.commands++
	return c.ask(protocol.Request{Do: "propose", Node: n.server.id, Command: c.commands})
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
		// If Start blocks, it fills in this answer later.
		answer := c.propose(leader)
		isAccepted := func() bool { return answer.Accepted.IsKnown }
		if !isAccepted() && !c.runUntil(time.Second, isAccepted) {
			return false
		}
		c.noOps.learn(c.states.log.commands(leader))
		index := answer.Accepted.Value
		if len(c.noOps) > 0 {
			index = max(index, c.lastIndex()+int64(c.noOps[c.commands])+1)
		}
		c.terms[index], c.indexes[c.commands] = leader.term, index
	}
	return c.settle()
}

// settle waits until the connected nodes agree and are idle, and then checks the guesses.
func (c *calmRun) settle() bool {
	applied := func(n *node) int64 { return n.service.lastVisible(n.service.applied()) }
	agree := func() bool {
		leader := c.leader()
		return leader != nil && !slices.ContainsFunc(c.connected(), func(n *node) bool {
			return n.term != leader.term || n.isLeader != (n == leader) ||
				applied(n) != max(applied(leader), c.lastIndex())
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
		if n.service.hasHiddenNoOps() {
			n.service.skipNoOps(trailingNoOps(c.states.log.commands(n)))
		}
		if c.hasFailed = c.hasFailed || c.states.log.showsBug(n); !c.hasFailed {
			c.states.checkSettled(n, c.terms)
			c.anyStates.checkSettled(n, c.terms)
		}
	}
	// Only an entry of its own term makes every leader learn what its followers have.
	if leader := c.leader(); !c.hasFailed && leader.term > 0 && c.terms[leader.service.applied()] == leader.term {
		followers := slices.DeleteFunc(c.connected(), func(n *node) bool { return n == leader })
		c.states.match.checkLeader(leader, followers)
		c.anyStates.match.checkLeader(leader, followers)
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
		c.deliverAll()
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

// deliverAll delivers the messages of one tick. Once a solution has kept resending, the copies of a
// request are lost, or else they would use up the time for the whole run.
func (c *calmRun) deliverAll() {
	copies := map[string]int{}
	for count := 0; len(c.inFlight) > 0 && count < messagesPerTick; count++ {
		next := c.inFlight[0]
		c.inFlight = c.inFlight[1:]
		key := fmt.Sprintf("%d %d %s", next.from, next.To, next.Data)
		copies[key]++
		c.keepsResending = c.keepsResending || next.Reply == 0 && copies[key] > endlessCopies
		c.deliver(next, c.keepsResending && next.Reply == 0 && copies[key] > 1)
	}
}

func (c *calmRun) deliver(f flight, isLost bool) {
	switch {
	case !isLost && f.from != c.isolated && f.To != c.isolated:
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
	c.setClock(&request)
	if c.isGuessing && c.node(request.Node) != nil {
		n := c.node(request.Node)
		n.service.noOps = c.noOps
		n.monitor.WatchForChange(n.standing)
	}
	c.lab.handle(&request, answer)
	for _, problem := range answer.Problems {
		c.hasFailed = c.hasFailed || problem.Kind == "deadlock" || problem.Kind == "invalid"
	}
	c.hasFailed = c.hasFailed || answer.Error != ""
	for _, message := range answer.Send {
		c.inFlight = append(c.inFlight, flight{message, request.Node})
	}
	if n := c.node(request.Node); n != nil && n.raft.IsValid() {
		c.signs.look(n)
		if c.isGuessing {
			c.observe(n, answer.Send)
		}
	}
	return answer
}

// setClock gives all nodes one clock, as the lab's tester does. Each begins one tick after the last.
func (c *calmRun) setClock(request *protocol.Request) {
	switch {
	case request.Do == "start":
		request.Clock = int64(request.Node) * tick.Milliseconds()
	case request.Do == "restart":
		request.Clock = (1 + c.ticks) * tick.Milliseconds()
	case request.Do == "tick" && request.Node == 1:
		c.ticks++
	}
}

// observe shows the guesses what a node has just done.
func (c *calmRun) observe(n *node, sent []protocol.Message) {
	c.changes.learn(n)
	if n.service.hasHiddenNoOps() && trailingNoOps(c.states.log.commands(n)) > trailingNoOps(n.service.commands) {
		c.isSettled = false
	}
	for _, message := range sent {
		c.messages.check(n, message)
		c.states.checkSent(n, message)
		c.anyMessages.check(n, message)
		c.anyStates.checkSent(n, message)
	}
}

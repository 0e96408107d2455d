package raft

import (
	"fmt"
	"strings"
)

// zzPatience is the most ticks that a command waits for something.
const zzPatience = 400

// zzIncludes treats an empty group as all nodes.
func zzIncludes(group []uint64, id uint64) bool {
	for _, member := range group {
		if member == id {
			return true
		}
	}
	return len(group) == 0
}

// tick advances the clocks of a group.
func (c *zzCluster) tick(count int, group ...uint64) {
	for ; count > 0; count-- {
		c.ticks++
		for _, id := range c.ids {
			if zzIncludes(group, id) && c.isUp(id) {
				c.perform(&zzStep{node: id}, "ticks", c.nodes[id].raft.tick)
			}
		}
	}
}

// timeout advances a node's clock until it starts an election or, as leader, sends heartbeats.
func (c *zzCluster) timeout(id uint64) {
	sent, term := c.sent, c.states[id].term
	for i := 0; i < zzPatience && c.isUp(id) && c.sent == sent && c.states[id].term == term; i++ {
		c.tick(1, id)
	}
}

func (c *zzCluster) tickUntilSent() {
	for i, sent := 0, c.sent; i < zzPatience && c.sent == sent; i++ {
		c.tick(1)
	}
}

// step delivers the next message, or lets time pass until there is one or a node changes.
func (c *zzCluster) step() {
	next := c.next(nil)
	c.hasChanged = false
	for i := 0; i < zzPatience && c.next(nil) == nil && !c.hasChanged; i++ {
		c.tick(1)
	}
	c.deliver(next)
}

// settle delivers the messages within a group until none is left. No time passes.
func (c *zzCluster) settle(group ...uint64) { c.settleUntil(func() bool { return false }, group) }

func (c *zzCluster) settleUntil(isDone func() bool, group []uint64) {
	for left := 5000 + 20*len(c.network); !isDone() && c.next(group) != nil; left-- {
		if left == 0 {
			c.failf("the nodes keep answering each other although no time passes")
		}
		c.deliver(c.next(group))
	}
}

// run advances all clocks, and delivers only the messages within a group.
func (c *zzCluster) run(ticks int, group ...uint64) {
	for ; ticks > 0; ticks-- {
		c.tick(1)
		c.settle(group...)
	}
}

// elect is like run, until there is a new leader.
func (c *zzCluster) elect(group ...uint64) {
	known := len(c.leaders)
	isDone := func() bool { return len(c.leaders) > known }
	for i := 0; i < zzPatience/3 && !isDone(); i++ {
		c.tick(1)
		c.settleUntil(isDone, group)
	}
}

// stabilize removes all faults within a majority, and cuts off the other nodes. That group must then
// elect a leader and, if commits is true, apply a new command on every node.
func (c *zzCluster) stabilize(commits bool, group ...uint64) {
	if len(group) == 0 || len(group) >= c.majority {
		c.checkProgress(false, commits, group)
	}
}

// idle fails if one leader after another is deposed although nothing happens.
func (c *zzCluster) idle() {
	for start := c.ticks; c.ticks-start < zzPatience; {
		c.stabilize(false)
		term := c.states[c.leader()].term
		for i := 0; c.leader() != 0 && c.states[c.leader()].term == term; i++ {
			if i == zzPatience/4 {
				return
			}
			c.run(1)
		}
	}
	c.failf("no leader stays in office in a cluster without faults")
}

// recover is like stabilize, but it proposes a command at once, and has a fixed deadline.
func (c *zzCluster) recover(commits bool) { c.checkProgress(true, commits, nil) }

func (c *zzCluster) checkProgress(isEager, commits bool, group []uint64) {
	c.heal()
	c.delay(0, c.network)
	for _, id := range c.ids {
		if !zzIncludes(group, id) {
			c.setLinks(id, true)
		} else if !c.isUp(id) {
			c.restart(id)
		}
	}
	var term, proposedIn uint64
	for i, electedAt, proposedAt, old := 0, 0, 0, c.proposals; !isEager || i < zzPatience; i++ {
		c.settle()
		leader, state, failure := c.leader(group...), &zzState{}, "elect no leader"
		if leader != 0 {
			state, failure = c.states[leader], "don't all apply a new command"
		}
		if state.term != term {
			term, electedAt = state.term, i
		}
		// A proposal would hide that a leader has given up on an entry of its term.
		isPending := !isEager && state.commit < state.lastIndex() && state.termAt(state.lastIndex()) == term
		for _, id := range c.ids {
			isPending = isPending || !isEager && zzIncludes(group, id) && c.states[id].applied < c.states[id].commit
		}
		if commits && leader != 0 && (proposedIn != term && !isPending || proposedIn == term && i-proposedAt > zzPatience/5) {
			proposedIn, proposedAt = term, i
			c.propose(leader)
			c.settle()
		}
		isDone := commits || leader != 0
		for _, id := range c.ids {
			isDone = isDone && (!commits || !zzIncludes(group, id) || c.notes[zzNote{"command", id, 0}] > uint64(old))
		}
		isDue := i >= zzPatience && i%(zzPatience/10) == 0 && (term == 0 || i-electedAt >= zzPatience)
		if isDone {
			return
		} else if i == 4*zzPatience || isDue && !c.keepsTrying(leader, group) {
			c.failf("the connected nodes %s in %d ticks without faults", failure, i)
		}
		c.tick(1)
	}
	c.failf("the nodes don't recover in %d ticks without faults", zzPatience)
}

// keepsTrying reports whether a group still campaigns, or its leader still works through a log.
func (c *zzCluster) keepsTrying(leader uint64, group []uint64) bool {
	indexes := map[uint64]bool{}
	for _, step := range c.steps {
		for _, m := range step.sent {
			age, isLagging := c.ticks-step.tick, c.states[m.to].applied < step.after.lastIndex()
			if leader == 0 && age <= zzPatience/2 && zzIncludes(group, m.from) && strings.HasSuffix(m.kind, "Vote") {
				return true
			} else if m.from == leader && age <= zzPatience/5 && zzIncludes(group, m.to) && isLagging {
				indexes[m.index] = true
			}
		}
	}
	return len(indexes) >= 5
}

func (c *zzCluster) propose(id uint64) { c.burst(id, 1) }

func (c *zzCluster) burst(id uint64, count int) {
	for ; count > 0 && c.isUp(id); count-- {
		c.proposals++
		c.perform(&zzStep{node: id}, "gets a command", func() { _ = c.nodes[id].propose(c.proposals) })
	}
}

func (c *zzCluster) compact(id uint64) {
	if c.isUp(id) {
		c.perform(&zzStep{node: id}, "compacts", func() {})
	}
}

func (c *zzCluster) crash(id uint64) { c.nodes[id].raft = nil }

func (c *zzCluster) restart(id uint64) {
	c.perform(&zzStep{node: id, isRestart: true}, "restarts", c.nodes[id].start)
}

func (c *zzCluster) inFlight(matches func(*zzFlight) bool) (flights []*zzFlight) {
	for _, flight := range c.network {
		if matches(flight) {
			flights = append(flights, flight)
		}
	}
	return flights
}

func (c *zzCluster) next(group []uint64) []*zzFlight {
	for _, f := range c.network {
		if f.dueAt <= c.ticks && zzIncludes(group, f.from) && zzIncludes(group, f.to) {
			return []*zzFlight{f}
		}
	}
	return nil
}

// nth selects a message on a link, if there is one. The oldest is number 1.
func (c *zzCluster) nth(number int, from, to uint64) []*zzFlight {
	if all := c.inFlight(func(f *zzFlight) bool { return f.from == from && f.to == to }); number <= len(all) {
		return all[number-1 : number]
	}
	return nil
}

func (c *zzCluster) oldest(from, to uint64) []*zzFlight { return c.nth(1, from, to) }

func (c *zzCluster) allTo(id uint64) []*zzFlight {
	return c.inFlight(func(f *zzFlight) bool { return f.to == id })
}

func (c *zzCluster) allFrom(id uint64) []*zzFlight {
	return c.inFlight(func(f *zzFlight) bool { return f.from == id })
}

// deliver hands consecutive messages to the same node over as a batch, before one Ready.
func (c *zzCluster) deliver(flights []*zzFlight) {
	for len(flights) > 0 {
		step, labels := &zzStep{node: flights[0].to}, []string{}
		for ; len(flights) > 0 && flights[0].to == step.node; flights = flights[1:] {
			m := *flights[0]
			c.drop(flights[:1])
			step.received = append(step.received, m)
			labels = append(labels, fmt.Sprintf("n%d's %s of term %d", m.from, m.kind, m.term))
		}
		if c.isUp(step.node) {
			c.perform(step, "gets "+strings.Join(labels, " and "), func() {
				for _, m := range step.received {
					_ = c.nodes[step.node].raft.step(m.wire)
				}
			})
		}
	}
}

func (c *zzCluster) drop(flights []*zzFlight) {
	for _, dropped := range flights {
		c.network = c.inFlight(func(f *zzFlight) bool { return f != dropped })
	}
}

func (c *zzCluster) duplicate(flights []*zzFlight) {
	for i := len(c.network) - 1; i >= 0; i-- {
		for _, original := range flights {
			if twin := *original; c.network[i] == original {
				c.network = append(c.network[:i+1], append([]*zzFlight{&twin}, c.network[i+1:]...)...)
			}
		}
	}
}

func (c *zzCluster) delay(ticks int, flights []*zzFlight) {
	for _, flight := range flights {
		flight.dueAt = c.ticks + ticks
	}
}

// setLink cuts or restores one direction of a link. Cutting it loses its messages.
func (c *zzCluster) setLink(from, to uint64, isCut bool) {
	c.isCut[[2]uint64{from, to}] = isCut && from != to
	c.network = c.inFlight(func(f *zzFlight) bool { return !c.isCut[[2]uint64{f.from, f.to}] })
}

// partition separates the groups from each other and from the remaining nodes.
func (c *zzCluster) partition(groups ...[]uint64) {
	for _, from := range c.ids {
		for _, to := range c.ids {
			isCut := false
			for _, group := range groups {
				isCut = isCut || zzIncludes(group, from) != zzIncludes(group, to)
			}
			c.setLink(from, to, isCut)
		}
	}
}

func (c *zzCluster) heal() { c.partition() }

func (c *zzCluster) setLinks(id uint64, isCut bool) {
	for _, other := range c.ids {
		c.setLink(id, other, isCut)
		c.setLink(other, id, isCut)
	}
}

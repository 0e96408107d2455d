//go:build go1.25

package monitor

import (
	"fmt"
	"slices"

	"raftarium/shared/protocol"
)

// A deadlock is explained by following the waits, from a lock to its holder and on to what that
// waits for, until they come back or leave the locks:
//
//	the lock from raft.go:124 is never released, because
//	apply holds it                                                 the holder
//	while it waits to send on rf.applyCh at raft.go:133, and       what it waits for
//	applyCh's reader waits for that lock in Snapshot at log.go:18  who could end that wait
//
// Each part is observed: the monitor knows which goroutine has taken or asked for each lock, and a
// stack dump shows the rest. Only the choice of the last goroutine, among all that wait for the
// lock, is a matter of judgment.

// A lock that is wanted for this many ticks in a row is more than a moment's delay.
const blockageTicks = 4

// contention follows how long goroutines have been waiting for locks.
type contention struct {
	ticks int
	// The latest explanation; nil if a holder has changed or moved on since.
	blockage *protocol.Blockage
}

// Deadlock explains why a call of the named method doesn't return. Call it in the node's bubble.
func (m *Monitor) Deadlock(method string) protocol.Problem {
	guard.Lock()
	defer guard.Unlock()
	problem := protocol.Problem{Kind: "deadlock", Message: method + " never returns"}
	lock := m.wantedLock()
	if !m.knowsGoroutines {
		if lock != nil && lock == m.raftLock {
			problem.Message = fmt.Sprintf("the lock from %s is never released", lock.holders[0].place())
		}
		return problem
	}
	e := &explanation{monitor: m, goroutines: goroutinesInBubble()}
	caller := e.find(func(g *goroutine) bool { return (g.isCall || g.isService) && g.entry() == method })
	if caller != nil && (lock == nil || lock != m.raftLock) {
		if lock = e.awaitedLock(caller); lock == nil {
			problem.Message, problem.Where = e.withoutLock(caller), innermostLines(caller.frames)
		}
	}
	if lock != nil {
		problem.Message = fmt.Sprintf("the lock from %s is never released, because %s",
			lock.holders[0].place(), e.holding(lock, "it"))
		problem.Where = e.where
	}
	return problem
}

// Blockage explains why goroutines have been waiting for a lock for some time, or returns nil. Call
// it in the node's bubble, once after each tick.
func (m *Monitor) Blockage() *protocol.Blockage {
	if !m.knowsGoroutines {
		return nil
	}
	guard.Lock()
	defer guard.Unlock()
	c, lock := &m.contention, m.wantedLock()
	if lock == nil || len(m.waiting) > 0 {
		*c = contention{}
		return nil
	}
	if c.ticks++; c.ticks < blockageTicks {
		return nil
	}
	// A stack dump is slow, so a wait that seems unchanged is looked at less and less often.
	isPowerOfTwo := c.ticks&(c.ticks-1) == 0
	if c.blockage == nil || isPowerOfTwo {
		e := &explanation{monitor: m, goroutines: goroutinesInBubble()}
		message := e.holding(lock, "the lock from "+lock.holders[0].place())
		c.blockage = &protocol.Blockage{Message: message, Where: e.where, Callee: e.callee}
	}
	return c.blockage
}

// wantedLock returns a lock for which a goroutine waits, if possible the one that GetState takes.
func (m *Monitor) wantedLock() *Lock {
	for _, lock := range append([]*Lock{m.raftLock}, m.heldLocks...) {
		if lock.isHeld() && lock.first != nil {
			return lock
		}
	}
	return nil
}

// An explanation words one chain of waits.
type explanation struct {
	monitor    *Monitor
	goroutines []*goroutine
	locks      []*Lock  // those that it has named so far
	where      []string // where the first holder waits, or else the goroutine that needs its lock
	callee     int      // the node for whose reply the last holder waits
}

// holding says who holds the first lock, which has the given name, and why that doesn't end.
func (e *explanation) holding(lock *Lock, name string) string {
	holder, function := e.holder(lock)
	if holder == nil {
		return fmt.Sprintf("%s returned without unlocking %s", subject(function), name) + e.waiter(lock, nil)
	}
	e.where = innermostLines(holder.frames)
	return fmt.Sprintf("%s holds %s while it waits %s", subject(function), name, e.wait(holder, function, lock))
}

// holder returns the goroutine that holds a lock, and the function in which it does. The goroutine
// is nil if it has left the user's code.
func (e *explanation) holder(lock *Lock) (*goroutine, protocol.Frame) {
	e.locks = append(e.locks, lock)
	taken := withoutWrappers(lock.holders[0].frames())
	if len(taken) == 0 {
		return nil, protocol.Frame{Function: "a goroutine"}
	}
	holder := e.find(func(g *goroutine) bool { return g.id == lock.holders[0].goroutine })
	for _, frame := range taken {
		isSame := func(other protocol.Frame) bool { return other.Function == frame.Function }
		if holder != nil && slices.ContainsFunc(holder.frames, isSame) {
			return holder, frame
		}
	}
	return nil, taken[0]
}

// wait completes "it waits" for the holder of a lock, and continues with the next goroutine.
func (e *explanation) wait(holder *goroutine, function protocol.Frame, held *Lock) string {
	at, wanted := placeWithin(holder.frames, function), e.awaitedLock(holder)
	switch {
	case wanted == nil:
		return e.operation(holder) + " at " + at + e.waiter(held, holder)
	case wanted == held && !held.hasWriter && held.first.goroutine != holder.id:
		return fmt.Sprintf("for the same lock at %s, behind a writer that waits at %s", at, held.first.place())
	case wanted == held:
		return "for the same lock at " + at
	case wanted == e.locks[0]:
		return "for the first lock at " + at
	}
	text := fmt.Sprintf("at %s for the lock from %s", at, wanted.holders[0].place())
	if slices.Contains(e.locks, wanted) {
		return text
	}
	next, function := e.holder(wanted)
	if next == nil {
		return fmt.Sprintf("%s, which %s did not unlock before it returned", text, subject(function))
	}
	return fmt.Sprintf("%s, which %s holds while it waits %s", text, subject(function), e.wait(next, function, wanted))
}

func (e *explanation) operation(g *goroutine) string {
	if e.callee = e.monitor.callees[g.id]; e.callee != 0 {
		return fmt.Sprintf("for n%d's reply in Call", e.callee)
	}
	if lock := e.awaitedLock(g); lock != nil {
		return "for the lock from " + lock.holders[0].place()
	}
	return g.operation()
}

// waiter names the goroutine that most likely keeps a lock's holder waiting, or else any that needs
// the lock. The holder may be nil.
func (e *explanation) waiter(lock *Lock, holder *goroutine) string {
	var receiver string
	if holder != nil && holder.isSending() {
		// The receiver of a channel that the user's code never reads is the service.
		receiver = holder.sendPoint().Receiver
		service := e.find(func(g *goroutine) bool { return g.isService })
		if receiver == "" && service != nil {
			return ", and " + e.waiting(service, lock)
		}
	}
	preferences := []func(*goroutine) bool{
		func(g *goroutine) bool { return g.isIn(receiver) },
		// The callee may in turn be waiting for one of our handlers.
		func(g *goroutine) bool { return e.callee != 0 && g.isHandler },
		func(g *goroutine) bool { return holder != nil && g.parent == holder.id },
		func(g *goroutine) bool { return !g.isCall },
		func(g *goroutine) bool { return g.entry() != "GetState" },
		func(*goroutine) bool { return true },
	}
	for _, isPreferred := range preferences {
		if g := e.find(func(g *goroutine) bool { return e.awaitedLock(g) == lock && isPreferred(g) }); g != nil {
			if e.where == nil {
				e.where = innermostLines(g.frames)
			}
			return ", and " + e.waiting(g, lock)
		}
	}
	return ""
}

// waiting says what a goroutine waits for and where. The lock, if any, has just been named.
func (e *explanation) waiting(g *goroutine, named *Lock) string {
	what := "for that lock"
	if named == nil || e.awaitedLock(g) != named {
		what = e.operation(g)
	}
	if g.isService {
		at := placeWithin(g.frames, g.frames[len(g.frames)-1])
		return fmt.Sprintf("applyCh's reader waits %s in %s at %s", what, g.entry(), at)
	}
	frame := withoutWrappers(g.frames)[0]
	return fmt.Sprintf("%s waits %s at %s", subject(frame), what, frame.Line)
}

// withoutLock is for a call that waits for something else, typically for an event loop that is
// itself stuck.
func (e *explanation) withoutLock(caller *goroutine) string {
	service := e.find(func(g *goroutine) bool { return g.isService })
	if service != nil {
		caller = service
	}
	text := e.waiting(caller, nil)
	isStuck := func(g *goroutine) bool {
		return !g.isCall && !g.isService && (g.isSending() || e.awaitedLock(g) != nil)
	}
	if other := e.find(isStuck); other != nil {
		text += ", and " + e.waiting(other, nil)
	}
	return text
}

// awaitedLock returns the lock for which a goroutine waits, or nil.
func (e *explanation) awaitedLock(g *goroutine) *Lock { return e.monitor.awaitedLocks[g.id] }

func (e *explanation) find(matches func(*goroutine) bool) *goroutine {
	if i := slices.IndexFunc(e.goroutines, matches); i >= 0 {
		return e.goroutines[i]
	}
	return nil
}

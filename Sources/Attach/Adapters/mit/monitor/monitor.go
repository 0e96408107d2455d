//go:build go1.25

// Package monitor watches how a node uses locks and time. The stand-ins for the packages sync and
// time report to it, and it finds polling, waiting with the lock held, and deadlocks.
package monitor

import (
	"slices"
	"sync"
	"time"

	"raftarium/shared/protocol"
)

const (
	// A loop is polling once it has locked or read the clock this often without sleeping.
	pollingThreshold = 5000
	// From then on, it is put to sleep whenever it has done so this often.
	pollingAllowance = 4
	pollingSleep     = 5 * time.Millisecond

	// Real timers fire late, and code such as `Sleep(d); if Since(start) > d` depends on it.
	timerLatency    = 200 * time.Microsecond
	timerResolution = time.Millisecond
	// Go runs timers with equal deadlines in random order, so each timer gets its own nanosecond
	// within a slot of this length.
	timerSlot = 1 << 14
)

// A Monitor watches one node from its start until it crashes.
type Monitor struct {
	raftLock   *Lock // the lock that GetState takes
	isProbing  bool  // whether the next lock to be taken is that one
	probeStack stack // where GetState takes it, which is asked too often to look it up each time
	heldLocks  []*Lock
	shared     map[*Lock]*Lock // its own copies of the locks that another node has used first
	pauses
	spins    int
	pollers  map[stack]bool
	timers   int64
	lastNow  time.Time
	warned   map[string]bool
	warnings []protocol.Problem

	// Identifying each goroutine that takes a lock slows a run by a third, so a search does without.
	knowsGoroutines bool
	awaitedLocks    map[int]*Lock // by goroutine
	callees         map[int]int   // the node to which each goroutine has an RPC under way
	contention      contention
}

var (
	// guard protects all monitors and locks. Nothing waits while it is held.
	guard   sync.Mutex
	current = New()
	// outside stands for the goroutines that belong to no node.
	outside = New()
)

// New returns a monitor that has seen nothing.
func New() *Monitor {
	return &Monitor{shared: map[*Lock]*Lock{}, pollers: map[stack]bool{}, warned: map[string]bool{}}
}

// IdentifyGoroutines lets a new monitor explain who waits for whom.
func (m *Monitor) IdentifyGoroutines() {
	m.knowsGoroutines = true
	m.awaitedLocks, m.callees = map[int]*Lock{}, map[int]int{}
}

// identify returns the caller's goroutine, or 0 if the monitor doesn't know goroutines.
func (m *Monitor) identify() int {
	if !m.knowsGoroutines {
		return 0
	}
	return currentGoroutine()
}

// Activate says that this monitor's node is the one that runs from now on.
func (m *Monitor) Activate() {
	guard.Lock()
	defer guard.Unlock()
	current, m.spins, m.isFresh = m, 0, false
}

// Probe calls getState, and notes which lock it takes.
func (m *Monitor) Probe(getState func()) {
	m.setProbing(true)
	getState()
	m.setProbing(false)
}

func (m *Monitor) setProbing(isProbing bool) {
	guard.Lock()
	defer guard.Unlock()
	m.isProbing = isProbing
}

// TakeWarnings returns the new warnings.
func (m *Monitor) TakeWarnings() []protocol.Problem {
	guard.Lock()
	defer guard.Unlock()
	warnings := m.warnings
	m.warnings = nil
	return warnings
}

// HolderIsWaiting reports whether the holder of the Raft lock is in a sleep or an RPC, and so will
// continue.
func (m *Monitor) HolderIsWaiting() bool {
	guard.Lock()
	defer guard.Unlock()
	return m.raftLock.isHeld() && m.raftLock.wait != nil
}

// HeldLocks returns where each lock that is held was taken.
func (m *Monitor) HeldLocks() (places []string) {
	guard.Lock()
	defer guard.Unlock()
	for _, lock := range m.heldLocks {
		for _, holder := range lock.holders {
			places = append(places, holder.place())
		}
	}
	return places
}

func (m *Monitor) warn(kind, message string, where []string) {
	if len(where) > 0 && !m.warned[kind+where[0]] {
		m.warned[kind+where[0]] = true
		m.warnings = append(m.warnings, protocol.Problem{Kind: kind, Message: message, Where: where})
	}
}

// warnIfOwn warns about a wait if the goroutine that now releases the lock is the one that waited.
func (m *Monitor) warnIfOwn(w *wait) {
	if w != nil && w.goroutine == currentGoroutine() {
		m.warn("sleepWithLock", w.call+" is called with the lock from "+w.taken.place()+" held", w.stack.lines())
	}
}

// A wait is a sleep or an RPC by a goroutine that may be the holder of a lock.
type wait struct {
	call         string
	stack, taken stack // where it waits, and where the lock was taken
	goroutine    int
}

// Wait runs block, which takes time, on behalf of the named call in the user's code. The callee is
// the node that an RPC goes to, and otherwise 0.
func Wait(call string, callee int, block func()) {
	guard.Lock()
	m, lock := current, current.raftLock
	m.spins = 0
	goroutine := m.identify()
	if m.knowsGoroutines {
		m.noteCallee(goroutine, callee)
	}
	var own *wait
	if lock.isHeld() && lock.wait == nil {
		// The holder must have started in the same function.
		here := callers()
		for _, holder := range lock.holders {
			if here.entry() == holder.entry() {
				own = &wait{call: call, stack: here, taken: holder.stack}
				lock.wait = own
			}
		}
	}
	guard.Unlock()
	block()
	guard.Lock()
	defer guard.Unlock()
	m.isFresh = true
	delete(m.callees, goroutine)
	if own != nil && lock.wait == own { // Otherwise, another goroutine held the lock and has released it.
		own.goroutine = currentGoroutine()
		lock.wait, lock.lastWait = nil, own
	}
}

func (m *Monitor) noteCallee(goroutine, callee int) {
	m.callees[goroutine] = callee
	for _, lock := range m.heldLocks {
		if slices.ContainsFunc(lock.holders, func(c claim) bool { return c.goroutine == goroutine }) {
			m.contention.blockage = nil
		}
	}
}

// Spin is called for each operation with which a loop can poll. Virtual time stands still while
// any goroutine runs, so such a loop must be put to sleep.
func Spin() {
	guard.Lock()
	m, sleeps := current, false
	m.spins++
	isSuspect := m.spins > pollingThreshold || m.spins > pollingAllowance && len(m.pollers) > 0
	if isSuspect && !m.isProbing && !m.raftLock.isHeld() {
		here := callers()
		if m.spins > pollingThreshold {
			m.pollers[here] = true
			m.warn("polling", "a loop checks a condition without ever sleeping", here.lines())
		}
		if sleeps = m.pollers[here]; sleeps {
			m.spins = 0
		}
	}
	guard.Unlock()
	if sleeps {
		time.Sleep(Lengthen(pollingSleep))
	}
}

// ShiftTimers makes a node's timers fire at other nanoseconds than those of a node with the same clock.
func (m *Monitor) ShiftTimers(random uint64) { m.timers = int64(random % timerSlot) }

// Lengthen returns how long a timer that is set now for a positive duration really takes.
func Lengthen(duration time.Duration) time.Duration {
	if duration > 1<<60 || isOutsideBubble() {
		return duration // A huge one stands for "never", and might overflow.
	}
	guard.Lock()
	defer guard.Unlock()
	current.timers++
	now := time.Now().UnixNano()
	earliest := now + int64(max(duration, timerResolution)+timerLatency)
	return time.Duration((earliest/timerSlot+1)*timerSlot + current.timers%timerSlot - now)
}

// Now returns the virtual time. Like a real clock, it never gives the same reading twice.
func Now() time.Time {
	if isOutsideBubble() {
		return time.Now()
	}
	Spin()
	guard.Lock()
	defer guard.Unlock()
	now := time.Now()
	if !now.After(current.lastNow) {
		now = current.lastNow.Add(time.Nanosecond)
	}
	current.lastNow = now
	return now
}

// isOutsideBubble reports whether this goroutine belongs to no node, like a logger that init has
// started. The clock of a bubble starts in the year 2000.
func isOutsideBubble() bool { return time.Now().Unix() > 1_200_000_000 }

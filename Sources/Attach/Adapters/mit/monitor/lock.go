//go:build go1.25

package monitor

import "slices"

// A Lock is a fair readers-writer lock. Unlike a wait for a sync.Mutex, a wait for a Lock lets
// virtual time pass, so its holder can sleep or wait for an RPC.
type Lock struct {
	owner       *Monitor
	readers     int
	hasWriter   bool
	holders     []claim // oldest first
	wait        *wait   // what a holder is waiting for, if it is a sleep or an RPC
	lastWait    *wait   // one that has ended since the lock was last taken
	first, last *waiter
}

// A claim says where a goroutine has asked for a lock.
type claim struct {
	stack
	goroutine int // 0 unless the monitor knows goroutines
}

type waiter struct {
	claim
	writes  bool
	granted chan struct{}
	next    *waiter
}

// own returns the running node's copy of the lock. Only one node runs at a time, so a package-level
// lock needn't exclude the others, and a node that is paused or has crashed must not block them.
func (l *Lock) own() *Lock {
	m := current
	if isOutsideBubble() {
		m = outside
	}
	if l.owner == nil {
		l.owner = m
	}
	if l.owner == m {
		return l
	}
	if m.shared[l] == nil {
		m.shared[l] = &Lock{owner: m}
	}
	return m.shared[l]
}

func (l *Lock) isHeld() bool { return l != nil && (l.hasWriter || l.readers > 0) }

func (l *Lock) admits(writes bool) bool { return !l.hasWriter && (!writes || l.readers == 0) }

func (l *Lock) grant(writes bool, holder claim) {
	l.owner.contention.blockage = nil
	l.owner.heldLocks = append(l.owner.heldLocks, l)
	l.holders, l.lastWait = append(l.holders, holder), nil
	if l.hasWriter = writes; !writes {
		l.readers++
	}
}

// forgetHolder removes the caller from the holders. Among several readers, that is the latest one
// which took the lock within the most of the same functions. If goroutines are known, only the
// caller's own claims are compared.
func (l *Lock) forgetHolder() {
	own := 0
	if len(l.holders) > 1 {
		here, goroutine, best := callers().frames(), l.owner.identify(), 0
		for i, holder := range l.holders {
			if shared := commonCallers(holder.frames(), here); holder.goroutine == goroutine && shared >= best {
				own, best = i, shared
			}
		}
	}
	l.holders = slices.Delete(l.holders, own, own+1)
}

// Acquire takes the lock. If it isn't free, Acquire waits or returns false.
func (l *Lock) Acquire(writes, waits bool) bool {
	Spin()
	guard.Lock()
	l = l.own()
	m := l.owner
	here := m.probeStack
	if !m.isProbing || here[0] == 0 {
		here = callers()
	}
	if m.isProbing {
		m.raftLock, m.probeStack, m.isProbing = l, here, false
	}
	own := claim{here, m.identify()}
	isFree := l.first == nil && l.admits(writes)
	if isFree {
		l.grant(writes, own)
	}
	if isFree || !waits {
		guard.Unlock()
		return isFree
	}
	w := &waiter{claim: own, writes: writes, granted: make(chan struct{})}
	if m.knowsGoroutines {
		m.awaitedLocks[own.goroutine] = l
	}
	if l.first == nil {
		l.first = w
	} else {
		l.last.next = w
	}
	l.last = w
	guard.Unlock()
	<-w.granted
	return true
}

// Release hands the lock to the goroutines that have waited longest.
func (l *Lock) Release(writes bool) {
	guard.Lock()
	defer guard.Unlock()
	l = l.own()
	switch {
	case writes && l.hasWriter:
		l.hasWriter = false
	case !writes && l.readers > 0:
		l.readers--
	default:
		panic("sync: unlock of unlocked mutex")
	}
	l.owner.warnIfOwn(l.lastWait)
	l.forgetHolder()
	position := slices.Index(l.owner.heldLocks, l)
	if position >= 0 { // A copy of a held lock is not among them.
		l.owner.heldLocks = slices.Delete(l.owner.heldLocks, position, position+1)
	}
	if !l.isHeld() {
		l.wait = nil
	}
	for ; l.first != nil && l.admits(l.first.writes); l.first = l.first.next {
		l.grant(l.first.writes, l.first.claim)
		delete(l.owner.awaitedLocks, l.first.goroutine)
		close(l.first.granted)
	}
}

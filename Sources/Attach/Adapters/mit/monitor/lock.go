//go:build go1.25

package monitor

// A Lock is a fair readers-writer lock. Unlike a wait for a sync.Mutex, a wait for a Lock lets
// virtual time pass, so its holder can sleep or wait for an RPC.
type Lock struct {
	readers     int
	hasWriter   bool
	holder      stack // where the latest holder took the lock
	wait        *wait // what that holder is waiting for, if it is a sleep or an RPC
	first, last *waiter
}

type waiter struct {
	writes  bool
	stack   stack
	granted chan struct{}
	next    *waiter
}

func (l *Lock) isHeld() bool { return l != nil && (l.hasWriter || l.readers > 0) }

func (l *Lock) admits(writes bool) bool { return !l.hasWriter && (!writes || l.readers == 0) }

func (l *Lock) grant(writes bool, holder stack) {
	current.heldLocks++
	if l.hasWriter, l.holder = writes, holder; !writes {
		l.readers++
	}
}

// Acquire takes the lock. If it isn't free, Acquire waits or returns false.
func (l *Lock) Acquire(writes, waits bool) bool {
	Spin()
	guard.Lock()
	here := current.probeStack
	if !current.isProbing || here[0] == 0 {
		here = callers()
	}
	if current.isProbing {
		current.raftLock, current.probeStack, current.isProbing = l, here, false
	}
	isFree := l.first == nil && l.admits(writes)
	if isFree {
		l.grant(writes, here)
	}
	if isFree || !waits {
		guard.Unlock()
		return isFree
	}
	w := &waiter{writes: writes, stack: here, granted: make(chan struct{})}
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
	switch {
	case writes && l.hasWriter:
		l.hasWriter = false
	case !writes && l.readers > 0:
		l.readers--
	default:
		panic("sync: unlock of unlocked mutex")
	}
	if current.heldLocks--; !l.isHeld() {
		l.wait = nil
	}
	for ; l.first != nil && l.admits(l.first.writes); l.first = l.first.next {
		l.grant(l.first.writes, l.first.stack)
		close(l.first.granted)
	}
}

//go:build go1.25

package monitor

import (
	"slices"

	"raftarium/shared/protocol"
)

// Go may delay a goroutine anywhere, but under virtual time each one runs until it blocks. A pause
// holds one goroutine at a point in the code, so that others can overtake it.

// The points of the service, which come before those in the user's code.
const (
	BeforeRead = iota
	BeforeSnapshot
	BeforeCondInstall
)

// How often the fuzzer should choose a point, by what the calm run has seen of it.
const unreachedWeight, lockWeight, sendWeight = 1, 6, 12

var points = []protocol.Point{
	{Name: "service/applyCh", Before: "read", Weight: unreachedWeight},
	{Name: "service/Snapshot", Before: "call", Weight: unreachedWeight},
	{Name: "service/CondInstallSnapshot", Before: "call"},
}

// pauses holds the state of one node's pauses.
type pauses struct {
	armed   []string
	watch   *changeWatch
	waiting []*pause
	begun   []string // the points of the pauses that TakePaused hasn't returned yet
	// Whether the running goroutine has done nothing since a request, a reply, or its sleep ended.
	// Pausing it would only make that event late.
	isFresh bool
}

type pause struct {
	resumed chan struct{}
	// Whether the goroutine may be in the middle of a change, although GetState can run.
	isOpaque bool
}

// AddPoints takes the points in the user's code, and returns the function that is called at them.
func AddPoints(added []protocol.Point) func(int) {
	first := len(points)
	for _, point := range added {
		point.Weight = unreachedWeight
		points = append(points, point)
	}
	return func(number int) { Reach(first + number) }
}

// Points returns all points, with the weights that this process has learned.
func Points() []protocol.Point {
	guard.Lock()
	defer guard.Unlock()
	return slices.Clone(points)
}

// Reach is called by a goroutine that has come to a point. It waits if a pause is armed there.
func Reach(number int) {
	if isOutsideBubble() {
		return
	}
	guard.Lock()
	m, point := current, &points[number]
	isService := number <= BeforeCondInstall
	// Nothing can overtake a goroutine that has the lock.
	canWait := isService || !m.isProbing && !m.raftLock.isHeld()
	switch {
	case canWait && point.Before != "lock":
		point.Weight = sendWeight
	case canWait && !m.isFresh:
		point.Weight = lockWeight
	case point.Weight == unreachedWeight:
		point.Weight = 0
	}
	m.isFresh = m.isFresh && isService
	position := slices.Index(m.armed, point.Name)
	if canWait && !isService {
		position = max(position, slices.Index(m.armed, m.watch.arrive(*point)))
	}
	if position < 0 || !canWait {
		guard.Unlock()
		return
	}
	p := &pause{make(chan struct{}), !isService && (m.raftLock == nil || len(m.heldLocks) > 0)}
	m.waiting, m.begun = append(m.waiting, p), append(m.begun, m.armed[position])
	m.armed = slices.Delete(m.armed, position, position+1)
	guard.Unlock()
	<-p.resumed
}

// Begin is called by a goroutine that is about to enter the user's code, or to return to it.
func Begin() {
	guard.Lock()
	defer guard.Unlock()
	current.isFresh = true
}

// Arm makes the next goroutine that reaches the named point wait there.
func (m *Monitor) Arm(name string) {
	guard.Lock()
	defer guard.Unlock()
	m.armed = append(m.armed, name)
}

// ResumeLatest disarms all points, and lets the goroutine continue that began to wait last. It
// returns false if none waits.
func (m *Monitor) ResumeLatest() bool {
	guard.Lock()
	defer guard.Unlock()
	m.armed, m.watch, m.isFresh = nil, nil, false
	last := len(m.waiting) - 1
	if last >= 0 {
		close(m.waiting[last].resumed)
		m.waiting = m.waiting[:last]
	}
	return last >= 0
}

// HasPause reports whether a goroutine waits at a point, and whether the node's state may therefore
// be half changed.
func (m *Monitor) HasPause() (waits, isOpaque bool) {
	guard.Lock()
	defer guard.Unlock()
	return len(m.waiting) > 0, slices.ContainsFunc(m.waiting, func(p *pause) bool { return p.isOpaque })
}

// TakePaused returns the points at which goroutines have begun to wait since the last call.
func (m *Monitor) TakePaused() (names []string) {
	guard.Lock()
	defer guard.Unlock()
	names, m.begun = m.begun, nil
	return names
}

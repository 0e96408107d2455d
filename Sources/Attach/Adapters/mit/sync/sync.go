//go:build go1.25

// Package sync replaces sync. Its locks work under virtual time, and report to the monitor.
package sync

import (
	"sync"

	"raftarium/mit/monitor"
)

type (
	Cond      = sync.Cond
	Locker    = sync.Locker
	Map       = sync.Map
	Once      = sync.Once
	Pool      = sync.Pool
	WaitGroup = sync.WaitGroup
)

var (
	NewCond  = sync.NewCond
	OnceFunc = sync.OnceFunc
)

func OnceValue[T any](f func() T) func() T               { return sync.OnceValue(f) }
func OnceValues[A, B any](f func() (A, B)) func() (A, B) { return sync.OnceValues(f) }

// SharedOnce replaces a package-level Once, which all nodes share. Its function runs outside every
// node's bubble, because a channel or a goroutine that it creates must serve all of them.
type SharedOnce struct{ once sync.Once }

var outside = make(chan func())

func init() {
	go func() {
		for f := range outside {
			go f()
		}
	}()
}

func (o *SharedOnce) Do(f func()) {
	o.once.Do(func() {
		var running sync.Mutex // A channel or a WaitGroup would belong to the bubble.
		running.Lock()
		outside <- func() {
			defer running.Unlock()
			f()
		}
		running.Lock()
	})
}

type Mutex struct{ lock monitor.Lock }

func (m *Mutex) Lock()         { m.lock.Acquire(true, true) }
func (m *Mutex) TryLock() bool { return m.lock.Acquire(true, false) }
func (m *Mutex) Unlock()       { m.lock.Release(true) }

type RWMutex struct{ lock monitor.Lock }

func (m *RWMutex) Lock()           { m.lock.Acquire(true, true) }
func (m *RWMutex) TryLock() bool   { return m.lock.Acquire(true, false) }
func (m *RWMutex) Unlock()         { m.lock.Release(true) }
func (m *RWMutex) RLock()          { m.lock.Acquire(false, true) }
func (m *RWMutex) TryRLock() bool  { return m.lock.Acquire(false, false) }
func (m *RWMutex) RUnlock()        { m.lock.Release(false) }
func (m *RWMutex) RLocker() Locker { return reader{m} }

type reader struct{ mutex *RWMutex }

func (r reader) Lock()   { r.mutex.RLock() }
func (r reader) Unlock() { r.mutex.RUnlock() }

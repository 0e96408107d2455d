package raft

import "sync"

var once sync.Once

var makeOnce = func() *sync.Once { return new(sync.Once) }

type Raft struct {
	mu      sync.RWMutex
	stopped sync.Once
}

// The callers of a wrapper get the points.
func (rf *Raft) lock() { rf.mu.Lock() }

func (rf *Raft) campaign() {
	rf.lock()
	rf.mu.Unlock()
	go func() {
		rf.mu.RLock()
		defer rf.mu.RUnlock()
	}()
	defer rf.mu.Lock()
}

// A loop is no wrapper, even if something else unlocks.
func (rf *Raft) ticker() {
	for {
		rf.mu.Lock()
	}
}

// The Persister belongs to the lab.
type Persister struct{ mu sync.Mutex }

func (ps *Persister) Save() {
	ps.mu.Lock()
	defer ps.mu.Unlock()
}

//go:build go1.25

// Package deadlock replaces github.com/sasha-s/go-deadlock. Its locks are the monitor's, which
// finds deadlocks by itself. The library's own would stop virtual time while a goroutine waits.
package deadlock

import (
	"io"
	"os"
	"time"

	"raftarium/mit/sync"
)

type (
	Cond      = sync.Cond
	Locker    = sync.Locker
	Map       = sync.Map
	Mutex     = sync.Mutex
	Once      = sync.Once
	Pool      = sync.Pool
	RWMutex   = sync.RWMutex
	WaitGroup = sync.WaitGroup
)

var NewCond = sync.NewCond

type TimerPoolMode int

const (
	TimerPoolDefault TimerPoolMode = iota
	TimerPoolEnabled
	TimerPoolDisabled
)

// Opts can be set as in the library, and has no effect.
var Opts = struct {
	Disable, DisableLockOrderDetection, PrintAllCurrentGoroutines bool

	DeadlockTimeout     time.Duration
	OnPotentialDeadlock func()
	MaxMapSize          int
	LogBuf              io.Writer
	TimerPool           TimerPoolMode
}{LogBuf: os.Stderr}

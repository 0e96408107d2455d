package raft

import (
	"fmt"
	"runtime"
	"strings"
	"sync/atomic"
	"testing"
	"time"
)

type zzSetup struct {
	nodes         int
	base          uint64 // Each node starts from a snapshot with this index and term.
	snapshotEvery uint64
	attempts      int  // The election timeouts are random, so the test runs this many times.
	isStrict      bool // whether a harmless violation fails the test too
	options       zzOptions
	check         func(*zzCluster, *zzStep)
}

// zzTest runs a schedule in another goroutine, so that it can report a step that never ends.
func zzTest(t *testing.T, setup zzSetup, schedule func(*zzCluster)) {
	var steps int64
	done := make(chan struct{})
	go func() {
		defer close(done)
		for attempt := 0; attempt < setup.attempts && !t.Failed(); attempt++ {
			schedule(zzNewCluster(t, setup, &steps))
		}
	}()
	for seen, waits := int64(-1), 0; ; waits++ {
		select {
		case <-done:
			return
		case <-time.After(50 * time.Millisecond):
		}
		if now := atomic.LoadInt64(&steps); now != seen {
			seen, waits = now, 0
		}
		var memory runtime.MemStats
		runtime.ReadMemStats(&memory)
		if waits > 40 || waits > 0 && memory.HeapAlloc > 1<<30 {
			// Only a panic stops the other goroutine.
			panic("a step never ends:\n" + zzStacks(true))
		}
	}
}

func zzStacks(ofAllGoroutines bool) string {
	buffer := make([]byte, 1<<16)
	return string(buffer[:runtime.Stack(buffer, ofAllGoroutines)])
}

// failf shows the steps so far, and ends the test.
func (c *zzCluster) failf(format string, values ...interface{}) {
	if len(c.lines) > 60 {
		c.lines = append([]string{"..."}, c.lines[len(c.lines)-60:]...)
	}
	c.t.Errorf("\n%s\n%s", strings.Join(c.lines, "\n"), fmt.Sprintf(format, values...))
	runtime.Goexit()
}

func (c *zzCluster) reportf(isHarmless bool, format string, values ...interface{}) {
	if !isHarmless || c.setup.isStrict {
		c.failf(format, values...)
	}
}

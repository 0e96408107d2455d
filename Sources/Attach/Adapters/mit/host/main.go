//go:build go1.25

// Package host runs a solution of MIT's Raft lab (6.824, now 6.5840) under virtual time.
//
// It knows the solution only through its Make function, and uses reflection for the rest, because
// the lab's types have changed over the years and every solution has its own fields.
package host

import (
	"os"
	"reflect"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"testing"

	"raftarium/shared/protocol"
)

// Main serves the attach protocol. The map holds the user's values for the option --field.
func Main(makeRaft any, fields map[string]string, year int) {
	runtime.GOMAXPROCS(1)
	// Only a test can create a synctest bubble.
	run := func(t *testing.T) {
		lab := &lab{
			t: t, makeRaft: reflect.ValueOf(makeRaft), year: testerYear(year),
			profile: new(profile), servers: map[int]*server{},
		}
		if os.Getenv(studyVariable) != "" {
			study(lab, fields)
		} else {
			serve(lab)
		}
	}
	matchAll := func(_, _ string) (bool, error) { return true, nil }
	testing.Main(matchAll, []testing.InternalTest{{Name: "attach", F: run}}, nil, nil)
}

func serve(lab *lab) {
	var heap collector
	greet := func() protocol.Greeting {
		lab.profile = loadProfile()
		protocol.Variables = lab.profile.variables()
		heap.takeOver()
		return protocol.Greeting{
			Name:     "MIT 6.5840",
			Tick:     int(tick.Milliseconds()),
			Faults:   "mit",
			Tester:   "mit",
			Points:   lab.profile.Points,
			Stage:    lab.profile.Stage,
			Written:  lab.profile.Written,
			Untested: lab.profile.Untested,
			Notes:    lab.profile.Notes,
			Guessed:  lab.profile.Guessed,
			Error:    lab.profile.Error,
		}
	}
	protocol.Serve(greet, func(request *protocol.Request, answer *protocol.Answer) {
		heap.collectIfDue()
		lab.handle(request, answer)
	})
}

// A collector collects garbage between requests. During a request, the garbage collector would
// change the order in which the node's goroutines run.
type collector struct {
	requests int
	limit    uint64
}

const minimumHeap = 16 << 20

func (c *collector) takeOver() {
	debug.SetGCPercent(-1)
	debug.SetMemoryLimit(200 << 20) // for a node that allocates very much
	c.limit = minimumHeap
}

func (c *collector) collectIfDue() {
	if c.requests++; c.requests%64 == 0 && heapSize() > c.limit {
		runtime.GC()
		c.limit = 2*heapSize() + minimumHeap
	}
}

func heapSize() uint64 {
	samples := []metrics.Sample{{Name: "/memory/classes/heap/objects:bytes"}}
	metrics.Read(samples)
	return samples[0].Value.Uint64()
}

package trace

import (
	"reflect"
	"sync"
	"testing"
	"time"
)

type entry struct{ Index, Term int }

type role int

func (role) String() string { panic("the tracer must not call the user's methods") }

type chain struct{ Next *chain }

func TestValuesAreDescribedBriefly(t *testing.T) {
	Name("Leader", role(2))
	Name("nobody", -1, "votedFor")
	cycle := new(chain)
	cycle.Next = cycle
	var loop interface{}
	loop = &loop
	type ApplyMsg struct{ SnapshotTerm int }
	current.startedAt = time.Date(2000, 1, 1, 0, 2, 0, 0, time.UTC)
	for _, c := range []struct {
		value interface{}
		want  string
	}{
		{nil, "nil"},
		{(*entry)(nil), "nil"},
		{"a\x1b", `"a\x1b"`},
		{role(2), "Leader"},
		{role(3), "3"},
		{struct{ votedFor, term int }{-1, -1}, "{votedFor:nobody(-1) term:-1}"},
		{150 * time.Millisecond, "150ms"},
		{time.Date(2000, 1, 1, 0, 2, 3, 45e6, time.UTC), "start+3.045s"},
		{loop, ""},
		{[]ApplyMsg{{1}}, "len 1"},
		{[]struct{ *entry }{{}}, "[nil:tnil]"},
		{[]byte("a"), "1 byte"},
		{[]byte("abc"), "3 bytes"},
		{[]struct{ Term int }{{1}, {2}}, "[t1 t2]"},
		{[]*entry{{6, 2}, nil}, "[6:t2 nil]"},
		{[]entry{{1, 1}, {2, 1}, {3, 1}, {4, 1}, {5, 2}, {6, 2}, {7, 3}}, "[1:t1 2:t1 (2 more) 5:t2 6:t2 7:t3]"},
		{map[int]bool{3: true, 1: false, 2: true}, "[1:false 2:true 3:true]"},
		{make([]int, 10), "len 10"},
		{cycle, "{Next:{Next:{Next:{...}}}}"},
		{new(sync.Mutex), ""},
	} {
		if got := text(reflect.ValueOf(c.value), "", 0); got != c.want {
			t.Errorf("%T: got %s, want %s", c.value, got, c.want)
		}
	}
}

func TestChangesAreFoundBehindPointersAndInMaps(t *testing.T) {
	type progress struct{ Match, Next int }
	type Raft struct {
		mu    sync.Mutex
		self  *Raft
		peers map[int]*progress
		votes map[int]bool
	}
	raft := &Raft{peers: map[int]*progress{2: {0, 1}}, votes: map[int]bool{1: true}}
	raft.self = raft
	program.Receivers = map[string]string{"Raft": "r"}
	var n node
	n.roots[0] = reflect.ValueOf(raft)
	n.changes()

	raft.mu.Lock()
	raft.peers[2].Match, raft.votes = 5, map[int]bool{3: false}
	want := []value{
		{Name: "r.peers[2].Match", Field: "r.peers[2].Match", Old: "0", Value: "5"},
		{Name: "r.votes[3]", Field: "r.votes[3]", Value: "false"},
		{Name: "r.votes[1]", Field: "r.votes[1]", Old: "true", Value: "-"},
	}
	if got := n.changes(); !reflect.DeepEqual(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
	if got := n.changes(); got != nil {
		t.Errorf("got %v, although nothing has changed", got)
	}
	if got := n.pathOf(reflect.ValueOf(raft.peers[2])); got != "r.peers[2]" {
		t.Errorf("a pointer to r.peers[2] is called %q", got)
	}
}

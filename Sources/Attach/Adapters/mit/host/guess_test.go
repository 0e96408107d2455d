//go:build go1.25

package host

import (
	"reflect"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"raftarium/mit/monitor"
	"raftarium/shared/protocol"
)

// These tests show the guesses a node's struct at chosen points of a calm run. No Raft runs.

type testEntry struct {
	Term    int
	Command any
}

type indexedEntry struct {
	Index, Term int
	Command     any
}

type testPersister struct{ snapshot []byte }

func (p testPersister) ReadSnapshot() []byte { return p.snapshot }
func (testPersister) ReadRaftState() []byte  { return nil }

// The history that idleNode has applied.
var (
	testTerms    = map[int64]int64{1: 4, 2: 4, 3: 6}
	testCommands = []int64{11, 12, 13}
	testLog      = []testEntry{{4, 11}, {4, 12}, {6, 13}}
)

// idleNode returns n2, which the lab calls server 1, in term 6.
func idleNode(raft any) *node {
	return &node{
		lab:     &lab{raftType: reflect.TypeOf(raft)},
		server:  &server{id: 2, clusterSize: 3, persister: reflect.ValueOf(testPersister{})},
		service: &service{commands: testCommands},
		raft:    reflect.ValueOf(raft),
		term:    6,
		monitor: monitor.New(),
	}
}

func concluded(g *stateGuesses) *profile {
	p := new(profile)
	g.conclude(p)
	return p
}

// studyLeader returns the state of a leader whose followers have its whole log, and the objection
// for each variable that stays unknown.
func studyLeader(raft any, options fieldOptions) (*protocol.State, map[string]string) {
	n := idleNode(raft)
	g := newStateGuesses(n, options)
	n.isLeader = true
	g.checkSettled(n, testTerms)
	followers := []*node{{server: &server{id: 1}}, {server: &server{id: 3}}}
	g.match.checkLeader(n, followers)
	g.next.checkLeader(n, followers)
	p, objections := new(profile), map[string]string{}
	for _, u := range g.conclude(p) {
		objections[u.option] = u.objection
	}
	return p.state(n), objections
}

func TestEveryConventionGivesTheSameState(t *testing.T) {
	type hardState struct{ Voted_For int }
	type progress struct{ Next, Match uint64 }
	commit := new(atomic.Int64)
	commit.Store(3)
	want := &protocol.State{
		Role: protocol.Leader, Term: 6, Vote: protocol.Known(2), Commit: protocol.Known(3),
		Log:   &protocol.Log{BaseTerm: protocol.Known(0), Terms: []int64{4, 4, 6}, Commands: testCommands},
		Match: []int64{3, 0, 3}, Next: []int64{4, 0, 4},
	}
	type figure2 struct {
		votedFor, commitIndex, lastLogIndex int
		log                                 []testEntry
		matchIndex, nextIndex               []int
	}
	type nested struct {
		hard      *hardState
		committed *atomic.Int64
		pending   []testEntry
		history   []*indexedEntry
		peers     map[uint64]*progress
	}
	padded := slices.Concat(make([]testEntry, 1), testLog, make([]testEntry, 50))
	for name, raft := range map[string]any{
		"a placeholder at index 0": &figure2{1, 3, 0, padded[:4], []int{3, 0, 3}, []int{4, 1, 4}},
		"indexes from 0":           &figure2{1, 2, 0, testLog, []int{2, -1, 2}, []int{3, 0, 3}},
		"a preallocated log":       &figure2{1, 3, 3, padded, []int{3, 0, 3}, []int{4, 1, 4}},
		"structs, atomics and maps": &nested{
			&hardState{1}, commit, testLog[2:], []*indexedEntry{{1, 4, 11}, {2, 4, 12}, {3, 6, 13}},
			map[uint64]*progress{0: {4, 3}, 2: {4, 3}},
		},
	} {
		if got, objections := studyLeader(raft, nil); !reflect.DeepEqual(got, want) || len(objections) > 0 {
			t.Errorf("%s: got %+v with the log %+v\n%s", name, got, got.Log, objections)
		}
	}
}

func TestALogBehindAnInterfaceIsReadWhileItKeepsItsType(t *testing.T) {
	type memoryLog struct{ entries []testEntry }
	type sliceLog []testEntry
	type solution struct{ log any }
	for _, log := range []any{&memoryLog{testLog}, sliceLog(testLog)} {
		raft := &solution{log}
		n := idleNode(raft)
		g := newStateGuesses(n, nil)
		g.checkSettled(n, testTerms)
		if got := concluded(g).state(n).Log; got == nil || !slices.Equal(got.Commands, testCommands) {
			t.Errorf("%T: got the log %+v", log, got)
		}
		raft.log = struct{}{}
		if got := concluded(g).state(n).Log; got != nil {
			t.Errorf("%T: got the log %+v from another type", log, got)
		}
	}
}

func TestAFieldNeedsBothItsNameAndItsBehavior(t *testing.T) {
	raft := &struct{ commitIndex, settled, currentTerm int }{9, 3, 6}
	for _, c := range []struct {
		options   fieldOptions
		commit    protocol.Number
		objection string
	}{
		{nil, protocol.Number{}, "at index 3, but commitIndex was 9"},
		{fieldOptions{"commit": "currentTerm"}, protocol.Number{}, "but currentTerm was 6"},
		{fieldOptions{"commit": "rf.settled"}, protocol.Known(3), ""},
	} {
		got, objections := studyLeader(raft, c.options)
		if got.Commit != c.commit || !strings.Contains(objections["commit"], c.objection) {
			t.Errorf("%v: got commitIndex %v\n%s", c.options, got.Commit, objections)
		}
	}
}

func TestAFieldIsBelievedOnlyBetweenConfirmationAndRefutation(t *testing.T) {
	raft := &struct{ commitIndex int }{3}
	n := idleNode(raft)
	g := newStateGuesses(n, nil)
	if p := new(profile); g.conclude(p) != nil || p.Commit != nil {
		t.Errorf("got %+v before any observation", p)
	}
	for i, value := range []int{3, 2, 3} {
		raft.commitIndex = value
		g.checkSettled(n, testTerms)
		if isBelieved := concluded(g).Commit != nil; isBelieved != (i == 0) {
			t.Errorf("after observation %d, believed is %t", i+1, isBelieved)
		}
	}
}

func TestThePeersAreNotTakenForAHiddenLog(t *testing.T) {
	type peer struct {
		name any
		id   int
	}
	raft := &struct {
		peers []*peer
		log   any
	}{[]*peer{{"a", 1}, {"b", 2}, {"c", 3}}, func() []testEntry { return testLog }}
	_, objections := studyLeader(raft, nil)
	if objection, isUnknown := objections["log"]; !isUnknown || objection != "" {
		t.Errorf("got the objections %q", objections)
	}
}

func TestACompactedLogIsReadOnlyIfAConventionExplainsIt(t *testing.T) {
	type withBase struct {
		log                  []testEntry
		offset, snapshotTerm int
	}
	type withIndexes struct{ log []indexedEntry }
	indexed := []indexedEntry{{}, {1, 4, 11}, {2, 4, 12}, {3, 6, 13}}
	rest := &protocol.Log{Base: 2, BaseTerm: protocol.Known(4), Terms: []int64{6}, Commands: []int64{13}}
	for name, c := range map[string]struct {
		before, after any
		want          *protocol.Log
	}{
		"the last compacted index":    {&withBase{log: testLog}, &withBase{testLog[2:], 2, 4}, rest},
		"the first retained index":    {&withBase{log: testLog}, &withBase{testLog[2:], 3, 4}, rest},
		"a placeholder with the term": {&withBase{log: testLog}, &withBase{testLog[1:], 2, 0}, rest},
		"indexes in the entries":      {&withIndexes{indexed}, &withIndexes{indexed[2:]}, rest},
		"no index at all":             {&withBase{log: testLog}, &withBase{testLog[2:], 9, 4}, nil},
	} {
		before, after := idleNode(c.before), idleNode(c.after)
		after.service.snapshotIndex = 2
		g := newStateGuesses(before, nil)
		g.checkSettled(before, testTerms)
		g.log.beginCompaction()
		g.checkSettled(after, testTerms)
		if got := concluded(g).state(after).Log; !reflect.DeepEqual(got, c.want) {
			t.Errorf("%s: got %+v", name, got)
		}
	}
}

// snapshotNode returns a node whose service has taken one snapshot, and whose Persister has another.
func snapshotNode(raft any, taken, saved int64) *node {
	n := idleNode(raft)
	if n.service.snapshotIndex = taken; saved > 0 {
		n.server.persister = reflect.ValueOf(testPersister{encodeSnapshot(testCommands[:saved])})
	}
	return n
}

func TestALogIsNeverReadAtTheWrongIndexes(t *testing.T) {
	type own struct {
		log []indexedEntry
		cut int
	}
	type plain struct {
		log                []testEntry
		snapshotIndex, cut int
	}
	const unknown = -1
	indexed, whole, tail := []indexedEntry{{1, 4, 11}, {2, 4, 12}, {3, 6, 13}}, &plain{log: testLog}, testLog[2:]
	for name, c := range map[string]struct {
		before, after, now any
		taken, saved, base int64
	}{
		"empty and unsaved":     {&own{indexed, 0}, &own{indexed[2:], 2}, &own{nil, 3}, 3, 2, 3},
		"empty without a field": {&own{indexed, 0}, &own{indexed[2:], 0}, &own{}, 3, 2, unknown},
		"shortened and saved":   {whole, &plain{log: tail}, &plain{}, 3, 3, 3},
		"shortened first":       {whole, &plain{log: tail}, &plain{}, 3, 2, unknown},
		"saved first":           {whole, &plain{log: tail}, &plain{log: tail}, 3, 3, unknown},
		"two fields disagree":   {whole, &plain{tail, 2, 2}, &plain{tail, 3, 2}, 3, 3, unknown},
		"an initial value":      {whole, &plain{tail, 1, 0}, whole, 0, 0, unknown},
	} {
		g := newStateGuesses(idleNode(c.before), nil)
		g.checkSettled(idleNode(c.before), testTerms)
		g.log.beginCompaction()
		g.checkSettled(snapshotNode(c.after, 2, 2), testTerms)
		got := concluded(g).state(snapshotNode(c.now, c.taken, c.saved)).Log
		if (got == nil) != (c.base == unknown) || got != nil && got.Base != c.base {
			t.Errorf("%s: got %+v", name, got)
		}
	}
}

func TestAnIndexThatLagsIsNotTakenToCountFromZero(t *testing.T) {
	type raft struct {
		commitIndex int
		matchIndex  []int
	}
	for _, initial := range []int{-1, 0} {
		empty, full := idleNode(&raft{initial, []int{initial, 0, initial}}), idleNode(&raft{2, []int{2, 0, 2}})
		empty.isLeader, empty.service.commands = true, nil
		g := newStateGuesses(empty, nil)
		g.checkSettled(empty, nil)
		g.checkSettled(full, testTerms)
		g.match.checkLeader(full, []*node{{server: &server{id: 1}}})
		if p := concluded(g); (p.Commit != nil) != (initial < 0) || (p.Match != nil) != (initial < 0) {
			t.Errorf("from %d: got %+v", initial, p)
		}
	}
}

func TestAnEmptyWrapperIsNoSignOfSnapshots(t *testing.T) {
	n, s := idleNode(new(pushRaft)), new(signs)
	n.answer = new(protocol.Answer)
	for i, saved := range []string{"{}", "{}", "{data}"} {
		n.server.persister, n.server.hasSeenSnapshot = reflect.ValueOf(testPersister{[]byte(saved)}), i > 0
		if s.look(n); s.compacts != (i == 2) {
			t.Errorf("after observation %d, compacts is %t", i+1, s.compacts)
		}
	}
}

type pushArgs struct {
	PrevTerm, LeaderTerm, PrevIdx int
	Batch                         []testEntry
	leaderID                      int
}

type pushReply struct{ Conflict, Accepted bool }

type pushRaft struct{ ballot int }

func (*pushRaft) Push(*pushArgs, *pushReply) {}

func TestTheFieldsOfARenamedRPCAreFound(t *testing.T) {
	n := idleNode(new(pushRaft))
	n.isLeader, n.probe = true, &operation{isDone: true}
	n.lab.servers = map[int]*server{1: {node: new(node)}, 2: {node: n}, 3: {node: new(node)}}
	m := newMessageGuesses(&calmRun{lab: n.lab, terms: testTerms, indexes: map[int64]int64{13: 3}}, nil)
	// This solution counts indexes from 0.
	args := reflect.ValueOf(&pushArgs{PrevTerm: 4, LeaderTerm: 6, PrevIdx: 1, Batch: testLog[2:]})
	push := rpc{"Push", classify("Push", args)}
	m.byRPC[push] = m.newRPCGuesses(n.lab.raftType.Method(0))
	m.checkRequest(push, n, args)
	m.byRPC[push].checkReply(push.kind, n, reflect.ValueOf(pushReply{Accepted: true}))
	p := new(profile)
	m.conclude(p)

	got := []protocol.Message{p.request(push, args), p.reply(push, args, reflect.ValueOf(pushReply{Conflict: true}))}
	known := protocol.Known
	want := []protocol.Message{
		{Kind: "AppendEntries", Term: known(6), Index: known(2), LogTerm: known(4), Count: known(1)},
		{Kind: "AppendEntriesReply", OK: protocol.KnownFlag(false)},
	}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("\n got %+v\nwant %+v", got, want)
	}
	if len(p.Notes) != 1 || !strings.Contains(p.Notes[0], "leaderID") {
		t.Errorf("got %q, want a note about the lowercase field", p.Notes)
	}
}

func TestAnRPCIsClassifiedByItsNameOrElseItsArguments(t *testing.T) {
	for _, c := range []struct {
		method string
		args   any
		want   kind
	}{
		{"RequestVote", struct{ PreVote bool }{false}, voteKind},
		{"RequestVote", struct{ PreVote bool }{true}, preVoteKind},
		{"Solicit", struct{ LastLogTerm int }{}, voteKind},
		{"AppendEntries", struct{ Snapshot []byte }{}, appendKind},
		{"AppendEntries", struct{ Snapshot []byte }{[]byte{1}}, snapshotKind},
		{"Transfer", struct{ Data []byte }{}, snapshotKind},
		{"Ping", struct{ Term int }{}, heartbeatKind},
		{"Debug", struct{ Term int }{}, otherKind},
	} {
		if got := classify(c.method, reflect.ValueOf(c.args)); got != c.want {
			t.Errorf("%s%+v: got %q, want %q", c.method, c.args, kindNames[got], kindNames[c.want])
		}
	}
}

func TestAWrongFieldOptionListsTheChoices(t *testing.T) {
	n := &node{lab: new(lab), raft: reflect.ValueOf(new(pushRaft))}
	n.lab.learnType(n.raft)
	if err := (fieldOptions{"vote": "ballot", "Push.index": "PrevIdx"}).check(n); err != nil {
		t.Error(err)
	}
	for name, want := range map[string]string{"vote": "ballot", "Push.ok": "Conflict, Accepted", "Pull.ok": "baseTerm"} {
		if err := (fieldOptions{name: "choice"}).check(n); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %s among the choices", name, err, want)
		}
	}
}

func TestANegativeIndexIsReportedAsZeroAndKept(t *testing.T) {
	n := idleNode(&struct {
		commit int
		match  []int
	}{-2, []int{0, -1, -1}})
	n.isLeader = true
	for offset, want := range []map[string]int64{{"commit": -2, "match3": -1}, {"commit": -2}} {
		p := profile{
			Commit: &field{Path: []int{0}, Offset: int64(offset)},
			Match:  &progressLayout{List: &field{Path: []int{1}}, Element: &field{Offset: int64(offset)}},
		}
		if got := p.state(n); got.Commit.Value != 0 || got.Match[2] != 0 || !reflect.DeepEqual(got.Negative, want) {
			t.Errorf("with offset %d: got %+v", offset, got)
		}
	}
}

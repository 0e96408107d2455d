package protocol

import (
	"fmt"
	"os"
	"os/exec"
	"reflect"
	"strings"
	"testing"
)

func TestRequestsAreDecoded(t *testing.T) {
	for line, want := range map[string]Request{
		`{"do":"start","nodes":5,"base":4,"snapshotEvery":3,"node":2,"draw":-9007199254740993}`: {
			Do: "start", Nodes: 5, Base: 4, SnapshotEvery: 3, Node: 2, Draw: -9007199254740993,
		},
		`{"max-inflight":2,"max-message-bytes":20,"pre-vote":1,"check-quorum":1}`: {
			MaxInflight: 2, MaxMessageBytes: 20, PreVote: true, CheckQuorum: true,
		},
		`{"from":3,"call":7,"reply":8,"more":true,"data":"AP8="}`: {
			From: 3, Call: 7, Reply: 8, More: true, Data: []byte{0, 255},
		},
		`{"command":6,"op":"put","key":"a:b","value":"1"}`: {Command: 6, Op: "put", Key: "a:b", Value: "1"},
		`{"point":"applier/2","trace":true,"last":true}`:   {Point: "applier/2", Trace: true, Last: true},
		`{"newText":"x","newNumber":1,"writes":2}`:         {Writes: 2},
	} {
		var got Request
		if err := got.decode([]byte(line)); err != nil || !reflect.DeepEqual(got, want) {
			t.Errorf("%s: got %+v (%v)", line, got, err)
		}
	}
}

func TestMalformedRequestsAreRejected(t *testing.T) {
	for _, line := range []string{`tick`, `{"node":}`, `{"node":1.5,"draw":1}`, `{"data":"%"}`} {
		if new(Request).decode([]byte(line)) == nil {
			t.Errorf("%s was accepted", line)
		}
	}
}

// Raftarium checks a zero, but not a value that is missing.
func TestAnswersOmitOnlyWhatIsUnknown(t *testing.T) {
	for want, answer := range map[string]Answer{
		`{}`: {},
		`{"state":{"role":"follower","term":0,"log":{"base":0,"terms":[1]}}}`: {
			State: &State{Role: Follower, Log: &Log{Terms: []int64{1}}},
		},
		`{"state":{"role":"leader","term":2,"vote":1,"commit":0,` +
			`"log":{"base":5,"baseTerm":1,"terms":[1,2],"commands":[7,0]},"match":[0,6],"next":[0,7]}}`: {
			State: &State{
				Role: Leader, Term: 2, Vote: Known(1), Commit: Known(0), Match: []int64{0, 6}, Next: []int64{0, 7},
				Log: &Log{Base: 5, BaseTerm: Known(1), Terms: []int64{1, 2}, Commands: []int64{7, 0}},
			},
		},
		`{"send":[{"to":2,"kind":"AppendEntries","term":3,"index":4,"logTerm":1,"count":0,"commit":2,` +
			`"call":9,"data":"AP8="},{"to":3,"ok":false,"reply":8,"data":""}]}`: {
			Send: []Message{
				{
					To: 2, Kind: "AppendEntries", Term: Known(3), Index: Known(4), LogTerm: Known(1),
					Count: Known(0), Commit: Known(2), Call: 9, Data: []byte{0, 255},
				},
				{To: 3, OK: KnownFlag(false), Reply: 8},
			},
		},
		`{"applied":[{"index":1,"command":0},{"index":2,"snapshot":true,"commands":[0,4]}]}`: {
			Applied: []Applied{{Index: 1}, {Index: 2, Snapshot: true, Commands: []int64{0, 4}}},
		},
		`{"busy":true,"accepted":3,"restored":0,"paused":["beat/1"],"abort":"a \"b\"\n"}`: {
			Busy: true, Accepted: Known(3), Restored: Known(0), Paused: []string{"beat/1"}, Error: "a \"b\"\n",
		},
	} {
		var out encoder
		out.answer(&answer, nil)
		if string(out.bytes) != want {
			t.Errorf("\n got %s\nwant %s", out.bytes, want)
		}
	}
}

// Serve takes over the process, so the test of it runs this program again as an adapter.
func TestMain(m *testing.M) {
	if len(os.Args) == 2 && os.Args[1] == "serve" {
		sourceFolder = "/lab/"
		Serve(func() Greeting { return Greeting{Name: "toy"} }, handleAsToy)
	}
	os.Exit(m.Run())
}

func handleAsToy(request *Request, answer *Answer) {
	fmt.Println("what the user's code prints")
	answer.State = &State{Role: Follower}
	switch request.Do {
	case "send":
		answer.Send = []Message{{To: 3, Call: 1}, {To: 2, Call: 2}, {To: 3, Call: 3}}
	case "draw":
		answer.Error = fmt.Sprintf("%x", Random())
	case "exit":
		Exit(os.Exit)(3)
	case "fatal":
		Fatalf(nil)("term %d", 2)
	case "divide":
		answer.State.Term /= request.Draw
	}
}

func TestAConversation(t *testing.T) {
	const state = `{"state":{"role":"follower","term":0}}`
	var input, want string
	for _, exchange := range [][2]string{
		{`{"do":"hello"}`, `{"protocol":1,"name":"toy","parallel":true}`},
		// A state is repeated only for another node, or after a restart.
		{`{"do":"start","node":1}`, state},
		{`{"do":"tick","node":1}`, `{}`},
		{`{"do":"tick","node":2}`, state},
		{`{"do":"restart","node":1}`, state},
		{
			`{"do":"send","node":1}`,
			`{"send":[{"to":2,"call":2,"data":""},{"to":3,"call":1,"data":""},{"to":3,"call":3,"data":""}]}`,
		},
		// Recordings depend on these numbers, which are SplitMix64's first for each seed.
		{`{"do":"draw","node":1,"draw":1}`, `{"abort":"910a2dec89025cc1"}`},
		{`{"do":"draw","node":1,"draw":0}`, `{"abort":"e220a8397b1dcdaf"}`},
		{`{"do":"exit","node":1}`, `{"problems":[{"kind":"panic","message":"os.Exit(3)"}]}`},
		{`{"do":"fatal","node":1}`, `{"problems":[{"kind":"panic","message":"log.Fatal: term 2"}]}`},
		{`{"do":"divide","node":1}`, `{"problems":[{"kind":"panic","message":"integer divide by zero"}]}`},
	} {
		input, want = input+exchange[0]+"\n", want+exchange[1]+"\n"
	}
	var printed strings.Builder
	adapter := exec.Command(os.Args[0], "serve")
	adapter.Stdin, adapter.Stderr = strings.NewReader(input), &printed
	if got, err := adapter.Output(); err != nil || string(got) != want {
		t.Errorf("got (%v)\n%swant\n%s", err, got, want)
	}
	if !strings.Contains(printed.String(), "what the user's code prints") {
		t.Errorf("standard error has %q", printed.String())
	}
}

func TestOnlyTheUsersFilesAreNamed(t *testing.T) {
	defer func(folder string) { sourceFolder = folder }(sourceFolder)
	sourceFolder = "/lab/"
	for path, want := range map[string]bool{
		"/lab/raft/log.go": true, "/lab/log/log.go": false,
		"/lab/raft/zz_raftarium_host.go": false, "/go/src/sort/sort.go": false,
	} {
		if name, got := UserFile(path); got != want || got && name != "raft/log.go" {
			t.Errorf("%s: got %s, %t", path, name, got)
		}
	}
}

// Package protocol is the adapter's side of the attach protocol (Guide/AttachProtocol.md).
package protocol

// Greeting is the answer to the first request.
type Greeting struct {
	Protocol int      `json:"protocol"` // Serve sets it.
	Name     string   `json:"name,omitempty"`
	Tick     int      `json:"tick,omitempty"`
	Faults   string   `json:"faults,omitempty"`
	Stage    string   `json:"stage,omitempty"`
	Written  string   `json:"written,omitempty"`
	Untested string   `json:"untested,omitempty"`
	Base     int      `json:"base,omitempty"`
	Notes    []string `json:"notes,omitempty"`
	Error    string   `json:"error,omitempty"`
	Parallel bool     `json:"parallel"` // Serve sets it.
	Tester   string   `json:"tester,omitempty"`
	Options  []string `json:"options,omitempty"`
	Points   []Point  `json:"points,omitempty"`
	Trace    bool     `json:"trace,omitempty"` // Serve sets it.
	Store    bool     `json:"store,omitempty"`
	Guessed  []string `json:"guessed,omitempty"`
}

// Point is a place in the code at which a goroutine can be paused.
type Point struct {
	Name   string `json:"name"`
	Where  string `json:"where,omitempty"`
	Before string `json:"before"`          // lock, send, read, or call
	Weight int    `json:"weight"`          // how often the fuzzer should choose it
	After  string `json:"after,omitempty"` // the new role, if it counts only after a change
	// For a send: its channel, and a function that receives from a channel of that name.
	Channel  string `json:"-"`
	Receiver string `json:"-"`
}

// Request is one line from Raftarium.
type Request struct {
	Do            string `json:"do"`
	Node          int    `json:"node"`
	Draw          int64  `json:"draw"`
	Nodes         int    `json:"nodes"`
	Base          int    `json:"base"`
	SnapshotEvery int    `json:"snapshotEvery"`
	Strict        bool   `json:"strict"`
	Quick         bool   `json:"quick"`
	Clock         int64  `json:"clock"`
	From          int    `json:"from"`
	Data          []byte `json:"data"`
	Call          int64  `json:"call"`
	Reply         int64  `json:"reply"`
	More          bool   `json:"more"`
	Command       int64  `json:"command"`
	Point         string `json:"point"`
	Trace         bool   `json:"trace"`
	Last          bool   `json:"last"`
	Brief         bool   `json:"brief"`
	Op            string `json:"op"`
	Key           string `json:"key"`
	Value         string `json:"value"`
	Writes        int    `json:"writes"`
	Unreachable   int    `json:"unreachable"` // bit N stands for node N

	// The cluster's options for the library. Zero stands for the default.
	MaxInflight     int  `json:"max-inflight"`
	MaxMessageBytes int  `json:"max-message-bytes"`
	PreVote         bool `json:"pre-vote"`
	CheckQuorum     bool `json:"check-quorum"`
}

// Number is an optional number. Its zero value is unknown.
type Number struct {
	Value   int64
	IsKnown bool
}

// Known returns a known number.
func Known(value int64) Number { return Number{value, true} }

// Flag is an optional Boolean. Its zero value is unknown.
type Flag struct{ Value, IsKnown bool }

// KnownFlag returns a known flag.
func KnownFlag(value bool) Flag { return Flag{value, true} }

// The roles of a node.
const (
	Follower     = "follower"
	PreCandidate = "precandidate"
	Candidate    = "candidate"
	Leader       = "leader"
)

// State is what a node holds in memory.
type State struct {
	Role         string
	Term         int64
	Vote, Commit Number
	Log          *Log             // nil if unknown
	Match, Next  []int64          // a leader's values for each node; nil if unknown
	Negative     map[string]int64 // the values that are reported as 0, by field
}

// Log lists the entries after index Base.
type Log struct {
	Base     int64
	BaseTerm Number
	Terms    []int64
	Commands []int64 // omitted unless it is as long as Terms
}

// Message is a message that a node sent. Only To and Data are required.
type Message struct {
	To                                  int
	Kind                                string
	Term, Index, LogTerm, Count, Commit Number
	OK                                  Flag
	SaysMore                            bool  // whether a reply has fields that may limit what it acknowledges
	Call, Reply                         int64 // 0 for none
	Data                                []byte
	Body                                interface{}      // the user's own struct, for the trace
	Negative                            map[string]int64 // the values that are reported as 0, by field
}

// Applied is an entry or a snapshot that a node handed to its state machine.
type Applied struct {
	Index    int64
	Command  int64 // 0 for a no-op
	Snapshot bool
	Commands []int64 // the contents of a snapshot, or nil if unknown
}

// Problem is something that went wrong in a node.
type Problem struct {
	Kind     string   `json:"kind"`
	Message  string   `json:"message"`
	Where    []string `json:"where,omitempty"`
	Function string   `json:"function,omitempty"` // the one that has returned something wrong
	Test     string   `json:"test,omitempty"`     // a test of the lab that it fails
}

// Blockage says why a node's goroutines have been waiting for a lock, although that may still end.
type Blockage struct {
	Message string   `json:"message"`
	Where   []string `json:"where,omitempty"`
	Callee  int      `json:"callee,omitempty"` // the node for whose reply the lock's holder waits
}

// Store is what a request did to the store around a Raft.
type Store struct {
	Writes  []string `json:"writes,omitempty"`
	Replies []Reply  `json:"replies,omitempty"`
	Tasks   []string `json:"tasks,omitempty"` // those that wait, in the order in which they will run
	Ran     *Task    `json:"ran,omitempty"`
	Handed
	Entries  []uint64 `json:"entries,omitempty"`  // the index and the term of each entry to save
	Snapshot bool     `json:"snapshot,omitempty"` // whether a Ready had one
	Waits    bool     `json:"waits,omitempty"`
	Crashed  bool     `json:"crashed,omitempty"`
}

// Handed is the HardState and the last entry that Raft has given its store to save.
type Handed struct {
	Term     uint64 `json:"term"`
	Vote     uint64 `json:"vote"`
	Last     uint64 `json:"last"`
	LastTerm uint64 `json:"lastTerm"`
}

// Reply is the answer to a client's request.
type Reply struct {
	Command int64    `json:"command"`
	Error   string   `json:"error,omitempty"`
	Op      string   `json:"op,omitempty"`    // what it says that it answers
	Pairs   []string `json:"pairs,omitempty"` // the keys that were read, each followed by its value
	Lacks   string   `json:"lacks,omitempty"`
}

// Task is a task of a background worker. The numbers describe its snapshot.
type Task struct {
	Name  string `json:"name"`
	Index uint64 `json:"index"`
	Term  uint64 `json:"term"`
	Keys  int    `json:"keys"`
	Bytes int    `json:"bytes"`
}

// Answer is what a request caused. Always set State if it can be read: Serve omits it if it is
// unchanged.
type Answer struct {
	State              *State
	Busy               bool
	Send               []Message
	Accepted, Restored Number
	Applied            []Applied
	Problems           []Problem
	Blocked            *Blockage
	Paused             []string // the points at which goroutines have begun to wait
	Locks              []string // for a trace: where the locks that are held were taken
	Store              *Store
	Error              string // why the adapter itself can't go on
	trace              interface{}
}

//go:build go1.25

package host

import (
	"reflect"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"raftarium/mit/monitor"
	"raftarium/shared/protocol"
)

const (
	tick = 25 * time.Millisecond
	// A call that is blocked for this many ticks, with no RPC or sleep to wait for, is deadlocked.
	deadlockTicks = 80
	// How far apart the clocks start, if the nodes don't share one.
	maxClockOffset = time.Hour
)

// A node is one Raft instance, from Make until it crashes. It has its own synctest bubble, and
// therefore its own clock.
type node struct {
	lab     *lab
	server  *server
	monitor *monitor.Monitor
	// The bubble's main goroutine waits on these channels between requests. They are made outside
	// the bubble, which stops its clock.
	requests chan *protocol.Request
	done     chan struct{}

	raft    reflect.Value
	service *service
	ticks   int
	probe   *operation // the latest call of GetState
	// What GetState returned last.
	term     int64
	isLeader bool
	// The election that the node's messages show it to be in.
	campaign struct {
		role string
		term int64
	}

	roleAgreedAt int    // the last tick at which GetState and the role field agreed
	afterRequest func() // a check to make if the current request leaves the state consistent

	// Go can preempt goroutines even on one thread, so a node's goroutines need this lock to use
	// the fields below.
	lock       sync.Mutex
	answer     *protocol.Answer
	outbox     []*envelope
	openCalls  map[int64]*envelope
	operations []*operation
	started    map[int64]startResult // by command
	lastStart  startResult           // the latest that claimed to accept its command
}

// An operation is a call from the adapter into the user's code.
type operation struct {
	method       string
	isHandler    bool
	startedAt    int // in ticks
	blockedTicks int
	isDone       bool
}

func newNode(lab *lab, server *server) *node {
	n := &node{
		lab:       lab,
		server:    server,
		monitor:   monitor.New(),
		requests:  make(chan *protocol.Request),
		done:      make(chan struct{}),
		openCalls: map[int64]*envelope{},
		started:   map[int64]startResult{},
	}
	if !server.isQuick {
		n.monitor.IdentifyGoroutines()
	}
	go synctest.Test(lab.t, func(*testing.T) {
		for request := range n.requests {
			n.run(request)
			synctest.Wait()
			if request.Do != "crash" {
				n.report(request)
			}
			n.done <- struct{}{}
		}
	})
	return n
}

// handle runs a request in the bubble, and returns when all goroutines there are blocked again.
func (n *node) handle(request *protocol.Request, answer *protocol.Answer) {
	n.answer = answer
	n.monitor.Activate()
	n.requests <- request
	<-n.done
}

func (n *node) run(request *protocol.Request) {
	switch request.Do {
	case "start", "restart":
		n.start(request.Clock)
	case "tick":
		n.tick()
	case "deliver":
		if request.Reply != 0 {
			n.finishCall(request.Reply, request.Data)
		} else {
			n.receive(request)
		}
	case "fail":
		n.finishCall(request.Call, nil)
	case "propose":
		n.propose(request.Command)
	case "compact":
		n.service.requestSnapshot(request.Command) // Only the calm run chooses an index.
	case "crash":
		n.kill()
	case "pause":
		if strings.Contains(request.Point, ".") {
			n.monitor.WatchForChange(n.standing)
		}
		n.monitor.Arm(request.Point)
	case "resume":
		for n.monitor.ResumeLatest() {
			synctest.Wait()
		}
	}
}

// setClock takes the cluster's time in milliseconds, or 0 if each node has a clock of its own.
func (n *node) setClock(shared int64) {
	random := protocol.Random()
	if shared == 0 {
		time.Sleep(time.Duration(random % uint64(maxClockOffset)))
		return
	}
	// Some solutions seed their timeouts with the time, so no two nodes may read the same nanosecond.
	time.Sleep(time.Duration(shared)*time.Millisecond + time.Duration(random%uint64(time.Microsecond)))
	n.monitor.ShiftTimers(random)
}

func (n *node) start(clock int64) {
	n.setClock(clock)
	parameters := n.lab.makeRaft.Type()
	peers := reflect.MakeSlice(parameters.In(0), 0, n.server.clusterSize)
	for index := range n.server.clusterSize {
		end := reflect.New(parameters.In(0).Elem().Elem())
		// The build adds this field to labrpc's ClientEnd, and makes Call use it.
		end.Elem().FieldByName("Raftarium").Set(reflect.ValueOf(func(name string, args, reply any) bool {
			return n.call(index+1, name, args, reply)
		}))
		peers = reflect.Append(peers, end)
	}
	n.service = newService(n, parameters.In(3).Elem())
	n.answer.Restored = protocol.Known(n.service.applied())
	me := reflect.ValueOf(n.server.id - 1)
	making := n.spawn("Make", func() {
		raft := n.lab.makeRaft.Call([]reflect.Value{peers, me, n.server.persister, n.service.applyCh})[0]
		n.raft = reflect.ValueOf(raft.Interface())
		if !n.raft.IsValid() || n.raft.Kind() == reflect.Pointer && n.raft.IsNil() {
			panic("Make returned nil")
		}
		n.lab.learnType(n.raft)
		go n.service.run()
	})
	for synctest.Wait(); !making.isDone; synctest.Wait() {
		if n.ticks++; n.ticks > deadlockTicks {
			n.addProblem(n.monitor.Deadlock("Make"))
			return
		}
		time.Sleep(tick)
	}
}

func (n *node) tick() {
	if isPaused, _ := n.monitor.HasPause(); !isPaused && len(n.openCalls) == 0 && !n.monitor.HolderIsWaiting() {
		for _, operation := range n.operations {
			// To the caller, a handler that never returns is only a lost reply.
			if operation.blockedTicks++; operation.blockedTicks > deadlockTicks && !operation.isHandler {
				n.addProblem(n.monitor.Deadlock(operation.method))
				return
			}
		}
	}
	n.ticks++
	time.Sleep(tick)
}

func (n *node) propose(command int64) {
	n.lab.checkStartSignature()
	answer, wasConsistent, wasLeader, term := n.answer, n.isConsistent(), n.isLeader, n.term
	n.spawn("Start", func() {
		results := n.invoke("Start", int(command))
		result := startResult{isLeader: results[2].Bool()}
		result.index, _ = integer(results[0])
		result.term, _ = integer(results[1])
		if result.isLeader && result.index >= 0 {
			answer.Accepted = protocol.Known(result.index)
		}
		n.lock.Lock()
		defer n.lock.Unlock()
		if result.isLeader {
			n.lastStart = result
		}
		if n.started[command] = result; wasConsistent && n.answer == answer {
			n.afterRequest = func() { n.checkStart(result, wasLeader, term) }
		}
	})
}

// invoke calls a method of the Raft instance.
func (n *node) invoke(method string, arguments ...any) []reflect.Value {
	values := []reflect.Value{n.raft}
	for _, argument := range arguments {
		values = append(values, reflect.ValueOf(argument))
	}
	return n.lab.methods[method].Func.Call(values)
}

// spawn runs an operation in a new goroutine.
func (n *node) spawn(method string, body func()) *operation {
	operation := n.begin(method)
	go func() {
		monitor.Begin()
		body()
		n.end(operation)
	}()
	return operation
}

func (n *node) begin(method string) *operation {
	n.lock.Lock()
	defer n.lock.Unlock()
	begun := &operation{method: method, startedAt: n.ticks}
	n.operations = append(n.operations, begun)
	return begun
}

func (n *node) end(ended *operation) {
	n.lock.Lock()
	defer n.lock.Unlock()
	ended.isDone = true
	n.operations = slices.DeleteFunc(n.operations, func(o *operation) bool { return o == ended })
}

func (n *node) addProblem(problem protocol.Problem) {
	n.lock.Lock()
	defer n.lock.Unlock()
	n.answer.Problems = append(n.answer.Problems, problem)
}

// report completes the answer.
func (n *node) report(request *protocol.Request) {
	_, isOpaque := n.monitor.HasPause()
	isReadable := n.raft.IsValid() && n.getState() && !isOpaque
	lastCampaign := n.campaign.term
	n.answer.Send = n.flushOutbox()
	if n.isConsistent() {
		n.checkGetState(lastCampaign < n.term && n.campaign.term == n.term)
		if n.afterRequest != nil {
			n.afterRequest()
		}
	} else {
		n.roleAgreedAt = n.ticks
	}
	n.afterRequest = nil
	n.learnNoOps()
	if isReadable {
		n.answer.State = n.lab.profile.state(n)
		log := n.answer.State.Log
		if n.isConsistent() {
			n.checkSavedSize(log)
		}
		if n.answer.Accepted.IsKnown && n.lab.profile.HidesNoOps && log != nil && slices.Contains(log.Commands, request.Command) {
			n.answer.Accepted.Value = log.Base + 1 + int64(slices.Index(log.Commands, request.Command))
		}
	}
	if request.Do == "tick" {
		n.answer.Blocked = n.monitor.Blockage()
	}
	n.answer.Paused = n.monitor.TakePaused()
	if request.Trace {
		n.answer.Locks = n.monitor.HeldLocks()
	}
	// While a handler is blocked, its message may still take effect during any other request.
	n.answer.Busy = !isReadable || slices.ContainsFunc(n.operations, func(o *operation) bool {
		return o.isHandler && o.blockedTicks < deadlockTicks
	})
	n.answer.Problems = append(n.answer.Problems, n.monitor.TakeWarnings()...)
}

// isConsistent reports whether the latest results of GetState are current, with no change under way.
func (n *node) isConsistent() bool {
	isPaused, _ := n.monitor.HasPause()
	return n.probe != nil && n.probe.isDone && !isPaused
}

// getState calls GetState. It returns false if that blocks, which means that a goroutine holds the
// lock and may be in the middle of a change.
func (n *node) getState() bool {
	if n.probe == nil || n.probe.isDone {
		raft, answer := n.raft.Interface().(interface{ GetState() (int, bool) }), n.answer
		n.probe = n.spawn("GetState", func() {
			n.monitor.Probe(func() {
				term, isLeader := raft.GetState()
				n.term, n.isLeader = int64(max(term, 0)), isLeader
			})
			// Some nodes hold the lock at the end of every request, so this may be the only chance.
			if _, isOpaque := n.monitor.HasPause(); n.answer != answer && !isOpaque {
				n.answer.State = n.lab.profile.state(n)
			}
		})
		synctest.Wait()
	}
	return n.probe.isDone
}

//go:build go1.25

package host

import (
	"reflect"
	"runtime"
	"testing"

	"raftarium/shared/protocol"
)

// A lab takes the place of the lab's tester: it owns the nodes and their Persisters.
type lab struct {
	t              *testing.T
	makeRaft       reflect.Value
	raftType       reflect.Type // a pointer to the Raft struct; nil until Make has returned once
	methods        map[string]reflect.Method
	profile        *profile
	year           testerYear
	standingFields []*field
	servers        map[int]*server
}

// A server is what survives the crash of a node.
type server struct {
	id, clusterSize     int
	snapshotEvery       int64
	isStrict            bool
	isQuick             bool // whether a deadlock needs no explanation
	persister           reflect.Value
	calls               int64
	hasSeenSnapshot     bool  // whether its service has taken or installed one
	hasReceivedSnapshot bool  // in an RPC
	node                *node // nil while it is down
}

func (l *lab) handle(request *protocol.Request, answer *protocol.Answer) {
	// Start a new time slice, so that Go has no reason to preempt one of the node's goroutines.
	runtime.Gosched()
	if request.Do == "start" {
		l.checkMake()
		l.servers[request.Node] = &server{
			id:            request.Node,
			clusterSize:   request.Nodes,
			snapshotEvery: int64(request.SnapshotEvery),
			isStrict:      request.Strict,
			isQuick:       request.Quick,
			persister:     reflect.New(l.makeRaft.Type().In(2).Elem()),
		}
	}
	server := l.servers[request.Node]
	if request.Do == "start" || request.Do == "restart" {
		server.node = newNode(l, server)
	}
	if request.Do == "crash" {
		if server.node != nil && server.isStrict && l.profile.KillPanics {
			server.node.handle(request, answer)
		}
		// The node's goroutines stay blocked forever. Raftarium starts a new process before they
		// take up much memory.
		server.node = nil
	} else if server.node != nil {
		server.node.handle(request, answer)
	}
}

// rejectSignature ends the attempt without a verdict. Raftarium knows this panic by its first words.
func rejectSignature(name, wanted string) {
	panic("attach can't call your " + name + ". Give it the lab's signature: " + name + wanted)
}

func (l *lab) checkMake() {
	signature := l.makeRaft.Type()
	kinds := []reflect.Kind{reflect.Slice, reflect.Int, reflect.Pointer, reflect.Chan}
	isUsual := signature.NumOut() > 0 &&
		(signature.NumIn() == len(kinds) || signature.NumIn() == len(kinds)+1 && signature.IsVariadic())
	for i, kind := range kinds {
		isUsual = isUsual && signature.In(i).Kind() == kind
	}
	if !isUsual {
		rejectSignature("Make", "(peers []*labrpc.ClientEnd, me int, persister *Persister, applyCh chan ApplyMsg)")
	}
}

func (l *lab) checkStartSignature() {
	const isLeaderResult = 2
	signature := l.methods["Start"].Type
	isCallable := l.accepts("Start", 0) || signature != nil && signature.IsVariadic()
	if !isCallable || signature.NumOut() <= isLeaderResult || !isBool(signature.Out(isLeaderResult)) {
		rejectSignature("Start", "(command interface{}) (int, int, bool)")
	}
}

// learnType records the type behind Make's result, which is an interface since 2025.
func (l *lab) learnType(raft reflect.Value) {
	if l.raftType != nil {
		return
	}
	methods := map[string]reflect.Method{}
	for i := range raft.NumMethod() {
		method := raft.Type().Method(i)
		methods[method.Name] = method
	}
	l.methods, l.raftType, l.standingFields = methods, raft.Type(), standingFields(raft.Type())
}

// accepts reports whether a call of the named method with such arguments would compile.
func (l *lab) accepts(name string, arguments ...any) bool {
	method, ok := l.methods[name]
	if !ok || method.Type.NumIn() != len(arguments)+1 {
		return false
	}
	for i, argument := range arguments {
		if !reflect.TypeOf(argument).AssignableTo(method.Type.In(i + 1)) {
			return false
		}
	}
	return true
}

// handler returns the named method if it has the form of an RPC handler.
func (l *lab) handler(name string) (reflect.Method, bool) {
	method, ok := l.methods[name]
	return method, ok && method.Type.NumIn() == 3 && method.Type.In(2).Kind() == reflect.Pointer
}

func (s *server) savedSnapshot() []byte {
	return s.persister.Interface().(interface{ ReadSnapshot() []byte }).ReadSnapshot()
}

func (s *server) savedState() []byte {
	return s.persister.Interface().(interface{ ReadRaftState() []byte }).ReadRaftState()
}

//go:build go1.25

package host

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"fmt"
	"reflect"

	"raftarium/mit/monitor"
	"raftarium/shared/protocol"
)

// A service is the state machine above a node. Like the lab's tester, it has one goroutine, which
// doesn't read applyCh while it calls Snapshot.
type service struct {
	node             *node
	applyCh          reflect.Value
	snapshotRequests chan int64
	commands         []int64 // the state: the command at each index from 1 on
	snapshotIndex    int64   // of the latest snapshot that it took or installed
	installedIndex   int64   // of the latest snapshot that it installed
	requestedAt      int64   // the applied index when it was last asked for a snapshot
	appliedAt        int     // the tick of its latest entry
	noOps            noOpRuns
}

func newService(n *node, applyMsg reflect.Type) *service {
	s := &service{
		node:             n,
		applyCh:          reflect.MakeChan(reflect.ChanOf(reflect.BothDir, applyMsg), 0),
		noOps:            noOpRuns{},
		snapshotRequests: make(chan int64, 1),
	}
	saved := n.server.savedSnapshot()
	if commands, ok := decodeSnapshot(saved); ok {
		s.restore(commands)
	} else if len(saved) > 0 && n.server.hasSeenSnapshot {
		n.answer.Error = fmt.Sprintf("n%d has saved a snapshot of %d bytes, but the bytes that its service "+
			"passed to Snapshot aren't among them, so the service can't restart from it. Save those bytes "+
			"unchanged, by themselves or inside a struct that you encode with gob.", n.server.id, len(saved))
	}
	return s
}

func (s *service) applied() int64 { return int64(len(s.commands)) }

func (s *service) restore(commands []int64) {
	s.commands = commands
	s.snapshotIndex, s.installedIndex = s.applied(), s.applied()
}

// requestSnapshot asks for a snapshot at an index, or at the applied index for 0.
func (s *service) requestSnapshot(index int64) {
	select {
	case s.snapshotRequests <- index:
	default:
	}
}

func (s *service) run() {
	cases := []reflect.SelectCase{
		{Dir: reflect.SelectRecv, Chan: s.applyCh},
		{Dir: reflect.SelectRecv, Chan: reflect.ValueOf(s.snapshotRequests)},
	}
	for {
		monitor.Reach(monitor.BeforeRead)
		switch chosen, value, ok := reflect.Select(cases); {
		case !ok:
			return
		case chosen == 1:
			s.requestedAt = s.applied()
			s.takeSnapshot(cmp.Or(value.Int(), s.applied()))
		case isTrue(value.FieldByName("SnapshotValid")):
			s.installSnapshot(value)
		default:
			s.apply(value)
		}
	}
}

func (s *service) apply(message reflect.Value) {
	index, ok := integer(message.FieldByName("CommandIndex"))
	if !ok { // the name until 2017
		index, _ = integer(message.FieldByName("Index"))
	}
	isValid := !isTrue(message.FieldByName("UseSnapshot"))
	if flag := message.FieldByName("CommandValid"); flag.IsValid() {
		isValid = isTrue(flag)
	}
	// Some solutions mark their own no-ops as invalid commands.
	isNext := index == commandCount(s.commands)+1
	if !isValid && (!isNext || s.hasHiddenNoOps()) {
		return
	}
	command := commandNumber(message.FieldByName("Command"))
	if !isNext {
		position := logIndex(s.commands, index)
		if position > s.installedIndex || !s.node.lab.hasCondInstallSnapshot() || !s.node.lab.year.allowsLateEntries() {
			s.report(protocol.Applied{Index: position, Command: command})
		}
		return
	}
	s.node.learnNoOps()
	s.skipNoOps(s.noOps[command])
	s.commands, s.appliedAt = append(s.commands, command), s.node.ticks
	s.report(protocol.Applied{Index: s.applied(), Command: command})
	s.node.checkApplied(index, command)
	if every := s.node.server.snapshotEvery; every > 0 && index%every == 0 {
		s.takeSnapshot(s.applied())
	}
}

// lastVisible returns the last index up to this one whose entry has a command index.
func (s *service) lastVisible(index int64) int64 {
	for index > 0 && index <= s.applied() && s.commands[index-1] == hiddenNoOp {
		index--
	}
	return index
}

func (s *service) takeSnapshot(index int64) {
	index = s.lastVisible(index)
	if index > s.snapshotIndex && index <= s.applied() && s.node.lab.hasSnapshots() {
		monitor.Reach(monitor.BeforeSnapshot)
		s.snapshotIndex, s.node.server.hasSeenSnapshot = index, true
		defer s.node.end(s.node.begin("Snapshot"))
		monitor.Begin()
		s.node.invoke("Snapshot", int(commandCount(s.commands[:index])), encodeSnapshot(s.commands[:index]))
	}
}

func (s *service) installSnapshot(message reflect.Value) {
	index, _ := integer(message.FieldByName("SnapshotIndex"))
	term, _ := integer(message.FieldByName("SnapshotTerm"))
	data := message.FieldByName("Snapshot").Bytes()
	if index <= 0 && len(data) == 0 {
		// Only the tests that take snapshots look at this message.
		server := s.node.server
		if server.isStrict && (server.snapshotEvery > 0 || server.hasSeenSnapshot) && s.mayInstall(term, index, data) {
			s.node.reject("", "TestSnapshotBasic", "an ApplyMsg has SnapshotValid set, but its Snapshot is empty")
		}
		return
	}
	if !s.mayInstall(term, index, data) {
		return
	}
	commands, ok := decodeSnapshot(data)
	// Only the Persister may have the service's bytes inside something else.
	if ok = ok && bytes.Equal(data, encodeSnapshot(commands)); !ok || commandCount(commands) != index {
		actual := fmt.Sprintf("were created for index %d", commandCount(commands))
		if !ok {
			actual = "are empty or damaged"
		}
		message := fmt.Sprintf("an ApplyMsg has SnapshotIndex %d, but its bytes %s", index, actual)
		s.node.addProblem(protocol.Problem{Kind: "invalid", Message: message})
		return
	}
	s.report(protocol.Applied{Index: int64(len(commands)), Snapshot: true, Commands: asLogged(commands)})
	s.restore(commands)
	s.node.server.hasSeenSnapshot = true
}

func (s *service) mayInstall(term, index int64, data []byte) bool {
	if !s.node.lab.hasCondInstallSnapshot() || s.node.server.isStrict && !s.node.lab.year.callsCondInstall() {
		return true
	}
	monitor.Reach(monitor.BeforeCondInstall)
	defer s.node.end(s.node.begin("CondInstallSnapshot"))
	monitor.Begin()
	return s.node.invoke("CondInstallSnapshot", int(term), int(index), data)[0].Bool()
}

func (s *service) report(applied protocol.Applied) {
	s.node.lock.Lock()
	defer s.node.lock.Unlock()
	s.node.answer.Applied = append(s.node.answer.Applied, applied)
}

// hasSnapshots reports whether the solution has the interface for snapshots that the lab has
// prescribed since 2021. Before that, each solution had its own.
func (l *lab) hasSnapshots() bool {
	_, hasField := l.makeRaft.Type().In(3).Elem().FieldByName("SnapshotValid")
	return hasField && l.accepts("Snapshot", 0, []byte{}) // Its results, if it has any, don't matter.
}

// hasCondInstallSnapshot reports whether the solution has this method of 2021 and 2022.
func (l *lab) hasCondInstallSnapshot() bool {
	method := l.methods["CondInstallSnapshot"].Type
	return l.accepts("CondInstallSnapshot", 0, 0, []byte{}) && method.NumOut() == 1 && isBool(method.Out(0))
}

// snapshotMarker lets the service find its snapshot inside a struct in which a solution has saved it.
const snapshotMarker = "\xffservice"

// encodeSnapshot starts with the index in gob's format, as the lab's tester does, because some
// solutions read it.
func encodeSnapshot(commands []int64) []byte {
	return appendValue(append(gobEncode(int(commandCount(commands))), snapshotMarker...), reflect.ValueOf(commands))
}

func decodeSnapshot(data []byte) (commands []int64, ok bool) {
	_, rest, ok := bytes.Cut(data, []byte(snapshotMarker))
	count, size := binary.Uvarint(rest)
	for ; ok && size > 0 && uint64(len(commands)) < count; ok = size > 0 {
		var command int64
		rest = rest[size:]
		command, size = binary.Varint(rest)
		commands = append(commands, command)
	}
	return commands, ok && size > 0
}

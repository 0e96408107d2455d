//go:build go1.25

package host

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"fmt"
	"reflect"
	"slices"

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
}

func newService(n *node, applyMsg reflect.Type) *service {
	s := &service{
		node:             n,
		applyCh:          reflect.MakeChan(reflect.ChanOf(reflect.BothDir, applyMsg), 0),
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
	if !isValid && index != s.applied()+1 {
		return
	}
	// With CondInstallSnapshot, entries can't be recalled once a snapshot has overtaken them.
	if index <= s.installedIndex && s.node.lab.hasCondInstallSnapshot() {
		return
	}
	command := commandNumber(message.FieldByName("Command"))
	s.report(protocol.Applied{Index: index, Command: command})
	if index == s.applied()+1 {
		s.node.checkApplied(index, command)
		s.commands = append(s.commands, command)
		if every := s.node.server.snapshotEvery; every > 0 && index%every == 0 {
			s.takeSnapshot(index)
		}
	}
}

func (s *service) takeSnapshot(index int64) {
	if index > s.snapshotIndex && index <= s.applied() && s.node.lab.hasSnapshots() {
		monitor.Reach(monitor.BeforeSnapshot)
		s.snapshotIndex, s.node.server.hasSeenSnapshot = index, true
		defer s.node.end(s.node.begin("Snapshot"))
		monitor.Begin()
		s.node.invoke("Snapshot", int(index), encodeSnapshot(s.commands[:index]))
	}
}

func (s *service) installSnapshot(message reflect.Value) {
	index, _ := integer(message.FieldByName("SnapshotIndex"))
	term, _ := integer(message.FieldByName("SnapshotTerm"))
	data := message.FieldByName("Snapshot").Bytes()
	if index <= 0 && len(data) == 0 || !s.mayInstall(term, index, data) {
		return
	}
	commands, ok := decodeSnapshot(data)
	// Only the Persister may have the service's bytes inside something else.
	if ok = ok && bytes.Equal(data, encodeSnapshot(commands)); !ok || int64(len(commands)) != index {
		actual := fmt.Sprintf("were created for index %d", len(commands))
		if !ok {
			actual = "are empty or damaged"
		}
		message := fmt.Sprintf("an ApplyMsg has SnapshotIndex %d, but its bytes %s", index, actual)
		s.node.addProblem(protocol.Problem{Kind: "invalid", Message: message})
		return
	}
	s.report(protocol.Applied{Index: index, Snapshot: true, Commands: slices.Clone(commands)})
	s.restore(commands)
	s.node.server.hasSeenSnapshot = true
}

func (s *service) mayInstall(term, index int64, data []byte) bool {
	if !s.node.lab.hasCondInstallSnapshot() {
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
	method, ok := l.methods["Snapshot"] // Its results, if it has any, don't matter.
	return hasField && ok && method.Type.NumIn() == 3 &&
		method.Type.In(1) == reflect.TypeFor[int]() && method.Type.In(2) == reflect.TypeFor[[]byte]()
}

// hasCondInstallSnapshot reports whether the solution has this method of 2021 and 2022.
func (l *lab) hasCondInstallSnapshot() bool {
	method, ok := l.methods["CondInstallSnapshot"]
	return ok && reflect.Zero(l.raftType).Method(method.Index).Type() == reflect.TypeFor[func(int, int, []byte) bool]()
}

// snapshotMarker lets the service find its snapshot inside a struct in which a solution has saved it.
const snapshotMarker = "\xffservice"

// encodeSnapshot starts with the index in gob's format, as the lab's tester does, because some
// solutions read it.
func encodeSnapshot(commands []int64) []byte {
	return appendValue(append(gobEncode(len(commands)), snapshotMarker...), reflect.ValueOf(commands))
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

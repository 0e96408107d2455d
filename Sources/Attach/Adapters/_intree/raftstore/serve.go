// Package raftstore is TinyKV's. These files are laid into the user's copy of it. They run one store
// with one region, and take the place of the raft worker's loop, the tick driver and the transport.
package raftstore

import (
	"os"
	"reflect"

	zzmessage "raftarium/lab/kv/raftstore/message"
	zzraft "raftarium/library"
	zzprotocol "raftarium/shared/protocol"
)

// The skeleton starts every region from a snapshot with this index and term.
const zzRegion, zzBase = 1, 5

// ZZServe is the adapter's main function.
func ZZServe() {
	zzprotocol.IncludeNeighbors()
	zzprotocol.NameRecord = zzNameRecord
	greet := func() zzprotocol.Greeting {
		untested := "ApplySnapshot is still the skeleton's (part 2C)"
		if zzStage == "snapshots" {
			untested = "the raft package has no code for them yet (part 2C)"
		}
		return zzprotocol.Greeting{
			Name: "TinyKV's raftstore", Faults: "tinykv", Stage: zzStage, Written: zzWritten,
			Untested: untested, Base: zzBase, Store: true, Options: []string{"send-errors"},
			Notes: []string{"Region splits and configuration changes (project 3) aren't tested."},
		}
	}
	nodes := map[int]*zzNode{}
	zzprotocol.Serve(greet, func(request *zzprotocol.Request, answer *zzprotocol.Answer) {
		if request.Do == "start" {
			if old := nodes[request.Node]; old != nil {
				old.stop()
				if old.hasFolder {
					os.RemoveAll(old.folder)
				}
			}
			nodes[request.Node] = zzNewNode(request)
		}
		zzCurrent = nodes[request.Node]
		if zzCurrent != nil {
			zzCurrent.takePanic(zzprotocol.Try(func() { zzCurrent.handle(request, answer) }))
		}
	})
}

// zzCurrent is the node that is handling a request.
var zzCurrent *zzNode

// zzStep is what the current request has caused so far.
type zzStep struct {
	answer *zzprotocol.Answer
	report zzprotocol.Store
	outbox []zzEnvelope
	// Send fails for node N if bit N is set.
	unreachable int
	// The snapshot that PeerStorage has handed out, and how often it was asked for one.
	snapshot         *zzSnapshot
	snapshotRequests int
}

func (n *zzNode) handle(request *zzprotocol.Request, answer *zzprotocol.Answer) {
	n.zzStep = zzStep{answer: answer, unreachable: request.Unreachable}
	for request.Do != "task" && n.isWaiting() && n.runTask() {
	}
	// What an entry that a leader adds in this step stands for.
	var command int64
	switch {
	case request.Do == "start" || request.Do == "restart":
		n.boot(request.Do == "start")
		n.applied = n.disk.apply.AppliedIndex
		if request.Do == "restart" {
			answer.Restored = zzprotocol.Known(int64(n.applied))
			n.checkRestoredLog()
		}
	case request.Do == "crash" || n.isDown:
		n.stop()
		return
	case request.Do == "tick":
		command = zzOwnCommand
		n.turn(&zzmessage.Msg{Type: zzmessage.MsgTypeTick}, request.More)
	case request.Do == "deliver":
		n.turn(n.receive(request.Data), request.More)
	case request.Do == "propose":
		command = request.Command
		n.turn(n.request(request), request.More)
		if request.More { // proposeRaftCommand may have answered by itself.
			n.collectReplies()
		}
	case request.Do == "task":
		n.runTask()
	case request.Do == "arm" || request.Do == "resume":
		n.crashIn = request.Writes
	}
	if len(answer.Problems) == 0 {
		n.describe(command)
	}
}

// describe fills in the answer.
func (n *zzNode) describe(command int64) {
	n.collect()
	answer, report := n.answer, &n.report
	report.Waits, report.Crashed = n.isWaiting(), n.isDown
	answer.Busy = n.isInBatch || n.isDown
	state, last, applied := zzraft.ZZStatus(n.peer.RaftGroup, n.count)
	if command != 0 && n.wasLeader && state.Role == zzprotocol.Leader && last > n.last {
		n.commands[zzPosition{last, uint64(state.Term)}] = command
		if command != zzOwnCommand {
			answer.Accepted = zzprotocol.Known(int64(last))
		}
	}
	n.wasLeader, n.last, report.Handed = state.Role == zzprotocol.Leader, last, n.handed.Handed
	for _, envelope := range n.outbox {
		answer.Send = append(answer.Send, n.seal(envelope))
	}
	if !answer.Busy {
		state.Log = n.disk.log(n.commands)
		answer.State, answer.Applied = state, n.newlyApplied(applied)
		n.handed.advanced = applied
		n.refuseIfNothingApplies()
		n.collectReplies()
	}
	if n.isDown {
		n.stop()
	} else {
		report.Tasks = n.taskNames()
	}
	quiet := zzprotocol.Store{Tasks: n.reported.Tasks, Handed: n.reported.Handed}
	if report.Writes != nil || !reflect.DeepEqual(*report, quiet) {
		n.reported, answer.Store = *report, report
	}
}

// newlyApplied lists what the store has taken over since the last answer. Many solutions don't save
// AppliedIndex for an entry that writes nothing, so what Raft has handed over counts too.
func (n *zzNode) newlyApplied(handedOver uint64) (list []zzprotocol.Applied) {
	truncated := n.disk.apply.TruncatedState.GetIndex()
	for n.applied < handedOver || n.applied < n.disk.apply.AppliedIndex {
		term, isOnDisk := n.disk.terms[n.applied+1]
		if n.applied < n.received && n.received <= truncated {
			n.applied = n.received
			list = append(list, zzprotocol.Applied{Index: int64(n.applied), Snapshot: true})
		} else if isOnDisk && n.applied < n.disk.local.LastIndex && n.received <= n.applied {
			n.applied++
			command := n.commands[zzPosition{n.applied, term}]
			list = append(list, zzprotocol.Applied{Index: int64(n.applied), Command: command})
		} else {
			break
		}
	}
	return list
}

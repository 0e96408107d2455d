package raft

import (
	"fmt"
	"os"
	"strings"

	zzprotocol "raftarium/shared/protocol"
)

// ZZServe is the adapter's main function.
func ZZServe() {
	nodes := map[int]*zzNode{}
	zzprotocol.Serve(zzGreeting, func(request *zzprotocol.Request, answer *zzprotocol.Answer) {
		if request.Do == "start" {
			nodes[request.Node] = &zzNode{
				id:            uint64(request.Node),
				disk:          zzNewDisk(request.Nodes, uint64(request.Base)),
				snapshotEvery: uint64(request.SnapshotEvery),
				options: zzOptions{
					request.MaxInflight, request.MaxMessageBytes, request.PreVote, request.CheckQuorum, request.Strict,
				},
			}
		}
		if node := nodes[request.Node]; node != nil {
			node.handle(request, answer)
		}
	})
}

func (n *zzNode) handle(request *zzprotocol.Request, answer *zzprotocol.Answer) {
	var err error
	switch {
	case request.Do == "start":
		n.start()
	case request.Do == "restart":
		answer.Restored = zzKnown(n.disk.applied)
		n.start()
	case request.Do == "crash" || n.raft == nil:
		n.raft = nil
		return
	case request.Do == "tick":
		n.raft.tick()
	case request.Do == "deliver":
		err = n.raft.step(request.Data)
	case request.Do == "propose":
		err = n.propose(request.Command)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "Step returned an error:", err)
	}
	if request.More {
		answer.Busy = true
		return
	}
	ready, err := n.handleReady(request.Do == "compact")
	if err != nil {
		answer.Problems = []zzprotocol.Problem{{Kind: "invalid", Message: err.Error()}}
		return
	}
	if zzStage == "elections" {
		ready.committed = nil
	}
	answer.State = n.describe()
	ready.describe(answer)
	for i := 0; request.Trace && i < len(answer.Send); i++ {
		answer.Send[i].Body = zzDecode(answer.Send[i].Data)
	}
	if last := n.disk.entry(n.disk.lastIndex()); request.Do == "propose" && last.command() == request.Command {
		answer.Accepted = zzKnown(last.index)
	}
}

func zzKnown(value uint64) zzprotocol.Number { return zzprotocol.Known(int64(value)) }

// zzDescribeStatus returns a node's state without its log.
func zzDescribeStatus(raft zzRaft, nodes int) *zzprotocol.State {
	role, hard := raft.status()
	state := &zzprotocol.State{Role: role, Term: int64(hard.term), Vote: zzKnown(hard.vote), Commit: zzKnown(hard.commit)}
	if role == "leader" {
		state.Match, state.Next = raft.progress(nodes)
	}
	return state
}

func (n *zzNode) describe() *zzprotocol.State {
	result := zzDescribeStatus(n.raft, len(n.disk.members))
	if zzStage == "elections" { // Votes don't have to depend on the log yet.
		return &zzprotocol.State{Role: result.Role, Term: result.Term, Vote: result.Vote}
	}
	count := len(n.disk.log)
	numbers := make([]int64, 2*count)
	for i, entry := range n.disk.log {
		numbers[i], numbers[count+i] = int64(entry.term), entry.command()
	}
	result.Log = &zzprotocol.Log{
		Base: int64(n.disk.base.index), BaseTerm: zzKnown(n.disk.base.term),
		Terms: numbers[:count], Commands: numbers[count:],
	}
	return result
}

func (r *zzReady) describe(answer *zzprotocol.Answer) {
	if r.snapshot.index != 0 {
		answer.Applied = []zzprotocol.Applied{{Index: int64(r.snapshot.index), Snapshot: true}}
	}
	for _, entry := range r.committed {
		applied := zzprotocol.Applied{Index: int64(entry.index), Command: entry.command()}
		answer.Applied = append(answer.Applied, applied)
	}
	answer.Send = make([]zzprotocol.Message, len(r.messages))
	for i := range r.messages {
		answer.Send[i] = r.messages[i].describe()
	}
}

// describe includes only the fields whose meaning the kind of the message defines.
func (m *zzMessage) describe() zzprotocol.Message {
	result := zzprotocol.Message{To: int(m.to), Kind: m.kind, Term: zzKnown(m.term), Data: m.wire}
	switch m.kind {
	case "AppendEntries":
		result.Count, result.Commit = zzKnown(m.count), zzKnown(m.commit)
		fallthrough
	case "RequestVote", "PreVote", "InstallSnapshot":
		result.Index, result.LogTerm = zzKnown(m.index), zzKnown(m.logTerm)
	case "Heartbeat":
		result.Commit = zzKnown(m.commit)
	case "AppendEntriesReply":
		if m.ok {
			result.Index = zzKnown(m.index)
		}
	}
	if strings.HasSuffix(m.kind, "Reply") {
		result.OK = zzprotocol.KnownFlag(m.ok)
	}
	return result
}

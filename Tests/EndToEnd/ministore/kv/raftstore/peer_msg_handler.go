package raftstore

import (
	"example.com/minikv/eraftpb"
	"example.com/minikv/kv/raftstore/message"
	"example.com/minikv/kv/raftstore/meta"
	"example.com/minikv/kv/raftstore/runner"
	"example.com/minikv/kv/util/engine_util"
	"example.com/minikv/proto/pkg/errorpb"
	"example.com/minikv/proto/pkg/raft_cmdpb"
	rspb "example.com/minikv/proto/pkg/raft_serverpb"
	"github.com/Connor1996/badger"
)

type peerMsgHandler struct {
	*peer
	ctx *GlobalContext
}

func newPeerMsgHandler(peer *peer, ctx *GlobalContext) *peerMsgHandler {
	return &peerMsgHandler{peer, ctx}
}

func (d *peerMsgHandler) HandleMsg(msg message.Msg) {
	switch msg.Type {
	case message.MsgTypeRaftMessage:
		must(d.RaftGroup.Step(*msg.Data.(*rspb.RaftMessage).Message))
	case message.MsgTypeRaftCmd:
		command := msg.Data.(*message.MsgRaftCmd)
		d.proposeRaftCommand(command.Request, command.Callback)
	case message.MsgTypeTick:
		d.RaftGroup.Tick()
		d.onRaftGCLogTick()
	}
}

// onRaftGCLogTick proposes to compact a long log, up to the entry before the last applied one.
func (d *peerMsgHandler) onRaftGCLogTick() {
	applied := d.peerStorage.applyState.AppliedIndex
	if !d.IsLeader() || applied <= d.peerStorage.truncatedIndex()+d.ctx.cfg.RaftLogGcCountLimit {
		return
	}
	term, err := d.RaftGroup.Raft.RaftLog.Term(applied - 1)
	must(err)
	d.proposeRaftCommand(&raft_cmdpb.RaftCmdRequest{AdminRequest: &raft_cmdpb.AdminRequest{
		CmdType:    raft_cmdpb.AdminCmdType_CompactLog,
		CompactLog: &raft_cmdpb.CompactLogRequest{CompactIndex: applied - 1, CompactTerm: term},
	}}, nil)
}

func failure(reason string) *raft_cmdpb.RaftCmdResponse {
	header := &raft_cmdpb.RaftResponseHeader{Error: &errorpb.Error{Message: reason}}
	return &raft_cmdpb.RaftCmdResponse{Header: header}
}

func (d *peerMsgHandler) proposeRaftCommand(command *raft_cmdpb.RaftCmdRequest, cb *message.Callback) {
	if !d.IsLeader() {
		cb.Done(failure("not the leader"))
		return
	}
	data, err := command.Marshal()
	must(err)
	if cb != nil {
		d.proposals = append(d.proposals, &proposal{d.RaftGroup.Raft.RaftLog.LastIndex() + 1, d.Term(), cb})
	}
	must(d.RaftGroup.Propose(data))
}

func (d *peerMsgHandler) HandleRaftReady() {
	if d.stopped {
		return
	}
	if !d.RaftGroup.HasReady() {
		return
	}
	ready := d.RaftGroup.Ready()
	_, err := d.peerStorage.SaveReadyState(&ready)
	must(err)
	d.Send(d.ctx.trans, ready.Messages)
	kvWB := new(engine_util.WriteBatch)
	for i := range ready.CommittedEntries {
		d.applyEntry(&ready.CommittedEntries[i], kvWB)
	}
	d.RaftGroup.Advance(ready)
}

// applyEntry writes an entry's effect together with its index, and then answers the client.
func (d *peerMsgHandler) applyEntry(entry *eraftpb.Entry, kvWB *engine_util.WriteBatch) {
	var command raft_cmdpb.RaftCmdRequest
	if len(entry.Data) > 0 {
		must(command.Unmarshal(entry.Data))
	}
	for _, request := range command.Requests {
		switch request.CmdType {
		case raft_cmdpb.CmdType_Put:
			kvWB.SetCF(request.Put.Cf, request.Put.Key, request.Put.Value)
		case raft_cmdpb.CmdType_Delete:
			kvWB.DeleteCF(request.Delete.Cf, request.Delete.Key)
		}
	}
	state := d.peerStorage.applyState
	truncatedBefore := state.TruncatedState.Index
	if command.AdminRequest != nil {
		d.compactLog(command.AdminRequest.CompactLog)
	}
	state.AppliedIndex = entry.Index
	kvWB.SetMeta(meta.ApplyStateKey(d.regionId), state)
	d.write(kvWB)
	if state.TruncatedState.Index > truncatedBefore {
		d.ScheduleCompactLog(truncatedBefore, state.TruncatedState.Index)
	}
	if cb := d.takeCallback(entry); cb != nil {
		d.answer(&command, cb)
	}
}

func (d *peerMsgHandler) write(kvWB *engine_util.WriteBatch) {
	kvWB.MustWriteToDB(d.ctx.engine.Kv)
	kvWB.Reset()
}

// compactLog ignores a request that a snapshot or another request has overtaken.
func (d *peerMsgHandler) compactLog(request *raft_cmdpb.CompactLogRequest) {
	if truncated := d.peerStorage.applyState.TruncatedState; request.CompactIndex > truncated.Index {
		truncated.Index, truncated.Term = request.CompactIndex, request.CompactTerm
	}
}

func (d *peerMsgHandler) ScheduleCompactLog(after, through uint64) {
	d.ctx.raftLogGCTaskSender <- &runner.RaftLogGCTask{
		RaftEngine: d.ctx.engine.Raft, RegionID: d.regionId, StartIdx: after + 1, EndIdx: through + 1,
	}
}

// takeCallback finds who waits for an entry, and turns away those whose entries it has passed.
func (d *peerMsgHandler) takeCallback(entry *eraftpb.Entry) *message.Callback {
	for len(d.proposals) > 0 {
		oldest := d.proposals[0]
		if oldest.term > entry.Term || oldest.term == entry.Term && oldest.index > entry.Index {
			break
		}
		d.proposals = d.proposals[1:]
		if oldest.index == entry.Index && oldest.term == entry.Term {
			return oldest.cb
		}
		oldest.cb.Done(failure("stale command"))
	}
	return nil
}

func (d *peerMsgHandler) answer(command *raft_cmdpb.RaftCmdRequest, cb *message.Callback) {
	answer := &raft_cmdpb.RaftCmdResponse{Header: &raft_cmdpb.RaftResponseHeader{}}
	for _, request := range command.Requests {
		response := &raft_cmdpb.Response{CmdType: request.CmdType}
		switch request.CmdType {
		case raft_cmdpb.CmdType_Get:
			value, err := engine_util.GetCF(d.ctx.engine.Kv, request.Get.Cf, request.Get.Key)
			if err != badger.ErrKeyNotFound {
				must(err)
			}
			response.Get = &raft_cmdpb.GetResponse{Value: value}
		case raft_cmdpb.CmdType_Snap:
			response.Snap = &raft_cmdpb.SnapResponse{Region: d.Region()}
			cb.Txn = d.ctx.engine.Kv.NewTransaction(false)
		}
		answer.Responses = append(answer.Responses, response)
	}
	cb.Done(answer)
}

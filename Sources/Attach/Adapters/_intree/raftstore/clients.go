package raftstore

import (
	"fmt"
	"reflect"
	"strings"
	"unsafe"

	zzmessage "raftarium/lab/kv/raftstore/message"
	zzengine "raftarium/lab/kv/util/engine_util"
	zzmetapb "raftarium/lab/proto/pkg/metapb"
	zzcmdpb "raftarium/lab/proto/pkg/raft_cmdpb"
	zzprotocol "raftarium/shared/protocol"
)

// zzCall is a client's request.
type zzCall struct {
	command  int64
	key      string
	isWrite  bool
	callback *zzmessage.Callback
	done     chan struct{}
}

var zzOps = map[zzcmdpb.CmdType]string{
	zzcmdpb.CmdType_Put: "put", zzcmdpb.CmdType_Get: "get",
	zzcmdpb.CmdType_Delete: "delete", zzcmdpb.CmdType_Snap: "scan",
}

// request returns the message with which a client's request reaches the raft worker.
func (n *zzNode) request(r *zzprotocol.Request) *zzmessage.Msg {
	request, cf, key := new(zzcmdpb.Request), zzengine.CfDefault, []byte(r.Key)
	if family, rest, ok := strings.Cut(r.Key, ":"); ok {
		cf, key = family, []byte(rest)
	}
	switch r.Op {
	case "put":
		request.CmdType = zzcmdpb.CmdType_Put
		request.Put = &zzcmdpb.PutRequest{Cf: cf, Key: key, Value: []byte(r.Value)}
	case "get":
		request.CmdType, request.Get = zzcmdpb.CmdType_Get, &zzcmdpb.GetRequest{Cf: cf, Key: key}
	case "delete":
		request.CmdType, request.Delete = zzcmdpb.CmdType_Delete, &zzcmdpb.DeleteRequest{Cf: cf, Key: key}
	default:
		request.CmdType, request.Snap = zzcmdpb.CmdType_Snap, &zzcmdpb.SnapRequest{}
	}
	// With room in the callback's private channel, a second Done is counted and doesn't block.
	call := zzCall{r.Command, r.Key, r.Op == "put" || r.Op == "delete", zzmessage.NewCallback(), make(chan struct{}, 1024)}
	field := reflect.ValueOf(call.callback).Elem().FieldByName("done")
	*(*chan struct{})(unsafe.Pointer(field.UnsafeAddr())) = call.done
	n.calls = append(n.calls, call)
	header := &zzcmdpb.RaftRequestHeader{
		RegionId: zzRegion, RegionEpoch: zzEpoch(), Peer: &zzmetapb.Peer{Id: uint64(n.id), StoreId: uint64(n.id)},
	}
	command := &zzcmdpb.RaftCmdRequest{Header: header, Requests: []*zzcmdpb.Request{request}}
	return &zzmessage.Msg{
		Type: zzmessage.MsgTypeRaftCmd, Data: &zzmessage.MsgRaftCmd{Request: command, Callback: call.callback},
	}
}

func (n *zzNode) collectReplies() {
	for _, call := range n.calls {
		for ; len(call.done) > 0; <-call.done {
			n.report.Replies = append(n.report.Replies, call.reply())
		}
	}
}

// reply reads a response as the lab's client does. That client panics where Lacks is set.
func (c zzCall) reply() zzprotocol.Reply {
	reply, response := zzprotocol.Reply{Command: c.command}, c.callback.Resp
	switch {
	case response == nil:
		reply.Error = "nil"
	case response.Header == nil:
		reply.Lacks = "Header"
	case response.Header.Error != nil:
		reply.Error = strings.TrimSpace(fmt.Sprint(response.Header.Error))
		for _, name := range []string{"StaleCommand", "NotLeader"} {
			if field := reflect.ValueOf(response.Header.Error).Elem().FieldByName(name); field.IsValid() && !field.IsZero() {
				reply.Error = name
			}
		}
	case len(response.Responses) != 1 || response.Responses[0] == nil:
		reply.Lacks = "Responses"
	default:
		switch result := response.Responses[0]; {
		case zzOps[result.CmdType] == "":
			reply.Lacks = "CmdType"
		case result.CmdType == zzcmdpb.CmdType_Get && result.Get == nil:
			reply.Lacks = "Get"
		case result.CmdType == zzcmdpb.CmdType_Get && len(result.Get.Value) > 0:
			reply.Pairs = []string{c.key, zzWord(result.Get.Value)}
		case result.CmdType != zzcmdpb.CmdType_Snap:
		case result.Snap.GetRegion() == nil:
			reply.Lacks = "Snap.Region"
		case c.callback.Txn == nil:
			reply.Lacks = "Txn"
		default:
			reply.Pairs = zzReadAll(c.callback.Txn)
		}
		reply.Op = zzOps[response.Responses[0].CmdType]
	}
	return reply
}

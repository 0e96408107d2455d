// Package message has what the raft worker receives.
package message

import (
	"example.com/minikv/proto/pkg/raft_cmdpb"
	"github.com/Connor1996/badger"
)

type MsgType int64

const (
	MsgTypeNull MsgType = iota
	MsgTypeStart
	MsgTypeTick
	MsgTypeRaftMessage
	MsgTypeRaftCmd
)

type Msg struct {
	Type     MsgType
	RegionID uint64
	Data     interface{}
}

type MsgRaftCmd struct {
	Request  *raft_cmdpb.RaftCmdRequest
	Callback *Callback
}

// A Callback takes an answer to its client. It is nil for the store's own requests.
type Callback struct {
	Resp *raft_cmdpb.RaftCmdResponse
	Txn  *badger.Txn // what a scan reads
	done chan struct{}
}

func NewCallback() *Callback { return &Callback{done: make(chan struct{}, 1)} }

func (c *Callback) Done(answer *raft_cmdpb.RaftCmdResponse) {
	if c != nil {
		c.Resp = answer
		c.done <- struct{}{}
	}
}

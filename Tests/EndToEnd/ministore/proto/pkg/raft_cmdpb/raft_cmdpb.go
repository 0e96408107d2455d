// Package raft_cmdpb has the requests of clients, and the answers to them.
package raft_cmdpb

import (
	"example.com/minikv/proto/pkg/errorpb"
	"example.com/minikv/proto/pkg/metapb"
	"example.com/minikv/proto/pkg/wire"
)

type CmdType int32

const (
	CmdType_Invalid CmdType = iota
	CmdType_Put
	CmdType_Delete
	CmdType_Get
	CmdType_Snap
)

func (t CmdType) String() string { return [...]string{"Invalid", "Put", "Delete", "Get", "Snap"}[t] }

type PutRequest struct {
	Cf         string
	Key, Value []byte
}

type GetRequest struct {
	Cf  string
	Key []byte
}

type DeleteRequest GetRequest

type SnapRequest struct{}

type Request struct {
	CmdType CmdType
	Put     *PutRequest
	Delete  *DeleteRequest
	Get     *GetRequest
	Snap    *SnapRequest
}

func (q *Request) write(w wire.Writer) wire.Writer {
	switch w = w.Numbers(uint64(q.CmdType)); q.CmdType {
	case CmdType_Put:
		return w.Bytes([]byte(q.Put.Cf)).Bytes(q.Put.Key).Bytes(q.Put.Value)
	case CmdType_Delete:
		return w.Bytes([]byte(q.Delete.Cf)).Bytes(q.Delete.Key)
	case CmdType_Get:
		return w.Bytes([]byte(q.Get.Cf)).Bytes(q.Get.Key)
	}
	return w
}

func readRequest(r *wire.Reader) *Request {
	q := &Request{CmdType: CmdType(r.Number())}
	switch q.CmdType {
	case CmdType_Put:
		q.Put = &PutRequest{Cf: string(r.Bytes()), Key: r.Bytes(), Value: r.Bytes()}
	case CmdType_Delete:
		q.Delete = &DeleteRequest{Cf: string(r.Bytes()), Key: r.Bytes()}
	case CmdType_Get:
		q.Get = &GetRequest{Cf: string(r.Bytes()), Key: r.Bytes()}
	case CmdType_Snap:
		q.Snap = &SnapRequest{}
	}
	return q
}

type AdminCmdType int32

const (
	AdminCmdType_InvalidAdmin AdminCmdType = iota
	AdminCmdType_CompactLog
	AdminCmdType_ChangePeer
	AdminCmdType_Split
	AdminCmdType_TransferLeader
)

type CompactLogRequest struct{ CompactIndex, CompactTerm uint64 }

type AdminRequest struct {
	CmdType    AdminCmdType
	CompactLog *CompactLogRequest
}

type RaftRequestHeader struct {
	RegionId    uint64
	Peer        *metapb.Peer
	RegionEpoch *metapb.RegionEpoch
}

type RaftCmdRequest struct {
	Header       *RaftRequestHeader
	Requests     []*Request
	AdminRequest *AdminRequest
}

// Marshal leaves out the header, which only routes a request.
func (c *RaftCmdRequest) Marshal() ([]byte, error) {
	w := wire.Writer(nil).Numbers(uint64(len(c.Requests)))
	for _, request := range c.Requests {
		w = request.write(w)
	}
	if admin := c.AdminRequest; admin != nil {
		w = w.Numbers(admin.CompactLog.CompactIndex, admin.CompactLog.CompactTerm)
	}
	return w, nil
}

func (c *RaftCmdRequest) Unmarshal(data []byte) error {
	r := wire.Reader{Data: data}
	*c = RaftCmdRequest{}
	for count := r.Number(); count > 0 && len(r.Data) > 0; count-- {
		c.Requests = append(c.Requests, readRequest(&r))
	}
	if len(r.Data) > 0 {
		compaction := &CompactLogRequest{CompactIndex: r.Number(), CompactTerm: r.Number()}
		c.AdminRequest = &AdminRequest{CmdType: AdminCmdType_CompactLog, CompactLog: compaction}
	}
	return r.End()
}

type GetResponse struct{ Value []byte }

func (g *GetResponse) GetValue() []byte {
	if g == nil {
		return nil
	}
	return g.Value
}

type SnapResponse struct{ Region *metapb.Region }

func (s *SnapResponse) GetRegion() *metapb.Region {
	if s == nil {
		return nil
	}
	return s.Region
}

type Response struct {
	CmdType CmdType
	Get     *GetResponse
	Snap    *SnapResponse
}

type RaftResponseHeader struct{ Error *errorpb.Error }

type RaftCmdResponse struct {
	Header    *RaftResponseHeader
	Responses []*Response
}

//go:build go1.25

package host

import (
	"bytes"
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"time"

	"raftarium/mit/monitor"
	"raftarium/shared/protocol"
)

// An envelope is a request or a reply that a node has sent.
type envelope struct {
	protocol.Message
	sentAt time.Time
	// For a request, this receives the reply's data, or nil if the call fails.
	result chan []byte
}

// An rpc identifies a request's type. One method may serve several kinds.
type rpc struct {
	method string
	kind   kind
}

func (r rpc) key() string { return r.method + " " + string(rune('0'+r.kind)) }

// pack returns a message's data.
func (r rpc) pack(body reflect.Value) []byte {
	data := append(make([]byte, 0, 64), byte(r.kind))
	return appendValue(appendBytes(data, []byte(r.method)), body)
}

func unpack(data []byte) (rpc, decoder) {
	body := decoder(data[1:])
	return rpc{string(body.bytes()), kind(data[0])}, body
}

// call takes the place of labrpc's Call.
func (n *node) call(to int, serviceMethod string, args, reply any) bool {
	method := serviceMethod[strings.LastIndex(serviceMethod, ".")+1:]
	body := n.lab.arguments(method, bare(reflect.ValueOf(args)))
	rpc := rpc{method, classify(method, body)}
	n.checkCall(serviceMethod, rpc, args)
	request := &envelope{Message: n.lab.profile.request(rpc, body), result: make(chan []byte, 1)}
	request.To, request.Data = to, rpc.pack(body)
	n.post(request, body)
	var data []byte
	monitor.Wait("Call", to, func() { data = <-request.result })
	if data == nil {
		return false
	}
	_, encoded := unpack(data)
	handler, _ := n.lab.handler(method)
	replyType := handler.Type.In(2).Elem()
	destination := bare(reflect.ValueOf(reply))
	if destination.CanSet() && destination.Type() == replyType {
		encoded.decode(destination)
	} else { // gob matches the fields of different types by name.
		gobDecode(gobEncode(encoded.new(replyType).Interface()), reply)
	}
	return true
}

// arguments returns them as the handler gets them. It panics in the caller's goroutine where labrpc
// would end the program in the callee's.
func (l *lab) arguments(method string, args reflect.Value) reflect.Value {
	if l.raftType == nil {
		return args
	}
	handler, ok := l.handler(method)
	if !ok {
		panic("labrpc: Raft has no RPC handler named " + method)
	}
	expected := bareType(handler.Type.In(1))
	if args.IsValid() && args.Type() == expected {
		return args
	}
	if !args.IsValid() || l.year.needsExactTypes() {
		panic(fmt.Sprintf("labrpc: the arguments of %s must be of type %v", method, expected))
	}
	converted := reflect.New(expected)
	gobDecode(gobEncode(args.Interface()), converted.Interface())
	return converted.Elem()
}

func (n *node) finishCall(call int64, data []byte) {
	if request := n.openCalls[call]; request != nil {
		delete(n.openCalls, call)
		request.result <- data
	}
}

// receive runs a request's handler, and sends the reply when that returns.
func (n *node) receive(request *protocol.Request) {
	rpc, encoded := unpack(request.Data)
	handler, _ := n.lab.handler(rpc.method)
	args := reflect.New(bareType(handler.Type.In(1)))
	encoded.decode(args.Elem())
	n.server.hasReceivedSnapshot = n.server.hasReceivedSnapshot || rpc.kind == snapshotKind
	term := n.lab.profile.request(rpc, args.Elem()).Term
	if rpc.kind.isFromLeader() && term.IsKnown && term.Value >= n.campaign.term {
		n.campaign.role = ""
	}
	if handler.Type.In(1).Kind() != reflect.Pointer {
		args = args.Elem()
	}
	n.spawn(rpc.method, func() {
		body := reflect.New(handler.Type.In(2).Elem())
		handler.Func.Call([]reflect.Value{n.raft, args, body})
		reply := &envelope{Message: n.lab.profile.reply(rpc, args, body.Elem())}
		reply.To, reply.Reply, reply.Data = request.From, request.Call, rpc.pack(body.Elem())
		n.post(reply, body.Elem())
	}).isHandler = true
}

func (n *node) post(message *envelope, body reflect.Value) {
	if protocol.Tracer != nil { // The sender may change its struct afterward.
		_, encoded := unpack(message.Data)
		message.Body = encoded.new(body.Type()).Interface()
		protocol.Note("send", message.To, "")
	}
	n.lock.Lock()
	defer n.lock.Unlock()
	message.sentAt = time.Now()
	n.outbox = append(n.outbox, message)
}

// flushOutbox numbers the new calls, in an order that doesn't depend on Go's scheduler or maps.
func (n *node) flushOutbox() (messages []protocol.Message) {
	slices.SortStableFunc(n.outbox, func(a, b *envelope) int {
		return cmp.Or(a.To-b.To, a.sentAt.Compare(b.sentAt), bytes.Compare(a.Data, b.Data))
	})
	for _, message := range n.outbox {
		if message.result != nil {
			n.server.calls++
			message.Call, n.openCalls[n.server.calls] = n.server.calls, message
			n.noteCampaign(&message.Message)
		}
		messages = append(messages, message.Message)
	}
	n.outbox = n.outbox[:0]
	return messages
}

func (n *node) noteCampaign(request *protocol.Message) {
	// A request for a term that the node hasn't reached is a pre-vote, whatever its name.
	if kind(request.Data[0]) == voteKind && request.Term.Value > n.term && n.probe.isDone {
		request.Kind, request.Data[0] = kindNames[preVoteKind], byte(preVoteKind)
	}
	switch kind(request.Data[0]) {
	case preVoteKind:
		n.campaign.role, n.campaign.term = protocol.PreCandidate, n.term
	case voteKind:
		term := cmp.Or(request.Term.Value, n.term)
		if term > n.campaign.term || n.campaign.role == protocol.PreCandidate { // not a retry
			n.campaign.role, n.campaign.term = protocol.Candidate, term
		}
	}
}

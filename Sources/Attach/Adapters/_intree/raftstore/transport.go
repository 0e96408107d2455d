package raftstore

// A node depends only on the requests that it gets, so a message carries all that its receiver needs:
// the commands of its entries, and the files of its snapshot.

import (
	"encoding/binary"
	"fmt"
	"io/ioutil"
	"os"
	"runtime"
	"strings"

	zzmessage "raftarium/lab/kv/raftstore/message"
	zzsnap "raftarium/lab/kv/raftstore/snap"
	zzserverpb "raftarium/lab/proto/pkg/raft_serverpb"
	zzraft "raftarium/library"
	zzpb "raftarium/pb"
	zzprotocol "raftarium/shared/protocol"
)

type zzTransport struct {
	node *zzNode
	life *zzLife
}

// zzEnvelope is a message as it was when it was sent.
type zzEnvelope struct {
	description zzprotocol.Message
	wire, files []byte
	entries     []zzPosition
}

func (t zzTransport) Send(message *zzserverpb.RaftMessage) (err error) {
	if t.life.isDown {
		runtime.Goexit()
	}
	n, m := t.node, message.Message
	envelope := zzEnvelope{description: zzraft.ZZDescribe(m)}
	envelope.description.Body = *m
	if message.RegionId != zzRegion || m.To < 1 || m.To > uint64(n.count) {
		n.answer.Error = "Your raftstore has split its region or changed its configuration. " +
			"That is project 3, which attach does not run."
	}
	for _, entry := range m.Entries {
		envelope.entries = append(envelope.entries, zzPosition{entry.Index, entry.Term})
	}
	if m.MsgType == zzpb.MessageType_MsgSnapshot {
		key, err := zzSnapKey(m.Snapshot)
		if err != nil {
			return err
		}
		source, err := n.store.ctx.snapMgr.GetSnapshotForSending(key)
		if err != nil {
			return err
		}
		envelope.files, _ = ioutil.ReadAll(source) // The lab's transport ignores this error too.
	}
	if envelope.wire, err = message.Marshal(); err != nil {
		return err
	}
	zzprotocol.Note("send", 0, "")
	n.outbox = append(n.outbox, envelope) // Raftarium also shows the messages that it drops.
	if n.unreachable>>m.To&1 == 1 {
		return fmt.Errorf("the message to store %d is dropped", m.To)
	}
	return nil
}

// zzSnapKey panics where the lab's transport does, and says why.
func zzSnapKey(snapshot *zzSnapshot) (zzsnap.SnapKey, error) {
	if snapshot == nil || len(snapshot.Data) == 0 {
		defer func() {
			if recover() != nil {
				panic("the lab's transport can't send a MsgSnapshot without Data. Send the snapshot " +
					"that Storage.Snapshot returns, and send nothing if it returns an error")
			}
		}()
	}
	return zzsnap.SnapKeyFromSnap(snapshot)
}

// seal lays out the length of the message, the message, a command for each entry, and the files.
func (n *zzNode) seal(envelope zzEnvelope) zzprotocol.Message {
	data := append(binary.AppendUvarint(nil, uint64(len(envelope.wire))), envelope.wire...)
	for _, position := range envelope.entries {
		data = binary.AppendVarint(data, n.commands[position])
	}
	envelope.description.Data = append(data, envelope.files...)
	return envelope.description
}

// receive saves the files of a snapshot first. Like the lab's transport, it drops the message and
// returns nil if the store refuses them, and it ignores an error in saving them.
func (n *zzNode) receive(data []byte) *zzmessage.Msg {
	length, size := binary.Uvarint(data)
	message, rest := new(zzserverpb.RaftMessage), data[size+int(length):]
	zzMust(message.Unmarshal(data[size : size+int(length)]))
	for _, entry := range message.Message.Entries {
		command, size := binary.Varint(rest)
		n.commands[zzPosition{entry.Index, entry.Term}], rest = command, rest[size:]
	}
	if snapshot := message.Message.Snapshot; message.Message.MsgType == zzpb.MessageType_MsgSnapshot {
		n.createFolder()
		key, _ := zzsnap.SnapKeyFromSnap(snapshot)
		target, err := n.store.ctx.snapMgr.GetSnapshotForReceiving(key, snapshot.Data)
		if err != nil {
			fmt.Fprintln(os.Stderr, "The transport drops the snapshot at index", key.Index, "because of this error:",
				strings.ReplaceAll(err.Error(), n.folder+"/", ""))
			return nil
		}
		n.hasSnapshot = true
		if !target.Exists() {
			target.Write(rest)
			target.Save()
		}
	}
	return &zzmessage.Msg{Type: zzmessage.MsgTypeRaftMessage, Data: message}
}

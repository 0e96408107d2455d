package raft

import zzprotocol "raftarium/shared/protocol"

func zzGreeting() zzprotocol.Greeting {
	return zzprotocol.Greeting{
		Name: "etcd", Stage: zzStage, Written: zzWritten, Base: 5,
		Options: []string{"max-inflight", "max-message-bytes", "pre-vote", "check-quorum"},
		Notes:   []string{"Reads, membership changes, and leadership transfer aren't tested."},
	}
}

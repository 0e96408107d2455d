package raft

import zzprotocol "raftarium/shared/protocol"

func zzGreeting() zzprotocol.Greeting {
	greeting := zzprotocol.Greeting{Name: "TinyKV", Faults: "tinykv", Stage: zzStage, Written: zzWritten, Base: 5}
	greeting.Untested = map[string]string{
		"elections":   "there is no code yet that sends and accepts entries (part 2AB)",
		"replication": "they need RawNode (part 2AC)",
		"persistence": "handleSnapshot is empty and nothing sends a MsgSnapshot (part 2C)",
	}[zzWritten]
	if zzStage != "snapshots" {
		greeting.Notes = []string{
			"RawNode (part 2AC) is unfinished or its Ready has no Messages, so Raft runs without it.",
		}
	}
	greeting.Notes = append(greeting.Notes, "Membership changes and leadership transfer aren't tested.")
	return greeting
}

package raft

import zzprotocol "raftarium/shared/protocol"

func zzGreeting() zzprotocol.Greeting {
	greeting := zzprotocol.Greeting{Name: "TinyKV", Faults: "tinykv", Stage: zzStage, Base: 5}
	if zzStage != "snapshots" {
		greeting.Notes = []string{
			"RawNode (part 2AC) is unfinished or its Ready has no Messages, so Raft runs without it.",
		}
	}
	greeting.Notes = append(greeting.Notes, "Membership changes and leadership transfer aren't tested.")
	return greeting
}

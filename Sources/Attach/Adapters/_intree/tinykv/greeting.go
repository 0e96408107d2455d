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
			"Raft runs without RawNode (part 2AC), because NewRawNode, HasReady, Ready or Advance is " +
				"still the skeleton's, or Ready sets no Messages. The lab's 2AC tests can pass anyway.",
		}
	}
	greeting.Notes = append(greeting.Notes, "Membership changes and leadership transfer aren't tested.")
	return greeting
}

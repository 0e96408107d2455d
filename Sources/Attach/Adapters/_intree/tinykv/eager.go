package raft

// This solution's raftstore takes a Ready without asking HasReady, so the host does that too.
func init() { zzAsksHasReady = false }

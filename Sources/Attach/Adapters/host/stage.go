package raft

// The last stage that the adapter can run, and the last whose code exists. The build sets both.
const zzStage, zzWritten = "snapshots", "snapshots"

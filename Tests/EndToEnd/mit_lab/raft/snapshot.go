package raft

import (
	"bytes"
	"encoding/gob"
	"encoding/json"
)

type InstallSnapshotArgs struct {
	Term                                int
	LastIncludedIndex, LastIncludedTerm int
	Data                                []byte
}

type InstallSnapshotReply struct{ Term int }

func (rf *Raft) Snapshot(index int, snapshot []byte) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if bug == "snapshot-panics" {
		panic("snapshots come later") // at: snapshot-panics
	}
	if compacts && (index > rf.baseIndex || bug == "snapshot-index-unchecked") {
		rf.compact(index, rf.termAt(index), snapshot, true)
	}
}

func (rf *Raft) sendSnapshot(peer int, args InstallSnapshotArgs) {
	var reply InstallSnapshotReply
	if rf.peers[peer].Call("Raft.InstallSnapshot", &args, &reply) {
		rf.mu.Lock()
		defer rf.mu.Unlock()
		if rf.isStillLeader(args.Term, reply.Term) {
			rf.acknowledge(peer, args.LastIncludedIndex)
		}
	}
}

func (rf *Raft) InstallSnapshot(args *InstallSnapshotArgs, reply *InstallSnapshotReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	index, term := args.LastIncludedIndex, args.LastIncludedTerm
	if rf.follow(args.Term) && index > rf.commitIndex {
		hasEntry := index <= rf.lastIndex() && rf.termAt(index) == term
		rf.compact(index, term, args.Data, hasEntry && bug != "snapshot-drops-entries")
		rf.commit(index)
		if rf.mustApplySnapshot = true; bug == "batch-added-to-last-applied" {
			rf.lastApplied = index
		}
	}
	reply.Term = rf.currentTerm
	if bug == "handler-applies-snapshot" && rf.mustApplySnapshot {
		message := rf.nextToApply()
		rf.mu.Unlock()
		rf.applyCh <- message // paused: handler-applies-snapshot
		rf.mu.Lock()
	}
}

// A savedSnapshot is what some solutions give the Persister in place of the service's bytes.
type savedSnapshot struct {
	Version int
	Data    []byte
}

func wrap(snapshot []byte) []byte {
	var saved bytes.Buffer
	switch {
	case len(snapshot) > 0 && habit == "wraps-snapshot":
		gob.NewEncoder(&saved).Encode(savedSnapshot{1, snapshot})
	case len(snapshot) > 0 && habit == "saves-snapshot-as-json":
		json.NewEncoder(&saved).Encode(savedSnapshot{1, snapshot})
	default:
		return snapshot
	}
	return saved.Bytes()
}

func unwrap(saved []byte) []byte {
	snapshot := savedSnapshot{Data: saved}
	if habit == "wraps-snapshot" {
		snapshot.Data = nil
		gob.NewDecoder(bytes.NewReader(saved)).Decode(&snapshot)
	} else if habit == "saves-snapshot-as-json" {
		snapshot.Data = nil
		json.Unmarshal(saved, &snapshot)
	}
	return snapshot.Data
}

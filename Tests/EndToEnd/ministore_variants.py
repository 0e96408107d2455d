"""Copies of ministore, our raftstore with TinyKV's names: correct, unfinished, or with variants.

In a copy with variants, the environment variable MINISTORE_BUG names the ones that take effect.
"""

import re
import shutil
from pathlib import Path

from minikv_variants import MINIKV, edit

MINISTORE = Path(__file__).with_name("ministore")

SWITCH = """package raftstore

import (
	"os"
	"strings"
)

var variants = "," + os.Getenv("MINISTORE_BUG") + ","

func has(name string) bool { return len(variants) > 2 && strings.Contains(variants, ","+name+",") }
"""

# What correct solutions do differently from ministore.
CORRECT = [
    "reads-save-nothing",
    "one-batch-per-ready",
    "data-before-applied-index",
    "own-entry-encoding",
    "old-tail-stays-on-disk",
    "kv-engine-first",
    "unbuffered-notifier",
]

# For each file, lines of ministore and their replacements, in which @ stands for the original.
EDITS = {
    "peer_storage.go": {
        "if ready.Snapshot.Metadata != nil {": """@
            if has("entries-before-snapshot") {
                ps.Append(ready.Entries, raftWB)
                defer func(entries []eraftpb.Entry) { ready.Entries = entries }(ready.Entries)
                ready.Entries = nil
            }""",
        "last := entries[len(entries)-1]": """@
            if has("append-never-overwrites") && last.Index <= ps.raftState.LastIndex {
                return nil
            }""",
        "for index := last.Index + 1; index <= ps.raftState.LastIndex; index++ {": """
            from := last.Index + 1
            if has("append-deletes-last-entry") {
                from = last.Index
            } else if has("append-deletes-from-first-entry") {
                from = entries[0].Index
            } else if has("old-tail-stays-on-disk") {
                from = ps.raftState.LastIndex + 1
            }
            for index := from; index <= ps.raftState.LastIndex; index++ {""",
        "ps.raftState.LastIndex, ps.raftState.LastTerm = last.Index, last.Term": """
            if has("last-index-only-grows") && last.Index < ps.raftState.LastIndex {
                return nil
            }
            @
            if has("last-term-of-first-entry") {
                ps.raftState.LastTerm = entries[0].Term
            }""",
        "kvWB.SetMeta(meta.ApplyStateKey(ps.region.Id), ps.applyState)": """
            if has("snapshot-state-in-wrong-engine") {
                raftWB.SetMeta(meta.ApplyStateKey(ps.region.Id), ps.applyState)
            } else { @ }""",
        "meta.WriteRegionState(kvWB, ps.region, rspb.PeerState_Normal)": """
            if !has("region-state-not-rewritten") { @ }""",
        "done := make(chan bool, 1)": """@
            if has("unbuffered-notifier") {
                done = make(chan bool)
            } else if has("nil-notifier") {
                done = nil
            }""",
        "\t<-done": """if !has("snapshot-not-awaited") && done != nil { @ }""",
        "raftWB.SetMeta(meta.RaftStateKey(ps.region.Id), ps.raftState)": """
            if has("clears-without-snapshot") {
                kvWB.DeleteMeta(meta.ApplyStateKey(ps.region.Id))
            }
            if !has("raft-state-only-with-entries") || result != nil || len(ready.Entries) > 0 { @ }""",
        "raftWB.MustWriteToDB(ps.Engines.Raft)": """if has("kv-engine-first") {
                kvWB.MustWriteToDB(ps.Engines.Kv)
            }
            if has("kv-engine-first") || has("snapshot-state-not-written") {
                kvWB.Reset()
            }
            @""",
    },
    "raftstore.go": {
        "storeSender chan message.Msg": "@; work *struct{ queue chan int }",
        "return peers, nil": """if has("load-fails") { return nil, snap.ErrRefused }; @""",
        "storeID uint64) error {": """@ if has("bootstrap-fails") { return snap.ErrRefused };""",
    },
    "snap/snap.go": {
        "type SnapKey struct": """var ErrRefused = fmt.Errorf("refused"); @""",
        "struct{ folder string }": "struct{ folder string; hasRefused bool }",
        "var data rspb.RaftSnapshotData": """@; _ = snapshot.Data[0]  // The lab's panics too.""",
        "&SnapManager{folder}": "&SnapManager{folder: folder}",
        "_ []byte) (*Snapshot, error) {": """@
            if os.Getenv("MINISTORE_BUG") == "first-snapshot-refused" && !m.hasRefused {
                m.hasRefused = true
                return nil, ErrRefused
            }""",
    },
    "peer.go": {
        "_ = transport.Send(": """
            if has("empty-snapshot") && m.Snapshot != nil { m.Snapshot.Data = nil }
            err := transport.Send(""",
        "Message: m})": """@
            if has("send-error-panics") { must(err) }""",
    },
    "peer_msg_handler.go": {
        "kvWB.SetCF(request.Put.Cf,": """if has("put-ignores-cf") { request.Put.Cf = "default" }; @""",
        "kvWB.DeleteCF(": """if has("delete-ignores-cf") { request.Delete.Cf = "default" }; @""",
        "value, err := engine_util.GetCF(": """if has("get-ignores-cf") { request.Get.Cf = "default" }; @""",
        "d.Term(), cb})": """@
            if has("proposal-index-from-disk") {
                d.proposals[len(d.proposals)-1].index = d.peerStorage.raftState.LastIndex + 1
                if n := len(d.proposals); n > 1 && d.proposals[n-2].index == d.proposals[n-1].index {
                    d.proposals = append(d.proposals[:n-2], d.proposals[n-1])
                }
            }""",
        "data, err := command.Marshal()": """
            if has("read-skips-log") && cb != nil && command.Requests[0].Get != nil {
                d.answer(command, cb)
                return
            }
            @
            if has("own-entry-encoding") {
                data = append([]byte("\\xffcommand"), data...)
            }""",
        "must(command.Unmarshal(entry.Data))": """data := entry.Data
            if has("own-entry-encoding") {
                data = data[len("\\xffcommand"):]
            }
            must(command.Unmarshal(data))""",
        "_, err := d.peerStorage.SaveReadyState(&ready)": """if has("sends-before-saving") {
                d.Send(d.ctx.trans, ready.Messages)
                ready.Messages = nil
            }
            @""",
        "d.applyEntry(&ready.CommittedEntries[i], kvWB)": """
            last := ready.CommittedEntries[len(ready.CommittedEntries)-1]
            if has("worker-behind-router") {
                d.ctx.router.work.queue <- i
            } else if has("nil-pointer") {
                d.applyEntry(nil, kvWB, 0)
            } else if applyCh := make(chan int, 1); has("apply-queue") {
                applyCh <- i
                continue
            } else if entry := &ready.CommittedEntries[i]; has("goroutine-per-entry") {
                go func() { d.applyEntry(entry, kvWB, last.Index) }()
                continue
            }
            d.applyEntry(&ready.CommittedEntries[i], kvWB, last.Index)""",
        "d.RaftGroup.Advance(ready)": """if has("one-batch-per-ready") || has("read-misses-batch") {
                d.write(kvWB)
            }
            @""",
        "applyEntry(entry *eraftpb.Entry, kvWB *engine_util.WriteBatch": "@, lastOfReady uint64",
        "var command raft_cmdpb.RaftCmdRequest": """@
            if has("applied-index-before-data") {
                d.peerStorage.applyState.AppliedIndex = entry.Index
                kvWB.SetMeta(meta.ApplyStateKey(d.regionId), d.peerStorage.applyState)
                d.write(kvWB)
            }""",
        "kvWB.SetMeta(meta.ApplyStateKey(d.regionId), state)\n\td.write(kvWB)": """
            isRead := len(command.Requests) > 0 && (command.Requests[0].Get != nil || command.Requests[0].Snap != nil)
            saved := *state
            if has("applied-index-of-whole-ready") {
                saved.AppliedIndex = lastOfReady
            } else if has("truncation-not-saved") {
                onDisk, _ := meta.GetApplyState(d.ctx.engine.Kv, d.regionId)
                saved.TruncatedState = onDisk.TruncatedState
            } else if has("data-before-applied-index") {
                d.write(kvWB)
            }
            if !has("applied-index-not-saved") && !(has("reads-save-nothing") && (isRead || len(entry.Data) == 0)) {
                kvWB.SetMeta(meta.ApplyStateKey(d.regionId), &saved)
            }
            if !has("read-misses-batch") && (!has("one-batch-per-ready") || isRead) || command.AdminRequest != nil {
                d.write(kvWB)
            }""",
        "kvWB.Reset()": """if !has("batch-not-reset") { @ }""",
        "request.CompactIndex > truncated.Index": """@ || has("old-compaction-obeyed")""",
        "oldest := d.proposals[0]": """@
            isAtIndex := oldest.index == entry.Index
            if has("answers-by-index") && isAtIndex || has("answers-in-order") && len(entry.Data) > 0 {
                d.proposals = d.proposals[1:]
                return oldest.cb
            }
            if has("stale-proposal-blocks") && (oldest.index != entry.Index || oldest.term != entry.Term) {
                break
            }""",
        """oldest.cb.Done(failure("stale command"))""": """if !has("stale-proposal-dropped") { @ }""",
        "err != badger.ErrKeyNotFound": """@ || has("missing-key-panics")""",
        "cb.Txn = d.ctx.engine.Kv.NewTransaction(false)": """if !has("scan-without-txn") { @ }
            if has("scan-without-type") {
                response.CmdType = raft_cmdpb.CmdType_Invalid
            }""",
        "cb.Done(answer)": """if !has("gets-unanswered") || command.Requests[0].Get == nil { @ }""",
    },
}

# More values of MINIKV_BUG.
RAFT_EDITS = {
    ("rawnode.go", "n := &RawNode{Raft: newRaft(config)}"): """@
        if has("second-node-panics") {
            if len(config.peers) > 0 && n.Raft.Term > 0 { panic(n.Raft.Term) }
            n.Raft.Prs = nil
        }""",
    ("rawnode.go", "n.saved = n.hardState()"): """@
        if has("all-applied") { n.Raft.RaftLog.applied = n.Raft.RaftLog.LastIndex() }""",
    ("rawnode.go", "l.between(l.applied,"): "l.between(smaller(l.applied, l.committed),",
    ("rawnode.go", "HasReady() bool {"): """@ if has("never-ready") { return false }""",
    ("follower.go", "r.install(m.Snapshot)"): """l, last := r.RaftLog, m.Snapshot.Metadata
        if has("tail-only-in-memory") && last.Index > l.committed && l.has(last.Index, last.Term) {
            l.base, l.baseTerm, l.entries = last.Index, last.Term, l.between(last.Index, l.LastIndex())
            l.applied, l.committed, l.snapshotToSave = last.Index, last.Index, m.Snapshot
            return
        }
        @""",
}


def copy_store(folder):
    """Returns the raftstore package of a new checkout, which has minikv and ministore."""
    shutil.copytree(MINIKV, folder)
    return Path(shutil.copytree(MINISTORE, folder, dirs_exist_ok=True)) / "kv/raftstore"


def copy_with_variants(folder):
    package = copy_store(folder)
    (package / "variants.go").write_text(SWITCH)
    for (name, old), new in RAFT_EDITS.items():
        edit(folder / "raft" / name, old, new)
    for name, edits in EDITS.items():
        for old, new in edits.items():
            edit(package / name, old, new)
    return package


def replace_body(path, function, body):
    pattern = rf"^(func \(.*\) {function}\(.*\{{\n)(?:\t.*\n)+"
    text, count = re.subn(pattern, rf"\1\t{body}\n", path.read_text(), flags=re.MULTILINE)
    assert count == 1, f"{path.name} must define {function} once"
    path.write_text(text)


def copy_without_snapshots(folder):
    """A solution to part 2B only."""
    package = copy_store(folder)
    replace_body(package / "peer_storage.go", "ApplySnapshot", "return nil, nil")
    replace_body(package / "peer_msg_handler.go", "compactLog", "")
    return package


def copy_skeleton(folder):
    """The store as a student gets it."""
    package = copy_without_snapshots(folder)
    replace_body(package / "peer_storage.go", "Append", "return nil")
    replace_body(package / "peer_storage.go", "SaveReadyState", "return nil, nil")
    replace_body(package / "peer_msg_handler.go", "proposeRaftCommand", "")
    replace_body(
        package / "peer_msg_handler.go", "HandleRaftReady", "if d.stopped {\n\t\treturn\n\t}"
    )
    return package

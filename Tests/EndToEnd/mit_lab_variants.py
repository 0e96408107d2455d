"""More variants of mit_lab, as edits of a copy. LAB_BUG and LAB_HABIT select them."""

import shutil
from pathlib import Path

from minikv_variants import edit

# In a replacement, @ stands for the text that it replaces.
EDITS = {
    "raft.go": {
        "(int, int, bool) {\n": """@
            if habit == "skeleton-start" { return -1, -1, true }
        """,
        "return -1, rf.currentTerm, false": 'return -1, rf.currentTerm, bug == "follower-accepts"',
        "\trf.restore()\n": """if bug != "never-restores" { rf.restore() }
            rf.mustApplySnapshot = bug == "empty-snapshot"
            if made++; habit == "counts-nodes" && made > 40 { panic("too many nodes") }
        """,
        "\trf.broadcast()\n": 'if habit != "slow" && bug != "next-index-set-late" { @ }\n',
        "\tgo rf.apply()\n": '@ if bug == "read-lock-twice" { go rf.readTwice() }\n',
        "mu        sync.Mutex": "mu sync.RWMutex",
        "\tisBeating ": "noOpsCompacted int; isPreparing bool; archive []Entry\n@",
        "return rf.lastIndex(), rf": "return rf.commandIndex(rf.lastIndex()), rf",
        "SnapshotIndex: rf.baseIndex": "SnapshotIndex: rf.commandIndex(rf.baseIndex)",
        "true, Command: command, CommandIndex: rf.lastApplied": (
            "command != nil, Command: command, CommandIndex: rf.commandIndex(rf.lastApplied)"
        ),
        "type savedState struct {": "@ Applied, NoOps int; Archive []Entry",
        "savedState{": "@rf.lastApplied, rf.noOpsCompacted, rf.archive, ",
        '\tif bug == "vote-not-restored" {': """if bug == "last-applied-restored" {
                rf.lastApplied = saved.Applied
            }
            @""",
        "!replicates ||": '@ bug == "leader-refuses" ||',
        "\trf.baseIndex, rf.baseTerm = saved": "rf.noOpsCompacted = saved.NoOps\n@",
        "func (rf *Raft) GetState()": """func (rf *Raft) Kill() {
                if bug == "kill-panics" { var ticker *time.Ticker; ticker.Stop() }
                if habit == "spins-after-kill" { go func() { for {} }() }
            }
            func (rf *Raft) commandIndex(index int) int {
                for _, entry := range rf.log[1:rf.position(index+1)] {
                    if entry.Command == nil { index-- }
                }
                return index - rf.noOpsCompacted
            }
            var made int
            func (rf *Raft) readTwice() {
                time.Sleep(time.Second)
                rf.mu.RLock() // the outer read lock
                rf.read()
                time.Sleep(30 * time.Millisecond)
                rf.read()
            }
            func (rf *Raft) read() { rf.mu.RLock(); rf.mu.RUnlock() }
            func (rf *Raft) peerCount() int {
                rf.mu.Lock()
                defer rf.mu.Unlock()
                return len(rf.peers)
            }
            @""",
        "func (rf *Raft) apply() {\n": """func (rf *Raft) awaitGate() {
                for isOpen := bug != "waits-in-for-clause"; !isOpen; isOpen = <-make(chan bool) {
                    rf.peerCount()
                }
            }
            @ rf.awaitGate()
        """,
        "\t\trf.applyCh <- message // paused": """
            if bug == "snapshot-index-read-late" && message.SnapshotValid {
                rf.applyLate(message)
                continue
            }
            @""",
        "func (rf *Raft) nextToApply(": """func (rf *Raft) applyLate(message ApplyMsg) {
                rf.applyCh <- ApplyMsg{SnapshotValid: true, Snapshot: message.Snapshot,
                    SnapshotIndex: rf.baseIndex, SnapshotTerm: rf.baseTerm}
            }
            @""",
        "\t\t\trf.postponeElection()\n": 'if habit != "deposed-leader-campaigns" { @ }\n',
        "keepTime() {\n\tfor {": '@ if bug == "next-index-set-late" { rf.peerCount() }',
    },
    "log.go": {
        "\tif keepsRest {": """@
            rf.noOpsCompacted = index - rf.commandIndex(index)
            if bug == "state-never-shrinks" {
                rf.archive = append(rf.archive, rf.log[1:rf.position(index+1)]...)
            }"""
    },
    "election.go": {
        "\tstartTerm, ": 'if habit == "minus-one" && rf.lastIndex() == 0 { args.LastLogTerm = -1 }; @',
        "args *RequestVoteArgs) bool {": "@ if args.LastLogTerm < 0 { return rf.lastIndex() == 0 }",
        "rf.observeTerm(args.Term)": "isNewTerm := args.Term > rf.currentTerm; @",
        "CandidateID\n\t\trf.persist()": """CandidateID
            if isNewTerm || bug != "vote-saved-with-new-term" { rf.persist() }""",
        "rf.matchIndex[peer] = 0": """
            if bug == "match-starts-at-base" { rf.matchIndex[peer] = rf.baseIndex } else { @ }""",
        "300 + rand.Intn(300)": '@; if habit == "slow" { timeout = timeout * 7 / 3 }',
        'Vote", &args': 'Vote", map[bool]interface{}{false: &args, true: args}[bug == "by-value"]',
        "\trf.broadcast()\n": """if habit == "hidden-no-ops" {
                rf.log = append(rf.log, Entry{Term: rf.currentTerm, Index: rf.lastIndex() + 1})
                rf.persist()
            }
            if rf.isPreparing = bug == "next-index-set-late"; rf.isPreparing {
                go func() {
                    count := rf.peerCount()
                    rf.mu.Lock()
                    defer rf.mu.Unlock()
                    for peer := 0; peer < count; peer++ { rf.nextIndex[peer] = rf.lastIndex() + 1 }
                    rf.isPreparing = false
                }()
            }
            @""",
    },
    "replication.go": {
        "\tif rf.isBeating {": 'if rf.isBeating || rf.isPreparing || bug == "never-beats" {',
        "\tvar round sync.WaitGroup": """if habit == "slow" {
                rf.heartbeatAt = time.Now().Add(400 * time.Millisecond)
            }
            @""",
        "\tcase reply.Success:": """
            case bug == "next-index-set-late" && len(args.Entries) == 0 && args.PrevLogTerm == args.Term &&
                rf.matchIndex[peer] == 0:
            @""",
        "rf.sendSnapshot(peer, args)": 'if bug != "never-sends-a-snapshot" { @ }',
        "\tentries := append(": """if bug == "even-entry-waits" && rf.lastIndex()%2 == 0 {
                args := AppendEntriesArgs{Term: rf.currentTerm}
                return func() { rf.sendEntries(peer, args) }
            }
            @""",
        "rf.commit(verified)": """
            if bug == "trickles" && verified > rf.commitIndex { verified = rf.commitIndex + 1 }
            @""",
        "\tisLatest := ": """@ bug == "late-rejection-pins-next" || bug == "older-snapshot-wins" ||
            bug == "snapshot-below-applied" ||""",
        'bug != "entries-not-persisted"': '@ && bug != "saves-before-appending"',
        "\treply.Term = rf.currentTerm\n": '@ if bug == "saves-before-appending" { rf.persist() }\n',
        "rf.acknowledge(peer, args.PrevLogIndex+len(args.Entries))": """@
            if bug == "passes-wrong-index" { rf.acknowledge(peer, rf.lastIndex()+1) }""",
        "\tif index > rf.matchIndex[peer] {": """
            if bug == "late-rejection-pins-next" && index <= rf.matchIndex[peer] { return }
            @""",
        "reply.RetryFrom = rf.firstOfTerm(previous)": """@
            isAtSnapshot := rf.baseIndex > 0 && reply.RetryFrom == rf.baseIndex+1
            if bug == "backs-into-snapshot" && isAtSnapshot { reply.RetryFrom-- }
            if bug == "stalls-on-kept-entries" && rf.termAt(previous) < rf.baseTerm {
                reply.RetryFrom = previous + 1
            }""",
        "reply.RetryFrom = rf.baseIndex + 1": """@
            if bug == "backs-into-snapshot" && previous+len(args.Entries) > rf.baseIndex {
                reply.RetryFrom++
            }""",
        "case !isCurrent": '@ || bug == "requests-alternate"',
        "rf.committed.Signal()": 'if bug != "never-applies" { @ }',
        "\trf.postponeElection()\n": 'if bug != "timer-not-reset" { @ }\n',
        "func (rf *Raft) AppendEntries(": "var handlers sync.Mutex\n@",
        "reply *AppendEntriesReply) {\n": """@
            if habit == "shared-lock" { handlers.Lock(); defer handlers.Unlock() }
        """,
        "InstallSnapshotArgs{": "@rf.noOpsCompacted, ",
    },
    "snapshot.go": {
        "type InstallSnapshotArgs struct {": "@ NoOps int",
        "rf.termAt(index) == term": (
            '(@ || bug == "keeps-conflicting-entries" || bug == "stalls-on-kept-entries")'
        ),
        "snapshot, true)\n": """@
            if habit == "shares-snapshots" && rf.role == leader {
                args := InstallSnapshotArgs{0, rf.currentTerm, rf.baseIndex, rf.baseTerm, snapshot}
                rf.forEachPeer(func(peer int) { go rf.sendSnapshot(peer, args) })
            }
        """,
        "\treply.Term = rf.currentTerm\n": """@
            if habit == "shares-snapshots" && rf.baseIndex < index && index <= rf.lastApplied {
                rf.compact(index, term, args.Data, true)
            }
        """,
        "\tif compacts &&": """command := index
            for index = rf.baseIndex; rf.commandIndex(index) < command; { index++ }
            @""",
        "\tif rf.follow(args.Term)": """if bug == "old-snapshot-deposes" { rf.role = follower }
            if bug == "old-snapshot-clears-vote" && args.Term < rf.currentTerm { rf.votedFor = -1 }
            if bug == "snapshot-below-applied" && rf.baseIndex < index && index < rf.lastApplied {
                rf.compact(index, term, args.Data, true)
                rf.mustApplySnapshot = true
                rf.committed.Signal()
            }
            if bug == "older-snapshot-wins" && rf.follow(args.Term) && index < rf.baseIndex {
                rf.compact(index, term, args.Data, false)
            }
            @""",
        "rf.acknowledge(peer, args.LastIncludedIndex)": """@
            if bug == "requests-alternate" { go rf.request(peer)() }""",
        "\t\trf.commit(index)\n": """rf.noOpsCompacted = args.NoOps
            rf.persist()
            if bug == "applier-not-woken" { rf.commitIndex = index }
            @""",
        "func (rf *Raft) Snapshot(": (
            "func (*Raft) CondInstallSnapshot(int, int, []byte) bool { return true }\n@"
        ),
    },
}


def copy_with_variants(folder):
    lab = Path(shutil.copytree(Path(__file__).with_name("mit_lab"), folder))
    for name, edits in EDITS.items():
        for old, new in edits.items():
            edit(lab / "raft" / name, old, new)
    return lab

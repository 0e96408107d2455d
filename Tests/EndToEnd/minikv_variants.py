"""More values of MINIKV_BUG, as edits to a copy of minikv, so that every check has work to do."""

import shutil
from pathlib import Path

MINIKV = Path(__file__).with_name("minikv")

# For each file, lines of minikv and their replacements, in which @ stands for the original.
EDITS = {
    "raft.go": {
        "r.elapsed++": """@
            if has("unlabeled-pre-votes") && r.State != StateLeader && r.elapsed == 5 {
                r.forEachPeer(func(id uint64) {
                    r.send(id, pb.Message{MsgType: pb.MessageType_MsgRequestVote, Commit: 1})
                    r.msgs[len(r.msgs)-1].Term++
                })
            }""",
        "MsgHeartbeat, pb.MessageType_MsgSnapshot:": """@
            if has("candidate-ignores-heartbeats") && r.State == StateCandidate &&
                m.MsgType == pb.MessageType_MsgHeartbeat {
                return nil
            }
            if has("loser-stays-candidate") && r.State == StateCandidate && m.MsgType != pb.MessageType_MsgAppend {
                if r.resetTimer(); m.MsgType == pb.MessageType_MsgHeartbeat { r.handleLeader(m) }
                return nil
            }""",
        "isStaleVote := ": """if m.MsgType == pb.MessageType_MsgRequestVote && m.Commit == 1 {
                r.send(m.From, pb.Message{MsgType: pb.MessageType_MsgRequestVoteResponse, Commit: 1})
                return nil
            } else if m.MsgType == pb.MessageType_MsgRequestVoteResponse && m.Commit == 1 {
                return nil
            }
            if m.Term < r.Term && (has("stale-request-gets-vote") && m.MsgType == pb.MessageType_MsgRequestVote ||
                has("stale-append-obeyed") && m.MsgType == pb.MessageType_MsgAppend && r.State != StateLeader) {
                m.Term = r.Term
            }
            if has("old-request-deposes") && m.Term < r.Term && m.MsgType == pb.MessageType_MsgRequestVote {
                r.becomeFollower(r.Term)
            }
            if has("vote-has-previous-term") && m.MsgType == pb.MessageType_MsgRequestVote && m.Term > r.Term {
                defer func(term uint64) { r.msgs[len(r.msgs)-1].Term = term }(r.Term)
            }
            if has("counts-late-acknowledgments") && r.State == StateLeader && m.Term < r.Term &&
                m.MsgType == pb.MessageType_MsgAppendResponse && !m.Reject && r.isMajority(2) &&
                m.Index > r.RaftLog.committed && r.RaftLog.has(m.Index, m.Term) {
                r.RaftLog.committed = m.Index
            }
            if has("timer-not-reset") && m.MsgType == pb.MessageType_MsgHeartbeat {
                defer func(elapsed int) { r.elapsed = elapsed }(r.elapsed)
            }
            if has("leader-keeps-leading") && r.State == StateLeader && m.Term > r.Term && m.Reject {
                r.Term = m.Term
            }
            @""",
    },
    "election.go": {
        "\tif grants {": """if !grants && has("never-denies") { return }
            if !grants && has("resends-old-vote") {
                r.send(m.From, pb.Message{MsgType: pb.MessageType_MsgRequestVoteResponse})
                r.msgs[len(r.msgs)-1].Term--
            }
            @""",
        "r.forEachPeer(func(id uint64) { r.send(id, request) })": """if has("request-overstates-log") {
                request.Index++
            }
            @
            if has("candidate-appends") && r.Prs[r.config.ID].Next > 0 {
                r.forEachPeer(r.sendAppend)
            }""",
        "r.appendCommand(nil)": """r.Prs[r.config.ID].Match = r.RaftLog.LastIndex()
            if !has("skips-no-op") { @ }""",
    },
    "leader.go": {
        "known := progress.Match": """if has("trusts-heartbeat-replies") && m.Index > progress.Match {
                progress.Match, progress.Next = m.Index, m.Index+1
                r.advanceCommit()
            }
            @""",
        "commit := smaller(r.RaftLog.committed, r.Prs[to].Match)": """@
            if has("heartbeat-commits-blindly") {
                commit = r.RaftLog.committed
            }""",
        " && l.termAt(index) == r.Term; index--": "; index--",
        "if r.isMajority(count) {": """isSafe := l.termAt(index) == r.Term || has("commits-older-term") ||
                has("commits-what-all-store") && count == len(r.Prs)
            if isSafe && (r.isMajority(count) || has("half-commits") && count == len(r.Prs)/2) {""",
    },
    "follower.go": {
        "if index > r.RaftLog.committed {": """if has("commit-stops-at-end") {
                index = smaller(index, r.RaftLog.LastIndex())
            }
            if index > r.RaftLog.committed || has("commit-goes-back") && index >= r.RaftLog.base {""",
        "} else if !l.has(m.Index, m.LogTerm) {": """
            } else if has("acknowledges-without-storing") && m.Index > l.LastIndex() {
                return m.Index, false
            } else if !l.has(m.Index, m.LogTerm) && !(has("previous-term-unchecked") && m.Index <= l.LastIndex()) {""",
        "l.base, l.baseTerm, l.entries = index, term, nil": """var kept []pb.Entry
            if has("keeps-conflicting-entries") && index < l.LastIndex() {
                kept = l.between(index, l.LastIndex())
            }
            l.base, l.baseTerm, l.entries = index, term, kept""",
        "for _, entry := range m.Entries {": """
            if has("append-truncates") && m.Index >= l.committed && m.Index < l.LastIndex() {
                l.deleteFrom(m.Index + 1)
            }
            @
            if has("command-dropped") {
                entry.Data = nil
            }""",
    },
    "rawnode.go": {
        "l.between(l.applied, l.committed)": """l.between(
            smaller(l.applied, l.committed), smaller(l.committed, l.LastIndex()))""",
        "if l.snapshotToSave != nil": """
            if has("term-not-saved") || has("campaign-not-saved") && n.Raft.State == StateCandidate {
                ready.HardState = pb.HardState{}
            }
            if has("apply-skips-entries") && len(ready.CommittedEntries) > 1 {
                ready.CommittedEntries = ready.CommittedEntries[1:]
            }
            for i := range ready.CommittedEntries {
                if has("applies-nothing") {
                    ready.CommittedEntries[i].Data = nil
                }
            }
            @""",
        "n.saved, n.Raft.msgs = ready.HardState, nil": "n.saved, n.Raft.msgs = n.hardState(), nil",
        "l.saved, l.applied, l.snapshotToSave = l.LastIndex(), l.committed, nil": """
            l.saved, l.snapshotToSave = l.LastIndex(), nil
            if l.committed > l.applied {
                l.applied = smaller(l.committed, l.LastIndex())
            }""",
    },
}


def edit(path, old, new):
    text = path.read_text()
    assert text.count(old) == 1, f"{path.name} must contain this once: {old}"
    path.write_text(text.replace(old, new.replace("@", old)))


def copy_with_variants(folder):
    """Returns the Raft package of a new copy of minikv."""
    package = Path(shutil.copytree(MINIKV, folder)) / "raft"
    for name, edits in EDITS.items():
        for old, new in edits.items():
            edit(package / name, old, new)
    return package

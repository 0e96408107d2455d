extension Breach {
    /// Its name and operands in reports.
    var operands: [EventOperand] {
        let (name, operands) =
            switch self {
            case .term(let breach): breach.report
            case .index(let breach): breach.report
            case .log(let breach): breach.report
            case .commit(let breach): breach.report
            case .leading(let breach): breach.report
            case .store(let breach): breach.report
            case .answer(let breach): breach.report
            case .members(let breach): breach.report
            }
        return [.word("breach", name)] + operands
    }
}

extension TermBreach {
    fileprivate var report: (String, [EventOperand]) {
        switch self {
        case .votedTwice(let candidate): ("votedTwice", [.node("votedFor", candidate)])
        case .secondLeader: ("secondLeader", [])
        case .wentBack(let from, let to, let isOnDisk):
            (
                "termWentBack",
                [.number("from", from), .number("to", to), .flag("onDisk", isOnDisk)]
            )
        case .forgotten(let now): ("termForgotten", [.number("now", now)])
        case .ledByFew(let votes, let voters, _):
            ("ledByFew", [.nodes("votes", votes), .number("voters", voters)])
        case .preVoteMovedTerm(let term): ("preVoteMovedTerm", [.number("from", term)])
        case .preVoteMovedVote(let vote): ("preVoteMovedVote", [.node("to", vote)])
        case .preVoteMovedTimer: ("preVoteMovedTimer", [])
        }
    }
}

extension IndexBreach {
    fileprivate var report: (String, [EventOperand]) {
        switch self {
        case .commitWentBack(let index): ("commitWentBack", [.number("to", index)])
        case .appliedWentBack(let index): ("appliedWentBack", [.number("to", index)])
        case .matchWentBack(let index): ("matchWentBack", [.number("to", index)])
        case .nextBehindMatch(let next, let match):
            ("nextBehindMatch", [.number("next", next), .number("match", match)])
        case .appliedBeyondCommit(let index):
            ("appliedBeyondCommit", [.number("applied", index)])
        case .commitBeyondLog(let index): ("commitBeyondLog", [.number("last", index)])
        }
    }
}

extension LogBreach {
    fileprivate var report: (String, [EventOperand]) {
        switch self {
        case .leaderRewrote(let last): ("leaderRewroteLog", [.position("last", last)])
        case .committedReplaced(let own, let isOnDisk):
            ("committedReplaced", [.position("own", own), .flag("onDisk", isOnDisk)])
        case .differs(let own, let theirs):
            ("logsDiffer", [.position("own", own), .number("theirs", theirs)])
        case .termAhead(let term): ("termAhead", [.number("of", term)])
        case .termsShrink(let term): ("termsShrink", [.number("before", term)])
        }
    }
}

extension CommitBreach {
    fileprivate var report: (String, [EventOperand]) {
        switch self {
        case .ofAnother(let own): ("committedAnother", [.position("own", own)])
        case .unseen: ("committedUnseen", [])
        case .appliedAnother(let term): ("appliedAnother", [.number("committed", term)])
        case .missingAtLeader(let own, let term):
            ("missingAtLeader", [.position("own", own), .number("term", term)])
        case .missingAtElectable(let voters): ("missingAtElectable", [.nodes("voters", voters)])
        case .countedMissing(let theirs): ("countedMissing", [.position("theirs", theirs)])
        case .heldByFew(let holders, let voters, _):
            ("heldByFew", [.nodes("holders", holders), .number("voters", voters)])
        }
    }
}

extension LeadingBreach {
    fileprivate var report: (String, [EventOperand]) {
        switch self {
        case .unheard(let ticks, let limit):
            ("unheard", [.number("ticks", ticks), .number("limit", limit)])
        case .windowExceeded(let unanswered, let window):
            ("windowExceeded", [.number("unanswered", unanswered), .number("window", window)])
        case .olderSnapshot(let chosen): ("olderSnapshot", [.number("chosen", chosen)])
        case .inVain(let times): ("sentInVain", [.number("times", times)])
        case .steppedDown(let heard): ("steppedDownHeard", [.nodes("heard", heard)])
        }
    }
}

extension StoreBreach {
    fileprivate var report: (String, [EventOperand]) {
        switch self {
        case .truncatedBeyondApplied(let index):
            ("truncatedBeyondApplied", [.number("applied", index)])
        case .dataDiffers(let isOnDisk): ("dataDiffers", [.flag("onDisk", isOnDisk)])
        case .deletedUntruncated(let index):
            ("deletedUntruncated", [.number("truncated", index)])
        case .lastNotKept(let noted): ("lastNotKept", [.position("noted", noted)])
        case .entriesLeftBehind(let index): ("entriesLeftBehind", [.number("through", index)])
        case .cannotStart(let error): ("cannotStart", error.operands)
        case .standsStill(let work): ("standsStill", [.word("work", work.description)])
        }
    }
}

extension AnswerBreach {
    fileprivate var report: (String, [EventOperand]) {
        switch self {
        case .again(let request): ("answeredAgain", [.number("request", request)])
        case .never(let request): ("neverAnswered", [.number("request", request)])
        case .voided(let request): ("voidedByLeader", [.number("request", request)])
        case .uncommitted(let request):
            ("acknowledgedUncommitted", [.number("request", request)])
        case .stale(let request, let index):
            ("readStale", [.number("request", request), .number("answeredAt", index)])
        case .other(let request, let client):
            (
                "readOther",
                [.number("request", request), .client(client)]
            )
        case .unordered(let request, let client):
            (
                "readUnordered",
                [.number("request", request), .client(client)]
            )
        }
    }
}

extension MemberBreach {
    fileprivate var report: (String, [EventOperand]) {
        switch self {
        case .others(let voters, let expected):
            ("otherMembers", [.nodes("voters", voters), .nodes("expected", expected)])
        case .withoutOld(let voters, let old):
            (
                "otherMembers",
                [
                    .nodes("voters", voters), .nodes("expected", voters),
                    .nodes("expectedOld", old),
                ]
            )
        case .secondChange(let index): ("secondChange", [.number("behind", index)])
        case .leadsWithoutVote: ("leadsWithoutVote", [])
        case .orderedTooEarly(let last): ("orderedTooEarly", [.position("last", last)])
        case .staleRead(let read, let index):
            ("staleReadIndex", [.number("read", read), .number("answeredAt", index)])
        case .destroyedAsMember: ("destroyedAsMember", [])
        }
    }
}

/// The key of a message in the language files, such as `"event.crashed"`.
///
/// Keys are written as literals at the call site, so that a test can scan the sources for undefined
/// keys, unused messages and unfilled placeholders.
package struct MessageKey: Hashable, Sendable, ExpressibleByStringLiteral, CustomStringConvertible {
    package let key: String

    package init(stringLiteral key: String) { self.key = key }

    /// A key read from a file, or joined from parts: `MessageKey("action", "fault", "hint")`.
    init(_ parts: String...) { key = parts.joined(separator: ".") }

    package var description: String { key }

    /// The key for one member of a family of values, such as the actions.
    ///
    /// - Parameter family: the key's prefix. Each family has a test that lists its members.
    package static func member(_ name: String, of family: MessageKey) -> MessageKey {
        MessageKey(family.key, name)
    }

    /// Whether an earlier version had this key. A language file may keep it without a warning.
    var isRetired: Bool {
        guard let dot = key.lastIndex(of: ".") else { return false }
        let (table, name) = (String(key[..<dot]), String(key[key.index(after: dot)...]))
        return MessageKey.retired[table]?.contains(name) == true
    }

    /// The retired keys, by TOML table.
    private static let retired: [String: [String]] = [
        "attach.fault": ["unplannedSnapshots"],
        "attach.pause": ["note"],
        "attach.remaining": ["snapshots"],
        "cli.file": ["notSimulated"],
        "clients": [
            "more", "title",
        ],
        "comparison": [
            "committed", "differsAt", "leader", "noLeader", "noViolation", "outcome", "sameAt",
            "sameOutcome", "similarOutcome", "violation",
        ],
        "whatIf": ["noMessage"],
        "why.silence": ["frozen", "linkCut", "lostOrLate"],
        "event": ["commandProposed"],
        "explore": ["deeper", "onlyWatched"],
        "source": ["notInstrumented"],
        "fact": ["conflictTruncated", "appendRejected", "voteCountedAgainst"],
        "firstMinute.key": [
            "committed", "leader", "patience",
        ],
        "firstMinute.page": [
            "election", "patience",
        ],
        "grid": [
            "lost", "lostSeveral", "staleLeader", "staleLeaders", "leadOneTerm", "inspectMessage",
            "inspectNode", "truncated", "votedRival",
        ],
        "help.signs": [
            "boundaries", "changes", "conflict", "copies", "heartbeat", "log", "messages", "nodes",
            "onDisk", "progress", "roles", "truncated",
        ],
        "legend": ["rival", "truncated"],
        "loop.word": ["done", "last", "noRoom", "now", "waits"],
        "loop.task": ["rests"],
        "loop.count": ["entries"],
        "loop": [
            "aSnapshot", "commitOnly", "labCalls", "labOrder", "lastRound", "messages",
            "queueTitle", "stepped", "thisRound", "toApply",
        ],
        "linear": ["disk", "it", "memory", "phase", "queue", "round", "unsynced", "waits"],
        "disk": ["disk", "keys", "takingOver", "termVote", "tornBatch", "unsynced"],
        "log": [
            "commitApplied", "conflict", "fromASnapshot", "matchNext", "missing", "notOnDisk",
            "scroll", "truncatedStillOnDisk",
        ],
        "node": [
            "breaks", "cut", "cutOff", "destroyed", "diskFull", "down", "frozen", "getsSnapshot",
            "handsOver", "jointVotes", "makesSnapshot", "match", "newVoter", "noMember", "oldVoter",
            "probe", "takesOver", "votes",
        ],
        "nodePage": [
            "conflicts",
            "known", "knownWaiting",
        ],
        "notice": ["faster", "slower"],
        "page": ["commit", "votes", "upTo"],
        "rows": [
            "deleted", "deletedSeveral", "notOnDisk", "ready", "chunk", "command", "entries",
            "lacks", "preVote", "snapshot", "timeoutNow",
            "transferLeader", "vote",
            "answer", "chunks", "commit", "entry", "entryNumber", "frozen", "has", "heartbeat",
            "heartbeatIn", "held", "logEnds", "manyLead", "mayRead", "more", "myVote", "noVote",
            "notWritten", "read", "stillLeader", "truncated", "upTo",
        ],
        "rows.sign": [
            "asks", "boxes", "candidate", "changed", "commit", "conflict", "down", "empty",
            "follower", "frozen", "hidden", "laneEnd", "leader", "learner", "message", "notOnDisk",
            "timer", "truncated", "truncates", "wall",
        ],
        "screen": [
            "acked", "applied", "branch", "copies", "engine", "follow", "leader", "leaderOfTerm",
            "leaders", "noLeader", "nodesUpQuorum", "step", "step2", "stepTime", "tabGoesToThe",
        ],
        "status": [
            "play", "step2", "back", "detail", "help", "quit", "election", "why", "more", "command",
            "find", "filter", "zoom", "pane", "stopBefore", "sceneAgain", "whatFollows",
            "autoSpeed", "branch", "commitOf", "invariantsOk", "running", "safe",
        ],
        "theme": [
            "missing"
        ],
        "why": [
            "butSomethingComes", "butSomethingLeaves", "isToldOfTerm", "leaderCanReach",
            "rivalMayReplace", "sendsWhatFollowsFrom", "soItWouldWin", "soItWouldWinUnless",
            "theLogsDoNot", "pressToProposeA", "entryOfHoldItKnows", "log", "log2", "logNewer",
        ],
        "tour": ["waits", "pressEnter", "letTimePass", "tourStepOfTour"],
        "headline": ["readLater", "oneEntry", "severalEntries"],
        "transfer": ["short"],
        "story": ["entryIsInThe", "entryIsTruncated", "theLeaderHasIn"],
        "snapshots": [
            "after", "dropsCommitTo", "dropsNoneCommitTo", "isDownNothingChanges",
            "keepsItsLogCommit", "nothingChangesHasCommitted",
        ],
        "inspect": [
            "against", "answersWithCommit", "appendsNone", "appendsWhatItLacks", "commitsUpToHere",
            "countsIt", "countsItItselfSo", "endsAt", "entryNotTaken", "for", "hasCommittedAlready",
            "hasIt", "hasItAlready", "hasItInIts", "hasItTruncated", "hasItWithTerm",
            "hasThemOnDisk", "hasThereAConflict", "higherTermIsTaken", "holdsEverythingUpToHere",
            "howFarTheCandidatesLog", "howFarTheCandidatesLogGoes", "isEmpty", "isInTermIt",
            "isInTermThe", "isInTheSame", "itHasAlready", "itHasAndLearns", "lacksItAndAppends",
            "lacksTheEntryBefore", "learnsNothing", "leaseNoTerm", "logEndsAtSo", "noCandidate",
            "noLeader", "noMoreThanIs", "noPreCandidate", "notCounted", "notLookedAt",
            "readsOnceApplied", "refusalIsOld", "refusesForLeader", "senderUnheard", "staleAsk",
            "staleLeader", "takesItForThe", "theCandidateHasGiven", "theCandidateHasIts",
            "theEntriesComeBehind", "theLeaderAppendsThem", "theTermOfThatEntry",
            "theTermThereSkips", "whatItSaysAnd", "whatItSaysAndWhat", "whatItSaysLater",
            "whereTheLogsMay",
        ],
        "breach": ["nobody"],
        "wire": ["emptyAppend", "jointVotes", "leads", "timesOutFirst", "votedFor", "votes"],
    ]
}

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
        "attach": ["ownSnapshots", "showedAt"],
        "attach.effect": ["campaigns", "leads", "stepsDown", "votes", "commits"],
        "attach.fault": ["unplannedSnapshots"],
        "attach.pause": ["note"],
        "attach.remaining": ["snapshots"],
        "attach.says": ["harmlessVote"],
        "ballot": [
            "needs", "hopeless", "won", "passed", "wonShort", "ended", "atLeast", "joint",
            "jointLost", "jointWon", "jointEnded", "anotherRequest", "anotherReply", "last",
            "didNotPass", "didNotWin", "folded", "foldedCount", "foldedPast", "foldedPreVotes",
        ],
        "breach": ["nobody"],
        "card": ["entry", "received", "replaces"],
        "cli.export": [
            "twoArticles", "staleDescriptions", "otherTitle", "rewordedCaption", "noFont",
        ],
        "cli.file": ["notSimulated"],
        "cli.look": ["bookmark"],
        "cli.themes": ["roleColors"],
        "cli.verify": ["exerciseAlone"],
        "clients": ["more", "title"],
        "comparison": [
            "committed", "differsAt", "leader", "noLeader", "noViolation", "outcome", "sameAt",
            "sameOutcome", "similarOutcome", "violation", "campaigns", "votes", "stepsDown",
            "index", "moreNodes",
        ],
        "disk": ["disk", "keys", "takingOver", "termVote", "tornBatch", "unsynced"],
        "event": ["commandProposed"],
        "explore": ["deeper", "onlyWatched"],
        "export": [
            "figureLinks", "figureLast", "figureCompacted", "figureSnapshot", "figureNode",
            "waiting",
        ],
        "fact": ["appendRejected", "conflictTruncated", "voteCountedAgainst"],
        "firstMinute.key": ["committed", "leader", "patience"],
        "firstMinute.page": ["election", "patience", "copying", "leader"],
        "grid": [
            "lastTerm", "onDisk",
            "empty", "committed", "committedAt", "partition",
            "foldedEntries", "entries", "inspectMessage", "inspectNode", "leadOneTerm", "lost",
            "lostSeveral",
            "staleLeader",
            "staleLeaders", "stillOnDisk", "truncated", "votedRival",
        ],
        "grid.title": ["timer", "matchIndex", "nextIndex", "ticks", "store"],
        "headline": [
            "chunks", "copies", "copiesOfFirst", "hasVotes", "jointCopies", "jointVotes",
            "oneEntry", "part", "parts", "readLater", "severalEntries", "votes", "wouldVote",
            "grantsPreVote", "countsPreVote",
        ],
        "headline.more": [
            "compacts", "needsSnapshot", "readWaits", "snapshotFailed", "asksFirst", "campaigns",
            "clientsBegin",
        ],
        "headline.news": ["compacts", "needsSnapshot", "snapshotFailed", "clientsBegin"],
        "help.signs": [
            "boundaries", "changes", "chunks", "conflict", "copies", "heartbeat", "log", "messages",
            "nodes", "onDisk", "progress", "roles", "snapshots", "truncated",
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
        "legend": [
            "missing", "ballotRequest", "ballotReply", "unsentReply", "lostBallot", "stored",
            "appendEntries", "installSnapshot", "requestVote", "noEntries", "appendReply",
            "voteReply", "snapshotReply", "heartbeatReply", "applied", "underlinedApplied",
            "acknowledged", "message", "timer", "undeleted", "severalEntries", "elided",
            "narrowFold", "narrowMemory", "rival", "truncated", "folded", "inFlight", "tally",
            "wire", "port", "brightBase", "moreMessages", "chunkReceived", "chunkInFlight",
            "chunkUnsent",
        ],
        "linear": [
            "beingMadeLeft", "beingSentAs", "beingTakenOverLeft", "chunks", "disk", "fileOn", "it",
            "memory", "name", "ofReceived", "phase", "queue", "request", "round", "sentAgain",
            "size", "snapshotOf", "station", "takenOver", "to4", "toBeTakenOver", "try", "unsynced",
            "waits", "waitsInSilence", "wanted", "wantedFailed", "column",
        ],
        "help.table": ["act", "keys"],
        "live": ["nothingHappens", "sameRun"],
        "log": [
            "commitApplied", "conflict", "fromASnapshot", "matchNext", "missing", "notOnDisk",
            "scroll", "truncatedStillOnDisk",
        ],
        "loop": [
            "aSnapshot", "commitOnly", "labCalls", "labOrder", "lastRound", "messages",
            "queueTitle", "stepped", "thisRound", "toApply",
        ],
        "loop.count": ["entries"],
        "loop.task": ["rests"],
        "loop.word": ["done", "last", "noRoom", "now", "waits"],
        "node": [
            "breaks", "cut", "cutOff", "destroyed", "diskFull", "down", "frozen", "getsSnapshot",
            "handsOver", "jointVotes", "makesSnapshot", "match", "newVoter", "noMember", "oldVoter",
            "probe", "takesOver", "votes",
        ],
        "nodePage": ["conflicts", "getsSnapshot", "known", "knownWaiting"],
        "notice": ["faster", "onlyDetails", "slower"],
        "opening": [
            "logs", "play", "step", "why", "speed", "write", "crash", "partition", "lessons",
        ],
        "page": [
            "nobodyYet", "ownVote", "timers", "leadsTooWhy", "receives", "heartbeats",
            "compactedNote", "votesNeeded", "green", "timer", "noTimerRuns", "rings", "joint",
            "commit", "upTo", "votes", "touch", "cut", "write", "touchOther", "touchToRestart",
            "touchToConnect", "sent", "touchToMend", "toConnect", "toRestart", "compactedThrough",
            "entry", "leader", "votedFor", "votedForItself", "compactedShort", "above", "below",
            "majority", "sendsSnapshot", "isDown", "isApart", "indexes", "running", "state",
            "key",
        ],
        "playback": ["confirms", "commits"],
        "reply": ["related"],
        "request": ["byYou", "held"],
        "request.detail": ["persisted", "proposed", "queued", "waits"],
        "request.stage": [
            "answered", "applied", "asked", "committed", "copied", "persisted", "proposed",
            "queued", "sent",
        ],
        "rows": [
            "answer", "chunk", "chunks", "command", "commit", "compacts", "deleted",
            "deletedSeveral", "entries", "entry", "entryNumber", "fastForward", "frozen", "has",
            "hasVotes", "heartbeat", "heartbeatIn", "held", "lacks", "loads", "logEnds",
            "makesSnapshot", "manyLead", "mayRead", "more", "myVote", "noVote", "notOnDisk",
            "notWritten", "preVote", "read", "ready", "snapshot", "stillLeader", "timeoutNow",
            "transferLeader", "truncated", "upTo", "vote", "largerFont", "next",
        ],
        "rows.sign": [
            "asks", "boxes", "candidate", "changed", "commit", "conflict", "down", "empty",
            "follower", "frozen", "hidden", "laneEnd", "leader", "learner", "message", "notOnDisk",
            "timer", "truncated", "truncates", "wall",
        ],
        "seen": ["nowBelowIsWhat", "voted", "asksFirst", "stands", "leads"],
        "screen": [
            "notNow", "nowBelowIsWhat",
            "acked", "applied", "branch", "copies", "engine", "follow", "leader", "leaderOfTerm",
            "leaders", "noLeader", "nodesUpQuorum", "nothingButTimersAnd", "step", "step2",
            "stepTime", "tabGoesToThe", "explainsRow",
        ],
        "snapshot.label": ["generated", "generating", "intoData"],
        "snapshots": [
            "acked", "acknowledged", "after", "again", "arrived", "begins", "dropsCommitTo",
            "dropsNoneCommitTo", "fly", "inFlight", "isBeingMade", "isBeingMadeTry",
            "isBeingTakenOver", "isDownNothingChanges", "isTakenOverNext", "keepsItsLogCommit",
            "missing", "noSnapshotIsUnder", "nothingChangesHasCommitted", "of", "onTheirWay",
            "receiverHas", "receiverIsDown", "sentAgain", "sentAgain2", "silenceOf", "takenOver",
            "there", "toBeSent", "toGo", "triesAgainFailed", "underWay", "willMakeOne",
        ],
        "source": ["notInstrumented"],
        "status": [
            "autoSpeed", "back", "branch", "command", "commitOf", "detail", "election", "filter",
            "find", "help", "invariantsOk", "more", "pane", "play", "quit", "running", "safe",
            "sceneAgain", "step2", "stopBefore", "whatFollows", "why", "zoom", "newHere",
            "paused", "logLength",
        ],
        "story": ["entryIsInThe", "entryIsTruncated", "theLeaderHasIn"],
        "tally": ["bareEntry", "committedUpTo", "entry"],
        "theme": ["missing"],
        "time": ["termLedBy", "terms"],
        "tour": [
            "stuck", "letTimePass", "pressEnter", "tourStepOfTour", "waits", "strayed", "watch",
            "needsTime", "wires",
        ],
        "transfer": ["short"],
        "whatIf": ["noMessage", "listSoFar", "moreLater"],
        "why": [
            "noneCanWin", "votesAreSplit", "becauseTermWasLost", "theVotesWereSplit",
            "nobodyCanWin",
            "bothMajoritiesMustHold", "butSomethingComes", "butSomethingLeaves",
            "entryOfHoldItKnows", "isToldOfTerm", "leaderCanReach", "log", "log2", "logNewer",
            "pressToProposeA", "readNeedsQuorum", "rivalMayReplace", "sendsWhatFollowsFrom",
            "soItWouldWin", "soItWouldWinUnless", "theLogsDoNot", "asksForVotesNow",
            "askForVotesAt",
        ],
        "why.silence": ["frozen", "linkCut", "lostOrLate"],
        "wire": [
            "ok", "match", "noMatch", "emptyAppend", "jointVotes", "leads", "timesOutFirst",
            "votedFor", "votes", "asks", "counted", "cut", "from", "holds", "more", "moreOfBoth",
            "to", "wouldVoteFor", "yesTo",
        ],
    ]
}

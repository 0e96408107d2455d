import RaftCore

/// A line from an external cluster's log, ready for display.
package struct ObservedLine: Sendable {
    /// Its number in the log.
    package var number: Int
    /// When the line was written, in microseconds; 0 if it has no time.
    package var time: Int64
    /// The line's text, without its time.
    package var text: String
    package var meaning: Meaning

    package enum Meaning: Sendable {
        /// - Parameter command: the name of the entry's command.
        case event(ObservedEvent, command: String? = nil)
        case breach(Breach)
        /// A line that is not an event.
        case note
    }

    /// An invariant violation, from a line such as `BREACH S2 voteOncePerTerm S2 voted twice`.
    package struct Breach: Hashable, Sendable {
        /// Nil if no single server is at fault.
        package var server: ServerID?
        package var rule: Rule
        /// Whether the log allows another explanation.
        package var isDoubtful: Bool
        package var message: String

        package init(server: ServerID?, rule: Rule, isDoubtful: Bool, message: String) {
            self.server = server
            self.rule = rule
            self.isDoubtful = isDoubtful
            self.message = message
        }
    }

    package init(number: Int, time: Int64, text: String, meaning: Meaning) {
        self.number = number
        self.time = time
        self.text = text
        self.meaning = meaning
    }
}

extension Rule {
    /// Finds a rule by its name, or by its name in version 0.5's recordings of watched clusters.
    package init?(named name: String) {
        guard let rule = Rule.formerNames[name] ?? Rule.allCases.first(where: { $0.name == name })
        else { return nil }
        self = rule
    }

    private static let formerNames: [String: Rule] = [
        "acknowledgeMatched": .acknowledgeWhatMatched, "answerOfOwnEntry": .answerMatchesTerm,
        "candidateFollowsLeader": .leaderOfTermIsFollowed, "commandCountsOnce": .requestCountsOnce,
        "commitOwnTerm": .commitOnlyOwnTerm, "committedStays": .committedNeverTruncated,
        "diskIsCleaned": .gcDeletesTruncated, "everyoneIsAnswered": .answeredOnce,
        "followerWaits": .campaignAfterSilence, "higherTermIsAdopted": .higherTermWins,
        "higherTermStepsDown": .higherTermWins, "leaderAppendsOnly": .leaderAppendOnly,
        "leaderTakesCommands": .proposalsGoToLeader, "logPersists": .persistBeforeSend,
        "majorityElects": .majority, "membersFollowLog": .changeWhenApplied,
        "oneChange": .oneChangeAtATime, "oneVote": .voteOncePerTerm,
        "previousEntry": .previousEntryMatches, "randomTimeouts": .electionTimeoutRandomised,
        "removeConflictsOnly": .truncateOnlyConflict, "silenceEndsLeading": .checkQuorum,
        "snapshotIsSent": .snapshotWhenCompacted, "staleAppend": .staleTermIgnored,
        "staleVoteRequest": .votesOfTerm, "successorIsCaughtUp": .transferWhenCaughtUp,
        "termPersists": .restartKeepsHardState, "voteOfTerm": .newTermClearsVote,
        "votePersists": .restartKeepsHardState, "votersStand": .onlyVotersCampaign,
        "windowIsKept": .inflightWindow,
    ]
}

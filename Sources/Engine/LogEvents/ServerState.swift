import RaftCore

/// A server's role in its term.
package typealias ServerRole = Role

/// A server's index in the list of names that a log mentions.
package typealias ServerID = Int

/// A server's known vote in its current term.
package enum LoggedVote: Hashable, Sendable {
    case nobody
    case server(ServerID)

    package var server: ServerID? { if case .server(let server) = self { server } else { nil } }
}

/// What is known about one server at one point in a log. A nil field is unknown.
package struct ServerState: Hashable, Sendable {
    package var role: ServerRole?
    package var term: Int?
    package var vote: LoggedVote?
    package var log: TermLog?
    /// The last entry, if only that is logged and not the whole Raft log.
    package var lastEntry: LoggedPosition?
    package var commit: Int?
    package var applied: Int?
    /// The entries on its disk.
    package var disk: TermLog?
    /// A hash of the state machine's data after the last applied entry.
    package var data: UInt64?
    /// The last entry whose effect is in the data on the disk, and a hash of that data.
    package var persisted: (index: Int, data: UInt64)? {
        get { persistedIndex.flatMap { index in persistedData.map { (index, $0) } } }
        set { (persistedIndex, persistedData) = (newValue?.index, newValue?.data) }
    }
    @usableFromInline var persistedIndex: Int?
    @usableFromInline var persistedData: UInt64?
    /// The voters; two sets in a joint configuration.
    package var members: [Set<ServerID>]?
    /// Where in the log file this state appears.
    package var location = LogLocation()

    @inlinable package init(
        role: ServerRole? = nil, term: Int? = nil, vote: LoggedVote? = nil, commit: Int? = nil
    ) {
        self.role = role
        self.term = term
        self.vote = vote
        self.commit = commit
    }

    package var last: LoggedPosition? { log?.last ?? lastEntry }
    @inlinable package var lastIndex: Int? { log?.lastIndex ?? lastEntry?.index }

    /// Whether the state is known to be empty: no term, no vote, no entry.
    package var isBlank: Bool { term == 0 && vote?.server == nil && last?.index ?? 0 == 0 }

    /// This state updated from a line of free text. Values that the line omits are kept, but a vote
    /// only within its term. A trace line, by contrast, is complete in itself.
    package func merging(_ update: ServerState) -> ServerState {
        var state = self
        if let term = update.term, term != state.term {
            state.term = term
            state.vote = nil
            // The leader of an earlier term leads this one only if the log says so.
            state.role = nil
        }
        // If the line has no term, believe that the server leads only if it was a candidate.
        let isElected = update.role != .leader || update.term != nil || role == .candidate
        state.role = isElected ? update.role ?? state.role : nil
        state.vote = update.vote ?? state.vote
        if let log = update.log {
            state.log = log
            state.lastEntry = nil
        }
        if let end = update.lastEntry {
            if end.index != state.log?.lastIndex { state.log = nil }
            state.lastEntry = state.log == nil ? end : nil
        } else if update.role == .leader {
            // A leader may append entries without logging that.
            state.lastEntry = nil
        }
        state.commit = update.commit ?? state.commit
        state.applied = update.applied ?? state.applied
        state.location = update.location
        return state
    }

    /// Whether Raft allows a server to get from this state to `next`.
    package func canPrecede(_ next: ServerState) -> Bool {
        func grows(_ one: Int?, _ other: Int?) -> Bool {
            if let one, let other { one <= other } else { true }
        }
        guard grows(term, next.term), grows(commit, next.commit), grows(applied, next.applied),
            grows(log?.base, next.log?.base)
        else { return false }
        guard term == next.term else { return true }
        if let own = vote?.server, let vote = next.vote, vote != .server(own) { return false }
        if role == .leader, let role = next.role, role != .leader { return false }
        // Only a candidate can become leader.
        if role == .follower, next.role == .leader { return false }
        guard let log, let later = next.log else { return true }
        // A follower may replace what is not committed.
        if let difference = log.firstDifference(from: later) {
            return next.role != .leader && difference > commit ?? 0
        }
        return log.lastIndex <= later.lastIndex
    }
}

/// A location in a log file: the line number, and the timestamp in the log's own unit.
package struct LogLocation: Hashable, Sendable {
    package var line = 0
    package var time: Double?

    package init(line: Int = 0, time: Double? = nil) {
        self.line = line
        self.time = time
    }
}

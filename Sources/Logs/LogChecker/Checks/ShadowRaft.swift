import RaftCore

/// Our own Raft module, standing in for a server from a log.
///
/// It starts in the logged state, receives what that server received, and shows what Raft would do.
/// Each question gets a new instance, so that one difference does not cause others.
struct ShadowRaft {
    private var raft: Raft
    private var ready = Ready()
    private let state: ServerState

    static let maxServers = Int(NodeID.max.rawValue)
    /// How many entries are copied from the end of a log. Older ones affect no decision.
    private static let window = 1 << 10

    /// - Parameter count: how many servers there are.
    /// - Returns: nil if there are more servers than our core supports, or the term is unknown.
    init?(_ server: ServerID, in state: ServerState, of count: Int) {
        guard count <= ShadowRaft.maxServers, server < count, let term = state.term else {
            return nil
        }
        self.state = state
        let entries = ShadowRaft.entries(of: state)
        let commit = max(entries.base.index, min(state.commit ?? 0, entries.lastIndex))
        let vote = state.vote?.server.map { $0 < count ? ShadowRaft.node($0) : .none } ?? .none
        raft = Raft(
            id: ShadowRaft.node(server),
            options: RaftOptions(maxEntries: 1, appendsEmptyEntry: false),
            configuration: Configuration(voters: NodeSet(first: count)),
            hardState: HardState(term: term, vote: vote, commit: commit), entries: entries,
            applied: commit, seed: 1)
        raft.recordsFacts = true
    }

    private static func node(_ server: ServerID) -> NodeID { NodeID(server + 1) }

    /// The end of the server's log: its uncommitted entries, at most `window` of them.
    private static func entries(of state: ServerState) -> EntryLog {
        guard let log = state.log else {
            let end = state.lastEntry ?? LoggedPosition(index: 0, term: 0)
            return EntryLog(base: Position(index: end.index, term: end.term ?? 0))
        }
        let known = min(state.commit ?? 0, log.lastIndex)
        let base = max(log.base, known, log.lastIndex - window)
        var entries = EntryLog(base: Position(index: base, term: log.term(at: base) ?? 0))
        for index in stride(from: base + 1, through: log.lastIndex, by: 1) {
            entries.append(Entry(index: index, term: log.term(at: index) ?? 0))
        }
        return entries
    }

    // MARK: As a follower

    /// Handles a request, and returns the fact that says how it was decided and why.
    mutating func receive(_ request: ObservedMessage) -> Fact? {
        guard let term = request.term, let position = request.position, let last = position.term
        else { return nil }
        raft.facts = []
        raft.step(
            Message(
                request.kind == .vote ? .vote : .append, from: ShadowRaft.node(request.from),
                to: raft.id, term: term, logTerm: last, index: position.index,
                commit: request.commit ?? 0))
        return raft.facts.last { fact in
            switch fact {
            case .election(.voteGranted), .election(.voteRefused), .follower(.appendAccepted),
                .follower(.appendRejected), .follower(.appendBelowCommit), .messageIgnored:
                true
            default: false
            }
        }
    }

    /// The commit index.
    var commit: Int { raft.log.committed }

    // MARK: As a candidate or leader

    /// Starts an election for the term of its state, and counts the votes of `voters`.
    /// - Returns: whether it leads.
    mutating func wins(withVotesOf voters: some Sequence<ServerID>) -> Bool {
        guard let term = state.term, term > 0 else { return false }
        var before = state
        before.term = term - 1
        before.vote = .nobody
        guard
            var shadow = ShadowRaft(
                raft.id.arrayIndex, in: before, of: raft.configuration.voters.count)
        else { return false }
        shadow.raft.campaign()
        shadow.persist()
        for voter in voters {
            shadow.raft.step(
                Message(.voteResponse, from: ShadowRaft.node(voter), to: raft.id, term: term))
        }
        raft = shadow.raft
        return raft.role == .leader
    }

    /// Becomes leader in the term of its state, and receives the followers' acknowledgments.
    mutating func lead(acknowledged matches: [ServerID: Int]) {
        guard wins(withVotesOf: 0..<raft.configuration.voters.count) else { return }
        for (follower, match) in matches.sorted(by: { $0.key < $1.key }) {
            raft.step(
                Message(
                    .appendResponse, from: ShadowRaft.node(follower), to: raft.id, term: raft.term,
                    index: match))
        }
    }

    /// Becomes leader in the term of its state, and receives a follower's rejection at `index`.
    /// - Returns: the index of the next entry that it sends to that follower.
    mutating func next(afterRejectionOf index: Int, by follower: ServerID) -> Int? {
        lead(acknowledged: [:])
        let last = raft.log.entries.lastIndex
        // A new leader starts at the end of its log, so first move it back to `index`.
        for (refused, hint) in [(last, index), (index, index - 1)] where refused > hint {
            raft.step(
                Message(
                    .appendResponse, from: ShadowRaft.node(follower), to: raft.id, term: raft.term,
                    index: refused, reject: true, rejectHint: max(0, hint)))
        }
        return raft.progress(of: ShadowRaft.node(follower))?.next
    }

    /// Finishes the pending write, because its own vote counts only once it is on disk.
    private mutating func persist() {
        raft.takeReady(into: &ready)
        raft.persisted()
    }
}

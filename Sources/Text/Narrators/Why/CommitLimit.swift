import Localization
import RaftSim

/// An accepted AppendEntries whose leaderCommit is ahead of the follower's commitIndex, but which
/// covers too little of the log to raise it (Figure 2, AppendEntries 5).
package struct CommitLimit: Hashable, Sendable {
    package let leaderCommit: LogIndex
    /// The request's last entry, or prevLogIndex if it has none.
    package let lastNew: LogIndex
    package let commit: LogIndex

    /// - Parameter commit: the follower's commitIndex before and after the request.
    init?(of request: Message, keeping commit: LogIndex) {
        leaderCommit = request.commit
        lastNew = request.index + request.entries.count
        self.commit = commit
        guard request.kind == .append, leaderCommit > commit, lastNew <= commit else { return nil }
    }

    /// - Parameter world: the cluster right after the event.
    /// - Returns: nil unless the event accepts such a request.
    package init?(at event: Event, in world: Simulation, _ history: History) {
        guard let append = event.acceptedAppend, append.isMatch,
            let commit = world.state(of: event.node).commit,
            // These two spare nearly all requests the replay that finds their leaderCommit.
            append.last.index <= commit, commit < world.committedIndex
        else { return nil }
        let cause: WhyCause = CauseFinder { history.event(numbered: $0)?.event }.cause(of: event)
        guard case .message(let number, _, _) = cause.kind, let sent = cause.sent,
            history.world(after: history.move(of: event) - 1).state(of: event.node).commit
                == commit,
            let flight = history.world(after: history.move(of: sent)).network.flight(number)
        else { return nil }
        self.init(of: flight.message, keeping: commit)
    }

    package func step(at node: NodeID, _ l10n: Localizer) -> WhyStep {
        WhyStep(
            l10n.say(
                "why.commitLimit",
                "leaderCommit" => leaderCommit, "lastNew" => lastNew, "commit" => commit),
            l10n.say("why.keepsCommit", "node" => node, "commit" => commit, "lastNew" => lastNew))
    }
}

import RaftCore
import RaftStore

/// An occurrence that the user can jump to. It happens at most once on each branch.
public enum Landmark: Hashable, Sendable {
    case sent(message: Int)
    /// The message arrived or was lost.
    case arrived(message: Int)
    /// The entry is in some log for the first time.
    case proposed(LogIndex, term: Term?)
    /// The first node commits the entry.
    case committed(LogIndex)
    /// This node has applied the entry, or if none is given, the first node to do so.
    case applied(LogIndex, on: NodeID?)
}

extension History {
    /// The move count right after the landmark on the current branch; nil if it never happens
    /// there.
    public func move(of landmark: Landmark) -> Int? {
        switch landmark {
        case .sent(let message): return moment { $0.network.sentCount >= message }
        case .arrived(let message):
            guard let sent = move(of: .sent(message: message)) else { return nil }
            return firstMove(of: current, from: sent) { world, _ in
                world.network.flight(message) == nil
            }
        case .proposed(let index, let term):
            return firstMove(of: current, from: 0) { world, _ in
                world.holds(entryAt: index, term: term)
            }
        case .committed(let index):
            return firstMove(of: current, from: 0) { world, _ in
                world.nodes.indices.contains { world.committed(at: $0) >= index }
            }
        case .applied(let index, let node):
            return firstMove(of: current, from: 0) { world, _ in
                world.nodes.indices.contains { server in
                    (node == nil || world.nodes[server].id == node)
                        && world.applied(at: server) >= index
                }
            }
        }
    }

    /// The last move count of the current branch at which the clock shows at most `time`.
    public func move(at time: VirtualTime) -> Int {
        // Near the cursor, search the events in memory; elsewhere, replay between two checkpoints.
        if let first = events.first, first.time <= time, let last = events.last, last.time > time {
            let later: Int = events.partitioningIndex { $0.time > time }
            let before: Int = move(ofEvent: later - 1)
            // Only a replay tells the time of a move without events.
            if move(ofEvent: later) == before + 1 { return before }
        }
        return moment { $0.now > time }.map { max(0, $0 - 1) } ?? tipMoves
    }
}

/// These checks run after every move, so they read single fields: building a whole `NodeState`
/// would cost more than the move.
extension Simulation {
    /// The commit index of a node; 0 if it is down.
    func committed(at server: Int) -> LogIndex {
        guard nodes[server].isUp else { return 0 }
        if let reported = nodes[server].reportedState { return reported.wrappedValue.commit ?? 0 }
        return nodes[server].peer.raft.settledCommit
    }

    fileprivate func applied(at server: Int) -> LogIndex {
        guard nodes[server].isUp else { return 0 }
        if let reported = nodes[server].reportedState { return reported.wrappedValue.applied ?? 0 }
        return nodes[server].peer.raft.log.applied
    }

    /// Whether some node that is up has an entry at this index in its log.
    fileprivate func holds(entryAt index: LogIndex, term: Term?) -> Bool {
        nodes.indices.contains { server in
            guard nodes[server].isUp else { return false }
            let log =
                nodes[server].reportedState?.wrappedValue.knownLog
                ?? nodes[server].peer.raft.log.entries
            return log.lastIndex >= index && (term == nil || log.term(at: index) == term)
        }
    }
}

import RaftCore

/// Whether an entry is committed, regardless of what any node knows. Only a leader's decision
/// commits an entry; copies on a majority do not (Figure 8).
package enum EntryFate: Hashable, Sendable {
    /// The leader of this term committed it.
    case committed(in: Term)
    case undecided
    case superseded(by: CommittedRival)
    /// The nodes don't report enough to tell.
    case unknown

    package var isCommitted: Bool { if case .committed = self { true } else { false } }
    package var isSuperseded: Bool { if case .superseded = self { true } else { false } }
}

/// A committed entry that no valid log can hold together with the entry in question.
package struct CommittedRival: Hashable, Sendable {
    package let entry: Position
    /// Whether that proves that the entry in question can never be committed.
    package let isFinal: Bool
}

extension Simulation {
    /// The last entry that any leader has committed, even if no node remembers that.
    /// In an observed cluster, the last one that any node has reported as committed.
    package var lastCommitted: Position {
        observation?.commits.last ?? checker.ledger.position(at: checker.ledger.lastIndex)
    }

    /// The index of `lastCommitted`, or a later one that a node has committed in a violation.
    package var committedIndex: LogIndex { isObserved ? lastCommitted.index : highestCommitted }

    /// The entry that was committed at an index; nil if there is none, or its term is unknown.
    package func committedEntry(at index: LogIndex) -> Position? {
        commitRecord(at: index)?.entryTerm.map { Position(index: index, term: $0) }
    }

    package func fate(of entry: Position) -> EntryFate {
        let recorded = recordedFate(of: entry)
        if recorded.isCommitted || isSafetyGuaranteed { return recorded }
        // The record has one entry for each index, but faulty nodes can commit another.
        for server in nodes.indices where committed(at: server) >= entry.index {
            let state = NodeState(nodes[server])
            if state.term(at: entry.index) == entry.term { return .committed(in: state.term ?? 0) }
        }
        return recorded
    }

    /// The leader whose commitIndex has passed an entry that is not committed yet. Under TinyKV's
    /// rules, the only voter counts its own copy before the write, which a crash can still undo.
    package func leader(anticipatingCommitOf entry: Position) -> NodeID? {
        guard fate(of: entry) == .undecided, let leader = leader(counting: entry)?.id else {
            return nil
        }
        return state(of: leader).commit ?? 0 >= entry.index ? leader : nil
    }

    /// The nodes whose commitIndex has reached an index.
    package func nodesAware(ofCommitAt index: LogIndex) -> NodeSet {
        NodeSet(states.filter { $0.commit ?? 0 >= index }.map { $0.id })
    }

    private func recordedFate(of entry: Position) -> EntryFate {
        func superseded(by rival: Position) -> EntryFate {
            .superseded(by: CommittedRival(entry: rival, isFinal: isSafetyGuaranteed))
        }
        guard entry.index > checker.ledger.start.index else { return .committed(in: entry.term) }
        guard entry.term > 0 else { return .unknown }
        if let record = commitRecord(at: entry.index) {
            guard let term = record.entryTerm else { return .unknown }
            return term == entry.term
                ? .committed(in: record.committedIn)
                : superseded(by: Position(index: entry.index, term: term))
        }
        // Terms never decrease along a log, so it cannot follow an entry of a later term.
        if entry.term < lastCommitted.term { return superseded(by: lastCommitted) }
        return reportedFields.contains(.commit) ? .undecided : .unknown
    }

    private func commitRecord(at index: LogIndex) -> (entryTerm: Term?, committedIn: Term)? {
        isObserved
            ? observation?.commits.run(at: index).map { ($0.entryTerm, $0.committedIn) }
            : checker.ledger.record(at: index).map { ($0.entryTerm, $0.committedIn) }
    }
}

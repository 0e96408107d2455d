import RaftCore

/// A node that is up and believes that it is the leader.
package struct Leader: Hashable, Sendable {
    package enum Standing: Hashable, Sendable {
        /// No later term has had a leader. Other nodes may be in a later term all the same.
        case current
        /// A later term has had a leader, which may have crashed or stepped down since. A deposed
        /// leader can still commit on replies that were sent before that election.
        case deposed(by: ElectionWin)
        case unknown
    }

    package let id: NodeID
    /// Nil if the log output doesn't mention it.
    package let term: Term?
    package let standing: Standing

    /// The winner of the latest election, if that is known to have deposed this leader.
    package var successor: ElectionWin? {
        if case .deposed(let successor) = standing { successor } else { nil }
    }

    package var isDeposed: Bool { successor != nil }
}

/// A term and the node that won it.
package struct ElectionWin: Hashable, Sendable {
    package let node: NodeID
    package let term: Term
}

extension Simulation {
    /// Every node that believes that it leads, the highest term first.
    package var leaders: [Leader] {
        NodeSet(first: nodes.count).compactMap { leadership(of: $0) }
            .sorted { $0.term ?? 0 > $1.term ?? 0 }
    }

    /// The node that a view may call "the leader". It is nil if only deposed leaders are up;
    /// `leader`, which scripts and keys act on, is then the newest of those.
    package var currentLeader: NodeID? {
        leader.flatMap { isDeposed($0) ? nil : $0 }
    }

    /// The current leader's term or, without one, the highest term of any node; nil if unknown.
    package var currentTerm: Term? {
        if let term = currentLeader.flatMap({ state(of: $0).term }) { return term }
        if isObserved { return states.compactMap { $0.term }.max() }
        // An export asks at every step, and a node's whole state costs much more than its term.
        return nodes.indices.map { hardState(of: $0).term }.max()
    }

    /// - Returns: nil unless the node is up and believes that it leads.
    package func leadership(of id: NodeID) -> Leader? {
        // A look at one field rules out most nodes, and costs much less than their state.
        guard isObserved || nodes[id.arrayIndex].peer.raft.role == .leader else { return nil }
        let state = state(of: id)
        guard state.role == .leader else { return nil }
        return Leader(id: id, term: state.term, standing: standing(ofLeaderIn: state.term))
    }

    package func isDeposed(_ id: NodeID) -> Bool { leadership(of: id)?.isDeposed == true }

    /// The members of a node's configuration that are up and in a later term than the node.
    package func members(beyondTermOf id: NodeID) -> NodeSet {
        let own = state(of: id)
        let later = states.filter { $0.isUp && $0.term ?? 0 > own.term ?? .max }
        return NodeSet(later.map { $0.id }).intersection(own.configuration.members)
    }

    private func standing(ofLeaderIn term: Term?) -> Leader.Standing {
        guard let term else { return .unknown }
        let latest = isObserved ? observation?.latestWin : checker.leaders.latest
        guard let latest, latest.term > term else { return .current }
        // After wiped disks, or with code that doesn't persist its term, terms can start over.
        let isRemembered = isSafetyGuaranteed || states.contains { $0.term ?? .max >= latest.term }
        return isRemembered ? .deposed(by: latest) : .unknown
    }
}

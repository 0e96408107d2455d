import RaftCore

/// What happens if a follower starts an election now, found by running a copy of the simulation.
package struct ElectionTrial: Sendable {
    package enum Outcome: Sendable {
        case wins(Term)
        /// This event ends the campaign.
        case fails(Event)
        /// The copy stopped first: at a violation, at the limit, or because nothing is scheduled.
        case unknown
    }

    package private(set) var outcome = Outcome.unknown
    /// The nodes that vote for the candidate before its campaign ends.
    package private(set) var voters: NodeSet = []

    /// Enough for a pre-vote and an election among 63 busy nodes, and over in a few milliseconds.
    /// A campaign that takes longer is only waiting for its timeout.
    private static let stepLimit = 5_000

    package init(of candidate: NodeID, in world: Simulation, _: SimulatorAccess) {
        var copy = world
        var events: [Event] = []
        copy.setRecording(true)
        guard copy.apply(.campaign(candidate), into: &events) == nil else { return }
        for _ in 0..<Self.stepLimit {
            for event in events {
                note(event, about: candidate)
                guard case .unknown = outcome else { return }
            }
            events.removeAll(keepingCapacity: true)
            guard copy.step(into: &events) else { return }
        }
    }

    private mutating func note(_ event: Event, about candidate: NodeID) {
        if let answer = event.voteAnswer, answer.isVote, answer.candidate == candidate {
            voters.insert(event.node)
        }
        switch event.kind {
        case .timer(.electionTimedOut) where event.node == candidate:
            outcome = .fails(event)
        case .fact(.election(.roleChanged(let change))) where event.node == candidate:
            if change.to == .leader { outcome = .wins(change.term) }
            if change.to == .follower, change.from != .follower { outcome = .fails(event) }
        default: break
        }
    }
}

/// Where a cluster's behavior comes from, which decides how much is known about it.
package enum ClusterSource: Hashable, Sendable {
    /// Everything is known, down to each node's disk.
    case simulated
    /// The user's code runs on our network. Every message and link is known, and of the nodes
    /// whatever their adapter reports.
    case attached(name: String)
    /// The cluster ran elsewhere. Only what its log output mentions is known.
    case log

    package var isAttached: Bool { if case .attached = self { true } else { false } }
}

/// What the checks have found so far, whichever kind of cluster they watch.
package enum ClusterVerdict: Sendable {
    case clear
    /// The simulation has stopped at a violated invariant.
    case violated(Violation)
    /// The user has continued after this violation.
    case overruled(Violation)
    /// There are only warnings, or findings for which the log allows another explanation.
    case suspicious(ObservedMisstep)
    /// The newest finding that is certain, and whether it has stopped an attached cluster.
    case found(ObservedMisstep, isStopped: Bool)

    /// Whether nothing more happens until the user continues.
    package var isStopped: Bool {
        switch self {
        case .violated, .found(_, isStopped: true): true
        case .clear, .overruled, .suspicious, .found: false
        }
    }
}

extension Simulation {
    package var source: ClusterSource {
        isObserved ? observation?.log.attachedName.map(ClusterSource.attached) ?? .log : .simulated
    }

    package var verdict: ClusterVerdict {
        if let violation { return .violated(violation) }
        if let last = overruled.last { return .overruled(last) }
        if let certain = missteps.last(where: { !$0.isDoubtful }) {
            return .found(certain, isStopped: stoppingFinding != nil)
        }
        return missteps.last.map(ClusterVerdict.suspicious) ?? .clear
    }
}

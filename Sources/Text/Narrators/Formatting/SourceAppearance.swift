import RaftSim

/// How the screen differs for each source of a cluster.
package struct SourceAppearance {
    /// How much slower than real time it plays while messages are in flight.
    package var busyDivisor = 100
    /// The earliest step that can be shown.
    package var firstStep = 0
    /// Whether a finding may take the headline's second line from its rule.
    package var wrapsFindings = false

    fileprivate init(of source: ClusterSource) {
        switch source {
        case .simulated, .log: break
        case .attached:
            // Its messages arrive within a tenth of a tick.
            busyDivisor = 250
            // Nothing is known about the nodes before they have started.
            firstStep = 1
            // A finding ends with where to look, which matters more than its rule.
            wrapsFindings = true
        }
    }
}

extension ClusterSource {
    package var appearance: SourceAppearance { SourceAppearance(of: self) }
}

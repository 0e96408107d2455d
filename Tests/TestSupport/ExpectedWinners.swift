import RaftSim
import RaftWorld

extension Simulation {
    /// The candidates that win their term with the votes that they have or can expect.
    package var expectedWinners: NodeSet {
        let candidates: [Raft] = nodes.filter(\.isUp).map(\.peer.raft).filter {
            $0.role == .candidate
        }
        let winners: [Raft] = candidates.filter { candidate in
            let voters = candidate.configuration.electors.filter {
                [.given, .underWay].contains(prospect(of: $0, for: candidate.id))
            }
            return candidate.quorum.isReached(by: NodeSet(voters))
        }
        return NodeSet(winners.map(\.id))
    }
}

import RaftSim
import RaftWorld

extension FuzzRun {
    /// Makes a leader resend its log from the beginning to a node whose log diverges further on.
    ///
    /// With CheckQuorum, a node in a later term sends a stale leader an empty acknowledgment: the
    /// echo. If that leader wins this very term before the echo arrives, it mistakes the echo for
    /// the reply to its first probe and sends from matchIndex 0. Only this produces short
    /// AppendEntries that end before the logs diverge, the case that "commit up to the last new
    /// entry" is for.
    mutating func playEcho() {
        guard world.options.checkquorum, !world.options.prevote,
            (1...2).contains(world.options.entries),
            let isolated = world.leader, world.nodes.count > 2
        else { return }
        proposeUnacknowledged(at: isolated)
        guard let leader = electWithout(isolated) else { return }
        for _ in 0..<3 { propose(at: leader) }
        advance(200)
        guard raiseTerm(of: isolated, above: leader),
            let echo = provokeEcho(of: leader, at: isolated)
        else { return apply(.links(.healAll)) }
        apply(.message(echo, .hold))
        apply(.freeze(isolated))
        // Restart the others: a node grants a vote at once only if it has forgotten its leader.
        for node in world.nodes where node.id != isolated && node.isUp {
            apply(.crash(node.id, keep: nil))
            apply(.restart(node.id))
        }
        apply(.campaign(leader))
        advance(atMost: 300) { $0.leader == leader }
        apply(.message(echo, .release))
        advance(5)
        apply(.thaw(isolated))
        advance(300)
    }

    /// Proposes entries that every node gets but whose acknowledgments are lost, then entries that
    /// only the leader has.
    private mutating func proposeUnacknowledged(at leader: NodeID) {
        apply(.links(.healAll))
        advance(100)
        for node in world.nodes.map({ $0.id }) where node != leader {
            apply(.links(.cut(LinkChoice(from: node, to: leader, isOneWay: true))))
        }
        for _ in 0..<3 { propose(at: leader) }
        advance(100)
        apply(.links(.isolate(leader)))
        for _ in 0..<4 { propose(at: leader) }
        advance(100)
    }

    private mutating func electWithout(_ isolated: NodeID) -> NodeID? {
        let term = world.node(isolated)?.peer.raft.term ?? 0
        let isElected = { (world: borrowing Simulation) in
            world.nodes.contains {
                $0.isUp && $0.peer.raft.role == .leader && $0.peer.raft.term > term
            }
        }
        guard advance(atMost: 900, until: isElected) else { return nil }
        return world.leader
    }

    /// Makes the isolated node campaign until it is one term ahead of the leader.
    private mutating func raiseTerm(of isolated: NodeID, above leader: NodeID) -> Bool {
        for _ in 0..<8 {
            guard let own = world.node(isolated), let other = world.node(leader) else {
                return false
            }
            let missing = other.peer.raft.term + 1 - own.peer.raft.term
            if missing <= 0 { return missing == 0 }
            apply(.campaign(isolated))
            advance(10)
        }
        return false
    }

    private mutating func provokeEcho(of leader: NodeID, at isolated: NodeID) -> MessageNumber? {
        apply(.links(.healAll))
        apply(.beat(leader))
        return awaitFlights(atMost: 200) { flight in
            flight.message.kind == .appendResponse && flight.message.from == isolated
                && flight.message.to == leader && flight.message.index == 0
        }.first?.number
    }
}

import RaftCore

/// Each node decides by its own configuration, which during a membership change may differ from
/// every other node's. A `Quorum` counts only voters, in both halves if it is joint.
extension Simulation {
    /// The quorum by which this node counts votes and acknowledgments.
    package func quorum(of id: NodeID) -> Quorum { nodes[id.arrayIndex].peer.raft.quorum }

    /// The quorum of an event's node, or the cluster's if that is `NodeID.none`.
    package func quorum(ofEventAt id: NodeID) -> Quorum {
        nodes.indices.contains(id.arrayIndex) ? quorum(of: id) : clusterQuorum
    }

    /// For statements about the whole cluster: the current leader's quorum, or else the newest.
    package var clusterQuorum: Quorum { nodes[authority].peer.raft.quorum }

    /// The configuration behind `clusterQuorum`.
    package var clusterConfiguration: Configuration { nodes[authority].peer.raft.configuration }

    /// The newest configuration that any node has.
    package var newestConfiguration: Configuration { nodes[bestInformed].peer.raft.configuration }

    private var authority: Int { currentLeader?.arrayIndex ?? bestInformed }

    package var runningNodes: NodeSet {
        NodeSet(NodeSet(first: nodes.count).filter { nodes[$0.arrayIndex].isRunning })
    }

    package var hasRunningMajority: Bool { clusterQuorum.isReached(by: runningNodes) }

    /// Whether a running node can exchange messages with a majority of the voters.
    package func reachesMajority(_ id: NodeID) -> Bool {
        node(id)?.isRunning == true && quorum(of: id).isReached(by: reachable(from: id))
    }

    /// The running voter that reaches a quorum of its own configuration, or else the most voters.
    package var bestConnectedVoter: NodeID? {
        func rank(_ id: NodeID) -> (Int, Int) {
            (
                reachesMajority(id) ? 1 : 0,
                reachable(from: id).intersection(quorum(of: id).voters).count
            )
        }
        return runningNodes.filter { quorum(of: $0).voters.contains($0) }.max {
            rank($0) < rank($1)
        }
    }

    /// The running nodes that a node can exchange messages with.
    package func reachable(from id: NodeID) -> NodeSet {
        let connected = NodeSet(first: nodes.count).filter {
            !network[id, $0].isCut && !network[$0, id].isCut
        }
        return NodeSet(connected.filter { nodes[$0.arrayIndex].isRunning })
    }

    /// The voters whose matchIndex at a leader has reached an entry of its log; nil if unknown.
    package func acknowledgers(of index: LogIndex, at leader: NodeID) -> NodeSet? {
        guard observation?.indexes[leader.arrayIndex].isEmpty != true else { return nil }
        let voters = quorum(of: leader).voters
        let matched = NodeSet(voters.filter { indexes(of: $0, at: leader)?.match ?? 0 >= index })
        guard !isObserved else { return matched.union([leader]) }
        // Some rule sets raise the leader's own matchIndex before its write has finished.
        let isOwnCopyPending =
            nodes[leader.arrayIndex].peer.raft.countsUnwritten
            && nodes[leader.arrayIndex].peer.raft.log.stable < index
        return isOwnCopyPending ? matched.subtracting([leader]) : matched
    }
}

/// How many voters have stored consecutive entries of the current leader's log.
package struct ReplicaCount: Hashable, Sendable {
    package let lastIndex: LogIndex
    package let voters: Int
    /// That alone doesn't make the entries committed; see `EntryFate`.
    package let isQuorum: Bool

    /// The counts in the order of the log. No voter has stored the entries after the last one.
    /// - Parameter standings: the standing of each node.
    /// - Returns: nil if a voter's log is unknown.
    package static func all(_ standings: [LogStanding?], in quorum: Quorum) -> [ReplicaCount]? {
        var stored: [(voter: NodeID, index: LogIndex)] = []
        for voter in quorum.voters.intersection(NodeSet(first: standings.count)) {
            guard let standing = standings[voter.arrayIndex] else { return nil }
            stored.append((voter, standing.storedThrough))
        }
        var holders = NodeSet(stored.map { $0.voter })
        var counts: [ReplicaCount] = []
        for (voter, index) in stored.sorted(by: { $0.index < $1.index }) {
            if index > counts.last?.lastIndex ?? 0 {
                let isQuorum = quorum.isReached(by: holders)
                counts.append(
                    ReplicaCount(lastIndex: index, voters: holders.count, isQuorum: isQuorum))
            }
            holders.remove(voter)
        }
        return counts
    }
}

import RaftCore

/// Nodes that can exchange no message with the others, in either direction.
package struct PartitionSide: Hashable, Sendable {
    package let nodes: NodeSet
    /// Its voters in the cluster's configuration, old and new.
    package let voters: NodeSet
    /// Its voters that are neither down nor frozen.
    package let runningVoters: NodeSet
    /// Whether the running voters are a quorum.
    package let hasQuorum: Bool
}

extension Simulation {
    /// The groups of connected nodes, in the order of their first nodes.
    package var connectedGroups: [NodeSet] {
        NodeSet(first: nodes.count).groups { !network[$0, $1].isCut || !network[$1, $0].isCut }
    }

    package func side(of group: NodeSet) -> PartitionSide {
        let quorum = clusterQuorum
        let voters = group.intersection(quorum.voters)
        let running = voters.intersection(runningNodes)
        return PartitionSide(
            nodes: group, voters: voters, runningVoters: running,
            hasQuorum: quorum.isReached(by: running))
    }
}

extension NodeSet {
    /// Splits the nodes into groups that are connected, directly or through other nodes.
    package func groups(joined areJoined: (NodeID, NodeID) -> Bool) -> [NodeSet] {
        var rest = self
        var groups: [NodeSet] = []
        while let start = rest.first {
            var group: NodeSet = [start]
            var frontier = group
            rest.remove(start)
            while let node = frontier.first {
                frontier.remove(node)
                for other in rest where areJoined(node, other) {
                    rest.remove(other)
                    group.insert(other)
                    frontier.insert(other)
                }
            }
            groups.append(group)
        }
        return groups
    }
}

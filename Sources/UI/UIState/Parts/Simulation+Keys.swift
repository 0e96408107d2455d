import RaftSim

/// What keys and menus ask about the cluster.
extension Simulation {
    /// The ID of the next new node; nil if the cluster has the maximum number of nodes.
    package var nextNode: NodeID? {
        nodes.count < Int(NodeID.max.rawValue) ? NodeID(nodes.count + 1) : nil
    }

    package var compactsByItself: Bool { options.gcLimit > 0 && options.gcTick > .zero }

    package func hasNode(_ number: Int) -> Bool { (1...nodes.count).contains(number) }

    /// The node that a word such as `n3` names.
    package func nodeID(named word: String) -> NodeID? {
        nodes.map { $0.id }.first { $0.description == word }
    }

    /// Whether all links to and from a node are cut.
    package func isIsolated(_ node: NodeID) -> Bool {
        nodes.count > 1
            && nodes.allSatisfy {
                $0.id == node || (network[node, $0.id].isCut && network[$0.id, node].isCut)
            }
    }

    /// The membership change to suggest: add `node`, or remove it if it votes.
    package func suggestedChange(for node: NodeID?) -> ConfigurationChange {
        guard let node, !configuration.isJoint else { return .leave }
        return ConfigurationChange([
            configuration.voters.contains(node) ? .removal(node) : .voter(node)
        ])
    }
}

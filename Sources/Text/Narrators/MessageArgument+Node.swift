import Localization
import RaftSim

/// A node keeps its place in the cluster, so that a message can show the node's own name.
/// `ImportTests` checks that each file that fills a placeholder can see this function.
package func => (name: String, node: NodeID) -> MessageArgument {
    MessageArgument(name, node.description, nodeIndex: node == .none ? nil : node.arrayIndex)
}

/// The value for one placeholder of a message. Callers write `"term" => term`.
package struct MessageArgument: Sendable {
    package let name: String
    package let text: String
    /// If the value is a node, its place in the cluster, where it may have a name of its own.
    private let nodeIndex: Int?

    package init(_ name: String, _ text: String, nodeIndex: Int? = nil) {
        self.name = name
        self.text = text
        self.nodeIndex = nodeIndex
    }

    func text(nodeNames: [String]) -> String {
        guard let nodeIndex, nodeNames.indices.contains(nodeIndex) else { return text }
        return nodeNames[nodeIndex]
    }
}

/// Looser than `?:`, so that any expression can follow the arrow without parentheses.
precedencegroup PlaceholderPrecedence {
    higherThan: AssignmentPrecedence
    lowerThan: TernaryPrecedence
}

infix operator => : PlaceholderPrecedence

/// Fills the placeholder `name` of a message: `say("event.crashed", "node" => node)`.
package func => (name: String, value: some CustomStringConvertible) -> MessageArgument {
    MessageArgument(name, value.description)
}

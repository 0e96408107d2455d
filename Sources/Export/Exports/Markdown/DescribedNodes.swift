/// What a figure's description says about its nodes. A figure from Raftarium 1.0 or earlier records
/// nothing else about its scene.
struct DescribedNodes {
    /// For each node, its role, and the number that follows each label.
    private var nodes: [Substring: [String: String]] = [:]

    private static let formerLabels = ["commitindex": "commitIndex", "appliedindex": "lastApplied"]

    /// It reads sentences such as "n1: follower, term 1, commitIndex 0".
    init(_ description: Substring) {
        for sentence in description.split(separator: ". ") {
            let parts: [Substring] = sentence.split(separator: ": ", maxSplits: 1)
            guard parts.count == 2, !parts[0].contains(" "), nodes[parts[0]] == nil else {
                continue
            }
            var fields: [String: String] = ["role": String(parts[1].prefix(while: \.isLetter))]
            for field in parts[1].split(separator: ", ") {
                let label: String = field.filter(\.isLetter)
                fields[Self.formerLabels[label] ?? label] = field.filter(\.isNumber)
            }
            nodes[parts[0]] = fields
        }
    }

    var isEmpty: Bool { nodes.isEmpty }

    /// Whether a field that both state has different values.
    func contradicts(_ other: DescribedNodes) -> Bool {
        nodes.contains { name, fields in
            fields.contains { label, value in (other.nodes[name]?[label] ?? value) != value }
        }
    }
}

import RaftCore

/// Nodes, sets of nodes and links.
extension TokenReader {
    /// The words for nodes that only the running world can resolve.
    private static let setWords: [(String, NodeSetReference.Item)] = [
        ("all", .all), ("leader", .leader), ("followers", .followers), ("majority", .majority),
        ("minority", .minority),
    ]

    static func nodeID(_ text: Substring) -> NodeID? {
        text.number(after: "n", upTo: Int(NodeID.max.rawValue)).map { NodeID($0) }
    }

    mutating func node() throws(ParseError) -> NodeReference {
        try node(word(.a(.node)))
    }

    mutating func node(_ word: SourceWord) throws(ParseError) -> NodeReference {
        if word.text == "leader" { return .leader }
        guard let node = TokenReader.nodeID(word.text) else {
            throw word.fail(.isNo(.node), expected: .a(.node), among: ["leader"])
        }
        recordNode(node, word)
        return .node(node)
    }

    /// Parses two nodes, with or without an arrow between them.
    mutating func link() throws(ParseError) -> LinkReference {
        let from = try node()
        let isOneWay = take(.arrow)
        let start = self
        let to = try node()
        guard from != to else {
            throw start.fail(.bothEnds, expected: .a(.twoNodes))
        }
        return LinkReference(from: from, to: to, isOneWay: isOneWay)
    }

    /// Items separated by spaces or commas, at least one, as long as they look like nodes. Each
    /// keeps its position for errors that are found later.
    mutating func locatedNodeSet() throws(ParseError) -> [LocatedItem] {
        var items = try TokenReader.items(word(.a(.nodes)))
        while let text = bareWord, TokenReader.looksLikeNodes(text) {
            items += try TokenReader.items(word(.a(.nodes)))
        }
        for located in items { recordNode(located.item.numbered.max(), located.word) }
        return items
    }

    struct LocatedItem {
        var item: NodeSetReference.Item
        var word: SourceWord
    }

    /// The items of one word such as `n1,n3..n5`.
    static func items(_ word: SourceWord) throws(ParseError) -> [LocatedItem] {
        var items: [LocatedItem] = []
        var rest = word
        while let (first, remainder) = rest.split(at: ",") {
            items.append(LocatedItem(item: try item(first), word: first))
            rest = remainder
        }
        items.append(LocatedItem(item: try item(rest), word: rest))
        return items
    }

    /// Whether a word can only be meant as nodes, so that a typo in it is reported as a bad node.
    static func looksLikeNodes(_ text: String) -> Bool {
        if setWords.contains(where: { $0.0 == text }) || text.contains(",") { return true }
        guard text.first == "n", let second = text.utf8.dropFirst().first else { return false }
        return (UInt8(ascii: "0")...UInt8(ascii: "9")).contains(second)
    }

    private static func item(_ word: SourceWord) throws(ParseError) -> NodeSetReference.Item {
        guard !word.text.isEmpty else {
            throw word.fail(.nodeMissing, expected: .a(.nodeList))
        }
        if let known = setWords.first(where: { $0.0 == word.text }) { return known.1 }
        if let node = nodeID(word.text) { return .node(node) }
        let ends = Quantity.rangeEnds(of: word.text)
        guard let high = ends.high, let first = nodeID(ends.low), let last = nodeID(high) else {
            throw word.fail(.isNo(.node), expected: .a(.nodeItems), among: setWords.map({ $0.0 }))
        }
        guard first <= last else {
            throw word.fail(.backwards, expected: .written("\(last)..\(first)"))
        }
        return .range(first, last)
    }

    /// The value of an option such as `voters=n1,n3..n5`: only nodes named by number.
    static func numberedNodes(_ word: SourceWord) throws(ParseError) -> NodeSet {
        var nodes: NodeSet = []
        for located in try items(word) {
            guard !located.item.numbered.isEmpty else {
                throw located.word.fail(.notKnownYet, expected: .a(.nodeList))
            }
            nodes = nodes.union(located.item.numbered)
        }
        return nodes
    }
}

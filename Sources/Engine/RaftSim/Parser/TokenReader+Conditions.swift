import RaftCore

/// Conditions: `or` binds loosest, then `and`, then `not`.
extension TokenReader {
    /// A whole condition; ends before `within` or the end of the line.
    mutating func condition() throws(ParseError) -> Condition { try alternatives(depth: 0) }

    private mutating func alternatives(depth: Int) throws(ParseError) -> Condition {
        var parts = [try conjunction(depth: depth)]
        while take("or") { parts.append(try conjunction(depth: depth)) }
        return parts.count == 1 ? parts[0] : .or(parts)
    }

    private mutating func conjunction(depth: Int) throws(ParseError) -> Condition {
        var parts = [try operand(depth: depth)]
        while take("and") { parts.append(try operand(depth: depth)) }
        return parts.count == 1 ? parts[0] : .and(parts)
    }

    private mutating func operand(depth: Int) throws(ParseError) -> Condition {
        if bareWord == "not" || token?.kind == .symbol(.open), depth >= Condition.depthLimit {
            throw fail(.nestedTooDeep, expected: .levels(Condition.depthLimit))
        }
        if take("not") { return .not(try operand(depth: depth + 1)) }
        if take(.open) {
            let inner = try alternatives(depth: depth + 1)
            guard take(.close) else { throw fail(.doesNotFit, expected: .a(.closingParenthesis)) }
            return inner
        }
        return try simpleCondition()
    }

    private mutating func simpleCondition() throws(ParseError) -> Condition {
        let word = try word(.a(.condition))
        if let row = ConditionRow.table.first(where: { $0.name == word.text }) {
            return try row.parse(&self)
        }
        if let (name, field) = word.split(at: ".") {
            return try fieldCondition(node(name), field)
        }
        throw word.fail(
            .isNo(.condition), expected: .a(.condition),
            among: ConditionRow.table.map({ $0.name }) + ["not"])
    }

    /// Parses what follows `n2.`: a field, a comparison and the value to compare with.
    private mutating func fieldCondition(
        _ node: NodeReference, _ field: SourceWord
    ) throws(ParseError) -> Condition {
        let name = String(field.text)
        if let field = NumberField(rawValue: name) {
            return .number(node, field, try comparison(), try number(.number))
        }
        if let field = PeerField(rawValue: name) {
            return .peer(node, field, try equality(), try peer())
        }
        switch name {
        case "role": return .role(node, try equality(), try choice(RoleWord.self))
        case "alive":
            let equality = try equality()
            return .alive(node, equality.holds(try choice(Answer.self), .yes))
        default:
            throw field.fail(
                .isNo(.field), expected: .oneOf(TokenReader.fields), among: TokenReader.fields)
        }
    }

    /// The field names that can follow `n2.`.
    static let fields =
        ["role"] + NumberField.allCases.map({ $0.rawValue })
        + PeerField.allCases.map({ $0.rawValue })
        + ["alive"]

    private enum Answer: String, CaseIterable {
        case yes, no
    }

    /// A node by number, or `none`.
    private mutating func peer() throws(ParseError) -> NodeID {
        if take("none") { return .none }
        return try parseWord(.node, expected: .nodeOrNone, among: ["none"], TokenReader.nodeID)
    }

    var isAtComparison: Bool { Comparison(rawValue: token?.text ?? "") != nil }

    mutating func equality() throws(ParseError) -> Equality {
        guard let token, let equality = Equality(rawValue: token.text) else {
            throw fail(.doesNotFit, expected: .either(Equality.allCases.map({ $0.rawValue })))
        }
        skip()
        return equality
    }

    mutating func comparison() throws(ParseError) -> Comparison {
        guard let token, let comparison = Comparison(rawValue: token.text) else {
            throw fail(.doesNotFit, expected: .a(.comparison))
        }
        skip()
        return comparison
    }

    /// Parses `on SET`; without it, all nodes are meant.
    mutating func onNodes() throws(ParseError) -> NodeSetReference {
        take("on") ? NodeSetReference(try locatedNodeSet().map({ $0.item })) : .all
    }

    /// Parses a message type, named as in etcd's raft.
    mutating func messageKind() throws(ParseError) -> MessageKind {
        let kinds = MessageKind.allCases
        return try parseWord(.message, expected: .messageKind, among: kinds.map({ $0.word })) {
            text in
            kinds.first { $0.word == text }
        }
    }
}

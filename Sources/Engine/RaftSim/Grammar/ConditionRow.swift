/// One form of condition: its keyword, syntax and parser. The parser, `:help` and the reference
/// table are built from these rows. The descriptions are in the message catalog.
public struct ConditionRow: Sendable {
    /// The keyword that starts the condition.
    public let name: String
    /// The syntax, such as `applied INDEX [on SET]`.
    public let usage: String
    /// An example in canonical form.
    public let example: String
    let parse: @Sendable (inout TokenReader) throws(ParseError) -> Condition

    init(
        _ name: String, _ usage: String, example: String,
        parse: @escaping @Sendable (inout TokenReader) throws(ParseError) -> Condition
    ) {
        self.name = name
        self.usage = usage
        self.example = example
        self.parse = parse
    }

    /// Every form but `NODE.FIELD`, `not`, `and`, `or` and parentheses.
    public static let table: [ConditionRow] = [
        ConditionRow(
            "leader", "leader [==|!= NODE]",
            example: "leader == n2", parse: leader),
        ConditionRow(
            "leaders", "leaders ==|!=|<|<=|>|>= N",
            example: "leaders == 1"
        ) { reader throws(ParseError) in
            .leaders(try reader.comparison(), try reader.number(.number))
        },
        count(.waiting),
        count(.answered),
        count(.transfers),
        count(.reads),
        count(.voters),
        count(.outgoing),
        count(.learners),
        count(.cuts),
        ConditionRow(
            "no", "no leader|violation|value K [on SET]",
            example: "no value x on n3", parse: no),
        ConditionRow(
            "committed", "committed INDEX", example: "committed 7"
        ) { reader throws(ParseError) in
            .committed(try reader.number(.index))
        },
        ConditionRow(
            "applied", "applied INDEX [on SET]",
            example: "applied 7 on n1..n3"
        ) { reader throws(ParseError) in
            .applied(try reader.number(.index), on: try reader.onNodes())
        },
        ConditionRow("agree", "agree", example: "agree") { _ throws(ParseError) in .agree },
        ConditionRow("quiet", "quiet", example: "quiet") { _ throws(ParseError) in .quiet },
        ConditionRow(
            "value", "value K ==|!= V [on SET]",
            example: "value x == 1 on n3", parse: value),
        ConditionRow(
            "log", "log NODE ==|!= log NODE",
            example: "log n1 == log n2", parse: log),
        ConditionRow(
            "sent", "sent MESSAGE [from NODE] [to NODE]", example: "sent MsgSnap", parse: sent),
        ConditionRow(
            "violation", "violation", example: "violation"
        ) { _ throws(ParseError) in .violation },
    ]

    private static func count(_ word: CountWord) -> ConditionRow {
        ConditionRow(
            word.rawValue, "\(word.rawValue) ==|!=|<|<=|>|>= N",
            example: "\(word.rawValue) == 0"
        ) { reader throws(ParseError) in
            .count(word, try reader.comparison(), try reader.number(.number))
        }
    }

    private static func leader(_ reader: inout TokenReader) throws(ParseError) -> Condition {
        guard reader.isAtComparison else { return .leader }
        let equality = try reader.equality()
        let word = try reader.word(.a(.plainNode))
        guard let node = TokenReader.nodeID(word.text) else {
            throw word.fail(.isNo(.node), expected: .a(.nodeOrNoLeader))
        }
        return .leaderIs(equality, node)
    }

    private static func no(_ reader: inout TokenReader) throws(ParseError) -> Condition {
        switch try reader.choice(Absence.self) {
        case .leader: .not(.leader)
        case .violation: .not(.violation)
        case .value: .noValue(key: try reader.data(.key), on: try reader.onNodes())
        }
    }

    private static func value(_ reader: inout TokenReader) throws(ParseError) -> Condition {
        try .value(key: reader.data(.key), reader.equality(), reader.value(), on: reader.onNodes())
    }

    private static func log(_ reader: inout TokenReader) throws(ParseError) -> Condition {
        let one = try reader.node()
        let equality = try reader.equality()
        guard reader.take("log") else {
            throw reader.fail(.doesNotFit, expected: .written("log NODE"))
        }
        let equal = Condition.logsEqual(one, try reader.node())
        return equality == .equal ? equal : .not(equal)
    }

    private static func sent(_ reader: inout TokenReader) throws(ParseError) -> Condition {
        let kind = try reader.messageKind()
        var (from, to): (NodeReference?, NodeReference?) = (nil, nil)
        // The ends may come in either order.
        while from == nil && reader.bareWord == "from" || to == nil && reader.bareWord == "to" {
            let isSender: Bool = reader.bareWord == "from"
            reader.skip()
            let start = reader
            if isSender { from = try reader.node() } else { to = try reader.node() }
            guard from != to else { throw start.fail(.bothEnds, expected: .a(.twoNodes)) }
        }
        return from == nil && to == nil ? .sent(kind) : .sentBetween(kind, from: from, to: to)
    }

    /// The words that can follow `no`.
    private enum Absence: String, CaseIterable {
        case leader, violation, value
    }
}

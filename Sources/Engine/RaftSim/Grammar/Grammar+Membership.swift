import RaftCore

/// Commands for membership changes, leadership transfer and ReadIndex.
extension Grammar {
    static let memberRows: [CommandRow] = [
        CommandRow("add", "NODE", example: "add n6") { reader throws(ParseError) in
            .add(try reader.newNode())
        },
        CommandRow(
            "change",
            "NODE [epoch=C/V] vN | lN | rN ... [transition=auto|implicit|explicit] | leave",
            example: "change leader v4 r2",
            offers: ["leader", "leave", "transition="], parse: change),
        CommandRow(
            "transfer", "NODE NODE", example: "transfer leader n3", offers: nodeWords
        ) { reader throws(ParseError) in
            .transfer(try reader.node(), to: try reader.node())
        },
        CommandRow(
            "read", "NODE NAME", example: "read n1 \"r1\"", offers: nodeWords
        ) { reader throws(ParseError) in
            .read(try reader.node(), try reader.data(.bytes))
        },
        nodeRow("forget", example: "n2") { .forget($0) },
    ]

    private static func change(_ reader: inout TokenReader) throws(ParseError) -> Command {
        let node = try reader.node()
        let epoch = try reader.epochIfAny()
        if reader.take("leave") { return .change(node, .leave, epoch: epoch) }
        var change = ConfigurationChange([try reader.changeStep()])
        while let word = reader.bareWord {
            guard word.contains("=") else {
                change.steps.append(try reader.changeStep())
                continue
            }
            let value = try reader.setting("transition", expected: .transition)
            let words = ConfigurationChange.Transition.allCases.map({ $0.word })
            guard let index = words.firstIndex(of: String(value.text)) else {
                throw value.fail(.misplaced, expected: .oneOf(words), among: words)
            }
            change.transition = ConfigurationChange.Transition.allCases[index]
            break
        }
        return .change(node, change, epoch: epoch)
    }
}

extension TokenReader {
    /// Parses a node by its number only, since words such as `leader` refer to existing nodes.
    fileprivate mutating func newNode() throws(ParseError) -> NodeID {
        let word = try word(.a(.plainNode))
        guard let node = TokenReader.nodeID(word.text) else {
            throw word.fail(.isNo(.node), expected: .a(.plainNode))
        }
        recordNode(node, word)
        return node
    }

    /// Parses one step of a membership change: `v4`, `l5` or `r2`.
    fileprivate mutating func changeStep() throws(ParseError) -> ConfigurationChange.Step {
        let word = try word(.a(.changeStep))
        let name = "n" + word.text.dropFirst()
        guard let letter = word.text.utf8.first, let node = TokenReader.nodeID(name[...]),
            let step = ConfigurationChange.Step(letter: letter, node: node)
        else { throw word.fail(.misplaced, expected: .a(.changeStep), among: ["leave"]) }
        recordNode(node, word)
        return step
    }
}

extension ConfigurationChange.Transition {
    /// The transition's name in the script language.
    var word: String {
        switch self {
        case .auto: "auto"
        case .implicit: "implicit"
        case .explicit: "explicit"
        }
    }
}

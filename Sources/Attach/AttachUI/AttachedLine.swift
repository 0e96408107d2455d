import AttachCore
import Debugger
import RaftSim

/// The language in which attached nodes take a `ParsedLine`, at the prompt or in `attach --replay`.
enum AttachedLine {
    /// A command that `ScheduleParser` reads. It is kept as text, because a word such as `leader`
    /// is resolved when the command runs.
    case own(Substring)
    /// A line of the script language.
    case script(SessionLine)

    /// - Parameter prefersScript: whether `step`, `run` and `propose`, which both languages have,
    ///   are read as in a script, where they can do more. Files have always read them as their own.
    init(_ parsed: ParsedLine, nodeCount: Int, line: Int = 1, prefersScript: Bool)
        throws(ScheduleError)
    {
        func check(_ text: Substring) throws(ScheduleError) {
            var parser = ScheduleParser(text, nodeCount: nodeCount, line: line)
            parser.resolve = { word in
                // Only `leader` is always a single node.
                AttachedLine.nodeWords[word].map { NodeSet(first: $0 == .leader ? 1 : 2) }
            }
            _ = try parser.command()
        }
        let (script, text) = (parsed.scriptLine, (parsed.text ?? "")[...])
        if let script, parsed.text == nil || prefersScript && script.command.doesMoreInScripts {
            self = .script(script)
            return
        }
        do {
            try check(text)
            self = .own(text)
        } catch {
            if let plain = AttachedLine.corrected(text), (try? check(plain)) != nil {
                self = .own(plain)
            } else if let script {
                self = .script(script)
            } else {
                throw error
            }
        }
    }

    /// The words that stand for nodes.
    static let nodeWords: [Substring: NodeSetReference.Item] = [
        "leader": .leader, "followers": .followers, "majority": .majority, "minority": .minority,
        "all": .all,
    ]

    /// The text without a shell prompt and lookalike characters; nil if it has none.
    static func corrected(_ text: Substring) -> Substring? {
        LookalikeCharacters.plain(text.utf8).map { String(decoding: $0, as: UTF8.self)[...] }
    }

    /// Whether another branch may resolve it differently, as with `crash leader` or `drop m7`.
    func isAimed(nodeCount: Int) -> Bool {
        switch self {
        case .script(let line): return line.command.isAimed
        case .own(let text):
            var parser = ScheduleParser(text, nodeCount: nodeCount)
            switch try? parser.command() {
            // The line is valid, so only a word such as `leader` stops a parser that resolves none.
            case nil, .propose(nil, _), .burst(nil, _): return true
            default: return false
            }
        }
    }

    /// The command's first word.
    var name: String {
        switch self {
        case .own(let text):
            text.split(whereSeparator: \.isWhitespace).first.map {
                $0 == "first" ? "step" : String($0)
            } ?? ""
        case .script(let line): line.command.name
        }
    }
}

extension Command {
    /// Whether it names a message, or a node by its role. Attached code refuses the other commands.
    fileprivate var isAimed: Bool {
        switch self {
        case .message: true
        case .propose(let node, _, _), .campaign(let node), .beat(let node), .tick(let node, _),
            .crash(let node, _, _), .restart(let node), .snapshot(let node, _),
            .compact(let node, _), .isolate(let node), .rejoin(let node):
            node == .leader
        case .cut(let link), .heal(let link?): link.from == .leader || link.to == .leader
        case .partition(let sides):
            sides.flatMap(\.items).contains(where: AttachedLine.nodeWords.values.contains)
        default: false
        }
    }

    /// Whether attached code has a simpler command of the same name.
    fileprivate var doesMoreInScripts: Bool {
        switch self {
        case .step, .run, .runUntil, .propose: true
        default: false
        }
    }
}

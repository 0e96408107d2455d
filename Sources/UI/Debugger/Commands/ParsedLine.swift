import Narrators
import RaftSim

/// A command for a simulated cluster or for attached code: a key's, a typed one or a past one.
///
/// Attached code has its own language, which overlaps with the script language: `crash n1` is in
/// both, `elect` only in the former. Only the attached backend parses that language.
package struct ParsedLine: Hashable, Sendable, CustomStringConvertible {
    /// Its meaning in a script; nil for a blank line or a comment, and if there is a `scriptError`.
    package private(set) var scriptLine: SessionLine?
    private(set) var scriptError: ParseError?
    /// Whether it is a `run until` with `within`.
    package private(set) var namesTimeLimit = false
    /// Its words, if it is for attached code; otherwise empty.
    private var attached: [Substring] = []
    /// The text that it was read from, if any.
    package private(set) var text: String?

    package init(_ line: SessionLine) { scriptLine = line }

    package init(_ command: Command) { self.init(SessionLine(command)) }

    /// Reads a line that was typed, or that a history keeps as text.
    package init(parsing text: String, isAttached: Bool, isTyped: Bool = false) {
        self.text = text
        var parser = SessionParser()
        if isTyped { parser.numberLimit = NumberLimit.typed }
        do {
            let read = try parser.parseLineAsWritten(Array(text.utf8))
            scriptLine = read?.line
            namesTimeLimit = read?.namesTimeLimit ?? false
        } catch {
            scriptError = error
        }
        if isAttached { attached = text.split(whereSeparator: { $0.isWhitespace }) }
    }

    package var script: Command? { scriptLine?.command }

    /// Nil if neither language has such a command.
    package var kind: CommandKind? {
        attached.first.flatMap(CommandKind.init(attachedKeyword:)) ?? script?.kind
    }

    /// Whether what-if may put it into the past. An invalid line may try: running it gives the
    /// better error message.
    package var isInsertable: Bool { attached.first != "run" && script?.kind.isAction ?? true }

    /// Whether it is one `propose`. Several of those in a row are shown as a burst.
    package var isPropose: Bool {
        if case .propose = script { return true }
        return attached.first == "propose"
    }

    /// Whether it lets attached code run until any node wins an election.
    var awaitsElection: Bool { attached == ["elect"] }

    /// The key and value, if it proposes a single put.
    package var proposedPut: (key: String, value: String)? {
        if case .propose(_, .operation(.put(let key, let value)), _) = script {
            return (String(decoding: key, as: UTF8.self), value.description)
        }
        // Attached code without a store gets only a label, such as `x=1`.
        guard attached.first == "propose" else { return nil }
        let parts: [Substring] = attached.dropFirst(2).flatMap { $0.split(separator: "=") }
        return parts.count >= 2 ? (String(parts[0]), String(parts[1])) : nil
    }

    /// The line that runs it.
    package var description: String { text ?? scriptLine?.description ?? "" }

    /// The line as the user reads it.
    package var briefDescription: String {
        guard let script, script.withoutDefaults != script else { return description }
        return script.withoutDefaults.description
    }
}

extension Command {
    /// The command as a sentence quotes it. A key's crash always loses the unsynced writes, so it
    /// need not say so.
    package var withoutDefaults: Command {
        guard case .crash(let node, keep: 0, let isTorn) = self else { return self }
        return .crash(node, keep: nil, isTorn: isTorn)
    }
}

extension Localizer {
    /// The most characters of a command that a sentence quotes.
    private static let maxQuoteLength = 60

    /// A command, short enough for a sentence.
    package func quoted(_ command: ParsedLine) -> String {
        String(nodeNames.displaying(command.briefDescription).prefix(Self.maxQuoteLength))
    }
}

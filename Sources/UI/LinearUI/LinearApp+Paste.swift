import Controls
import RaftSim
import SideViews

/// Several lines that are entered at once, as in a web page. They mean the same as on the screen.
extension LinearApp {
    /// Runs pasted lines in order, up to the first that fails. The lines of logs, of a caption and
    /// of the answer to a question count as one.
    /// - Parameter typed: what the line said before the paste.
    /// - Returns: the output, and the lines from the failed one on.
    package mutating func answer(pasted text: String, after typed: String)
        -> (output: [String], unread: String)
    {
        guard text.contains("\n" as Character) else { return (answer(text), "") }
        let isInCaption: Bool = text.hasPrefix(typed) && Prompt(.command, text: typed).isInCaption
        if isInCaption || model.modes.prompt != nil { return (answer(text.unwrapped), "") }
        var output: [String] = []
        var rest: ArraySlice<String> = Prompt.commands(in: text)[...]
        while let line = rest.first, !isOver {
            if !Self.isBlankOrComment(line) {
                let lines: [String] = answer(line)
                output += lines
                if hasFailed { return (output, rest.joined(separator: "\n")) }
            }
            rest = rest.dropFirst()
        }
        return (output, "")
    }

    /// Typed alone, an empty line would repeat the last one.
    private static func isBlankOrComment(_ line: String) -> Bool {
        do { return try SessionParser().parseLine(line) == nil } catch { return false }
    }
}

import ArgumentParser
import Localization
import LogChecker
import Narrators
import TerminalUI

/// The user's explanations of what log lines mean, given with `--read`. Each value is a pattern, or
/// a file with one pattern per line.
struct UserLinePatterns {
    private(set) var patterns: [UserLinePattern] = []

    /// - Throws: a `ValidationError` that explains the correct form.
    init(_ options: [String]) throws {
        for option in options {
            guard option.contains(where: { $0 == "=" }) else {
                let lines = try ScriptFile.text(of: option)
                    .split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
                for (index, line) in lines.enumerated()
                where !line.allSatisfy(\.isWhitespace) && !line.hasPrefix("# ") {
                    try read(String(line), at: "\(option):\(index + 1): ")
                }
                continue
            }
            try read(option, at: "")
        }
    }

    private mutating func read(_ text: String, at location: String) throws {
        do throws(UserLinePattern.Problem) {
            patterns.append(try UserLinePattern(text.withPlainSpaces))
        } catch {
            throw ValidationError(location + UserLinePatterns.sentence(error, text))
        }
    }

    private static func sentence(_ problem: UserLinePattern.Problem, _ text: String) -> String {
        switch problem {
        case .kind(let word):
            let kinds = UserLinePattern.Kind.allCases.map(\.rawValue).joined(separator: ", ")
            return say("explain.wording.kind", "word" => word, "kinds" => kinds)
        case .part(let part, let kind):
            let parts = kind.placeholders.map { "{\($0)}" }.joined(separator: " ")
            return say(
                "explain.wording.part",
                "text" => text, "part" => "{\(part)}", "kind" => kind.rawValue, "parts" => parts)
        case .adjacent: return say("explain.wording.adjacent", "text" => text)
        }
    }

    /// Lists unrecognized log lines and how to explain them; nil if a tenth or more was understood.
    static func advice(on shapes: LineShapes) -> String? {
        guard shapes.isMostlyUnread else { return nil }
        var lines = [
            say("explain.unread", count: shapes.lineCount, "read" => shapes.readCount).wrapped(
                columns: TerminalSize.textColumns)
        ]
        let frequent = shapes.frequent
        let width = "\(frequent.first?.count ?? 0)".count
        lines += frequent.map { shape in
            TextMetrics.pad("\(shape.count)", columns: width + 2, alignment: .right) + "  "
                + shape.example.prefix(100)
        }
        if let suggestion = shapes.suggestion {
            let quoted = "'" + suggestion.replacing("'", with: "'\\''") + "'"
            let command = ["raftarium", "explain", "--read", quoted, "run.log"]
            lines += ["", say("explain.sayIt"), "  " + command.joined(separator: " ")]
        } else {
            lines += ["", say("explain.noTermLine").wrapped(columns: TerminalSize.textColumns)]
        }
        return lines.joined(separator: "\n")
    }
}

import RaftSim

/// Takes what attached code printed out of a recording, before an export replays it. Debug output
/// can be as private as the source, so it is published only if the recording has that too.
///
/// AttachedSessions.md describes the parts of a step. No digest depends on their text.
struct PrintedOutputFilter {
    /// A caption on History or Why finds its event by counting back, and each printed line is an
    /// event. In such a recording, the lines stay, but without their text.
    private let keepsEvents: Bool
    /// The sentences that quoted a printed line, and what is left of them.
    private var shortened: [(whole: String, rest: String)] = []

    /// The script as an export may show it.
    static func published(_ session: Session) -> Session {
        let steps: [String] = session.lines.compactMap {
            if case .observe(_, let text) = $0.command { text } else { nil }
        }
        let isAttached: Bool = steps.first?.drop { $0 != " " }.hasPrefix(" ATTACH ") == true
        guard isAttached, !steps.contains(where: hasSource) else { return session }
        var filter = PrintedOutputFilter(keepsEvents: session.lines.contains(where: countsEvents))
        var result: Session = session
        // The steps come first, because a caption may be written before its step.
        for index in result.lines.indices {
            guard case .observe(let number, let text) = result.lines[index].command else {
                continue
            }
            result.lines[index].command = .observe(line: number, filter.step(text))
        }
        for index in result.lines.indices {
            guard case .narration(let narration) = result.lines[index].command else { continue }
            result.lines[index].command = .narration(filter.withoutQuotes(narration))
        }
        return result
    }

    private init(keepsEvents: Bool) { self.keepsEvents = keepsEvents }

    private static func hasSource(_ step: String) -> Bool {
        parts(of: step[...]).contains { $0.hasPrefix("TRACE ") || $0.hasPrefix("SOURCE ") }
    }

    private static func countsEvents(_ line: SessionLine) -> Bool {
        guard let view = line.view, view.number != nil else { return false }
        return view.pane == .history || view.pane == .why
    }

    private static func parts(of step: Substring) -> [Substring] {
        step.utf8.split(separator: UInt8(ascii: "\n")).map(Substring.init)
    }

    private mutating func step(_ text: String) -> String {
        let time: Substring = text.prefix { $0 != " " }
        let parts: [Substring] = Self.parts(of: text.dropFirst(time.count + 1))
        guard parts.contains(where: { $0.hasPrefix("PRINT ") }) else { return text }
        return time + " " + parts.compactMap { published($0) }.joined(separator: "\n")
    }

    /// - Returns: nil for a part that is left out.
    private mutating func published(_ part: Substring) -> String? {
        let words: [Substring] = part.split(separator: " ", maxSplits: 3)
        if words.first == "PRINT" {
            return keepsEvents ? words.prefix(2).joined(separator: " ") + " ..." : nil
        }
        // The finding that a process has ended quotes its last printed line after a colon.
        guard words.count == 4, words[0] == "FINDING", words[2] == "exit",
            let colon = words[3].firstRange(of: ": ")
        else { return String(part) }
        let rest = words[3][..<colon.lowerBound] + "."
        shortened.append((String(words[3]), String(rest)))
        return words.prefix(3).joined(separator: " ") + " " + rest
    }

    /// `attach --save` repeats a finding as a caption.
    private func withoutQuotes(_ narration: Narration) -> Narration {
        func shortening(_ text: String) -> String {
            shortened.reduce(text) { $0.replacing($1.whole, with: $1.rest) }
        }
        switch narration {
        case .say(let text): return .say(shortening(text))
        case .unsay(let text): return .unsay(text.map(shortening))
        default: return narration
        }
    }
}

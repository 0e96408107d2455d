import HelpSearch
import Narrators
import UIState

/// The help's reply to a question: first the explanation, then where to see it happen.
package struct HelpReply: Sendable {
    package enum Part: Hashable, Sendable {
        /// An answer, a message, a symptom or a test: what it means, its causes, and the lessons
        /// that show it.
        case explained(HelpEntry, [Row])
        /// Lessons by themselves.
        case lessons([Row])
        /// Pages, rules, bugs, commands, options and keys.
        case program([Row])
        /// Nothing fits; the rows are the reference pages to try instead.
        case nothing([Row])

        var isProgram: Bool { if case .program = self { true } else { false } }
    }

    /// Something that can be opened, with a summary.
    package struct Row: Hashable, Sendable {
        /// The shell command or the key; empty if the row has only a summary.
        package let command: String
        package internal(set) var summary: String
        /// The lesson that it opens.
        package var place: HelpEntry.Place?
        /// Whether the command is a key, which is pressed and not typed.
        var isKey = false
        /// What pressing enter on it does inside the program.
        var offer: Offer?

        /// What is typed or pressed inside the program.
        package var line: String {
            if let place { return ":lessons \(place.lesson)" }
            if isKey || command.hasPrefix(":") { return command }
            // A page has the same name after the colon as in a shell.
            return ":" + String(command.trimmingPrefix(HelpReply.programName))
        }
    }

    private static let programName = "raftarium "

    package internal(set) var parts: [Part]
    /// Whether anything fits the question.
    package let isAnswer: Bool
    /// Whether even the best result fits badly.
    package let isDoubtful: Bool

    /// - Parameter question: it may also be a word, a message or a piece of a log.
    package init(to question: String, from index: HelpIndex) {
        let text: String = index.inEnglish(question.withPlainSpaces)
        let (direct, ranked) = index.search(text)
        parts = direct.map { HelpReply.part(lookedUp: $0, index) }
        isDoubtful = direct.isEmpty && ranked.first?.answers(text) == false
        parts +=
            direct.isEmpty
            ? HelpReply.parts(ranked, index)
            : ranked.prefix(2).map { HelpReply.part($0.entry, index) }
        parts = Self.adding(lessonsAbout: text, to: parts, index)
        isAnswer = !parts.isEmpty
        guard !isAnswer else { return }
        let topics: [HelpTopic] = [.signs, .keys, .commands, .options]
        let pages = index.entries.filter { entry in
            entry.kind == .page && topics.contains { $0.rawValue == entry.name }
        }
        parts = [.nothing(pages.map(HelpReply.row))]
    }

    private static let lessonsOfName = 3

    /// Offers the lessons that teach a name right after the first answer. For a name from code,
    /// they come before that answer's own lessons.
    private static func adding(lessonsAbout name: String, to parts: [Part], _ index: HelpIndex)
        -> [Part]
    {
        let (places, isSpecific) = index.lessons(about: name, limit: lessonsOfName)
        guard !places.isEmpty else { return parts }
        let found: [Row] = places.map { row($0, index) }
        func merged(_ own: [Row]) -> [Row] {
            var seen: Set<String?> = []
            let all: [Row] = isSpecific ? found + own : Array(own.prefix(1)) + found + own
            return all.filter { seen.insert($0.place?.lesson).inserted }
        }
        let first: [Part] =
            switch parts.first {
            case .explained(let entry, let rows) where isSpecific || !rows.isEmpty:
                [.explained(entry, merged(rows))]
            case .lessons(let rows): [.lessons(merged(rows))]
            default: parts.prefix(1) + [.lessons(found)]
            }
        return first
            + parts.dropFirst().compactMap { part in
                guard case .lessons(let rows) = part else { return part }
                let others: [Row] = rows.filter { !found.contains($0) }
                return others.isEmpty ? nil : .lessons(others)
            }
    }

    /// A command or an option that was looked up is shown as an example, ready to type.
    private static func part(lookedUp entry: HelpEntry, _ index: HelpIndex) -> Part {
        guard entry.kind != .use, let example = entry.lines.first else { return part(entry, index) }
        let offer = Offer.type(String(example.dropFirst()))
        return .program([Row(command: example, summary: entry.meaning, offer: offer)])
    }

    /// The best answer first, then related results: other explanations, lessons, and commands, keys
    /// and the like. Results that score far below the best only distract, and are dropped.
    private static func parts(_ found: [HelpMatch], _ index: HelpIndex) -> [Part] {
        guard let first = found.first else { return [] }
        // A question such as how to quit needs only the key.
        let isAll = first.isClose && [.use, .key].contains(first.entry.kind)
        if isAll, first.entry.places.isEmpty { return [part(first.entry, index)] }
        let near = found.dropFirst().filter { $0.score >= first.score * 0.15 }
        // A close match (`isClose`) is followed only by answers and entries of its own kind.
        let others = near.filter { $0.score >= first.score * (first.isClose ? 0.6 : 0.2) }
            .map { $0.entry }.filter { $0.kind != .lesson }
            .filter {
                first.isClose ? [first.entry.kind, .answer].contains($0.kind) : $0.kind.isProse
            }
        let primary = [first.entry] + others.prefix(2)
        let related = Array(others.dropFirst(2).filter { $0.kind == .answer }.prefix(3))
        var parts = primary.map { part($0, index) }
        let shown = Set(primary.flatMap { $0.places }.map { $0.lesson })
        let otherLessons: [HelpEntry] = near.map { $0.entry }.filter {
            $0.kind == .lesson && !shown.contains($0.name)
        }
        let lessons = otherLessons.flatMap { $0.places }.prefix(4).map { row($0, index) }
        let program = near.map { $0.entry }.filter { !$0.kind.isProse && $0.kind != .symbol }
            .prefix(4).map(row)
        parts += related.map { .explained($0, []) }
        if !lessons.isEmpty { parts.append(.lessons(lessons)) }
        if !program.isEmpty { parts.append(.program(program)) }
        return parts
    }

    private static func part(_ entry: HelpEntry, _ index: HelpIndex) -> Part {
        let rows = entry.places.map { row($0, index) }
        return switch entry.kind {
        case .lesson where entry.meaning.isEmpty: .lessons(rows)
        case .answer, .use, .lesson, .symbol, .trouble, .test: .explained(entry, rows)
        case .page, .rule, .bug, .command, .option, .key: .program([row(entry)])
        }
    }

    private static func row(_ place: HelpEntry.Place, _ index: HelpIndex) -> Row {
        let lesson = index.lesson(named: place.lesson)
        let chapter = place.chapter.map { " --from \(ShellWord.quoted($0))" } ?? ""
        return Row(
            command: "raftarium \(place.lesson)\(chapter)", summary: lesson?.title ?? "",
            place: place, offer: .lesson(place.lesson))
    }

    /// The shell command that opens a help page, without the page's name.
    private static let helpCommand = ["raftarium", "help"].joined(separator: " ")

    private static func row(_ entry: HelpEntry) -> Row {
        switch entry.kind {
        case .page:
            Row(
                command: "\(helpCommand) \(entry.name)", summary: entry.title,
                offer: HelpTopic(rawValue: entry.name).map { .run("help \($0.rawValue)") })
        case .rule: Row(command: "", summary: "\(entry.title) (\(entry.meaning))")
        case .bug:
            Row(
                command: "break \(entry.name)", summary: entry.title,
                offer: .type("break \(entry.name)"))
        case .key:
            Row(command: entry.name, summary: entry.meaning, isKey: true, offer: .press(entry.name))
        case .option:
            Row(command: entry.title, summary: entry.meaning, offer: .type("set \(entry.name)="))
        default:
            Row(command: entry.title, summary: entry.meaning, offer: .type("\(entry.name) "))
        }
    }

    /// The reply without its `program` part (keys, commands, …), for use beside a list of those.
    package var withoutProgram: HelpReply {
        var reply = self
        reply.parts.removeAll { $0.isProgram }
        return reply
    }
}

/// A line of a reply, not yet wrapped.
package enum HelpReplyLine: Hashable, Sendable {
    /// A question, a message, a symptom or a test.
    case title(String)
    case text(String)
    /// Text to be pasted, which must not be wrapped.
    case pasted(String)
    /// A heading for the lines below it.
    case heading(String)
    case cause(Int, String)
    case row(HelpReply.Row)
}

/// Quotes text as a single shell word.
package enum ShellWord {
    package static func quoted(_ text: String) -> String {
        let isPlain = text.allSatisfy { character in
            character.isASCII
                && (character.isLetter || character.isNumber || "-_.@".contains(character))
        }
        if isPlain, !text.isEmpty { return text }
        guard text.contains(where: "\"\\$`!".contains) else { return "\"\(text)\"" }
        // A shell takes single-quoted text literally; a quote itself must be escaped outside it.
        let pieces = text.split(separator: "'", omittingEmptySubsequences: false)
        return "'\(pieces.joined(separator: "'\\''"))'"
    }
}

extension HelpReply {
    /// What pressing enter on a help reply does inside the program.
    package enum Offer: Hashable, Sendable {
        case lesson(String)
        case act(Action)
        /// A key to press, by its name in the user's key map.
        case press(String)
        /// A line that is put in the prompt for the user to complete.
        case type(String)
        /// A line that is run at once.
        case run(String)
    }

    /// The offer of the first search result; nil if there is nothing to do.
    var offer: Offer? {
        switch parts.first {
        case .explained(let entry, let rows):
            rows.first?.offer ?? Tour.actions(in: entry.meaning).first.map(Offer.act)
                ?? entry.lines.first { $0.hasPrefix(":") }.map { .type(String($0.dropFirst())) }
        case .lessons(let rows), .program(let rows): rows.first?.offer
        case .nothing, nil: nil
        }
    }
}

extension Action {
    /// Whether the action only navigates (or suspends), so that the help does not perform it.
    var onlyMoves: Bool {
        switch self {
        case .up, .down, .left, .right, .pageUp, .pageDown, .halfPageUp, .halfPageDown, .help,
            .back, .suspend:
            true
        default: false
        }
    }
}

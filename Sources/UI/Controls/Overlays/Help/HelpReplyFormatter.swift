import HelpSearch
import Localization
import Narrators
import UIState

/// Lays out the reply to a question: the best match in full, and the others by title.
package struct HelpReplyFormatter: Localizing {
    package let l10n: Localizer
    /// Whether the reader is at a shell, where matches are opened with other commands.
    private let isInShell: Bool

    /// With more lessons than this under the answer, a usual reply would not fit 24 lines.
    private static let describedLessons = 2

    package init(_ l10n: Localizer, isInShell: Bool = false) {
        self.l10n = l10n
        self.isInShell = isInShell
    }

    package func lines(of reply: HelpReply) -> [HelpReplyLine] {
        linesWithEnglishLessons(of: reply).map { line in
            guard case .row(var row) = line, row.place != nil else { return line }
            row.summary = l10n.catalog.summary(row.summary)
            return .row(row)
        }
    }

    private func linesWithEnglishLessons(of reply: HelpReply) -> [HelpReplyLine] {
        var best: [HelpReplyLine] = reply.isDoubtful ? [.title(say("reply.doubt"))] : []
        var titles: [String] = []
        var lessons: [HelpReply.Row] = []
        var program: [HelpReplyLine] = []
        // A looked-up request may have several commands, which answer it together.
        let bestCount: Int = max(1, reply.parts.prefix { $0.isProgram }.count)
        for part in reply.parts.prefix(bestCount) {
            switch part {
            case .explained(let entry, let rows):
                best += lines(of: .explained(entry, Array(rows.prefix(Self.describedLessons))))
                lessons += rows.dropFirst(Self.describedLessons)
            case .lessons, .program, .nothing: best += lines(of: part)
            }
        }
        for part in reply.parts.dropFirst(bestCount) {
            switch part {
            case .explained(let entry, _): titles.append(entry.title)
            case .lessons(let rows): lessons += rows
            case .program, .nothing: program += lines(of: part)
            }
        }
        return best + lines(ofOthers: titles) + lines(ofMore: lessons)
            + (program.isEmpty ? [] : [.title(say("reply.program"))] + program)
    }

    /// A match in full. It starts with the question that it answers, which may not be the user's: a
    /// bare "No" to a different question would mislead.
    package func lines(of part: HelpReply.Part) -> [HelpReplyLine] {
        switch part {
        case .explained(let entry, let rows):
            let causes = entry.causes.enumerated().map { HelpReplyLine.cause($0 + 1, $1) }
            let invitation: String = entry.kind == .test ? say("reply.play") : say("reply.see")
            let meaning: String = Tour.replacingKeys(entry.meaning) { l10n.key($0) }
            var lines: [HelpReplyLine] = [.title(entry.title), .text(meaning)]
            lines += entry.lines.map(HelpReplyLine.pasted)
            if !causes.isEmpty { lines += [.heading(say("reply.causes"))] + causes }
            if !rows.isEmpty { lines += [.heading(invitation)] + rows.map(HelpReplyLine.row) }
            return lines
        case .nothing(let rows):
            return [.title(say("cli.help.unknown")), .heading(say("cli.help.near"))]
                + rows.map(HelpReplyLine.row)
        case .lessons(let rows): return [.title(say("reply.lessons"))] + rows.map(HelpReplyLine.row)
        case .program(let rows): return rows.map(HelpReplyLine.row)
        }
    }

    private func lines(ofOthers titles: [String]) -> [HelpReplyLine] {
        guard !titles.isEmpty else { return [] }
        let heading: String = isInShell ? say("reply.othersInShell") : say("reply.others")
        return [.title(heading)] + titles.map { .row(HelpReply.Row(command: "", summary: $0)) }
    }

    private func lines(ofMore lessons: [HelpReply.Row]) -> [HelpReplyLine] {
        var seen: Set<String> = []
        let names: [String] = lessons.compactMap { $0.place?.lesson }.filter {
            seen.insert($0).inserted
        }
        guard !names.isEmpty else { return [] }
        let heading: String = isInShell ? say("reply.moreLessonsInShell") : say("reply.moreLessons")
        let list = HelpReply.Row(command: "", summary: names.joined(separator: ", "))
        return [.title(heading), .row(list)]
    }
}

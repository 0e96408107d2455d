import ArgumentParser
import ContentLibrary
import Controls
import HelpSearch
import Localization
import Narrators
import Platform
import TerminalUI
import Visualizer

/// `raftarium help`: answers a question, explains an error message, or prints the page for a topic
/// or subcommand.
struct HelpCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "help",
        abstract: say("cli.help.abstract"),
        discussion: say(
            "cli.help.discussion",
            "topics" => HelpTopic.allCases.map(\.rawValue).joined(separator: ", ")))

    @OptionGroup var language: LanguageOptions

    @Argument(help: .say("cli.help.words"), completion: ArgumentCompletions.topics)
    var words: [String] = []

    @Option(help: ArgumentHelp(say("cli.help.score"), valueName: "file"))
    var score: String?

    /// For `.ci/tools/train-word-vectors`: prints the stemmed words of the entries and of standard
    /// input.
    @Flag(help: .private)
    var stems = false

    func run() throws {
        if stems {
            let lines = try ScriptFile.text(of: "-").split(separator: "\n").map(String.init)
            return printOut(HelpCommand.index.stems(withQuestions: lines).joined(separator: "\n"))
        }
        if let score { return try printScore(of: score) }
        guard !words.isEmpty else {
            let parser = ParserMessageTranslator(l10n.catalog)
            return printOut(parser.translate(Raftarium.helpMessage()) + HelpCommand.topics)
        }
        let words: [String] = words.flatMap { $0.splitAtCopiedSpaces }
        if words.count == 1, let page = HelpCommand.page(on: words[0]) { return printOut(page) }
        let text = words == ["-"] ? try ScriptFile.text(of: "-") : words.joined(separator: " ")
        // The loading thread needs these next, so build them meanwhile.
        _ = HelpCommand.ownEntries
        let index = HelpCommand.index
        if let answer = HelpCommand.answer(to: text, from: index) { return printOut(answer) }
        let names = HelpTopic.allCases.map(\.rawValue) + Raftarium.commandNames
        let suggestion =
            words.count == 1 ? NameSuggestion.question(for: words[0], among: names) : nil
        printError(
            suggestion.map { say("cli.help.unknown") + "; " + $0 }
                ?? HelpCommand.text(of: Self.formatter.lines(of: HelpReply(to: text, from: index))))
        throw ExitCode(1)
    }

    private func printScore(of file: String) throws {
        let list = try ScriptFile.text(of: file)
        let index = HelpCommand.index
        let score = try HelpScore(list) { HelpCommand.matches(for: $0, in: index) }
        printOut(score.report)
        if !score.missed.isEmpty { throw ExitCode(1) }
    }

    /// The search index over all help entries, worded for use from a shell.
    static let index = HelpLibrary.builtIn.makeIndex(adding: ownEntries, isInShell: true)
    private static let ownEntries: [HelpEntry] = HelpEntryBuilder(l10n).entries

    /// If the arguments hold a question, starts loading the index while they are parsed.
    static func preloadIndex(for arguments: [String]) {
        guard arguments.count > 2, arguments[1] == "help" else { return }
        // If no thread can be created, `run` loads the index. A dispatch queue would hang.
        #if canImport(Glibc)
            var thread = pthread_t()
            _ = pthread_create(
                &thread, nil,
                { _ in
                    _ = HelpCommand.index
                    return nil
                }, nil)
        #endif
    }

    /// The answer to a question, a term or an error message; nil if nothing matches.
    static func answer(to text: String, from index: HelpIndex) -> String? {
        answer(to: text, from: index, layout: formatter.lines(of:))
    }

    /// The answer with every match that it lists opened, which is what a score judges.
    static func matches(for text: String, in index: HelpIndex) -> String? {
        answer(to: text, from: index) { reply in reply.parts.flatMap(formatter.lines(of:)) }
    }

    private static var formatter: HelpReplyFormatter { HelpReplyFormatter(l10n, isInShell: true) }

    private static func answer(
        to text: String, from index: HelpIndex, layout: (HelpReply) -> [HelpReplyLine]
    ) -> String? {
        let reply = HelpReply(to: text, from: index)
        // A script keyword has a page. If it is also a Raft term, lessons come first.
        if let page = HelpFormatter(l10n).help(about: text) {
            let hasLessons = reply.isAnswer && index.explains(text)
            let lessons = hasLessons ? HelpCommand.text(of: layout(reply.withoutProgram)) : ""
            return [lessons, page].filter { !$0.isEmpty }.joined(separator: "\n\n")
        }
        return reply.isAnswer ? HelpCommand.text(of: layout(reply)) : nil
    }

    /// The page for a subcommand or a help topic.
    private static func page(on word: String) -> String? {
        if let command = Raftarium.configuration.subcommands.first(where: {
            $0._commandName == word || $0.configuration.aliases.contains(word)
        }) {
            return ParserMessageTranslator(l10n.catalog)
                .translate(Raftarium.helpMessage(for: command))
        }
        guard let topic = HelpTopic(rawValue: word.lowercased()) else { return nil }
        // Lines that fit are not rewrapped, because they may be aligned.
        let lines = topic.lines(.unicode, l10n).map { line in
            line.count > TerminalSize.textColumns
                ? wrapped(line, indent: "    ", first: String(line.prefix { $0 == " " })) : line
        }
        return ([HelpTopicFormatter(l10n).summary(topic), ""] + lines).joined(separator: "\n")
    }

    /// The list of topics, printed below the subcommands.
    private static var topics: String {
        let width = HelpTopic.allCases.map(\.rawValue.count).max() ?? 0
        let lines = HelpTopic.allCases.map { topic in
            let summary = HelpTopicFormatter(l10n).summary(topic)
            return "  \(TextMetrics.pad(topic.rawValue, columns: width))  \(summary)"
        }
        return "\n\n" + say("cli.help.topicsTitle") + "\n" + lines.joined(separator: "\n")
    }

    /// Formats a reply for the terminal, with an empty line before each part.
    private static func text(of lines: [HelpReplyLine]) -> String {
        let rows = lines.compactMap { line in if case .row(let row) = line { row } else { nil } }
            .filter { !$0.command.isEmpty }
        let width = rows.map(\.command.count).max() ?? 0
        let isShort = rows.allSatisfy { width + $0.summary.count + 6 <= TerminalSize.textColumns }
        return lines.enumerated().map { number, line in
            switch line {
            case .title(let title): (number > 0 ? "\n" : "") + wrapped(title, indent: "  ")
            case .text(let text): wrapped(text, indent: "  ", first: "  ")
            case .pasted(let text): "    " + text
            case .heading(let text): "  " + text
            case .cause(let number, let text):
                wrapped(text, indent: "     ", first: "  \(number). ")
            case .row(let row): self.text(of: row, width: isShort ? width : nil)
            }
        }.joined(separator: "\n")
    }

    /// The command is never wrapped, so that it can be pasted.
    /// - Parameter width: the width of the longest command; nil puts the summary on its own line.
    private static func text(of row: HelpReply.Row, width: Int?) -> String {
        guard !row.command.isEmpty else {
            return wrapped(row.summary, indent: "    ", first: "    ")
        }
        guard let width else {
            if row.command.count < 4 {
                let key = "    " + TextMetrics.pad(row.command, columns: 4)
                return wrapped(row.summary, indent: "        ", first: key)
            }
            return "    \(row.command)\n"
                + wrapped(row.summary, indent: "        ", first: "        ")
        }
        let pad = String(repeating: " ", count: width - row.command.count)
        return "    \(row.command)\(pad)  \(row.summary)"
    }

    private static func wrapped(_ text: String, indent: String, first: String = "") -> String {
        text.wrapped(columns: TerminalSize.textColumns, indent: indent, first: first)
    }
}

extension HelpLibrary {
    /// The built-in entries, and one for each subcommand.
    static let builtIn = HelpLibrary(
        builtInAnd: Raftarium.configuration.subcommands.map { command in
            HelpEntry(
                .page, command._commandName, title: command.configuration.abstract, meaning: "")
        })
}

/// Scores how well the help answers a list of questions; for people who edit the help.
struct HelpScore {
    /// The questions whose answers do not match their patterns, in list order.
    private(set) var missed: [String] = []
    private(set) var count = 0

    /// - Parameters:
    ///   - list: lines with a question, a tab, and a pattern that a correct answer contains.
    ///   - answer: returns the help's answer to a question, or nil if it has none.
    init(_ list: String, answer: (String) -> String?) throws {
        for line in list.split(whereSeparator: \.isNewline) {
            let parts = line.split(separator: "\t", maxSplits: 1).map(String.init)
            guard parts.count == 2 else { continue }
            count += 1
            let pattern = try Regex(parts[1])
            if answer(parts[0])?.contains(pattern) != true { missed.append(parts[0]) }
        }
    }

    /// The missed questions, then the score.
    var report: String {
        let lines = missed.map { "  \($0)" }
        let score = say("cli.help.answered", "count" => count - missed.count, "all" => count)
        return (lines + [score]).joined(separator: "\n")
    }
}

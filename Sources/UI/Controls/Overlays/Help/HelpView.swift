import Localization
import Narrators
import Panes
import PictureParts
import RaftSim
import Scenes
import TerminalUI
import UIState

/// Every key with what it does, from the table of actions.
struct HelpView: ScrollingPage, StateLocalizing {
    @Shared var state: ScreenState
    let offset: Int
    let filter: String
    var reply: HelpReply?

    /// The keys that do the main job. The page opens on them.
    static let mainActions: [Action] = [
        .playOrPause, .slower, .tick, .stepForward, .detail, .select1, .propose, .proposeTen,
        .partition, .healAll, .fault, .campaign, .alignTimers, .visitedBack, .menu, .nextView, .why,
        .lessons, .quit,
    ]

    /// The main keys that share a row with their opposite, so that all fit on 24 rows.
    private static let opposites: [Action: Action] = [
        .slower: .faster, .stepForward: .stepBack, .fault: .undo,
    ]

    /// The frame fills the screen's height whatever the search finds, so that it does not jump.
    func frame(on size: Size) -> PageFrame {
        PageFrame(
            title: say("help.page.keys"), note: note, maxColumns: 100, rows: size.height - 2,
            noteBeforeCursor: filter.isEmpty ? "" : say("help.page.searching", "filter" => filter))
    }

    private var note: String {
        guard !filter.isEmpty else { return say("help.page.typeToSearchArrows") }
        guard let offer else { return say("help.page.searching", "filter" => filter) }
        let name = HelpFormatter(l10n).name(offer)
        if case .lesson = offer {
            return say("help.page.opens", "filter" => filter, "lesson" => name)
        }
        return say("help.page.does", "filter" => filter, "deed" => name)
    }

    /// How far it can be scrolled on a screen of this size.
    func lastOffset(on size: Size) -> Int { lastOffset(on: size, state.glyphs) }

    func lines(columns: Int, _: Glyphs) -> [StyledLine] {
        var result: [StyledLine] = []
        func add(_ title: String, _ rows: [ActionRow]) {
            guard !rows.isEmpty else { return }
            result.append(StyledLine(title, .titleFocus, .bold))
            result += rows.flatMap { self.lines(of: $0, columns: columns) }
        }
        // The actions that apply to the focused pane are listed before the others.
        let here = Action.here(in: state)
        let first: [Action] = filter.isEmpty ? HelpView.mainActions + HelpView.opposites.values : []
        if filter.isEmpty, state.preferences.host.hasButtons {
            let advice: [String] = TextMetrics.wrap(
                say("help.page.pointer"), columns: columns, glyphs: state.glyphs)
            result += advice.map { StyledLine($0, .menu) }
        }
        if filter.isEmpty {
            add(say("help.page.first"), HelpView.mainActions.map { $0.row }.filter(lists))
        }
        result += legend(columns: columns)
        result += answers(columns: columns)
        // A question of several words gets no key list: its answer already names the keys.
        guard !isQuestion else { return result }
        add(
            say(
                "screen.here",
                "pane" => state.selection.focus.title(side: state.selection.side, l10n)),
            Action.table.filter {
                here.contains($0.action) && !first.contains($0.action) && lists($0)
            })
        for group in ActionRow.Group.allCases {
            add(
                ActionFormatter(l10n).name(group),
                Action.table.filter {
                    $0.group == group && !here.contains($0.action) && !first.contains($0.action)
                        && lists($0)
                })
        }
        let topics: [HelpTopic] = matchingTopics
        guard !topics.isEmpty else { return result }
        result.append(StyledLine(say("help.page.more"), .titleFocus, .bold))
        for topic in topics {
            let command = TextMetrics.pad(":help \(topic.rawValue)", columns: 19)
            var line = StyledLine(" " + command, .hintKey, .bold)
            line.append(HelpTopicFormatter(l10n).summary(topic), .menu)
            result.append(offering(Self.offer(of: topic), line))
        }
        return result
    }

    private var matchingTopics: [HelpTopic] {
        let query = filter.lowercased()
        return HelpTopic.allCases.filter {
            query.isEmpty
                || HelpTopicFormatter(l10n).summary($0).lowercased().containsSubstring(query)
                || $0.rawValue.containsSubstring(query)
        }
    }

    /// Whether the filter is several words. Chinese has no spaces, so there it is a question if no
    /// key and no topic has it.
    private var isQuestion: Bool {
        if filter.containsSubstring(" ") { return true }
        guard l10n.catalog.isChinese, !filter.allSatisfy({ $0.isASCII }) else { return false }
        return matchingTopics.isEmpty && !Action.table.contains(where: { lists($0) })
    }

    /// Explains the symbols that the table and the timeline show now.
    private func legend(columns: Int) -> [StyledLine] {
        guard filter.isEmpty, let layout = state.layout else { return [] }
        let panes = PanesView(state: state, layout: layout)
        let (shown, glyphs) = (panes.symbols, state.glyphs)
        let legend = panes.picture?.legend(of: shown) ?? Legend(symbols: shown, l10n)
        let indent = 8
        let lines = LegendSymbol.allCases.filter(shown.contains).flatMap { symbol in
            let meaning = symbol.meanings(l10n)[0]
            return TextMetrics.wrap(meaning, columns: columns - indent, glyphs: glyphs).enumerated()
                .map { index, text in
                    let sample = index == 0 ? legend.sample(of: symbol, glyphs) : []
                    let rest =
                        indent - 1
                        - TextMetrics.width(sample.map { $0.text }.joined(), glyphs: glyphs)
                    let gap = StyledLine.Span(String(repeating: " ", count: max(1, rest)))
                    return StyledLine(
                        [StyledLine.Span(" ")] + sample + [gap, StyledLine.Span(text, .menu)])
                }
        }
        return [StyledLine(say("rows.sign.title"), .titleFocus, .bold)] + lines
    }

    /// The search results other than keys. If the word has a reference page, that comes last.
    private func answers(columns: Int) -> [StyledLine] {
        var result: [StyledLine] = []
        if let reply, reply.isAnswer || isQuestion {
            result = HelpReplyFormatter(l10n).lines(of: isQuestion ? reply : reply.withoutProgram)
                .flatMap { lines(of: $0, columns: columns) }
        }
        // One or two letters are an unfinished word or a key, so they get no reference page.
        guard filter.count > 2, let page = HelpFormatter(l10n).help(about: filter) else {
            return result
        }
        let paragraphs: [String] = page.split(separator: "\n").map { l10n.typeset(String($0)) }
        result.append(StyledLine(paragraphs[0], .titleFocus, .bold))
        return result
            + paragraphs.dropFirst().flatMap { lines(of: .text($0), columns: columns) }
    }

    private func lines(of line: HelpReplyLine, columns: Int) -> [StyledLine] {
        func wrapped(_ text: String, _ indent: Int, _ style: StyleRole? = nil) -> [StyledLine] {
            let space = String(repeating: " ", count: indent)
            return TextMetrics.wrap(text, columns: columns - indent, glyphs: state.glyphs).map {
                StyledLine(space + $0, style ?? .menu)
            }
        }
        switch line {
        case .title(let text): return [StyledLine(text, .titleFocus, .bold)]
        case .text(let text): return wrapped(text, 1)
        case .pasted(let text): return [StyledLine("  " + text, .hintKey, .bold)]
        case .heading(let text): return wrapped(text, 1, .textDim)
        case .cause(let number, let text): return wrapped("\(number). \(text)", 2)
        case .row(let row):
            guard !row.command.isEmpty else { return wrapped(row.summary, 2) }
            let name = row.line
            guard name.count + row.summary.count + 4 <= columns else {
                return [offering(row.offer, StyledLine("  " + name, .hintKey, .bold))]
                    + wrapped(row.summary, 6)
            }
            var line = StyledLine("  \(name)  ", .hintKey, .bold)
            line.append(row.summary, .menu)
            return [offering(row.offer, line)]
        }
    }

    /// The names of the keys that are bound to an action.
    private func names(of row: ActionRow) -> [String] {
        state.preferences.keyMap.bindings(to: row.action).map { $0.name }
    }

    private static let keysWidth = 15

    /// An action's keys, and its description, wrapped as needed, and dim if it is disabled.
    private func lines(of row: ActionRow, columns: Int) -> [StyledLine] {
        // One row stands for the nine digits, unless the user has bound other keys.
        let isDigit =
            filter.isEmpty && row.action.selectedNode != nil && names(of: row) == row.keyNames
        if isDigit, row.action != .select1 { return [] }
        let isMain = filter.isEmpty && HelpView.mainActions.contains(row.action)
        let reason = isMain ? nil : row.action.disabledReason(in: state)
        let rest = columns - HelpView.keysWidth
        var help = isDigit ? say("help.page.selects") : ActionFormatter(l10n).help(row.action)
        var keyNames = isDigit ? [(1...9).text(state.glyphs)] : names(of: row)
        if isMain, let opposite = HelpView.opposites[row.action] {
            help = say(.member(row.action.rawValue, of: "help.pair"))
            keyNames += names(of: opposite.row)
        }
        if row.action == .tick, state.isOnScript { help = say("help.page.tickInLesson") }
        let texts = TextMetrics.wrap(help, columns: rest, glyphs: state.glyphs).map {
            StyledLine.Span($0, reason == nil ? .menu : .textDim)
        }
        let bound = keyNames.joined(separator: " ")
        let padded = TextMetrics.pad(bound, columns: HelpView.keysWidth - 1)
        let keys = StyledLine.Span(" " + padded, reason == nil ? .hintKey : .textDim, .bold)
        let indent = StyledLine.Span(String(repeating: " ", count: HelpView.keysWidth))
        return texts.enumerated().map { index, text in
            offering(.act(row.action), StyledLine([index == 0 ? keys : indent, text]))
        }
    }

    /// All that a click on a line may do.
    var choices: [HelpReply.Offer] {
        let rows: [HelpReply.Row] = (reply?.parts ?? []).flatMap { part in
            switch part {
            case .explained(_, let rows), .lessons(let rows), .program(let rows),
                .nothing(let rows):
                rows
            }
        }
        return Self.fixedChoices + rows.compactMap { $0.offer }
    }

    private static let fixedChoices: [HelpReply.Offer] =
        Action.allCases.map { .act($0) } + HelpTopic.allCases.map(offer(of:))

    private static func offer(of topic: HelpTopic) -> HelpReply.Offer {
        .run("help \(topic.rawValue)")
    }

    private func offering(_ offer: HelpReply.Offer?, _ line: StyledLine) -> StyledLine {
        guard let offer,
            let index = Self.fixedChoices.firstIndex(of: offer) ?? choices.firstIndex(of: offer)
        else { return line }
        return line.offering(.item(index))
    }

    /// What enter does during a search in the help.
    var offer: HelpReply.Offer? {
        guard !filter.isEmpty else { return nil }
        if let reply, reply.isAnswer || isQuestion {
            return reply.offer
        }
        return Action.table.first { lists($0) }.map { .act($0.action) }
    }

    /// Whether an action matches the search filter, and so appears in the list of keys.
    private func lists(_ row: ActionRow) -> Bool {
        let isForAttached: Bool = [.rebuild, .source, .breakpoint, .editor].contains(row.action)
        if isForAttached, state.source == nil, filter.isEmpty { return false }
        let host: HostAbilities = state.preferences.host
        let isForTerminal: Bool = row.action == .quit || host.refusal(of: row.action, l10n) != nil
        if host.hasButtons, isForTerminal { return false }
        let query = filter.lowercased()
        return query.isEmpty
            || ActionFormatter(l10n).help(row.action).lowercased().containsSubstring(query)
            || ActionFormatter(l10n).hint(row.action).lowercased().containsSubstring(query)
            || names(of: row).contains(filter)
    }
}

import Debugger
import Narrators
import RaftSim
import TerminalUI

/// Formats linear mode's lines so that a screen reader can speak them.
struct LinearFormatter: Localizing {
    let l10n: Localizer

    init(_ l10n: Localizer) { self.l10n = l10n }

    /// The first word of a line, which tells a listener what kind of line it is.
    enum Label {
        case now, last, done, error, choose, selected, why, rule, next
        case caption, question, answer, goal, pane, page, difference, hint, note
    }

    func line(_ label: Label, _ text: String) -> String {
        "\(name(label)): \(punctuated(text))"
    }

    private func name(_ label: Label) -> String {
        switch label {
        case .now: say("linear.now")
        case .last: say("linear.lastEvent")
        case .done: say("linear.done")
        case .error: say("linear.error")
        case .choose: say("linear.choose")
        case .selected: say("linear.selected")
        case .why: say("linear.why")
        case .rule: say("linear.rule")
        case .next: say("linear.next")
        case .caption: say("linear.caption")
        case .question: say("linear.question")
        case .answer: say("linear.answer")
        case .goal: say("linear.goal")
        case .pane: say("linear.pane")
        case .page: say("linear.page")
        case .difference: say("linear.difference")
        case .hint: say("linear.hint")
        case .note: say("linear.note")
        }
    }

    /// Adds a period unless the text already ends in punctuation.
    func punctuated(_ text: String) -> String {
        guard let last = text.last, !".!?:…".contains(last) else { return text }
        return text + "."
    }

    /// A row of a table as `header: value` sentences; empty values are left out.
    func fields(_ fields: [(header: String, value: String)]) -> String {
        fields.filter { !$0.value.isEmpty }.map { "\($0.header): \(punctuated($0.value))" }
            .joined(separator: " ")
    }

    /// Replaces symbols with words, so that the text can be read aloud.
    func speakable(_ text: String) -> String {
        if text.utf8.allSatisfy({ $0 < 0x80 }) { return text }
        var result = text
        for (symbol, word) in symbolWords { result = result.replacing(symbol, with: word) }
        return result
    }

    private var symbolWords: [(String, String)] {
        [
            (" → ", " " + say("linear.to") + " "), ("→", " " + say("linear.to") + " "),
            ("–", " " + say("linear.to") + " "), ("§", say("linear.section") + " "),
            ("≤", say("linear.atMost")),
            ("≥", say("linear.atLeast")), ("…", "..."), ("·", ","), ("✓", say("linear.yes")),
            ("✗", say("linear.no")),
        ]
    }

    /// `1.043 s`.
    func time(_ time: VirtualTime) -> String { "\(l10n.time(time).dropLast()) s" }

    /// `12.3 ms`.
    func duration(_ span: Duration) -> String {
        say("linear.ms", ["dropLast": l10n.milliseconds(span).dropLast(2)])
    }

    /// A rule and its source, as they are read aloud.
    func rule(_ rule: Rule) -> String {
        line(.rule, "\(punctuated(RuleFormatter(l10n).statement(rule))) \(source(rule))")
    }

    private func source(_ rule: Rule) -> String {
        let source = RuleFormatter(l10n).source(rule)
        if source.hasPrefix("§") { return say("linear.raft", ["dropFirst": source.dropFirst()]) }
        if source.hasPrefix("D §") {
            return say("linear.raftDissertation", ["value": source.dropFirst(3)])
        }
        return source
    }

    // MARK: The program

    func notice(_ notice: Notice) -> String {
        // A parse error begins with its column and a colon.
        let digits = notice.text.prefix { $0.isWholeNumber }
        let hasColumn = !digits.isEmpty && notice.text.dropFirst(digits.count).hasPrefix(": ")
        return line(
            notice.isError ? .error : .done,
            hasColumn ? say("linear.column", ["text": notice.text]) : notice.text)
    }

    func page(_ page: TextPage) -> [String] {
        [line(.page, page.title)] + page.lines.filter { !$0.trimmed.isEmpty }.map(\.trimmed)
    }

    func layoutChange(_ arrangement: Arrangement) -> String {
        let layout = arrangement == .rows ? "auto" : arrangement.rawValue
        return line(.done, say("linear.onAScreenThe", ["layout": layout]))
    }

    func omittedEvents(_ count: Int) -> String {
        line(.note, say("linear.earlierEventsAreLeft", count: count))
    }

    // MARK: Invalid input

    func unknownLine(_ text: String, nearest: String?) -> String {
        if Int(text) != nil {
            return line(.error, say("linear.noMenuIsOpen", ["text": text]))
        }
        let advice =
            nearest.map { say("linear.didYouMean", ["value": $0]) } ?? say("linear.menuListsWhatIs")
        return line(
            .error,
            say("linear.isNotKnownHere", ["text": l10n.withDisplayNames(text), "advice": advice]))
    }

    func wrongUse(of query: PromptQuery, _ text: String) -> String {
        line(.error, say("linear.expected", ["text": text, "usage": query.usage]))
    }

    func noSuchChoice(_ number: Int, of count: Int) -> String {
        line(.error, say("linear.theMenuHasNo", count: count, ["number": number]))
    }

    func noChange(_ text: String) -> String {
        line(
            .done,
            text.isEmpty
                ? say("linear.thisChangesNothingHere")
                : say("linear.changesNothingHere", ["text": text]))
    }

    func noSuchNodes(_ text: String, count: Int) -> String {
        line(.error, say("linear.namesNoNodesExpected", count: count, ["text": text]))
    }

    func mark(_ mark: Mark) -> String {
        say("linear.step2", ["name": mark.name, "step": mark.step])
    }

    func menuTitle(_ group: ActionRow.Group) -> String { "\(ActionFormatter(l10n).name(group)):" }

    func menuItem(_ row: ActionRow, reason: String?) -> String {
        let keys = LinearHelp(l10n).keys(of: row)
        let help =
            row.action.selectedNode == nil ? " \(ActionFormatter(l10n).help(row.action))" : ""
        let state = reason.map(notNow) ?? help
        return say("linear.key", ["action": row.action.linearName, "keys": keys, "state": state])
    }

    func menuItem(_ item: MenuItem) -> String {
        punctuated(item.title) + (item.disabledReason.map(notNow) ?? "")
    }

    private func notNow(_ reason: String) -> String {
        " " + say("linear.notNow", ["value": punctuated(reason)])
    }

    func choicePrompt(_ count: Int) -> String {
        line(.choose, say("linear.aNumberFromTo", count: count))
    }

    func timer(_ timer: TimerReading) -> String {
        timer.kind == .heartbeat
            ? say("linear.toItsNextHeartbeat", ["left": duration(timer.left)])
            : say("linear.toItsElectionTimeout", ["left": duration(timer.left)])
    }

    /// A page about one message: every field, with its value and its meaning.
    func inspection(_ page: MessageInspection) -> [String] {
        [page.title + "."]
            + page.rows.map { row in
                row.name.isEmpty ? row.text : "\(row.name): \(row.value). \(row.text)"
            }
    }

    /// `Step 5, 0.203 s. n4 votes for n3 in term 1: both logs are empty. Raft 5.4.1.`
    func row(_ row: EventRow, _ viewModel: EventRowViewModel) -> String {
        say(
            "linear.step3",
            ["step": row.step, "time": time(row.time), "reading": sentence(viewModel)])
    }

    /// The same for one event.
    func event(_ event: Event) -> String {
        var rule: Rule?
        if case .fact(let fact) = event.kind { rule = fact.rule }
        let text = sentence(EventNarrator(l10n).sentence(event), citing: rule)
        return say("linear.step3", ["step": event.step, "time": time(event.time), "reading": text])
    }

    /// A row's sentence, followed by the source of its rule.
    func sentence(_ viewModel: EventRowViewModel) -> String {
        sentence(viewModel.sentence, citing: viewModel.rule)
    }

    private func sentence(_ text: String, citing rule: Rule?) -> String {
        punctuated(text).capitalizedFirst + (rule.map { " \(punctuated(source($0)))" } ?? "")
    }

    var newestRow: String { line(.selected, say("linear.theNewestEventAgain")) }

    func caption(_ piece: CaptionView.Piece, _ glyphs: Glyphs) -> String {
        switch piece.kind {
        case .title, .narration, .aside: return line(.caption, piece.text)
        case .question: return line(.question, piece.text)
        case .answer:
            let arrow = "\(glyphs.arrow) "
            let text =
                piece.text.hasPrefix(arrow) ? piece.text.dropFirst(arrow.count) : piece.text[...]
            return line(.answer, String(text))
        }
    }
}

import Controls
import Debugger
import Localization
import Narrators
import RaftSim
import SideViews
import TerminalUI
import UIState

/// The lines about events, menus and input.
extension LinearFormatter {
    // MARK: The program

    func notice(_ notice: Notice) -> String {
        line(notice.isError ? .error : .done, notice.text)
    }

    func page(_ page: TextPage) -> [String] {
        [line(.page, page.title)] + page.lines.filter { !$0.trimmed.isEmpty }.map { $0.trimmed }
    }

    func layoutChange(_ arrangement: Arrangement) -> String {
        let layout = arrangement == .rows ? "auto" : arrangement.rawValue
        return line(.done, say("linear.onAScreenThe", "layout" => layout))
    }

    func omittedEvents(_ count: Int) -> String {
        line(.note, say("linear.earlierEventsAreLeft", count: count))
    }

    // MARK: Invalid input

    func unknownLine(_ text: String, nearest: String?) -> String {
        if Int(text) != nil {
            return say("linear.noMenuIsOpen", "text" => text)
        }
        let advice =
            nearest.map { say("linear.didYouMean", "value" => $0) } ?? say("linear.menuListsWhatIs")
        return say("linear.isNotKnownHere", "text" => text, "advice" => advice)
    }

    func wrongUse(of query: LinearQuery, _ text: String) -> String {
        say("linear.expected", "text" => text, "usage" => query.usage)
    }

    func noSuchChoice(_ number: Int, of count: Int) -> String {
        say("linear.theMenuHasNo", count: count, "number" => number)
    }

    func noChange(_ text: String) -> String {
        line(
            .done,
            text.isEmpty
                ? say("linear.thisChangesNothingHere")
                : say("linear.changesNothingHere", "text" => text))
    }

    func noSuchNodes(_ text: String, count: Int) -> String {
        say("linear.namesNoNodesExpected", count: count, "text" => text)
    }

    func mark(_ mark: Mark) -> String {
        say("linear.step2", "name" => mark.name, "step" => mark.step)
    }

    func menuTitle(_ group: ActionRow.Group) -> String { "\(ActionFormatter(l10n).name(group)):" }

    func menuItem(_ row: ActionRow, reason: String?) -> String {
        let keys = LinearHelp(l10n).keys(of: row)
        let help =
            row.action.selectedNode == nil ? " \(ActionFormatter(l10n).help(row.action))" : ""
        let state = reason.map(notNow) ?? help
        return say(
            "linear.key", "action" => row.action.linearName, "keys" => keys, "state" => state)
    }

    func menuItem(_ item: MenuItem) -> String {
        punctuated(item.title) + (item.disabledReason.map(notNow) ?? "")
    }

    private func notNow(_ reason: String) -> String {
        " " + say("linear.notNow", "value" => punctuated(reason))
    }

    func choicePrompt(_ count: Int) -> String {
        line(.choose, say("linear.aNumberFromTo", count: count))
    }

    /// `Step 5, 0.203 s. n4 votes for n3 in term 1: both logs are empty. Raft 5.4.1.`
    func row(_ row: EventRow, _ viewModel: EventRowViewModel) -> String {
        say(
            "linear.step3",
            "step" => row.step, "time" => time(row.time), "reading" => sentence(viewModel))
    }

    /// The same for one event.
    func event(_ event: Event) -> String {
        var rule: Rule?
        if case .fact(let fact) = event.kind { rule = fact.rule }
        let text = sentence(EventNarrator(l10n).sentence(event), citing: rule)
        return say(
            "linear.step3", "step" => event.step, "time" => time(event.time), "reading" => text)
    }

    /// A row's sentence, followed by the source of its rule.
    func sentence(_ viewModel: EventRowViewModel) -> String {
        sentence(viewModel.sentence, citing: viewModel.rule)
    }

    private func sentence(_ text: String, citing rule: Rule?) -> String {
        l10n.capitalized(punctuated(text)) + (rule.map { " \(punctuated(source($0)))" } ?? "")
    }

    var newestRow: String { line(.selected, say("linear.theNewestEventAgain")) }

    func caption(_ piece: CaptionPiece, _ glyphs: Glyphs) -> String {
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

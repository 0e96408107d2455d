import Localization
import Narrators
import RaftSim

/// Formats linear mode's lines so that a screen reader can speak them.
package struct LinearFormatter: Localizing {
    package let l10n: Localizer

    package init(_ l10n: Localizer) { self.l10n = l10n }

    /// The first word of a line, which tells a listener what kind of line it is.
    package enum Label {
        case now, last, done, error, choose, selected, why, rule, next
        case caption, question, answer, goal, pane, page, difference, hint, note
    }

    package func line(_ label: Label, _ text: String) -> String {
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
    package func punctuated(_ text: String) -> String {
        guard let last = text.last, !".!?:…。！？：".contains(last) else { return text }
        return text + "."
    }

    /// A row of a table as `header: value` sentences; empty values are left out.
    package func fields(_ fields: [(header: String, value: String)]) -> String {
        fields.filter { !$0.value.isEmpty }.map { "\($0.header): \(punctuated($0.value))" }
            .joined(separator: " ")
    }

    /// Replaces symbols with words, so that the text can be read aloud.
    package func speakable(_ text: String) -> String {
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
    package func time(_ time: VirtualTime) -> String { "\(l10n.time(time).dropLast()) s" }

    /// `12.3 ms`.
    package func duration(_ span: Duration) -> String {
        say("linear.ms", "dropLast" => l10n.milliseconds(span).dropLast(2))
    }
}

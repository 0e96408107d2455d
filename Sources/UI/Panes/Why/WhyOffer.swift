import Narrators
import TerminalUI
import UIState

/// A key or a command that the Why pane suggests, and that a click performs.
struct WhyOffer {
    let key: String
    let act: String
    private let click: Click?

    init(_ action: Action, _ act: String, _ l10n: Localizer) {
        key = l10n.key(action)
        self.act = act
        click = l10n.keyMap.click(for: action)
    }

    /// - Parameter line: a command, with its colon.
    init(line: String, _ act: String) {
        key = line
        self.act = act
        click = .keys([.paste(String(line.dropFirst())), .enter])
    }

    /// Wraps a list of offers, so that each stays in one piece.
    static func lines(
        of offers: [WhyOffer], after start: String, columns: Int, _ glyphs: Glyphs,
        _ l10n: Localizer
    ) -> [StyledLine] {
        var lines: [StyledLine] = [StyledLine(start + " ", .hint)]
        for (index, offer) in offers.enumerated() {
            let separator: String = index + 1 < offers.count ? l10n.say("list.comma") : ""
            var piece = StyledLine()
            piece.append(offer.key, .hintKey, .bold, click: offer.click)
            piece.append(" " + offer.act, .hint, click: offer.click)
            let used: Int = lines[lines.count - 1].width(glyphs)
            if used + piece.width(glyphs) + 1 > columns { lines.append(StyledLine()) }
            piece.append(separator, .hint)
            lines[lines.count - 1].spans += piece.spans
        }
        return lines
    }
}

/// The screen's symbols in two forms: Unicode, and plain ASCII for terminals without it.
///
/// None is wider than one column; none is an emoji. Wherever the meaning matters, a letter stands
/// next to the symbol, so nothing is lost in ASCII, where most shapes are blanks.
package enum Glyphs: Hashable, Sendable {
    case unicode, ascii
    /// ASCII symbols with East Asian text, for terminals that draw ambiguous-width characters,
    /// such as box lines, two columns wide.
    case cjk

    /// The cases whose symbols differ.
    package static let symbolSets: [Glyphs] = [.unicode, .ascii]

    package var leader: Character { pick("★", " ") }
    package var candidate: Character { pick("◆", " ") }
    package var follower: Character { pick("●", " ") }
    package var down: Character { pick("✗", " ") }
    package var paused: Character { pick("‖", "=") }
    package var missing: Character { pick("·", ".") }
    package var now: Character { pick("►", ">") }
    /// Marks the next event, the one after `now`.
    package var next: Character { pick("▷", "-") }
    package var mark: Character { pick("◆", "*") }
    package var focus: Character { pick("▸", "*") }
    package var ellipsis: Character { pick("…", "~") }
    package var check: Character { pick("✓", "+") }
    package var cross: Character { pick("✗", "x") }
    package var times: Character { pick("×", "x") }

    package var barFull: Character { pick("█", "#") }
    package var barRest: Character { pick("░", ".") }
    /// In a log, the sides of the compacted range.
    package var compacted: Character { pick("░", "/") }
    /// Under a log: the leader's matchIndex and nextIndex for it.
    package var matchIndex: Character { pick("▲", "*") }
    package var nextIndex: Character { pick("↑", "^") }
    package var upperHalf: Character { pick("▀", "-") }
    package var lowerHalf: Character { pick("▄", " ") }
    package var dot: Character { pick("•", "*") }
    /// In the timeline: a candidate, a tick of the time axis, and the present.
    package var campaign: Character { pick("▒", "?") }
    package var tick: Character { pick("┬", "+") }
    package var nowMarker: Character { pick("▼", "v") }
    package var heavyLine: Character { pick("━", "=") }
    /// A wire that nothing can pass, along a row and down a column.
    package var dashedLine: Character { pick("╌", ".") }
    package var dashedLane: Character { pick("╎", ":") }
    package var arrowUp: Character { pick("▲", "^") }
    package var arrowDown: Character { pick("▼", "v") }
    /// The wall between the sides of a partition.
    package var band: Character { pick("━", "/") }
    /// Where three lines merge into the middle one.
    package var mergeJoints: [Character] { pick(["┐", "┼", "┘"], ["+", "+", "+"]) }
    /// A chunk of a snapshot that has arrived, and one that has not.
    package var boxFull: Character { pick("■", "#") }
    package var boxEmpty: Character { pick("□", "_") }
    /// In a tally: a voter that is counted, and one that is not.
    package var voteCounted: Character { pick("●", "#") }
    package var voteMissing: Character { pick("○", "o") }
    /// Marks a link that no message can cross.
    package var wall: Character { pick("×", "X") }
    /// The corners of a mark that points down at a cell, and of one that points up.
    package var upperCorner: Character { pick("╭", ",") }
    package var lowerCorners: [String] { pick(["╰", "╯"], ["'", "'"]) }
    /// The last column of a filled cell, which leaves a thin line before the next cell.
    package var hairline: Character { pick("▉", " ") }
    /// The dash in a range of numbers.
    package var dash: Character { pick("–", "-") }
    /// The brackets around a bar. Unicode needs none, because the cells show where the bar ends.
    package var barOpen: String { pick("", "[") }
    package var barClose: String { pick("", "]") }

    package var wire: Character { pick("─", "-") }
    package var arrowRight: Character { pick("►", ">") }
    package var arrowLeft: Character { pick("◄", "<") }
    package var lostWire: Character { pick("┄", ".") }
    package var lostEnd: Character { pick("✗", "?") }
    package var arrow: Character { pick("→", ">") }
    package var lane: Character { pick("│", "|") }
    package var laneCrossed: Character { pick("┼", "+") }

    /// Shows a line break inside the text that is being typed.
    package var lineEnd: Character { pick("↵", "/") }

    /// The arrows before the number of rows that do not fit.
    package var moreAbove: Character { pick("↑", "^") }
    package var moreBelow: Character { pick("↓", "v") }

    /// The bar before each caption line.
    package var captionBar: Character { pick("▌", "|") }
    package var horizontal: Character { pick("─", "-") }
    package var horizontalFocus: Character { pick("━", "=") }

    private func pick<Symbol>(_ unicode: Symbol, _ ascii: Symbol) -> Symbol {
        self == .unicode ? unicode : ascii
    }
}

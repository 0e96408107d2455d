import Localization
import Narrators
import RaftSim
import Scenes
import TerminalUI

/// The columns of the nodes' cards. They depend on the table's size and on the widths of names and
/// numbers, so they shift only when an index or a term gets a third digit, or a further one.
///
///     narrow                    wide                               one line
///     n3 candidate    c7 a7     n3 candidate 151 ms   commit 7     n3 candidate t2 c7 a7
///     t2 · voted n3  151 ms     term 2 · voted n3    applied 7
struct CardColumns {
    enum Form { case namesOnly, narrow, wide }

    let form: Form
    let nameWidth: Int
    private(set) var columns: Range<Int>
    /// In a lecture hall, the columns at the card's left end that have its name in block letters.
    private(set) var blockName: (columns: Range<Int>, scale: BigText.Scale)?
    /// Whether `commit` and `applied` are spelled out, and need no heading.
    let spellsIndexes: Bool
    /// The digits that each index has room for; 0 if a lesson never shows them.
    let digits: Int
    private let termDigits: Int
    /// On a card of one line, the room for the role.
    private(set) var roleWidth = 0
    /// Whether a card of one line has its vote, its timer and its indexes in place of its base.
    private(set) var hasValuesInBase = false

    /// The columns for text, between the margins.
    var text: Range<Int> {
        let start: Int = (blockName?.columns.upperBound ?? columns.lowerBound) + 1
        return start..<max(start, columns.upperBound - 1)
    }

    /// That of a narrow card with two lines, and with short names and indexes.
    static let usualWidth = 23
    /// The role, the term and the vote.
    static let mostTextLines = 3
    private static let longestBlockName = "n10".count
    private static let longestRole = "stale LEADER".count
    static let usualRole = "candidate".count

    init(_ scene: Scene, _ form: Form, from x: Int, tableWidth: Int, _ metrics: NodeTableMetrics) {
        self.form = form
        let names: Int = scene.nodes.map { TextMetrics.width(scene.l10n.name($0.id)) }.max() ?? 2
        nameWidth = min(max(2, names), max(3, tableWidth / 8))
        // Attached code can report indexes beyond its log.
        let highest: LogIndex = scene.nodes.reduce(scene.lastIndex) {
            max($0, $1.status.commit ?? 0, $1.status.applied ?? 0)
        }
        let leastDigits: Int = tableWidth < 60 ? 1 : 2
        digits = scene.reservation.hasIndices ? max(leastDigits, String(highest).count) : 0
        let newestTerm: Term = scene.nodes.compactMap { $0.status.term }.max() ?? 0
        termDigits = max(2, String(newestTerm).count)
        spellsIndexes = form == .wide && metrics.textLines > 1
        columns = x..<x + nameWidth + 2
        guard form != .namesOnly else { return }

        let textWidth: Int
        if metrics.textLines == 1 {
            roleWidth = form == .wide ? Self.longestRole : Self.usualRole
            // A page needs the width for its logs.
            let hasValues: Bool =
                scene.reservation.hasVotes || scene.reservation.hasTimers
                || scene.isFocused && form == .narrow && digits > 0
            hasValuesInBase = hasValues && metrics.lines > 1
            textWidth = widthOfOneLine(in: scene)
        } else {
            if metrics.hasBlockLetters { placeBlockName(in: scene, textLines: metrics.textLines) }
            textWidth = widthOfSeveralLines(in: scene)
        }
        columns = x..<(blockName?.columns.upperBound ?? x) + textWidth + 2
    }

    /// `t12`.
    var shortTerm: Int { "t".count + termDigits }

    /// `c12 a12` after a blank.
    var compactIndexes: Int { digits == 0 ? 0 : " c a".count + 2 * digits }

    /// `voted n3` after a blank.
    func voteWidth(_ l10n: Localizer) -> Int {
        1 + TextMetrics.width(l10n.say("grid.voted", "node" => "")) + nameWidth
    }

    /// The digits of a timer after a blank.
    static func timerWidth(_ l10n: Localizer) -> Int {
        l10n.wording == .tinykv ? " 12 ticks".count : " 250 ms".count
    }

    private func widthOfOneLine(in scene: Scene) -> Int {
        let line: Int = nameWidth + 1 + roleWidth + 1 + shortTerm
        let vote: Int = scene.reservation.hasVotes ? voteWidth(scene.l10n) : 0
        let timer: Int = scene.reservation.hasTimers ? Self.timerWidth(scene.l10n) : 0
        let values: Int = vote + timer + compactIndexes
        return hasValuesInBase ? max(line, values - 1) : line + values
    }

    private func widthOfSeveralLines(in scene: Scene) -> Int {
        let l10n: Localizer = scene.l10n
        let hasVote: Bool = !scene.isFocused || scene.reservation.hasVotes
        let hasTimer: Bool = !scene.isFocused || scene.reservation.hasTimers
        let vote: Int = hasVote ? voteWidth(l10n) : 0
        let timer: Int = hasTimer ? Self.timerWidth(l10n) : 0
        guard spellsIndexes || digits == 0 else {
            let first: Int = nameWidth + 1 + Self.usualRole + compactIndexes
            return max(Self.usualWidth - 2, first, shortTerm + vote + timer)
        }
        let names: (commit: String, applied: String) = l10n.indexNames
        func width(ofIndex name: String) -> Int {
            digits == 0 ? 0 : TextMetrics.width(name) + digits + 2
        }
        let role: Int = max(Self.longestRole, Self.usualRole + timer)
        let dot: Int = hasVote ? " ·".count : 0
        return max(
            nameWidth + 1 + role + width(ofIndex: names.commit),
            "term ".count + termDigits + dot + vote + width(ofIndex: names.applied))
    }

    private mutating func placeBlockName(in scene: Scene, textLines: Int) {
        let names: [String] = scene.nodes.map { scene.l10n.name($0.id) }
        // Large letters fill their last row, and would touch the timer.
        let scale: BigText.Scale = textLines > BigText.Scale.double.height ? .double : .single
        guard scale.height <= textLines,
            names.allSatisfy({ $0.count <= Self.longestBlockName }),
            names.allSatisfy({ BigText.canShow($0, scene.glyphs) })
        else { return }
        let width: Int = names.map { BigText.width($0, scale) }.max() ?? 0
        blockName = (columns.lowerBound + 1..<columns.lowerBound + 1 + width, scale)
    }
}

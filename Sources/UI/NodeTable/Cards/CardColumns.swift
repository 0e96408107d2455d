import Narrators
import RaftSim
import Scenes
import TerminalUI

/// Where the values on the nodes' cards are. This depends on the table's size and on the widths of
/// names and indexes, not on the cluster's state, so nothing shifts while it runs.
///
/// A card has the role's color. To its right, a gray panel holds what the card has no room for.
struct CardColumns {
    /// The place of a value.
    struct Slot {
        let columns: Range<Int>
        /// Counted from the first line of text.
        var line = 0
    }

    enum Extent {
        case namesOnly
        /// The indexes are abbreviated, and only a page that is about votes has those.
        case compact
        case full
    }

    let nameWidth: Int
    /// In a lecture hall, the columns at the card's left end that have its name in block letters.
    private(set) var blockName: (columns: Range<Int>, scale: BigText.Scale)?
    private(set) var card: Range<Int>
    private(set) var panel: Range<Int>
    private(set) var term: Slot?
    private(set) var vote: Slot?
    /// For what is left of the timer, in digits. The role's word may need some of these columns.
    private(set) var timer: Slot?
    /// For `c4 a4`.
    private(set) var compactIndexes: Slot?
    /// For the two numbers, each below its heading.
    private(set) var commit: Slot?
    private(set) var applied: Slot?
    private(set) var data: Slot?
    /// Whether a card of one line has values below it in place of its base.
    private(set) var hasValuesInBase = false

    /// The column before a card's text.
    var textStart: Int { blockName?.columns.upperBound ?? card.lowerBound }
    /// The column at which the logs start.
    var end: Int { panel.upperBound + 1 }

    /// From this width on, a table has a wider margin, and room for the full panel.
    static let wideTable = 100
    /// In a narrower table, the full panel would leave long logs less room than 80 columns do.
    static let tableWithLastingPanel = 110
    /// The role, the term and the vote.
    static let mostTextLines = 3
    private static let longestBlockName = "n10".count
    private static let longestRole = "stale LEADER".count
    private static let usualRole = "candidate".count
    private static let longestTerm = "term 12".count
    private static let leastData = "data: x=1 y=10".count

    init(_ scene: Scene, _ extent: Extent, tableWidth: Int, _ metrics: NodeTableMetrics) {
        let names: Int = scene.nodes.map { TextMetrics.width(scene.l10n.name($0.id)) }.max() ?? 2
        nameWidth = min(max(2, names), max(3, tableWidth / 8))
        let x: Int = tableWidth < Self.wideTable ? 1 : 2
        card = x..<x + nameWidth + 2
        panel = card.upperBound..<card.upperBound
        guard extent != .namesOnly else { return }
        let needs = Needs(scene, extent, nameWidth: nameWidth, tableWidth: tableWidth)
        if metrics.textLines == 1 {
            // A lesson with few entries can spare the room for the longest role.
            let hasShortLogs: Bool = (1...LessonAxisPlanner.shortLog).contains(
                scene.reservation.lastIndex)
            placeInOneLine(
                needs, isWide: tableWidth >= Self.wideTable || hasShortLogs,
                hasBase: metrics.lines > 1)
        } else {
            if metrics.hasBlockLetters { placeBlockName(in: scene, textLines: metrics.textLines) }
            placeInSeveralLines(needs, textLines: min(metrics.textLines, Self.mostTextLines))
        }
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
        blockName = (card.lowerBound + 1..<card.lowerBound + 1 + width, scale)
    }

    /// The width of each optional value; 0 if there is to be no room for it.
    private struct Needs {
        let isFull: Bool
        let vote: Int
        let timer: Int
        let digits: Int
        let commitHeading: Int
        let appliedHeading: Int
        let isPage: Bool

        var hasData: Bool { isFull && !isPage }
        var compactIndexes: Int { digits == 0 ? 0 : "c a".count + 2 * digits }

        init(_ scene: Scene, _ extent: Extent, nameWidth: Int, tableWidth: Int) {
            let (l10n, reservation) = (scene.l10n, scene.reservation)
            isFull = extent == .full
            let isFreePlay: Bool = !scene.isFocused
            let hasVote: Bool = reservation.hasVotes || isFull && isFreePlay
            vote = hasVote ? TextMetrics.width(l10n.say("grid.voted", ["node": ""])) + nameWidth : 0
            let hasTimer: Bool =
                reservation.hasTimers || isFreePlay && tableWidth >= CardColumns.wideTable
            timer = !hasTimer ? 0 : l10n.wording == .tinykv ? "12 ticks".count : "250 ms".count
            let leastDigits: Int = tableWidth < 60 ? 1 : 2
            // Attached code can report indexes beyond its log.
            let highest: LogIndex = scene.nodes.reduce(scene.lastIndex) {
                max($0, $1.status.commit ?? 0, $1.status.applied ?? 0)
            }
            digits = reservation.hasIndices ? max(leastDigits, String(highest).count) : 0
            let headings: (commit: String, applied: String) = l10n.indexHeadings
            commitHeading = max(digits + 1, TextMetrics.width(headings.commit))
            appliedHeading = max(digits + 1, TextMetrics.width(headings.applied))
            isPage = scene.isFocused
        }
    }

    private mutating func placeInSeveralLines(_ needs: Needs, textLines: Int) {
        let x: Int = textStart
        let isVoteBesideTerm: Bool = needs.vote > 0 && textLines == 2
        let roleRoom: Int = max(Self.longestRole + 1, Self.usualRole + 1 + needs.timer)
        let firstLine: Int = nameWidth + 1 + roleRoom
        let secondLine: Int =
            Self.longestTerm + (isVoteBesideTerm ? 1 + needs.vote : 0)
            + (needs.isFull || needs.digits == 0 ? 0 : 1 + needs.compactIndexes)
        card = card.lowerBound..<x + max(firstLine, secondLine) + 2
        panel = card.upperBound..<card.upperBound
        let right: Int = card.upperBound - 1
        term = Slot(columns: x + 1..<x + 1 + Self.longestTerm, line: 1)
        if needs.timer > 0 { timer = Slot(columns: right - needs.timer..<right) }
        if needs.vote > 0 {
            let start: Int = x + 1 + (isVoteBesideTerm ? Self.longestTerm + 1 : 0)
            vote = Slot(columns: start..<start + needs.vote, line: textLines - 1)
        }
        guard needs.digits > 0 else { return }
        guard needs.isFull else {
            compactIndexes = Slot(columns: right - needs.compactIndexes..<right, line: 1)
            return
        }
        commit = extendPanel(by: needs.commitHeading)
        applied = extendPanel(by: needs.appliedHeading, gap: 2)
        panel = panel.lowerBound..<panel.upperBound + 1
        if needs.hasData { data = Slot(columns: panel.dropFirst().dropLast(), line: 1) }
    }

    private mutating func placeInOneLine(_ needs: Needs, isWide: Bool, hasBase: Bool) {
        let x: Int = card.lowerBound
        let termWidth: Int = "t12".count
        let role: Int = isWide ? Self.longestRole : Self.usualRole
        card = x..<x + nameWidth + role + termWidth + 4
        panel = card.upperBound..<card.upperBound
        term = Slot(columns: card.dropLast().suffix(termWidth + 1))
        // A page needs the width for its logs, so its values take the place of the card's base.
        var below: Range<Int> = card.dropFirst().prefix(needs.isPage && hasBase ? card.count : 0)
        func slot(of width: Int) -> Slot? {
            guard width > 0 else { return nil }
            guard below.count >= width else { return extendPanel(by: width) }
            defer { below = below.dropFirst(width + 1) }
            return Slot(columns: below.prefix(width), line: 1)
        }
        vote = slot(of: needs.vote)
        timer = slot(of: needs.isPage ? needs.timer : 0)
        compactIndexes = slot(of: needs.compactIndexes)
        data = slot(of: needs.hasData ? Self.leastData : 0)
        hasValuesInBase = [vote, timer, compactIndexes].contains { $0?.line == 1 }
        if !panel.isEmpty { panel = panel.lowerBound..<panel.upperBound + 1 }
    }

    private mutating func extendPanel(by width: Int, gap: Int = 1) -> Slot {
        panel = panel.lowerBound..<panel.upperBound + gap + width
        return Slot(columns: panel.suffix(width))
    }
}

extension Localizer {
    /// The names of the commit and applied index. TinyKV's are fields, and are never translated.
    var indexHeadings: (commit: String, applied: String) {
        wording == .tinykv ? ("committed", "applied") : (say("card.commit"), say("card.applied"))
    }
}

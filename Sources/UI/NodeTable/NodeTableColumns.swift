import Narrators
import RaftSim
import Scenes
import TerminalUI

/// Where the values to the left of the grid are. This depends on the table's size and on the widths
/// of names and indices, not on the cluster's state, so nothing shifts while it runs.
struct NodeTableColumns {
    /// A value that has its own slot.
    enum Field: Hashable {
        case term, vote, timer, commit, applied, matchIndex, nextIndex

        /// The field that a scene must have for this slot to be drawn.
        var inScene: NodeField {
            switch self {
            case .term: .term
            case .vote: .vote
            case .timer: .timer
            case .commit: .commit
            case .applied: .applied
            case .matchIndex, .nextIndex: .onLeaders
            }
        }
    }

    struct Slot {
        let field: Field
        let x: Int
        let width: Int
        /// The line within the node's band.
        var line = 0
        var end: Int { x + width }
    }

    private(set) var slots: [Slot] = []
    /// The column at which the names start.
    static let name = 2
    let nameWidth: Int
    /// The column after the name and role.
    private(set) var roleEnd: Int
    /// The column at which the grid starts.
    private(set) var grid: Int
    /// Whether the values have labels beside them. If not, they have titles above them.
    let hasLabels: Bool

    /// - Parameters:
    ///   - names: the width of the longest name.
    ///   - digits: the number of digits in the highest index.
    ///   - lines: the lines of a node's band; 0 for names only.
    ///   - hasIndices: false if the grid may take the room of the commit and applied indices.
    ///   - hasVotesAndTimers: the same for those columns, in a band of one line.
    ///   - isPage: whether it is for a focused page, which spells out its labels.
    init(
        width: Int, names: Int, digits: Int, lines: Int, hasIndices: Bool = true,
        hasVotesAndTimers: Bool = true, isPage: Bool = false, wording: Wording = .paper
    ) {
        nameWidth = min(max(2, names), max(3, width / 8))
        hasLabels = lines > 1
        roleEnd = NodeTableColumns.name + nameWidth + 1
        grid = roleEnd + 1
        let digits = max(width < 100 ? 2 : 3, digits)
        if lines > 1 { placeLabeled(width, digits, lines, isPage: isPage, wording) }
        if lines == 1 { placeInOneLine(width, digits, hasVotesAndTimers: hasVotesAndTimers) }
        if !hasIndices, let commit = slots.first(where: { $0.field == .commit }) { grid = commit.x }
    }

    private mutating func placeLabeled(
        _ width: Int, _ digits: Int, _ lines: Int, isPage: Bool, _ wording: Wording
    ) {
        let spellsTerm = width >= 100 || isPage
        let block = nameWidth + (width >= 160 ? 31 : spellsTerm ? 24 : width < 80 ? 16 : 19)
        let (term, vote) = (spellsTerm ? 8 : 4, nameWidth + 6)
        let label: Int = wording == .tinykv ? "committed ".count : "applied ".count
        let numbers = (width < 80 ? 4 : isPage ? 12 : label) + digits
        roleEnd = block - term
        slots = [
            Slot(field: .term, x: roleEnd, width: term),
            Slot(
                field: .timer, x: NodeTableColumns.name,
                width: block - vote - (width < 100 ? 4 : 3), line: 1),
            Slot(field: .vote, x: block - vote - (width < 100 ? 1 : 0), width: vote, line: 1),
            Slot(field: .commit, x: block + (width < 100 ? 1 : 2), width: numbers),
            Slot(field: .applied, x: block + (width < 100 ? 1 : 2), width: numbers, line: 1),
        ]
        var end = slots[3].end
        if lines > 2 {
            slots += [
                Slot(field: .matchIndex, x: NodeTableColumns.name, width: 11 + digits, line: 2),
                Slot(field: .nextIndex, x: 15 + digits, width: 10 + digits, line: 2),
            ]
        } else if width >= 120 {
            slots += [
                Slot(field: .matchIndex, x: end + 2, width: 6 + digits),
                Slot(field: .nextIndex, x: end + 2, width: 6 + digits, line: 1),
            ]
            end += 8 + digits
        }
        grid = end + (width < 100 ? 1 : 2)
    }

    private mutating func placeInOneLine(_ width: Int, _ digits: Int, hasVotesAndTimers: Bool) {
        roleEnd += width < 100 ? 9 : 13
        var fields: [(Field, Int)] = [
            (.term, 4), (.vote, max(4, nameWidth)), (.timer, width < 100 ? 5 : 14),
            (.commit, max(digits, width < 100 ? 3 : 6)),
            (.applied, max(digits, width < 100 ? 3 : 7)),
        ]
        if width >= 120 { fields += [(.matchIndex, max(5, digits)), (.nextIndex, max(4, digits))] }
        if !hasVotesAndTimers { fields.removeAll { [.vote, .timer].contains($0.0) } }
        // With long names or indices, the timer and then the vote are dropped, so no digit is cut.
        let room = width - roleEnd - (width < 60 ? -1 : 14)
        for spare in [Field.timer, .vote] where fields.reduce(0, { $0 + $1.1 + 1 }) > room {
            fields.removeAll { $0.0 == spare }
        }
        grid = roleEnd
        for (field, width) in fields {
            slots.append(Slot(field: field, x: grid, width: width))
            grid += width + 1
        }
    }
}

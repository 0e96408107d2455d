import Narrators
import RaftSim
import Scenes
import TerminalUI

/// What some logs have to show, and how wide each part would like to be. Every width includes what
/// separates a column from its neighbors.
package struct LogNeeds {
    /// The widths of a cell with a command that a picture offers.
    package enum CellSize {
        case tight, usual, airy
        /// For a command in block letters.
        case hall

        /// From the best to the worst. A cell gives up its air before it gives up its command.
        var pitches: [Int] {
            switch self {
            case .tight: [LogNeeds.noOpCell, LogNeeds.leastFullCell]
            case .usual: [7] + CellSize.tight.pitches
            case .airy: [11] + CellSize.usual.pitches
            case .hall: [LogNeeds.hallCell] + CellSize.airy.pitches
            }
        }
    }

    /// `t1` after a blank.
    package static let narrowCell = 3
    /// What the sides of a full cell add to its text.
    static let sides = 2
    /// `x=1`, and `noop`, between the sides.
    static let leastFullCell = 5
    package static let noOpCell = 6
    /// `noop` in block letters.
    static let hallCell = 19
    /// The term, and the command in block letters below it.
    package static let hallLines = 1 + BigText.Scale.single.height
    /// A longer command is cut short, so that it doesn't crowd out its neighbors.
    private static let longestCell = 14

    private let scene: Scene
    private let logs: [NodeLog]
    /// Whether a cell has a second line for its command.
    let isTall: Bool
    let cellSize: CellSize
    let interest: Scene.EntriesOfInterest
    /// The runs of indices that some log holds, oldest first.
    let held: [ClosedRange<LogIndex>]
    /// The last index of each log and each compacted range, without repetitions, highest first.
    let logEnds: [LogIndex]
    let compactedEnds: [LogIndex]
    /// The highest index of an entry, a snapshot, or an entry that has just been deleted.
    let lastInUse: LogIndex
    private let hasLongTerms: Bool

    /// The width that a cell with a short command has if there is room.
    package var usualCell: Int { cellSize.pitches[0] }
    var reservation: Reservation { scene.reservation }

    /// A log that a snapshot has just replaced keeps its columns, so that the axis holds still from
    /// the first chunk to the last stage.
    package init(of nodes: [SceneNode], in scene: Scene, isTall: Bool, cellSize: CellSize) {
        var logs: [NodeLog] = nodes.map(\.log)
        var snapshots: [LogIndex] = []
        for attempt in nodes.compactMap(\.snapshotInNews?.attempt) {
            if let index = attempt.position?.index { snapshots.append(index) }
            if let former = attempt.formerState, attempt.hasReplacedLog {
                logs.append(NodeLog(former: former))
            }
        }
        self.scene = scene
        self.logs = logs
        self.isTall = isTall
        self.cellSize = cellSize
        interest = scene.entriesOfInterest
        let deleted: [ClosedRange<LogIndex>] = nodes.compactMap { $0.dropped?.indices }
        held = Self.merged(logs.compactMap(\.knownRange) + deleted)
        logEnds = Set(logs.compactMap(\.knownRange?.upperBound)).sorted(by: >)
        compactedEnds = Set(logs.map(\.compacted)).filter { $0 > 0 }.sorted(by: >)
        lastInUse = (logs.map(\.last) + snapshots + deleted.map(\.upperBound)).max() ?? 0
        hasLongTerms = logs.contains { $0.term(at: $0.last) > 9 }
    }

    /// The least width of a cell with a command. A cell of one line has its term before that.
    package static func leastWidth(isTall: Bool) -> Int {
        leastFullCell + (isTall ? 0 : "t1 ".count)
    }

    private static func merged(_ ranges: [ClosedRange<LogIndex>]) -> [ClosedRange<LogIndex>] {
        var runs: [ClosedRange<LogIndex>] = []
        for range in ranges.sorted(by: { $0.lowerBound < $1.lowerBound }) {
            if let run = runs.last, range.lowerBound <= run.upperBound + 1 {
                runs[runs.count - 1] = run.lowerBound...max(run.upperBound, range.upperBound)
            } else {
                runs.append(range)
            }
        }
        return runs
    }

    func isHeld(_ indices: ClosedRange<LogIndex>) -> Bool { held.contains { $0.overlaps(indices) } }

    private func holders(of index: LogIndex) -> [NodeLog] {
        logs.filter { $0.knownRange?.contains(index) == true }
    }

    /// The width at which the cells of an index show their terms. A log's last entry also has room
    /// for its index in the ruler.
    func narrowWidth(at index: LogIndex) -> Int {
        var width: Int = Self.narrowCell
        if hasLongTerms, let term = holders(of: index).map({ $0.term(at: index) }).max() {
            width = " t\(term)".utf8.count
        }
        let hasLongIndex: Bool = index > 99 && logEnds.contains(index)
        return hasLongIndex ? max(width, " \(index)".utf8.count) : width
    }

    /// The width at which the cells of an index show their commands, whatever their state.
    func fullWidth(at index: LogIndex) -> Int {
        var measured: [Entry] = []
        var width: Int = Self.leastFullCell
        for log in holders(of: index) {
            let term: String = "t\(log.term(at: index))"
            width = max(width, term.utf8.count + Self.sides)
            guard let entry = log.status.log?[index], !measured.contains(entry),
                let command = log.command(at: index, scene.l10n)
            else { continue }
            measured.append(entry)
            let words: String = scene.configurationLabel(at: index) ?? command
            let text: String = isTall ? words : "\(term) \(words)"
            width = max(width, TextMetrics.width(text) + Self.sides)
        }
        return max(narrowWidth(at: index), min(width, Self.longestCell))
    }

    /// Whether an entry changes the configuration, which no narrow cell can say.
    func isChange(at index: LogIndex) -> Bool {
        holders(of: index).contains { $0.status.log?[index].change != nil }
    }

    /// The width at which a cell can name a joint configuration; 0 for any other entry.
    func jointWidth(at index: LogIndex) -> Int {
        let isJoint: Bool = holders(of: index).contains {
            $0.status.log?[index].change?.isJoint == true
        }
        return isJoint ? TextMetrics.width(scene.say("focus.joint")) + Self.sides : 0
    }

    /// The widths at which a compacted range has its name, and then its last term too.
    func namedWidths(ofCompacted end: LogIndex) -> [Int] {
        let l10n: Localizer = scene.l10n
        let term: Term = logs.first { $0.compacted == end }?.term(at: end) ?? 0
        let names: [String] =
            isTall
            ? [l10n.compactedWord] + l10n.compactedWords(lastTerm: term).suffix(1)
            : [l10n.name(ofCompacted: (1...end).text(.ascii))]
        return names.map { TextMetrics.width($0) + Self.sides }
    }

    /// The width of a range such as `1–42`, after a blank.
    static func labelWidth(_ indices: ClosedRange<LogIndex>) -> Int {
        indices.text(.ascii).utf8.count + 1
    }
}

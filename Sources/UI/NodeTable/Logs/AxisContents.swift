import Narrators
import RaftSim
import Scenes
import TerminalUI

/// What a `LogAxis` has to show, whatever its width.
struct AxisContents {
    typealias Column = LogAxis.Column

    private(set) var logs: [NodeLog]
    let interest: Scene.EntriesOfInterest
    let reservation: Reservation
    /// The highest index of an entry, a snapshot, or an entry that has just been deleted.
    let lastInUse: LogIndex
    /// The highest index shown.
    let last: LogIndex
    /// Whether a cell has a second line for its command.
    let isTall: Bool
    /// The number of digits in the highest term.
    let termDigits: Int
    private let scene: Scene
    /// The last indices of the snapshots in flight.
    private(set) var snapshots: [LogIndex] = []

    var l10n: Localizer { scene.l10n }

    /// A log that a snapshot has just replaced keeps its columns, so that the axis holds still from
    /// the first chunk to the last stage.
    init(of nodes: [SceneNode], in scene: Scene, isTall: Bool) {
        logs = nodes.map(\.log)
        for node in nodes {
            let attempt = node.incomingSnapshot?.attempt
            if let index = attempt?.position?.index { snapshots.append(index) }
            if let former = attempt?.formerState, attempt?.hasReplacedLog == true {
                logs.append(NodeLog(former: former))
            }
        }
        self.isTall = isTall
        self.scene = scene
        interest = scene.entriesOfInterest
        reservation = scene.reservation
        let deleted: [LogIndex] = nodes.compactMap { $0.dropped?.indices.upperBound }
        lastInUse = (logs.map(\.last) + snapshots + deleted).max() ?? 0
        // If the table changes between pages anyway, the commands get the room of later entries.
        last = max(lastInUse, reservation.isCompact ? 0 : reservation.lastIndex)
        termDigits = String(logs.map { $0.term(at: $0.last) }.max() ?? 0).count
    }

    /// The runs of held entries and the gaps between them, cut where a log starts and where a
    /// snapshot ends.
    var pieces: [Column] {
        var held = Array(Set(logs.compactMap(\.knownRange)))
        let longest = logs.map(\.last).max() ?? 0
        let reserved: LogIndex = min(last, reservation.lastIndex)
        if reserved > longest { held.append(longest + 1...reserved) }
        func isHeld(_ index: LogIndex) -> Bool { held.contains { $0.contains(index) } }
        var ends = Set(logs.map(\.compacted) + snapshots + [0])
        for range in held {
            ends.insert(range.lowerBound - 1)
            if !isHeld(range.upperBound + 1) { ends.insert(range.upperBound) }
        }
        let sorted = ends.sorted()
        return zip(sorted, sorted.dropFirst()).map { before, end in
            Column(indices: before + 1...end, kind: isHeld(end) ? .cell : .gap, width: 1)
        }
    }

    /// A cell of one width for each entry; nil if they don't fit.
    /// - Parameter gapLimit: a gap is as wide as its entries would be, up to this or its label.
    func cells(of pitch: Int, gapLimit: Int, in room: Int) -> ColumnBudget? {
        let pieces = pieces
        let widths: [Int] = pieces.map {
            let limit = $0.kind == .gap ? max(gapLimit, ColumnWidth.ofLabel($0.indices)) : .max
            return min($0.indices.count * pitch, limit)
        }
        guard widths.reduce(0, +) <= room else { return nil }
        let columns = zip(pieces, widths).flatMap { piece, width -> [Column] in
            piece.kind == .gap
                ? [Column(indices: piece.indices, kind: .gap, width: width)]
                : piece.indices.map { Column(indices: $0...$0, width: pitch) }
        }
        return ColumnBudget(columns, room: room)
    }

    /// The width at which the cells of an index show their terms.
    func termWidth(at index: LogIndex) -> Int {
        guard termDigits > 1 else { return ColumnWidth.narrowCell }
        let holders: [NodeLog] = logs.filter { $0.knownRange?.contains(index) == true }
        return "t\(holders.map { $0.term(at: index) }.max() ?? 0) ".utf8.count
    }

    /// The width at which a cell can name a joint configuration; 0 for any other entry.
    func jointWidth(at index: LogIndex) -> Int {
        let isJoint: Bool = logs.contains {
            $0.knownRange?.contains(index) == true && $0.status.log?[index].change?.isJoint == true
        }
        return isJoint ? TextMetrics.width(l10n.say("focus.joint")) + ColumnWidth.sides : 0
    }

    /// Whether every entry at an index is a leader's no-op.
    func isNoOp(at index: LogIndex) -> Bool {
        logs.allSatisfy {
            $0.knownRange?.contains(index) != true || $0.status.log?[index].isNoOp == true
        }
    }

    /// The width at which the cells of an index show their commands, whatever their state.
    func commandWidth(at index: LogIndex) -> Int {
        var measured: [Entry] = []
        var width = 0
        for log in logs where log.knownRange?.contains(index) == true {
            guard let entry = log.status.log?[index], !measured.contains(entry),
                let command = log.command(at: index, l10n)
            else { continue }
            measured.append(entry)
            let words: String = scene.configurationLabel(at: index) ?? command
            let text = TextMetrics.width(isTall ? words : "t\(entry.term) \(words)")
            width = max(width, text + ColumnWidth.sides)
        }
        return min(width, ColumnWidth.longestCell)
    }
}

import PictureParts
import RaftSim
import Scenes
import TerminalUI

/// Shares the columns to the right of the cards among the logs, the vote table and the notes.
///
/// The notes have a slot of their own. The vote table takes that slot, and as much of the logs'
/// room as it needs, but the compacted ranges and the last entries keep theirs. If the window is
/// wide enough for both, the notes follow the table.
struct RightSlots {
    let axis: LogAxis?
    let votes: VoteTable
    let note: Range<Int>
    /// Whether a row has either its ballots or its note.
    let sharesNoteSlot: Bool
    /// The column that a snapshot's frame and the marks of a repair must not reach.
    let logLimit: Int

    /// While the logs are short, the notes stay near them. They move right in steps of about this
    /// many columns. That goes by the last index, so they don't move back when logs are compacted.
    private static let noteStep = 14

    init(
        _ scene: Scene, shown: NodeSet, _ slots: RowSlots, tableWidth: Int,
        _ metrics: NodeTableMetrics, parts: NodeTableView.Parts
    ) {
        let rest: Range<Int> = slots.rest
        let campaigns: [Campaign] = scene.tabledCampaigns.filter { shown.contains($0.candidate) }
        let noteWidth: Int = parts.hasWires ? slots.noteWidth : 0
        let pitch: Int =
            tableWidth < RowSlots.wideTable ? VoteTable.usualPitch : VoteTable.roomyPitch
        let hasRemarks: Bool = scene.nodes.contains { !$0.remarks.isEmpty }
        let forVotes: Int = campaigns.count * pitch - 1
        let besideVotes: Int = hasRemarks && !campaigns.isEmpty ? noteWidth + 1 : 0
        let usual: Int = max(noteWidth, forVotes + besideVotes)
        let live: Int = campaigns.count { $0.outcome == .running }
        let forTallies: Int = live * VoteTable.leastPitch(of: campaigns, in: scene) - 1
        let least: Int = max(
            min(noteWidth, RowSlots.leastNote), min(forTallies, rest.count * 2 / 3))
        let room = LogAxis.Room(usual: rest.count - usual - 1, utmost: rest.count - least - 1)
        let needs = LogNeeds(
            of: shown.map { scene[$0] }, in: scene, isTall: metrics.textLines > 1,
            cellSize: Self.cellSize(inTableOf: tableWidth, metrics))
        let axis: LogAxis? =
            parts == .withoutGrid ? nil : LogAxis(needs, from: rest.lowerBound, room: room)
        self.axis = axis
        logLimit = axis == nil ? rest.lowerBound : rest.upperBound - usual - 1

        let frameEnds: [Int] = shown.compactMap { [logLimit] id in
            axis.flatMap { SnapshotFrame.end(of: scene[id], on: $0, limit: logLimit) }
        }
        let logEnd: Int = frameEnds.reduce(axis?.endInUse ?? rest.lowerBound, max)
        let expected: Int = max(1, scene.lastIndex) * needs.usualCell
        let stop: Int = Self.stop(
            after: max(expected, logEnd - rest.lowerBound), in: span(rest.lowerBound, logLimit),
            scene)
        let noteStart: Int = max(logEnd, axis?.end ?? 0, stop) + 1

        let mostVotes: Int = VoteTable.mostWidth(of: campaigns.count, in: scene) - 1
        let votesEnd: Int = rest.upperBound - besideVotes
        let nearest: Int = Self.startOfVotes(campaigns, after: logEnd, or: noteStart, scene)
        let votesStart: Int = max(logEnd + 1, min(nearest, votesEnd - mostVotes))
        votes = VoteTable(campaigns, in: span(votesStart, votesEnd), scene)
        guard let end = votes.end else {
            note = span(noteStart, rest.upperBound)
            sharesNoteSlot = false
            return
        }
        sharesNoteSlot = rest.upperBound - (end + 1) < max(noteWidth, RowSlots.leastNote)
        note = span(sharesNoteSlot ? votesStart : max(noteStart, end + 1), rest.upperBound)
    }

    /// The first of the notes' steps that leaves the logs enough room. A page has no steps.
    private static func stop(after needed: Int, in room: Range<Int>, _ scene: Scene) -> Int {
        guard !scene.isFocused else { return room.lowerBound }
        let steps: Int = (min(needed, room.count) + noteStep - 1) / noteStep
        let stop: Int = room.lowerBound + steps * noteStep
        return room.upperBound - stop < noteStep / 2 ? room.upperBound : stop
    }

    /// During an election the logs stand still, so the table can follow them closely. It leaves
    /// room for the winner's first entry. Beside a working leader, it takes the notes' place.
    private static func startOfVotes(
        _ campaigns: [Campaign], after logEnd: Int, or noteStart: Int, _ scene: Scene
    ) -> Int {
        let isLeaderAtWork: Bool = scene.leaders.contains { leader in
            !campaigns.contains { $0.candidate == leader }
        }
        guard !isLeaderAtWork, !scene.isFocused else { return noteStart }
        return logEnd + 1 + (scene.leaders.isEmpty ? LogNeeds.noOpCell : 0)
    }

    private static func cellSize(inTableOf width: Int, _ metrics: NodeTableMetrics)
        -> LogNeeds.CellSize
    {
        if metrics.textLines >= LogNeeds.hallLines { return .hall }
        if metrics.textLines > 2, width >= 160 || metrics.hasBlockLetters { return .airy }
        return width < 160 || metrics.textLines == 1 ? .tight : .usual
    }
}

import PictureParts
import RaftSim
import Scenes
import TerminalUI

/// Shares the columns to the right of the cards among the logs, the vote table and the notes.
///
/// The notes have a slot of their own. The vote table takes that slot, and as much of the logs'
/// room as it needs. If the window is wide enough for both, the notes follow the table.
///
/// The logs' vital landmarks come before all of that. If they don't fit, the notes and the vote
/// table get narrower. If that isn't enough, each note goes below its row, with any tally.
struct RightSlots {
    let axis: LogAxis?
    let votes: VoteTable
    let note: Range<Int>
    /// Whether a row has either its ballots or its note.
    private(set) var sharesNoteSlot = false
    /// Whether each note is one line below its log.
    private(set) var areNotesBelow = false
    /// The column that a snapshot's frame must not reach.
    let logLimit: Int

    /// In a narrower table, long logs get the notes' slot, so that the notes keep one place.
    private static let tableWithNotesBeside = 70

    init(
        _ scene: Scene, shown: NodeSet, _ slots: RowSlots, tableWidth: Int,
        _ metrics: NodeTableMetrics, parts: NodeTableView.Parts
    ) {
        let rest: Range<Int> = slots.rest
        let campaigns: [Campaign] = scene.tabledCampaigns.filter { shown.contains($0.candidate) }
        let noteWidth: Int = parts.hasWires ? slots.noteWidth : 0
        let hasRemarks: Bool = scene.nodes.contains { !$0.remarks.isEmpty }
        let besideVotes: Int = hasRemarks && !campaigns.isEmpty ? noteWidth + 1 : 0
        let room = LogRoom(
            in: rest, note: noteWidth, campaigns, besideVotes: besideVotes, tableWidth, scene)
        let contents = LogContents(of: shown.map { scene[$0] }, in: scene)
        let beside: LogAxis? =
            parts == .withoutGrid ? nil : room.axis(for: contents, lines: metrics.textLines)

        let isNarrow: Bool =
            tableWidth < Self.tableWithNotesBeside && campaigns.isEmpty && !scene.isFocused
        let isLong: Bool = contents.length * CellWidth.narrowColumns > room.usual
        let lacksRoom: Bool = beside?.hasVitalLandmarks == false || isNarrow && isLong
        let needsVoteTable: Bool = scene.cursor.ballot != nil || scene.evidence != nil
        if parts == .all, metrics.lines > 1, lacksRoom, !needsVoteTable {
            axis = LogAxis(
                contents, lines: metrics.textLines, from: rest.lowerBound, room: rest.count,
                steadyRoom: rest.count)
            votes = VoteTable([], in: rest, scene)
            note = rest
            areNotesBelow = true
            logLimit = rest.upperBound
            return
        }

        axis = beside
        let logLimit: Int = rest.lowerBound + (beside == nil ? 0 : room.usual)
        self.logLimit = logLimit
        let frameEnds: [Int] = shown.compactMap { id in
            beside.flatMap { SnapshotFrame.end(of: scene[id], on: $0, limit: logLimit) }
        }
        let logEnd: Int = frameEnds.reduce(beside?.endInUse ?? rest.lowerBound, max)
        // A page's notes follow its lesson's longest log.
        let noteStart: Int = max(logEnd, beside?.end ?? 0, scene.isFocused ? 0 : logLimit) + 1
        let mostVotes: Int = VoteTable.mostWidth(of: campaigns.count, in: scene) - 1
        let votesEnd: Int = rest.upperBound - besideVotes
        let nextCell: Int = scene.leaders.isEmpty ? beside?.cell.columns ?? 0 : 0
        let nearest: Int = Self.followsLogs(campaigns, scene) ? logEnd + nextCell + 1 : noteStart
        let votesStart: Int = max(logEnd + 1, min(nearest, votesEnd - mostVotes))
        votes = VoteTable(campaigns, in: span(votesStart, votesEnd), scene)
        guard let end = votes.end else {
            note = span(noteStart, rest.upperBound)
            return
        }
        sharesNoteSlot = rest.upperBound - (end + 1) < max(noteWidth, RowSlots.leastNote)
        note = span(sharesNoteSlot ? votesStart : max(noteStart, end + 1), rest.upperBound)
    }

    /// The column that no empty place and no mark of the logs may reach.
    var gridLimit: Int {
        guard !areNotesBelow else { return logLimit }
        return min(votes.columns.first?.columns.lowerBound ?? .max, note.lowerBound) - 1
    }

    /// During an election the logs stand still, so the vote table can follow them closely. It
    /// leaves room for the winner's first entry. Beside a working leader, it has the notes' place.
    private static func followsLogs(_ campaigns: [Campaign], _ scene: Scene) -> Bool {
        let isLeaderAtWork: Bool = scene.leaders.contains { leader in
            !campaigns.contains { $0.candidate == leader }
        }
        return !isLeaderAtWork && !scene.isFocused
    }
}

/// The columns that the logs may take while the notes or the vote table are beside them.
private struct LogRoom {
    let usual: Int
    /// What they may take if their vital landmarks need it.
    private let utmost: Int
    /// What they have without a vote table.
    private let steady: Int
    private let start: Int

    init(
        in rest: Range<Int>, note: Int, _ campaigns: [Campaign], besideVotes: Int,
        _ tableWidth: Int, _ scene: Scene
    ) {
        let pitch: Int =
            tableWidth < RowSlots.wideTable ? VoteTable.usualPitch : VoteTable.roomyPitch
        let forVotes: Int = campaigns.count * pitch - 1 + besideVotes
        let live: Int = campaigns.count { $0.outcome == .running }
        let forTallies: Int = live * VoteTable.leastPitch(of: campaigns, in: scene) - 1
        let least: Int = max(min(note, RowSlots.leastNote), min(forTallies, rest.count * 2 / 3))
        start = rest.lowerBound
        steady = max(1, rest.count - note - 1)
        usual = max(1, rest.count - max(note, forVotes) - 1)
        utmost = max(usual, rest.count - least - 1)
    }

    /// The narrowest axis that has the vital landmarks and no needless gap; else the widest.
    func axis(for contents: LogContents, lines: Int) -> LogAxis {
        var room: Int = usual
        while true {
            let axis = LogAxis(contents, lines: lines, from: start, room: room, steadyRoom: steady)
            let isSufficient: Bool = axis.hasVitalLandmarks && !axis.hasNeedlessGap
            if isSufficient || room == utmost { return axis }
            room = min(utmost, room + CellWidth.narrowColumns)
        }
    }
}

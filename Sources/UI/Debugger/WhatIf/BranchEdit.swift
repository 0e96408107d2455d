import Narrators
import RaftSim

/// How what-if made a branch from its parent.
package struct BranchEdit: Sendable {
    /// The action that was removed, and the one that was inserted.
    package var old: ParsedLine?
    package var new: ParsedLine?
    /// How many actions were removed. A burst of proposals is removed as a whole.
    package var count = 1
    /// A sentence for each line that did not happen again as it was.
    package var notes: [String] = []
    /// The number of the request that the inserted action has made, if it proposes a command.
    package var request: Int?
    /// Where the action has gone, if it was only moved.
    package var shift: ActionShift?

    package init(old: ParsedLine? = nil, new: ParsedLine? = nil, count: Int = 1) {
        self.old = old
        self.new = new
        self.count = count
    }
}

extension BranchEdit {
    /// Finds the edit of a recorded branch again, as the one whose replay has the same actions.
    package init?(of id: BranchID, in session: SessionRunner, _ commands: CommandRunner) {
        guard let child = session.history?.unlimited(on: id), commands.canRun(in: child.world),
            let parent = child.branch.parent.map(child.unlimited)
        else { return nil }
        var session = session
        session.history = parent
        let move = child.branch.forkMoves + 1
        let (old, new) = (
            parent.actionRows(splitAfter: []).first { $0.move == move }, child.action(atMove: move)
        )
        var edits: [(count: Int, line: ParsedLine?)] = old.map { [($0.moves.count, nil)] } ?? []
        if let new { edits += (old == nil ? [0] : [0, 1]).map { ($0, new.given) } }
        func actions(_ run: History) -> [PastAction?] { run.actionMoves.map(run.action) }
        let hasCaptions: Bool = session.narrationHere.contains { $0.narration.isCaption }
        let purposes: [EditedReplay.Purpose] = [.experiment] + (hasCaptions ? [.revision] : [])
        let trials = purposes.flatMap { purpose in
            edits.map { (count: $0.count, line: $0.line, purpose: purpose) }
        }
        for (count, line, purpose) in trials {
            var replay = try? EditedReplay(
                replacing: move..<move + count, with: line, at: new?.time, in: session,
                commands.forTrial())
            replay?.purpose = purpose
            replay?.finish()
            guard let replay, actions(replay.history) == actions(child) else { continue }
            self = replay.intent.edit
            return
        }
        return nil
    }
}

import Narrators
import RaftSim

/// The causes of an event, one after the other. It takes the same steps as `w`, but needs no UI.
package struct CauseChain {
    /// The event's row, then its cause's row, and so on.
    package private(set) var links: [ExplainedRow]
    /// The last row with all that is known about it; nil until `extend` has found no further cause.
    package private(set) var end: ExplainedRow?
    private let commands: CommandRunner

    /// - Parameter commands: runs the replays that check the end of the chain.
    /// - Returns: nil if the history has no row up to the event.
    package init?(
        from event: History.FoundEvent, in history: History, _ commands: CommandRunner,
        _ l10n: Localizer
    ) {
        var player = Player(setup: history.world.setup)
        player.runner = SessionRunner(history: history)
        player.playback.isPlaying = false
        player.updateRows(l10n)
        guard let row = player.go(to: event, l10n) ?? player.newestRow else { return nil }
        links = [
            ExplainedRow(
                number: row, player: player, around: player.context(ofRow: row), l10n: l10n)
        ]
        self.commands = commands
    }

    /// Adds the next cause. If that is an action, replays check whether it is needed.
    /// - Returns: false at the end of the chain, and if the user cancels the replays.
    package mutating func extend() -> Bool {
        guard end == nil, let last = links.last else { return false }
        guard let step = last.nextStep(), var next = take(step, from: last) else {
            end = last
            return false
        }
        let history = next.player.history
        let hasMoved = next.number != last.number || history.place != last.player.history.place
        guard hasMoved else {
            end = next
            return false
        }
        while next.step?.isChecking == true, commands.proceeds {
            next.step?.check?.advance(in: history, commands)
        }
        guard commands.proceeds else { return false }
        links.append(next)
        return true
    }

    private func take(_ step: CauseStep, from last: ExplainedRow) -> ExplainedRow? {
        var player = last.player
        let nearby: Int? = step.row(in: player, comingFrom: last.number)
        guard let row = nearby ?? player.go(to: step.cause, last.l10n) else { return nil }
        var next = ExplainedRow(
            number: row, player: player, around: player.context(ofRow: row), l10n: last.l10n,
            step: step, focusedEvent: step.cause.event.number)
        next.step = next.examinedStep()
        return next
    }
}

extension Player {
    /// Moves the cursor to an event, and returns the event's row.
    fileprivate mutating func go(to found: History.FoundEvent, _ l10n: Localizer) -> Int? {
        if found.moves != history.moves {
            travel(to: Place(branch: history.current, moves: found.moves), clock: nil, l10n)
        }
        return row(ofLatest: found.event)
    }
}

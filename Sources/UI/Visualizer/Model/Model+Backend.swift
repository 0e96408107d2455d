import Debugger
import Narrators
import RaftSim
import SideViews
import TerminalUI
import UIState

extension Model {
    /// Runs `body` on the session. One step back undoes it.
    package mutating func drive(_ body: (inout SessionRunner) -> Void) {
        let (start, changes) = (player.checkpoint, StepChanges(before: world))
        body(&runner)
        player.joinSteps(since: start)
        playback.changes = playback.isPlaying ? nil : changes
        synchronize()
        updateForecast()
    }

    /// Shows another session, which has a recording of its own, and keeps the view as it is.
    package mutating func replaceSession(with new: SessionRunner) {
        runner.noteProgress(now: true)
        state.recording.restart(after: runner.takeRecord())
        (runner, state.why, state.selectedRow) = (new, WhyState(), nil)
        (playback.forecast, playback.jumps) = (nil, JumpHistory())
        l10n.names = world.setup.names
        player.resetRows(filter: state.filter, l10n)
        player.halt(l10n)
        synchronize()
        updateForecast()
    }

    /// Pauses, and goes to a step of the current branch.
    package mutating func show(step: Int) {
        state.pause()
        state.travel(to: Place(branch: history.current, moves: history.branch.moves(atStep: step)))
        synchronize()
        updateForecast()
    }

    /// Has the main loop hand the terminal to another program.
    /// - Parameter program: returns what went wrong, if anything.
    package mutating func leaveScreen(for program: @escaping () -> String?) {
        guest = Guest(run: program)
    }

    /// A program that uses the terminal for a while. Only the main loop runs it.
    struct Guest: @unchecked Sendable { let run: () -> String? }
}

import Debugger
import Localization
import Narrators
import RaftSim
import TerminalUI

extension ScreenState {
    /// Pauses playback, and with it a presentation that is playing toward its next stop.
    package mutating func pause() {
        playback.isPlaying = false
        playback.readingTimeLeft = nil
        lessonState.presentation?.pause()
    }

    /// Highlights what the last row before the cursor changed, and the subject of a stop there.
    package mutating func highlightChanges() {
        player.findChanges(l10n)
        findSubject()
    }

    /// Goes to a place without adding to the jump history.
    package mutating func travel(to place: Place, clock: VirtualTime? = nil) {
        selectedRow = nil
        player.travel(to: place, clock: clock, l10n)
    }

    package mutating func travel(to target: ExactPlace) {
        selectedRow = nil
        runner.history?.go(to: target)
        player.halt(l10n)
    }

    /// Shows the step and time in a notice.
    /// - Parameter event: the event that was jumped to; if nil, the current moment is shown.
    package mutating func showPosition(_ name: String = "", at event: Event? = nil) {
        let position = player.describePosition(of: event, l10n)
        showNotice(name.isEmpty ? position : "\(name): \(position)")
    }
}

import Debugger
import Narrators
import RaftSim

/// The manual pace, at which the user chooses each message.
extension Model {
    /// Whether `set` has stopped the clock, and nothing recorded lies ahead.
    var isClockStoppedAtTip: Bool { world.options.pace == .manual && history.isAtTip }

    /// Ends playback where only the user can make something happen.
    mutating func haltAtManualPace() {
        guard playback.isPlaying, world.pace == .manual, history.isAtTip, !isOnScript else {
            return
        }
        player.halt(l10n)
        findSubject()
        showNotice(NoStop.nothingLeft)
    }
}

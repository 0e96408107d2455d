import Debugger
import RaftSim
import SideViews

extension Playback {
    /// The messages that the forecast says will be lost, with the reason; empty while the forecast
    /// is hidden.
    var predictedLosses: [Int: LossReason] {
        guard isForecastShown, !isPlaying, let forecast else {
            return [:]
        }
        var found: [Int: LossReason] = [:]
        for event in forecast.events {
            if let lost = event.lostMessage { found[lost.number] = lost.reason }
        }
        return found
    }
}

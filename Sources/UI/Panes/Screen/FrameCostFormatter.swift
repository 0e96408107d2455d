import Localization
import Narrators
import TerminalUI

/// Formats the time and bytes that drawing frames takes.
package struct FrameCostFormatter: Localizing {
    package let l10n: Localizer

    package init(_ l10n: Localizer) { self.l10n = l10n }

    /// The cost of the last frame, shown in the corner of the screen.
    package func lastFrame(_ cost: FrameCost) -> String {
        "  "
            + say(
                "theme.ms", "bytes" => cost.bytes, "microseconds" => milliseconds(cost.microseconds)
            )
    }

    /// The cost of all frames, printed when the program exits.
    package func summary(_ stats: FrameStats) -> String {
        guard let bytes = stats.bytesPerFrame, let time = stats.microsecondsPerFrame else {
            return say("theme.noFrameWasWritten")
        }
        let lines = [
            say("theme.frames", "count" => stats.frames, "unchanged" => stats.unchanged),
            say(
                "theme.bytesOfFrame",
                "median" => bytes.median, "p95" => bytes.p95, "largest" => bytes.largest),
            say(
                "theme.timeOfFrame",
                "median" => milliseconds(time.median), "p95" => milliseconds(time.p95),
                "largest" => milliseconds(time.largest)),
        ]
        return lines.joined(separator: "\n")
    }

    private func milliseconds(_ microseconds: Int) -> String {
        (Double(microseconds) / 1000).fixed(1)
    }
}

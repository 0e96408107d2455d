import Narrators
import RaftSim

/// The playback settings, and the conversion from real time to virtual time.
///
/// `gap` is always the virtual time, in microseconds, between the last caption of a running
/// presentation and its next one, or 0. At automatic speed, playback hurries through a long gap.
package struct Playback: Sendable {
    package var isPlaying = true
    package var speed = Speed.auto
    package var detail = Detail.story
    /// What the last step changed.
    package var changes: StepChanges?
    /// The last place at which the player has looked for a stop, and what it found.
    var foundSubject: (place: ExactPlace, subject: StopSubject?)?
    /// What happens next if the user changes nothing, and whether it is shown.
    package var forecast: UpcomingEvents?
    package var isForecastShown = true
    /// While a lesson plays by itself, the real microseconds until it leaves the current page.
    package var readingTimeLeft: Int?
    /// Where jumps came from.
    package var jumps = JumpHistory()
    /// The message counts before the last step, for conditions such as `sent append`.
    package var sentBefore = SentCounts()
    /// Real microseconds that have elapsed but have not been turned into virtual time yet.
    private var unspent = 0

    /// The speeds that `<` and `>` step through, slowest first, in real seconds per virtual second.
    private static let divisors = [1000, 500, 200, 100, 50, 25, 10, 5, 2, 1]
    /// The longest wait between two captions, in real microseconds: a little under ten seconds.
    private static let maxCaptionWait = 9_500_000

    /// Whether the screen says who starts the next election, or lets the class guess.
    package var revealsNextElection: Bool { isForecastShown || isPlaying }

    // MARK: Speed

    /// Real seconds per virtual second; 1 at real time or faster.
    package func divisor(auto: @autoclosure () -> Int, gap: Int) -> Int {
        switch speed {
        case .times: 1
        case .fraction(let divisor): divisor
        case .auto: max(1, min(auto(), gap > 0 ? Playback.maxCaptionWait / gap : .max))
        }
    }

    /// Virtual seconds per real second; 1 at real time or slower.
    package func factor(gap: Int) -> Int {
        switch speed {
        case .times(let factor): factor
        case .fraction: 1
        case .auto: max(1, (gap + Playback.maxCaptionWait - 1) / Playback.maxCaptionWait)
        }
    }

    /// Whether playback rests at each stage. Captions set their own pace, and so does real time.
    func holdsStages(gap: Int) -> Bool {
        if case .times = speed { false } else { gap == 0 }
    }

    /// Moves `change` steps up or down the list of speeds, starting at the current `divisor`.
    package mutating func changeSpeed(by change: Int, from divisor: Int, _ l10n: Localizer)
        -> Notice
    {
        let index = Playback.divisors.firstIndex { $0 <= divisor } ?? 0
        let new = Playback.divisors[min(max(index + change, 0), Playback.divisors.count - 1)]
        speed = new == 1 ? .times(1) : .fraction(new)
        return Notice(l10n.say("notice.speed", ["new": SpeedFormatter(l10n).ratio(new)]))
    }

    // MARK: Clock

    /// The real microseconds to play in this frame. A stall counts as at most one second.
    package func budget(after microseconds: Int) -> Int {
        min(max(microseconds, 0), 1_000_000) + unspent
    }

    /// Saves what is left of a frame's budget for the next frame.
    package mutating func carryOver(_ budget: Int) {
        unspent = isPlaying ? max(0, min(budget, 100_000)) : 0
    }
}

extension Simulation {
    /// The divisor at automatic speed: playback is faster while there is nothing to watch.
    package var autoDivisor: Int {
        let (idle, busy) = (25, source.appearance.busyDivisor)
        return network.isEmpty && nodes.allSatisfy { $0.isAtRest }
            ? idle : busy
    }
}

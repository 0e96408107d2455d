import RaftSim

/// The pace of playback from the cursor to the next main event, or to a lesson's next caption.
///
/// Each gap between two events other than heartbeats plays at 1/100, but takes two seconds at most.
/// The whole is then scaled, so that the last sentence can be read, and the next one comes within
/// six seconds. An explicit speed has its own ratio, and is not scaled.
///
/// Real times are in microseconds. A slowdown is real time divided by virtual time.
package struct Stretch: Sendable {
    /// All that the pace depends on, besides the events.
    package struct Settings: Equatable, Sendable {
        package var speed = Speed.auto
        package var longestGap: Double = 2_000_000
        /// The longest time from one main event to the next.
        package var longestStretch: Double = 6_000_000
        /// The move of the next caption, if playback goes there without telling main events.
        package var caption: Int?
        /// Whether no gap is shortened, as while an earlier caption is being read on the way.
        package var keepsGaps = false
        /// Whether the future is up to attached code, so that there is no looking ahead.
        package var isBlind = false

        package init() {}
    }

    private struct Gap: Sendable {
        let end: VirtualTime
        let span: Double
        var slowdown: Double
        let hasMessages: Bool
    }

    /// The time for one sentence: 40 characters, at 20 a second.
    package static let readingTime: Double = 2_000_000
    static let usualSlowdown: Double = 100
    private static let longestBetweenCaptions: Double = 9_500_000
    /// A stretch that is too brief for this rests at its end. Nothing would be seen to move anyway.
    private static let greatestScale: Double = 50
    /// How many moves it looks ahead.
    private static let lookAhead = 2_000...100_000

    /// The last move that it covers.
    private(set) var lastMove: Int
    /// When it arrives; nil if nothing lies ahead to arrive at.
    private(set) var end: VirtualTime?

    private let settings: Settings
    private var finder: MainEventFinder
    private var gaps: [Gap] = []
    /// How many of the gaps are scaled already.
    private var scaledCount = 0
    /// The end of the last gap.
    private var reached: VirtualTime
    /// The messages that are in flight after `lastMove`.
    private var inFlight: Set<Int>

    /// - Parameter readingTimeLeft: how long the present sentence has yet to stay.
    init(
        from history: History, after finder: MainEventFinder, readingTimeLeft: Double,
        _ settings: Settings
    ) {
        self.settings = settings
        self.finder = finder
        lastMove = history.moves
        reached = history.world.now
        inFlight = Set(history.world.network.flights.map { $0.number })
        if let caption = settings.caption {
            plan(toCaptionAt: caption, in: history)
        } else if !settings.isBlind {
            planToMainEvent(in: history, lasting: readingTimeLeft)
        }
    }

    /// Nil if the stretch doesn't say, as when nothing lies ahead.
    func slowdown(at time: VirtualTime) -> Double? {
        let index: Int = gaps.partitioningIndex { $0.end > time }
        return end != nil && index < gaps.count ? gaps[index].slowdown : nil
    }

    /// On the way to a caption, the end of the gap that a time is in. Nothing is told before that.
    func endOfWait(at time: VirtualTime) -> VirtualTime? {
        let index: Int = gaps.partitioningIndex { $0.end > time }
        return settings.caption != nil && index < gaps.count ? gaps[index].end : nil
    }

    private mutating func planToMainEvent(in history: History, lasting least: Double) {
        // By then, every message has arrived, and every election timer has run out.
        let options: Options = history.world.options
        let lastArrival: VirtualTime =
            history.world.network.flights.map { $0.arrivesAt }.max() ?? reached
        let horizon: VirtualTime = lastArrival + options.tick * (2 * options.election)
        let enough: Int = max(history.tipMoves, lastMove + Self.lookAhead.lowerBound)
        var time: VirtualTime = reached
        var isFound = false
        history.forecast(limit: Self.lookAhead.upperBound) { move in
            time = move.last?.time ?? time
            isFound = read(move)
            return !isFound && (time <= horizon || lastMove < enough)
        }
        // A recording may have more after a long wait.
        guard isFound || lastMove < history.tipMoves else { return }
        addGap(until: time)
        scaleNewGaps(toLast: min(least, settings.longestStretch)...settings.longestStretch)
        end = time
    }

    private mutating func plan(toCaptionAt caption: Int, in history: History) {
        var time: VirtualTime = reached
        history.forecast(limit: max(0, min(caption - lastMove, Self.lookAhead.lowerBound))) {
            move in
            time = move.last?.time ?? time
            if read(move), !settings.keepsGaps {
                scaleNewGaps(toLast: Self.readingTime...settings.longestStretch)
            }
            return true
        }
        if lastMove < caption {
            // Nobody can follow that many moves, so the rest passes like one gap.
            time = history.world(at: Place(branch: history.current, moves: caption))?.now ?? time
            lastMove = caption
        }
        addGap(until: time)
        scaledCount = 0
        scaleNewGaps(toLast: 0...Self.longestBetweenCaptions)
        end = time
    }

    /// - Returns: whether the move has a new main event.
    private mutating func read(_ move: [Event]) -> Bool {
        lastMove += 1
        defer { followMessages(in: move) }
        let rules: RuleSet = finder.rules
        guard let event = move.first(where: { $0.endsGap(under: rules) }) else { return false }
        addGap(until: event.time)
        return finder.read(move) == .new
    }

    private mutating func followMessages(in move: [Event]) {
        for event in move {
            if case .network(.sent(let number, _, _)) = event.kind { inFlight.insert(number) }
            if case .network(.delivered(let number, _, _)) = event.kind { inFlight.remove(number) }
            if let lost = event.lostMessage { inFlight.remove(lost.number) }
        }
    }

    private mutating func addGap(until time: VirtualTime) {
        guard time > reached else { return }
        let span: Duration = time - reached
        let length = Double(span.microseconds)
        // Someone who has chosen a slow speed wants to see the messages travel.
        let isWatched: Bool = settings.speed != .auto && span <= finder.heartbeatInterval
        let limit: Double =
            isWatched || settings.keepsGaps ? .infinity : settings.longestGap / length
        gaps.append(
            Gap(
                end: time, span: length, slowdown: min(settings.speed.slowdown, limit),
                hasMessages: !inFlight.isEmpty))
        reached = time
    }

    private mutating func scaleNewGaps(toLast range: ClosedRange<Double>) {
        let new: Range<Int> = scaledCount..<gaps.count
        scaledCount = gaps.count
        let duration: Double = gaps[new].reduce(0) { $0 + $1.span * $1.slowdown }
        guard settings.speed == .auto, duration > 0 else { return }
        let wanted: Double = min(max(duration, range.lowerBound), range.upperBound)
        // Added time goes to the messages, since nothing moves while a node waits for its disk.
        let moving: [Int] = wanted > duration ? new.filter { gaps[$0].hasMessages } : []
        let scaled: [Int] = moving.isEmpty ? Array(new) : moving
        let share: Double = scaled.reduce(0) { $0 + gaps[$1].span * gaps[$1].slowdown }
        let scale: Double = min(1 + (wanted - duration) / share, Self.greatestScale)
        for index in scaled { gaps[index].slowdown *= scale }
    }
}

extension Speed {
    /// Real time divided by virtual time; for the automatic speed, its usual value.
    package var slowdown: Double {
        switch self {
        case .auto: Stretch.usualSlowdown
        case .times(let factor): 1 / Double(factor)
        case .fraction(let divisor): Double(divisor)
        }
    }
}

extension Event {
    /// Whether a viewer sees more than heartbeats. Every move with a main event has such an event.
    func endsGap(under rules: RuleSet) -> Bool {
        switch kind {
        case _ where milestone != nil: true
        case .network(.lost(_, _, _, _, let reason)):
            reason == .dropped || !kind.isIdle(under: rules)
        case .fact(.leader(.commitHeldBack)): !isRepeat
        case .network(.duplicated): cause == 0
        default: isActivity(under: rules)
        }
    }
}

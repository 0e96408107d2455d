import RaftSim

/// What a look ahead has found in place of a stop.
package enum NoStop: Error, Hashable, Sendable {
    /// Not even a timer is running, or a log has ended.
    case nothingLeft
    /// No node changes any more.
    case idle
    /// No node changes for this long. What comes then is unknown, as on lossy links.
    case unchanged(for: Duration)
    /// Nodes change, but not in a way that the step's target shows.
    case onlyDetails
}

/// Finds the stops around the cursor, without moving it.
extension History {
    /// How long a cluster must do nothing but exchange heartbeats before a look ahead gives up.
    private var idleSpan: Duration {
        let longest = Duration.seconds(20)
        guard !world.isObserved, !world.mayTimeOutByChance else { return longest }
        // What isn't scheduled yet is counted in ticks, and is due within two election timeouts.
        return min(longest, world.options.tick * (20 * world.options.election))
    }

    /// The most moves beyond the tip that a step looks at, which takes a fraction of a second.
    private static let lookAheadMoves = 100_000
    /// How many moves a step back looks at first. Most stops are closer together than this.
    private static let lookBackMoves = 64

    package func nextStop(_ target: StepTarget) throws(NoStop) -> StepStop {
        var finder = StopFinder(target, in: world, after: moves)
        let rules = world.options.rules
        let idleSpan: Duration = idleSpan
        let moveLimit = tipMoves + Self.lookAheadMoves
        var lastActivity = max(world.lastScheduledTime, branch.tip.time)
        var reached = world.now
        var hasChange = false
        var isIdle = false
        let hasEnded = scan(after: moves) { events in
            finder.read(events)
            reached = events.last?.time ?? reached
            if events.contains(where: { $0.isActivity(under: rules) }) {
                hasChange = hasChange || events.contains { $0.changesNode }
                lastActivity = max(lastActivity, reached)
            }
            isIdle = reached > lastActivity + idleSpan && finder.undecided == nil
            return finder.stops.isEmpty && !isIdle && finder.moves < moveLimit
        }
        // If the look ahead was cut short, going as far as it came is still progress.
        if let stop = finder.stops.first ?? finder.undecided { return stop }
        if hasChange { throw .onlyDetails }
        if hasEnded { throw .nothingLeft }
        throw isIdle && !world.mayTimeOutByChance ? .idle : .unchanged(for: reached - world.now)
    }

    /// The last stop of `StepTarget.stages` before the cursor; nil if there is none.
    package func previousStop() -> StepStop? {
        var distance = Self.lookBackMoves
        while mayProceed?(world.now) != false {
            let start = max(0, moves - distance)
            if let stop = stopsBeforeCursor(after: start).last { return stop }
            guard start > 0 else { break }
            distance *= 4
        }
        return nil
    }

    private func stopsBeforeCursor(after start: Int) -> [StepStop] {
        var finder = StopFinder(.stages, in: world, after: start)
        let cursor = moves
        var firstInstant: VirtualTime?
        let hasEnded = scan(after: start) { events in
            finder.read(events)
            firstInstant = firstInstant ?? events.first?.time
            return finder.undecided?.moves ?? finder.moves < cursor
        }
        if hasEnded { finder.finish() }
        let stops: [StepStop] = finder.stops.filter { $0.moves < cursor }
        guard start > 0, let firstInstant else { return stops }
        // The first moves may belong to news before `start`, such as a vote that waits for a write.
        return Array(
            stops.drop { $0.event.time <= firstInstant + ($0.isLastChange ? finder.lull : .zero) })
    }

    /// The stop of `StepTarget.stages` that the cursor is at, however it has come there.
    var stopAtCursor: StepStop? {
        guard events.last?.time == world.now else { return nil }
        let recent: [[Event]] = movesSinceNews
        var finder = StopFinder(.stages, in: world, after: moves - recent.count)
        for move in recent { finder.read(move) }
        let cursor: Int = moves
        if finder.mayStop(atMove: cursor) {
            let hasEnded = scan(after: cursor) { events in
                finder.read(events)
                return finder.mayStop(atMove: cursor)
            }
            if hasEnded { finder.finish() }
        }
        return finder.stops.last { $0.moves == cursor }
    }

    /// The moves from the last one with news up to the cursor. Earlier ones can't affect its stop.
    private var movesSinceNews: [[Event]] {
        var recent: [[Event]] = []
        for number in (max(0, moves - History.recalledMoves)..<moves).reversed() {
            let move: [Event] = events(ofMove: number + 1)
            recent.append(move)
            if StepTarget.stages.news(in: move) != nil { break }
        }
        return recent.reversed()
    }
}

extension Event {
    /// Whether it shows that work is under way, which may yet lead to a stop.
    package func isActivity(under rules: RuleSet) -> Bool {
        switch kind {
        case _ where changesNode: true
        // A leader keeps sending to a node that is away, and keeps waiting for its own entry.
        // A removed leader may be ignored forever.
        case .network(.lost), .fact(.messageIgnored), .fact(.leader(.commitHeldBack)): false
        default: !kind.isIdle(under: rules)
        }
    }
}

extension Duration {
    /// In whole seconds, or below a second in whole milliseconds.
    package var roundedDown: Duration {
        let unit: Microseconds = microseconds < 1_000_000 ? 1_000 : 1_000_000
        return Duration(microseconds: microseconds / unit * unit)
    }
}

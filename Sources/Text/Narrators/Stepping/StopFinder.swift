import RaftSim

/// The rule for where steps end. It reads consecutive moves, and lists the stops among them.
///
/// - A move with news for the `StepTarget` is a stop. Election timeouts at one instant share a
///   stop, and so do commands that are proposed together.
/// - With `StepTarget.stages`, the stop comes after the node has sent its messages, or has told
///   Raft what it applied, if it does that at the same instant and no other news intervenes.
///   A granted vote waits for its reply even if that takes a disk write.
/// - With that target, a campaign's stop is where it sends its requests, which is after it has
///   counted its own vote. Campaigns that begin at one instant share the stop of the last to send.
///   A campaign that the user has ordered has its stop at that action.
/// - A delivery by hand is a stop, and no later move postpones it.
/// - With that target, the last change of a node before a lull or an action is a stop too.
///
/// The stops depend only on the events, so they are the same in both directions, and on a replay.
package struct StopFinder: Sendable {
    package private(set) var stops: [StepStop] = []
    /// How many moves have been made after the last one that was read.
    package private(set) var moves: Int

    private let target: StepTarget
    /// How long no node must change for the cluster to be at rest.
    package let lull: Duration
    /// Observed nodes have no phases to wait for.
    private let isObserved: Bool
    /// A stop that later moves may still postpone.
    private var open: OpenStop?
    /// The last change since the previous stop.
    private var lastChange: StepStop?

    /// A commit can take a heartbeat to reach the followers, and its reply part of another.
    private static let heartbeatsPerLull = 3
    /// An observed cluster's heartbeat interval is unknown. The labs' are half of this at most.
    private static let observedTicksPerLull = 30

    private struct OpenStop: Sendable {
        var stop: StepStop
        /// The event that triggered its move.
        let trigger: Event
        /// The phase of that node's ready loop that belongs to the stop.
        let lastPhase: LoopEvent?
        /// The number of the event that has granted a vote, until the reply is sent.
        let unsentVote: Int?

        var isAboutCampaigns: Bool { stop.event.milestone == .votesRequested }

        /// Whether a move shows the effect of the stop's news.
        func isCompleted(by move: [Event]) -> Bool {
            if let unsentVote { return move.contains { $0.sendsReply(to: unsentVote) } }
            guard let lastPhase else { return false }
            return move[0].node == trigger.node && move[0].kind == .loop(lastPhase)
        }
    }

    package init(_ target: StepTarget, in world: Simulation, after moves: Int) {
        self.target = target
        self.moves = moves
        isObserved = world.isObserved
        let options = world.setup.options
        lull =
            options.tick
            * (isObserved ? Self.observedTicksPerLull : Self.heartbeatsPerLull * options.heartbeat)
    }

    /// The first move read so far that later ones may yet make a stop.
    package var undecided: StepStop? { open?.stop ?? lastChange }

    /// Whether it depends on later moves if this one is a stop.
    func mayStop(atMove move: Int) -> Bool { open?.stop.moves == move || lastChange?.moves == move }

    package mutating func read(_ events: [Event]) {
        moves += 1
        guard let trigger = events.first, !postponeOpenStop(to: events, trigger) else { return }
        if let change = lastChange, isLast(change.event, before: trigger) { finish() }
        if let news = target.news(in: events) {
            openStop(for: news, in: events)
            if isObserved { finish() }
        } else if target == .stages {
            noteChange(in: events)
        }
    }

    /// An idle cluster makes thousands of moves for one key. In a debug build, a plain loop reads
    /// them several times faster than the generic algorithms and key paths do.
    private mutating func noteChange(in move: [Event]) {
        var campaign: Event?
        var change: Event?
        var index = 0
        while index < move.count {
            if move[index].milestone == .campaignBegun { campaign = move[index] }
            if move[index].changesNode { change = move[index] }
            index += 1
        }
        if let campaign {
            // This is the campaign's stop only if it never sends a request, as after a crash.
            lastChange = StepStop(moves: moves, event: campaign)
        } else if let change, !move.contains(where: { $0.isAftermathOfElection }) {
            lastChange = StepStop(moves: moves, event: change, isLastChange: true)
        }
    }

    /// Decides the remaining stops. Call this if no move follows.
    package mutating func finish() {
        closeOpenStop()
        if let change = lastChange.take() { stops.append(change) }
    }

    /// Whether a lull or an action follows a change. A campaign gets its stop at its requests, so
    /// only the action that prevents those counts for it.
    private func isLast(_ change: Event, before trigger: Event) -> Bool {
        if trigger.time > change.time + lull { return true }
        guard change.milestone == .campaignBegun else { return trigger.news.isAction }
        return trigger.node == change.node && trigger.deed == .crash
    }

    /// - Returns: whether this move has become part of the open stop.
    private mutating func postponeOpenStop(to events: [Event], _ trigger: Event) -> Bool {
        guard let current = open else { return false }
        let awaitsWrite: Bool = current.unsentVote != nil || current.isAboutCampaigns
        let patience: Duration = awaitsWrite ? lull : .zero
        guard trigger.time <= current.trigger.time + patience else {
            closeOpenStop()
            return false
        }
        let news: Event? = target.news(in: events)
        if trigger.sharesStop(with: current.trigger) {
            openStop(for: news ?? current.stop.event, in: events)
            return true
        }
        guard news == nil, !trigger.news.isAction else {
            closeOpenStop()
            return false
        }
        if current.isAboutCampaigns { return addRival(in: events, to: current.stop) }
        guard current.isCompleted(by: events) else { return false }
        open?.stop.moves = moves
        lastChange = nil
        closeOpenStop()
        return true
    }

    /// - Returns: whether another candidate of the open stop sends its requests in this move.
    private mutating func addRival(in move: [Event], to stop: StepStop) -> Bool {
        guard let request = move.first(where: { $0.milestone == .votesRequested }) else {
            return false
        }
        // The stop is about the campaign that has begun last, so that History ends with its row.
        open?.stop = StepStop(
            moves: moves, event: request.cause > stop.event.cause ? request : stop.event)
        lastChange = nil
        return true
    }

    private mutating func openStop(for news: Event, in move: [Event]) {
        lastChange = nil
        open = OpenStop(
            stop: StepStop(moves: moves, event: news), trigger: move[0],
            lastPhase: phase(after: move[0]), unsentVote: unsentVote(in: move))
        if move.contains(where: { $0.isByHand }) { closeOpenStop() }
    }

    private mutating func closeOpenStop() {
        if let stop = open.take()?.stop { stops.append(stop) }
    }

    private func unsentVote(in move: [Event]) -> Int? {
        guard target == .stages, let vote = move.last(where: { $0.milestone == .voteGranted })
        else { return nil }
        return move.contains { $0.sendsReply(to: vote.number) } ? nil : vote.number
    }

    /// The phase that shows the effect of a move with news.
    private func phase(after trigger: Event) -> LoopEvent? {
        guard target == .stages, !trigger.news.isAction else { return nil }
        switch trigger.kind {
        case .loop(.sending): return nil
        case .loop(.applied): return .advanced
        default: return .sending
        }
    }
}

extension Event {
    /// Whether it changes a role, a term, a known leader, a log, or a commit, applied or match
    /// index.
    package var changesNode: Bool {
        switch kind {
        case _ where endsChange: true
        case .fact(.leader(.acknowledged(_, let from, let to))): to > from
        case .observed(.noted), .observed(.lostSight): false
        case .observed, .loop(.applied): true
        default: false
        }
    }

    /// Whether it is a minor vote or defeat. A leader's message or the next election follows those,
    /// so the change that they make is never the last.
    fileprivate var isAftermathOfElection: Bool {
        guard isMinor, case .fact(.election(let fact)) = kind else { return false }
        guard case .roleChanged(let change) = fact else { return true }
        return change.leader == .none
    }

    fileprivate func sendsReply(to decision: Int) -> Bool {
        if case .network(.sent) = kind { cause == decision } else { false }
    }

    /// Whether the user sees this event and an earlier one as one.
    func sharesStop(with earlier: Event) -> Bool {
        guard time == earlier.time else { return false }
        return switch (kind, earlier.kind) {
        case (.timer(.electionTimedOut), .timer(.electionTimedOut)): true
        case (.order(.proposed), .order(.proposed)): node == earlier.node
        default: false
        }
    }
}

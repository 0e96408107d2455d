/// Follows a node's election timer as Figure 2 defines it, to find one that refused RequestVotes
/// keep resetting.
struct ElectionTimer {
    private var ticks = 0
    private var refusals = 0
    private(set) var isPaused = false

    /// Rivals with the same timeouts must have timed out this often, over this many milliseconds.
    private static let (refusalLimit, timeLimit) = (5, 2_000)

    /// - Parameter tick: the milliseconds in a tick.
    mutating func check(_ step: NodeStep, _ tick: Int) -> AttachViolation? {
        switch step.request.action {
        case .tick: ticks += 1
        case .pause: isPaused = true
        case .resume, .crash, .restart: self = ElectionTimer()
        case .start, .deliver, .fail, .propose, .compact, .task, .arm: break
        }
        let refused = step.sent.count {
            $0.message.kind == .voteReply && $0.message.isSuccess == false
        }
        let mayReset =
            isPaused || step.answer.isBusy || refused < step.sent.count
            || step.delivered?.message.kind.asksForVote == false
        refusals += refused
        if mayReset { (ticks, refusals) = (0, 0) }
        guard refusals >= ElectionTimer.refusalLimit, ticks * tick >= ElectionTimer.timeLimit else {
            return nil
        }
        return .timerNeverExpired(milliseconds: ticks * tick, refusals: refusals)
    }
}

import Localization
import RaftSim

/// A leader's answer to the vote request that has made it step down.
package struct StepDownAnswer: Sendable {
    package let stepDown: Event
    package let answer: Event
    package let candidate: NodeID
    package let term: Term
    package let isGranted: Bool
    /// The event whose reason a headline gives.
    private(set) var explained: Event

    /// - Parameter later: the events that follow `event`.
    /// - Returns: nil unless a leader steps down in `event`, and answers in the same step.
    init?(_ event: Event, followedBy later: some Sequence<Event>) {
        guard let change = event.roleChange, change.isStepDown else { return nil }
        stepDown = event
        candidate = change.cause
        term = change.term
        for next in later where next.step == event.step && next.node == event.node {
            guard let vote = next.voteAnswer, vote.verdict != .ignored, !vote.isPreVote,
                vote.term == change.term, vote.candidate == change.cause
            else { continue }
            isGranted = vote.isVote
            answer = next
            explained = vote.isVote ? event : next
            return
        }
        return nil
    }

    init?(_ event: Event, in events: Window<Event>) {
        guard let index = events.index(ofNumber: event.number) else { return nil }
        self.init(event, followedBy: events[index...])
    }

    /// A node with a backlog handles many messages in one move, so the logs that it compared may
    /// have changed by now. The step down is then explained instead.
    func withCurrentReason(in world: Simulation) -> StepDownAnswer {
        guard let vote = answer.voteAnswer, vote.verdict == .refused(.logBehind) else {
            return self
        }
        let hasSameLogs: Bool =
            world.state(of: answer.node).last == vote.voterLast
            && world.state(of: candidate).last == vote.candidateLast
        var current: StepDownAnswer = self
        if !hasSameLogs { current.explained = stepDown }
        return current
    }

    func sentence(_ l10n: Localizer) -> String {
        l10n.say(
            isGranted ? "event.stepsDownAndVotes" : "event.stepsDownAndRefuses",
            "node" => stepDown.node, "candidate" => candidate, "term" => term)
    }
}

import RaftSim

/// A leader's answer to the vote request that has made it step down.
package struct StepDownAnswer: Sendable {
    package let stepDown: Event
    package let answer: Event
    package let candidate: NodeID
    package let term: Term
    package let isGranted: Bool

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
            return
        }
        return nil
    }

    init?(_ event: Event, in events: Window<Event>) {
        guard let index = events.index(ofNumber: event.number) else { return nil }
        self.init(event, followedBy: events[index...])
    }

    func sentence(_ l10n: Localizer) -> String {
        l10n.say(
            isGranted ? "event.stepsDownAndVotes" : "event.stepsDownAndRefuses",
            ["node": stepDown.node, "candidate": candidate, "term": term])
    }
}

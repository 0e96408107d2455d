import Localization
import RaftSim

/// Explains a term that nobody wins: each candidate's votes, the majority, and how there came to be
/// several candidates.
package struct LostTermExplainer: Localizing {
    package let l10n: Localizer
    private let tally: VoteTally
    private let quorum: Quorum
    /// Whether a candidate's own tally shows fewer votes than it was granted.
    private let hasUncountedVotes: Bool
    /// The candidates that started for the same reason at the same time, the earliest first.
    private var starts: [Start] = []
    private let slowVotes: SlowVotes?

    private struct Start {
        var nodes: NodeSet
        let reason: RoleReason
        let time: VirtualTime
    }

    /// - Parameter world: the world right after the event.
    /// - Returns: nil unless the event reports a lost term.
    package init?(_ event: Event, in world: Simulation, _ history: History, _ l10n: Localizer) {
        guard case .termLost(let term, let tally) = event.kind, let first = tally.results.first
        else { return nil }
        self.l10n = l10n
        self.tally = tally
        slowVotes = SlowVotes(in: world)
        quorum = world.quorum(of: first.candidate)
        hasUncountedVotes = tally.results.contains { result in
            guard let campaign = world.campaigns.latest(of: result.candidate) else { return false }
            return campaign.term == term && campaign.votes.granted.count < result.votes
        }
        let campaigns: [Event] = tally.results.compactMap { result in
            history.lastEvent(upTo: history.tipMoves) {
                $0.node == result.candidate && $0.number < event.number
                    && $0.roleChange.map { $0.to == .candidate && $0.term == term } == true
            }?.event
        }
        for campaign in campaigns.sorted(by: { $0.number < $1.number }) { noteStart(campaign) }
    }

    private mutating func noteStart(_ campaign: Event) {
        guard let reason = campaign.roleChange?.reason else { return }
        if starts.last?.reason == reason, starts.last?.time == campaign.time {
            starts[starts.count - 1].nodes.insert(campaign.node)
        } else {
            starts.append(Start(nodes: [campaign.node], reason: reason, time: campaign.time))
        }
    }

    package var votes: String {
        let all: String =
            hasUncountedVotes ? say("why.lost.withUncounted", "tally" => counts) : counts
        return slowVotes.map { all + " " + $0.explanation(l10n) } ?? all
    }

    private var counts: String {
        let votes: String = l10n.series(
            tally.results.map { say("why.lost.votes", count: $0.votes, "node" => $0.candidate) })
        guard quorum.outgoing == nil else { return say("why.lost.jointTally", "votes" => votes) }
        return say(
            "why.lost.tally",
            "votes" => votes, "needed" => quorum.needed, "voters" => quorum.voters.count)
    }

    /// A node that has heard of a term is in it, and could campaign only for a later one.
    /// Nil if a node may have forgotten its term.
    package var rivalry: String? {
        guard tally.isFinal, !starts.isEmpty else { return nil }
        return say("why.lost.together", "starts" => starts.map(clause).joined(separator: ", "))
    }

    private func clause(_ start: Start) -> String {
        let (nodes, time) = (l10n.names(start.nodes, most: .max), l10n.time(start.time))
        return switch start.reason {
        case .electionTimeout: say("why.lost.timedOut", "nodes" => nodes, "time" => time)
        case .preVoteWon:
            say("why.lost.passed", count: start.nodes.count, "nodes" => nodes, "time" => time)
        default: say("why.lost.ordered", count: start.nodes.count, "nodes" => nodes, "time" => time)
        }
    }
}

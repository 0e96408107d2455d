import Localization
import Narrators
import RaftSim

/// What a picture must show, in red, of the finding that has stopped an attached cluster.
package enum FindingEvidence {
    /// A node's illegal vote, or both of its votes in one term.
    case votes(voter: NodeID, [Campaign])
    /// A leader's matchIndex for a follower that doesn't have those entries, or hasn't said so.
    case matchIndex(leader: NodeID, follower: NodeID, LogIndex)

    private static let rulesForVoters: [Rule] = [
        .voteOncePerTerm, .logUpToDate, .lastTermFirst, .votesOfTerm,
    ]

    /// - Returns: nil if there is no such finding, or if the cards and logs show it anyway.
    init?(in world: Simulation) {
        guard let finding = world.stoppingFinding, finding.node != .none else { return nil }
        let evidence: FindingEvidence? =
            Self.votes(behind: finding, in: world) ?? Self.matchIndex(behind: finding, in: world)
        guard let evidence else { return nil }
        self = evidence
    }

    private static func votes(behind finding: ObservedMisstep, in world: Simulation) -> Self? {
        guard let rule = finding.violatedRule, rulesForVoters.contains(rule) else { return nil }
        let voter: NodeID = finding.node
        // A leader violates this rule as a candidate, by counting a vote of an earlier term.
        if rule == .votesOfTerm, world.state(of: voter).role == .leader { return nil }
        let elections: [Campaign] = world.campaigns.inOrder.filter { !$0.isPreVote }
        let latest: Campaign? = elections.filter {
            $0.candidate != voter && $0[voter].answer == .yes
        }.max { $0[voter].decision ?? 0 < $1[voter].decision ?? 0 }
        guard let latest else { return nil }
        guard rule == .voteOncePerTerm else { return .votes(voter: voter, [latest]) }
        let backed: [Campaign] = elections.filter {
            $0.term == latest.term && ($0.candidate == voter || $0[voter].answer == .yes)
        }
        return .votes(voter: voter, backed)
    }

    /// A recording names the second node of a finding only in its sentence.
    private static func matchIndex(behind finding: ObservedMisstep, in world: Simulation) -> Self? {
        let accusesLeader: Bool = finding.name == "matchIndex"
        guard accusesLeader || finding.violatedRule == .acknowledgeWhatMatched else { return nil }
        let words: [Substring] = finding.says.split { !$0.isASCII || !$0.isLetter && !$0.isNumber }
        let others: NodeSet = NodeSet(first: world.nodes.count).subtracting([finding.node])
        guard let other = others.first(where: { words.contains($0.description[...]) }) else {
            return nil
        }
        let leader: NodeID = accusesLeader ? finding.node : other
        let follower: NodeID = accusesLeader ? other : finding.node
        guard let match = world.indexes(of: follower, at: leader)?.match,
            accusesLeader || match > world.state(of: follower).lastIndex ?? .max
        else { return nil }
        return .matchIndex(leader: leader, follower: follower, match)
    }

    /// The node in whose row it is.
    package var node: NodeID {
        switch self {
        case .votes(let voter, _): voter
        case .matchIndex(_, let follower, _): follower
        }
    }

    /// Whether a node's ballot in a campaign is part of it.
    package func includes(_ node: NodeID, in campaign: Campaign) -> Bool {
        guard case .votes(node, let campaigns) = self else { return false }
        return campaigns.contains { $0.id == campaign.id }
    }

    /// The forms of a note for that row.
    func forms(_ l10n: Localizer) -> [String] {
        switch self {
        case .votes(_, let campaigns):
            let candidates: String = l10n.names(NodeSet(campaigns.map { $0.candidate }))
            return l10n.forms("card.illegalVote", "nodes" => candidates)
        case .matchIndex(let leader, _, let match):
            return l10n.forms("card.wrongMatch", "leader" => leader, "match" => match)
        }
    }
}

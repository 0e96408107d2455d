import Localization
import RaftSim

/// For a page, which has no columns: each candidate's tally, and each node's refusals.
///
/// A step changes few notes of a large election, so only those are worded again.
package struct BallotNotes {
    /// All that one part of a note depends on.
    private enum Fact: Equatable {
        case tally(Campaign, cannotWin: Bool)
        case refusal(of: NodeID, Ballot.Answer, isOutdated: Bool)
    }

    package private(set) var texts: [NodeID: String] = [:]
    private var facts: [NodeID: [Fact]] = [:]
    private var campaigns: [Campaign] = []
    /// The last entries of the former candidates, which may catch up after a refusal.
    private var lastEntries: [Position?] = []
    /// The campaign of an old term is shown only while its winner leads.
    private var leaders: NodeSet = []

    /// Whether a tally may say that a candidate cannot win.
    private var isSafetyGuaranteed = true

    package init() {}

    package init(_ world: Simulation, _ l10n: Localizer) { _ = update(to: world, l10n) }

    /// Returns the nodes whose notes have changed.
    package mutating func update(to world: Simulation, _ l10n: Localizer) -> NodeSet {
        let latest: [Position?] = world.campaigns.all.map {
            $0.outcome == .running ? nil : world.state(of: $0.candidate).last
        }
        let leading = NodeSet(
            world.campaigns.all.filter {
                $0.outcome == .won && world.leadership(of: $0.candidate) != nil
            }.map { $0.candidate })
        guard
            world.campaigns.all != campaigns || latest != lastEntries || leading != leaders
                || world.isSafetyGuaranteed != isSafetyGuaranteed
        else { return [] }
        isSafetyGuaranteed = world.isSafetyGuaranteed
        (campaigns, lastEntries, leaders) = (world.campaigns.all, latest, leading)
        var formats: [NodeID: BallotFormatter] = [:]
        var found: [[Fact]] = world.nodes.map { _ in [] }
        for campaign in world.currentCampaigns.reversed()
        where world.campaigns.latest(of: campaign.candidate)?.id == campaign.id {
            let (format, node) = (BallotFormatter(campaign, in: world, l10n), campaign.candidate)
            formats[node] = format
            found[node.arrayIndex].insert(.tally(campaign, cannotWin: format.cannotWin), at: 0)
            for voter in campaign.quorum.voters.intersection(NodeSet(first: found.count))
            where found[voter.arrayIndex].count < 3 {
                guard let answer = campaign[voter].answer else { continue }
                switch answer {
                case .no, .ignored:
                    found[voter.arrayIndex].append(
                        .refusal(of: node, answer, isOutdated: format.isOutdated(at: voter)))
                case .yes, .interrupted, .unknown: break
                }
            }
        }
        var changed: NodeSet = []
        for node in NodeSet(first: found.count) where found[node.arrayIndex] != facts[node] {
            facts[node] = found[node.arrayIndex]
            let parts = found[node.arrayIndex].compactMap { describe($0, at: node, formats) }
            let text = parts.isEmpty ? nil : parts.joined(separator: "; ")
            if text != texts[node] { changed.insert(node) }
            texts[node] = text
        }
        return changed
    }

    private func describe(
        _ fact: Fact, at node: NodeID, _ formats: [NodeID: BallotFormatter]
    ) -> String? {
        guard case .refusal(let candidate, let answer, _) = fact, let format = formats[candidate]
        else { return formats[node]?.tally }
        let refusal =
            if case .no = answer {
                format.say("ballot.noTo", "node" => candidate)
            } else {
                format.say("ballot.ignores", "node" => candidate)
            }
        return ([refusal] + format.reason(of: node).prefix(1)).joined(separator: ": ")
    }
}

import Narrators
import RaftSim
import TerminalUI

/// What a leader or candidate has counted. Every list of forms starts with the longest.
package struct SceneTally {
    /// One for each voter; empty if nothing is counted, or there are too many voters.
    package private(set) var boxes = ""
    /// What is counted, and how far that is, such as `entry 7: 1 of 5`.
    package private(set) var count: [String]
    /// What the count amounts to, such as `needs 3`.
    package private(set) var verdict: [String] = []
    /// What prevents a commit, apart from the count.
    package private(set) var caveats: [[String]] = []
    /// Whether nothing is left to wait for.
    package private(set) var isSettled = false
    /// The entry that is counted, and the followers whose copies are.
    package private(set) var copies: (index: LogIndex, nodes: NodeSet)?

    /// The votes of a campaign.
    init(_ campaign: Campaign, _ format: BallotFormatter, _ glyphs: Glyphs) {
        count = format.votes
        verdict = format.verdict
        guard campaign.isComplete else { return }
        boxes = TallyFormatter(campaign.votes.granted, of: campaign.quorum, format.l10n)
            .boxes(glyphs)
    }

    /// The acknowledgments of the entry that a leader is waiting for, or else of its last commit.
    /// - Parameter named: the entries that a page is about, or the selected one.
    /// - Returns: nil if too little is known about the leader.
    init?(
        of leader: NodeID, named: ClosedRange<LogIndex>?, in cluster: ClusterOverview,
        _ l10n: Localizer, _ glyphs: Glyphs
    ) {
        let (world, status) = (cluster.world, cluster.status(of: leader))
        guard let commit = status.commit, let last = status.lastIndex, last > 0 else { return nil }
        let index: LogIndex = Self.awaitedIndex(of: status, named: named) ?? commit
        guard let nodes = world.acknowledgers(of: index, at: leader) else { return nil }
        let quorum: Quorum = world.quorum(of: leader)
        let isFromOwnTerm: Bool = status.term(at: index) == status.term
        let isCommitted: Bool = index <= commit
        count = []
        if world.isDeposed(leader), let newer = cluster.statuses.compactMap({ $0.term }).max(),
            newer > status.term ?? 0
        {
            caveats.append(l10n.forms("tally.unaware", ["term": newer]))
        }
        // A commit is news until the nodes that have the entry and can hear of it have.
        let isKnownToAll: Bool = world.reachable(from: leader).intersection(nodes)
            .subtracting(world.nodesAware(ofCommitAt: index)).isEmpty
        if isCommitted, isKnownToAll || !isFromOwnTerm || !quorum.isReached(by: nodes) {
            count = l10n.forms("tally.committedUpTo", ["index": commit])
            isSettled = true
            return
        }
        let format = TallyFormatter(nodes, of: quorum, l10n)
        boxes = format.boxes(glyphs)
        count = Self.forms(ofEntry: index, shares: format.shares, l10n)
        copies = (index, nodes)
        if isCommitted {
            verdict = l10n.forms("tally.committed")
        } else if isFromOwnTerm {
            verdict = quorum.isReached(by: nodes) ? l10n.forms("tally.majority") : format.needs
        }
        if !isCommitted { addOlderEntry(upTo: index, of: status, in: cluster, l10n) }
    }

    /// The uncommitted entry that is named, or else the first one from the leader's own term,
    /// which is the first that a count can commit (§5.4.2). Without one, it is the last entry.
    private static func awaitedIndex(of leader: NodeState, named: ClosedRange<LogIndex>?)
        -> LogIndex?
    {
        let (commit, last) = (leader.commit ?? 0, leader.lastIndex ?? 0)
        guard commit < last else { return nil }
        if let named, named.overlaps(commit + 1...last) { return max(commit + 1, named.lowerBound) }
        let firstOwn: LogIndex = (commit + 1..<last + 1).partitioningIndex {
            leader.term(at: $0) == leader.term
        }
        return min(firstOwn, last)
    }

    private static func forms(ofEntry index: LogIndex, shares: [String], _ l10n: Localizer)
        -> [String]
    {
        shares.map { l10n.say("tally.entry", ["index": index, "share": $0]) }
            + shares.suffix(1).map { l10n.say("tally.bareEntry", ["index": index, "share": $0]) }
    }

    /// Says why the last uncommitted entry from an older term has to wait (Figure 8).
    private mutating func addOlderEntry(
        upTo counted: LogIndex, of leader: NodeState, in cluster: ClusterOverview, _ l10n: Localizer
    ) {
        let index: LogIndex = leader.term(at: counted) == leader.term ? counted - 1 : counted
        guard index > leader.commit ?? 0, let term = leader.term(at: index), term != leader.term
        else { return }
        let forms: [String]
        if index <= cluster.committed {
            // An earlier leader has committed it, which this one can't know.
            forms = l10n.forms("tally.olderTermUnproven", ["index": index, "term": term])
        } else {
            // Of a leader with a bug, or of foreign code, we know only what the rule says.
            forms = l10n.forms(
                cluster.world.nodesFollowRules ? "tally.olderTerm" : "tally.olderTermByRule",
                ["index": index, "term": term])
        }
        caveats.insert(forms, at: 0)
    }
}

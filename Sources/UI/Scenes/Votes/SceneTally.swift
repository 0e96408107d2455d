import Localization
import Narrators
import RaftSim
import TerminalUI

/// What a leader or candidate has counted: votes, or the acknowledgments of one entry.
package struct SceneTally {
    package enum Subject: Equatable {
        case votes, preVotes
        case entry(LogIndex)
    }

    package enum Verdict: Equatable {
        /// It is waiting for more.
        case counting
        /// The candidate has voted for itself, which counts once it is on disk.
        case savingOwnVote
        /// It has enough, and has yet to act on that.
        case majority
        case won, passedPreVote, wonWithoutMajority, ended, cannotWin
        case committed
        /// The voters that can still acknowledge the entry are no majority.
        case cannotCommit
        /// The entry is from an older term, so no count commits it (§5.4.2).
        case undecidable
    }

    /// The count among one set of voters.
    package struct Share: Equatable {
        package let counted: Int
        package let needed: Int
        package let voters: Int
    }

    package let subject: Subject
    package let verdict: Verdict
    /// Whether more may have been counted than a log shows.
    package private(set) var isLowerBound = false
    /// The forms of why an entry from an older term has to wait (Figure 8); empty if none does.
    package private(set) var caveat: [String] = []
    private let counted: NodeSet
    private let quorum: Quorum

    init(_ campaign: Campaign, in world: Simulation) {
        subject = campaign.isPreVote ? .preVotes : .votes
        counted = campaign.votes.granted
        quorum = campaign.quorum
        isLowerBound = !campaign.isComplete
        let hasMajority: Bool = campaign.quorum.isReached(by: campaign.votes.granted)
        switch campaign.outcome {
        case .won where hasMajority || !campaign.isComplete:
            verdict = campaign.isPreVote ? .passedPreVote : .won
        case .won: verdict = .wonWithoutMajority
        case .ended: verdict = .ended
        case .running where world.cannotWin(campaign): verdict = .cannotWin
        case .running where !campaign.isPreVote && world.nobodyCanWin(campaign.term):
            verdict = .cannotWin
        case .running where world.isSavingOwnVote(in: campaign): verdict = .savingOwnVote
        case .running: verdict = hasMajority ? .majority : .counting
        }
    }

    /// The acknowledgments of one of a leader's entries.
    /// - Returns: nil if too little is known, or if those acknowledgments haven't committed it.
    init?(of leader: NodeState, at index: LogIndex, in cluster: ClusterOverview, _ l10n: Localizer)
    {
        guard let commit = leader.commit, index > 0,
            let nodes = cluster.world.acknowledgers(of: index, at: leader.id)
        else { return nil }
        let isFromOwnTerm: Bool = leader.term(at: index) == leader.term
        subject = .entry(index)
        counted = nodes
        quorum = cluster.world.quorum(of: leader.id)
        guard index > commit else {
            guard isFromOwnTerm, quorum.isReached(by: nodes) else { return nil }
            verdict = .committed
            return
        }
        if !isFromOwnTerm {
            verdict = .undecidable
        } else if quorum.isReached(by: nodes) {
            verdict = .majority
        } else {
            let isStuck: Bool = Self.isStuck(leader, at: index, counted: nodes, in: cluster)
            verdict = isStuck ? .cannotCommit : .counting
        }
        caveat = Self.caveat(upTo: index, of: leader, in: cluster, l10n)
    }

    /// A joint configuration has two, and the old voters come first.
    package var shares: [Share] {
        [quorum.outgoing, quorum.incoming].compactMap { $0 }.map { half in
            Share(
                counted: half.voters.intersection(counted).count, needed: half.needed,
                voters: half.voters.count)
        }
    }

    /// Whether a leader gets no majority for an entry unless a link or a node comes back.
    private static func isStuck(
        _ leader: NodeState, at index: LogIndex, counted: NodeSet, in cluster: ClusterOverview
    ) -> Bool {
        let world: Simulation = cluster.world
        guard world.isSafetyGuaranteed, let term = leader.term else { return false }
        let entry = Position(index: index, term: term)
        if world.fate(of: entry).isSuperseded { return true }
        // A node in a later term rejects this leader's entries.
        let accepting = NodeSet(world.states.filter { $0.term ?? term <= term }.map { $0.id })
        let recipients: NodeSet = world.reachable(from: leader.id).intersection(accepting)
        var possible: NodeSet = counted.union(recipients).union([leader.id])
        let quorum: Quorum = world.quorum(of: leader.id)
        guard !quorum.isReached(by: possible) else { return false }

        // Any node can still acknowledge what it has, and over a cut link get what is in flight.
        var informed: NodeSet = world.copies(of: entry).holders
        for flight in cluster.flights {
            let message: Message = flight.message
            if message.to == leader.id, message.kind == .appendResponse {
                possible.insert(message.from)
            }
            let mayBeAccepted: Bool = message.from == leader.id && accepting.contains(message.to)
            if mayBeAccepted { informed.insert(message.to) }
        }
        for node in informed where world.node(node)?.isRunning == true {
            if !world.network[node, leader.id].isCut { possible.insert(node) }
        }
        return !quorum.isReached(by: possible)
    }

    private static func caveat(
        upTo counted: LogIndex, of leader: NodeState, in cluster: ClusterOverview, _ l10n: Localizer
    ) -> [String] {
        let index: LogIndex = leader.term(at: counted) == leader.term ? counted - 1 : counted
        guard index > leader.commit ?? 0, let term = leader.term(at: index), term != leader.term
        else { return [] }
        if index <= cluster.committed {
            // An earlier leader has committed it, which this one can't know.
            return l10n.forms("tally.olderTermUnproven", "index" => index, "term" => term)
        }
        // Of a leader with a bug, or of foreign code, we know only what the rule says.
        return l10n.forms(
            cluster.world.nodesFollowRules ? "tally.olderTerm" : "tally.olderTermByRule",
            "index" => index, "term" => term)
    }
}

extension SceneTally {
    /// The forms of what it counts.
    package func subjectForms(_ l10n: Localizer) -> [String] {
        switch subject {
        case .votes: l10n.forms("tally.ofVotes")
        case .preVotes: l10n.forms("tally.ofPreVotes")
        case .entry(let index): l10n.forms("tally.ofEntry", "index" => index)
        }
    }

    /// The forms of its verdict, the longest first.
    package func verdictForms(_ l10n: Localizer) -> [String] {
        switch verdict {
        case .counting: countingForms(l10n)
        case .savingOwnVote: l10n.forms("tally.savingOwnVote")
        case .majority: l10n.forms("tally.hasMajority")
        case .won: l10n.forms("tally.elected")
        case .passedPreVote: l10n.forms("tally.passed").suffix(1)
        case .wonWithoutMajority: l10n.forms("tally.wonShort")
        case .ended: l10n.forms("tally.ended")
        case .cannotWin: l10n.forms("tally.hopeless")
        case .committed: l10n.forms("tally.committed").suffix(1)
        case .cannotCommit: l10n.forms("tally.stuck")
        case .undecidable: []
        }
    }

    private func countingForms(_ l10n: Localizer) -> [String] {
        let format = TallyFormatter(counted, of: quorum, l10n)
        guard !isLowerBound else {
            guard quorum.outgoing == nil else { return format.needsInAll }
            return l10n.forms("tally.hasAtLeast", "counted" => shares[0].counted)
        }
        return switch subject {
        case .votes: format.needs(.votes)
        case .preVotes: format.needs(.preVotes)
        case .entry: format.needs(.acknowledgments)
        }
    }
}

extension Simulation {
    /// Only a simulated node's disk is known.
    fileprivate func isSavingOwnVote(in campaign: Campaign) -> Bool {
        let candidate: NodeID = campaign.candidate
        let isUncounted: Bool =
            campaign[candidate].answer == .yes && !campaign.votes.granted.contains(candidate)
        return isUncounted && !campaign.isPreVote && source == .simulated
    }
}

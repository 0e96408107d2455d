import RaftCore

extension Simulation {
    /// The voters whose votes a running campaign has or may still get. Only what has already
    /// happened rules out a vote, and a loss does not if the request can be resent.
    package func openVoters(in campaign: Campaign) -> NodeSet {
        let mayResend = isObserved || options.resend
        let open = campaign.quorum.voters.filter { voter in
            let ballot = campaign[voter]
            switch (ballot.answer, ballot.stage) {
            case (.no(nil), .reply(.delivered)), (.no(_?), .reply): return false
            case (.yes, .reply(.lost)): return mayResend || ballot.isPending
            case (.yes, _), (_, .unasked): return true
            default: return mayResend || ballot.hasOpenRequest
            }
        }
        return campaign.votes.granted.union(NodeSet(open))
    }

    /// Whether a running campaign is certain to fail. A pre-vote never is, because a pre-candidate
    /// also counts the replies to its earlier rounds.
    package func cannotWin(_ campaign: Campaign) -> Bool {
        isSafetyGuaranteed && campaign.outcome == .running && !campaign.isPreVote
            && !campaign.quorum.isReached(by: openVoters(in: campaign))
    }

    /// Whether every campaign for a term has failed or must fail, and too few votes are left for
    /// another one.
    package func nobodyCanWin(_ term: Term) -> Bool {
        let rivals = campaigns.all.filter { $0.term == term && !$0.isPreVote }
        guard !hasHadLeader(term), !rivals.isEmpty else { return false }
        let bound: NodeSet = rivals.reduce([]) { $0.union($1.boundVoters) }
        let allFail: Bool = rivals.allSatisfy { rival in
            guard rival.outcome == .running else {
                return rival.outcome == .ended && rival.isComplete
            }
            let taken: NodeSet = bound.subtracting(rival.boundVoters)
            let open: NodeSet = openVoters(in: rival).subtracting(taken)
            return isSafetyGuaranteed && !rival.quorum.isReached(by: open)
        }
        let everyone = NodeSet(first: nodes.count)
        let free: NodeSet = everyone.subtracting(bound)
        // During a membership change, each node may have another quorum.
        return allFail && !everyone.contains { quorum(of: $0).isReached(by: free) }
    }

    /// The candidates that can still win. Unlike the ballot grid, this also foresees refusals.
    /// Nil if no theorem says which those are.
    package var contenders: NodeSet? {
        guard isSafetyGuaranteed else { return nil }
        let states = states
        let hopeful = campaigns.all.filter { campaign in
            guard campaign.outcome == .running, !campaign.isPreVote else { return false }
            let last = states[campaign.candidate.arrayIndex].last ?? .zero
            let open = openVoters(in: campaign).filter { id in
                let (voter, ballot) = (states[id.arrayIndex], campaign[id])
                let term = voter.term ?? 0
                if ballot.answer == .yes { return true }
                if term == campaign.term, voter.vote != NodeID.none {
                    return voter.vote == campaign.candidate
                }
                return term <= campaign.term && last.isUpToDate(with: voter.last ?? .zero)
            }
            return campaign.quorum.isReached(by: NodeSet(open))
        }
        return NodeSet(hopeful.map { $0.candidate })
    }

    /// Whether it is certain that no node that is up can win an election, however often it tries.
    package var isNobodyElectable: Bool { nodesFollowRules && electable == nil }

    /// The nodes that hold an entry and could win an election with the logs as they are (§5.4.1).
    ///
    /// A leader with a different entry at this index replaces it only on the nodes that its
    /// AppendEntries reach. If one of these nodes is elected first, the entry survives (Figure 8).
    package func electableHolders(of entry: Position) -> NodeSet {
        guard let states = states(knowing: .log) else { return [] }
        let electable = copies(of: entry).holders.filter { candidate in
            let last = states[candidate.arrayIndex].knownLog.last
            let supporters = NodeSet(
                states.filter { last.isUpToDate(with: $0.knownLog.last) }.map { $0.id })
            let quorum = quorum(of: candidate)
            return quorum.voters.contains(candidate) && quorum.isReached(by: supporters)
        }
        return NodeSet(electable)
    }
}

extension Campaign {
    package var hasSentRequest: Bool { ballots.contains { !$0.messages.isEmpty } }

    /// The nodes that can no longer vote for a rival. A crash can undo a vote until a message has
    /// been sent on the strength of it.
    fileprivate var boundVoters: NodeSet {
        let bound = NodeSet(first: ballots.count).filter { voter in
            voter == candidate ? hasSentRequest : self[voter].reply?.isGranted == true
        }
        return NodeSet(bound)
    }
}

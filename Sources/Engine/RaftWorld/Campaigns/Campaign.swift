import RaftCore

/// One node's attempt to win one term, or its pre-vote for that term.
package struct Campaign: Hashable, Sendable {
    package enum Outcome: Sendable { case running, won, ended }

    /// The number of the event that started it.
    package let id: Int
    package let candidate: NodeID
    /// The term that the candidate wants to lead.
    package let term: Term
    package let isPreVote: Bool
    package internal(set) var quorum: Quorum
    package internal(set) var outcome = Outcome.running
    package internal(set) var votes = ReceivedVotes(granted: [])
    /// Whether every message and answer is known. If not, `votes` is a lower bound.
    package internal(set) var isComplete = true
    /// How many identical campaigns in a row this one stands for.
    package internal(set) var rounds = 1
    /// Tells its candidate from the others in the record, and stays the same from term to term.
    package internal(set) var seat = 0
    var ballots: [Ballot]
    var told = ToldVotes()

    /// The terms of all its rounds. A pre-candidate asks for the same term each time.
    package var terms: ClosedRange<Term> { (isPreVote ? term : term - rounds + 1)...term }

    package subscript(voter: NodeID) -> Ballot {
        voter.arrayIndex < ballots.count ? ballots[voter.arrayIndex] : Ballot()
    }

    /// The nodes that have said yes, whether or not the candidate knows that.
    package var supporters: NodeSet {
        votes.granted.union(NodeSet(quorum.voters.filter { self[$0].answer == .yes }))
    }

    /// Whether both are elections for one term, or pre-votes for one term.
    package func competes(with other: Campaign) -> Bool {
        term == other.term && isPreVote == other.isPreVote
    }

    /// Whether it directly follows `other`, and has failed in exactly the same way.
    func repeats(_ other: Campaign) -> Bool {
        outcome == .ended && other.outcome == .ended && isPreVote == other.isPreVote
            && terms.lowerBound == other.term + (isPreVote ? 0 : 1) && votes == other.votes
            && quorum == other.quorum
            && ballots.elementsEqual(other.ballots) {
                $0.answer == $1.answer && $0.stage == $1.stage && !$0.isPending && !$1.isPending
            }
    }
}

/// One node's part in a campaign: the requests to it, its answer, and its replies.
package struct Ballot: Hashable, Sendable {
    package enum Answer: Hashable, Sendable {
        case yes
        case no(Reason?)
        /// The node dropped the request without a reply.
        case ignored(Reason?)
        /// The node stopped after the request arrived, and before it replied.
        case interrupted
        /// The node replied, but its answer is not reported.
        case unknown
    }

    package enum Reason: Hashable, Sendable {
        case votedFor(NodeID)
        case hasLeader(NodeID)
        case laterTerm, logBehind
    }

    package enum Fate: Hashable, Sendable {
        case inFlight, delivered, unknown
        case lost(LossReason)
    }

    /// How far the exchange has come.
    package enum Stage: Hashable, Sendable {
        case unasked
        case request(Fate)
        /// The node has an answer, but has not sent it.
        case decided
        case reply(Fate)
    }

    /// A request or a reply. Resends and duplicates have one each.
    package struct Transmission: Hashable, Sendable {
        package internal(set) var number: Int
        /// What a reply says; nil for a request, and if it is unknown.
        package let isGranted: Bool?
        package let isReply: Bool
        package internal(set) var fate: Fate
        /// The number of the event that sent, delivered or lost it, whichever came last.
        package internal(set) var event: Int
        /// For a request, the number of the event in which the voter handled it.
        var decision: Int?
        /// Whether the voter has handled this request, and has not sent its reply yet.
        var owesReply = false

        /// Whether this is a request that may have reached the voter, and has no reply yet.
        var awaitsReply: Bool {
            let mayHaveArrived = fate == .delivered || fate == .unknown
            return !isReply && mayHaveArrived && (decision == nil || owesReply)
        }
    }

    package internal(set) var answer: Answer?
    /// The number of the event that gave the answer.
    package internal(set) var decision: Int?
    /// The last entries that the voter compared (§5.4.1).
    package internal(set) var voterLast: Position?
    package internal(set) var candidateLast: Position?
    package internal(set) var messages: [Transmission] = []

    package var stage: Stage {
        if let reply { return .reply(reply.fate) }
        return answer != nil ? .decided : request.map { .request($0.fate) } ?? .unasked
    }

    /// The request that was answered, or else the one that has come the furthest.
    package var request: Transmission? {
        messages.first { decision != nil && $0.decision == decision } ?? furthest { !$0.isReply }
    }

    /// Of the replies that carry the answer, the one that has come the furthest.
    package var reply: Transmission? {
        furthest { $0.isReply && ($0.isGranted == true) == (answer == .yes) }
    }

    private func furthest(where matches: (Transmission) -> Bool) -> Transmission? {
        messages.first { matches($0) && $0.fate == .delivered }
            ?? messages.first { matches($0) && $0.fate == .inFlight }
            ?? messages.last(where: matches)
    }

    /// Whether a message is in flight, or the voter has yet to handle a request or send its reply.
    var isPending: Bool {
        hasOpenRequest || messages.contains { $0.fate == .inFlight || $0.owesReply }
    }

    var hasOpenRequest: Bool {
        messages.contains {
            !$0.isReply && $0.decision == nil && ($0.fate == .inFlight || $0.fate == .delivered)
        }
    }

    /// Records an answer. If a node is asked again, its yes stays, and only a yes replaces its no.
    @discardableResult
    mutating func decide(_ new: Answer, in event: Int) -> Bool {
        if answer == .yes { return false }
        if case .no = answer, new != .yes { return false }
        (answer, decision) = (new, event)
        return true
    }
}

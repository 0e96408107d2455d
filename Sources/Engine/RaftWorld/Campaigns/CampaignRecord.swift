import RaftCore

/// The campaigns since a leader was last established. The ballot grid, the headlines and `why not`
/// all read this record. It never affects the simulation or its digest.
package struct CampaignRecord: Sendable {
    /// In the order in which they started.
    package private(set) var all: [Campaign] = []
    /// How many older campaigns were dropped to limit the record's size.
    package private(set) var dropped = 0
    /// The established leader's campaign. It returns to `all` if a rival for its term appears.
    private var established: Campaign?
    /// The nodes that have replied to the leader of a term since a campaign last ended.
    private var followers: (term: Term, nodes: NodeSet) = (0, [])

    /// How many campaigns are kept, in addition to one for each node.
    private static let limit = 16

    /// A node's running campaign, or else its last one.
    package func latest(of node: NodeID) -> Campaign? {
        all.last { $0.candidate == node } ?? (established?.candidate == node ? established : nil)
    }

    /// The campaign that a vote request or a reply belongs to; nil if it has left the record.
    package func campaign(of flight: Flight) -> Campaign? {
        let (from, to, number) = (flight.message.from, flight.message.to, flight.number)
        let (candidate, voter) = flight.message.kind.isResponse ? (to, from) : (from, to)
        return find(candidate, voter) { $1.number == number }.map { all[$0.index] }
    }

    // MARK: Campaigns

    mutating func begin(_ campaign: Campaign) {
        end(at: campaign.candidate)
        while case let own = all.indices.filter({ all[$0].candidate == campaign.candidate }),
            let (earlier, later) = zip(own, own.dropFirst()).first(where: {
                all[$1].repeats(all[$0])
            })
        {
            all[later].rounds += all[earlier].rounds
            all.remove(at: earlier)
        }
        if let winner = established, winner.competes(with: campaign) {
            all.insert(winner, at: 0)
            established = nil
        }
        if all.count >= Self.limit + campaign.ballots.count,
            let oldest = all.firstIndex(where: { $0.outcome != .running })
        {
            dropped += all.remove(at: oldest).rounds
        }
        all.append(campaign)
    }

    mutating func end(at node: NodeID, as outcome: Campaign.Outcome = .ended) {
        guard let index = running(at: node) else { return }
        (all[index].outcome, followers) = (outcome, (0, []))
    }

    /// Records that a node leads a term, even if wrong code had already given up that campaign.
    mutating func win(_ term: Term, at node: NodeID) {
        end(at: node)
        guard let index = index(of: node, term, isPreVote: false) else { return }
        all[index].outcome = .won
        follow(node, in: term, by: [], all[index].quorum)
    }

    /// Records replies to a leader. Once a majority has replied, the finished campaigns leave.
    mutating func follow(_ leader: NodeID, in term: Term, by nodes: NodeSet, _ quorum: Quorum) {
        if term > followers.term { followers = (term, [leader]) }
        guard term == followers.term else { return }
        followers.nodes = followers.nodes.union(nodes)
        guard quorum.isReached(by: followers.nodes) else { return }
        followers = (0, [])
        let isContested = all.contains { $0.term > term && $0.outcome != .ended }
        let hasRival = all.contains {
            $0.term == term && !$0.isPreVote && $0.candidate != leader && $0.outcome != .ended
        }
        if !hasRival, let own = index(of: leader, term, isPreVote: false) { established = all[own] }
        all.removeAll {
            $0.outcome != .running && !($0.term > term ? isContested : $0.term == term && hasRival)
        }
        if !isContested { dropped = 0 }
    }

    func running(at node: NodeID) -> Int? {
        all.lastIndex { $0.candidate == node && $0.outcome == .running }
    }

    func index(of candidate: NodeID, _ term: Term, isPreVote: Bool) -> Int? {
        all.lastIndex { $0.candidate == candidate && $0.term == term && $0.isPreVote == isPreVote }
    }

    subscript(index: Int) -> Campaign {
        get { all[index] }
        _modify { yield &all[index] }
    }

    /// A voter's ballot in a campaign. The voter may have been added since the campaign began.
    subscript(index: Int, voter: NodeID) -> Ballot {
        get { all[index][voter] }
        _modify {
            while all[index].ballots.count <= voter.arrayIndex {
                all[index].ballots.append(Ballot())
            }
            yield &all[index].ballots[voter.arrayIndex]
        }
    }

    // MARK: Ballots

    /// The matching message between two nodes that had the latest event.
    func find(
        _ candidate: NodeID, _ voter: NodeID, where matches: (Campaign, Ballot.Transmission) -> Bool
    ) -> (index: Int, offset: Int)? {
        var (found, latest): ((Int, Int)?, Int) = (nil, -1)
        for index in all.indices where all[index].candidate == candidate {
            for (offset, message) in all[index][voter].messages.enumerated()
            where message.event > latest && matches(all[index], message) {
                (found, latest) = ((index, offset), message.event)
            }
        }
        return found
    }

    /// Records what an event means for the ballots.
    @inline(never)
    mutating func note(_ kind: Event.Kind, at node: NodeID, number event: Int, cause: Int) {
        switch kind {
        case .network(.delivered(let number, let kind, let from)) where kind.isAboutVotes:
            update(number, from: from, to: node) {
                ($0[$1].fate, $0[$1].event) = (.delivered, event)
            }
        case .network(.lost(let number, let kind, let from, let to, let why))
        where kind.isAboutVotes:
            update(number, from: from, to: to) { ($0[$1].fate, $0[$1].event) = (.lost(why), event) }
        case .observed(.lostSight(let number)):
            update(number, from: node) { $0[$1].fate = .unknown }
        case .network(.duplicated(let number, let copy)):
            update(number, from: node) { messages, offset in
                guard messages.last?.number != copy else { return }
                messages.append(messages[offset])
                messages[messages.count - 1].number = copy
            }
        case .observed(.voted(let candidate, let term?)):
            guard let index = index(of: candidate, term, isPreVote: false) else { return }
            self[index, node].decide(.yes, in: event)
        case .order(.crashed), .observed(.killed), .observed(.started), .cluster(.wiped),
            .cluster(.destroyed):
            stop(node, in: event)
        case .fact(let fact): note(fact, at: node, number: event, cause: cause)
        default: break
        }
    }

    private mutating func update(
        _ number: Int, from: NodeID, to: NodeID? = nil,
        _ change: (inout [Ballot.Transmission], Int) -> Void
    ) {
        for index in all.indices {
            let (isRequest, count) = (all[index].candidate == from, all[index].ballots.count)
            guard isRequest || to == nil || to == all[index].candidate else { continue }
            for voter in isRequest ? to.map({ [$0] }) ?? NodeSet(first: count) : [from] {
                let offset = all[index][voter].messages.firstIndex { $0.number == number }
                if let offset { return change(&self[index, voter].messages, offset) }
            }
        }
    }

    private mutating func note(_ fact: Fact, at voter: NodeID, number event: Int, cause: Int) {
        func decide(
            _ answer: Ballot.Answer, _ candidate: NodeID, _ term: Term, _ isPreVote: Bool,
            logs: (theirs: Position, ours: Position)? = nil
        ) {
            let request = find(candidate, voter) {
                $0.term == term && $0.isPreVote == isPreVote && !$1.isReply
                    && $1.fate == .delivered && $1.decision == nil && $1.event <= cause
            }
            guard let (index, offset) = request else { return }
            var ballot = self[index, voter]
            (ballot.messages[offset].decision, ballot.messages[offset].owesReply) = (
                event, logs != nil
            )
            if ballot.decide(answer, in: event)
                || ballot.answer == answer && ballot.voterLast == nil
            {
                (ballot.candidateLast, ballot.voterLast) = (logs?.theirs, logs?.ours)
                ballot.decision = event
            }
            self[index, voter] = ballot
        }
        switch fact {
        case .election(.voteGranted(let theirs, let ours, let term, let node, let isPre)):
            decide(.yes, node, term, isPre, logs: (theirs, ours))
        case .election(
            .voteRefused(let theirs, let ours, let term, let node, let other, let why, let isPre)):
            let reason: Ballot.Reason =
                switch why {
                case .staleTerm: .laterTerm
                case .alreadyVoted: .votedFor(other)
                case .knowsLeader: .hasLeader(other)
                case .logBehind: .logBehind
                }
            decide(.no(reason), node, term, isPre, logs: (theirs, ours))
        case .election(.voteIgnored(let node, let term, let leader, _, let isPre)):
            decide(.ignored(.hasLeader(leader)), node, term, isPre)
        case .messageIgnored(let kind, let node, let term, _, let why)
        where kind == .vote || kind == .preVote:
            decide(.ignored(why == .staleTerm ? .laterTerm : nil), node, term, kind == .preVote)
        default: break
        }
    }

    /// A node that stops loses its campaign, its queued requests and its unsent replies.
    private mutating func stop(_ node: NodeID, in event: Int) {
        end(at: node)
        for index in all.indices where all[index].isComplete {
            var ballot = self[index, node]
            for (offset, request) in ballot.messages.enumerated()
            where !request.isReply && request.fate == .delivered
                && (request.decision == nil || request.owesReply)
            {
                (ballot.messages[offset].decision, ballot.messages[offset].owesReply) = (
                    event, false
                )
                guard ballot.reply == nil else { continue }
                let hasRefused = ballot.messages.contains { $0.isReply }
                (ballot.answer, ballot.decision) = (hasRefused ? .no(nil) : .interrupted, event)
            }
            self[index, node] = ballot
        }
    }
}

extension MessageKind {
    /// Whether it is a RequestVote, a PreVote, or a reply to either.
    package var isAboutVotes: Bool { self == .vote || self == .voteResponse || isAboutPreVotes }
    var isAboutPreVotes: Bool { self == .preVote || self == .preVoteResponse }
}

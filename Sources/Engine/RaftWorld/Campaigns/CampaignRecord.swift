import RaftCore

/// The campaigns since a leader was last established. The ballot grid, the headlines and `why not`
/// all read this record. It never affects the simulation or its digest.
package struct CampaignRecord: Sendable {
    /// In the order in which they started. Functions that take or return an index refer to this.
    private var kept: [Campaign] = []
    /// How many older campaigns were dropped to limit the record's size.
    package private(set) var dropped = 0
    /// The ID of the established leader's campaign. It is not in `all`, but its ballots are kept up
    /// to date, because it returns there if a rival for its term appears.
    private var established: Int?
    /// Whether an event can change a ballot. Most of the time, none can.
    private(set) var isListening = false
    /// The nodes that have replied to the leader of a term since a campaign last ended.
    private var followers: (term: Term, nodes: NodeSet) = (0, [])

    /// How many campaigns are kept, in addition to one for each node.
    private static let limit = 16

    /// The campaigns to show, in the order in which they started.
    package var all: [Campaign] { established == nil ? kept : kept.filter { $0.id != established } }

    /// Whether `all` is empty.
    var isEmpty: Bool { kept.count == (established == nil ? 0 : 1) }

    /// A node's running campaign, or else its last one.
    package func latest(of node: NodeID) -> Campaign? { kept.last { $0.candidate == node } }

    /// The campaign that a vote request or a reply belongs to; nil if it has left the record.
    package func campaign(of flight: Flight) -> Campaign? {
        let (from, to, number) = (flight.message.from, flight.message.to, flight.number)
        let (candidate, voter) = flight.message.kind.isResponse ? (to, from) : (from, to)
        let campaign = find(candidate, voter) { $1.number == number }.map { kept[$0.index] }
        return campaign?.id == established ? nil : campaign
    }

    // MARK: Campaigns

    mutating func begin(_ campaign: Campaign) {
        var campaign: Campaign = campaign
        campaign.seat = seat(for: campaign.candidate)
        end(at: campaign.candidate)
        while case let own = kept.indices.filter({ kept[$0].candidate == campaign.candidate }),
            let (earlier, later) = zip(own, own.dropFirst()).first(where: {
                kept[$1].repeats(kept[$0])
            })
        {
            kept[later].rounds += kept[earlier].rounds
            kept.remove(at: earlier)
        }
        if kept.contains(where: { $0.id == established && $0.competes(with: campaign) }) {
            established = nil
        }
        if all.count >= Self.limit + campaign.ballots.count,
            let oldest = kept.firstIndex(where: { $0.outcome != .running && $0.id != established })
        {
            dropped += kept.remove(at: oldest).rounds
        }
        kept.append(campaign)
        isListening = true
    }

    /// The seat that a candidate has had so far, or else the first free one.
    private func seat(for candidate: NodeID) -> Int {
        let others: [Campaign] = all
        if let own = others.last(where: { $0.candidate == candidate }) { return own.seat }
        var seat = 0
        while others.contains(where: { $0.seat == seat }) { seat += 1 }
        return seat
    }

    mutating func end(at node: NodeID, as outcome: Campaign.Outcome = .ended) {
        guard let index = running(at: node) else { return }
        (kept[index].outcome, followers) = (outcome, (0, []))
    }

    /// Records that a node leads a term, even if wrong code had already given up that campaign.
    mutating func win(_ term: Term, at node: NodeID) {
        end(at: node)
        guard let index = index(of: node, term, isPreVote: false) else { return }
        kept[index].outcome = .won
        follow(node, in: term, by: [], kept[index].quorum)
    }

    /// Records replies to a leader. Once a majority has replied, the finished campaigns leave.
    mutating func follow(_ leader: NodeID, in term: Term, by nodes: NodeSet, _ quorum: Quorum) {
        if term > followers.term { followers = (term, [leader]) }
        guard term == followers.term else { return }
        followers.nodes = followers.nodes.union(nodes)
        guard quorum.isReached(by: followers.nodes) else { return }
        followers = (0, [])
        let isContested = all.contains { $0.term > term && $0.outcome != .ended }
        let hasRival = kept.contains {
            $0.term == term && !$0.isPreVote && $0.candidate != leader && $0.outcome != .ended
        }
        if !hasRival, let own = index(of: leader, term, isPreVote: false) {
            let winner = kept[own].id
            kept.removeAll { [established] in $0.id == established && $0.id != winner }
            established = winner
        }
        kept.removeAll { [established] campaign in
            let stillMatters =
                campaign.term > term ? isContested : campaign.term == term && hasRival
            return campaign.outcome != .running && campaign.id != established && !stillMatters
        }
        if !isContested { dropped = 0 }
        stopListeningIfSettled()
    }

    func running(at node: NodeID) -> Int? {
        kept.lastIndex { $0.candidate == node && $0.outcome == .running }
    }

    func index(of candidate: NodeID, _ term: Term, isPreVote: Bool) -> Int? {
        kept.lastIndex { $0.candidate == candidate && $0.term == term && $0.isPreVote == isPreVote }
    }

    /// A campaign and its rivals for the same term.
    func contest(of index: Int) -> [Campaign] { kept.filter(kept[index].competes) }

    subscript(index: Int) -> Campaign {
        get { kept[index] }
        _modify { yield &kept[index] }
    }

    /// A voter's ballot in a campaign. The voter may have been added since the campaign began.
    subscript(index: Int, voter: NodeID) -> Ballot {
        get { kept[index][voter] }
        _modify {
            isListening = true
            while kept[index].ballots.count <= voter.arrayIndex {
                kept[index].ballots.append(Ballot())
            }
            yield &kept[index].ballots[voter.arrayIndex]
        }
    }

    // MARK: Ballots

    /// The matching message between two nodes that had the latest event.
    func find(
        _ candidate: NodeID, _ voter: NodeID, where matches: (Campaign, Ballot.Transmission) -> Bool
    ) -> (index: Int, offset: Int)? {
        var (found, latest): ((Int, Int)?, Int) = (nil, -1)
        for index in kept.indices where kept[index].candidate == candidate {
            for (offset, message) in kept[index][voter].messages.enumerated()
            where message.event > latest && matches(kept[index], message) {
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
        default: return
        }
        stopListeningIfSettled()
    }

    private mutating func stopListeningIfSettled() {
        isListening = !isEmpty || kept.contains { $0.ballots.contains { $0.isPending } }
    }

    private mutating func update(
        _ number: Int, from: NodeID, to: NodeID? = nil,
        _ change: (inout [Ballot.Transmission], Int) -> Void
    ) {
        for index in kept.indices {
            let (isRequest, count) = (kept[index].candidate == from, kept[index].ballots.count)
            guard isRequest || to == nil || to == kept[index].candidate else { continue }
            for voter in isRequest ? to.map({ [$0] }) ?? NodeSet(first: count) : [from] {
                let offset = kept[index][voter].messages.firstIndex { $0.number == number }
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
        case .election:
            guard let answer = fact.voteAnswer else { return }
            let isReplied: Bool = answer.verdict != .ignored
            decide(
                Ballot.Answer(answer), answer.candidate, answer.term, answer.isPreVote,
                logs: isReplied ? (answer.candidateLast, answer.voterLast) : nil)
        case .messageIgnored(let kind, let node, let term, _, let why)
        where kind == .vote || kind == .preVote:
            decide(.ignored(why == .staleTerm ? .laterTerm : nil), node, term, kind == .preVote)
        default: break
        }
    }

    /// A node that stops loses its campaign, its queued requests and its unsent replies.
    private mutating func stop(_ node: NodeID, in event: Int) {
        end(at: node)
        for index in kept.indices where kept[index].isComplete {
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

extension Ballot.Answer {
    fileprivate init(_ answer: VoteAnswer) {
        self =
            switch answer.verdict {
            case .granted: .yes
            case .ignored: .ignored(.hasLeader(answer.rival))
            case .refused(.staleTerm): .no(.laterTerm)
            case .refused(.alreadyVoted): .no(.votedFor(answer.rival))
            case .refused(.knowsLeader): .no(.hasLeader(answer.rival))
            case .refused(.logBehind): .no(.logBehind)
            }
    }
}

extension MessageKind {
    /// Whether it is a RequestVote, a PreVote, or a reply to either.
    package var isAboutVotes: Bool { self == .vote || self == .voteResponse || isAboutPreVotes }
    var isAboutPreVotes: Bool { self == .preVote || self == .preVoteResponse }
}

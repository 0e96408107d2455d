import RaftSim

/// Checks every cell and tally of the campaigns against its own record of a run's messages and
/// decisions.
package struct BallotWitness {
    private struct Sent {
        let message: Message
        var fate = Ballot.Fate.inFlight
    }

    /// A request's candidate, voter and term.
    private struct Question: Hashable {
        let candidate: NodeID
        let voter: NodeID
        let term: Term
        let isPreVote: Bool
    }

    private var sent: [Int: Sent] = [:]
    private var decisions: [Question: [(event: Int, answer: Ballot.Answer, logs: [Position])]] = [:]
    private var lastStop: [NodeID: Int] = [:]
    private var leaders: [Term: NodeSet] = [:]
    /// The campaigns and terms that were declared lost.
    private var hopeless: Set<Int> = []
    private var lostTerms: Set<Term> = []

    package init() {}

    /// Records one move.
    package mutating func observe(_ events: [Event], in world: Simulation) {
        for flight in world.network.flights + world.network.droppedAtCut + world.endedFlights
        where flight.message.kind.isAboutVotes && sent[flight.number] == nil {
            sent[flight.number] = Sent(message: flight.message)
        }
        for event in events {
            switch event.kind {
            case .network(.delivered(let number, _, _)): sent[number]?.fate = .delivered
            case .network(.lost(let number, _, _, _, let why)): sent[number]?.fate = .lost(why)
            case .order(.crashed), .observed(.killed), .observed(.started), .cluster(.destroyed):
                lastStop[event.node] = event.number
            case .fact(.election(.roleChanged(let change))) where change.to == .leader:
                leaders[change.term, default: []].insert(event.node)
            case .observed(.became(.leader, let term?)):
                leaders[term, default: []].insert(event.node)
            case .fact(let fact): observe(fact, event)
            default: break
            }
        }
        hopeless.formUnion(world.campaigns.all.filter(world.cannotWin).map(\.id))
        lostTerms.formUnion(world.campaigns.all.map(\.term).filter(world.nobodyCanWin))
    }

    private mutating func observe(_ fact: Fact, _ event: Event) {
        func add(
            _ answer: Ballot.Answer, _ node: NodeID, _ term: Term, _ isPre: Bool,
            _ logs: Position...
        ) {
            let question = Question(
                candidate: node, voter: event.node, term: term, isPreVote: isPre)
            decisions[question, default: []].append((event.number, answer, logs))
        }
        switch fact {
        case .election(.voteGranted(let theirs, let ours, let term, let node, let isPre)):
            add(.yes, node, term, isPre, theirs, ours)
        case .election(
            .voteRefused(let theirs, let ours, let term, let node, let other, let why, let isPre)):
            let reasons: [VoteRefusal: Ballot.Reason] = [
                .staleTerm: .laterTerm, .alreadyVoted: .votedFor(other),
                .knowsLeader: .hasLeader(other), .logBehind: .logBehind,
            ]
            add(.no(reasons[why]), node, term, isPre, theirs, ours)
        case .election(.voteIgnored(let node, let term, let leader, _, let isPre)):
            add(.ignored(.hasLeader(leader)), node, term, isPre)
        case .messageIgnored(let kind, let node, let term, let own, let why)
        where kind == .vote || kind == .preVote:
            add(
                .ignored(why == .staleTerm && own > term ? .laterTerm : nil), node, term,
                kind == .preVote)
        default: break
        }
    }

    /// - Parameter counted: the votes that a candidate has in its own memory.
    /// - Returns: what is false or missing.
    package func faults(in world: Simulation, counted: (NodeID) -> NodeSet) -> [String] {
        var faults = lostTerms.filter { leaders[$0] != nil }.map { "term \($0) was won after all" }
        for state in world.states {
            let running = world.campaigns.all.filter {
                $0.candidate == state.id && $0.outcome == .running
            }
            let isPre = state.role == .preCandidate
            let terms =
                isPre || state.role == .candidate ? [(state.term ?? 0) + (isPre ? 1 : 0)] : []
            if running.map(\.term) != terms
                || running.contains(where: {
                    $0.isPreVote != isPre || $0.votes.granted != counted(state.id)
                        || $0.quorum != world.quorum(of: state.id)
                })
            {
                faults.append("the tally of \(state.id): \(running)")
            }
        }
        for campaign in world.campaigns.all {
            let hasLed = leaders[campaign.term]?.contains(campaign.candidate) == true
            if campaign.outcome == .won,
                hopeless.contains(campaign.id) || !hasLed && !campaign.isPreVote
            {
                faults.append("the victory of \(campaign)")
            }
            for voter in NodeSet(first: world.nodes.count) where voter != campaign.candidate {
                guard let fault = fault(of: voter, in: campaign, world) else { continue }
                faults.append(
                    "\(fault) of \(voter) in campaign \(campaign.id): \(campaign[voter])"
                )
            }
        }
        return faults
    }

    private func fault(of voter: NodeID, in campaign: Campaign, _ world: Simulation) -> String? {
        let (ballot, node, term) = (campaign[voter], campaign.candidate, campaign.term)
        let (ask, answer): (MessageKind, MessageKind) =
            campaign.isPreVote ? (.preVote, .preVoteResponse) : (.vote, .voteResponse)
        let requests = sent.filter { _, sent in
            sent.message.from == node && sent.message.to == voter && sent.message.kind == ask
                && sent.message.term == term
        }
        let replies = sent.filter {
            $1.message.from == voter && $1.message.to == node && $1.message.kind == answer
        }
        for claim in ballot.messages {
            guard let real = (claim.isReply ? replies : requests)[claim.number],
                real.fate == claim.fate,
                !claim.isReply || claim.isGranted == !real.message.reject
            else { return "a message" }
        }
        let yeses = replies.filter {
            !$1.message.reject && (campaign.isPreVote || $1.message.term == term)
        }
        if campaign.votes.granted.contains(voter), !yeses.contains(where: { $1.fate == .delivered })
        {
            return "the count"
        }
        let made =
            decisions[
                Question(candidate: node, voter: voter, term: term, isPreVote: campaign.isPreVote)]
            ?? []
        let hasStopped = lastStop[voter] ?? 0 > campaign.id
        switch ballot.answer {
        case nil: break
        case .interrupted: if !hasStopped || ballot.reply != nil { return "the crash" }
        case .no(nil): if ballot.reply?.isGranted != false { return "the refusal" }
        // Code that reports no log has no facts.
        case .yes where made.isEmpty: if yeses.isEmpty { return "the vote" }
        case let claim:
            guard let real = made.first(where: { $0.event == ballot.decision }),
                real.answer == claim,
                real.logs.isEmpty || real.logs == [ballot.candidateLast, ballot.voterLast]
            else { return "the answer" }
        }
        if ballot.stage == .decided, ballot.answer == .yes,
            world.node(voter)?.simulatedPeer?.isAtRest != false,
            world.node(voter)?.lacksRoom == false
        {
            return "the unsent reply"
        }
        // Messages do not say which round they are from, if a node asks for the same term again.
        guard !campaign.isPreVote, campaign.outcome == .running || lastStop[node] ?? 0 < campaign.id
        else { return nil }
        let open = requests.filter { $1.fate == .inFlight || $1.fate == .delivered }
        if !Set(open.keys).union(yeses.keys).isSubset(of: ballot.messages.map(\.number)) {
            return "a missing message"
        }
        let isYes = !yeses.isEmpty || !hasStopped && made.contains { $0.answer == .yes }
        if isYes && ballot.answer != .yes || !made.isEmpty && ballot.answer == nil {
            return "the missing answer"
        }
        return requests.isEmpty == (ballot.stage == .unasked) ? nil : "the stage"
    }
}

import RaftCore
import RaftStore

/// Feeds `campaigns` with what events alone do not say: roles, quorums and the fields of messages.
extension Simulation {
    private mutating func beginCampaign(of id: NodeID, _ term: Term, isPreVote: Bool, event: Int) {
        var campaign = Campaign(
            id: event, candidate: id, term: term, isPreVote: isPreVote, quorum: quorum(of: id),
            isComplete: source != .log, ballots: Array(repeating: Ballot(), count: nodes.count))
        campaign.told.followsVictory = !isPreVote && hasHadLeader(term)
        let state = state(of: id)
        switch source {
        case .simulated:
            // The node reports when it counts its own vote.
            campaign.ballots[id.arrayIndex].decide(.yes, in: event)
        case .attached, .log:
            guard isPreVote || state.term != term || state.vote ?? id == id else { break }
            campaign.ballots[id.arrayIndex].decide(.yes, in: event)
            campaign.votes.granted = [id]
        }
        campaigns.begin(campaign)
    }

    /// Records that a message has arrived, which may show that its sender follows a leader.
    @inline(never)
    mutating func noteFollower(_ message: Message) {
        guard message.kind.awaitedAs == .leader, case let state = state(of: message.to),
            state.role == .leader, let term = state.term, message.term == term || message.term == 0
        else { return }
        campaigns.follow(message.to, in: term, by: [message.from], quorum(of: message.to))
    }

    // MARK: Simulated nodes

    @inline(never)
    mutating func noteCampaign(_ event: Event) {
        let id = event.node
        switch event.kind {
        case .fact(.election(.roleChanged(let change))):
            if change.to == .leader { return campaigns.win(change.term, at: id) }
            campaigns.end(at: id, as: change.reason == .preVoteWon ? .won : .ended)
            guard change.to != .follower else { return }
            let isPre = change.to == .preCandidate
            beginCampaign(
                of: id, change.term + (isPre ? 1 : 0), isPreVote: isPre, event: event.number)
        case .fact(.election(.voteCounted)):
            guard let count = event.voteCount, let index = campaigns.running(at: id) else { return }
            campaigns[index].votes = ReceivedVotes(granted: count.grants, denied: count.refusals)
            campaigns[index].quorum = quorum(of: id)
        default: campaigns.note(event.kind, at: id, number: event.number, cause: event.cause)
        }
    }

    /// Adds a vote request or a reply to its ballot.
    /// - Parameter fields: what is reported of an observed message; nil for a simulated one.
    @inline(never)
    mutating func noteBallot(
        _ message: Message, _ fields: MessageFields? = nil, number: Int,
        fate: Ballot.Fate = .inFlight
    ) {
        let (from, to, isReply) = (message.from, message.to, message.kind.isResponse)
        let sent = Ballot.Transmission(
            number: number,
            isGranted: isReply ? fields.map { $0.isSuccess } ?? !message.reject : nil,
            isReply: isReply, fate: fate, event: eventCount)
        guard from != to else { return }
        if !isReply {
            guard let index = campaignIndex(asking: message) else { return }
            if let last = fields?.position { campaigns[index, to].candidateLast = last }
            // A resend replaces the lost requests, so that they do not pile up.
            campaigns[index, to].messages.removeAll {
                if case .lost = $0.fate { !$0.isReply } else { false }
            }
            campaigns[index, to].messages.append(sent)
        } else if let fields {
            noteObservedReply(message, fields, sent)
        } else if let (index, offset) = campaigns.find(
            to, from, where: { $1.decision == message.cause })
        {
            campaigns[index, from].messages[offset].owesReply = false
            campaigns[index, from].messages.append(sent)
        }
    }

    private mutating func campaignIndex(asking request: Message) -> Int? {
        let (id, term, isPreVote) = (request.from, request.term, request.kind == .preVote)
        if let index = campaigns.index(of: id, term, isPreVote: isPreVote) { return index }
        // A log may show the request before the candidate's new state, or instead of it.
        guard source == .log,
            term
                > max(
                    state(of: id).term ?? 0,
                    campaigns.latest(of: id).map {
                        $0.isPreVote ? 0 : $0.term
                    } ?? 0)
        else { return nil }
        beginCampaign(of: id, term, isPreVote: isPreVote, event: eventCount)
        return campaigns.running(at: id)
    }

    // MARK: Observed nodes

    /// Starts or ends a node's campaign after it has reported its state.
    mutating func noteRole(after old: NodeState, timesOut: Bool = false) {
        let (id, new) = (old.id, state(of: old.id))
        let running = campaigns.running(at: id).map { campaigns[$0] }
        guard let term = new.term ?? (new.role == old.role ? nil : running?.term) else { return }
        let isRetry = timesOut && new.role == .preCandidate
        guard new.role != old.role || new.term != old.term || isRetry else { return }
        switch new.role {
        case .leader: campaigns.win(term, at: id)
        case .follower: campaigns.end(at: id)
        case nil: if term > running?.term ?? term { campaigns.end(at: id) }
        case .candidate, .preCandidate:
            let isPreVote = new.role == .preCandidate
            let wanted = term + (isPreVote ? 1 : 0)
            if let running, running.term == wanted, !isRetry {
                if running.isPreVote == isPreVote { return }
                if running.isPreVote { campaigns.end(at: id, as: .won) }
            }
            beginCampaign(of: id, wanted, isPreVote: isPreVote, event: eventCount)
        }
    }

    /// Adds an observed reply to the ballot of the request that it answers.
    private mutating func noteObservedReply(
        _ reply: Message, _ fields: MessageFields, _ sent: Ballot.Transmission
    ) {
        let voter = reply.from
        let isPreVote = reply.kind.isAboutPreVotes
        // Without the request's term, only a granted vote says which term it is for.
        let isGrantedVote = sent.isGranted == true && !isPreVote
        let askedTerm = fields.requestTerm ?? (isGrantedVote ? fields.term : nil)
        let request = request(answeredBy: reply, fields, askedTerm: askedTerm)
        // Log output may omit the request.
        let campaignOfTerm = campaigns.index(
            of: reply.to, askedTerm ?? reply.term, isPreVote: isPreVote)
        guard let index = request?.index ?? campaignOfTerm else { return }
        var ballot = campaigns[index, voter]
        if let offset = request?.offset {
            ballot.messages[offset].decision = ballot.messages[offset].decision ?? eventCount
            ballot.messages[offset].owesReply = false
        }
        // The candidate counts the reply, so that outranks a vote which only the node's state
        // shows, even if the reply's answer is unknown.
        let isVoteOnlyInState = ballot.answer == .yes && ballot.reply == nil
        if isVoteOnlyInState, sent.isGranted != true {
            ballot.answer = nil
        }
        // Attached code has its reasons from `AttachedFacts`.
        let reason = source == .log ? loggedReason(of: reply, against: campaigns[index]) : nil
        let answer: Ballot.Answer = sent.isGranted.map { $0 ? .yes : .no(reason) } ?? .unknown
        let isNewAnswer = ballot.decide(answer, in: eventCount)
        if isNewAnswer, answer == .no(.logBehind) {
            ballot.voterLast = state(of: voter).last
        }
        ballot.messages.append(sent)
        campaigns[index, voter] = ballot
    }

    /// The latest unanswered request that an observed reply can belong to.
    /// - Parameter askedTerm: the term of that request, if the reply reveals it.
    private func request(answeredBy reply: Message, _ fields: MessageFields, askedTerm: Term?)
        -> (index: Int, offset: Int)?
    {
        let isPreVote = reply.kind.isAboutPreVotes
        func unansweredRequest(inTerm matches: (Term) -> Bool) -> (index: Int, offset: Int)? {
            campaigns.find(reply.to, reply.from) { campaign, message in
                campaign.isPreVote == isPreVote && matches(campaign.term) && message.awaitsReply
            }
        }
        let request = unansweredRequest { term in
            if let askedTerm { return term == askedTerm }
            // A voter adopts the term of a request before it replies, except in a pre-vote.
            return isPreVote || term <= fields.term ?? .max
        }
        // Some code fills in a reply's term before it adopts the term of the request.
        let mayHaveOldTerm = source.isAttached && fields.requestTerm == nil
        guard request == nil, mayHaveOldTerm else { return request }
        let adoptedTerm = state(of: reply.from).term ?? 0
        return unansweredRequest { $0 > reply.term && $0 <= adoptedTerm }
    }

    private func loggedReason(of reply: Message, against campaign: Campaign) -> Ballot.Reason? {
        if reply.term > campaign.term { return .laterTerm }
        let voter = state(of: reply.from)
        guard voter.term == campaign.term else { return nil }
        if let vote = voter.vote, vote != .none, vote != reply.to { return .votedFor(vote) }
        guard let own = voter.last, let theirs = campaign[voter.id].candidateLast else {
            return nil
        }
        return theirs.isUpToDate(with: own) ? nil : .logBehind
    }

    /// Counts a delivered reply, if its receiver still campaigns for the term that it answers.
    mutating func countObservedReply(_ reply: Message, number: Int) {
        let found = campaigns.find(reply.to, reply.from) { $1.number == number }
        guard let (index, offset) = found, let running = campaigns.running(at: reply.to),
            campaigns[running].competes(with: campaigns[index])
        else { return }
        switch campaigns[index, reply.from].messages[offset].isGranted {
        case true?: campaigns[running].votes.granted.insert(reply.from)
        case false?: campaigns[running].votes.denied.insert(reply.from)
        case nil: campaigns[running].isComplete = false
        }
    }
}

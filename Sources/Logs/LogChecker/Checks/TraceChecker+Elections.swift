/// Checks on votes and elections.
extension TraceChecker {
    /// - Parameter own: the voter's last entry, if the line that reports the vote names it.
    mutating func checkVote(
        of server: ServerID, from old: ServerState, to next: ServerState, own: LoggedPosition? = nil
    ) {
        guard let term = next.term, let vote = next.vote else { return }
        let isSameTerm = old.term == term
        guard let candidate = vote.server else {
            if isSameTerm, let lost = old.vote?.server {
                addViolation(
                    .vote(.forgotten(term: term, candidate: lost, isRestart: false)), server,
                    isSure: false)
            }
            return
        }
        guard !isSameTerm || old.vote != vote else { return }
        // A candidate that does not raise its term is reported separately.
        if isSameTerm, next.role == .candidate, candidate == server { return }
        // If starts are not logged, a follower may be a former candidate that crashed.
        let isForOther = candidate != server || next.role == .follower && seen.contains(.starts)
        if !isSameTerm, old.vote == vote, isForOther,
            seen.contains(.candidates) || seen.contains(.requests) && !seen.contains(.states),
            servers[candidate].last(asCandidateIn: term) == nil,
            // The candidate may have campaigned before a crash; only received requests show that.
            servers[candidate].oldInstances.isEmpty || seen.contains(.receivedRequests)
        {
            return ask(
                .candidacy(of: candidate, in: term), server,
                or: .vote(.carriedOver(candidate: candidate, term: term)))
        }
        recordVote(
            of: server, to: candidate, in: term, own: own ?? lastKept(from: old, to: next, in: term)
        )
    }

    /// The last entry that a server certainly had when it voted: one that is in its log both before
    /// and after. Replaced entries may have been deleted before the vote, and entries of the vote's
    /// own term arrived after it.
    private func lastKept(from old: ServerState, to next: ServerState, in term: Int)
        -> LoggedPosition?
    {
        guard let before = old.log, let log = next.log else {
            guard let end = old.lastEntry ?? next.lastEntry, end.term ?? 0 < term else {
                return nil
            }
            return old.lastEntry == nil || next.lastEntry == nil || old.lastEntry == next.lastEntry
                ? end : nil
        }
        let end = min(before.lastIndex, log.lastIndex)
        let index = log.firstDifference(from: before).map { min($0 - 1, end) } ?? end
        guard index >= log.base, index >= before.base, let own = before.term(at: index), own < term
        else { return nil }
        return LoggedPosition(index: index, term: own)
    }

    /// Checks a vote against the server's earlier votes, and compares its log with the candidate's.
    mutating func recordVote(
        of server: ServerID, to candidate: ServerID, in term: Int, own: LoggedPosition?
    ) {
        recordRivalVote(server, for: candidate, in: term)
        if let before = servers[server].vote(in: term) {
            // In free text, a line about a past term may belong to another run.
            if isFreeText, term < servers[server].state.term ?? 0 { return }
            if before.candidate != candidate {
                confirmForgotten(of: server, in: term)
                addViolation(
                    .vote(.twice(term: term, first: before.candidate, second: candidate)), server)
            }
            return
        }
        servers[server].remember((term: term, candidate: candidate))
        guard candidate != server, let own, let ownTerm = own.term,
            let theirs = servers[candidate].last(asCandidateIn: term) ?? nil,
            let theirTerm = theirs.term
        else { return }
        if (theirTerm, theirs.index) < (ownTerm, own.index) {
            addViolation(
                .vote(.forOlderLog(candidate: candidate, term: term, theirs: theirs, own: own)),
                server)
        }
    }

    /// Records that a server says it is starting an election.
    mutating func noteCampaign(_ campaign: (server: ServerID, term: Int)) {
        addServers(through: campaign.server)
        servers[campaign.server].campaign = campaign.term
    }

    /// Notes a candidate that votes for a rival. Free text seldom logs its vote for itself.
    private mutating func recordRivalVote(_ server: ServerID, for candidate: ServerID, in term: Int)
    {
        guard isFreeText, candidate != server, servers[server].vote(in: term) == nil,
            servers[server].campaign == term
        else { return }
        // Some logs name the term being left; then the rival's campaign has a different term.
        let isSame = servers[candidate].campaign == term
        let violation = VoteViolation.twice(term: term, first: server, second: candidate)
        rivalVotes.append((finding(.vote(violation), server, at: location), isSame))
    }

    /// Reports candidates that voted for a rival, unless the log has pre-votes: a pre-candidate has
    /// not voted yet.
    mutating func resolveRivalVotes() {
        guard seen.isDisjoint(with: [.preVotes, .preVoteWords]) else { return }
        for (finding, isSame) in rivalVotes {
            guard case .vote(.twice(let term, _, let other)) = finding.violation,
                isSame || leaders[term]?.server == other
                    || servers[other].last(asCandidateIn: term) != nil
            else { continue }
            add(finding)
        }
    }

    /// Confirms a vote that was forgotten without a restart as a fault, once a second vote follows.
    private mutating func confirmForgotten(of server: ServerID, in term: Int) {
        for index in findings.indices where findings[index].server == server {
            if case .vote(.forgotten(term, _, false)) = findings[index].violation {
                findings[index].isDoubtful = false
            }
        }
    }

    // MARK: Elections

    /// - Parameter isSeen: whether the log shows what led up to the election.
    mutating func checkElection(of server: ServerID, in term: Int, isSeen: Bool) {
        if let other = leaders[term], other.server != server {
            return addViolation(.vote(.secondLeader(term: term, other: other.server)), server)
        }
        // The leader may be known already: a line in between may have omitted its role.
        guard leaders[term] == nil else { return }
        leaders[term] = (server, location)
        if isSeen { checkMajority(of: server, in: term) }
        checkCompleteness(of: server, in: term)
    }

    private mutating func checkMajority(of server: ServerID, in term: Int) {
        guard !seen.contains(.preVotes) else { return }
        guard seen.contains(.voteReplies) else {
            if !membersChanged { checkPossibleMajority(of: server, in: term) }
            return
        }
        let tally = servers[server].tally
        let counted = (tally.term == term ? tally.voters : []).union([server])
        guard let isElected = isMajority(counted, for: server) else { return }
        if isElected {
            seen.insert(.countedVotes)
            return
        }
        let given = servers.indices.filter {
            $0 == server || servers[$0].vote(in: term)?.candidate == server
        }
        // If enough votes were granted, report only if the log is known to show replies in order.
        guard
            isMajority(Set(given), for: server) == false || counted.count > 1
                || seen.contains(.countedVotes)
        else { return }
        if let old = servers[server].oldVotes.first(where: { !tally.voters.contains($0.voter) }) {
            addViolation(
                .vote(.countedStaleVote(term: term, voter: old.voter, old: old.term)), server)
        } else {
            let violation = VoteViolation.withoutMajority(
                term: term, share(of: counted, for: server))
            ask(.vote(for: server, in: term), server, or: .vote(violation))
        }
    }

    /// Checks a majority when replies are not logged: only votes for others count against a leader.
    private mutating func checkPossibleMajority(of server: ServerID, in term: Int) {
        let others = servers.indices.count {
            guard $0 != server, let vote = servers[$0].vote(in: term) else { return false }
            return vote.candidate != server
        }
        guard serverCount - others < majority else {
            let given = servers.indices.count {
                $0 != server && servers[$0].vote(in: term)?.candidate == server
            }
            // The votes may be printed later than the leader that they elected.
            if given + 1 < majority, !isFreeText, servers[server].state.vote != nil {
                let violation = VoteViolation.withoutLoggedMajority(
                    term: term, votes: given + 1, servers: serverCount)
                earlyDecisions.append(finding(.vote(violation), server, at: location))
            }
            return
        }
        let violation = VoteViolation.withoutMajority(
            term: term, VoteShare(count: serverCount - others, voters: serverCount))
        ask(.vote(for: server, in: term), server, or: .vote(violation))
    }

    /// Checks Leader Completeness: a leader has every entry committed before its term.
    private mutating func checkCompleteness(of server: ServerID, in term: Int) {
        guard let log = servers[server].state.log else { return }
        let end = committed.lastIndex(before: term)
        guard end > log.base, let entry = committed.term(at: end), log.term(at: end) != entry
        else { return }
        addViolation(.log(.leadsWithoutCommitted(index: end, term: entry)), server)
    }

    // MARK: Timers

    /// The thresholds of the checks on election timers. Logs have their own units of time, so the
    /// times are shares of the waits that the log shows.
    private enum TimerThreshold {
        /// A wait below this share of the shortest known one is too short for a random timeout.
        static let tooSoon = 0.3
        /// A silence above this share of the average wait is long enough to explain a timeout.
        static let nearlyATimeout = 0.8
        /// A leader that was still active this share of the average wait after its last
        /// AppendEntries had the chance to send a heartbeat.
        static let heartbeatDue = 0.5
        /// A busy machine upsets a timer once or twice. This many times suggest a bug.
        static let repetitions = 3
    }

    /// Checks what a server heard from its leader before it started the election of a term.
    mutating func checkSilence(before server: ServerID, in term: Int) {
        guard let shortestWait, let time = location.time else { return }
        checkEarlyCampaign(of: server, leaving: term - 1, at: time, shortestWait: shortestWait)
        checkSilentLeader(of: term - 1, toward: server, at: time)
    }

    /// Reports a server that keeps campaigning right after it has heard from its leader.
    private mutating func checkEarlyCampaign(
        of server: ServerID, leaving term: Int, at time: Double, shortestWait: Double
    ) {
        guard let heard = servers[server].heard, heard.term == term else { return }
        guard let heardAt = heard.location.time else { return }
        guard time - heardAt < shortestWait * TimerThreshold.tooSoon else { return }
        servers[server].earlyCampaigns.append(location)
        guard servers[server].earlyCampaigns.count == TimerThreshold.repetitions else { return }
        addViolation(
            .term(.campaignedDespiteLeader(leader: heard.leader, term: term)), server,
            at: servers[server].earlyCampaigns[0])
    }

    /// Suspects a leader that was running, yet sent a follower nothing until it timed out.
    private mutating func checkSilentLeader(of term: Int, toward server: ServerID, at time: Double)
    {
        let logsEveryRequest = seen.contains(.sentRequests) && !isFreeText
        guard logsEveryRequest, let averageWait = electionWaits.averageWait else { return }
        guard let leader = sittingLeader(of: term), leader != server else { return }
        guard !mayHaveBeenRemoved(server, by: leader) else { return }

        // A leader that has sent the server nothing has been silent since its election.
        let lastContact: LogLocation? =
            servers[leader].lastAppend[server] ?? leaders[term]?.location
        guard let silentSince = lastContact?.time, let lastActive = servers[leader].lastActive
        else { return }
        let isNearlyATimeout = time - silentSince > averageWait * TimerThreshold.nearlyATimeout
        // A leader that did nothing else either may have been frozen.
        let wasRunning = lastActive - silentSince > averageWait * TimerThreshold.heartbeatDue
        guard isNearlyATimeout, wasRunning else { return }
        // Reported at the leader's next line, unless that is a restart: then it was down.
        servers[leader].silence = (server, location)
    }

    /// The winner of a term, if it still considers itself the leader of that term.
    private func sittingLeader(of term: Int) -> ServerID? {
        guard let winner = leaders[term]?.server else { return nil }
        let stillLeads = servers[winner].state.role == .leader && servers[winner].state.term == term
        return stillLeads ? winner : nil
    }

    /// Whether a server may no longer be a voter. It may not know that, and campaign anyway.
    private func mayHaveBeenRemoved(_ server: ServerID, by leader: ServerID) -> Bool {
        let isConfigurationUnknown = membersChanged && servers[leader].state.members == nil
        return isConfigurationUnknown || !servers[leader].state.isVoter(server)
    }

    /// Notes a silent leader. A busy machine causes that now and then; a bug does so in every term.
    mutating func noteSilence(
        of leader: ServerID, toward follower: ServerID, at location: LogLocation
    ) {
        let term = servers[leader].state.term ?? 0
        let isKnown = silences.contains {
            if case .term(.leaderWasSilent(term, _)) = $0.violation { true } else { false }
        }
        guard !isKnown else { return }
        silences.append(
            finding(.term(.leaderWasSilent(term: term, follower: follower)), leader, at: location))
        guard silences.count == TimerThreshold.repetitions else { return }
        silences[0].isDoubtful = true
        add(silences[0])
    }

    /// Checks that timeouts are random: servers that wait equally long keep campaigning together.
    mutating func checkTimer(of server: ServerID, in term: Int) {
        let previous = servers[server].last(asCandidateIn: term - 1) != nil
        let isFirst = servers[server].candidacies.isEmpty && servers[server].heard == nil
        guard let time = location.time else { return }
        electionWaits.record(
            server, in: term, at: location, time: time,
            since: isFirst
                ? servers[server].startTime : previous ? electionWaits.last(of: server) : nil)
        guard let found = electionWaits.lockstep, electionWaits.isUnreported else { return }
        addViolation(
            .term(.identicalTimeouts(servers: found.servers, terms: found.terms)), nil,
            at: found.location)
        electionWaits.isUnreported = false
    }

    /// Counts the voters that agreed. In joint consensus, it uses the half that lacks a majority.
    func share(of agreed: Set<ServerID>, for server: ServerID) -> VoteShare {
        guard let groups = members(for: server).first,
            let group = groups.first(where: { agreed.intersection($0).count <= $0.count / 2 })
                ?? groups.first
        else { return VoteShare(count: agreed.count, voters: serverCount) }
        let isEverybody = groups.count == 1 && group.count == maxServers
        return VoteShare(
            count: agreed.intersection(group).count, voters: group.count,
            names: isEverybody ? [] : group.sorted(), isJoint: groups.count > 1)
    }
}

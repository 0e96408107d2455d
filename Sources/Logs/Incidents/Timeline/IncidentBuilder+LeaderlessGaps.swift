/// Thresholds in seconds. They allow for how lines are logged, whatever the cluster's settings.
private enum Seconds {
    /// Two times this close are the same instant, apart from rounding.
    static let rounding = 0.01
    /// A member logs the lines of one state change within this time.
    static let oneStateChange = 0.05
    /// The other side of a leadership transfer may log it this much later.
    static let transferDelay = 0.1
    /// With more slack than this, a timestamp is too vague to report fractions of a second.
    static let coarseSlack = 0.15
    /// An absence may be dated this long before the win of the leader that it removes.
    static let absenceBeforeWin = 0.2
    /// An absence and the end of a tenure are dated from different lines, up to this far apart.
    static let absenceNearEnd = 0.3
    /// The error of a timestamp that has whole seconds only.
    static let coarseTimestamp = 1.0
    /// The votes for a new leader, and the planned exit of the old one, are this near to the win.
    static let aroundWin = 1.0
    /// An operator who stops a whole cluster gets to every member within this time.
    static let shutdown = 30.0
    /// Losses of contact within five minutes of each other count as one recurring problem.
    static let flapping = 300.0
}

/// Thresholds in election timeouts.
private enum Timeouts {
    /// A leader that follows another this soon after it met the new term missed the election.
    static let missedElection = 0.25
    /// A leadership transfer waits for no timeout, so one that works is over well before that.
    static let smoothTransfer = 0.5
    /// Absences that overlap for less than this don't hold up an election.
    static let overlap = 0.5
    /// A stall can cause a timeout although it is a bit shorter: the last heartbeat came earlier.
    static let harmfulStall = 0.9
    /// A randomized timeout may take twice as long as the shortest one.
    static let longestWait = 2.0
    /// The longest wait, and the election that follows it.
    static let oneElection = 3.0
    /// Two of the longest waits. A longer gap has had an election that failed.
    static let twoElections = 4.0
    /// The members of a new cluster don't start together, so its first election may take longer.
    static let startup = 5.0
    /// Connections time out much later than leaders do, so their errors may come this late.
    static let connectionError = 10.0
}

/// Thresholds that count members, absences or lines.
private enum Counts {
    /// Unless a log lists the voters, assume at least the smallest cluster that survives a fault.
    static let assumedVoters = 3
    /// Two losses of contact may be a coincidence.
    static let flaps = 3
    /// Absences are compared in pairs, so this limit for each member bounds the time.
    static let absencesPerMember = 20
    /// A candidate repeats itself, so its first lines name every peer that doesn't answer.
    static let candidateLines = 1_000
    /// Two lines show that an error repeats. More would bury the other clues.
    static let repeatedClues = 2
}

/// Finds the periods without a leader, and their causes.
extension IncidentBuilder {
    typealias Gap = Incident.Gap

    var gaps: [Gap] {
        var gaps = [firstGap].compactMap(\.self)
        gaps += tenures.indices.compactMap {
            gap(after: tenures[$0], before: tenures.dropFirst($0 + 1).first)
        }
        if let down = records.earliest(.mostAreDown), gaps.isEmpty {
            let cause = event(.majorityAway, down, who: down.content.voters)
            gaps = [Gap(start: down.time, lastWrite: down.time, cause: cause)]
        }
        for index in gaps.indices {
            let gap = gaps[index]
            gaps[index].cause = loggedCause(of: gap) ?? gap.cause
            gaps[index].hasUndatedDeath = ids.contains {
                absences(of: $0, gap.lastWrite, gap.end ?? end).contains { $0.latestStart != nil }
            }
        }
        let lasting: [Event.Kind] = [.flapping, .olderCandidate, .unheard, .pause, .waitedForDisk]
        let same = Dictionary(
            grouping: gaps.indices.filter { lasting.contains(gaps[$0].cause.kind) }
        ) { gaps[$0].cause.who + [gaps[$0].cause.kind.rawValue] }
        for indices in same.values {
            for index in indices { gaps[index].occurrences = indices.count }
        }
        return gaps
    }

    /// The gap caused by failed elections before the first known leader.
    private var firstGap: Gap? {
        let next = tenures.first
        let asks = records.between(start, next?.start ?? end).filter(\.kind.isCandidacy)
        guard let first = asks.first else { return nil }
        // A single candidacy is normal, unless something else shows that it failed.
        let isRepeated = asks.count > 1
        let isOneOfManyGroups = first.source.group != nil
        let isNeverWon = next == nil && !isOneOfManyGroups
        let hasAbsentMember = ids.contains { absences[$0] != nil }
        guard isRepeated || isNeverWon || hasAbsentMember else { return nil }
        let outlastsStartup = next?.start ?? .infinity > first.time + Timeouts.startup * election
        guard outlastsStartup else { return nil }
        let until = next?.start ?? end
        let cause =
            missingMajority(from: first.time, to: until, seen: first)
            ?? failedElectionCause(from: first, to: until)
        return Gap(
            start: first.time, end: next?.start, lastWrite: first.time,
            isUpperBound: isUnseen(next, since: first.time), cause: cause)
    }

    /// Whether members whose logs are missing may have elected a leader earlier.
    private func isUnseen(_ next: LeaderTenure?, since start: Double) -> Bool {
        let until = next?.start ?? end
        let isCovered = byWriter.keys.contains { hasLog($0, at: start) && hasLog($0, at: until) }
        guard isCovered else { return true }
        guard let next else {
            let voters = max(Counts.assumedVoters, membership(at: end).voters.count)
            return logCount(at: end) < quorum(of: voters)
        }
        guard next.isInferred else { return false }
        let beforeWin = recordsLogged(
            about: next.leader ?? "", next.start - Seconds.aroundWin, next.start)
        return !beforeWin.has(.votes)
    }

    private func quorum(of voters: Int) -> Int { voters / 2 + 1 }

    /// The gap between two tenures; nil if the logs show no outage there.
    private func gap(after tenure: LeaderTenure, before next: LeaderTenure?) -> Gap? {
        guard tenure.end.isFinite else { return nil }
        let until = next?.start ?? end
        let around = records.between(
            tenure.end - election - tenure.tolerance,
            tenure.end + Seconds.transferDelay + tenure.tolerance)
        let handover = around.first {
            $0.kind == .handsOver && $0.writer == tenure.leader
                || $0.kind == .takesOver && $0.peer == tenure.leader
        }
        if handover != nil, isSmoothTransfer(from: tenure, to: next) { return nil }

        let laterAbsence = absences(of: tenure.leader ?? "", until, until + Seconds.aroundWin).first
        let leftOnPurpose = laterAbsence?.kind == .leaves
        let isUnwitnessed = tenure.leader == nil && !around.contains(where: \.kind.isCandidacy)
        let endsInShutdown = next == nil && isShutDown(at: tenure.end)
        if leftOnPurpose || isUnwitnessed || endsInShutdown { return nil }

        let absence = absence(ending: tenure, before: next)
        if absence == nil, isQuickUnseenChange(from: tenure, to: next) { return nil }
        return gap(after: tenure, before: next, absence, handover: handover)
    }

    /// Whether a leadership transfer worked, as far as the logs show.
    private func isSmoothTransfer(from tenure: LeaderTenure, to next: LeaderTenure?) -> Bool {
        let duration = (next?.start ?? end) - tenure.end
        if duration <= Timeouts.smoothTransfer * election + tenure.tolerance { return true }
        // Without the successor's log, only an election would show that the transfer failed.
        let isWinLogged = next?.isInferred == false
        let afterwards = records.between(tenure.end, tenure.end + Timeouts.oneElection * election)
        return !isWinLogged && !afterwards.contains(where: \.kind.isCandidacy)
    }

    /// Whether one of two leaders is unknown, and the change was too quick for an outage. If only
    /// one of many stores' logs is read, leaders come and go unseen.
    private func isQuickUnseenChange(from tenure: LeaderTenure, to next: LeaderTenure?) -> Bool {
        let duration = (next?.start ?? end) - tenure.end
        if tenure.leader == nil { return duration < election }
        guard let next, next.leader == nil else { return false }
        return tenure.stepDown?.kind != .lostMajority && duration < Seconds.oneStateChange
    }

    /// The absence of the leader that ended its tenure, if there is one.
    private func absence(ending tenure: LeaderTenure, before next: LeaderTenure?) -> MemberAbsence?
    {
        guard let leader = tenure.leader else { return nil }
        let latestWin = (next?.start ?? end) + (next?.record.slack ?? 0)
        let nearEnd = absences(
            of: leader, tenure.end - Seconds.absenceNearEnd - tenure.tolerance,
            tenure.end + Seconds.absenceNearEnd)
        return nearEnd.first { absence in
            let mayFollowOwnWin =
                tenure.isInferred || absence.start >= tenure.start - Seconds.absenceBeforeWin
            // An absence that began after the election did not cause it.
            let mayPrecedeNextWin = absence.isEstimated || absence.start <= latestWin
            return mayFollowOwnWin && mayPrecedeNextWin
        }
    }

    /// Dates a gap that is known to exist, and finds its cause.
    private func gap(
        after tenure: LeaderTenure, before next: LeaderTenure?, _ absence: MemberAbsence?,
        handover: TimedLogRecord?
    ) -> Gap {
        let until = next?.start ?? end
        let firstSign = min(tenure.end, absence?.start ?? tenure.end)
        // If a follower's timeout is the first sign, the leader fell silent some time before it.
        let timeout = timeout(ending: tenure).flatMap {
            $0.time - $0.slack <= firstSign + Seconds.rounding ? $0 : nil
        }
        var start = max(tenure.start, timeout.map(silence(before:)) ?? firstSign)
        // The line that best shows the end of the tenure. A step-down after the next leader's
        // election is only the old leader finding out.
        let timelyStepDown = tenure.stepDown.flatMap { $0.time <= until ? $0 : nil }
        let witness = timelyStepDown ?? tenure.leaderLost ?? tenure.record
        let majority = missingMajority(from: tenure.end, to: until, seen: witness)
        var cause: Event
        if let handover, absence == nil {
            cause = event(.handsOver, handover, who: [tenure.leader ?? ""])
        } else {
            cause = unplannedEnd(of: tenure, absence, witness, timeout: timeout, until: until)
        }
        // Writes can fail before the leader is gone, from the earliest of these signs on.
        var signs: [Double?] = [absence?.start, majority?.time, timeout.map(silence(before:))]
        let steppedDownWhileUp = absence == nil && witness.kind == .lostMajority
        if let majority, !isOneSided(majority, insteadOf: cause, at: start) {
            cause = majority
        } else if steppedDownWhileUp {
            // The length of a pause is logged, but that of a silence must be estimated.
            let isPause = cause.kind == .pause
            signs.append(isPause ? start - (cause.seconds ?? 0) : silence(before: witness))
            cause.isEstimated = !isPause
        }
        var lastWrite = signs.compactMap(\.self).reduce(start, min)
        let beganInLogs = tenure.start > self.start
        if beganInLogs { lastWrite = max(lastWrite, tenure.start) }
        // If no line dates a death, count only from when writes are known to have failed.
        let isUndated = ([cause] + cause.parts).contains { $0.latestTime != nil }
        if isUndated {
            lastWrite = min(until, firstCertainFailure(after: tenure, absence, majority) ?? until)
            start = max(start, lastWrite)
        }
        return Gap(
            start: start, end: next?.start, lastWrite: lastWrite,
            isUpperBound: isUnseen(next, since: tenure.end), isLowerBound: isUndated, cause: cause,
            leader: tenure.leader.map(names.name),
            isCoarse: next?.record.slack ?? 0 > Seconds.coarseSlack)
    }

    /// Why a tenure ended, if not by a leadership transfer.
    /// - Parameter timeout: a follower's timeout, if that is the first sign of the end.
    private func unplannedEnd(
        of tenure: LeaderTenure, _ absence: MemberAbsence?, _ witness: TimedLogRecord,
        timeout: TimedLogRecord?, until: Double
    ) -> Event {
        var cause = cause(of: tenure, absence, witness, until: until)
        guard let timeout else {
            if cause.kind == .unknown { cause.time = tenure.end }
            return cause
        }
        if cause.kind == .unknown {
            cause = event(.silent, timeout, who: [tenure.leader ?? ""], other: [timeout.writer])
        }
        cause.isEstimated = true
        return cause
    }

    /// Whether a majority only seems to be missing, in the view of the one member that has a log.
    /// A member that receives nothing cannot tell which side the fault is on.
    private func isOneSided(_ majority: Event, insteadOf cause: Event, at time: Double) -> Bool {
        let mayBeItsOwnFault = cause.kind == .pause || cause.kind == .lostContact
        let areOnlyUnreachable = majority.parts.allSatisfy { $0.kind == .unreachable }
        return mayBeItsOwnFault && areOnlyUnreachable && logCount(at: time) == 1
    }

    /// The first time at which the leader or its majority is known to have been gone.
    private func firstCertainFailure(
        after tenure: LeaderTenure, _ absence: MemberAbsence?, _ majority: Event?
    ) -> Double? {
        let times: [Double?] = [
            absence.map { $0.latestStart ?? $0.start }, tenure.stepDown?.time,
            tenure.leaderLost?.time,
            majority?.parts.map { $0.latestTime ?? $0.time }.max(),
        ]
        return times.compactMap(\.self).min()
    }

    /// The line in which a follower times out, if the leader's own log does not show the end.
    func timeout(ending tenure: LeaderTenure) -> TimedLogRecord? {
        guard let miss = tenure.leaderLost, tenure.stepDown == nil else { return nil }
        return isTimeout(miss) ? miss : nil
    }

    func isTimeout(_ record: TimedLogRecord) -> Bool {
        guard record.kind == .misses else { return false }
        if settings.system == .hashicorp { return true }
        // Other systems also log the loss of a leader when a higher term arrives.
        let sameChange = recordsLogged(
            by: record.writer, record.time - Seconds.oneStateChange,
            record.time + Seconds.oneStateChange)
        return sameChange.contains(where: \.kind.isCandidacy)
    }

    /// Whether the cluster was stopped on purpose, so that no member is left waiting for a leader.
    private func isShutDown(at time: Double) -> Bool {
        let exits: [MemberAbsence] = byWriter.keys.compactMap { absences[$0]?.last }.filter {
            $0.end.isInfinite && $0.start < time + Seconds.shutdown
        }
        guard exits.count == byWriter.count else { return false }
        return exits.max { $0.start < $1.start }?.kind == .stopped
    }

    // MARK: Causes

    /// The event for voters that were absent at the same time, if the rest were not a majority.
    private func missingMajority(from start: Double, to end: Double, seen: TimedLogRecord) -> Event?
    {
        let members = membership(at: start)
        let count =
            members.isListed
            ? members.voters.count : max(Counts.assumedVoters, members.voters.count)
        // A member that came back before the last election is not missing now.
        let elected = tenure(at: start).flatMap { $0.isInferred ? nil : $0.start } ?? -.infinity
        let all = members.voters.flatMap {
            absences(of: $0, max(start - election, min(elected, start)), end).prefix(
                Counts.absencesPerMember)
        }
        for last in all.sorted(by: { $0.start < $1.start }) where count > 1 {
            let overlapEnd = last.start + Timeouts.overlap * election
            let away = all.filter { $0.start <= last.start && $0.end > overlapEnd }
            let lacksQuorum = count - away.count < quorum(of: count)
            let beganInTime = last.start < end || last.start <= start
            guard lacksQuorum, beganInTime else { continue }
            let isNew = last.kind == .notStarted
            var event = event(
                isNew ? .joinedTooSoon : .majorityAway, last.record,
                who: isNew ? [last.id] : away.map(\.id),
                clues: away.flatMap { [$0.record] + $0.clues }
                    + (seen.kind == .leader ? [] : [seen]))
            (event.time, event.isEstimated) = (last.start, last.isEstimated)
            event.count = isNew ? quorum(of: count) : count
            event.parts = away.map(self.event(for:))
            return event
        }
        return nil
    }

    /// Why a tenure ended. The first explanation that fits wins.
    /// - Parameter record: the line that shows its end.
    private func cause(
        of tenure: LeaderTenure, _ absence: MemberAbsence?, _ record: TimedLogRecord, until: Double
    ) -> Event {
        guard let leader = tenure.leader else {
            return failedElectionCause(
                from: records.between(tenure.end).first(where: \.kind.isCandidacy) ?? record,
                to: until)
        }
        if let absence { return flapping(absence) ?? event(for: absence) }
        if record.kind == .lostMajority { return lostContact(record, until: until) }
        let near = records.between(tenure.end - election, min(until, tenure.end + election))
        let higher =
            record.kind == .meetsHigherTerm ? record : near.earliest(.meetsHigherTerm)
        if let higher, let cause = cause(ofHigherTerm: higher, deposing: leader, in: tenure) {
            return cause
        }
        let refusal = near.first {
            $0.kind == .refusesOld && $0.writer == leader && $0.time >= tenure.end
        }
        let next = self.tenure(at: until).flatMap { $0.start == until ? $0 : nil }
        if let refusal, let candidate = refusal.peer {
            let mayHaveRaisedTerm = higher?.peer == nil || higher?.peer == candidate
            // The winner's vote request may arrive after its first entry.
            let hadAlreadyWon = next?.leader == candidate && until <= refusal.time
            if mayHaveRaisedTerm, !hadAlreadyWon {
                return event(
                    .olderCandidate, refusal, who: [candidate], other: [leader], clues: [record])
            }
        }
        guard record.kind == .meetsHigherTerm else { return event(.unknown, record, who: [leader]) }
        if let next, next.record.kind == .follows, record.peer != nil {
            let followsAtOnce = until - record.time < Timeouts.missedElection * election
            if followsAtOnce, !recordsLogged(by: leader, record.time, until).has(.votes) {
                return event(.replaced, record, who: [leader], clues: [next.record])
            }
        }
        // A member that did not answer the leader's last request may be the one not hearing it.
        let others =
            record.peer.map { [$0] }
            ?? unanswered(recordsLogged(by: leader, tenure.start - election, tenure.start))
        return others.isEmpty
            ? event(.unknown, record, who: [leader])
            : event(.unheard, record, who: others, other: [leader])
    }

    /// Where the higher term that deposed a leader came from: a member that returned, a rival from
    /// the leader's own election, or an election while the leader stalled. Nil for none of these.
    private func cause(
        ofHigherTerm higher: TimedLogRecord, deposing leader: String, in tenure: LeaderTenure
    ) -> Event? {
        let longestWait = Timeouts.longestWait * election
        if let sender = higher.peer {
            let lately = higher.time - Timeouts.oneElection * election
            if let away = absences(of: sender, lately, higher.time).last {
                return flapping(away)
                    ?? event(.returns, higher, who: [sender], other: [leader], clues: [away.record])
            }
            let wasJustElected = tenure.end < tenure.start + election
            let beforeWin = recordsLogged(by: sender, tenure.start - longestWait, tenure.start)
            if wasJustElected, let role = beforeWin.last(where: \.kind.isRole),
                role.kind == .candidate
            {
                return event(.raisedTerm, higher, who: [sender], other: [leader], clues: [role])
            }
        }
        // An election caused by a stall may reach the leader a little later.
        let recent = absences(of: leader, max(tenure.start, tenure.end - longestWait), tenure.end)
        let stall = recent.last {
            $0.state == .standsStill && $0.length > Timeouts.harmfulStall * election
        }
        return stall.map(event(for:))
    }

    /// The cause when a leader stepped down and no member is known to have been absent.
    private func lostContact(_ record: TimedLogRecord, until: Double) -> Event {
        let losses = recordsLogged(
            by: record.writer, record.time - Timeouts.longestWait * election,
            min(until, record.time + Timeouts.connectionError * election)
        ).filter(\.kind.isLoss)
        let silent = Set(losses.compactMap(\.peer))
        let noConnectionFailed = losses.allSatisfy { $0.kind == .hearsNothing }
        let nextElectionWentWell =
            until - record.time < Timeouts.oneElection * election
            && tenure(at: until)?.start == until
        // If several peers fall silent at once on a working network, the leader itself paused.
        let isPause = silent.count > 1 && noConnectionFailed && nextElectionWentWell
        var event = event(
            isPause ? .pause : .lostContact, record, who: [record.writer], other: Array(silent),
            clues: Array(losses.prefix(Counts.repeatedClues)))
        event.seconds = losses.compactMap(\.content.seconds).max()
        return event
    }

    /// The event for a member that loses contact three or more times within minutes.
    private func flapping(_ absence: MemberAbsence) -> Event? {
        let kinds: [Event.Kind] = [.cutOff, .unreachable]
        let near = absences(
            of: absence.id, absence.start - Seconds.flapping, absence.start + Seconds.flapping
        ).filter {
            kinds.contains($0.kind)
        }
        guard kinds.contains(absence.kind), near.count >= Counts.flaps else { return nil }
        var event = event(
            .flapping, absence.record, who: [absence.id],
            clues: near.prefix(Counts.flaps).map(\.record))
        event.count = near.count
        return event
    }

    private func unanswered(_ records: ArraySlice<TimedLogRecord>) -> [String] {
        let records = records.prefix(Counts.candidateLines)
        let asked = Set(records.filter { $0.kind == .asks || $0.kind.isLoss }.compactMap(\.peer))
        return Array(
            asked.subtracting(records.all(.isAnswered).compactMap(\.peer)))
    }

    /// Why a candidate does not win.
    func failedElectionCause(from first: TimedLogRecord, to end: Double) -> Event {
        let candidate = first.writer
        let logged = recordsLogged(by: candidate, first.time, end)
        if let refusal = logged.earliest(.isTooOld), let other = refusal.peer {
            return event(.tooOldToWin, refusal, who: [candidate], other: [other], clues: [first])
        }
        let silent = unanswered(logged).sorted()
        let errors = silent.compactMap { id in
            logged.prefix(Counts.candidateLines).first { $0.peer == id && $0.kind.isLoss }
        }
        return event(.unanswered, first, who: [candidate], other: silent, clues: errors)
    }

    func event(for absence: MemberAbsence) -> Event {
        var event = event(absence.kind, absence.record, who: [absence.id], clues: absence.clues)
        (event.time, event.isEstimated) = (absence.start, absence.isEstimated)
        event.latestTime = absence.latestStart
        if absence.end.isFinite { event.seconds = (absence.trueEnd ?? absence.end) - absence.start }
        return event
    }

    /// A cause that a log states outright, and that says more than which member was absent.
    private func loggedCause(of gap: Gap) -> Event? {
        let until = gap.end ?? end
        if let first = restores.first(where: { gap.lastWrite <= $0.time && $0.time <= until }) {
            return event(founding: first)
        }
        let cause = gap.cause
        // These causes only say that a member got no answers.
        let isSymptom = [.unanswered, .lostContact].contains(cause.kind) || cause.isOneSided
        // Losing a leader explains one election, but not why the next ones fail too.
        let isLong =
            until - gap.start > Timeouts.twoElections * election && cause.kind != .majorityAway
        let during = records.between(gap.lastWrite - election, until)
        let refusals = during.all(.distrusts)
        let refusalsPersist = refusals.last?.time ?? 0 > gap.start + Timeouts.longestWait * election
        if let first = refusals.first(where: { $0.peer != nil }) ?? refusals.first,
            isSymptom || (isLong && refusalsPersist)
        {
            let own = refusals.filter { $0.writer == first.writer }
            let expiry = during.all(.hasExpired).prefix(1)
            return event(
                .distrusted, first, who: [first.writer], other: Array(Set(own.compactMap(\.peer))),
                clues: Array(own.prefix(Counts.repeatedClues) + expiry))
        }
        // After a stall, a member's randomized timeout may take twice as long as the shortest one.
        let since =
            gap.lastWrite - (cause.kind == .unanswered ? Timeouts.longestWait : 1) * election
        let stalls = ids.flatMap { absences(of: $0, since, until) }.filter {
            $0.kind == .waitedForDisk && $0.length >= election
        }
        let isOfDisks =
            cause.parts.contains { $0.kind == .waitedForDisk }
            && cause.parts.allSatisfy { $0.kind == .waitedForDisk || $0.kind == .unreachable }
        let longest: MemberAbsence? = stalls.max { $0.length < $1.length }
        let fillsMostOfGap = longest?.length ?? 0 > (until - gap.start) / 2
        let prolongsGap = isLong && cause.kind != .waitedForDisk && fillsMostOfGap
        if let longest, isSymptom || isOfDisks || prolongsGap {
            let who = Array(Set(stalls.map(\.id)))
            var event = event(.slowDisk, longest.record, who: who, clues: stalls.map(\.record))
            event.seconds = longest.length
            return event
        }
        guard cause.kind == .unanswered else { return nil }
        let errors = cause.clues.filter(\.kind.isLoss)
        if !errors.isEmpty, errors.allSatisfy({ $0.kind == .unresolved }) {
            var event = cause
            event.kind = .unresolved
            return event
        }
        return during.has(.meetsStranger) ? problems.first { $0.kind == .meetsStranger } : nil
    }

    func event(founding first: TimedLogRecord) -> Event {
        let starts = byWriter.keys.sorted().compactMap {
            byWriter[$0]?.first { $0.incarnation == first.incarnation }
        }
        return event(.refounded, first, who: starts.map(\.writer), clues: starts)
    }
}

extension LeaderTenure {
    /// The seconds by which its times may be wrong, because its log has whole seconds only.
    fileprivate var tolerance: Double { record.slack > 0 ? Seconds.coarseTimestamp : 0 }
}

extension MemberAbsence {
    fileprivate var length: Double { end - start }
}

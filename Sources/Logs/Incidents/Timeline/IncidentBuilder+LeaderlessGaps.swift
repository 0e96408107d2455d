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
        guard let first = asks.first,
            asks.count > 1 || next == nil && first.source.group == nil
                || ids.contains(where: { absences[$0] != nil }),
            next?.start ?? .infinity > first.time + 5 * election
        else { return nil }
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
        guard byWriter.keys.contains(where: { hasLog($0, at: start) && hasLog($0, at: until) })
        else { return true }
        guard let next else {
            return 2 * logCount(at: end) <= max(3, membership(at: end).voters.count)
        }
        return next.isInferred
            && !recordsLogged(about: next.leader ?? "", next.start - 1, next.start).has(.votes)
    }

    private func gap(after tenure: LeaderTenure, before next: LeaderTenure?) -> Gap? {
        guard tenure.end.isFinite else { return nil }
        let until = next?.start ?? end
        let tolerance = tenure.record.slack > 0 ? 1 : 0.0
        let around = records.between(
            tenure.end - election - tolerance, tenure.end + 0.1 + tolerance)
        let handover = around.first {
            $0.kind == .handsOver && $0.writer == tenure.leader
                || $0.kind == .takesOver && $0.peer == tenure.leader
        }
        if handover != nil, until - tenure.end <= election / 2 + tolerance { return nil }
        // No gap: the successor's log is missing, and no member is seen to start an election.
        if handover != nil, next?.isInferred != false,
            !records.between(tenure.end, tenure.end + 3 * election).contains(
                where: \.kind.isCandidacy)
        {
            return nil
        }
        if absences(of: tenure.leader ?? "", until, until + 1).first?.kind == .leaves { return nil }
        if tenure.leader == nil, !around.contains(where: \.kind.isCandidacy) { return nil }
        if next == nil, isShutDown(at: tenure.end) { return nil }
        let absence = tenure.leader.flatMap { leader in
            absences(of: leader, tenure.end - 0.3 - tolerance, tenure.end + 0.3).first {
                // An absence that began after the election did not cause it.
                ($0.start >= tenure.start - 0.2 || tenure.isInferred)
                    && ($0.isEstimated || $0.start <= until + (next?.record.slack ?? 0))
            }
        }
        // If only one of many stores' logs is read, leaders come and go unseen.
        if tenure.leader == nil
            || next != nil && next?.leader == nil && tenure.stepDown?.kind != .lostMajority,
            absence == nil, until - tenure.end < (tenure.leader == nil ? election : 0.05)
        {
            return nil
        }
        return gap(after: tenure, before: next, absence, handover: handover)
    }

    private func gap(
        after tenure: LeaderTenure, before next: LeaderTenure?, _ absence: MemberAbsence?,
        handover: TimedLogRecord?
    ) -> Gap {
        let until = next?.start ?? end
        var start = min(tenure.end, absence?.start ?? tenure.end)
        let timeout = timeout(ending: tenure).flatMap {
            $0.time - $0.slack <= start + 0.01 ? $0 : nil
        }
        start = max(tenure.start, timeout.map(silence(before:)) ?? start)
        let witness =
            tenure.stepDown.flatMap { $0.time <= until ? $0 : nil } ?? tenure.leaderLost
            ?? tenure.record
        let majority = missingMajority(from: tenure.end, to: until, seen: witness)
        var cause = cause(of: tenure, absence, witness, until: until)
        if cause.kind == .unknown { cause.time = tenure.end }
        if let timeout, cause.kind == .unknown {
            cause = event(.silent, timeout, who: [tenure.leader ?? ""], other: [timeout.writer])
        }
        if timeout != nil { cause.isEstimated = true }
        if let handover, absence == nil {
            cause = event(.handsOver, handover, who: [tenure.leader ?? ""])
        }
        // A member that receives nothing cannot tell which side the fault is on.
        let isOneSided =
            [.pause, .lostContact].contains(cause.kind) && logCount(at: start) == 1
            && majority?.parts.allSatisfy { $0.kind == .unreachable } == true
        var lastWrite = min(start, absence?.start ?? start, majority?.time ?? start)
        if let majority, !isOneSided {
            cause = majority
        } else if absence == nil, witness.kind == .lostMajority {
            lastWrite = min(
                lastWrite,
                cause.kind == .pause ? start - (cause.seconds ?? 0) : silence(before: witness))
            cause.isEstimated = cause.kind != .pause
        }
        if let timeout { lastWrite = min(lastWrite, silence(before: timeout)) }
        if tenure.start > self.start { lastWrite = max(lastWrite, tenure.start) }
        // If no line dates a death, count only from when writes are known to have failed.
        let isUndated = ([cause] + cause.parts).contains { $0.latestTime != nil }
        if isUndated {
            let known = [
                absence.map { $0.latestStart ?? $0.start }, tenure.stepDown?.time,
                tenure.leaderLost?.time,
                majority?.parts.map { $0.latestTime ?? $0.time }.max(),
            ]
            lastWrite = known.compactMap(\.self).reduce(until, min)
            start = max(start, lastWrite)
        }
        return Gap(
            start: start, end: next?.start, lastWrite: lastWrite,
            isUpperBound: isUnseen(next, since: tenure.end), isLowerBound: isUndated, cause: cause,
            leader: tenure.leader.map(names.name), isCoarse: next?.record.slack ?? 0 > 0.15)
    }

    /// The line in which a follower times out, if the leader's own log does not show the end.
    func timeout(ending tenure: LeaderTenure) -> TimedLogRecord? {
        guard let miss = tenure.leaderLost, tenure.stepDown == nil else { return nil }
        return isTimeout(miss) ? miss : nil
    }

    func isTimeout(_ record: TimedLogRecord) -> Bool {
        record.kind == .misses
            && (settings.system == .hashicorp
                || recordsLogged(by: record.writer, record.time - 0.05, record.time + 0.05)
                    .contains(where: \.kind.isCandidacy))
    }

    /// Whether the cluster was stopped on purpose, so that no member is left waiting for a leader.
    private func isShutDown(at time: Double) -> Bool {
        let last = byWriter.keys.map { absences[$0]?.last.flatMap { $0.end.isInfinite ? $0 : nil } }
        return last.allSatisfy { $0?.start ?? .infinity < time + 30 }
            && last.max { $0?.start ?? 0 < $1?.start ?? 0 }??.kind == .stopped
    }

    // MARK: Causes

    /// The event for voters that were absent at the same time, if the rest were not a majority.
    private func missingMajority(from start: Double, to end: Double, seen: TimedLogRecord) -> Event?
    {
        let members = membership(at: start)
        let count = members.isListed ? members.voters.count : max(3, members.voters.count)
        // A member that came back before the last election is not missing now.
        let elected = tenure(at: start).flatMap { $0.isInferred ? nil : $0.start } ?? -.infinity
        let all = members.voters.flatMap {
            absences(of: $0, max(start - election, min(elected, start)), end).prefix(20)
        }
        for last in all.sorted(by: { $0.start < $1.start }) where count > 1 {
            let away = all.filter { $0.start <= last.start && $0.end > last.start + election / 2 }
            guard 2 * (count - away.count) <= count, last.start < end || last.start <= start else {
                continue
            }
            let isNew = last.kind == .notStarted
            var event = event(
                isNew ? .joinedTooSoon : .majorityAway, last.record,
                who: isNew ? [last.id] : away.map(\.id),
                clues: away.flatMap { [$0.record] + $0.clues }
                    + (seen.kind == .leader ? [] : [seen]))
            (event.time, event.isEstimated) = (last.start, last.isEstimated)
            event.count = isNew ? count / 2 + 1 : count
            event.parts = away.map(self.event(for:))
            return event
        }
        return nil
    }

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
        if let higher, let other = higher.peer,
            let away = absences(of: other, higher.time - 3 * election, higher.time).last
        {
            return flapping(away)
                ?? event(.returns, higher, who: [other], other: [leader], clues: [away.record])
        }
        if let higher, let other = higher.peer, tenure.end < tenure.start + election,
            let asked = recordsLogged(by: other, tenure.start - 2 * election, tenure.start).last(
                where: \.kind.isRole), asked.kind == .candidate
        {
            return event(.raisedTerm, higher, who: [other], other: [leader], clues: [asked])
        }
        // An election caused by a stall may reach the leader a little later.
        let stall = absences(of: leader, max(tenure.start, tenure.end - 2 * election), tenure.end)
            .last { $0.state == .standsStill && $0.end - $0.start > 0.9 * election }
        if let stall, higher != nil { return event(for: stall) }
        let refusal = near.first {
            $0.kind == .refusesOld && $0.writer == leader && $0.time >= tenure.end
        }
        let next = self.tenure(at: until).flatMap { $0.start == until ? $0 : nil }
        // The winner's vote request may arrive after its first entry.
        if let refusal, let other = refusal.peer, higher?.peer ?? other == other,
            next?.leader != other || until > refusal.time
        {
            return event(.olderCandidate, refusal, who: [other], other: [leader], clues: [record])
        }
        guard record.kind == .meetsHigherTerm else { return event(.unknown, record, who: [leader]) }
        if let next, next.record.kind == .follows, record.peer != nil,
            until - record.time < election / 4,
            !recordsLogged(by: leader, record.time, until).has(.votes)
        {
            return event(.replaced, record, who: [leader], clues: [next.record])
        }
        // A member that did not answer the leader's last request may be the one not hearing it.
        let others =
            record.peer.map { [$0] }
            ?? unanswered(recordsLogged(by: leader, tenure.start - election, tenure.start))
        return others.isEmpty
            ? event(.unknown, record, who: [leader])
            : event(.unheard, record, who: others, other: [leader])
    }

    /// The cause when a leader stepped down and no member is known to have been absent.
    private func lostContact(_ record: TimedLogRecord, until: Double) -> Event {
        let losses = recordsLogged(
            by: record.writer, record.time - 2 * election, min(until, record.time + 10 * election)
        ).filter(\.kind.isLoss)
        let silent = Set(losses.compactMap(\.peer))
        // All peers fell silent at once, no connection failed, and the next election went well.
        let isPause =
            silent.count > 1 && losses.allSatisfy { $0.kind == .hearsNothing }
            && until - record.time < 3 * election && tenure(at: until)?.start == until
        var event = event(
            isPause ? .pause : .lostContact, record, who: [record.writer], other: Array(silent),
            clues: Array(losses.prefix(2)))
        event.seconds = losses.compactMap(\.content.seconds).max()
        return event
    }

    /// The event for a member that loses contact three or more times within minutes.
    private func flapping(_ absence: MemberAbsence) -> Event? {
        let kinds: [Event.Kind] = [.cutOff, .unreachable]
        let near = absences(of: absence.id, absence.start - 300, absence.start + 300).filter {
            kinds.contains($0.kind)
        }
        guard kinds.contains(absence.kind), near.count > 2 else { return nil }
        var event = event(
            .flapping, absence.record, who: [absence.id], clues: near.prefix(3).map(\.record))
        event.count = near.count
        return event
    }

    private func unanswered(_ records: ArraySlice<TimedLogRecord>) -> [String] {
        let records = records.prefix(1_000)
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
            logged.prefix(1_000).first { $0.peer == id && $0.kind.isLoss }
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
        let isLong = until - gap.start > 4 * election && cause.kind != .majorityAway
        let during = records.between(gap.lastWrite - election, until)
        let refusals = during.all(.distrusts)
        if let first = refusals.first(where: { $0.peer != nil }) ?? refusals.first,
            isSymptom || isLong && refusals.last?.time ?? 0 > gap.start + 2 * election
        {
            let own = refusals.filter { $0.writer == first.writer }
            let expiry = during.all(.hasExpired).prefix(1)
            return event(
                .distrusted, first, who: [first.writer], other: Array(Set(own.compactMap(\.peer))),
                clues: Array(own.prefix(2) + expiry))
        }
        // After a stall, a member's randomized timeout may take twice as long as the shortest one.
        let since = gap.lastWrite - (cause.kind == .unanswered ? 2 : 1) * election
        let stalls = ids.flatMap { absences(of: $0, since, until) }.filter {
            $0.kind == .waitedForDisk && $0.end - $0.start >= election
        }
        let isOfDisks =
            cause.parts.contains { $0.kind == .waitedForDisk }
            && cause.parts.allSatisfy { $0.kind == .waitedForDisk || $0.kind == .unreachable }
        if let longest = stalls.max(by: { $0.end - $0.start < $1.end - $1.start }),
            isSymptom || isOfDisks
                || isLong && cause.kind != .waitedForDisk
                    && 2 * (longest.end - longest.start) > until - gap.start
        {
            let who = Array(Set(stalls.map(\.id)))
            var event = event(.slowDisk, longest.record, who: who, clues: stalls.map(\.record))
            event.seconds = longest.end - longest.start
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

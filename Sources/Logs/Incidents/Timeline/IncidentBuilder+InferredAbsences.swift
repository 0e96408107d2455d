import RaftCore

/// Infers which members were frozen or isolated. Both look the same to the others, but an isolated
/// member keeps logging: it steps down, or starts elections.
extension IncidentBuilder {
    func findSilentAbsences() {
        for change in changes { findAbsence(after: change.kind, of: change.id, change.record) }
        for tenure in tenures {
            findFreeze(in: tenure)
            findLateLease(in: tenure)
        }
        // An isolated member sees all the others fall silent.
        for id in ids { findIsolations(of: id) }
        // Trust the first error: a member that wakes up finds all its connections timed out.
        for loss in ids.flatMap({ linkOutages[$0] ?? [] }).sorted(by: { $0.noticed < $1.noticed }) {
            explain(loss, to: loss.record.peer ?? "")
        }
        if settings.system == .etcd { tenures.indices.forEach(findFrozenFollowers) }
        failedLinks.removeAll { isExplained($0, by: $0.record.writer) }
    }

    private func findAbsence(after change: Event.Kind, of id: String, _ record: TimedLogRecord) {
        if change == .removed {
            let back =
                changes.first { $0.id == id && $0.record.time > record.time }?.record.time
                ?? .infinity
            absences[id]?.removeAll {
                $0.start > record.time - 2 * record.slack - 0.05 && $0.start < back
                    && $0.kind != .stopped || $0.start > record.time && $0.start < back
            }
            if let index = absences[id]?.lastIndex(where: {
                $0.start <= record.time && $0.end > record.time
            }) {
                absences[id]?[index].end = record.time
                absences[id]?[index].back = nil
            }
            return add(
                MemberAbsence(id: id, kind: .removed, start: record.time, end: back, record: record)
            )
        }
        guard change == .voterJoins else { return }
        let later = recordsLogged(about: id, record.time)
        let first = later.first(where: \.kind.isContact) ?? recordsLogged(by: id, record.time).first
        let end = first?.time ?? .infinity
        let missed = records.between(record.time, end).first {
            $0.kind == .lostMajority
                || $0.peer == id && ($0.kind.isLoss || $0.kind == .meetsStranger)
        }
        guard let missed, end > record.time + election else { return }
        add(
            MemberAbsence(
                id: id, kind: .notStarted, start: record.time, end: end, record: record,
                back: first,
                clues: [missed]))
    }

    /// Finds a frozen leader: a running one would have noticed by itself that nobody answers.
    private func findFreeze(in tenure: LeaderTenure) {
        let isAbandoned = isAbandoned(tenure)
        guard let id = tenure.leader, let miss = tenure.leaderLost, let woken = tenure.stepDown,
            woken.writer == id, isAbandoned || woken.time > miss.time + miss.slack + 0.1,

            !recordsLogged(by: id, miss.time - election, woken.time).has(.handsOver),
            // Consul removes a server that is silent for long.
            absences(of: id, miss.time - election, woken.time - 0.1).allSatisfy({
                $0.kind == .removed && $0.start > miss.time
            }), recordsLogged(by: id, miss.time - election, woken.time - 0.3).isEmpty
        else { return }
        let grace =
            settings.system == .hashicorp ? 0 : (woken.kind == .lostMajority ? 2 : 1) * election
        let isFrozen = woken.time - woken.slack > miss.time + grace
        // A short freeze and a short partition leave the same lines.
        let isReplaced = self.tenure(at: woken.time - 0.1 - woken.slack)?.leader != id
        // If only one follower loses the leader, that follower may be the isolated one.
        let lostLeader = Set(
            recordsLogged(about: id, miss.time, woken.time - 0.1).all(.misses).map(\.writer))
        // A running hashicorp/raft leader complains even about a single silent follower.
        let hasComplained = linkOutages[miss.writer, default: []].contains {
            $0.record.writer == id && $0.noticed < miss.time && $0.end > miss.time - election
        }
        let isMute =
            settings.system == .hashicorp && hasLog(id, at: miss.time - election)
            && (woken.time > miss.time + election || !hasComplained && !tenure.isInferred)
        guard
            isReplaced || isMute || isAbandoned
                || 2 * lostLeader.count >= max(3, membership(at: miss.time).voters.count),
            isFrozen || woken.kind == .meetsHigherTerm
        else { return }
        let complaint = recordsLogged(by: id, woken.time - 0.3, woken.time).earliest(.hearsNothing)
        let start = complaint.map { $0.time - ($0.content.seconds ?? 0) } ?? silence(before: miss)
        add(
            MemberAbsence(
                id: id, kind: isFrozen ? .stoodStill : .unreachable,
                start: max(tenure.start, min(start, miss.time)), end: woken.time, record: miss,
                back: woken, clues: [woken], isEstimated: complaint == nil))
    }

    /// Whether a majority gave up on an etcd leader before it stepped down, however briefly before.
    /// With CheckQuorum, each of them had heard nothing from it for an election timeout.
    private func isAbandoned(_ tenure: LeaderTenure) -> Bool {
        guard settings.system == .etcd, let id = tenure.leader, let miss = tenure.leaderLost,
            let woken = tenure.stepDown, isTimeout(miss), miss.time > tenure.start + election,
            !recordsLogged(by: id, miss.time, woken.time + 0.1).has(.votes)
        else { return false }
        let lost = recordsLogged(about: id, miss.time, woken.time).all(.misses).filter {
            $0.writer != id && $0.time + $0.slack < woken.time - woken.slack
                && (isTimeout($0)
                    || recordsLogged(by: $0.writer, miss.time, woken.time).has(.votes))
        }
        return 2 * Set(lost.map(\.writer)).count > max(3, membership(at: miss.time).voters.count)
    }

    /// Finds a frozen hashicorp/raft leader that wakes up before a follower misses it. A running
    /// one complains as soon as its lease runs out, so a late complaint shows its own pause.
    private func findLateLease(in tenure: LeaderTenure) {
        guard settings.product != nil, let id = tenure.leader, let woken = tenure.stepDown,
            woken.kind == .lostMajority
        else { return }
        let complaints = recordsLogged(by: id, woken.time - 0.1, woken.time).all(.hearsNothing)
        guard let seconds = complaints.compactMap(\.content.seconds).min(),
            seconds > election / 2 + 0.25,
            // Every lease is a multiple of half a second, so this one may just be longer.
            settings.electionTimeout != nil || seconds > 5.25
                || seconds.truncatingRemainder(dividingBy: 0.5) > 0.15
        else { return }
        let start = woken.time - seconds
        guard hasLog(id, at: start - election),
            recordsLogged(by: id, start + 0.1, woken.time - 0.3).isEmpty,
            ([id] + complaints.compactMap(\.peer)).allSatisfy({
                absences(of: $0, start, woken.time).isEmpty
            })
        else { return }
        add(
            MemberAbsence(
                id: id, kind: .stoodStill, start: start, end: woken.time, record: woken,
                back: woken,
                clues: complaints))
    }

    /// Finds frozen followers: a running one would have campaigned. etcd 3.5 logs nothing else.
    private func findFrozenFollowers(after index: Int) {
        guard let alone = tenures[index].stepDown, alone.kind == .lostMajority,
            index + 1 < tenures.count, !tenures[index + 1].isInferred
        else { return }
        let since = silence(before: alone)
        for id in membership(at: since).voters where byWriter[id]?.first?.time ?? since < since {
            guard let next = recordsLogged(by: id, since).first, next.kind != .begins,
                next.time > alone.time + 3 * election,
                next.time < tenures[index + 1].start + election,
                absences(of: id, since, next.time - election).isEmpty
            else { continue }
            let woken = TimedLogRecord(
                LogRecord(.wakes, seconds: next.time - alone.time), time: next.time,
                source: next.source, line: next.line)
            woken.writer = id
            add(
                MemberAbsence(
                    id: id, kind: .stoodStill, start: since, end: next.time, record: alone,
                    back: next, clues: [woken], isEstimated: true))
        }
    }

    private func findIsolations(of id: String) {
        var until = -Double.infinity
        let all = byWriter[id] ?? []
        for (index, first) in all.enumerated() where first.time > until {
            guard first.kind.isCandidacy || first.kind == .lostMajority else { continue }
            var hasAsked = first.kind.isCandidacy
            var back = all[(index + 1)...].first { record in
                if record.kind.isCandidacy { hasAsked = true }
                return [.leader, .follows, .finds, .begins, .stops].contains(record.kind)
                    || hasAsked && record.kind == .follower
            }
            back =
                recordsLogged(about: id, first.time, back?.time ?? .infinity).first {
                    $0.kind == .finds || $0.kind == .meetsHigherTerm
                } ?? back
            until = back?.time ?? .infinity
            // A member that hears no leader for long starts an election.
            let soon = first.time + 3 * election
            guard
                until < soon || settings.system == .etcd
                    || recordsLogged(by: id, first.time, soon).contains(where: \.kind.isCandidacy)
            else {
                until = first.time
                continue
            }
            guard absences(of: id, first.time - election / 2, first.time).isEmpty,
                let proof = leaderUnheard(by: id, from: first, to: back)
            else { continue }
            add(isolation(from: first, to: back, proof: proof))
        }
    }

    /// Dates an isolation by lost connections, or one to two timeouts before it was noticed.
    private func isolation(
        from first: TimedLogRecord, to back: TimedLogRecord?, proof: TimedLogRecord
    ) -> MemberAbsence {
        let id = first.writer
        var cut = MemberAbsence(
            id: id, kind: .cutOff, start: silence(before: first), end: back?.time ?? .infinity,
            record: first, back: back, clues: [proof], isEstimated: true)
        let earliest = first.time - 2.2 * election - first.slack
        var latest = first.time - (settings.system == .etcd ? 0.8 : 0.4) * election + first.slack
        if let miss = recordsLogged(about: id, earliest, first.time).earliest(.misses) {
            latest = min(latest, miss.time - 0.8 * election + miss.slack)
            cut.start = min(cut.start, silence(before: miss))
        }
        let losses = ids.flatMap { peer in
            linkOutages[peer, default: []].between(earliest, latest, by: \.start).filter {
                $0.end > first.time && (peer == id || $0.record.writer == id)
            }
        }.sorted { $0.start < $1.start }
        if let loss = losses.first(where: \.record.kind.isProcessDown) ?? losses.last {
            (cut.start, cut.isEstimated) = (loss.start, loss.record.kind == .timesOut)
            cut.clues.append(loss.record)
        }
        return cut
    }

    /// The line that shows that the others had a leader while one member heard none.
    private func leaderUnheard(by id: String, from first: TimedLogRecord, to back: TimedLogRecord?)
        -> TimedLogRecord?
    {
        let until = min(back?.time ?? end, end)
        let index = max(0, tenures.partitioningIndex { $0.start > first.time } - 1)
        for tenure in tenures[index...].prefix(while: { $0.start <= until + election / 2 }) {
            guard let leader = tenure.leader, leader != id else { continue }
            // Skip this tenure if no other log covers that time.
            if !tenure.isInferred, tenure.start < first.time, logCount(at: first.time) < 2 {
                continue
            }
            // A machine that refuses a connection was reached.
            let seen = recordsLogged(
                by: id, first.time - 2 * election, max(until, tenure.start) + 0.1)
            if tenure.isInferred, seen.has(.refused) { continue }
            let from = max(tenure.start, first.time)
            // A leader that has lost its majority takes a while to notice.
            let sure = tenure.end - (tenure.stepDown?.kind == .lostMajority ? 2 * election : 0)
            let to = min(sure, until, absences(of: leader, from, until).first?.start ?? until)
            if to - from > election / 2 + first.slack { return tenure.record }
            // The others elected a leader without this member.
            if tenure.isInferred, first.kind == .lostMajority, tenure.start > first.time + election,
                !seen.contains(where: { $0.kind == .votes || $0.kind.isProcessDown })
            {
                return tenure.record
            }
        }
        return nil
    }

    private func isExplained(_ loss: LinkOutage, by id: String) -> Bool {
        absences(of: id, loss.start - 1, loss.noticed + 0.3).contains {
            $0.state != .away || id == loss.record.peer
        }
    }

    /// Works out why one member lost contact with another, if neither log says why.
    private func explain(_ loss: LinkOutage, to id: String) {
        let observer = loss.record.writer
        let members = membership(at: loss.noticed + 0.5)
        // etcd's probe only reports failures that have lasted for a while.
        let isCertain =
            loss.record.kind.isProcessDown
            || loss.record.content.mayBeStale && settings.system == .etcd
        guard members.voters.contains(id) || members.learners.contains(id),
            !isExplained(loss, by: id), !isExplained(loss, by: observer),
            (isCertain ? loss.end : min(loss.end, end)) - loss.start > election
        else { return }
        var absence = MemberAbsence(
            id: id, kind: loss.record.kind.isProcessDown ? .gone : .unreachable, start: loss.start,
            end: loss.end,
            record: loss.record, back: loss.recovery, isEstimated: loss.start < loss.noticed)
        // The absence ends as soon as any member hears from the absent one.
        if let heard = recordsLogged(about: id, loss.noticed + 1, loss.end).first(
            where: \.kind.isContact)
        {
            (absence.end, absence.back) = (heard.time, heard)
        }
        // The last thing that a log saw does not stay true forever after the log ends.
        if let last = byWriter[observer]?.last, endsEarly.contains(observer),
            absence.end > last.time + 5 * election
        {
            (absence.end, absence.back) = (last.time + election, nil)
        }
        let same = linkOutages[id]?.between(loss.start, loss.start + 2, by: \.start) ?? []
        if loss.record.kind == .timesOut {
            absence.start = same.last { $0.start < $0.noticed }?.start ?? loss.start
        }
        let next = recordsLogged(by: id, absence.start + 1).first
        if let next, next.time < absence.end - 1 - next.slack {
            if loss.confirmed > loss.start + election, hasLog(id, at: loss.confirmed) {
                failedLinks.append(loss)
            }
            return
        }
        if let next, next.kind != .begins, byWriter[id]?.first !== next {
            guard absence.kind == .unreachable, loss.record.kind != .loses else { return }
            // In a shorter absence, even a running member might have noticed nothing.
            if absence.end - absence.start > 3 * election { absence.kind = .stoodStill }
        }
        if absence.kind == .gone, hasJustLed(id, before: loss.record) { absence.kind = .leaves }
        // The members of a new cluster start one after the other.
        if next?.kind == .begins, absence.end < start + 10 * election,
            byWriter[observer]?.first?.kind == .begins, tenure(at: loss.start) == nil
        {
            return
        }
        add(absence)
    }

    /// Whether `id` just transferred leadership, as etcd does on shutdown before disconnecting.
    private func hasJustLed(_ id: String, before closing: TimedLogRecord) -> Bool {
        let count = tenures.partitioningIndex { $0.start + $0.record.slack >= closing.time }
        guard settings.system == .etcd, count > 1, !closing.content.mayBeStale else { return false }
        let (old, new) = (tenures[count - 2], tenures[count - 1])
        return old.leader == id && new.leader != id && timeout(ending: old) == nil
            && new.start - old.end < election / 4 && closing.time - new.start < 1
    }
}

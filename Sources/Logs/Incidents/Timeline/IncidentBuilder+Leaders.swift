import RaftCore

/// A period in which one member was the leader.
struct LeaderTenure {
    /// Nil if a follower evidently had a leader, but its log does not say which.
    var leader: String?
    var term: Int?
    var start: Double
    var end = Double.infinity
    var record: TimedLogRecord
    /// Whether the tenure is only inferred, with no line for its win, so it may have begun earlier.
    var isInferred = false
    /// The line in which the leader steps down.
    var stepDown: TimedLogRecord?
    /// The first line in which a follower gives up on the leader.
    var leaderLost: TimedLogRecord?
}

/// Finds the leaders and their tenures.
extension IncidentBuilder {
    /// The last tenure that began at or before `time`.
    func tenure(at time: Double) -> LeaderTenure? { tenures.last(upTo: time, by: \.start) }

    func findTenures() {
        var terms: [String: Int] = [:]
        for record in records {
            if record.kind.isRole, let term = record.content.number { terms[record.writer] = term }
            switch record.kind {
            case .leader:
                tenures.append(
                    LeaderTenure(
                        leader: record.writer, term: terms[record.writer], start: record.time,
                        record: record))
            case .follows: inferTenure(from: record)
            case .misses: inferTenure(of: record.peer, record)
            case .lostMajority, .sendsLate, .hearsNothing, .handsOver:
                inferTenure(of: record.writer, record)
            // In hashicorp/raft, only a leader logs this.
            case .meetsHigherTerm where settings.system == .hashicorp:
                inferTenure(of: record.writer, record)
            default: break
            }
        }
        for index in tenures.indices { findEnd(of: index) }
        if settings.system != .etcd { addUnseenTenures() }
    }

    private func inferTenure(from record: TimedLogRecord) {
        guard let leader = record.peer,
            !recordsLogged(by: leader, record.time - 2, record.time + 2).has(.leader)
        else { return }
        if let last = tenures.last, last.record.incarnation == record.incarnation {
            if let term = record.content.number, let known = last.term {
                guard term > known else { return }
            } else if last.leader == leader {
                // Without a term it is the same tenure, unless there was an election in between.
                let isElected = recordsLogged(
                    by: record.writer, record.time - election, record.time
                ).has(.votes)
                guard
                    isElected
                        || record.content.number == nil && !hasLog(leader, at: record.time)
                            && recordsLogged(about: leader, last.start, record.time).has(.misses)
                else { return }
            } else if record.content.number == nil, hasLog(leader, at: record.time) {
                // Gossip repeats stale information.
                return
            }
        }
        tenures.append(
            LeaderTenure(
                leader: leader, term: record.content.number, start: record.time, record: record,
                isInferred: true))
    }

    /// Adds a tenure for a leader whose election is not in any log.
    private func inferTenure(of leader: String?, _ record: TimedLogRecord) {
        guard let leader, tenures.last?.leader != leader else { return }
        func inferred(since start: Double) -> LeaderTenure {
            LeaderTenure(leader: leader, start: start, record: record, isInferred: true)
        }
        if settings.system == .hashicorp, leader != record.writer, let last = tenures.last,
            let following = recordsLogged(by: record.writer, last.start, record.time).last(where: {
                $0.kind == .follower
            }), !hasLog(leader, at: following.time)
        {
            tenures.append(inferred(since: following.time))
        } else if leader == record.writer, let first = byWriter[leader]?.first,
            first.time > tenures.last?.start ?? .infinity, record.kind != .sendsLate,
            // The leader before the last one may only now have woken up.
            tenures.dropLast().last?.leader != leader
                || record.time > (tenures.last?.start ?? 0) + 10 * election,
            !recordsLogged(by: leader, start, record.time).prefix(while: { $0 !== record })
                .contains(where: \.kind.isRole)
        {
            tenures.append(inferred(since: first.time))
        } else if let last = tenures.last, isTimeout(record),
            silence(before: record) > last.start + election,
            !hasLog(record.writer, at: last.start), !hasLog(last.leader ?? "", at: record.time)
        {
            // It was elected between two excerpts.
            tenures.append(inferred(since: silence(before: record)))
        } else if tenures.isEmpty
            || tenures.count == 1 && tenures[0].start > start
                && (leader == record.writer || record.time < tenures[0].start + 3 * election
                    || hasLog(record.writer, at: tenures[0].start))
                && !recordsLogged(by: record.writer, start, record.time).has(.begins)
        {
            let since = isTimeout(record) ? min(start, silence(before: record)) : start
            tenures.insert(inferred(since: since), at: 0)
        }
    }

    private func findEnd(of index: Int) {
        var tenure = tenures[index]
        guard let leader = tenure.leader else { return }
        let next = index + 1 < tenures.count ? tenures[index + 1].start : .infinity
        let later = recordsLogged(by: leader, tenure.start).drop {
            !tenure.isInferred && $0 !== tenure.record
        }
        let ending = later.first {
            [.follower, .lostMajority, .meetsHigherTerm, .begins].contains($0.kind)
        }
        if ending?.kind != .begins,
            byWriter[leader]?.first?.time ?? 0 < next || tenure.record.writer == leader
        {
            tenure.stepDown = ending
        }
        let mentions = recordsLogged(about: leader, tenure.start, next)
        let confirmed =
            mentions.lastIndex { $0.kind == .follows && $0.time < next } ?? mentions.startIndex
        // Ignore old reports of a lost leader: one follower may have been isolated long before.
        var misses = mentions[confirmed...].all(.misses)
        // A follower may have heard from the leader again after the follower's log ends.
        if let ending = tenure.stepDown, ending.time <= next {
            misses.removeAll { !hasLog($0.writer, at: ending.time) }
        }
        tenure.leaderLost = misses.first { $0.time >= (misses.last?.time ?? 0) - 2 * election }
        let down = absences(of: leader, tenure.start, next).first {
            $0.state == .away && $0.start >= tenure.start
        }
        tenure.end = min(next, ending?.time ?? next, down?.start ?? next)
        let followers = Set(misses.map(\.writer)).count
        if let miss = tenure.leaderLost,
            !hasLog(leader, at: miss.time)
                && (next.isFinite || 2 * followers > logCount(at: miss.time))
                || 2 * followers > ids.count
        {
            tenure.end = min(tenure.end, miss.time)
        }
        // No log shows the end. The winner lacked no entry, so none committed during its campaign.
        if tenure.leaderLost == nil, next.isFinite, !hasLog(leader, at: next),
            !tenures[index + 1].isInferred
        {
            let roles = recordsLogged(by: tenures[index + 1].record.writer, tenure.start, next)
                .filter(\.kind.isRole)
            let first = roles.dropLast().reversed().prefix(while: \.kind.isCandidacy).last
            tenure.end = min(tenure.end, first?.time ?? next)
        }
        tenures[index] = tenure
    }

    /// Most systems do not log whom a member follows. If it does not campaign, it has a leader.
    private func addUnseenTenures() {
        for id in ids {
            let roles = (byWriter[id] ?? []).filter {
                $0.kind.isRole || [.begins, .stops, .knowsNobody, .hasNoVote].contains($0.kind)
            }
            for (index, record) in roles.enumerated() where record.kind == .follower {
                let next = index + 1 < roles.count ? roles[index + 1] : nil
                let number = tenures.partitioningIndex { $0.start > record.time }
                let until = min(
                    next?.time ?? .infinity,
                    number < tenures.count ? tenures[number].start : .infinity,
                    absences(of: id, record.time + 0.01, .infinity).first?.start ?? .infinity)
                // A Raft group's log ends at its last change, so the tenure may last longer.
                let hasGivenWay = index > 0 && roles[index - 1].kind.isCandidacy
                let denial = recordsLogged(
                    by: id, record.time, min(until, record.time + 2 * election)
                ).last { $0.kind == .lacksLeader && $0.line > record.line }
                let since = denial?.time ?? record.time
                let isOpen = record.source.group != nil || hasGivenWay && denial == nil
                guard min(until, isOpen ? .infinity : end) - since > 4 * election,
                    logCount(at: record.time) < max(3, ids.count),
                    ![.knowsNobody, .hasNoVote].contains(next?.kind),
                    tenure(at: record.time)?.end ?? 0 <= record.time
                else { continue }
                tenures.insert(
                    LeaderTenure(start: since, end: until, record: record, isInferred: true),
                    at: number)
            }
        }
    }
}

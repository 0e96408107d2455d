import RaftCore

/// A period in which one member could not reach another.
struct LinkOutage {
    var start: Double
    /// Infinite if no line shows that the outage ended.
    var end = Double.infinity
    /// The first line that says why the connection ended.
    var record: TimedLogRecord
    var recovery: TimedLogRecord?
    /// When the outage was first and last reported.
    let noticed: Double
    var confirmed: Double
}

/// A period in which a member did not take part in the cluster.
struct MemberAbsence {
    let id: String
    var kind: Incident.Event.Kind
    var start: Double
    var end = Double.infinity
    var record: TimedLogRecord
    /// The line that shows that the member is back.
    var back: TimedLogRecord?
    var clues: [TimedLogRecord] = []
    var isEstimated = false
    /// When the absence really ended, if the member was removed before then.
    var trueEnd: Double?
    /// If no line dates the start: when the member is first known to have been absent.
    var latestStart: Double?

    var state: Incident.Span.State {
        switch kind {
        case .stoodStill, .waitedForDisk: .standsStill
        case .cutOff: .cutOff
        case .unreachable: .unreachable
        case .removed: .removed
        default: .away
        }
    }
}

/// Finds the absences that each member's own log shows.
extension IncidentBuilder {
    /// A member's absences that overlap a time range.
    func absences(of id: String, _ start: Double, _ end: Double) -> ArraySlice<MemberAbsence> {
        let all = absences[id] ?? []
        let first = all.partitioningIndex { $0.end >= start }
        return all[first..<max(first, all.partitioningIndex { $0.start > end })]
    }

    /// Adds an absence, trimmed so that it overlaps no known one.
    func add(_ absence: MemberAbsence) {
        var absence = absence
        for known in absences(of: absence.id, absence.start, absence.end) {
            if known.start <= absence.start {
                absence.start = known.end
            } else if known.start < absence.end {
                if known.kind == .removed, absence.state == .standsStill {
                    absence.trueEnd = absence.end
                }
                (absence.end, absence.back) = (known.start, nil)
            }
        }
        guard absence.start <= absence.end, absence.start.isFinite else { return }
        let index = absences[absence.id]?.partitioningIndex { $0.start > absence.start } ?? 0
        absences[absence.id, default: []].insert(absence, at: index)
    }

    func findLinkOutages(to id: String) -> [LinkOutage] {
        var all: [LinkOutage] = []
        var open: [String: Int] = [:]
        var heard: [String: Double] = [:]
        let ownRecords = (byWriter[id] ?? []).filter { $0.kind == .begins || $0.kind == .leader }
        for record in ((byPeer[id] ?? []) + ownRecords).sorted(by: { $0.time < $1.time }) {
            let writer = record.writer
            if writer == id || record.kind.isContact {
                for observer in writer == id ? ids : [writer] {
                    heard[observer] = record.time
                    guard let index = open.removeValue(forKey: observer) else { continue }
                    (all[index].end, all[index].recovery) = (record.time, record)
                }
            }
            guard record.kind.isLoss else { continue }
            let last = heard[writer] ?? -.infinity
            let since = max(last, record.time - (record.content.seconds ?? 0))
            // hashicorp/raft does not always log that a peer is back.
            if let index = open[writer], settings.system == .hashicorp,
                since > all[index].confirmed + 30
                    || since > all[index].confirmed + 3 * election
                        && recordsLogged(by: writer, all[index].confirmed, since).contains(where: {
                            $0.kind == .follower || $0.kind == .leader
                        })
            {
                (all[index].end, open[writer]) = (all[index].confirmed, nil)
            }
            if let index = open[writer] {
                all[index].confirmed = record.time
                guard record.time < all[index].noticed + 2 else { continue }
                if all[index].record.kind == .loses, record.kind != .loses {
                    all[index].record = record
                }
                // The busiest stream times out last, and its silence began with the outage.
                if all[index].record.kind == .timesOut, record.content.seconds != nil {
                    all[index].start = since
                }
            } else if !record.content.mayBeStale || record.time > last + 35 {
                open[writer] = all.count
                all.append(
                    LinkOutage(
                        start: record.kind == .loses ? record.time : since, record: record,
                        noticed: record.time, confirmed: record.time))
            }
        }
        for index in open.values
        where settings.system == .hashicorp && all[index].confirmed < end - 60 {
            all[index].end = all[index].confirmed
        }
        return all.sorted { $0.start < $1.start }
    }

    func findOwnAbsences(of id: String) {
        var last: TimedLogRecord?
        var farewell: TimedLogRecord?
        var launch: TimedLogRecord?
        func leave(before next: TimedLogRecord?) {
            guard let last else { return }
            let kinds: [LogRecord.Kind: Event.Kind] = [.stops: .stopped, .isKilled: .killed]
            guard
                var absence = farewell.map({
                    MemberAbsence(
                        id: id, kind: kinds[$0.kind] ?? .failed, start: $0.time,
                        end: next?.time ?? .infinity, record: $0, back: next)
                }) ?? kill(of: id, after: last, before: next)
            else { return }
            // A restarted Vault counts as sealed if it waits for its keys longer than it was down.
            if let launch {
                if min(absence.end, end) - launch.time > max(election, launch.time - absence.start)
                {
                    (absence.kind, absence.clues) = (.sealed, [launch])
                }
            } else if farewell?.kind == .stops, farewell?.content.text != nil {
                absence.kind = .sealed
            }
            add(absence)
        }
        var stalls: [MemberAbsence] = []
        for record in byWriter[id] ?? [] {
            switch record.kind {
            case .begins:
                leave(before: record)
                (farewell, launch, last) = (nil, nil, record)
            case .launches, .recovers:
                if record.kind == .launches { launch = record }
                continue
            case _ where record.kind.isExit: farewell = farewell ?? record
            case .sendsLate, .writesSlowly: add(stall: record, into: &stalls)
            // The line may be the first one of the next process.
            case .speaks
            where last == nil || launch != nil
                || recordsLogged(by: id, record.time, record.time + 1).has(.begins):
                continue
            default: break
            }
            last = record
        }
        leave(before: nil)
        stalls.forEach(add)
    }

    /// Records a stall. Blames the disk only if a logged slow write explains most of the time.
    private func add(stall record: TimedLogRecord, into stalls: inout [MemberAbsence]) {
        guard let seconds = record.content.seconds, seconds > election / 2 else { return }
        var stall = MemberAbsence(
            id: record.writer, kind: record.kind == .writesSlowly ? .waitedForDisk : .stoodStill,
            start: record.time - seconds, end: record.time, record: record, back: record)
        // A re-elected leader measures the delay from its last heartbeat of the earlier term.
        let afterStart: Double = stall.start + 0.3
        if record.kind == .sendsLate,
            recordsLogged(by: record.writer, afterStart, record.time).contains(where: {
                $0.kind == .leader && $0.time - $0.slack > afterStart
            })
        {
            return
        }
        if let last = stalls.last, last.end > stall.start + 0.2 {
            stalls.removeLast()
            func weight(_ absence: MemberAbsence) -> Double {
                let length: Double = absence.end - absence.start
                return absence.kind == .waitedForDisk ? 2 * length : length
            }
            let other: MemberAbsence = weight(last) + 0.01 >= weight(stall) ? stall : last
            if other.record === record { stall = last }
            if other.kind != stall.kind { stall.clues = [other.record] }
        }
        stalls.append(stall)
    }

    /// Finds a process that ended without logging why. Other members may have seen when.
    private func kill(of id: String, after last: TimedLogRecord, before next: TimedLogRecord?)
        -> MemberAbsence?
    {
        let back = next?.time ?? .infinity
        let seen = (linkOutages[id] ?? []).between(last.time - 6, back, by: \.start).filter {
            $0.end >= back && $0.noticed >= last.time - last.slack - 0.1
        }
        guard
            let record = (seen.first { $0.record.kind.isProcessDown } ?? seen.first)?.record ?? next
        else { return nil }
        // If others hear from the member later, it was not killed: its log just ends early.
        guard
            next != nil
                || record.kind.isProcessDown && !endsEarly.contains(id)
                    && !recordsLogged(about: id, record.time + 1).contains(where: \.kind.isContact)
        else { return nil }
        var absence = MemberAbsence(
            id: id, kind: .killed, start: max(last.time, seen.first?.start ?? back - election),
            end: back, record: record, back: next, clues: [next].compactMap(\.self),
            isEstimated: record.kind != .closed)
        let heard =
            recordsLogged(about: id, last.time, back).last(where: \.kind.isContact)?.time
            ?? last.time
        if let miss = recordsLogged(about: id, heard, back).earliest(.misses),
            seen.isEmpty || miss.time + miss.slack <= absence.start + 0.01
        {
            (absence.start, absence.isEstimated) = (max(last.time, silence(before: miss)), true)
            absence.clues.append(miss)
        } else if seen.allSatisfy({ loss in
            // A member that has only just started cannot tell since when another one is down.
            recordsLogged(
                by: loss.record.writer, max(heard, loss.noticed - 3 * election), loss.noticed
            ).has(.begins)
        }) {
            absence.latestStart = seen.first?.noticed ?? back
        }
        return absence
    }

    /// Estimates when the silence began that made a member time out. A member waits between one and
    /// two election timeouts.
    func silence(before record: TimedLogRecord) -> Double {
        let isLease = record.kind == .lostMajority && settings.system == .hashicorp
        // In election timeouts. HashiCorp's default leader lease is half of one, and the first of
        // several random timers expires early in their range.
        let lease = 0.5
        let firstTimer = 1.3
        return record.time - election * (isLease ? lease : firstTimer)
    }
}

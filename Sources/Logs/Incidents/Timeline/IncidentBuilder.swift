/// Builds an `Incident` from the logs of one cluster: first what each member logs about itself,
/// then who led, then what can be inferred about the members that were silent.
final class IncidentBuilder {
    typealias Event = Incident.Event
    typealias Records = ArraySlice<TimedLogRecord>

    /// In chronological order, like all lists here: time ranges are found by binary search.
    let records: [TimedLogRecord]
    /// The records that each member wrote, and the records that others wrote about it.
    let byWriter: [String: [TimedLogRecord]]
    let byPeer: [String: [TimedLogRecord]]
    /// The first line of each server that belongs to another cluster.
    let foreignServers: [TimedLogRecord]
    /// The first line of each incarnation of the cluster after the first.
    let restores: [TimedLogRecord]
    let ids: [String]
    let names: DisplayNames
    let settings: Incident.Settings
    let start: Double
    let end: Double
    /// How long a follower waits for a leader.
    let election: Double

    /// Members whose logs stop early: others report events that those logs would have shown.
    private(set) var endsEarly: Set<String> = []
    var linkOutages: [String: [LinkOutage]] = [:]
    var absences: [String: [MemberAbsence]] = [:]
    var tenures: [LeaderTenure] = []
    var memberships: [Incident.Membership] = []
    /// Who joined, was promoted or was removed.
    var changes: [(kind: Event.Kind, id: String, record: TimedLogRecord)] = []
    var failedLinks: [LinkOutage] = []

    /// - Parameter read: the records of one group, file by file.
    init(
        _ read: [TimedLogRecord], product: String?,
        names: ([String: [TimedLogRecord]], Set<String>) -> DisplayNames
    ) {
        let ours: [TimedLogRecord]
        (ours, foreignServers) = IncidentBuilder.withoutForeignServers(
            IncidentBuilder.withoutCopies(read))
        let clocks = TimestampAligner.align(ours)
        var stopped: Set<ObjectIdentifier> = []
        records = (clocks + ours).filter { record in
            // A stopping server loses all its peers, and may campaign until it exits.
            let source = ObjectIdentifier(record.source)
            if record.kind == .stops { return stopped.insert(source).inserted }
            return !stopped.contains(source)
                || [.handsOver, .launches, .recovers].contains(record.kind)
        }.sorted { $0.time < $1.time }
        byWriter = Dictionary(grouping: records, by: \.writer)
        byPeer = Dictionary(grouping: records.filter { $0.peer != nil && $0.peer != $0.writer }) {
            $0.peer ?? ""
        }
        restores = records.reduce(into: []) {
            if $1.incarnation > $0.last?.incarnation ?? 0 { $0.append($1) }
        }
        var known = Set(byPeer.keys).union(byWriter.keys)
        for record in records where !record.content.voters.isEmpty {
            known.formUnion(record.content.voters + record.content.learners)
        }
        ids = known.sorted()
        self.names = names(
            byWriter.merging(foreignServers.map { ($0.writer, [$0]) }) { own, _ in own }, known)
        settings = IncidentBuilder.settings(in: records, product: product)
        election = settings.likelyElectionTimeout
        let first = records[0].time
        start = records.between(first, first + 60).filter {
            $0.kind != .clockDiffers && !$0.kind.isSetting && $0.kind != .loses
        }.reduce(first) { min($0, $1.time - min($1.content.seconds ?? 0, 60)) }
        end = records[records.count - 1].time

        for id in ids { linkOutages[id] = findLinkOutages(to: id) }
        endsEarly = Set(byWriter.keys.filter(isCutShort))
        for id in ids { findOwnAbsences(of: id) }
        findTenures()
        findMemberships()
        findSilentAbsences()
    }

    /// Whether a member's log was cut short, so that its silence afterward means nothing.
    private func isCutShort(_ id: String) -> Bool {
        guard let all = byWriter[id], let last = all.last else { return false }
        let isHeard = recordsLogged(about: id, last.time + 2).contains {
            $0.kind.isContact && ($0.kind != .follows || $0.content.number != nil)
        }
        if isHeard { return true }
        if all.suffix(3).contains(where: \.kind.isExit) { return false }
        let death = linkOutages[id]?.first { $0.end.isInfinite && $0.noticed > last.time - 1 }
        let (from, to) = (last.time + 2 * election, death?.noticed ?? end)
        // Another member's log excerpt only begins after this one ends.
        if byWriter.values.contains(where: { $0[0].time > from && $0[0].time <= to }) {
            return true
        }
        // A candidate would have kept campaigning.
        if all.last(where: \.kind.isRole)?.kind.isCandidacy == true, to > from + election {
            return true
        }
        // The member would have logged an election, or a peer that came back.
        return death != nil
            && records.between(from, to - 3 * election).contains {
                $0.kind == .leader || $0.kind == .begins
            }
    }

    /// Drops duplicate records: two files may overlap, such as a journal and an excerpt of it.
    private static func withoutCopies(_ records: [TimedLogRecord]) -> [TimedLogRecord] {
        var files: [String: String] = [:]
        var spread: Set<String> = []
        var last: LogSource?
        for record in records where record.source !== last {
            last = record.source
            let former = files.updateValue(record.source.file, forKey: record.writer)
            if former ?? record.source.file != record.source.file { spread.insert(record.writer) }
        }
        guard !spread.isEmpty else { return records }
        var known: [Double: [TimedLogRecord]] = [:]
        return records.filter { record in
            guard spread.contains(record.writer) else { return true }
            defer { known[record.time, default: []].append(record) }
            return !known[record.time, default: []].prefix(100).contains {
                $0.content == record.content && $0.writer == record.writer
                    && $0.source.file != record.source.file
            }
        }
    }

    /// Separates servers of other clusters. If clusters reject each other, the largest is kept.
    private static func withoutForeignServers(_ records: [TimedLogRecord]) -> (
        [TimedLogRecord], strangers: [TimedLogRecord]
    ) {
        let refusing = Set(
            records.all(.meetsStranger).map { ObjectIdentifier($0.source) })
        let starts = records.filter {
            $0.kind == .cluster && refusing.contains(ObjectIdentifier($0.source))
        }
        let clusters = Dictionary(grouping: starts) { $0.content.text ?? "" }
        let ranks = clusters.map { id, starts in
            (Set(starts.map(\.writer)).count, -(starts.map(\.time).min() ?? 0), id)
        }
        var strangers = starts.filter { $0.content.text != ranks.max(by: <)?.2 }
        if strangers.isEmpty {
            // No log shows the foreign server's start: several servers reject it, and no other.
            let refusals = Dictionary(
                grouping: records.filter { $0.kind == .meetsStranger && $0.peer != nil },
                by: \.writer)
            strangers = refusals.values.filter { Set($0.map(\.peer)).count > 1 }.map { $0[0] }
            guard strangers.count == 1, refusals.count > 1 else { return (records, []) }
        }
        let sources = Set(strangers.map { ObjectIdentifier($0.source) })
        let ours = records.filter { !sources.contains(ObjectIdentifier($0.source)) }
        // The others know the foreign server by the id that they expected.
        let expected = Set(ours.all(.meetsStranger).compactMap(\.peer))
        if expected.count == 1, let id = expected.first {
            for record in strangers { record.writer = id }
        }
        return (ours, strangers)
    }

    private static func settings(in records: [TimedLogRecord], product: String?)
        -> Incident.Settings
    {
        var settings = Incident.Settings(system: records[0].source.system, product: product)
        var lease = Double.infinity
        var asksFirst: Bool?
        for record in records {
            let seconds = record.content.seconds.flatMap { $0 > 0 ? $0 : nil }
            switch record.kind {
            case .heartbeatTime: settings.heartbeat = seconds ?? settings.heartbeat
            case .electionTime: settings.electionTimeout = seconds ?? settings.electionTimeout
            case .preVote: settings.preVote = record.content.text.map { $0 == "true" }
            case .preCandidate: asksFirst = true
            case .candidate where settings.system == .etcd: asksFirst = asksFirst ?? false
            case .lostMajority: settings.checkQuorum = true
            case .hearsNothing: lease = min(lease, seconds ?? lease)
            default: break
            }
        }
        settings.preVote = settings.preVote ?? asksFirst
        // etcd and hashicorp/raft always run with CheckQuorum.
        if [.etcd, .hashicorp].contains(settings.system) { settings.checkQuorum = true }
        // A leader first complains when its lease expires: half a second times the multiplier.
        if product != nil, 0.5..<5.1 ~= lease, 2 * lease - (2 * lease).rounded(.down) < 0.15 {
            settings.electionTimeout = (2 * lease).rounded(.down)
        }
        return settings
    }

    // MARK: Shared queries

    func recordsLogged(by id: String, _ start: Double, _ end: Double = .infinity) -> Records {
        byWriter[id]?.between(start, end) ?? []
    }

    func recordsLogged(about id: String, _ start: Double, _ end: Double = .infinity) -> Records {
        byPeer[id]?.between(start, end) ?? []
    }

    /// Whether a member's own log covers `time`. Logs are rotated and cut at different times.
    func hasLog(_ id: String, at time: Double) -> Bool {
        guard let first = byWriter[id]?.first, let last = byWriter[id]?.last,
            first.time <= time + election
        else { return false }
        return time <= last.time + election || !endsEarly.contains(id)
    }

    func logCount(at time: Double) -> Int { byWriter.keys.count { hasLog($0, at: time) } }

    func location(of record: TimedLogRecord) -> Incident.Location {
        names.location(ofLine: record.line, in: record.source.file)
    }

    func event(
        _ kind: Event.Kind, _ record: TimedLogRecord, who: [String], other: [String] = [],
        clues: [TimedLogRecord] = []
    ) -> Event {
        var event = Event(
            kind: kind, time: record.time, who: who.map(names.name).sorted(),
            other: other.map(names.name).sorted(), location: location(of: record))
        for record in (clues + [record]).sorted(by: { $0.time < $1.time }) {
            let clue = Incident.Clue(
                kind: record.kind, who: names.name(of: record.writer),
                other: record.peer.map(names.name),
                seconds: record.content.seconds, location: location(of: record))
            if !event.clues.contains(clue) { event.clues.append(clue) }
        }
        // A fatal message may contain addresses and keys.
        if names.real.isEmpty, record.kind == .fails || record.kind == .isKilled {
            event.text = record.content.text
        }
        return event
    }

    var incident: Incident {
        var incident = Incident(start: start, end: end)
        (incident.gaps, incident.problems) = (gaps, problems)
        incident.events = timeline(with: incident.problems)
        incident.start = min(
            start, incident.events.first?.time ?? start, incident.gaps.first?.lastWrite ?? start)
        incident.leaderCount = tenures.count { $0.leader != nil }
        if let first = tenures.first, !first.isInferred, first.record.source.group == nil {
            incident.beginsWithElection = !records.between(start, first.start).contains {
                $0.kind == .begins || $0.kind == .loads
            }
        }
        incident.settings = settings
        incident.realNames = names.real
        incident.memberships = memberships.map {
            Incident.Membership(
                start: $0.start, voters: $0.voters.map(names.name).sorted(),
                learners: $0.learners.map(names.name).sorted(), isListed: $0.isListed)
        }
        // Leave out members that left long ago, which a starting server replays from its log.
        let members = Set(
            memberships.flatMap { $0.voters + $0.learners } + tenures.compactMap(\.leader)
        ).union(byWriter.keys)
        incident.members = members.map(member).sorted { $0.name < $1.name }
        return incident
    }
}

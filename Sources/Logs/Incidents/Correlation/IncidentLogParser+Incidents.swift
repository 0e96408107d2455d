extension IncidentLogParser {
    /// One incident for each cluster or group, the worst first.
    package var incidents: [Incident] { incidents(isAnonymous: false) }

    /// - Parameter isAnonymous: whether members and files are numbered instead of named, and no
    ///   text from the logs is kept.
    package func incidents(isAnonymous: Bool) -> [Incident] {
        var directory = directory
        let files = fileNames(isAnonymous: isAnonymous)
        var groups = Dictionary(grouping: resolvedRecords(&directory), by: \.source.group)
        var areSeparate = groups[nil].map(RestoreDetector.numberIncarnations) ?? false
        if !areSeparate, let clusters = groups[nil].map(IncidentLogParser.clusters),
            clusters.count > 1
        {
            areSeparate = true
            groups[nil] = nil
            for (number, records) in clusters.enumerated() { groups["\(number + 1)"] = records }
        }
        let incidents = groups.map { group, records -> (severity: Double, incident: Incident) in
            let whole = IncidentBuilder(records, product: product) { own, others in
                DisplayNames(
                    own, others: others, directory: directory, files: files,
                    rotatedParts: rotatedParts, isAnonymous: isAnonymous)
            }
            var incident = whole.incident
            (incident.group, incident.utcOffset) = (group, utcOffset ?? 0)
            if areSeparate {
                let checked = Dictionary(
                    grouping: records.filter { $0.text != nil }, by: \.incarnation)
                incident.incarnations = checked.sorted { $0.key < $1.key }.map { _, records in
                    records.map { (files.count > 1 ? $0.source.file : nil, $0.line, $0.text ?? []) }
                }
            }
            incident.hasWholeSeconds = !hasFractions
            let seconds = incident.worstGap?.secondsWithoutWrites(until: incident.end) ?? -1
            return (incident.problems.isEmpty ? seconds : .infinity, incident)
        }
        return incidents.sorted {
            ($0.severity, $1.incident.group ?? "") > ($1.severity, $0.incident.group ?? "")
        }.map(\.incident)
    }

    /// Splits records by etcd cluster: groups that elect leaders but never mention each other.
    private static func clusters(in records: [TimedLogRecord]) -> [[TimedLogRecord]] {
        var clusters: [Set<String>] = []
        for record in records
        where record.source.system == .etcd && (record.kind.isContact || record.kind == .adds) {
            let peer = record.peer ?? record.writer
            if clusters.contains(where: { $0.contains(peer) && $0.contains(record.writer) }) {
                continue
            }
            let pair: Set = [record.writer, peer]
            let joined = pair.union(clusters.filter { !$0.isDisjoint(with: pair) }.joined())
            clusters = clusters.filter { $0.isDisjoint(with: pair) } + [joined]
        }
        guard clusters.count > 1 else { return [records] }
        let led = Set(records.all(.follows).map(\.writer))
        clusters.removeAll { $0.count < 2 || $0.isDisjoint(with: led) }
        return Dictionary(grouping: records) { record in
            clusters.firstIndex { $0.contains(record.writer) } ?? 0
        }.sorted { $0.key < $1.key }.map(\.value)
    }

    /// The messages found in the logs, keyed by their index in the list given to the parser.
    package func messages(isAnonymous: Bool) -> [Int: Occurrences] {
        var all: [Int: Occurrences] = [:]
        for (path, name) in fileNames(isAnonymous: isAnonymous).sorted(by: <) {
            for (message, met) in files[path]?.occurrences ?? [:] {
                let location = rotatedParts.location(
                    ofLine: met.location.line, in: path, named: name)
                all[message, default: Occurrences(count: 0, location: location)].count += met.count
            }
        }
        return all
    }

    /// The files that have text, but in which no line was recognized.
    package var unrecognizedFiles: [String] {
        files.values.filter { $0.system == nil && $0.hasText }.map(\.name).sorted()
    }

    /// The lines that hold several records. All but one of those would be missed.
    package var multiRecordLines: [Incident.Location] {
        files.sorted { $0.key < $1.key }.compactMap { name, file in
            file.multiRecordLine.map { rotatedParts.location(ofLine: $0, in: name, named: name) }
        }
    }

    /// For each file, the first line about an election whose message begins too late to be read.
    package var longPrefixLines: [Incident.Location] {
        files.sorted { $0.key < $1.key }.compactMap { name, file in
            file.longPrefixLine.map { rotatedParts.location(ofLine: $0, in: name, named: name) }
        }
    }

    /// The files whose newest line comes first. Such a log would give a wrong timeline.
    package var reversedFiles: [String] {
        files.values.filter { file in
            let pairs = zip(file.records, file.records.dropFirst()).lazy.filter {
                $0.source.label == $1.source.label
            }
            let backwards = pairs.count { $0.time > $1.time }
            return backwards > 3 && backwards > 4 * pairs.count { $0.time < $1.time }
        }.map(\.name).sorted()
    }

    /// Copies of the records, file by file, with a single identifier for each member.
    private func resolvedRecords(_ directory: inout MemberDirectory) -> [TimedLogRecord] {
        let all = files.sorted { $0.key < $1.key }.flatMap { _, file in
            file.records + [finalRecord(in: file)].compactMap(\.self)
        }
        var mentioned: Set<String> = []
        var firstMembers: [Key: String] = [:]
        var former: LogSource?
        for record in all {
            if record.source.system == .hashicorp, let peer = record.peer { mentioned.insert(peer) }
            guard record.source !== former, let member = record.source.member else { continue }
            former = record.source
            mentioned.insert(member)
            if firstMembers[record.source.key] == nil { firstMembers[record.source.key] = member }
        }
        directory.resolveHosts(among: mentioned)
        let members = Dictionary(uniqueKeysWithValues: mentioned.map { ($0, directory.member($0)) })
        let isAlone = files.values.count { $0.system != nil } == 1
        let dated = all.first { $0.time > LogTimestamp.firstDated }?.time
        return all.map { read in
            let source = read.source
            let record = TimedLogRecord(
                read.content, time: read.time, source: source, line: read.line)
            (record.slack, record.text) = (read.slack, read.text)
            if hasFractions { record.time += read.slack }
            if let dated, record.time < LogTimestamp.firstDated {
                record.time = LogTimestamp.time(record.time, near: dated)
            }
            var writer =
                source.member ?? source.serfName.flatMap(directory.member(called:))
                ?? source.formerMember ?? firstMembers[source.key]
            if source.system == .hashicorp {
                writer = (writer ?? source.name).flatMap { members[$0] ?? $0 }
                writer =
                    writer
                    ?? directory.member(called: source.label ?? DisplayNames.stem(of: source.file))
                record.content.peer = read.peer.flatMap { members[$0] ?? nil }
                record.content.voters = read.content.voters.compactMap { directory.member($0) }
                record.content.learners = read.content.learners.compactMap { directory.member($0) }
            }
            record.writer = writer ?? "#" + (source.label ?? (isAlone ? fallbackName : source.file))
            return record
        }
    }

    /// A short name for each file: as much of the end of its path as tells the files apart.
    private func fileNames(isAnonymous: Bool) -> [String: String] {
        let paths = files.values.filter { $0.system != nil }.map(\.name).sorted()
        let parts = paths.map { $0.split(separator: "/") }
        var count = 1
        while Set(parts.map { $0.suffix(count) }).count < Set(parts).count { count += 1 }
        let names = parts.enumerated().map { number, parts in
            isAnonymous ? "log\(number + 1)" : parts.suffix(count).joined(separator: "/")
        }
        return Dictionary(uniqueKeysWithValues: zip(paths, names))
    }
}

extension LogSource {
    /// A key shared by all processes that logged with the same file, label and group.
    var key: IncidentLogParser.Key { .init(label: label, group: group, member: file) }
}

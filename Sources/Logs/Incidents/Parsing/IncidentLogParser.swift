/// Extracts records about elections, connections and disks from unmodified server logs.
///
/// One pass over the start of a line finds all known phrases, and only lines that match are parsed
/// further. Memory grows with the number of records kept.
package final class IncidentLogParser {
    /// How often a message appears in the logs, and where it first appears.
    package struct Occurrences: Sendable {
        package var count: Int
        package var location: Incident.Location
    }

    /// The parser's state for one file.
    final class File {
        let name: String
        var system: Incident.System?
        /// Whether it has more than empty lines.
        var hasText = false
        /// The current writer for each label and group, and for each label, group and member.
        var sources: [Key: LogSource] = [:]
        var records: [TimedLogRecord] = []
        var occurrences: [Int: Occurrences] = [:]
        /// The phrase that was counted last, and its line.
        var lastCounted = (phrase: 0, line: -1)
        var repeatFilter = RepeatedLineFilter()
        /// Whether Vault has announced that its process ends, which seals it too.
        var isExiting = false
        /// The first line that holds several records, of which only one can be read.
        var multiRecordLine: Int?
        /// The first line that is not checked, because its message begins after `searchLimit`.
        var longPrefixLine: Int?
        var clockOffset = 0.0
        var time = 0.0
        /// The last time with fractions of a second.
        var exactTime = 0.0
        /// Records with whole-second times, which the next line may make more precise.
        var coarse: [TimedLogRecord] = []
        var lastLine: ArraySlice<UInt8> = []
        var lastNumber = 0
        /// The log that the current lines come from, if `tail` is following several.
        var part: String?
        /// The saved reading state of the other logs that `tail` follows.
        private var others:
            [String: (coarse: [TimedLogRecord], time: Double, line: ArraySlice<UInt8>)] = [:]

        init(_ name: String) { self.name = name }

        func switchLog(to next: String) {
            if let part { others[part] = (coarse, exactTime, lastLine) }
            (coarse, exactTime, lastLine) = others[next] ?? ([], 0, [])
            part = next
        }
    }

    struct Key: Hashable {
        var label: String?
        var group: String?
        var member: String?
    }

    private(set) var directory = MemberDirectory()
    private(set) var files: [String: File] = [:]
    /// How far the clocks of the logs are ahead of UTC.
    private(set) var utcOffset: Double?
    private(set) var product: String?
    private(set) var hasFractions = false
    private var file = File("")
    let fallbackName: String
    private let matcher: MultiPatternMatcher
    private let messageOfPhrase: [Int]

    package var rotatedParts = RotatedParts()
    /// Only this many bytes at the start of a line are searched for known phrases.
    private static let searchLimit = 640

    /// - Parameters:
    ///   - messages: messages to be counted, each with its wordings.
    ///   - nameless: the name for the writer of a single log if no line names it.
    package init(messages: [[String]] = [], nameless: String = "?") {
        self.fallbackName = nameless
        matcher = MultiPatternMatcher(LogPattern.all.map(\.words) + messages.joined())
        messageOfPhrase = messages.enumerated().flatMap { number, all in all.map { _ in number } }
        files[""] = file
    }

    /// Whether the logs come from a known system.
    package var hasRead: Bool { files.values.contains { !$0.records.isEmpty } }

    /// - Returns: the server's own line, unless it cannot matter to Raft's invariants.
    @discardableResult
    package func read(_ line: ArraySlice<UInt8>, number: Int, of name: String) -> ArraySlice<UInt8>?
    {
        if name != file.name {
            file = files[name] ?? File(name)
            files[name] = file
        }
        let line = LogLinePrefix.unpacked(line)
        if !line.isEmpty { file.hasText = true }
        if line.last == UInt8(ascii: "="), line.starts(with: "==> ".utf8) {
            file.switchLog(
                to: DisplayNames.stem(of: LogLineBytes(line.dropFirst(4).dropLast(4)).string))
            return line
        }
        let patternCount = LogPattern.all.count
        var (pattern, matchRange, phrase) = (patternCount, 0..<0, Int.max)
        matcher.find(in: line.prefix(IncidentLogParser.searchLimit)) { found, range in
            if found < pattern { (pattern, matchRange) = (found, range) }
            if found >= patternCount { phrase = min(phrase, found - patternCount) }
        }
        if !file.coarse.isEmpty { refineTimes(before: line) }
        // A journal may get each line twice: from the server's output, and from its logger.
        if pattern < patternCount, line == file.lastLine { return nil }
        var isChecked = false
        if pattern
            < (file.system == nil ? patternCount : patternCount - LogPattern.signatures.count)
        {
            isChecked = process(
                PatternMatch(line: LogLineBytes(line), range: matchRange),
                by: LogPattern.all[pattern], at: number)
        }
        guard let system = file.system else { return line }
        if phrase != .max { count(phrase, at: number) }
        if !line.isEmpty { (file.lastLine, file.lastNumber) = (line, number) }
        if isChecked || system == .dragonboat { return line }
        if pattern >= patternCount - LogPattern.signatures.count, file.longPrefixLine == nil,
            hasLateCheckedPhrase(line)
        {
            file.longPrefixLine = number
        }
        // Keep lines without a timestamp: they may come from a tester or a panic.
        return line.first.map(LogLineBytes.isLetter) == true && LogTimestamp(line) == nil
            ? line : nil
    }

    /// Whether a phrase that matters to Raft's invariants ends where it is no longer looked for.
    private func hasLateCheckedPhrase(_ line: ArraySlice<UInt8>) -> Bool {
        guard line.count > IncidentLogParser.searchLimit else { return false }
        var isFound = false
        matcher.find(in: line) { found, _ in
            if found < LogPattern.all.count, LogPattern.all[found].isChecked { isFound = true }
        }
        return isFound
    }

    private func count(_ phrase: Int, at number: Int) {
        let (message, last) = (messageOfPhrase[phrase], file.lastCounted)
        // A message may continue on the next line; count it only once.
        if number == last.line + 1, phrase != last.phrase, messageOfPhrase[last.phrase] == message {
            return
        }
        file.lastCounted = (phrase, number)
        file.occurrences[
            message, default: Occurrences(count: 0, location: .init(file: file.name, line: number))
        ]
        .count += 1
    }

    /// - Returns: whether the line is checked against Raft's invariants.
    private func process(_ match: PatternMatch, by pattern: LogPattern, at number: Int) -> Bool {
        if file.repeatFilter.shouldDrop(match, of: pattern) { return false }
        guard let origin = LogLineOrigin(match, pattern: pattern, in: file.system) else {
            return pattern.isChecked
        }
        var contents = pattern.read(match)
        if pattern.words == LogPattern.vaultExit { file.isExiting = true }
        if contents.first?.kind == .begins { file.isExiting = false }
        if contents.first?.kind == .stops, file.isExiting { contents[0].text = nil }
        if contents.first?.kind == .distrusts, match.line.has("certificate has expired") {
            contents.append(LogRecord(.hasExpired))
        }
        // Dragonboat calls itself `00003`, and the others call it `n00003`.
        for index in contents.indices where origin.system == .dragonboat {
            contents[index].peer = contents[index].peer.map { String($0.drop { $0 == "n" }) }
        }
        if file.multiRecordLine == nil, match.line.holdsSeveralRecords {
            file.multiRecordLine = number
        }
        // Ignore a candidate's vote for itself.
        if pattern.kind == .isAnswered, contents.first?.peer == origin.member { return false }
        if !contents.isEmpty || file.system == nil,
            let prefix = LogLinePrefix(match.line.bytes, clockOffset: &file.clockOffset)
        {
            if origin.group == nil {
                file.repeatFilter.observe(contents.first?.kind, in: match.line.bytes)
            }
            store(contents, of: origin, prefix, at: number)
            if pattern.isChecked, origin.group == nil, let last = file.records.last,
                last.line == number
            {
                last.text = Array(match.line.bytes)
            }
            if product == nil, origin.system == .hashicorp { product = match.line.product }
        }
        return pattern.isChecked
    }

    private func store(
        _ contents: [LogRecord], of origin: LogLineOrigin, _ prefix: LogLinePrefix, at number: Int
    ) {
        var contents = contents
        if file.system == nil, origin.group == nil, contents.first?.kind != .begins {
            contents.append(LogRecord(.speaks))
        }
        file.system = origin.system
        guard let first = contents.first else { return }
        let time = time(of: prefix.stamp)
        let key = Key(label: prefix.label ?? file.part, group: origin.group)
        let former = file.sources[key]
        // A host's journal also holds the errors of other programs; ignore those.
        if let program = prefix.program, former?.program ?? program != program,
            [.fails, .diskIsFull, .quotaIsReached, .rejectsCaller, .lacksLeader, .hasExpired]
                .contains(first.kind)
        {
            return
        }
        // During setup, Vault briefly runs a Raft and stops it without logging that.
        if first.kind == .isSetUp {
            file.records.removeAll { $0.source === former }
            file.sources = file.sources.filter { $0.value !== former }
            return
        }
        // These lines come between the end of one Raft and the start of the next.
        let process = [.isKilled, .launches, .recovers].contains(first.kind) ? nil : prefix.process
        let isOtherProcess = process != nil && former?.process ?? process != process
        let begins = first.kind == .begins && former?.isStarting != true || isOtherProcess
        if begins, let last = finalRecord(in: file) { file.records.append(last) }
        let source = source(key, origin, after: former, isNew: begins)
        source.process = process ?? source.process
        source.program = prefix.program ?? source.program
        if first.kind == .begins { contents.removeFirst() }
        if begins { contents.insert(LogRecord(.begins), at: 0) }
        for content in contents where shouldKeep(content, at: time, of: source) {
            let record = TimedLogRecord(content, time: time, source: source, line: number)
            file.records.append(record)
            if content.kind.isRepeated { source.repeats.append(record) }
            guard prefix.stamp.isCoarse else { continue }
            record.slack = (time.rounded(.down) + 1 - time) / 2
            if file.coarse.last?.time ?? time < time { file.coarse = [] }
            file.coarse.append(record)
        }
    }

    /// The earliest time at which a line can have been written.
    private func time(of stamp: LogTimestamp) -> Double {
        utcOffset = max(utcOffset ?? stamp.utcOffset, stamp.utcOffset)
        let isUndated = stamp.time < LogTimestamp.firstDated && file.time > 0
        file.time = isUndated ? LogTimestamp.time(stamp.time, near: file.time) : stamp.time
        guard stamp.isCoarse else {
            hasFractions = true
            return file.time
        }
        if let before = LogLinePrefix(file.lastLine, clockOffset: &file.clockOffset)?.stamp,
            !before.isCoarse
        {
            file.exactTime = before.time
        }
        return file.exactTime.rounded(.down) == file.time ? file.exactTime : file.time
    }

    /// Narrows down whole-second times, using the precise time of the line that follows them.
    private func refineTimes(before line: ArraySlice<UInt8>) {
        guard let next = LogLinePrefix(line, clockOffset: &file.clockOffset)?.stamp, !next.isCoarse
        else { return }
        for record in file.coarse where next.time >= record.time {
            // etcd logs a membership change right after its Raft library does.
            if record.kind == .members, record === file.coarse.last,
                next.time < record.time + 2 * record.slack
            {
                record.time = next.time
            }
            record.slack = min(record.slack, (next.time - record.time) / 2)
        }
        file.coarse = []
    }

    /// A record for the file's last line so far, which shows how long its writer was running.
    func finalRecord(in file: File) -> TimedLogRecord? {
        guard let last = LogLinePrefix(file.lastLine, clockOffset: &file.clockOffset),
            last.stamp.time >= file.time - 1e7,
            let source = file.sources[Key(label: last.label ?? file.part)],
            last.process == source.process
        else { return nil }
        return TimedLogRecord(
            LogRecord(.speaks), time: last.stamp.time, source: source, line: file.lastNumber)
    }

    private func shouldKeep(_ content: LogRecord, at time: Double, of source: LogSource) -> Bool {
        switch content.kind {
        case .listensAt, .isCalled:
            // The first server that Serf reports is the one on which it runs.
            if source.system == .hashicorp, content.kind == .isCalled, source.hasBegun {
                source.serfName = source.serfName ?? content.peer
            }
            directory.learn(content)
            return false
        case .hasID:
            if let address = source.member, address.contains(":") {
                directory.learn(LogRecord(.listensAt, content.peer, text: address))
            }
            source.member = source.member ?? content.peer
            return false
        case .named: (source.name, source.isStarting) = (content.text, true)
        case .begins, .heartbeatTime, .electionTime, .preVote, .speaks: return true
        default: source.isStarting = false
        }
        if source.system == .hashicorp, content.kind == .members { directory.learn(content) }
        if source.system == .hashicorp { learnName(from: content, at: time, of: source) }
        guard content.kind.isRepeated || content.kind.isContact else { return true }
        source.repeats.removeAll { abs(time - $0.time) > 0.25 || content.kind.isContact }
        return !source.repeats.contains { $0.content == content }
    }

    /// Links a Consul server's address, which Raft uses, to the name it announces after winning.
    private func learnName(from content: LogRecord, at time: Double, of source: LogSource) {
        if content.kind.isRole { source.electedAt = content.kind == .leader ? time : nil }
        guard content.kind == .follows, let victory = source.electedAt.take(), time - victory < 2,
            let name = content.peer, let address = source.member
        else { return }
        directory.guess(name, for: address)
    }

    private func source(_ key: Key, _ origin: LogLineOrigin, after former: LogSource?, isNew: Bool)
        -> LogSource
    {
        if !isNew, let former, origin.member == nil || origin.member == former.member {
            return former
        }
        let own = Key(label: key.label, group: key.group, member: origin.member)
        let known = isNew ? nil : former?.member == nil ? former : file.sources[own]
        let source =
            known
            ?? LogSource(file: file.name, label: key.label, group: key.group, system: origin.system)
        if isNew {
            source.formerMember = former?.member ?? former?.formerMember
            (source.isStarting, source.hasBegun) = (true, true)
        }
        source.member = origin.member
        file.sources[key] = source
        file.sources[own] = source
        return source
    }
}

/// Thins out the lines that a failing server repeats for hours.
struct RepeatedLineFilter {
    /// Errors and elections in a row, with nothing else in between.
    private var complaints = 0
    private var elections = 0
    /// The latest errors that were kept: the text before and after the timestamp, and the time.
    private var recent: [(start: ArraySlice<UInt8>, rest: ArraySlice<UInt8>, time: Double)] = []

    /// How many lines in a row are kept before thinning starts.
    private static let threshold = 100

    /// Whether a line can be dropped because it adds nothing to the earlier ones.
    func shouldDrop(_ match: PatternMatch, of pattern: LogPattern) -> Bool {
        if pattern.kind == .asks { return elections > RepeatedLineFilter.threshold }
        let line = match.line.bytes
        guard complaints > RepeatedLineFilter.threshold, let stamp = LogTimestamp(line) else {
            return false
        }
        return recent.contains {
            abs(stamp.time - $0.time) < 15 && $0.rest == line[stamp.range.upperBound...]
                && $0.start == line[..<stamp.range.lowerBound]
        }
    }

    mutating func observe(_ kind: LogRecord.Kind?, in line: ArraySlice<UInt8>) {
        guard let kind, kind != .asks else { return }
        if kind.isCandidacy { return elections += 1 }
        guard kind.isRepeated else { return self = RepeatedLineFilter() }
        complaints += 1
        guard complaints > RepeatedLineFilter.threshold, let stamp = LogTimestamp(line) else {
            return
        }
        recent =
            recent.suffix(7) + [
                (line[..<stamp.range.lowerBound], line[stamp.range.upperBound...], stamp.time)
            ]
    }
}

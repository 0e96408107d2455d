// Code that reads logs also handles their events, so one import covers both modules.
@_exported import LogEvents

/// Reads the log of a user's own cluster, line by line, and checks every run in it.
///
/// It makes one pass. Memory grows with the number of runs, terms, and applied entries.
package struct LogReader {
    private var names = ServerNames()
    /// The fields of the current line. Their storage is reused for the next line.
    private var fields = LineFields()
    private var trace = TraceReader()
    private var freeText: FreeTextReader
    /// Which free-text lines were understood, and which were not.
    package private(set) var shapes = LineShapes()
    /// The current run, and the runs whose lines are mixed with it: parallel tests, other groups.
    private var current: RunState
    private var others: [String: RunState] = [:]
    /// The length of the longest trace line, and whether the last line was that long.
    private var widest = 0
    private var isAtFullWidth = false
    private var file: String?
    private var hasFilePerServer = false
    /// A report for each run that logged anything, in the order of the log.
    package private(set) var reports: [RunReport] = []
    /// The worst run so far. A run that is no worse keeps only its cause.
    private var worst: RunReport?
    /// The viewable part of the worst run; nil if none is kept.
    package private(set) var window: RunWindow?
    /// The first one in any run.
    private var exceededLimit: ExceededLimit?
    private let keepsRun: Bool
    /// A filter that gets each free-text line with its number and file, and returns what to check.
    package var lineFilter: ((ArraySlice<UInt8>, Int, String?) -> ArraySlice<UInt8>?)?

    /// One run, with what the tester printed about it.
    private struct RunState {
        /// The name of the test or group of servers, if lines of several are mixed.
        var name: String?
        /// The servers of a Raft group. A checker's size goes by its highest server number, and a
        /// store has other peers in each of its many groups, so each group numbers its own.
        var groupNames: ServerNames?
        var checker = TraceChecker()
        /// The run without the lines whose meaning was guessed; nil until there is such a line.
        var withoutGuesses: TraceChecker?
        /// Whether the run began after a test's result and before the next test's title.
        var isBetweenTests = false
        var tester = TesterOutput()
        var recorder: RunExcerptRecorder?
        var hasTrace = false
        /// Whether the run is read from server logs.
        var isServerLog = false
        /// The file that each server writes to, for free-text logs.
        var writers: [ServerID: String] = [:]

        /// Whether another run has begun: within a run, each server writes to only one file.
        mutating func isOver(before events: [ObservedEvent], in file: String?) -> Bool {
            guard isServerLog, let file else { return false }
            for event in events {
                guard case .state(let state) = event.kind, state.role != nil else { continue }
                let known = writers[event.server] ?? file
                writers[event.server] = file
                if known != file { return true }
            }
            return false
        }

        /// The number by which this run's checker knows a server of the log.
        mutating func number(of server: ServerID, in names: ServerNames) -> ServerID {
            groupNames?.server(named: names.names[server]) ?? server
        }

        mutating func process(_ event: ObservedEvent, _ text: ArraySlice<UInt8>, isGuess: Bool) {
            if isGuess {
                withoutGuesses = withoutGuesses ?? checker
                checker.guess = GuessedLine(event, in: text) ?? checker.guess
            } else {
                withoutGuesses?.process(event)
            }
            checker.process(event)
            record(event, text)
        }

        /// - Parameter isSettled: whether no more lines will come that could explain a finding.
        func report(_ names: [String], isSettled: Bool) -> RunReport {
            var (run, proven) = (checker, withoutGuesses)
            if isSettled {
                run.resolveAllPending()
                proven?.resolveAllPending()
            }
            return run.report(groupNames?.names ?? names, tester, proven: proven)
        }

        /// Records the event that the checker has just processed.
        mutating func record(_ event: ObservedEvent, _ text: ArraySlice<UInt8>) {
            guard recorder != nil, let event = checker.displayed(event) else { return }
            recorder?.record(event, text, of: checker.file)
            if let isDoubtful = checker.findings.last?.isDoubtful {
                recorder?.hold(isDoubtful: isDoubtful)
            }
        }

        /// Whether there is anything to report about its servers.
        var hasLines: Bool { checker.eventCount > 0 || checker.completeness.exceededLimit != nil }

        /// An empty run of the same test or group.
        var successor: RunState {
            RunState(name, isGroup: groupNames != nil, keepsRun: recorder != nil)
        }

        init(_ name: String? = nil, isGroup: Bool = false, keepsRun: Bool) {
            self.name = name
            if isGroup { groupNames = ServerNames() }
            if keepsRun { recorder = RunExcerptRecorder() }
        }
    }

    /// - Parameters:
    ///   - keepsRun: whether to keep a part of the worst run for viewing.
    ///   - patterns: the user's descriptions of what lines of the log mean.
    package init(keepsRun: Bool = false, wordings patterns: [UserLinePattern] = []) {
        self.keepsRun = keepsRun
        freeText = FreeTextReader(patterns: patterns)
        current = RunState(keepsRun: keepsRun)
    }

    /// Reads a whole log. Logs of several servers, one file each, make up a single run.
    package mutating func read(_ lines: inout LogLineSplitter, of file: String? = nil) {
        follow(&lines, of: file)
        if !current.isServerLog { finish() }
    }

    /// Reads the traces of one cluster's servers, one file each, as a single log. Its lines are
    /// numbered in time order.
    package mutating func read(_ logs: inout ServerLogMerger) {
        file = nil
        hasFilePerServer = true
        while let line = logs.next() { process(line) }
        finish()
        hasFilePerServer = false
    }

    /// Reads chosen lines of several logs as one run.
    package mutating func read(_ lines: [(file: String?, number: Int, bytes: [UInt8])]) {
        for line in lines {
            file = line.file
            process(LogLineSplitter.Line(number: line.number, bytes: line.bytes[...]))
        }
        finish()
    }

    /// Reads the lines available so far from a log that is still being written.
    /// - Parameter file: its name, if several logs grow side by side.
    /// - Returns: whether there were any new lines.
    @discardableResult
    package mutating func follow(_ lines: inout LogLineSplitter, of file: String? = nil) -> Bool {
        self.file = file
        var hasGrown = false
        while let line = lines.next() {
            process(line)
            hasGrown = true
        }
        return hasGrown
    }

    // MARK: Lines

    private mutating func process(_ line: LogLineSplitter.Line) {
        var line = line
        if !shapes.hasTrace, let lineFilter {
            guard let bytes = lineFilter(line.bytes, line.number, file) else { return }
            line.bytes = bytes
        }
        guard line.bytes.first == UInt8(ascii: "{"), let record = GoTestJSONLine(line.bytes) else {
            fields.read(line.bytes)
            return process(line, fields)
        }
        switchRun(of: record.test)
        for bytes in record.text.split(separator: UInt8(ascii: "\n")) {
            let part = LogLineSplitter.Line(number: line.number, bytes: bytes)
            process(part, LineFields(bytes))
        }
    }

    /// Switches to the run of another test or group.
    private mutating func switchRun(of name: String?, isGroup: Bool = false) {
        guard name != current.name else { return }
        if current.hasLines || current.tester.hasOutput {
            // The line would keep its whole read buffer in memory.
            current.checker.text = []
            others[current.name ?? ""] = current
        }
        current =
            others.removeValue(forKey: name ?? "")
            ?? RunState(name, isGroup: isGroup, keepsRun: keepsRun)
    }

    private mutating func process(_ line: LogLineSplitter.Line, _ fields: LineFields) {
        var fields = fields
        // The last value of a cut line may lack its last digits.
        if line.isCut, fields.count > 3 { fields.removeLast() }
        guard fields.count > 0 else { return }
        current.checker.text = line.bytes
        current.checker.file = file
        current.checker.hasFilePerServer = hasFilePerServer
        if let event = trace.read(fields, line, &names) {
            process(event, line)
            if let limits = trace.limitsBesideSize(fields, of: event) { process(limits, line) }
            if line.isCut, line.bytes.count >= LogLineSplitter.lineLimit {
                current.checker.noteLimit(.longLine)
            }
        } else if let (first, second) = trace.tornLines.split(fields) {
            // The first line counts as cut, because we can't be sure where it ends.
            for (bytes, isCut) in [(first, true), (second, line.isCut)] {
                let part = LogLineSplitter.Line(
                    number: line.number, bytes: bytes, isCut: isCut, clockOffset: line.clockOffset)
                process(part, LineFields(bytes))
            }
        } else if trace.tornLines.isTorn {
            current.checker.completeness.note(LogGap(kind: .torn, line: line.number))
            current.recorder?.note(line)
            if fields.hasHighServerNumber {
                current.checker.noteLimit(.serverNumber, line: line.number)
            }
        } else if let output = TesterLine(fields) {
            note(output, at: line.number)
        } else if let count = LogGap.suppressed(in: line.bytes) {
            current.checker.completeness.note(
                LogGap(kind: .suppressed, line: line.number, count: count))
        } else if current.hasTrace {
            current.recorder?.note(line)
            // Text copied from a terminal has its long lines wrapped at the terminal's width.
            if isAtFullWidth, fields.isRestOfTrace {
                current.checker.completeness.note(LogGap(kind: .torn, line: line.number - 1))
                current.checker.completeness.isWrapped = true
            }
            isAtFullWidth = false
        } else {
            // Read free text only without a trace: it repeats the trace a little earlier or later.
            read(fields, line)
        }
    }

    private mutating func process(_ event: ObservedEvent, _ line: LogLineSplitter.Line) {
        if current.hasTrace,
            current.checker.isOver(before: event) || current.tester.hasEnded && event.kind.isStart
        {
            finishRun()
        }
        if !current.hasTrace {
            let completeness = current.checker.completeness
            current.checker = TraceChecker(name: current.checker.name)
            current.checker.completeness = completeness
            current.groupNames = nil
            (current.withoutGuesses, current.isBetweenTests) = (nil, false)
            current.checker.text = line.bytes
            current.checker.file = file
            current.checker.hasFilePerServer = hasFilePerServer
            if keepsRun { current.recorder = RunExcerptRecorder() }
        }
        current.hasTrace = true
        shapes.hasTrace = true
        widest = max(widest, line.bytes.count)
        isAtFullWidth = line.bytes.count == widest
        if trace.isNewServer { current.checker.replace(event.server) }
        current.checker.process(event)
        if trace.tornLines.isTorn { current.checker.completeness.note(current.checker.gap(.torn)) }
        current.record(event, line.bytes)
    }

    // MARK: Free text

    private mutating func read(_ fields: LineFields, _ line: LogLineSplitter.Line) {
        shapes.lineCount += 1
        if line.bytes.mentionsPreVotes { current.checker.seen.insert(.preVoteWords) }
        guard let meaning = freeText.read(fields, line, isServerLog: &current.isServerLog, &names)
        else { return shapes.note(line.bytes) }
        shapes.readCount += 1
        guard meaning.campaign != nil || !meaning.events.isEmpty else { return }
        let isServerLog = current.isServerLog
        let leavesGroups = !others.isEmpty && !meaning.events.isEmpty
        if meaning.group != current.name, meaning.group != nil || leavesGroups {
            switchRun(of: meaning.group, isGroup: meaning.group != nil)
            current.isServerLog = isServerLog
            current.checker.text = line.bytes
            current.checker.file = file
        }
        if let campaign = meaning.campaign {
            let server = current.number(of: campaign.server, in: names)
            current.checker.noteCampaign((server, campaign.term))
        }
        guard !meaning.events.isEmpty else { return }
        let isAfterTest = current.tester.hasEnded && !current.tester.isAnnounced
        if isAfterTest || current.isOver(before: meaning.events, in: file) {
            finishRun()
            current.isBetweenTests = isAfterTest
            current.isServerLog = isServerLog
            current.checker.text = line.bytes
            current.checker.file = file
        }
        current.checker.isFreeText = true
        let time =
            meaning.events[0].location.time ?? TimeOfDay.milliseconds(in: line.bytes.prefix(80))
            ?? (fields.count > 2 ? fields[0].decimal : nil)
        for logged in meaning.events {
            var event = logged.renumbered { current.number(of: $0, in: names) }
            event.location.time = time
            current.process(event, line.bytes, isGuess: meaning.isGuess)
        }
    }

    private mutating func note(_ output: TesterLine, at line: Int) {
        let hasRun = current.checker.eventCount > 0
        switch output {
        case .title where current.isBetweenTests:
            // Without `go test -v`, free text from the old and the new servers is mixed here.
            current = current.successor
        case .title: if hasRun && current.tester.hasTitle || current.tester.hasEnded { finishRun() }
        case .begins: if hasRun || current.tester.hasEnded { finishRun() }
        case .failed, .passed, .failureMessage, .frame: return current.tester.note(output, at: line)
        }
        current.tester.note(output, at: line)
        current.checker.name = current.tester.name
    }

    // MARK: Reports

    /// The current run, as far as it has been read.
    /// - Parameters:
    ///   - earlier: the window shown before, whose time unit is kept.
    ///   - isSettled: whether no more lines will come that could explain a doubtful finding.
    package func currentWindow(after earlier: RunWindow? = nil, isSettled: Bool = false)
        -> RunWindow?
    {
        guard let recorder = current.recorder, current.checker.eventCount > 0 else { return nil }
        let report = current.report(names.names, isSettled: isSettled)
        return RunWindow(
            recorder.excerpt(around: report.cause), report,
            unit: earlier.flatMap { $0.unit.isKnown ? $0.unit : nil } ?? current.checker.unit)
    }

    /// Finishes all open runs, unless a folder's files are one member's part of a cluster's logs.
    package mutating func finishFolder(of files: Set<String>) {
        var wholeCount = 0
        var partCount = 0
        for run in [current] + others.values {
            let writerCount = run.writers.values.count(where: files.contains)
            let leadsAlone = !run.checker.leaders.isEmpty && run.checker.serverCount == 1
            if writerCount == 1, !leadsAlone {
                partCount += 1
            } else if writerCount > 0 {
                wholeCount += 1
            }
        }
        // In a few groups, a store may have had several peers, or a cluster only one that logged.
        if wholeCount > partCount { finish() }
    }

    /// Notes a limit that the files themselves have exceeded. Call it after `finish`.
    package mutating func note(_ limit: ExceededLimit) {
        if reports.isEmpty { reports = [RunReport()] }
        reports[reports.count - 1].note(limit)
        window?.report.note(limit)
    }

    /// Finishes all open runs.
    package mutating func finish() {
        finishRun()
        for (_, other) in others.sorted(by: { $0.key < $1.key }) {
            current = other
            finishRun()
        }
        others = [:]
        current = RunState(keepsRun: keepsRun)
    }

    private mutating func finishRun() {
        let ended = current
        let (run, name, tester) = (ended.checker, ended.name, ended.tester)
        current = ended.successor
        guard ended.hasLines || tester.failure != nil || tester.hasEnded else { return }
        var report = ended.report(names.names, isSettled: true)
        if report.isMisread { shapes.isMisread = true }
        report.name = report.name ?? name
        report.isServerLog = ended.isServerLog
        report.unknownField = trace.takeUnknownField()
        let isWorst = worst.map(report.isWorse) ?? true
        if isWorst { worst = report }
        reports.append(isWorst ? report : report.withoutConsequences)
        if let recorder = ended.recorder, run.eventCount > 0,
            window.map({ report.isWorse(than: $0.report) }) ?? true
        {
            window = RunWindow(recorder.excerpt(around: report.cause), report, unit: run.unit)
        }
        exceededLimit = exceededLimit ?? report.exceededLimit
        window?.report.note(exceededLimit)
    }
}

extension LineFields {
    /// Whether this would be a trace line, if a server's number weren't above 999.
    fileprivate var hasHighServerNumber: Bool {
        guard TraceReader.head(of: self) != nil else { return false }
        let words = indices.flatMap { self[$0].split(separator: UInt8(ascii: ">")) }
        return words.contains { word in
            guard word.first == UInt8(ascii: "S"), let number = word.dropFirst().number else {
                return false
            }
            return number > 999
        }
    }
}

extension ObservedEvent.Kind {
    /// Whether a test's first lines can be of this kind.
    fileprivate var isStart: Bool {
        switch self {
        case .booted, .cluster: true
        default: false
        }
    }
}

/// The result of one run: the first invariant violation, and what followed from it.
package struct RunReport: Sendable {
    package enum Verdict: String, Sendable {
        /// Nothing that was logged violates an invariant.
        case none
        /// No violation was found, but a part of the log was not checked.
        case unfinished
        /// Something is wrong, or the log is misleading: more has to be logged to be sure.
        case suspicious
        case broken
    }

    /// The name of the test, if the log gives it.
    package var name: String?
    package var verdict = Verdict.none
    package var cause: LogFinding?
    /// Later violations, at most one for each invariant and server.
    package var consequences: [LogFinding] = []
    /// The first reason why the verdict doesn't cover the whole log.
    package private(set) var exceededLimit: ExceededLimit?
    /// In the worst of several reports: the names of all runs or groups that are broken.
    package private(set) var brokenRuns: Set<String> = []
    package var serverCount = 0
    package var highestTerm = 0
    package var eventCount = 0
    /// How many lines were printed later than the events that they report.
    package var lateLines = 0
    /// The tester's failure message.
    package var failure: String?
    package var hasFailed = false
    package var unlogged: [UnloggedData] = []
    /// Whether the log is from a production system such as etcd, whose code the user won't change.
    package var isServerLog = false
    /// Whether guessing gave more servers than the test can have, so that the guesses were dropped.
    package var isMisread = false
    /// The first point at which the log evidently omits something.
    package var gap: LogGap?
    /// The first field of a state that has an unknown name.
    package var unknownField: UnknownStateField?
    /// The file and line for each line number of a log merged from several files.
    package private(set) var origins: [Int: (file: String, line: Int)] = [:]
    /// The servers' names in the log.
    package var names: [String] = []

    package init(name: String? = nil) { self.name = name }

    /// Notes that a part of the log was not checked.
    package mutating func note(_ limit: ExceededLimit?) {
        exceededLimit = exceededLimit ?? limit
        if exceededLimit != nil, verdict == .none { verdict = .unfinished }
    }

    /// Says in which file, and where in it, each of `lines` is.
    package mutating func locate(at origins: [Int: (file: String, line: Int)]) {
        self.origins = origins
        guard let line = exceededLimit?.line, let origin = origins[line] else { return }
        exceededLimit?.file = origin.file
        exceededLimit?.line = origin.line
    }

    /// Whether this run deserves more attention than `other`; in a tie it does not.
    func isWorse(than other: RunReport) -> Bool { severity > other.severity }

    private var severity: Int {
        switch verdict {
        case .broken: 3
        case .suspicious: 2
        case .none, .unfinished: hasFailed ? 1 : 0
        }
    }

    /// The first broken run, or else the first suspicious one, or else the first that failed.
    /// It stands for all runs, so it is unfinished if any of them is.
    package static func worst(of reports: [RunReport]) -> RunReport? {
        guard var worst = worst(among: reports).map({ reports[$0] }) else { return nil }
        worst.note(reports.first { $0.exceededLimit != nil }?.exceededLimit)
        worst.brokenRuns = Set(reports.filter { $0.verdict == .broken }.compactMap(\.name))
        return worst
    }

    /// The index of the worst report.
    package static func worst(among reports: [RunReport]) -> Int? {
        reports.indices.max { reports[$1].isWorse(than: reports[$0]) }
    }

    /// A smaller copy of the report: a log may hold thousands of runs, and people read only one.
    var withoutConsequences: RunReport {
        var report = self
        report.consequences = []
        report.cause?.text = nil
        return report
    }

    /// The line numbers that the report cites.
    package var lines: Set<Int> {
        let first: [Int?] = [cause?.line, exceededLimit?.line]
        return Set(first.compactMap(\.self) + consequences.map(\.line))
    }

    package func name(of server: ServerID) -> String { server < names.count ? names[server] : "" }
}

/// Something that a log omits, so that it was checked only by its effects, or not at all.
package enum UnloggedData: String, Sendable, CaseIterable {
    case states
    case terms
    /// Servers restarted, but no line says so.
    case starts
    case candidates
    case logs
    case voteReplies
    case appendReplies
    /// Replies were sent, and no line says that one arrived.
    case voteReplyArrivals
    case appendReplyArrivals
    case applies
}

/// A violation, the server at fault, and the line that shows it.
package struct LogFinding: Hashable, Sendable {
    package var violation: LogViolation
    /// Nil if no single server is to blame.
    package var server: ServerID?
    /// The file that shows it, where several were read.
    package var file: String?
    package var line: Int
    /// Whether the log leaves room for another explanation.
    package var isDoubtful = false
    /// How complete the log must be for the violation to be certain.
    var evidence = RequiredCompleteness.wholeLog
    /// The text of the line, if available.
    package var text: String?
    /// If the violation shows only with the help of guessed lines: the latest of them.
    package var guess: GuessedLine?
}

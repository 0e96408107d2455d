import Localization
import Narrators
import Platform

/// What `raftarium bench` has measured: one JSON object, which a later run can be compared with.
struct BenchReport: Codable {
    var commits: [CommitResults] = []
    var commitsWithFacts: [CommitResults] = []
    var rounds: [RoundResults] = []
    var steps = StepResults(stepsPerSecond: [], median: 0, eventsPerStep: 0)
    /// Rates of steps without facts and checks, and of explored states.
    var bareStepsPerSecond = 0.0
    var statesPerSecond = 0.0
    var catchUp: CatchUpResults
    var travel: [TimeTravelResults] = []
    /// The matching measurements from the earlier result that this one was compared with.
    var before: Before?

    /// One number for each measurement, in the same order; null where there is none.
    struct Before: Codable {
        var commits: [Double?]
        var commitsWithFacts: [Double?]
        var rounds: [Double?]
        var stepsPerSecond: Double
        var nanosecondsPerEntry: Double?
        var nanosecondsPerStep: [Double?]
    }

    mutating func add(_ results: CommitResults, withFacts: Bool) {
        if withFacts { commitsWithFacts.append(results) } else { commits.append(results) }
    }

    /// The matching median in this report.
    func median(like results: CommitResults, withFacts: Bool) -> Double? {
        (withFacts ? commitsWithFacts : commits).first {
            $0.nodes == results.nodes && $0.batch == results.batch && $0.bytes == results.bytes
        }?.median
    }

    func median(like results: RoundResults) -> Double? {
        rounds.first { $0.kind == results.kind && $0.facts == results.facts }?.median
    }

    /// Costs are compared only if they were measured over the same number of entries or steps.
    func cost(like results: CatchUpResults) -> Double? {
        results.behind == catchUp.behind ? catchUp.nanosecondsPerEntry : nil
    }

    func cost(like results: TimeTravelResults) -> Double? {
        travel.first { $0.nodes == results.nodes && $0.steps == results.steps }?.nanosecondsPerStep
    }

    func json(comparedWith earlier: BenchReport?) throws -> String {
        var report = self
        report.before = earlier.map { earlier in
            Before(
                commits: commits.map { earlier.median(like: $0, withFacts: false) },
                commitsWithFacts: commitsWithFacts.map {
                    earlier.median(like: $0, withFacts: true)
                },
                rounds: rounds.map { earlier.median(like: $0) },
                stepsPerSecond: earlier.steps.median,
                nanosecondsPerEntry: earlier.cost(like: catchUp),
                nanosecondsPerStep: travel.map { earlier.cost(like: $0) })
        }
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.sortedKeys]
        return String(decoding: try encoder.encode(report), as: UTF8.self)
    }

    /// Reads what `bench --json` printed.
    /// - Throws: `ExitCode(2)` after naming the file and what is wrong with it.
    static func read(_ path: String) throws -> BenchReport {
        let bytes = try ScriptFile.bytes(of: path)
        do {
            return try JSONDecoder().decode(BenchReport.self, from: Data(bytes))
        } catch {
            throw reportError(say("cli.bench.noResult", "file" => ScriptFile.name(of: path)))
        }
    }
}

/// The cost of an idle tick or an election in a cluster with no client requests.
struct RoundResults: Codable {
    enum Kind: String, Codable {
        /// One tick on each node, with the heartbeats that are due.
        case idleTick
        case election
    }

    var kind: Kind
    var nodes: Int
    /// Whether the nodes recorded facts for each decision.
    var facts: Bool
    var nanoseconds: [Double]
    var median: Double

    var line: String {
        let results = say(
            kind == .idleTick ? "cli.bench.idleTick" : "cli.bench.election", count: nodes,
            "time" => Int(median), "repetitions" => wholeNumbers(nanoseconds))
        return facts ? say("cli.bench.withFacts", "line" => results) : results
    }
}

struct CatchUpResults: Codable {
    var behind: Int
    var secondsToFallBehind: Double
    var nanosecondsPerEntry: Double
    var secondsToCatchUp: Double
    var virtualSecondsToCatchUp: Double
    var snapshots: Int
    var snapshotBytes: Int
    var longestLog: Int
    var longestDiskLog: Int
    var longestUnsynced: Int
    /// nil if the system does not report it.
    var peakResidentKiB: Int?

    var line: String {
        let results = say(
            "cli.bench.catchUp", count: snapshots,
            "behind" => behind, "perEntry" => Int(nanosecondsPerEntry),
            "seconds" => secondsToCatchUp.fixed(4),
            "virtual" => virtualSecondsToCatchUp.fixed(3), "bytes" => snapshotBytes,
            "log" => longestLog, "diskLog" => longestDiskLog, "unsynced" => longestUnsynced)
        guard let peak = peakResidentKiB else { return results }
        return results + "; " + say("cli.bench.peak", "size" => peak / 1_024)
    }
}

struct CommitResults: Codable {
    var nodes: Int
    var batch: Int
    var bytes: Int
    var nanosecondsPerCommit: [Double]
    var median: Double
    var messagesPerCommit: Double

    func line(withFacts: Bool) -> String {
        let results = say(
            "cli.bench.commits", count: nodes,
            "batch" => batch, "bytes" => bytes, "perCommit" => Int(median),
            "perSecond" => Int(1e9 / median), "messages" => messagesPerCommit.fixed(2),
            "repetitions" => wholeNumbers(nanosecondsPerCommit))
        return withFacts ? say("cli.bench.withFacts", "line" => results) : results
    }
}

struct StepResults: Codable {
    var stepsPerSecond: [Double]
    var median: Double
    var eventsPerStep: Double

    var line: String {
        say(
            "cli.bench.simulation",
            "rate" => Int(median), "events" => eventsPerStep.fixed(2),
            "repetitions" => wholeNumbers(stepsPerSecond))
    }
}

private func wholeNumbers(_ values: [Double]) -> String {
    values.map { String(Int($0)) }.joined(separator: " ")
}

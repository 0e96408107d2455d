import AttachCore

/// Hands out the runs of a search, and adds up their results in the order of their seeds. The
/// result therefore does not depend on how many run at once, or on which finishes first.
package struct FuzzTally: Sendable {
    /// The runs that have come to a verdict.
    package private(set) var runCount = 0
    /// The runs that have used up their steps instead.
    package private(set) var unfinishedCount = 0
    /// The runs of a store that were abandoned because of its Raft package, and the first of them.
    package private(set) var abandonedCount = 0
    package private(set) var firstAbandoned: FailingSchedule?
    /// The failures that no new process has shown, one for each run that ended with such a failure.
    package private(set) var unconfirmed: [AttachFinding] = []
    package private(set) var stepCount = 0
    /// The last request of the first unfinished run.
    package private(set) var endlessRequest: MessageInFlight?
    /// The first run for each distinct failure.
    package private(set) var failures: [FailingSchedule] = []
    /// The first run for each distinct warning.
    package private(set) var warnings: [FailingSchedule] = []

    private let keepsGoing: Bool
    /// The number of the first run that is not needed.
    private var limit = Int.max
    /// How many runs were asked for.
    private let wanted: Int?
    /// For each of those, up to this many abandoned runs are replaced with other seeds.
    private static let replacements = 3
    private var (claimed, counted) = (0, 0)
    /// The results that wait for earlier runs to end.
    private var early: [Int: AttachFuzzer.Run] = [:]

    /// - Parameter runs: nil for no limit.
    package init(runs: Int?, keepsGoing: Bool) {
        (wanted, self.keepsGoing) = (runs, keepsGoing)
    }

    /// Whether enough of the runs have finished, and none has crashed, so that there is no failure.
    package var isConclusive: Bool {
        guard unconfirmedCrash == nil else { return false }
        let undecidedCount: Int = unfinishedCount + unconfirmed.count
        return runCount > undecidedCount + abandonedCount / FuzzTally.replacements
    }

    /// The first unconfirmed failure that a busy machine or a long-lived process can't explain.
    package var unconfirmedCrash: AttachFinding? {
        unconfirmed.first { finding in
            guard let kind = finding.problem?.kind else { return false }
            return kind.isFatal && !kind.isRunaway
        }
    }

    /// The number of the next run, counted from 0; nil if no more are needed.
    package mutating func claim() -> Int? {
        guard claimed < limit else { return nil }
        if let wanted,
            max(claimed - abandonedCount, claimed / (1 + FuzzTally.replacements)) >= wanted
        {
            return nil
        }
        claimed += 1
        return claimed - 1
    }

    /// False once an earlier run has failed, unless the search keeps going.
    package func needs(run number: Int) -> Bool { number < limit }

    /// Makes this run the last one that is needed.
    package mutating func end(after number: Int) { limit = min(limit, number + 1) }

    package mutating func add(_ run: AttachFuzzer.Run, number: Int) {
        early[number] = run
        if !keepsGoing, !run.failures.isEmpty { end(after: number) }
        while counted < limit, let next = early.removeValue(forKey: counted) {
            count(next)
            counted += 1
        }
    }

    /// Counts the results that still wait, because the time ran out during an earlier run.
    package mutating func finish() {
        for (number, run) in early.sorted(by: { $0.key < $1.key }) where number < limit {
            count(run)
        }
        early = [:]
    }

    private mutating func count(_ run: AttachFuzzer.Run) {
        stepCount += run.steps
        firstAbandoned = firstAbandoned ?? run.excused
        if run.excused != nil {
            abandonedCount += 1
        } else if let finding = run.unconfirmed {
            unconfirmed.append(finding)
        } else if run.isCutShort {
            unfinishedCount += 1
        } else {
            runCount += 1
        }
        endlessRequest = endlessRequest ?? run.lastRequest
        for failure in run.failures { FuzzTally.add(failure, to: &failures) }
        for warning in run.warnings { FuzzTally.add(warning, to: &warnings) }
    }

    /// Keeps the first run of its kind, or one in which fewer other failures come before it.
    private static func add(_ new: FailingSchedule, to list: inout [FailingSchedule]) {
        guard let known = list.firstIndex(where: { $0.finding.isLike(new.finding) }) else {
            return list.append(new)
        }
        if new.ignoredRules.count < list[known].ignoredRules.count { list[known] = new }
    }
}

import AttachCore

/// The few lines that have most to do with a finding. It does not say which of them is wrong.
///
/// They are the failing line, the last writes of each field that feeds it, and the conditions that
/// led to those. For a stall, one cycle of the exchange follows them.
/// `Ranking` adds the lines that those depend on closely.
package struct Evidence {
    package typealias Place = TracedRun.Place

    /// The line at which the finding showed; nil if no line ran.
    package private(set) var focus: Place?
    /// The chosen lines, in the order in which they ran.
    package private(set) var places: [Place] = []
    /// For a warning about a field, the line that wrote its value.
    package private(set) var write: WrongWrite?
    /// The part of a store that the trace shows to be responsible.
    package private(set) var function: LabFunction?
    /// Nil unless a node is stuck.
    package let goroutines: Goroutines?
    private let run: TracedRun
    /// Whether the finding is about what a store did with its Readys, whatever Raft put into them.
    private let isAboutStore: Bool

    private static let lineLimit = 15
    /// How many of the lines between the writes and the failing line are always shown.
    private static let calculationLimit = 2
    /// How many requests are searched. A livelock can have a hundred thousand.
    package static let reach = 6_000
    /// Of a stalled run, this many requests at each end are traced in full.
    private static let stallMargin = (start: 400, end: 150)

    /// - Parameter end: the last request before the finding.
    package init(of finding: AttachFinding, in run: TracedRun, through end: Int) {
        (self.run, isAboutStore) = (run, finding.function != nil)
        run.horizon = max(0, end - Evidence.reach)
        run.skipped = Evidence.repetitions(before: finding, in: run.requests[...end])
        defer { (run.horizon, run.skipped) = (0, []) }
        // Before any search, so that each node is replayed only once.
        let traits = LineTraits(run, through: end, isStall: finding.stall != nil)
        let symptoms = Symptoms(of: finding, in: run, through: end)
        goroutines = symptoms.goroutines
        let starts = symptoms.lines.filter { isEligible($0.place) }
        // What is only related says nothing, unless there is nothing else.
        let close = starts.filter { $0.link != .related }
        let ranked = Ranking(run: run, traits: traits, isEligible: isEligible).rank(
            from: close.isEmpty ? starts : close)
        let culprit = StoreCulprit(of: finding, symptoms: starts, in: run, through: end)
        let failing = culprit?.place ?? starts.first { $0.link.isDirect }?.place
        function = culprit?.function
        focus = (failing ?? ranked.first ?? starts.first?.place).map(run.outsideSkeleton)
        let required = requiredLines(around: failing, symptoms).filter {
            isEligible($0) && !run.isRoutine($0)
        }
        write = finding.isWarning ? WrongWrite(behind: finding, in: run, through: end) : nil
        var statements: Set<String?> = []
        places = ([focus].compactMap(\.self) + required + ranked)
            .filter { statements.insert(run[$0]?.statement).inserted }
            .prefix(Evidence.lineLimit).sorted()
    }

    /// The lines that the rule demands, the most direct first.
    private func requiredLines(around failing: Place?, _ symptoms: Symptoms) -> [Place] {
        let lineage = Lineage(run)
        let direct: [Place] = symptoms.lines.filter(\.link.isDirect).map(\.place)
        let condition: Place? = failing.flatMap(lineage.condition)
        // A call of panic only reports what its condition has found.
        let subject: Place? = failing.flatMap { run[$0]?.givesUp == true ? condition : $0 }
        // Nearly every field feeds a Ready, so there the symptoms say which of them matter.
        let feeders = subject.flatMap {
            run[$0]?.makesReady == true ? nil : lineage.feeders(of: $0)
        }
        let writes: [Place] = symptoms.writes + (feeders?.writes ?? [])
        let groups: [[Place]] = [
            direct, symptoms.pauses, [condition].compactMap(\.self), writes,
            symptoms.cycle, ([failing].compactMap(\.self) + writes).flatMap(lineage.passers),
            symptoms.omissions,
            Array(feeders?.calculations.prefix(Evidence.calculationLimit) ?? []),
            writes.compactMap(lineage.condition).filter { run[$0]?.isPassedGuard == false },
        ]
        return Array(groups.joined())
    }

    private func isEligible(_ place: Place) -> Bool {
        !isAboutStore || run[place]?.file.hasPrefix("kv/") == true
    }

    /// The requests in the middle of a stall, except the last to change something. Tracing them
    /// would take longer than the search did, and is needed only to tell where goroutines wait.
    private static func repetitions(
        before finding: AttachFinding, in requests: ArraySlice<TracedRun.Request>
    ) -> Set<Int> {
        let hasCalls = requests.contains { $0.exchange?.delivered?.message.call != nil }
        let hasMessages = requests.contains { $0.delivered != nil }
        let isSequential = hasMessages && !hasCalls
        let isStall = Suspicion(finding).repeats || finding.stall != nil && isSequential
        guard isStall || isSequential else { return [] }
        let middle = requests.indices.dropFirst(stallMargin.start).dropLast(stallMargin.end)
        let changes = middle.filter { index in
            guard let answer = requests[index].exchange?.answer else { return true }
            return answer.state != nil || !answer.applied.isEmpty || answer.store != nil
        }
        if isStall { return Set(middle).subtracting(changes.suffix(stallMargin.start)) }
        // Of another long run, only the ticks in which nothing happens are left out.
        return Set(middle).subtracting(changes).filter {
            requests[$0].delivered == nil && requests[$0].exchange?.answer.sent.isEmpty == true
        }
    }
}

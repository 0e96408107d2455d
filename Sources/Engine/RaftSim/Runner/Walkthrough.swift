import RaftCore

/// A script that has run to its end: its history with all branches, and its narration in order.
/// Presenting, verifying, grading and exporting a script all start from here.
public struct Walkthrough: Sendable {
    /// The runner, in its state at the end of the script.
    public var runner: SessionRunner
    /// The script's title.
    public let title: String?
    /// Bugs, each of which must make an expectation of the script fail.
    public let teaches: [Bug]
    /// Narration, marks, questions, exercises and assertions with their places.
    public let items: [Narrated]
    /// The items that an audience sees. For a recording, only those on the path from the start to
    /// its final position, which omits abandoned branches.
    package let presentedItems: [Narrated]
    /// Whether the presented items are all on one branch.
    package let isLinear: Bool
    /// The commands that the cluster refused. The script continued after them.
    public let refusals: [Refused]

    /// A command that the cluster refused.
    public struct Refused: Hashable, Sendable {
        public let line: SessionLine
        public let reason: InputRefusal
    }

    /// Where a script failed, and why.
    public struct Failure: Error, Hashable, Sendable {
        /// The line number in the script.
        public let line: Int
        public let reason: SessionRunner.Failure

        public init(line: Int, reason: SessionRunner.Failure) {
            self.line = line
            self.reason = reason
        }
    }

    /// Runs a script to its end.
    /// - Parameters:
    ///   - bugs: Bugs to inject into every node right after the `cluster` line.
    ///   - keepsEvents: Whether to keep all events instead of only the latest ones.
    ///   - limits: How far the script may run, or nil for no limits.
    ///   - isRecorded: Whether to record everything again, to continue a recording.
    ///   - progress: Called periodically with the number of steps taken.
    /// - Throws: The first line that failed.
    public init(
        _ session: Session, breaking bugs: [Bug] = [], keepsEvents: Bool = false,
        isRecorded: Bool = false, limits: HistoryLimits? = .ofText,
        progress: (Int) -> Void = { _ in }
    ) throws(Failure) {
        try self.init(
            session, keepsEvents: keepsEvents, isRecorded: isRecorded, limits: limits,
            progress: progress
        ) { runner in
            for bug in bugs { _ = runner.run(SessionLine(.breakRule(bug, nil))) }
        }
    }

    /// - Parameter begin: Called with the runner right after the `cluster` line.
    package init(
        _ session: Session, keepsEvents: Bool = false, isRecorded: Bool = false,
        limits: HistoryLimits? = .ofText, progress: (Int) -> Void = { _ in },
        begin: (inout SessionRunner) -> Void
    ) throws(Failure) {
        var runner = SessionRunner(keepsEvents: keepsEvents, limits: limits)
        if isRecorded { runner.beginRecord() }
        var refusals: [Refused] = []
        for line in session.lines {
            runner.approach(line, progress)
            let outcome = runner.run(line)
            if let reason = outcome.failure {
                throw Failure(line: line.number, reason: reason)
            }
            if let reason = outcome.refusal { refusals.append(Refused(line: line, reason: reason)) }
            if case .cluster = line.command { begin(&runner) }
        }
        if let (line, reason) = runner.finish() { throw Failure(line: line, reason: reason) }
        runner.stopMeasuringMemory()
        self.runner = runner
        self.refusals = refusals
        let ordered = Walkthrough.ordered(runner.narration)
        items = ordered
        isLinear = session.isRecorded
        presentedItems =
            session.isRecorded
            ? runner.history.map { $0.itemsOnPath(ordered, on: $0.branch) } ?? ordered : ordered
        title = session.title
        teaches = session.lines.flatMap { line -> [Bug] in
            if case .narration(.teaches(let bugs)) = line.command { bugs } else { [] }
        }
    }

    /// Sorts narration in script order, but moves a line that names an earlier moment back to
    /// it.
    private static func ordered(_ narration: [Narrated]) -> [Narrated] {
        var result: [Narrated] = []
        for item in narration.sorted(by: { $0.order < $1.order }) {
            let after = result.lastIndex {
                $0.place.branch == item.place.branch && !item.exactPlace.isBefore($0.exactPlace)
            }
            let isLate = result.last.map {
                $0.place.branch == item.place.branch && item.exactPlace.isBefore($0.exactPlace)
            }
            result.insert(item, at: isLate == true ? (after ?? -1) + 1 : result.count)
        }
        return result
    }
}

extension Session {
    /// The argument of the last `title` line, which overrides any earlier ones.
    public var title: String? {
        for line in lines.reversed() {
            if case .narration(.title(let title)) = line.command { return title }
        }
        return nil
    }
}

extension History {
    /// The items on the path from the start to the tip of a branch, in order, with their places
    /// moved onto that branch. Lines at the same moment keep their order.
    package func itemsOnPath(_ items: [Narrated], on branch: Branch) -> [Narrated] {
        items.filter { isPast($0.place, of: branch) }.map { moving($0, onto: branch) }
            .sorted { ($0.place.moves, $0.later, $0.order) < ($1.place.moves, $1.later, $1.order) }
    }

    /// A branch may fork at a line's place, but before its time. The line then comes as late as
    /// that branch allows, so that taking back an action never loses the caption before it.
    private func moving(_ item: Narrated, onto branch: Branch) -> Narrated {
        var moved: Narrated = item.moved(to: Place(branch: branch.id, moves: item.place.moves))
        guard item.later > .zero, item.place.branch != branch.id else { return moved }
        let input: JournalEntry? = branch.journal.dropFirst(item.place.moves - item.step).first
        let end: VirtualTime? = item.place.moves == branch.tip.moves ? branch.tip.time : nil
        if let limit = input?.step == item.step ? input?.time : end,
            let lastStepAt = world(at: item.place)?.lastStepAt
        {
            moved.later = min(item.later, limit - lastStepAt)
        }
        return moved
    }

    /// Returns whether `place`, possibly on another branch, is on the path to the tip of `branch`.
    public func isPast(_ place: Place, of branch: Branch) -> Bool {
        var here = branch
        var reach = here.tip.moves
        while here.id != place.branch {
            guard let parent = here.parent.flatMap(self.branch) else { return false }
            reach = min(reach, here.forkMoves)
            here = parent
        }
        return place.moves <= reach
    }
}

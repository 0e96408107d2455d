import RaftSim

/// Prints the JSON objects of `run --json` in the order of the script's lines.
///
/// Narration that names a moment, such as `@60 say`, is answered with the cluster at that moment.
/// While the moment lies ahead, the answers to later lines wait too.
struct ScriptAnswers {
    private struct Answer {
        let line: SessionLine
        var json: String
        var isWaiting: Bool
    }

    private let hasDisks: Bool
    private var queue: [Answer] = []
    /// How many lines of narration had found their place at the last call.
    private var placedCount = 0

    init(hasDisks: Bool) { self.hasDisks = hasDisks }

    /// - Parameter json: the answer with the cluster as the line has left it.
    mutating func add(
        _ json: String, to line: SessionLine, hasFailed: Bool, in runner: SessionRunner
    ) {
        queue.append(Answer(line: line, json: json, isWaiting: line.isScheduled && !hasFailed))
        update(from: runner)
    }

    /// Answers the lines that have found their place, and prints all that need not wait.
    mutating func update(from runner: SessionRunner) {
        for item in runner.narration.dropFirst(placedCount) {
            guard let index = queue.firstIndex(where: { $0.line.number == item.line }),
                queue[index].isWaiting
            else { continue }
            queue[index].json = WorldReport.line(
                command: queue[index].line.description, error: nil,
                world: runner.history?.world(of: item), hasDisks: hasDisks)
            queue[index].isWaiting = false
        }
        placedCount = runner.narration.count
        let ready = queue.prefix { !$0.isWaiting }
        for answer in ready { printJSON(answer.json) }
        queue.removeFirst(ready.count)
    }

    /// Prints the rest. A line whose moment never came shows the cluster as it was at that line.
    mutating func finish() {
        for answer in queue { printJSON(answer.json) }
        queue = []
    }
}

extension SessionLine {
    /// Whether it is narration for another moment. `unsay` has no place of its own, and a check
    /// that runs the cluster to its moment reports the events up to there.
    var isScheduled: Bool {
        guard moment != nil, case .narration(let narration) = command else { return false }
        if case .unsay = narration { return false }
        return !narration.advancesSimulation
    }
}

extension History {
    /// The cluster at the moment of a line of narration.
    func world(of item: Narrated) -> Simulation {
        var history = self
        history.go(to: item.exactPlace)
        return history.world
    }
}

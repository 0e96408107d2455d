import AttachCore
import RaftSim

/// One step of an attached cluster, as a history keeps it.
struct RecordedStep {
    /// Its number on its branch, from 1.
    let number: Int
    let lines: [Substring]

    init(_ text: String, number: Int = 0) {
        self.number = number
        lines = text.utf8.split(separator: UInt8(ascii: "\n")).map(Substring.init)
    }

    /// The rest of each line that begins with this keyword.
    func values(of keyword: String) -> [Substring] {
        lines.filter { $0.hasPrefix(keyword + " ") }.map { $0.dropFirst(keyword.count + 1) }
    }

    /// What the nodes did. Their output doesn't count, because it may contain the time of day, and
    /// neither do pauses and a leader's indexes, which not every recording has.
    var behavior: [Substring] {
        let others = [
            "ATTACH", "DO", "AIM", "IGNORE", "STOP", "PRINT", "PEERS", "FINDING", "WARNING",
            "continue", "SOURCE", "TRACE", "TEXT", "FOCUS", "PAUSE", "RESUME", "STALE", "DETAIL",
        ]
        return lines.filter { line in !others.contains { line.hasPrefix($0) } }
    }
}

/// The commands of one branch, read back from its steps.
struct RecordedBranch {
    struct Entry {
        var command: SessionCommand
        /// Never empty.
        var steps: [RecordedStep]

        var lastStep: Int { steps.last?.number ?? 0 }
    }

    let id: BranchID
    let name: String
    let parent: String?
    let forkStep: Int
    /// The findings, oldest first.
    let findings: [ObservedMisstep]
    private(set) var entries: [Entry] = []
    /// The first step whose command is not valid, in a recording that was edited.
    private(set) var invalidStep: Int?

    init(_ branch: Branch, in history: History) {
        (id, name, forkStep) = (branch.id, branch.name, branch.forkStep)
        parent = branch.parent.flatMap(history.branch)?.name
        let world = history.world(at: Place(branch: branch.id, moves: branch.tip.moves))
        findings = world?.missteps ?? []
        for number in stride(from: 1, through: branch.tip.steps, by: 1) {
            let text = world?.logLine(ofStep: number)?.text ?? ""
            add(RecordedStep(text, number: number), world?.nodes.count ?? 0)
        }
    }

    private mutating func add(_ step: RecordedStep, _ nodeCount: Int) {
        let last = entries.count - 1
        if let progress = step.values(of: "STOP").first.flatMap({ Int($0) }),
            case .run(var command) = entries.last?.command
        {
            if case .partial(let whole, _) = command { command = whole }
            entries[last].command = .run(.partial(command, steps: progress))
        }
        if let command = SessionCommand(step, nodeCount: nodeCount) {
            entries.append(Entry(command: command, steps: [step]))
        } else if last >= 0, step.values(of: "DO").isEmpty {
            entries[last].steps.append(step)
        } else {
            invalidStep = invalidStep ?? step.number
        }
    }

    /// Where this replay first behaves differently from an earlier run of the same commands.
    /// - Returns: the offset in `entries`, and the step of this branch.
    func departure(from earlier: RecordedBranch) -> (entry: Int, step: Int)? {
        for (offset, (new, old)) in zip(entries, earlier.entries).enumerated() {
            let steps = new.steps.filter { !$0.behavior.isEmpty }
            let expected = old.steps.map(\.behavior).filter { !$0.isEmpty }
            let same = zip(steps, expected).prefix { $0.behavior == $1 }.count
            if same < steps.count { return (offset, steps[same].number) }
            // A check that the earlier run didn't have may have stopped this one.
            let isStopped: Bool = new.lastStep == failingStep
            if same < expected.count, !isStopped { return (offset, new.lastStep) }
        }
        return nil
    }

    /// The last finding that is not a warning.
    var lastFailure: ObservedMisstep? { findings.last { !$0.isDoubtful } }

    /// The step of the last failure.
    var failingStep: Int? {
        entries.flatMap(\.steps).last { !$0.values(of: "FINDING").isEmpty }?.number
    }

    /// The step of this replay that corresponds to a step of an earlier run of the same commands.
    func step(like step: Int, of earlier: RecordedBranch) -> Int {
        guard step > 0 else { return 0 }
        guard let offset = earlier.entries.firstIndex(where: { $0.lastStep >= step }),
            offset < entries.count
        else { return entries.last?.lastStep ?? 0 }
        let (old, new) = (earlier.entries[offset], entries[offset])
        // A failure has cut its command short, so that step was not the command's end.
        guard step < old.lastStep || step == earlier.failingStep else { return new.lastStep }
        return min(new.lastStep, new.steps[0].number + step - old.steps[0].number)
    }
}

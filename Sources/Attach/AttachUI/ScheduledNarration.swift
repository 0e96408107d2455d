import RaftSim

/// A title, a mark or a caption with its place among the commands of a schedule. Step numbers
/// wouldn't do, because they change with the code.
package struct ScheduledNarration {
    let line: SessionLine
    /// How many commands have begun before it.
    var commandCount: Int
    /// How many steps after the last one's first step it comes; nil for that command's end.
    var offset: Int?

    /// Its step in a run of the schedule, or the last step if the run has ended earlier.
    func step(in run: RecordedBranch) -> Int {
        // The first entry starts the nodes.
        guard commandCount < run.entries.count else { return run.entries.last?.lastStep ?? 0 }
        let entry = run.entries[commandCount]
        guard let offset else { return entry.lastStep }
        return min(entry.lastStep, entry.steps[0].number + offset)
    }
}

extension ScheduledNarration {
    init(_ item: Narrated, in run: RecordedBranch) {
        let index = run.entries.firstIndex { $0.lastStep >= item.step } ?? run.entries.count - 1
        let entry = run.entries[index]
        // A failure has cut its command short, so that step was not the command's end.
        let isAtEnd = item.step >= entry.lastStep && item.step != run.failingStep
        self.init(
            line: SessionLine(repeating: item),
            commandCount: run.entries[...index].count { $0.command.clusterCommand != nil },
            offset: isAtEnd ? nil : item.step - entry.steps[0].number)
    }
}

extension Narration {
    /// Whether it is kept when the commands run again. A check would describe the former run.
    var survivesReplay: Bool {
        switch self {
        case .title, .say, .mark, .wait, .ask, .look: true
        case .teaches, .unsay, .goal, .forbid, .expect, .check: false
        }
    }
}

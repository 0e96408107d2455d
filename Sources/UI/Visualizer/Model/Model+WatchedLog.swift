import LogEvents
import Narrators
import RaftSim

/// Follows the log output of a cluster that runs elsewhere.
extension Model {
    /// Starts viewing a cluster that ran elsewhere: at the violation, or else at its end.
    package mutating func begin(watching mark: String) {
        playback.isPlaying = false
        if runner.marks.contains(where: { $0.name == mark }) {
            _ = begin(at: mark)
            // Select the offending node, so that it is visible however many nodes there are.
            if let node = world.missteps.last?.node, node != .none { state.selectedNode = node }
        }
        state.clearNotice()
        synchronize()
        updateForecast()
    }

    /// Takes in new output of a watched cluster. A cursor at the end follows it; a cursor at an
    /// earlier moment stays there, and the new lines are appended.
    /// - Returns: whether more may come.
    mutating func receive(_ update: WatchedLogUpdate) -> Bool {
        // While a lesson is open, the output goes to the cluster that waits underneath it.
        if state.isInLesson { return suspended[0].receive(update) }
        // The user has started a cluster of their own.
        guard world.isObserved else { return false }
        switch update {
        case .lines(let lines, let mark): receive(lines, mark)
        case .run(let walkthrough): begin(again: walkthrough)
        case .otherRun(let walkthrough):
            guard isAtEnd(), world.missteps.isEmpty else {
                state.showNotice(l10n.say("seen.otherRun"))
                return false
            }
            begin(again: walkthrough)
        case .tooManyServers:
            state.showError(l10n.say("seen.tooManyServers"))
            return false
        }
        return true
    }

    /// Whether the newest line is on the screen.
    private mutating func isAtEnd() -> Bool {
        history.isAtTip && runner.history?.nextStepTime() == nil
    }

    private mutating func receive(_ lines: [ObservedLine], _ mark: SessionLine?) {
        guard !lines.isEmpty else { return }
        let isAtEnd = isAtEnd()
        runner.addObserved(lines)
        while isAtEnd, runner.history?.stepForward() == true {}
        if let mark { _ = runner.run(mark) }
        guard isAtEnd else { return }
        synchronize()
        updateForecast()
    }

    /// Reloads the run with more servers, or loads another run, keeping the position in the log.
    private mutating func begin(again walkthrough: Walkthrough) {
        let line = isAtEnd() ? nil : world.logLine(ofStep: world.steps)?.number ?? 0
        let name = state.selectedNode.map(l10n.name)
        runner = walkthrough.runner
        l10n.names = world.setup.names
        state.selectedNode = world.nodes.map { $0.id }.first { l10n.name($0) == name }
        lessonState.load(walkthrough, ranTo: history)
        player.resetRows(filter: state.filter, l10n)
        if let line {
            let step = (1...max(1, world.steps)).last {
                world.logLine(ofStep: $0).map { $0.number <= line } ?? false
            }
            runner.history?.go(toStep: step ?? 0)
        }
        synchronize()
        updateForecast()
    }
}

/// New output from a watched cluster.
package enum WatchedLogUpdate: Sendable {
    /// More lines of the run that is shown.
    /// - Parameter mark: names the moment of the first violation.
    case lines([ObservedLine], mark: SessionLine? = nil)
    /// The current run again from its start, because servers have joined it.
    case run(Walkthrough)
    /// Another run, which began after the one that is shown.
    case otherRun(Walkthrough)
    /// More servers have joined than the screen can show.
    case tooManyServers
}

import RaftSim
import TerminalUI
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

/// A paused model that has run a script, with one command on each line. The test fails if one does.
package func modelAfter(
    _ script: String, nodes: Int = 5, seed: UInt64 = ClusterSetup.defaultSeed,
    size: TerminalUI.Size = .init(width: 120, height: 40), layout: Arrangement? = nil,
    isRecorded: Bool = false, sourceLocation: SourceLocation = #_sourceLocation
) -> Model {
    var model = Model(setup: ClusterSetup(nodeCount: nodes, seed: seed), size: size)
    if isRecorded { model.runner.beginRecord() }
    if let layout { model.state.pin(layout) }
    model.handle(.character(" "))
    model.setUp(script, sourceLocation: sourceLocation)
    // A new cluster starts playing.
    model.state.pause()
    return model
}

extension Model {
    /// Runs more lines of a test's setup. The test fails if one does.
    package mutating func setUp(_ script: String, sourceLocation: SourceLocation = #_sourceLocation)
    {
        for line in script.split(separator: "\n") {
            let wasStopped: Bool = world.verdict.isStopped
            state.clearNotice()
            perform(String(line))
            // A violation and a client's bad news are results, although they look like errors.
            let hasViolated: Bool = !wasStopped && world.verdict.isStopped
            if let notice = input.notice, notice.isError, !hasViolated,
                !notice.text.hasPrefix("put ")
            {
                Issue.record("`\(line)` failed: \(notice.text)", sourceLocation: sourceLocation)
            }
        }
    }

    /// Runs one line, which may fail with a notice.
    package mutating func perform(_ text: String) {
        perform(state.parse(text))
        updateForecast()
    }
}

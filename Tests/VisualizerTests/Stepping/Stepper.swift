import Narrators
import RaftSim
import TerminalUI
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

/// A user who acts on a cluster, and steps through what follows with `s`.
struct Stepper {
    var model: Model

    /// Opens a script at its end, and records from its start.
    init(_ script: String) throws {
        var runner = SessionRunner(keepsEvents: false, limits: nil)
        runner.beginRecord()
        for text in script.split(separator: "\n") {
            guard let line = try SessionParser().parseLine(String(text), number: 1) else {
                continue
            }
            let failure = runner.run(line).failure
            try #require(failure == nil, "\(text)")
        }
        model = Model(runner: runner, otherwise: ClusterSetup())
        model.updateForecast()
    }

    var notice: String { model.input.notice?.text ?? "" }
    var isCalledIdle: Bool { notice.contains("idle") }

    var headline: String {
        model.state.shownHeadline(model.l10n).text
    }

    /// The row of History that has the current event, as it is drawn.
    var markedRow: String { currentHistoryRow(of: model)?.text ?? "" }

    /// - Returns: whether the cursor has moved.
    mutating func step(_ key: Character = "s") -> Bool {
        let before = model.history.moves
        model.handle(.character(key))
        return model.history.moves != before
    }

    /// Steps until that is refused, and reads something at each stop.
    @discardableResult
    mutating func stops<Value>(limit: Int = 200, reading read: (Stepper) -> Value) -> [Value] {
        var values: [Value] = []
        while values.count < limit, step() { values.append(read(self)) }
        return values
    }

    /// Quits, and opens the recording at its end. That checks its digests.
    mutating func reopened() throws -> Stepper {
        model.update(.quit)
        return try Stepper(model.takeRecord().joined(separator: "\n"))
    }
}

import RaftSim
import TestSupport
import Testing

@testable import Controls
@testable import LinearUI
@testable import Panes
@testable import SideViews
@testable import UIState
@testable import Visualizer

@Suite("Extreme numbers and times")
struct ExtremeValueTests {
    /// `#` stands for the number.
    private static let arguments: [String] = [
        "#", "m#", "r#", "n#", "1 #", "# n1", "m# arrived", "# applied", "1 t# proposed",
        "vote n2 #", "commit #",
    ]

    @Test(
        "every query answers, in linear mode and at the prompt", .slow,
        arguments: sample(2, of: [Int.min, -1, Int.max, 0]))
    func queries(number: Int) {
        let start: Model = modelAfter(
            "campaign n1\nrun 50ms\npropose n1 put x 1\nrun 5ms", nodes: 3)
        let before: String = screen(of: start).text
        for name in Query.allCases.map(\.name) + LinearQuery.table.map(\.name) {
            for argument in Self.arguments {
                let line = "\(name) \(argument.replacing("#", with: "\(number)"))"
                var app = LinearApp(model: start)
                #expect(app.answer(line) != [], "\(line)")
                guard Query(rawValue: name) != nil else { continue }
                var model: Model = start
                press(":\(line)\n", on: &model)
                #expect(screen(of: model).text != before, "\(line)")
            }
        }
    }

    @Test("a request that doesn't exist is an error", arguments: [Int.min, 0, 1, Int.max])
    func missingRequest(number: Int) {
        var app = LinearApp(model: modelAfter(""))
        #expect(app.answer("request \(number)").contains { $0.hasPrefix("Error") })
    }

    @Test("a task that has not started has made no progress")
    func taskAhead() {
        let start: VirtualTime = .start + .milliseconds(5)
        let progress = TaskProgress(from: start, to: start + .milliseconds(2), now: .start)
        #expect(progress.elapsed == 0 && progress.left == .milliseconds(2))
    }
}

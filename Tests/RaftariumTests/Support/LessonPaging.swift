import ContentLibrary
import RaftSim
import TerminalUI
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer
@testable import raftarium

/// A suite that looks at the pages of built-in lessons.
protocol LessonPaging {}

extension LessonPaging {
    /// The model on each page in the hall layout, before any question is answered.
    func pages(_ name: String) throws -> [Model] {
        var model = try LessonPresentationTests.model(try #require(ScenarioLibrary.named(name)))
        model.state.pin(.hall)
        return try #require(model.lessonState.script).stops.indices.map { stop in
            for _ in 0..<3 where model.lessonState.presentation?.stop != stop {
                model.handle(.pageDown)
            }
            return model
        }
    }

    func text(_ model: Model) -> String {
        var buffer = ScreenBuffer(size: model.size)
        RootView(model).render(in: buffer.bounds, on: &buffer)
        return buffer.text
    }
}

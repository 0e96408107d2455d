import TerminalUI
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("The picture shows what the caption says")
struct CaptionPictureTests {
    private static let mostPresses = 40

    private func turnPages(of model: inout Model, to words: String) throws {
        for _ in 0..<Self.mostPresses where !screen(of: model).text.contains(words) {
            model.handle(.pageDown)
        }
        try #require(screen(of: model).text.contains(words))
    }

    @Test("the third copy of Figure 8's entry is there when the caption counts it")
    func thirdCopy() throws {
        var model = try modelPresenting(lesson: "figure-8-broken")
        model.handle(.resize(Size(width: 200, height: 40)))
        try turnPages(of: &model, to: "three of five nodes have it")
        for node in 1...3 { #expect(try model.band(of: node).contains("x=2")) }
    }

    @Test("the last caption keeps its own moment, although the script goes on")
    func lastCaption() throws {
        var model = try modelPresenting(
            """
            raftarium 1
            cluster nodes=3 seed=1
            say "At the start."
            wait
            crash n3
            say "n3 is down."
            restart n3

            """)
        try turnPages(of: &model, to: "n3 is down.")
        #expect(try model.card(of: 3).contains("crashed"))
    }

    @Test("the command that the prompt suggests solves the exercise about an old entry")
    func suggestedCommand() throws {
        var model = try modelPresenting(lesson: "exercise-old-entry")
        try turnPages(of: &model, to: "page 3 of")
        press("p\n:run 100ms\n", on: &model)
        #expect(screen(of: model).text.contains("reached: Get entry 2 applied"))
    }
}

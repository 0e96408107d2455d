import Narrators
import RaftSim
import TerminalUI
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("A lecture hall's cluster")
struct HallClusterTests {
    private func hall(_ width: Int, _ height: Int) -> Model {
        modelAfter(
            "campaign n1\nrun 100ms\npropose n1 put x 1\nrun 100ms",
            size: Size(width: width, height: height), layout: .hall)
    }

    @Test("cards and cells grow with the window, and keep their names as text")
    func growth() throws {
        let models: [Model] = [hall(80, 24), hall(120, 36), hall(200, 50)]
        let lines: [Int] = try models.map { try #require($0.state.layout).metrics.lines }
        #expect(lines[0] < lines[1] && lines[1] < lines[2])
        #expect(HallScreenReader(models[1], in: .nodes).shows("n3"))
        #expect(HallScreenReader(models[2], in: .nodes).shows("x=1"))
        #expect(models.allSatisfy { screen(of: $0).text.contains("n3 follower") })
    }

    @Test("a lesson's titles have one size", arguments: [(120, 36), (200, 50)])
    func titles(width: Int, height: Int) throws {
        var model: Model = try modelPresenting(lesson: "an-election")
        model.state.pin(.hall)
        model.handle(.resize(Size(width: width, height: height)))
        var heights: Set<Int> = []
        for _ in 0..<12 {
            model.handle(.pageDown)
            guard !model.playback.isPlaying else { continue }
            let letters: String = screen(of: model).text(
                in: try #require(model.state.layout).largeHeadline)
            heights.insert(letters.split(separator: "\n").count { !String($0).trimmed.isEmpty })
        }
        #expect(heights == [width < 160 ? 3 : 5])
    }
}

import RaftSim
import TerminalUI
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

/// Reads the large letters of the hall layout back from the screen.
struct HallScreenReader {
    private let rows: [[Character]]

    /// - Parameter pane: nil reads the whole screen.
    init(_ model: Model, in pane: PaneName? = nil) {
        let place = pane.flatMap { model.state.layout?.rect(of: $0) } ?? Rect(model.size)
        rows = screen(of: model).text.split(separator: "\n", omittingEmptySubsequences: false)
            .dropFirst(place.y).prefix(place.height)
            .map { Array(String($0).padding(model.size.width)) }
    }

    /// Whether `text` appears anywhere in large letters of the given scale.
    func shows(_ text: String, _ scale: BigText.Scale = .single) -> Bool {
        let size = Size(width: BigText.width(text, scale) - scale.rawValue, height: scale.height)
        var buffer = ScreenBuffer(size: size)
        BigText(text, scale, .text).render(in: buffer.bounds, on: &buffer)
        let form = buffer.text.split(separator: "\n", omittingEmptySubsequences: false).map {
            Array(String($0).padding(size.width))
        }
        return rows.indices.dropLast(size.height - 1).contains { y in
            let width = rows[y].count
            return width >= size.width
                && (0...width - size.width).contains { x in
                    form.indices.allSatisfy { row in
                        let line = rows[y + row]
                        return line.count >= x + size.width
                            && line[x..<x + size.width].elementsEqual(form[row])
                    }
                }
        }
    }
}

extension String {
    fileprivate func padding(_ width: Int) -> String {
        self + String(repeating: " ", count: max(0, width - count))
    }
}

/// Keeps the model out of the expectation, because its description is very long.
func expectToRead(
    _ text: String, _ scale: BigText.Scale, _ model: Model,
    place: SourceLocation = #_sourceLocation
) {
    let isRead = HallScreenReader(model).shows(text, scale)
    #expect(isRead, "\(text)", sourceLocation: place)
}

@Suite("The hall layout")
struct HallLayoutTests {
    private func hall(_ session: String, _ width: Int = 80, _ height: Int = 24) -> Model {
        var model = modelAfter(session, size: Size(width: width, height: height))
        model.state.pin(.hall)
        return model
    }

    private static let partitioned = """
        campaign n1
        run until leader == n1
        run 50ms
        partition n1 n2 | n3 n4 n5
        propose n1 put x 1
        run 20ms
        campaign n3
        run until leader == n3
        """

    @Test("the headline is in large letters, which grow with the screen")
    func news() {
        let session = "campaign n1\nrun until leader == n1"
        expectToRead("n1 LEADS TERM 1", .single, hall(session))
        expectToRead("n1 LEADS TERM 1", .double, hall(session, 200, 40))
        expectToRead("TWO LEADERS", .single, hall(HallLayoutTests.partitioned))
    }

    @Test("a headline that is too long for large letters gives way to a shorter one")
    func long() {
        var model = hall("run until leader\nrun 50ms\npartition n1 | n2..n5")
        expectToRead("A PARTITION", .single, model)
        #expect(screen(of: model).text.contains("The network is partitioned"))
        model = hall("run until leader\nrun 200ms\nfreeze n3\nrun 101ms", 70)
        expectToRead("n3 LEADS", .single, model)
        #expect(screen(of: model).text.contains("n3 is the leader, but it is frozen"))
    }

    @Test("a violation or a question takes priority over the headline")
    func order() throws {
        let broken = hall(
            "break double-vote\ncampaign n1\ncampaign n2\nrun until violation within 1s")
        #expect(broken.world.violation != nil)
        expectToRead("VIOLATION", .single, broken)
        var lesson = try modelPresenting()
        lesson.handle(.resize(Size(width: 120, height: 30)))
        lesson.state.pin(.hall)
        for _ in 0..<20 where lesson.lessonState.presentation?.question == nil {
            lesson.handle(.pageDown)
        }
        let question = try #require(lesson.lessonState.presentation?.question)
        let letters = HallScreenReader(lesson)
        let asked = question.text.split(separator: ".").last?.drop { $0 == " " }
        #expect(letters.shows(BigText.capitals(String(asked ?? ""))))
    }

    @Test("the Why pane is hidden until requested, and esc hides it again")
    func story() {
        var model = hall("run until leader", 80, 30)
        #expect(model.state.layout?.slots.map(\.pane) == [.nodes])
        press("w", on: &model)
        #expect(model.state.layout?.slots.map(\.pane) == [.nodes, .why])
        press("⎋", on: &model)
        #expect(model.state.layout?.slots.map(\.pane) == [.nodes])
    }
}

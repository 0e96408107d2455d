import Narrators
import RaftSim
import TerminalUI
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("The key bar")
struct KeyBarTests {
    private func model(width: Int) -> Model {
        var model: Model = modelWithLeader()
        model.handle(.resize(Size(width: width, height: 36)))
        return model
    }

    private func bar(of model: Model) -> String {
        screen(of: model).text(in: Rect(model.size).row(model.size.height - 1))
    }

    private func column(of text: String, in model: Model) -> Int? {
        let bar: String = bar(of: model)
        return bar.firstRange(of: text).map {
            bar.distance(from: bar.startIndex, to: $0.lowerBound)
        }
    }

    @Test("no key moves, whatever happens to the cluster", arguments: [80, 100, 120, 200])
    func fixedPlaces(width: Int) {
        var model: Model = model(width: width)
        let keys: [String] = ["space p", "s step", "p propose", " x ", "? help"]
        let places: [Int?] = keys.map { column(of: $0, in: model) }
        #expect(!places.contains(nil))
        for typed in [" ", " ", "x", "s", "|12\n", "3", ".", "⎋", "H", "X", "r", "⎋", ">"] {
            press(typed, on: &model)
            if typed == "s" { model.state.clearNotice() }
            #expect(keys.map { column(of: $0, in: model) } == places, "\(typed): \(bar(of: model))")
        }
    }

    @Test("it has the partition and why, also after a crash", arguments: [80, 90, 100, 120, 200])
    func mainKeys(width: Int) {
        var model: Model = model(width: width)
        for typed in ["", " ", " 3", "x"] {
            press(typed, on: &model)
            model.state.clearNotice()
            #expect(["| partition", "w why"].allSatisfy(bar(of: model).contains), "\(typed)")
        }
        #expect(bar(of: model).contains("X restart"))
    }

    @Test("with room, it has the tick and names its node, and with more, the caption")
    func roomy() throws {
        let medium: String = bar(of: model(width: 120))
        #expect([". tick", "<> speed", "p propose n1", "x crash n1"].allSatisfy(medium.contains))
        var model: Model = model(width: 140)
        let x: Int = try #require(column(of: ":say caption", in: model))
        model.mouse(.click, at: Point(x: x, y: 35))
        #expect(model.modes.prompt?.field.text == "say ")
    }

    @Test("the last places undo the faults, and name their node")
    func repairs() {
        var model: Model = model(width: 100)
        press("x|23\n", on: &model)
        #expect(bar(of: model).trimmed.hasSuffix("H heal  X restart n1"))
        press("XH", on: &model)
        #expect(bar(of: model).trimmed.hasSuffix("q quit"))
    }

    @Test("in a narrow window, healing takes the place of the partition")
    func narrowRepairs() {
        var model: Model = model(width: 80)
        let place: Int? = column(of: "| partition", in: model)
        press("x|23\n", on: &model)
        #expect(column(of: "H heal", in: model) == place)
        #expect(bar(of: model).trimmed.hasSuffix("X restart"))
    }

    @Test("a key that doesn't apply is dimmed")
    func dimmed() throws {
        var model: Model = model(width: 120)
        let x: Int = try #require(column(of: "S back", in: model))
        #expect(screen(of: model)[x, 35].style == .hintKey)
        model.update(.goStart)
        model.state.clearNotice()
        #expect(column(of: "S back", in: model) == x && screen(of: model)[x, 35].style == .border)
    }

    @Test("an error takes its place, and so does the answer to a command that shows nothing")
    func notices() {
        var model: Model = model(width: 80)
        press("H", on: &model)
        #expect(bar(of: model).contains("no link is cut"))
        press(":set prevote=on\n", on: &model)
        #expect(bar(of: model).contains("prevote"))
    }
}

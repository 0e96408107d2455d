import Narrators
import RaftSim
import TerminalUI
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("All input takes the same route through the modes")
struct ModeTests {
    /// A mode, and how the user gets there.
    struct Opening: Sendable, CustomTestStringConvertible {
        let mode: any Mode.Type
        var keys = ""
        var prepare: @Sendable (inout Model) -> Void = { _ in }

        var testDescription: String { "\(mode) \(keys.debugDescription)" }

        func model() -> Model {
            var model = ModeTests.start
            prepare(&model)
            press(keys, on: &model)
            return model
        }

        func isOpen(in model: Model) -> Bool {
            model.modes.active(in: model.state)[0].unwrapped(as: mode) != nil
        }
    }

    /// A cluster with a leader, a mark, several actions and two branches.
    static let start: Model = {
        var model = modelAfter(
            "campaign n1\nrun 50ms\nmark \"led\"\nrun 50ms", nodes: 3,
            size: Size(width: 120, height: 50))
        model.offer(lessons: LessonListTests.lessons)
        press(":goto 60ms\n:crash n2\n:restart n2\n", on: &model)
        return model
    }()

    static let openings: [Opening] = keyedOverlays + prompts + others

    /// Every overlay that a key opens.
    static let overlays: [any KeyedOverlay.Type] = [
        BranchTree.self, HelpOverlay.self, LessonList.self, MenuOverlay.self, ThemePicker.self,
    ]

    private static let keyedOverlays: [Opening] = overlays.map { overlay in
        let action: Action = overlay.action
        return Opening(mode: overlay, prepare: { $0.trigger(action) })
    }

    private static let prompts: [Opening] = [":", "/", "p", "E", "|", "m", "'", "Br", "&", "=;"]
        .map { Opening(mode: Prompt.self, keys: $0) }

    private static let others: [Opening] = [
        Opening(mode: PanesMode.self),
        Opening(mode: ActionList.self, keys: "="),
        Opening(mode: KeyChord.self, keys: "g"),
        Opening(mode: PageOverlay.self, keys: "\n"),
        Opening(mode: MessageOverlay.self, keys: "I"),
        Opening(mode: ComparisonOverlay.self, keys: ":compare\n"),
        Opening(mode: SearchMode.self, keys: ":can two leaders\n"),
        Opening(mode: SourceMode.self, prepare: { $0.source = EchoingSource(isOpen: true) }),
        Opening(mode: BuildMode.self, prepare: { $0.backend = EchoingCluster(isBuilding: true) }),
    ]

    @Test("a paste or ctrl-c cancels a chord", arguments: [Key.paste("run 10ms"), .control("c")])
    func canceledChord(by key: Key) {
        var model = modelAfter("run 5ms")
        model.handle(.character("g"))
        model.handle(key)
        #expect(
            !model.modes.active(in: model.state).contains { $0.unwrapped(as: KeyChord.self) != nil }
        )
        #expect(model.input.notice?.isError != true)
    }

    @Test("every mode takes suspend, the wheel, a resize, a paste and escape", arguments: openings)
    func commonInput(opening: Opening) throws {
        let before = opening.model()
        try #require(opening.isOpen(in: before))
        func after(_ key: Key) -> Model {
            var model = before
            model.handle(key)
            #expect(model.world.digest == before.world.digest, "\(key) changes the cluster")
            #expect(!model.hasQuit, "\(key) quits")
            return model
        }

        let suspended = after(.control("z"))
        #expect(suspended.wantsSuspend)
        #expect(opening.isOpen(in: suspended))

        // The mouse cancels a chord, and closes nothing else.
        let survivesWheel: Bool = opening.mode != KeyChord.self
        for slot in try #require(before.state.layout).slots {
            let point = Point(x: slot.rect.x + 2, y: slot.rect.maxY - 1)
            let scrolled = after(.mouse(MouseEvent(.wheelUp, at: point)))
            #expect(opening.isOpen(in: scrolled) == survivesWheel, "over \(slot.pane)")
            #expect(scrolled.selection.focus == before.selection.focus)
        }

        let small = Size(width: 40, height: 12)
        let resized = after(.resize(small))
        #expect(opening.isOpen(in: resized))
        #expect(screen(of: resized).size == small)

        // As keys, these letters would close an overlay, crash the leader and quit.
        let pasted = after(.paste("qxq"))
        let takesText: Bool = opening.mode != SearchMode.self && opening.keys != "|"
        #expect(screen(of: pasted).text.contains("qxq") == takesText)

        let isBottom: Bool = opening.mode == PanesMode.self
        #expect(opening.isOpen(in: after(.escape)) == isBottom)
    }

    @Test("escape closes one mode at a time", arguments: ["B=", "Br", "=;", "=?"])
    func stacking(keys: String) {
        var model = Self.start
        press(keys, on: &model)
        // The list of actions is open without being on the stack.
        func openModes() -> Int { model.modes.active(in: model.state).count }
        let usual: Int = Self.start.modes.active(in: Self.start.state).count
        for count in [2, 1] {
            #expect(openModes() == usual + count)
            model.handle(.escape)
        }
        #expect(openModes() == usual)
    }

    @Test("the wheel over the nodes selects a node, and keeps the selection in the list of actions")
    func wheelBesideList() throws {
        var model = Self.start
        press("=j", on: &model)
        let entry = try #require(model.selection.entry)
        let table = try #require(model.state.layout?.table)
        model.handle(.mouse(MouseEvent(.wheelDown, at: Point(x: table.x, y: table.y))))
        #expect(model.state.selectedNode == NodeID(1))
        #expect(model.selection.entry == entry)
    }
}

import ContentLibrary
import Narrators
import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("The tour")
struct TourTests {
    /// What each page asks for, and a word of what the next one shows.
    private static let pages: [(keys: String, picture: String)] = [
        (" ", "noop"), ("p\n....", "x=1"), ("|1\n", "PARTITION"), ("p\n ", "x=2"), ("H ", "x=1"),
        ("x", "crashed"), ("S", "LEADER"), (" ", "crashed"), ("w", "3 of 5 voters"),
        ("P ", "compacted"), ("X ", "snapshot"), ("ssssssss", "compacted"),
        (" ", ":export"),
    ]

    private func model(_ size: Size = Size(width: 80, height: 24)) throws -> Model {
        var model = Model(setup: ClusterSetup(options: .ofNewSession))
        model.runner.beginRecord()
        model.state.pin(.rows)
        model.offer(
            tour: Tour(try Session(script: try #require(ScenarioLibrary.named("tour")).text)))
        model.handle(.resize(size))
        model.startTour()
        return model
    }

    private func play(_ model: inout Model, seconds: Int = 60) {
        for _ in 0..<5 * seconds where model.playback.isPlaying {
            model.elapse(microseconds: 200_000)
        }
    }

    @Test("its keys lead through all pages, each with every node's indexes")
    func whole() throws {
        var model: Model = try model()
        for (index, page) in Self.pages.enumerated() {
            #expect(screen(of: model).text.ranges(of: /c\d+ a\d/).count >= 5)
            for key in page.keys where model.lessonState.tour?.stepIndex == index {
                press(String(key), on: &model)
            }
            play(&model)
            try #require(
                model.lessonState.tour?.stepIndex == index + 1, "\(screen(of: model).text)")
            #expect(screen(of: model).text.contains(page.picture), "\(page.picture)")
        }
        press("⎋", on: &model)
        #expect(model.lessonState.tour == nil && model.history.isAtTip)
        #expect(model.input.notice?.text.contains("tour is over") == true)
    }

    @Test("every page can be skipped to, and fits", arguments: [(60, 16), (80, 24), (120, 40)])
    func pagesFit(width: Int, height: Int) throws {
        var model: Model = try model(Size(width: width, height: height))
        for index in 0...Self.pages.count {
            #expect(model.lessonState.tour?.stepIndex == index && model.state.captions.count > 1)
            #expect(!screen(of: model).text.contains("matchIndex"))
            let shown = screen(of: model).text(in: try #require(model.state.layout).captions).split(
                whereSeparator: \.isWhitespace)
            #expect(
                Set(model.state.captions.flatMap { $0.text.split(separator: " ") }).subtracting(
                    shown)
                    == [])
            if index.isMultiple(of: 2) {
                model.handle(.right)
            } else {
                press(":tour skip\n", on: &model)
            }
        }
        #expect(model.lessonState.tour == nil)
    }

    @Test(
        "another action leaves its path, and one key leads back",
        arguments: ["|12\n", "3x", "p\n", "SSSS", ":run 2s\n", ":say My own words\n"])
    func straying(keys: String) throws {
        var model: Model = try model()
        press(":tour skip\n:tour skip\n", on: &model)
        let captions: [CaptionPiece] = model.state.captions
        press(keys, on: &model)
        model.state.clearNotice()
        let text: String = screen(of: model).text
        #expect(text.contains("Press [pgdn] to return to page 3") && text.contains("s step"))
        #expect(text.contains("paused") && !text.contains("page 3 of 14"))
        #expect(text.contains("My own words") == keys.hasPrefix(":say"))
        model.handle(.pageDown)
        #expect(model.state.captions == captions)
        press("i", on: &model)
        #expect(model.lessonState.tour?.stepIndex == 3)
    }

    @Test(
        "whatever is pressed, each claim is true, and the tour continues", .slow,
        // Seed 27 steps back only as far as the next leader, with the crash still in place.
        arguments: Set(sample(4, of: 1...60)).union([27]).sorted())
    func randomKeys(seed: Int) throws {
        var (model, random) = (try model(), Random(seed: UInt64(seed)))
        let others: [String] = [
            ".", "....", ",", "s", "sss", "S", " ", "p\n", "P", "2x", "X", "3i", "H", "u", "4e",
            "|12\n", "w", "r", ":run 400ms\n",
        ]
        for _ in 0..<70 {
            let tour: Tour = try #require(model.lessonState.tour)
            guard !tour.isAtEnd else { return }
            if model.state.tourProgress == .strayed, random.next(below: 2) == 0 {
                model.handle(.pageDown)
                #expect(model.state.tourTitle != nil)
            }
            let asked: String =
                model.state.tourProgress == .waiting ? " " : Self.pages[tour.stepIndex].keys
            for key in random.next(below: 2) == 0 ? asked : others[random.next(below: others.count)]
            {
                press(String(key), on: &model)
                #expect(
                    model.state.tourTitle.map { isTrue($0, in: model.world) } != false,
                    "\(screen(of: model).text)")
            }
            model.close(.prompt)
            model.close(.overlay)
            play(&model, seconds: random.next(in: 1...20))
            model.state.pause()
            #expect(
                model.state.tourTitle.map { isTrue($0, in: model.world) } != false,
                "\(screen(of: model).text)")
        }
        #expect(model.lessonState.tour?.stepIndex ?? 0 > 5)
    }

    /// Checks a page's words against the nodes, without the script's own conditions.
    private func isTrue(_ title: String, in world: Simulation) -> Bool {
        let nodes: [NodeState] = world.nodes.map(NodeState.init)
        func holders(_ command: String) -> [Int] {
            nodes.indices.filter { index in
                nodes[index].knownLog.entries(from: nodes[index].knownLog.firstIndex).contains {
                    CommandFormatter(Localizer()).cell($0) == command
                }
            }
        }
        let leader: NodeState? = world.leader.map { nodes[$0.arrayIndex] }
        switch title {
        case "No leader yet":
            return nodes.allSatisfy { $0.role == .follower && $0.knownLog.lastIndex == 0 }
        case "n1 is the leader": return nodes[0].role == .leader && holders("noop").count == 5
        case "x=1 is committed":
            return holders("x=1").count == 5 && nodes.allSatisfy { $0.applied ?? 0 >= 2 }
        case "n1 is cut off": return world.leader.map(world.isIsolated) == true
        case "x=2 cannot commit":
            return holders("x=2") == [0] && nodes[1...].allSatisfy { $0.commit ?? 0 >= 3 }
        case "x=2 is gone": return holders("x=2").isEmpty && world.requests.count == 2
        case "A new leader": return leader != nil && nodes.count { !$0.isUp } == 1
        case "The leader is down": return leader == nil && nodes.count { !$0.isUp } == 1
        case "The crash is undone": return leader != nil && nodes.allSatisfy(\.isUp)
        case "Every event has a reason": return true
        case "The logs are compacted":
            return nodes.contains { $0.knownLog.lastIndex < leader?.knownLog.base.index ?? 0 }
        case "A snapshot travels": return world.incomingSnapshots.count == 1
        case "Caught up":
            return Set(nodes.map(\.applied)).count == 1
                && nodes.allSatisfy { $0.knownLog.base.index > 4 }
        default: return false
        }
    }

    @Test("esc first closes what is open", arguments: ["?", "w", "2"])
    func looking(key: String) throws {
        var model: Model = try model()
        press(key + "⎋", on: &model)
        #expect(screen(of: model).text.contains("esc leave the tour"))
    }

    @Test("it names the user's own keys, and a new cluster ends it with a notice")
    func remapped() throws {
        var model: Model = try model()
        model.preferences.keyMap = KeyMap([.playOrPause: [.key(.character("K"))]])
        #expect(screen(of: model).text.contains("Press [K] to play"))
        press(":rules paper\n", on: &model)
        #expect(
            model.lessonState.tour == nil
                && model.input.notice?.text.contains("tour is over") == true)
    }

    @Test("an action on the last page ends it")
    func lastPage() throws {
        var model: Model = try model()
        for _ in Self.pages { model.handle(.pageDown) }
        #expect(model.lessonState.tour?.isAtEnd == true)
        press("x", on: &model)
        #expect(model.lessonState.tour == nil)
    }

    @Test("a new cluster on a terminal has its options")
    func options() throws {
        var options: Options = try model().world.options
        options.engine = nil
        #expect(options == .ofTerminalSession)
    }

    @Test("the first tick puts the write on the wires")
    func tick() throws {
        var model: Model = try model()
        press("⇟p\n.", on: &model)
        #expect(screen(of: model).text.contains(/◄ ?x=1|x=1 ?►/))
    }

    @Test("the answer of w is on the page that tells of it, also after skipping")
    func why() throws {
        var model: Model = try model()
        while model.state.tourTitle != "Every event has a reason" { model.handle(.pageDown) }
        #expect(model.selection.focus == .why)
        model.handle(.resize(Size(width: 120, height: 36)))
        #expect(!screen(of: model).text.contains(/etcd|\bm\d+/))
    }

    @Test("while a page's commands run, a note explains the words that appear")
    func note() throws {
        var model: Model = try model()
        press("⇟p\n.", on: &model)
        let top: String = screen(of: model).text(in: try #require(model.state.layout).captions)
        #expect(top.contains("n1 has sent x=1") && top.contains("AppendEntries carries the entry"))
        #expect(top.contains("it is alive.") && top.contains("Press [.]"), "\(top)")
    }

    @Test("a node's page doesn't block the keys that go on", arguments: ["⇟", " "])
    func inspector(key: String) throws {
        var model: Model = try model()
        press("\n", on: &model)
        #expect(screen(of: model).text.contains("Role: follower"))
        #expect(screen(of: model).text.ranges(of: "160 ms").count == 1)
        press(key, on: &model)
        play(&model)
        #expect(model.lessonState.tour?.stepIndex == 1)
    }

    @Test("a subscript is not taken for a key")
    func subscripts() {
        #expect(Tour.replacingKeys("[0] goes to log[0]") { _ in "home" } == "home goes to log[0]")
    }

    @Test("the instruction looks different from the explanation")
    func instruction() throws {
        let buffer: ScreenBuffer = screen(of: try model())
        #expect(buffer[5, 1].style == .text && buffer[5, 3].style == .notice)
    }

    @Test(
        "after random keys on any page, the top rows say how to go on, and that works", .slow,
        arguments: 0..<pages.count, sample(1, of: 1...6))
    func wayOn(page: Int, seed: Int) throws {
        var (model, random) = (try model(), Random(seed: UInt64(100 * seed + page)))
        for _ in 0..<page { model.handle(.pageDown) }
        // All but the keys that end the tour or the program, or open a lesson or a command line.
        let keys: [Character] = Array(" sS.,dc<>oO123xXpPeEfFi|HAJVurRzwW=-ajkhlvmI\n")
        for _ in 0..<12 {
            press(String(keys[random.next(below: keys.count)]), on: &model)
            play(&model, seconds: 1)
        }
        for layer in [ModeLayer.prompt, .overlay, .chord] { model.close(layer) }
        while model.state.isSearching { model.advanceSearch() }
        model.close(.overlay)
        model.state.pause()
        guard let tour = model.lessonState.tour else {
            return #expect(page == Self.pages.count - 1, "only the last page ends the tour")
        }
        let top: String = screen(of: model).text(in: try #require(model.state.layout).captions)
        #expect(top.contains(/[Pp]ress.*\[.+\]/), "\(top)")
        #expect(!tour.isLeft || top.contains("[pgdn] to return"), "\(top)")
        guard !tour.isAtEnd else { return }
        model.handle(.pageDown)
        #expect(model.lessonState.tour?.stepIndex == tour.stepIndex + (tour.isLeft ? 0 : 1))
        #expect(model.state.tourProgress != .strayed)
    }
}

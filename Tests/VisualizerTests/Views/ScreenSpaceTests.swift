import Narrators
import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

/// Text stays complete and visible at every screen size.
@Suite("Screen space")
struct ScreenSpaceTests {
    /// A split vote between two candidates, up to the election of the next term's leader.
    private static let splitVote = """
        cluster nodes=4 seed=7
        link n1 n2 latency=2ms
        link n4 n3 latency=2ms
        link n1 n3 latency=12ms
        link n4 n2 latency=12ms
        mark "two candidates"
        run 50ms
        campaign n1
        campaign n4
        run 800ms
        """

    private func model(_ width: Int, _ height: Int) -> Model {
        var model = Model(size: Size(width: width, height: height))
        press(" ", on: &model)
        model.setUp(Self.splitVote)
        model.size = Size(width: width, height: height)
        model.state.pause()
        // Dismiss the notice of the last command.
        press("z", on: &model)
        press("z", on: &model)
        return model
    }

    private func rows(_ model: Model) -> [String] {
        screen(of: model).text.split(separator: "\n", omittingEmptySubsequences: false).map(
            String.init)
    }

    @Test("no sentence about an election is truncated at 120x40")
    func sentences() {
        var model = model(120, 40)
        model.state.pin(.rows)
        model.selection.focus(on: .history, in: model.world)
        model.selection.isZoomed = true
        let told = rows(model).filter { $0.contains("─RequestVote─") || $0.contains("─vote") }
        #expect(told.count > 3)
        for row in told { #expect(!row.contains("…"), "\(row)") }
        #expect(told.contains { $0.contains("votes for") })
    }

    @Test("simultaneous link commands share one row that counts them")
    func links() {
        let model = model(120, 40)
        let first = model.state.story.rows[0]
        #expect(model.state.headline(of: first) == "4 links change in speed or reliability")
        #expect(first.events.count == 8)
        #expect(model.state.headline(of: model.state.story.rows[1]).contains("n1"))
    }

    @Test("each cut and each heal gets one row")
    func cutAndHealed() {
        var model = Model(size: Size(width: 120, height: 40))
        press(" ", on: &model)
        for line in ["cut n1 n2", "heal n1 n2", "cut n1 n2", "run 1ms", "cut n1 n3"] {
            model.setUp(line)
        }
        let told = model.state.story.rows.map { model.state.headline(of: $0) }
        #expect(
            told == [
                "the links between n1 and n2 are cut", "the links between n1 and n2 are restored",
                "the links between n1 and n2 are cut", "the links between n1 and n3 are cut",
            ])
    }

    @Test("a mark has its own line, so that its row's sentence is not truncated")
    func marks() throws {
        let wide = rows(model(200, 60))
        let mark = try #require(wide.first { $0.contains("◆ two candidates") })
        let row = try #require(wide.first { $0.contains("becomes a candidate") })
        #expect(mark != row)
    }

    @Test(
        "the longest form of a sentence that fits is used",
        arguments: [(99, 0), (30, 1), (12, 2), (1, 2)])
    func forms(columns: Int, form: Int) {
        let l10n = Localizer()
        let kind = Event.Kind.fact(
            .election(
                .voteGranted(
                    theirs: .zero, ours: .zero, term: 3, candidate: NodeID(2), isPreVote: false)))
        let forms = [
            EventNarrator(l10n).sentence(kind, at: NodeID(1)), "n1 votes for n2 in term 3",
            "n1 votes for n2",
        ]
        let said = l10n.fitting(columns, .unicode) {
            EventNarrator($0).sentence(kind, at: NodeID(1))
        }
        #expect(said == forms[form])
    }

    @Test(
        "help lists the keys without reasons, and none for code that is not attached", .slow,
        arguments: sample(1, of: [(80, 24), (120, 40)]))
    func help(width: Int, height: Int) throws {
        var model = model(width, height)
        press("?", on: &model)
        var seen: Set<String> = []
        for line in 0..<200 {
            // Split at the overlay's borders, to separate its text from what it covers.
            for row in line.isMultiple(of: tiered(fast: 10, extended: 1)) ? rows(model) : [] {
                seen.formUnion(row.split(separator: "│").map(String.init))
            }
            model.handle(.down)
        }
        #expect(seen.contains { $0.contains("Propose ten") })
        #expect(!seen.contains { $0.contains("unavailable") || $0.contains("ctrl-e") })
    }

    // MARK: The hall layout and small screens

    @Test("in ASCII, the hall layout uses plain text instead of half blocks")
    func asciiHall() {
        var model = model(120, 40)
        model.state.pin(.hall)
        let text = screen(of: model, glyphs: .ascii).text.split(separator: "\n").dropLast()
            .joined(separator: "\n")
        #expect(text.contains("LEADER") && text.contains("n4") && !text.contains("?"))
    }

    @Test(
        "in the hall layout, the cursor and clicks map to a node's rows", arguments: [20, 40, 60])
    func pointing(height: Int) throws {
        var model = model(height == 20 ? 80 : 120, height)
        model.state.pin(.hall)
        model.selection.focus = .nodes
        for number in 1...4 {
            model.state.selectedNode = NodeID(number)
            let point = try #require(RootView(model).cursor(in: Rect(model.size)))
            #expect(RootView(model).target(at: point) == .cluster(.node(NodeID(number))))
        }
    }

    @Test("60x16 shows every node, whichever pane has the focus")
    func small() throws {
        var model = Model(size: Size(width: 60, height: 16))
        press(" ", on: &model)
        var seen: Set<PaneName> = []
        for _ in 0..<5 {
            seen.insert(model.selection.focus)
            #expect(rows(model).count { $0.contains(/\ n\d follower/) } == 5)
            model.handle(.tab)
        }
        #expect(seen == [.nodes, .log, .history, .messages, .why])
    }

    @Test("the one-pane layout shows the nodes, then their logs, then a single pane")
    func onePane() {
        var model = modelAfter("run 400ms", size: Size(width: 45, height: 14))
        #expect(rows(model).contains { $0.contains("LEADER") } && !rows(model)[2].contains("index"))
        model.handle(.tab)
        #expect(!rows(model).contains { $0.contains("LEADER") } && rows(model)[2].contains(" 1"))
        #expect(rows(model).count { $0.contains("t1 noop") } >= 5)
        model.handle(.tab)
        #expect(model.state.layout?.slots.map(\.pane) == [.history])
    }

    // MARK: Overlays

    @Test(
        "the menu covers its node only if all items fit that way and no other",
        arguments: [(80, 24), (120, 40), (60, 16)])
    func menu(width: Int, height: Int) throws {
        for number in 1...4 {
            var model = model(width, height)
            press("\(number)", on: &model)
            let row = try #require(RootView(model).menuSubject)
            let before = rows(model)[row.y]
            press("a", on: &model)
            let after = rows(model)[row.y]
            let isInMiddle = (width, height) == (80, 24) && number >= 3
            #expect((after == before) == !isInMiddle, "n\(number)")
        }
    }

    @Test("a short page leaves the nodes visible")
    func page() {
        var model = Model(size: Size(width: 120, height: 40))
        press(" W", on: &model)
        let text = rows(model)
        for number in 1...5 { #expect(text.contains { $0.contains(" n\(number) follower") }) }
        #expect(text.contains { $0.contains("Why there is no leader") })
    }

    @Test("the error for a long command is shown in full")
    func longLine() {
        var model = model(80, 24)
        let line = "goto a mark with a name that is far too long for the row at the bottom of it"
        press(":\(line)\n", on: &model)
        let text = rows(model).suffix(4).map(\.trimmed).joined(separator: " ")
        #expect(text.contains("for example: goto 41 applied n3"))
        #expect(text.contains("expected goto STEP"))
    }
}

import Narrators
import RaftSim
import TerminalUI
import Testing

@testable import Controls
@testable import LinearUI
@testable import Panes
@testable import Scenes
@testable import UIState
@testable import Visualizer

/// A node's details come from one source and are the same in every view.
@Suite("Node details")
struct NodeDetailsTests {
    private func model(_ session: String, _ width: Int = 80, _ height: Int = 24) -> Model {
        var model = modelAfter(session, size: Size(width: width, height: height))
        model.state.pin(.rows)
        return model
    }

    private static let proposed = """
        cluster nodes=5 seed=42
        run until leader
        run until applied 1 on all within 300ms
        run 20ms
        propose leader put x 1
        run 6ms
        """

    @Test("a node's page and linear mode give the same details in the same order")
    func same() throws {
        let model = model(NodeDetailsTests.proposed)
        var linear = LinearApp(model: model)
        let lines = linear.answer("nodes")
        #expect(lines[0].hasPrefix("Now: The write x=1 is not committed yet. It has 1 of 5"))
        for node in model.world.nodes.map(\.id) {
            let page = NodeDetailFormatter(model.l10n).page(
                of: model.state.facts(of: node), telling: NodeField.rowFields)
            let line = try #require(lines.first { $0.hasPrefix("Node \(node).") })
            var rest = line[...]
            for fact in page.lines {
                let found = try #require(rest.firstRange(of: fact), "\(fact) in \(rest)")
                rest = rest[found.upperBound...]
            }
            #expect(page.lines.count >= 7)
        }
        #expect(lines.contains { $0.contains("m28 from n3: AppendEntries prev 1 t1 +1.") })
    }

    @Test("selecting a node changes no pane, and enter opens its details")
    func card() throws {
        var wide = model(NodeDetailsTests.proposed, 200, 60)
        let layout = try #require(wide.state.layout)
        #expect(layout.slots.map(\.pane) == [.nodes, .time, .history])
        press("5", on: &wide)
        #expect(
            wide.state.layout?.slots == layout.slots && !screen(of: wide).text.contains("Node n5"))
        press("\n", on: &wide)
        #expect(screen(of: wide).text.contains("missing entry 2 from n3's log"))
    }

    @Test("log indexes appear above the logs, each over its entry")
    func numbers() throws {
        for (width, height) in [(80, 24), (120, 40)] {
            let model = model(NodeDetailsTests.proposed, width, height)
            let heading: String = try model.heading
            let label = try #require(heading.firstRange(of: "  2"))
            let x: Int = heading.distance(from: heading.startIndex, to: label.lowerBound) + 2
            let point = Point(x: x, y: try #require(model.table.point(of: NodeID(1))).y)
            #expect(RootView(model).target(at: point) == .cluster(.entry(NodeID(1), 2)))
        }
    }

    @Test("the history groups simultaneous proposals in one row, and lists a snapshot once")
    func story() {
        var model = model(
            NodeDetailsTests.proposed + "\npropose leader put y 2\npropose leader put z 3")
        func rows() -> [String] {
            model.state.story.rows.map { model.state.viewModel(of: $0).sentence }
        }
        #expect(
            rows().filter { $0.contains(/a client/) }
                == ["a client asks n3 to set x to 1", "a client sends 2 commands to n3"])
        // This also holds after stepping back and branching.
        press("S", on: &model)
        press("S", on: &model)
        model.perform("propose n3 put w 4")
        #expect(
            rows().last { $0.contains(/a client/) } == "a client asks n3 to set w to 4")
        model = self.model(
            "cluster nodes=3 seed=3 gc-limit=4 gc-tick=20ms\ncampaign n1\nrun until leader == n1\n"
                + "isolate n3\nworkload clients=3 puts=100%\nrun 900ms\nworkload off\nheal\n"
                + "run until transfers == 1 within 900ms\nrun 5ms")
        let told = model.state.story.rows.filter { $0.level == .story }
            .map { model.state.viewModel(of: $0).sentence }.filter {
                $0.contains(/sends n3 its snapshot/)
            }
        #expect(told.count == 1)
    }

    @Test("a compaction has its own headline, and filler is not read out as a value")
    func compaction() {
        var model = model("campaign n1\nrun 100ms\npropose n1 put a @1KiB")
        #expect(screen(of: model).text.contains("appends put a @1KiB"))
        model.perform("run 50ms")
        model.perform("compact n1 1")
        #expect(screen(of: model).text.hasPrefix(" n1 compacts its log through index 1"))
    }

    @Test("competing candidates share one headline, with their vote counts")
    func contest() {
        let model = model(
            "cluster nodes=5 seed=1\nrun 20ms\ncampaign n1\ncampaign n2\nrun 3ms")
        let headline = HeadlineFormatter(model.l10n).headline(
            of: model.world, model.history.events)
        #expect(headline.text == "n1 and n2 are candidates in term 1")
        let shares = "n1 has 1 of 5 votes and n2 has 1 of 5 votes"
        #expect(headline.more == "so far, \(shares); the winner needs 3")
    }

    @Test("the legend and help explain only the symbols on the screen")
    func symbols() throws {
        var model = model(NodeDetailsTests.proposed, 120, 40)
        func legend() throws -> String {
            screen(of: model).text(in: try #require(model.state.layout).viewNames)
        }
        func help() -> String {
            var model = model
            press("?", on: &model)
            return screen(of: model).text
        }
        model.state.pause()
        #expect(try legend().contains("in memory"))
        #expect(help().contains("a crash would lose"))
        model.perform("run 200ms")
        #expect(try !legend().contains("in memory") && legend().contains("committed"))
        #expect(!help().contains("a crash would lose"))
    }
}

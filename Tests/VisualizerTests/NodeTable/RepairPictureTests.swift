import RaftSim
import Scenes
import TerminalUI
import TestSupport
import Testing

@testable import Controls
@testable import NodeTable
@testable import Panes
@testable import PictureParts
@testable import UIState
@testable import Visualizer

@Suite("The picture of a log repair")
struct RepairPictureTests {
    private let n1 = NodeID(1)

    /// n3 has just been elected. n1 has conflicting entries, and a shorter log.
    private func repair(_ rules: RuleSet, conflicts: Int = 1) throws -> Stepper {
        let stale = String(repeating: "propose n1 put x 2;", count: conflicts)
        let fresh = String(repeating: "propose n2 put y 4;", count: conflicts + 1)
        let script = """
            cluster nodes=3 rules=\(rules.rawValue) ordered=on election=1000 latency=5ms gc-limit=99
            campaign n1; run 50ms; propose n1 put x 1; run 100ms; isolate n1; \(stale)
            campaign n2; run 50ms; \(fresh) run 200ms; crash n2; crash n1; restart n1; heal
            campaign n3; run until leader == n3
            """
        var user = try Stepper(script.replacing(";", with: "\n"))
        user.model.size = Size(width: 80, height: 24)
        return user
    }

    @Test("a deletion outlines no copy of the entry in another node's log")
    func deletion() throws {
        let script = """
            cluster nodes=5 seed=11 ordered=on timeouts=manual
            campaign n1; run 80ms; partition n1 n4 | n2 n3 n5; propose n1 put x 1; run 60ms
            campaign n3; run 60ms; heal
            """
        var user = try Stepper(script.replacing(";", with: "\n"))
        user.model.size = Size(width: 80, height: 24)
        let models: [Model] = user.stops { $0.model }
        let model: Model = try #require(models.first { $0.headline.text.contains("deletes") })
        let scene: Scene = try model.table.scene
        let entry: Position = try #require(scene.headlineEntry)
        #expect(scene.nodes.contains { $0.status.term(at: entry.index) == entry.term })
        #expect(scene.nodes.allSatisfy { scene.subjectEntries(of: $0) == nil })
    }

    @Test("a node in a later term than the leader has no mark of a repair")
    func laterTerm() throws {
        let script = """
            cluster nodes=5 seed=1 latency=5ms timeouts=manual
            campaign n1; run 80ms; isolate n4; propose n1 put x 1; run 30ms
            campaign n4; run 10ms; heal
            """
        var user = try Stepper(script.replacing(";", with: "\n"))
        user.model.size = Size(width: 120, height: 36)
        let node: SceneNode = try user.model.table.scene[NodeID(4)]
        #expect(node.isUnderRepair)
        #expect(!node.markers.contains { $0.symbol == .nextIndex })
    }

    @Test("each stop draws the question or its answer", arguments: Glyphs.symbolSets)
    func stops(glyphs: Glyphs) throws {
        var user = try repair(.paper)
        user.model.glyphs = glyphs
        let models: [Model] = user.stops { $0.model }
        let expected: [[String]] = [
            ["t2?", "\(glyphs.nextIndex)next"], ["t2?", "missing", " no"], ["t2?", "prev"],
            ["t2?", "t1, not t2", " no"], ["t1?", "prev"], ["t1?", "deleted"],
        ]
        try #require(models.count > expected.count)
        for (model, words) in zip(models, expected) {
            let band: String = try model.band(of: 1)
            #expect(words.allSatisfy { band.contains($0) } && !band.contains("yes"), "\(band)")
        }
        #expect(try models[0].band(of: 1).contains("!"))
        #expect(try models.last?.band(of: 1).contains(/t\d\?/) == false)
    }

    @Test(
        "the probe is in its own cell, and its answer agrees with the follower's log",
        arguments: RuleSet.allCases, [1, 20])
    func truth(rules: RuleSet, conflicts: Int) throws {
        var user = try repair(rules, conflicts: conflicts)
        var answers: Set<Bool> = []
        for model in user.stops(reading: { $0.model }) {
            let table = try #require(model.state.layout.flatMap { NodeTableView(model.state, $0) })
            guard let check = table.scene[n1].check else { continue }
            let column: LogAxis.Column? = table.axis?.column(of: check.probed.index)
            let band: Band = try #require(table.layout.band(of: n1))
            // In a dense cell, it also takes the wall before it.
            let below = Rect(
                x: (column?.x ?? 0) - 1, y: band.wire, width: (column?.width ?? 0) + 1, height: 1)
            #expect(column?.isCell == true)
            #expect(screen(of: model).text(in: below).contains("t\(check.probed.term)?"))
            #expect(model.world.has(check.probed, at: NodeID(3)))
            guard let answer = check.answer.first else { continue }
            #expect(check.isRejected == model.world.lacks(check.probed, at: n1))
            #expect((answer == "missing") == (table.scene[n1].log.last < check.probed.index))
            answers.insert(check.isRejected)
        }
        #expect(answers == [true, false])
    }

    @Test("in cells of one line, the probe for a missing entry stands in its own row")
    func probeInEmptyPlace() throws {
        let script = """
            cluster nodes=7 rules=paper election=1000 latency=5ms
            campaign n1; run 50ms; crash n2; propose n1 put x 1; propose n1 put y 1; run 100ms
            restart n2; campaign n3; run until leader == n3; run 1ms
            """
        let model = modelAfter(
            script.replacing(";", with: "\n"), size: Size(width: 80, height: 24), layout: .rows)
        let band: Band = try #require(try model.table.layout.band(of: NodeID(2)))
        let cell = try #require(try model.table.axis?.cell(of: 2))
        let place = Rect(x: cell.x, y: band.wire, width: cell.width, height: 1)
        try #require(!band.isTall)
        #expect(screen(of: model).text(in: place).contains("1?"))
    }

    @Test("a band of one line has the check in words")
    func oneLine() throws {
        var user = try repair(.paper)
        let size = user.model.size
        let text = user.stops { user in
            var buffer = ScreenBuffer(size: size)
            let scene = Scene(user.model.history, Viewpoint(), user.model.l10n, .unicode)
            let metrics = NodeTableMetrics(nodes: 3, walls: 0, lines: 1, rows: size.height)
            NodeTableView(scene, in: Rect(size), metrics: metrics, parts: .all, hasTints: true)
                .render(on: &buffer)
            return buffer.text
        }.joined()
        #expect(text.contains("3: t2?") && text.contains("3: missing"), "\(text)")
    }
}

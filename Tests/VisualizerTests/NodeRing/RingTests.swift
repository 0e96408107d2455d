import PictureParts
import RaftSim
import Scenes
import TerminalUI
import TestSupport
import Testing

@testable import Controls
@testable import NodeRing
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("The ring on the screen")
struct RingTests {
    private static let large = Size(width: 120, height: 36)
    private static let small = Size(width: 80, height: 23)
    private static let write = "campaign n1\nrun 100ms\npropose n1 put x 1\nrun 4ms"

    private func rows(_ script: String = write, nodes: Int = 5, size: Size = large) -> Model {
        var model: Model = modelAfter(
            "cluster nodes=\(nodes) seed=1\n\(script)", size: size, layout: .rows, isRecorded: true)
        model.preferences.hasTints = true
        model.state.clearNotice()
        return model
    }

    private func ring(_ script: String = write, nodes: Int = 5, size: Size = large) -> Model {
        var model: Model = rows(script, nodes: nodes, size: size)
        press("Z", on: &model)
        return model
    }

    private func seats(in model: Model) throws -> [Point?] {
        try model.world.nodes.map(\.id).map(model.ring.point)
    }

    @Test("Z switches the picture, and keeps the moment and the selection", arguments: ["", " "])
    func switching(start: String) throws {
        var model: Model = rows()
        model.state.selectedNode = NodeID(3)
        press(start, on: &model)
        let (place, before) = (model.history.place, screen(of: model).text)
        #expect(before.contains("Z ring"))
        press("Z", on: &model)
        #expect(model.state.layout?.ring != nil && screen(of: model).text.contains("Z rows"))
        #expect(model.history.place == place && model.state.selectedNode == NodeID(3))
        #expect(model.playback.isPlaying == !start.isEmpty)
        press("Z", on: &model)
        #expect(screen(of: model).text == before)
    }

    @Test("a note doesn't reach past the end of a wall to the other side")
    func noteBesideWall() throws {
        let model: Model = ring(
            "partition n1 n4\ncampaign n5\nrun 1ms", size: Size(width: 100, height: 30))
        let ring: NodeRingView = try model.ring
        let disc: Rect = ring.seating.footprint(of: NodeID(5))
        let note: [Rect] = ring.captions.filter { $0.node == NodeID(5) }.map(\.area)
        #expect(!note.isEmpty && note.allSatisfy { $0.x >= disc.maxX }, "\(screen(of: model).text)")
    }

    @Test("two labels without a block of color never stand side by side", arguments: [5, 7])
    func plainLabels(nodes: Int) throws {
        var sharedRows = 0
        for leader in 1...nodes {
            // The new leader checks every log at once, with an entry that only it has.
            var model: Model = modelAfter(
                """
                cluster nodes=\(nodes) rules=paper election=1000 latency=5ms disk=1ms
                campaign n\(leader)
                run 60ms
                isolate leader
                propose leader put x 1
                run 10ms
                crash leader
                restart n\(leader)
                heal
                campaign n\(leader)
                run until leader
                """, size: Self.large, layout: .rows)
            model.preferences.hasTints = true
            model.selection.picture = .ring
            for _ in 0..<8 {
                model.setUp("run 500us")
                let plain: [Rect] = try model.ring.pills.filter(\.pill.isPlain).map(\.area)
                for (one, other) in plain.flatMap({ one in plain.map { (one, $0) } })
                where one.y == other.y && one.x < other.x {
                    sharedRows += 1
                    #expect(other.x - one.maxX >= 3, "\(screen(of: model).text)")
                }
            }
        }
        #expect(sharedRows > 0)
    }

    @Test("where there is no ring, Z says why, and the key bar doesn't offer it")
    func reasons() {
        var (ascii, pale) = (rows(), rows())
        ascii.glyphs = .ascii
        pale.preferences.hasTints = false
        let cases: [(Model, String)] = [
            (rows(nodes: 10), "at most nine nodes"),
            (rows(nodes: 6, size: Size(width: 119, height: 36)), "120x36"),
            (rows(size: Size(width: 80, height: 22)), "80x23"),
            (ascii, "Unicode"), (pale, "256 colors"),
        ]
        for (var model, reason) in cases {
            #expect(!screen(of: model).text.contains("Z ring"))
            press("Z", on: &model)
            #expect(model.state.layout?.ring == nil && screen(of: model).text.contains(reason))
        }
    }

    @Test("a frozen leader says so at every seat, even if it has a tally", arguments: 1...5)
    func frozenLeader(number: Int) throws {
        let name = "n\(number)"
        let model: Model = ring(
            "campaign \(name)\nrun 100ms\npropose \(name) put x 1\nrun 3ms\nfreeze \(name)",
            size: Size(width: 80, height: 24))
        let buffer: ScreenBuffer = screen(of: model)
        let lines: [String] = try model.ring.captions.filter { $0.node == NodeID(number) }
            .map { buffer.text(in: $0.area) }
        #expect(lines.contains { $0.contains("frozen") }, "\(buffer.text)")
    }

    @Test("the words about one side don't continue the tally of a candidate on another")
    func sideBesideTally() {
        let model: Model = ring(
            "isolate n3\ncampaign n4\nrun 3ms", size: Size(width: 80, height: 24))
        let text: String = screen(of: model).text
        #expect(text.contains("needs 2 more"), "\(text)")
        #expect(!text.contains(/needs 2 more {1,5}no majority/), "\(text)")
    }

    @Test("a window that shrinks shows the rows until it grows again")
    func resizing() {
        var model: Model = ring()
        model.size = Size(width: 70, height: 20)
        #expect(model.state.layout?.ring == nil)
        model.size = Self.small
        #expect(model.state.layout?.ring != nil)
    }

    @Test("a pane beside the ring moves no disc and no log")
    func paneBeside() throws {
        var model: Model = ring()
        let (before, logs) = (try seats(in: model), try model.ring.logs.area)
        press("w", on: &model)
        #expect(model.state.layout?.rect(of: .why) != nil)
        #expect(try seats(in: model) == before && model.ring.logs.area == logs)
    }

    @Test("a pane without room shows the rows while it is open", arguments: ["w", "r"])
    func paneInstead(key: String) {
        var model: Model = ring(size: Self.small)
        press(key, on: &model)
        #expect(model.state.layout?.ring == nil)
        press("⎋", on: &model)
        #expect(model.state.layout?.ring != nil)
    }

    @Test("no crash, election, one-way cut or partition between neighbors changes a seat")
    func fixedSeats() throws {
        let calm: [Point?] = try seats(in: ring())
        let faults = "\npartition n1 n2\ncut n3 -> n5\ncrash n2\nrun 1s"
        #expect(try seats(in: ring(Self.write + faults)) == calm)
    }

    @Test("a click and the cursor find a node on its new seat")
    func reseated() throws {
        let homes: [Point?] = try seats(in: ring())
        var model: Model = ring(Self.write + "\npartition n2 n5")
        let top: Point = try #require(homes[0])
        model.handle(.mouse(MouseEvent(.click, at: top)))
        #expect(model.state.selectedNode == NodeID(2))
        #expect(try model.ring.cursor == top)
    }

    @Test("a stale leader's note doesn't stand over the real leader across the wall")
    func noteOfStaleLeader() throws {
        let story = "campaign n1\nrun 100ms\npartition n1 n2\npropose n1 put x 1\nrun 1s"
        let view: NodeRingView = try ring(story, size: Size(width: 80, height: 24)).ring
        let lines: [Rect] = view.captions.filter { $0.node == NodeID(1) }.map(\.area)
        #expect(!lines.isEmpty)
        #expect(lines.allSatisfy { $0.x >= view.seating.footprint(of: NodeID(5)).maxX })
    }

    @Test("no call's name stands apart from its messages")
    func callName() throws {
        let model: Model = ring()
        let area: Rect = try model.ring.seating.area
        #expect(!screen(of: model).text(in: area).contains("AppendEntries"))
    }

    @Test("a voter has its candidate's color, and a stale leader is muted")
    func colors() throws {
        func ground(of number: Int, in model: Model) throws -> Ink {
            let scene: Scene = try model.ring.scene
            return NodeLook(of: scene[NodeID(number)], in: scene, hasTints: true, as: .disc).ground
        }
        let voting: Model = ring("cut n1 n5\ncampaign n1\nrun until n2.vote == n1")
        #expect(try ground(of: 2, in: voting) == Ink(ground(of: 1, in: voting).style, .muted))
        #expect(try ground(of: 5, in: voting) == Ink(.roleFollower, .deep))
        #expect(try ground(of: 2, in: ring()) == Ink(.roleFollower, .deep))
        let deposed: Model = ring(Self.write + "\nisolate n1\nrun 1s")
        #expect(try ground(of: 1, in: deposed) == Ink(.roleLeader, .muted))

        let lines = "cluster nodes=3\nlook ring\n\(Self.write)\nfocus votes\nsay One\nwait"
        var page: Model = try modelPresenting("raftarium 1\n\(lines)\n")
        page.preferences.hasTints = true
        press("⇟⇟", on: &page)
        #expect(try ground(of: 2, in: page) == Ink(.roleLeader, .muted))
    }

    @Test("a click selects a disc or a message")
    func clicking() throws {
        var model: Model = ring()
        let pill: PlacedPill = try #require(model.ring.pills.first)
        #expect(
            RootView(model).target(at: pill.area.origin)
                == .cluster(.message(pill.pill.packet.number)))
        model.handle(.mouse(MouseEvent(.click, at: try #require(model.ring.point(of: NodeID(4))))))
        #expect(model.state.selectedNode == NodeID(4))
    }

    @Test("a one-way cut is marked at the node that can't send")
    func oneWayCut() throws {
        let model: Model = ring("campaign n1\nrun 100ms\ncut n3 -> n1")
        let (seating, label) = (try model.ring.seating, try #require(point(of: "to n1", in: model)))
        let nearest: NodeID? = seating.nodes.min {
            (seating.center(of: $0) - Vector(label)).length
                < (seating.center(of: $1) - Vector(label)).length
        }
        #expect(nearest == NodeID(3))
    }

    @Test("among three candidates, only one has messages, and the picture says whose")
    func manyCandidates() throws {
        let model: Model = ring("campaign n1\ncampaign n2\ncampaign n3\nrun 4ms")
        let speaker: NodeID = try #require(model.ring.traffic.onlySpeakers.first)
        #expect(try Set(model.ring.pills.map(\.passage.sender)) == [speaker])
        #expect(screen(of: model).text.contains("\(speaker)'s messages only"))
    }

    @Test(
        "while it plays, a message moves only forward, and keeps its words",
        arguments: [small, large])
    func gliding(size: Size) throws {
        var model: Model = ring("campaign n1\nrun 100ms\npropose n1 put x 1", size: size)
        var last: [Int: PlacedPill] = [:]
        for _ in 0..<100 {
            model.perform("run 0.2ms")
            var moving: Model = model
            moving.state.selectedNode = NodeID(1)
            moving.playback.isPlaying = true
            moving.playback.commentary = .state
            for placed in try moving.ring.pills {
                guard let before = last.updateValue(placed, forKey: placed.pill.packet.number)
                else {
                    continue
                }
                #expect(placed.distance >= before.distance - 2, "\(screen(of: moving).text)")
                // On a short link, a reply becomes an arrowhead while it passes a request.
                let mayShrink: Bool = size == Self.small && placed.passage.sender != NodeID(1)
                #expect(mayShrink || placed.pill.label == before.pill.label)
            }
        }
        #expect(last.count >= 8)
    }

    @Test("a caption remembers the picture that was on the screen")
    func caption() {
        var covered: Model = ring(size: Self.small)
        press("w", on: &covered)
        #expect(ShownView(of: ring())?.picture == .ring)
        #expect(ShownView(of: covered)?.picture != .ring)
    }

    @Test("a page about values that only the rows have gets the rows, and keeps its footnote")
    func pages() throws {
        func page(about field: String) throws -> Model {
            let lines = "cluster nodes=3\nlook ring\n\(Self.write)\nfocus \(field)\nsay One\nwait"
            var model: Model = try modelPresenting("raftarium 1\n\(lines)\n")
            model.preferences.hasTints = true
            press("⇟⇟", on: &model)
            return model
        }
        let (client, values) = (try page(about: "client"), try page(about: "progress"))
        #expect(client.state.layout?.ring != nil && values.state.layout?.ring == nil)
        #expect(try screen(of: client).text.contains(client.ring.scene.footnote[0]))
    }
}

import RaftSim
import Scenes
import TerminalUI
import Testing

@testable import Controls
@testable import NodeTable
@testable import Panes
@testable import PictureParts
@testable import UIState
@testable import Visualizer

@Suite("The wires")
struct WireTests {
    private static let leading = "cluster nodes=5 latency=10ms; campaign n1; run 105ms; "

    private func model(_ script: String, width: Int = 80, isPlaying: Bool = false) -> Model {
        let size = Size(width: width, height: width < 100 ? 24 : 36)
        var model = modelAfter(script.replacing("; ", with: "\n"), size: size, layout: .rows)
        if isPlaying { play(&model) }
        return model
    }

    private func play(_ model: inout Model) {
        model.playback.isPlaying = true
        model.playback.commentary = .state
    }

    private func packets(in model: Model) throws -> [PlacedPacket] {
        try model.table.wirings.flatMap(\.packets)
    }

    private func speakers(in model: Model) throws -> [Int] {
        try model.table.wirings.map { Int($0.layout.conversation.speaker.rawValue) }
    }

    @Test(
        "a message leaves one card, runs along its wire, and enters the other",
        arguments: [80, 120])
    func journey(width: Int) throws {
        var model = model(
            "cluster nodes=3 latency=10ms heartbeat=90 election=100; campaign n1; run 99ms; "
                + "crash n2; propose n1 put x 1; run until sent MsgApp", width: width)
        var way: [PlacedPacket] = []
        for _ in 0..<50 {
            play(&model)
            let outbound = try packets(in: model).filter { $0.pill.packet.entries != nil }
            // On the leader's own stretch, the message to n2 may stand for both.
            way += outbound.filter { $0.stretch == .home || $0.route.link.peer == NodeID(3) }
            model.setUp("run 200us")
        }
        let table: NodeTableView = try model.table
        let card: Int = table.slots.card.columns.lowerBound
        let (first, last) = (try #require(way.first), try #require(way.last))
        #expect(first.area.maxX == card && first.area.y == table.layout.band(of: NodeID(1))?.wire)
        #expect(last.area.maxX == card && last.area.y == table.layout.band(of: NodeID(3))?.wire)
        let leaving: [Int] = way.filter { $0.stretch == .home }.map(\.area.x)
        let falling: [Int] = way.filter { $0.stretch == .upright }.map(\.area.y)
        let arriving: [Int] = way.filter { $0.stretch == .peer }.map(\.area.x)
        #expect(leaving == leaving.sorted(by: >) && Set(leaving).count >= 6)
        #expect(falling == falling.sorted() && Set(falling).count >= 4)
        #expect(arriving == arriving.sorted() && Set(arriving).count >= 6)
    }

    @Test("a broadcast leaves as one pill, and its call is named once")
    func broadcast() throws {
        let model = model(Self.leading + "propose n1 put x 1; run until sent MsgApp; run 1ms")
        let text: String = screen(of: model).text(in: try #require(model.state.layout?.table))
        #expect(text.ranges(of: "◄ x=1").count == 1, "\(text)")
        #expect(text.ranges(of: "AppendEntries").count == 1, "\(text)")
    }

    @Test("ten writes are one packet on each wire, with their range")
    func bundle() throws {
        let writes: String = "abcdefghij".map { "propose n1 put \($0) 1; " }.joined()
        let model = model(Self.leading + writes + "run 8ms")
        #expect(model.world.network.flights.count >= 8)
        for node in 2...5 { #expect(try model.wire(of: node).contains(/(#|entries )2–11 ►/)) }
        #expect(try model.table.messagePlaces.count == 4)
    }

    @Test("the call's name fits what is in flight")
    func callName() throws {
        var model = model("cluster nodes=3 latency=10ms; campaign n1; run 8ms", width: 120)
        #expect(try model.wire(of: 1).contains(/RequestVote *\n/))
        model.setUp("run 8ms")
        #expect(try model.wire(of: 1).contains("RequestVote reply"))
    }

    @Test("after a heal, the newer leader has the wires unless the stale one is selected")
    func twoLeaders() throws {
        var model = model(Self.leading + "partition n1 n2; campaign n4; run 60ms")
        #expect(try speakers(in: model) == [1, 4])
        model.setUp("heal")
        #expect(try speakers(in: model) == [4] && model.heading.contains("n4's messages only"))
        press("1", on: &model)
        #expect(try speakers(in: model) == [1])
    }

    @Test("a removed node has no wire, and a crashed one has a dashed wire")
    func deadEnds() throws {
        let model = model(Self.leading + "change n1 r5; run 300ms; crash n4; run 15ms")
        #expect(try model.wire(of: 5).allSatisfy(\.isWhitespace))
        #expect(try model.wire(of: 4).contains(/╌+×/) && !model.wire(of: 3).contains("╌"))
    }

    @Test("messages that wait at a frozen node give their former leader no wires")
    func formerLeader() throws {
        let model = model(
            Self.leading + "freeze n2; run 60ms; transfer n1 n3; run 100ms; "
                + "partition n1 n2 n4 | n3 n5; run 20ms")
        #expect(model.world.network.flights.contains { $0.message.from == NodeID(1) })
        #expect(try speakers(in: model) == [3])
    }

    @Test("under steady traffic, only the selected node's messages have words while it plays")
    func steadyTraffic() throws {
        var model = model(Self.leading + "workload clients=4 puts=100%; run 100ms")
        model.state.selectedNode = NodeID(3)
        var labeled: Set<NodeID> = []
        for _ in 0..<20 {
            model.setUp("run 2ms")
            play(&model)
            labeled.formUnion(
                try packets(in: model).filter { !$0.pill.label.isEmpty }.map(\.route.link.peer))
        }
        #expect(labeled == [NodeID(3)])
    }

    @Test("the place of an entry in flight has an arrow, unless its link is cut")
    func arrival() throws {
        var model = model(Self.leading + "propose n1 put x 1; run until sent MsgApp; run 5ms")
        func place() throws -> String {
            let table: NodeTableView = try model.table
            let column = try #require(table.axis?.column(of: 2))
            return try table.words(of: NodeID(2), in: column.x..<column.end, on: screen(of: model))
        }
        #expect(try place() == "►")
        model.setUp("cut n1 -> n2")
        #expect(try place() == "")
    }
}

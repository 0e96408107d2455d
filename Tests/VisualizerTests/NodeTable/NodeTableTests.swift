import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import Controls
@testable import NodeTable
@testable import Panes
@testable import PictureParts
@testable import UIState
@testable import Visualizer

/// The node table is accurate at every size, and its layout is stable.
@Suite("The node table")
struct NodeTableTests {
    private func rows(_ session: String, _ width: Int = 80, _ height: Int = 24) -> Model {
        var model = modelAfter(session, size: Size(width: width, height: height))
        model.state.pin(.rows)
        return model
    }

    private func lines(_ model: Model) -> [String] {
        screen(of: model).text.split(separator: "\n", omittingEmptySubsequences: false)
            .map(String.init)
    }

    private static let partitioned = """
        campaign n2
        run until leader == n2
        propose n2 put x 1
        run until applied 2 on all within 300ms
        partition n1 n2 | n3 n4 n5
        propose n2 put x 7
        run 20ms
        campaign n3
        run until leaders == 2 within 600ms
        propose n3 put x 5
        run 100ms
        """

    @Test("a card has the term, the vote and both indexes, and selecting it adds the data")
    func numbers() throws {
        var model = rows(NodeTableTests.partitioned)
        for status in model.world.nodes.map(NodeState.init) {
            let raft = model.world.nodes[status.id.arrayIndex].peer.raft
            let values =
                "c\(raft.log.committed) a\(raft.log.applied) term \(raft.term) · voted \(raft.vote)"
            #expect(try model.card(of: Int(status.id.rawValue)).hasSuffix(values))
        }
        #expect(try model.card(of: 2).hasPrefix("n2 stale LEADER"))
        #expect(try !model.note(of: 4).contains("x=5"))
        press("4", on: &model)
        #expect(try model.note(of: 4).contains("data: x=5"))
    }

    @Test("matchIndex and nextIndex are shown for a follower that lacks entries or is selected")
    func progress() throws {
        var model = rows(
            NodeTableTests.partitioned + "\ncrash n5\npropose n3 put y 1\nrun 99ms", 120, 40)
        #expect(try model.note(of: 5).contains(/n3: match(Index)? 4, next/))
        #expect(try !model.note(of: 4).contains("match"))
        press("4", on: &model)
        let known = try #require(model.world.nodes[2].peer.raft.progress(of: NodeID(4)))
        let note: String = try model.note(of: 4).replacing("Index", with: "")
        #expect(note.contains("n3: match \(known.match), next \(known.next)"))
        for line in ["heal", "run 200ms"] { model.setUp(line) }
        #expect(try model.note(of: 4).hasPrefix("match"), "one leader needs no name")
    }

    @Test("the leader is the only bright card, and a crashed node is gray but for one word")
    func colors() throws {
        var model = rows("campaign n1\nrun 60ms\npropose n1 put x 1\nrun 99ms\ncrash n3")
        model.preferences.hasTints = true
        let (table, buffer) = (try model.table, screen(of: model))
        let end: Int = try #require(table.axis).end
        for (node, band) in table.layout.nodes {
            let name: Cell = buffer[table.slots.card.columns.lowerBound + 1, band.text.lowerBound]
            #expect((name.modifiers.fill == .bright) == (node == NodeID(1)))
            let styles = Set(
                band.rows.flatMap { y in
                    (table.slots.wires.upperBound..<end).map { buffer[$0, y].style }
                })
            let isGray: Bool = styles.isSubset(of: [
                .background, .border, .messageLost, .roleDown, .textDim,
            ])
            #expect(isGray == (node == NodeID(3)), "\(styles)")
        }
    }

    @Test(
        "messages have their RPC names in each wording",
        arguments: [
            ("paper", ["RequestVote", "AppendEntries"]),
            ("tinykv", ["MsgRequestVote", "MsgAppend"]),
        ], [(80, 24), (120, 40)])
    func names(words: (String, [String]), size: (Int, Int)) throws {
        var model = rows(
            "cluster nodes=3 latency=10ms words=\(words.0)\ncampaign n1\nrun 8ms", size.0, size.1)
        let table = try #require(model.state.layout?.table)
        #expect(screen(of: model).text(in: table).contains(words.1[0]))
        for line in ["run until leader", "run 8ms"] { model.setUp(line) }
        #expect(screen(of: model).text(in: table).contains(words.1[1]))
    }

    @Test(
        "a pending read is shown in its leader's row, or else in the heading",
        arguments: [(5, 80, 24), (15, 80, 24), (5, 200, 55)])
    func waitingRead(nodes: Int, width: Int, height: Int) throws {
        let pending = /a read is waiting|read pending/
        var model = rows(
            "cluster nodes=\(nodes)\ncampaign n1\nrun 100ms\nisolate n1\nread n1 a\nrun 20ms",
            width, height)
        #expect(try (model.band(of: 1) + model.heading).contains(pending))
        for line in ["heal", "run 80ms"] { model.setUp(line) }
        #expect(!lines(model).dropFirst(3).joined().contains(pending))
    }

    @Test("a read before the leader's first commit waits for that, and only while it leads")
    func postponedRead() {
        var model = rows(
            "cluster nodes=3 rules=paper\ncampaign n1\nrun 100ms\nread n1 a\nrun 20ms", 200, 40)
        #expect(lines(model).joined().contains("a read is waiting for a commit"))
        for line in ["campaign n2", "run 80ms"] { model.setUp(line) }
        #expect(model.world.leader == NodeID(2))
        #expect(!lines(model).joined().contains("a read is waiting"))
    }

    @Test("joint configurations, learners, frozen nodes and held messages are named")
    func states() {
        var model = rows(
            "cluster nodes=5 learners=n4,n5 latency=10ms\ncampaign n1\nrun 100ms\nfreeze n2\n"
                + "change n1 v4 r3 transition=explicit\nrun 200ms\npropose n1 put x 1\nrun 5ms",
            120, 40)
        if let flight = model.world.network.flights.first(where: { !$0.isWaiting }) {
            model.perform("hold m\(flight.number)")
        }
        let text = lines(model).joined(separator: "\n")
        for part in ["n2 frozen", "leaving", "joining", "n5 learner", "joint consensus", "‖"] {
            #expect(text.contains(part), "\(part)\n\(text)")
        }
    }

    @Test("no index loses a digit, however long the names and the logs", arguments: [40, 60, 80])
    func digits(width: Int) throws {
        let script =
            "cluster nodes=3 names=alexandria,b,c\ncampaign n1\nworkload clients=9 puts=100%"
        let model = rows(script + "\nrun until n1.commit > 1000 within 9s", width, 24)
        let commit: LogIndex = try #require(model.world.state(of: NodeID(1)).commit)
        #expect(try model.card(of: 1).contains("c\(commit) a"))
    }

    @Test("a wall marks a partition, with each side's nodes grouped together")
    func wall() throws {
        var model = rows(NodeTableTests.partitioned)
        func order() -> [String] {
            lines(model).compactMap { line in
                line.contains("PARTITION")
                    ? "wall"
                    : line.firstMatch(of: #/\ (n\d)\ +(LEADER|stale|foll|cand)/#).map { "\($0.1)" }
            }
        }
        #expect(order() == ["n1", "n2", "wall", "n3", "n4", "n5"])
        #expect(
            lines(model).contains { $0.contains("▲ 2 voters: no majority  ▼ 3 voters: a majority") }
        )
        // There is no wall if even one link is open in one direction.
        model.perform("heal n4 -> n1")
        #expect(order() == ["n1", "n2", "n3", "n4", "n5"])
        model.perform("heal")
        model.perform("cut n3 -> n1")
        #expect(order() == ["n1", "n2", "n3", "n4", "n5"])
        #expect(try model.band(of: 1).contains(/nothing from n3|n3→n1 cut|◄×/))
    }

    @Test("an entry lost in the last step is noted until the next step")
    func removed() {
        var model = rows(
            "cluster nodes=3 disk=50ms\ncampaign n1\nrun until leader == n1\nrun 300ms")
        model.playback.isPlaying = false
        model.perform("propose n1 put x 1")
        model.perform("crash n1 keep=0")
        #expect(lines(model).dropFirst(3).contains { $0.contains("lost entry 2") })
        #expect(lines(model)[0].contains("n1 crashes, and the write x=1 is lost"))
        press("s", on: &model)
        #expect(!lines(model).dropFirst(3).contains { $0.contains("lost entry 2") })
    }

    @Test(
        "a click finds the node, entry or message under the pointer",
        arguments: [(80, 24), (200, 60)])
    func pointing(width: Int, height: Int) throws {
        let model = rows(
            "cluster nodes=3 latency=10ms\ncampaign n1\nrun until leader == n1\nrun 100ms\n"
                + "propose n1 put x 1\nrun 8ms", width, height)
        let lines = lines(model)
        func target(_ text: String) throws -> PointerTarget? {
            let y = try #require(lines.dropFirst(3).firstIndex { $0.contains(text) })
            let range = try #require(lines[y].firstRange(of: text))
            let x = lines[y].distance(from: lines[y].startIndex, to: range.lowerBound)
            return RootView(model).target(at: Point(x: x, y: y))
        }
        #expect(try target("n2 follower") == .cluster(.node(NodeID(2))))
        #expect(try target("noop") == .cluster(.entry(NodeID(1), 1)))
        guard case .cluster(.message(let number))? = try target("x=1 ►") else {
            Issue.record("no message there")
            return
        }
        #expect(model.world.network.flight(number)?.message.kind == .append)
    }

    @Test("a node whose log ends before the leader's begins can be inspected")
    func farBehind() {
        var model = rows(
            "cluster nodes=3 seed=3 gc-limit=4 gc-tick=20ms\ncampaign n1\nrun until leader == n1\n"
                + "isolate n3\nworkload clients=3 puts=100%\nrun 900ms")
        press("3\n", on: &model)
        #expect(NodeState(model.world.nodes[0]).knownLog.base.index > 10)
        #expect(lines(model).contains { $0.contains("Node n3") })
    }

    @Test(
        "with too many nodes, the leader and the selection are shown and the rest are counted",
        arguments: [16, 24])
    func many(height: Int) {
        var model = rows(
            "cluster nodes=40 seed=3\ncampaign n33\nrun until leader == n33", 80, height)
        #expect(lines(model).contains { $0.contains("n33 LEADER") })
        #expect(lines(model).contains { $0.contains(" more") })
        model.state.selectedNode = NodeID(20)
        #expect(lines(model).contains { $0.contains("n20 ") })
        #expect(lines(model).contains { $0.contains("n33 LEADER") })
    }

    @Test(
        "while the logs grow, the cards and the logs stay in place", .slow)
    func stable() throws {
        for (width, height) in [(60, 16), (80, 24), (100, 30), (120, 40), (200, 60)] {
            var model = rows(
                "cluster nodes=5 seed=11 gc-limit=1000\nrun until leader\nrun 50ms", width, height)
            var places: Set<[ScreenLayout.Slot]> = []
            var notes: [Int] = []
            var starts: [Int] = []
            for _ in 0..<30 {
                for key in 0..<3 { model.perform("propose leader put k\(key) 1") }
                model.perform("run 30ms")
                let table = try model.table
                places.insert(try #require(model.state.layout).slots)
                notes.append(table.right.note.lowerBound)
                starts.append(try #require(table.axis).start)
            }
            let moves: Int = zip(starts, starts.dropFirst()).count { $0 != $1 }
            #expect(places.count == 1 && moves == 0, "\(width)")
            #expect(notes == notes.sorted(), "the notes never move back at \(width) columns")
        }
    }

    @Test("role, term, timer, commit and applied are shown at every size", arguments: [3, 15, 63])
    func everySize(nodes: Int) throws {
        for (width, height) in [(60, 16), (80, 24), (120, 40), (250, 70)] {
            let model = rows("cluster nodes=\(nodes)\ncampaign n2\nrun 90ms", width, height)
            let card: String = try model.card(of: 1)
            #expect(card.contains(/^n1 follower .*(t1|term 1)/), "\(card)")
            #expect(card.contains(#/c1 a1|commit 1 .*applied 1/#), "\(card)")
            let (table, buffer) = (try model.table, screen(of: model))
            let band = try #require(table.layout.band(of: NodeID(1)))
            let edge: Cell = buffer[table.slots.card.columns.lowerBound, band.lastRow]
            #expect(edge.style == .timerLow || edge.modifiers.contains(.underlined))
        }
    }

    @Test("the timers race only while nobody leads or campaigns, and a question hides the winner")
    func race() throws {
        var model = rows("cluster nodes=3 seed=7\nrun 100ms")
        #expect(try model.band(of: 2).contains(/█+ 120 ms.*first/))
        #expect(try model.band(of: 1).contains("█ 150 ms") && !model.band(of: 1).contains("first"))
        model.playback.isForecastShown = false
        #expect(try !model.band(of: 2).contains("first"))
        model.setUp("run 121ms")
        #expect(try !model.band(of: 1).contains("█"))
    }
}

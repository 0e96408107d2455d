import Debugger
import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import Controls
@testable import Narrators
@testable import NodeTable
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("Playback glides from one main event to the next")
struct PlaybackTests {
    private static let fresh = "cluster nodes=5 seed=11 ordered=on\n"
    private static let led = fresh + "run 1s\n"

    @Test(
        "in a random story, each sentence can be read, and each new leader is told", .slow,
        arguments: RuleSet.allCases)
    func randomStory(under rules: RuleSet) throws {
        for seed in requestedSeeds("PLAY_RUNS") ?? sample(2, of: 1...40) {
            var random = Random(seed: UInt64(seed))
            let count = 3 + random.next(below: 3)
            let options = ["prevote=on", "ordered=on", "gc-limit=3", "disk=0", "loss=5%"]
                .filter { _ in random.next(below: 3) == 0 }.joined(separator: " ")
            var story =
                "cluster nodes=\(count) seed=\(seed) rules=\(rules.rawValue) \(options)"
            var viewer = try Viewer(story)
            for _ in 0..<8 {
                viewer.watch(for: Double(1 + random.next(below: 16)))
                let action = Self.action(in: viewer.model.world, &random)
                story += "; \(action)"
                viewer.act(action)
            }
            viewer.watch(for: 10)
            check(viewer, "\(story)")
        }
    }

    @Test("under traffic, no sentence names an index", .slow, arguments: RuleSet.allCases)
    func traffic(under rules: RuleSet) throws {
        for seed in requestedSeeds("PLAY_RUNS") ?? sample(1, of: 1...20) {
            var random = Random(seed: UInt64(seed))
            var story = "cluster nodes=5 seed=\(seed) rules=\(rules.rawValue) gc-limit=10"
            var viewer = try Viewer(story + "\nrun 1s\nworkload clients=3\nrun 100ms")
            for _ in 0..<6 {
                viewer.watch(for: Double(5 + random.next(below: 16)))
                let action = Self.action(in: viewer.model.world, &random)
                story += "; \(action)"
                viewer.act(action)
            }
            let texts = viewer.shown.map(\.headline.text)
            #expect(texts.contains { $0.hasSuffix("commits new entries") }, "\(story)")
            #expect(
                texts.filter { $0.contains(/([Ee]ntry|[Ee]ntries|[Ii]ndex) \d/) } == [], "\(story)")
        }
    }

    @Test("History marks the event that playback tells, although later rows follow")
    func markedRow() throws {
        var viewer = try Viewer(Self.fresh)
        viewer.watch(for: 10) { $0.history.events.count { $0.voteAnswer != nil } == 3 }
        #expect(viewer.model.headline.text.contains("votes for"))
        #expect(
            currentHistoryRow(of: viewer.model)?.text.contains(viewer.model.headline.text)
                == true)
    }

    private static func action(in world: Simulation, _ random: inout Random) -> String {
        let node = NodeID(1 + random.next(below: world.nodes.count))
        let down = world.nodes.first { !$0.isUp }?.id
        let actions = [
            "crash leader", "isolate leader", "heal", "heal", "campaign \(node)",
            "partition \(node)",
            down.map { "restart \($0)" } ?? "crash \(node)", "restart \(down ?? node)",
            "propose leader put x 1", "propose leader put y 2", "propose \(node) get x",
            "read \(node) x", "transfer leader \(node)", "change leader r\(node.rawValue)",
        ]
        return actions[random.next(below: actions.count)]
    }

    private func check(_ viewer: Viewer, _ story: Comment) {
        for (before, shown) in zip([nil] + viewer.shown, viewer.shown.dropLast())
        where !shown.wasCutShort {
            // A line that stays for several headlines is read only once.
            let (old, new) = (before?.headline, shown.headline)
            let text =
                (new.text == old?.text ? "" : new.text) + (new.more == old?.more ? "" : new.more)
            #expect(
                shown.seconds + 1.5 * Viewer.frame >= Double(text.count) / 20, "\(new): \(story)")
        }
        let told = viewer.sentences + [viewer.model.headline.text]
        for event in viewer.model.history.pastEvents(from: 0) {
            guard case .fact(.election(.roleChanged(let change))) = event.kind, change.to == .leader
            else { continue }
            #expect(told.contains("\(event.node) leads term \(change.term)"), story)
        }
    }

    @Test("a term is not called split if a majority has voted for one candidate")
    func lostVote() throws {
        let script = """
            cluster nodes=3 seed=7
            cut n1 -> n2; cut n2 -> n1; cut n1 -> n3; cut n3 -> n2
            campaign n1; campaign n2
            """
        var viewer = try Viewer(script.replacing("; ", with: "\n"))
        viewer.watch(for: 12)
        #expect(viewer.sentences.contains("Nobody can win term 1"), "\(viewer.sentences)")
        #expect(eventSentences(of: viewer.model).contains("nobody can win term 1"))
    }

    @Test("a frame whose time runs out at the first candidate still shows them all", .slow)
    func simultaneousAtEndOfFrame() throws {
        var viewer = try Viewer("cluster nodes=3 seed=7\ntimers align")
        viewer.watch(for: 1.9)
        // Each of these frames advances the clock by a microsecond at most.
        let shortFrame = 15
        var candidates = 0
        for _ in 0..<20_000 where candidates == 0 {
            viewer.model.elapse(microseconds: shortFrame)
            candidates = viewer.model.world.states.count { $0.role == .candidate }
        }
        #expect(candidates == 3)
    }

    @Test("each of two overlapping writes is told to its end")
    func overlappingWrites() throws {
        var viewer = try Viewer(Self.led + "\npropose leader put x 1\nrun 5ms")
        viewer.act("propose leader put y 2")
        viewer.watch(for: 20)
        #expect(viewer.sentences.contains("n4 commits entry 3"))
        #expect(viewer.sentences.contains { $0.hasSuffix("applied entry 3") })
    }

    @Test("setting the speed undoes the speed keys")
    func speedSetAgain() throws {
        var viewer = try Viewer(Self.led, keys: ">>")
        viewer.act("set speed=auto")
        #expect(viewer.model.playback.tempo.doublings == 0)
    }

    @Test("while every log is empty, the legend explains no entries")
    func legendOfFirstElection() throws {
        var viewer = try Viewer(Self.fresh)
        viewer.model.handle(.resize(Size(width: 200, height: 50)))
        viewer.watch(for: 30) { !$0.world.network.flights.isEmpty }
        try #require(!viewer.model.world.network.flights.isEmpty)
        let names: Rect = try #require(viewer.model.state.layout).viewNames
        let row: String = screen(of: viewer.model).text(in: names)
        #expect(!row.contains(/committed|memory|compacted|snapshot/), "\(row)")
    }

    @Test("heartbeats don't make the legend blink")
    func legendWhenIdle() throws {
        var viewer = try Viewer(Self.led + "propose leader put x 1\nrun 1s")
        viewer.model.handle(.resize(Size(width: 120, height: 36)))
        var rows: Set<String> = []
        var areMessagesInFlight: Set<Bool> = []
        for _ in 0..<60 {
            viewer.watch(for: 2 * Viewer.frame)
            let names: Rect = try #require(viewer.model.state.layout).viewNames
            rows.insert(screen(of: viewer.model).text(in: names))
            areMessagesInFlight.insert(!viewer.model.world.network.flights.isEmpty)
        }
        try #require(areMessagesInFlight == [true, false])
        #expect(rows.count == 1, "\(rows)")
    }

    @Test("the legend holds still while playing, and pausing brings the second line back")
    func legendAndPause() throws {
        var viewer = try Viewer(Self.led + "propose leader put x 1")
        viewer.model.handle(.resize(Size(width: 120, height: 36)))
        var rows: Set<String> = []
        for _ in 0..<50 {
            viewer.watch(for: 3 * Viewer.frame)
            let names: Rect = try #require(viewer.model.state.layout).viewNames
            rows.insert(screen(of: viewer.model).text(in: names))
        }
        #expect(rows.count == 1)
        #expect(rows.first?.contains("t1  committed") == true)
        let place = viewer.model.history.exactPlace
        press(" ", on: &viewer.model)
        #expect(viewer.model.history.exactPlace == place)
        #expect(!viewer.model.headline.more.isEmpty)
    }

    @Test("at 80 columns, an entry passes at least six places on its wire")
    func travel() throws {
        var viewer = try Viewer(Self.led + "propose leader put x 1")
        var columns: Set<Int> = []
        for _ in 0..<16 {
            viewer.watch(for: Viewer.frame)
            for line in screen(of: viewer.model).text.split(separator: "\n")
            where line.contains(/x=1 ?►/) {
                columns.insert(line.prefix { $0 != "►" }.count)
            }
        }
        #expect(columns.count >= 6)
    }

    @Test(
        "each speed key halves or doubles the time of an election",
        arguments: [("<", 12.0), (">", 3), ("><", 6), ("<<>>", 6)])
    func speedKeys(keys: String, seconds: Double) throws {
        var viewer = try Viewer(Self.fresh, keys: keys)
        #expect(abs(viewer.watch(for: 20) { $0.world.leader != nil } - seconds) < 0.2)
    }

    @Test(
        "the label says which way the speed has changed, and the ends change nothing",
        arguments: [
            ("auto", "<", "1/2 of the usual speed", "half the usual speed"),
            ("auto", "<<<<<", "1/16 of the usual speed", "already the slowest"),
            ("auto", ">>>>>>>>", "real time", "already the fastest"),
            ("auto", ">>>>>>>><", "64x the usual speed", "64 times the usual speed"),
            ("1/25", ">", "12.5 times slower", "1 s = 80 ms"),
            ("4x", "<", "2 times faster", "1 s = 2000 ms"),
            ("4x", "<>>", "4 times faster", "already the fastest"),
        ])
    func labels(speed: String, keys: String, label: String, notice: String) throws {
        var user = try Stepper("cluster nodes=3 speed=\(speed)\nrun 1s")
        press(keys, on: &user.model)
        #expect(screen(of: user.model).text.contains(label))
        #expect(user.notice.contains(notice))
    }

    @Test("the fastest speed is real time")
    func realTime() throws {
        var viewer = try Viewer(Self.fresh, keys: ">>>>>>>")
        viewer.model.elapse(microseconds: 500_000)
        #expect(viewer.model.world.now == .start + .milliseconds(500))
    }

    @Test(
        "at any speed, a long timeout takes less than three seconds",
        arguments: ["auto", "1/1000", "1x"])
    func skipping(speed: String) {
        var model = modelAfter("cluster nodes=3 election=1000 speed=\(speed)")
        model.player.play()
        var frames = 0
        while frames < 30, model.world.states.allSatisfy({ $0.term == 0 }) {
            model.elapse(microseconds: 100_000)
            frames += 1
        }
        #expect((20..<30).contains(frames))
    }

    @Test("a cluster in which only heartbeats follow keeps its speed")
    func healthy() {
        var model = modelWithLeader("set speed=1/100")
        let start = model.world.now
        press(" ", on: &model)
        for _ in 0..<50 { model.elapse(microseconds: 100_000) }
        #expect(model.world.now == start + .milliseconds(50))
    }
}

import ModelSupport
import Narrators
import RaftSim
import TerminalUI
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("Staging a situation by hand")
struct StagingTests {
    /// Words with which the screen announces an election.
    private static let promises = [
        "expires first", "timeout in", "until its election timeout", "runs out in",
        "timers to expire",
        "next node to time out", "time out together", "expires next",
    ]

    /// n1 has led five nodes with manual timeouts, and has crashed.
    private func leaderless(_ script: String = "", width: Int = 120) -> Model {
        var model = modelAfter(
            "set timeouts=manual\ncampaign n1\nrun 100ms\ncrash n1\n" + script,
            size: Size(width: width, height: width < 100 ? 24 : 36), layout: .rows)
        model.state.clearNotice()
        return model
    }

    private func whyNot(_ model: Model) -> [String] {
        var model = model
        press("W", on: &model)
        return model.modes.page?.lines ?? []
    }

    @Test("the menu switches timeouts to manual and back, and the screen says so")
    func menu() {
        var model = modelWithLeader()
        press("aT⎋", on: &model)
        #expect(model.world.options.timeouts == .manual)
        #expect(screen(of: model).text.contains("manual timeouts"))
        press("aT⎋", on: &model)
        #expect(model.world.options.timeouts == .auto)
        #expect(!screen(of: model).text.contains("manual timeouts"))
    }

    @Test("each timer that has run out names the key", arguments: [80, 120])
    func cards(width: Int) {
        func count(_ model: Model) -> Int {
            screen(of: model).text.ranges(of: "e starts the").count
        }
        #expect(count(leaderless(width: width)) == 0)
        #expect(count(leaderless("run 1s", width: width)) == 4)
    }

    @Test("e asks for a node instead of addressing the leader")
    func campaignKey() {
        var model = modelWithLeader("set timeouts=manual\nisolate n1\nrun 1s")
        press("e3", on: &model)
        #expect(model.world.state(of: NodeID(3)).role == .candidate)
    }

    @Test(
        "nothing promises a timeout",
        arguments: ["run 30ms", "run 1s", "crash n2\ncampaign n3\ncampaign n4\nrun 100ms"],
        ["", "3", "s", ".", "W", "3W", " ", "A", "=-"])
    func noPromise(script: String, keys: String) {
        var model = leaderless(script)
        press(keys, on: &model)
        model.elapse(microseconds: 1_000_000)
        let text = screen(of: model).text
        #expect(Self.promises.filter(text.contains) == [])
    }

    @Test("s says what the cluster is waiting for")
    func stepping() {
        var model = leaderless("run 1s")
        press("s", on: &model)
        #expect(model.input.notice?.text.contains("timeouts are manual") == true)
        #expect(model.state.headline(model.l10n).more.contains("press e"))
    }

    @Test("W names exactly the nodes that win if they campaign, and why the others don't")
    func winners() throws {
        let model = leaderless(
            """
            campaign n2
            run 100ms
            partition n2 n3 | n1 n4 n5
            propose n2 put x 1
            run 50ms
            crash n2
            heal
            """)
        let lines = whyNot(model)
        #expect(lines.contains("Node by node:"))
        #expect(lines.first == "Only n3 can be the next leader.")
        #expect(lines.contains("n3 can win, with the votes of n3, n4 and n5."))
        for loser in ["n4", "n5"] {
            let line = try #require(lines.first { $0.hasPrefix("\(loser) could not win") })
            #expect(line.contains("n3 has a more up-to-date log") && line.contains("n2 is down"))
        }
        for node in 3...5 {
            var copy = model
            press("\(node)e:run 100ms\n", on: &copy)
            #expect((copy.world.leader != nil) == (node == 3))
        }
    }

    @Test("W says that a node which is only behind in terms can win")
    func laterTerm() {
        let model = leaderless(
            "isolate n5\ncampaign n2\nrun until n2.role == leader\ncrash n2\nheal")
        #expect(whyNot(model).contains("n5 can win, with the votes of n3, n4 and n5."))
    }

    @Test("an election is called early only while the timer is still running")
    func early() {
        for (wait, isEarly) in [("1ms", true), ("1s", false)] {
            let model = leaderless("run \(wait)\ncampaign n2")
            let start = eventSentences(of: model).last { $0.contains("becomes a candidate") }
            #expect(start?.contains("early") == isEarly)
        }
    }

    @Test("W judges a candidate by a new election, and says if nobody could win")
    func otherChances() {
        let split = leaderless("crash n2\ncampaign n3\ncampaign n4\nrun 100ms")
        #expect(whyNot(split).contains { $0.hasPrefix("n3, n4 and n5 can each be the next") })
        #expect(whyNot(leaderless("crash n2\ncrash n3")).contains("No node could win right now."))
    }

    @Test("delivering names the earlier messages, and its advice reorders them")
    func orderedDelivery() throws {
        var model = modelWithLeader(
            "set ordered=on latency=20ms\npropose n1 put x 1\nrun 3ms\npropose n1 put y 2\nrun 3ms")
        let appends = model.world.network.flights.filter {
            $0.message.to == NodeID(2) && !$0.message.entries.isEmpty
        }
        try #require(appends.count == 2)
        let (first, second) = (appends[0].number, appends[1].number)
        press(":deliver m\(second)\n", on: &model)
        let notice = try #require(model.input.notice?.text)
        #expect(notice.contains("m\(first) (AppendEntries)") && notice.contains("delivered first"))
        #expect(notice.contains("undo with u, type :link n1 -> n2 ordered=off,"))
        press("u:link n1 -> n2 ordered=off\n:deliver m\(second)\n", on: &model)
        #expect(model.input.notice?.text == "deliver m\(second)")
        #expect(model.world.network.flight(first) != nil)
        #expect(model.world.network.flight(second) == nil)
    }
}

import Narrators
import RaftSim
import Testing

@testable import Controls
@testable import LinearUI
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("A step stops once at each stage, and ends where playing ends")
struct SteppingTests {
    private static func led(_ options: String = "") -> String {
        "cluster nodes=3 seed=7 ordered=on \(options)\nrun until leader\nrun 100ms\n"
    }

    /// n3 has just won. n2 has `stale` entries from term 1 where n3 has `newer` ones from term 2.
    private static func conflict(stale: Int, newer: Int, rules: RuleSet = .paper) -> String {
        led("rules=\(rules.rawValue) gc-limit=1000")
            + "propose leader put x 1\nrun 100ms\npartition n2\n"
            + String(repeating: "propose n2 put x 2\n", count: stale)
            + "run until leaders == 2\nrun 50ms\n"
            + String(repeating: "propose leader put y 4\n", count: newer)
            + "run 100ms\ncrash leader\nheal\nrun until no leader\nrun until leader"
    }

    @Test("History's next row says where a step of a repair leads")
    func nextRow() throws {
        var user = try Stepper(Self.conflict(stale: 1, newer: 2))
        let screens = user.stops { screen(of: $0.model).text }
        let rows = [
            "it has no entry 3", "n3 retries", "its entry 2 is from term 1", "n3 sends n2 entries",
            "n2 deletes entry 2", "n3 learns that n2 has entry 3",
        ]
        try #require(screens.count > rows.count)
        for (screen, row) in zip(screens, rows) {
            let lines = screen.split(separator: "\n")
            #expect(lines.contains { $0.contains("next:") && $0.contains(row) })
        }
    }

    @Test("of several requests in flight, the picture marks the one that the headline tells")
    func pipelinedProbes() throws {
        var user = try Stepper("cluster nodes=3 seed=11 ordered=on\nrun 1s\nisolate n3")
        press("PssHs", on: &user.model)
        for headline in ["n2 asks n3: is your entry 2 from term 1?", "it has no entry 2"] {
            #expect(user.headline.hasSuffix(headline))
            #expect(user.model.world.consistencyCheck(of: NodeID(3))?.previous.index == 2)
            while user.step(), !user.headline.contains("n3 rejects") {}
        }
    }

    @Test("a rejection that is repeated isn't counted")
    func repeatedRejection() throws {
        var user = try Stepper(Self.conflict(stale: 1, newer: 2) + "\nset duplicate=100%")
        let headlines = user.stops(reading: \.headline)
        #expect(headlines.contains("n3 lowers n2's nextIndex to 2"), "\(headlines)")
        #expect(!headlines.contains { $0.contains("rejections") }, "\(headlines)")
    }

    @Test("a long repair takes as few steps as a short one", arguments: RuleSet.allCases)
    func longRepair(under rules: RuleSet) throws {
        var user = try Stepper(Self.conflict(stale: 50, newer: 50, rules: rules))
        let forecasts = user.stops { $0.model.playback.forecast?.rows.count }
        #expect(forecasts.count <= 10 && forecasts.dropLast().allSatisfy { $0 == 1 })
        #expect(Set(user.model.world.states.filter(\.isUp).map(\.last)).count == 1)
    }

    @Test("a restarted follower catches up", arguments: RuleSet.allCases)
    func catchUp(under rules: RuleSet) throws {
        var user = try Stepper(
            Self.led("rules=\(rules.rawValue)")
                + "crash n3\npropose leader put x 1\nrun 120ms\nrestart n3")
        let headlines = user.stops(reading: \.headline)
        #expect(headlines.count { $0.hasPrefix("The check succeeds, so n3 appends") } == 1)
        #expect(headlines.last == "n2 leads, and all logs match")
        #expect(Set(user.model.world.states.map(\.applied)).count == 1)
    }

    @Test("a follower that has missed a message is repaired in stages too")
    func lostMessage() throws {
        var user = try Stepper(
            Self.led()
                + "link n2 -> n3 loss=100%\npropose n2 put x 1\nrun 60ms\nlink n2 -> n3 loss=0%")
        let story = user.stops(reading: \.headline).joined(separator: "; ")
        #expect(story.contains(/has no entry 2; n2 lowers n3's nextIndex to 2; The check succeeds/))
    }

    @Test("the entries that follow the match are no retry")
    func pipelining() throws {
        let writes = String(repeating: "propose n2 put x 1\n", count: 6)
        var user = try Stepper(Self.led("entries=1") + "crash n3\n\(writes)run 100ms\nrestart n3")
        let rest = user.stops(reading: \.headline).drop { !$0.hasPrefix("The check succeeds") }
        #expect(rest.count == 2)
    }

    @Test("a rejection whose reply is always lost is one stop")
    func endlessRejection() throws {
        var user = try Stepper(
            Self.led("rules=paper")
                + "crash n3\npropose n2 put x 1\nrun 50ms\ncampaign n1\nrun 50ms\n"
                + "cut n3 -> n1\nrestart n3"
        )
        #expect(user.stops(limit: 9, reading: \.headline).count { $0.contains("rejects") } == 1)
    }

    @Test("a stop without a row in History is named, also in linear mode")
    func withoutRow() throws {
        var user = try Stepper("cluster nodes=3 seed=7")
        #expect(user.stops(reading: \.markedRow).last?.contains("applies entry 1") == true)
        var app = LinearApp(model: user.model)
        _ = app.answer("propose leader put x 1")
        #expect(app.answer("step").contains("Now: n2 has written x=1 to its disk."))
    }

    @Test("a stop shows the reply in flight")
    func afterTheSend() throws {
        var user = try Stepper(Self.conflict(stale: 1, newer: 2))
        user.stops(limit: 2) { _ in }
        #expect(user.model.world.network.flights.contains { $0.message.reject })
    }

    @Test("a step waits for what is due after more than 20 seconds")
    func slowClock() throws {
        var user = try Stepper(
            "cluster nodes=3 seed=7 election=3000\ncampaign n1\nrun 1s\ncrash n3\ncrash n1")
        #expect(user.stops(limit: 1, reading: \.headline) == ["n2 starts an election for term 2"])
    }

    @Test(
        "without a stop, it says what it knows",
        arguments: [
            ("set loss=1%", "s", "no node changes in the next 20s"),
            ("clock n1 rate=120%", "s", "no node changes in the next 20s"),
            ("crash n1\ncrash n2\ncrash n3\nrun 50ms", "s", "nothing more will happen"),
            ("propose leader put x 1\nrun until answered == 1", "c", "the nodes still change"),
        ] as [(String, Character, String)])
    func refusal(script: String, key: Character, expected: String) throws {
        var user = try Stepper(Self.led() + script)
        let hasMoved = user.step(key)
        #expect(!hasMoved && user.notice.contains(expected) && !user.isCalledIdle)
    }

    @Test("with every node down, History promises no heartbeats")
    func allDown() throws {
        let user = try Stepper(Self.led() + "crash n1\ncrash n2\ncrash n3")
        #expect(!screen(of: user.model).text.contains("heartbeats"))
    }

    @Test("at the level of messages, sending a probe is no stop")
    func finerLevel() throws {
        var user = try Stepper(Self.conflict(stale: 1, newer: 2))
        user.model.update(.detail)
        let triggers = user.stops(limit: 6) {
            $0.model.history.events[$0.model.history.lastMove].first?.kind
        }
        #expect(triggers.count == 6 && !triggers.contains(.loop(.sending)))
    }

    @Test("an explicit speed keeps its ratio, and doesn't rest")
    func playback() throws {
        var user = try Stepper(Self.conflict(stale: 1, newer: 2))
        let start = user.model.world.now
        user.model.playback.speed = .fraction(10)
        user.model.update(.playOrPause)
        user.model.elapse(microseconds: 500_000)
        #expect(user.model.world.now == start + .milliseconds(50))
    }
}

import Narrators
import RaftSim
import TerminalUI
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("Explanations name the deciding rule")
struct DecidingRuleTests {
    private func model(_ cluster: String, _ lines: [String], then keys: String = "") -> Model {
        let typed: [String] = ["cluster nodes=3 seed=7 \(cluster)"] + lines
        return modelAfter(keys: typed.map { ":\($0)\n" }.joined() + keys)
    }

    /// The screen as one line, so that a sentence is found wherever it is wrapped.
    private func words(_ model: Model) -> String {
        screen(of: model).text.split { $0.isWhitespace || $0 == "│" }.joined(separator: " ")
    }

    @Test(
        "a vote that takes longer than the election timeout is named in the headline and by W",
        arguments: [
            ("latency=200ms disk=0", "The network is too slow", "400ms"),
            ("latency=1ms disk=300ms", "The disks are too slow", "602ms"),
        ])
    func slowVotes(options: String, cause: String, span: String) throws {
        let answer: Model = model(options, ["run 100ms"], then: "W")
        #expect(words(answer).contains("a vote takes about \(span), but timers expire after 150ms"))
        let first: String = try #require(answer.modes.page?.lines.first)
        #expect(first.hasPrefix(cause) && first.contains(span) && first.contains("§5.6"))
    }

    @Test("one slow link is not blamed while a majority is fast")
    func oneSlowLink() {
        let answer: Model = model("", ["link n1 -> n2 latency=900ms", "run 100ms"], then: "W")
        #expect(!words(answer).contains(/too slow|a vote takes/))
    }

    @Test("a timeout during the leader's slow write is put down to that write")
    func slowWrite() {
        let lines = ["run 400ms", "disk n2 latency=400ms", "propose n2 put x 1"]
        let text: String = words(model("", lines, then: "sw"))
        #expect(text.contains("n2 sends no heartbeats during a disk write"), "\(text)")
        #expect(text.contains("takes 400ms"), "\(text)")
    }

    @Test("the headline and w explain why a follower's commitIndex stays below leaderCommit")
    func commitLimit() {
        let lines: [String] = [
            "set timeouts=manual", "campaign n1", "run 50ms", "propose n1 put x 1", "run 100ms",
            "isolate n1", "propose n1 put x 2", "run 10ms", "campaign n2", "run 50ms",
            "propose n2 put x 3", "run 50ms", "set pace=manual", "heal", "beat n2", "beat n2",
        ]
        var model: Model = model("rules=paper ordered=on", lines, then: "Dw")
        let text: String = words(model)
        #expect(text.contains("min(leaderCommit 2, last new entry 1) ≤ commitIndex 1"), "\(text)")
        let second = model.world.network.flights.first { $0.message.to == NodeID(1) }
        press("⎋:deliver m\(second?.number ?? 0)\n", on: &model)
        #expect(words(model).hasPrefix("n1's commitIndex stays at 1"), "\(words(model))")
    }

    @Test("a retry's second entry is told as skipped, and its serial number is no request's number")
    func duplicate() {
        var model: Model = model(
            "ordered=on", ["run 400ms", "client c1 put x 1", "stop when committed 2"], then: "cx")
        press(":run 1s\n:goto 4 applied n1\nw", on: &model)
        let text: String = words(model)
        #expect(text.contains("this retry is skipped, because the command was already applied as"))
        #expect(text.contains("serial number 1 = 1") && !text.contains("request 1 "), "\(text)")
    }

    @Test("a cluster that keeps changing its leader says so, until the cause is removed")
    func churn() {
        var model: Model = model("rules=paper ordered=on", ["run 400ms", "cut n2 n1", "run 3s"])
        var headlines: Set<String> = []
        for _ in 0..<30 {
            press(":run 20ms\n", on: &model)
            let headline = model.state.shownHeadline(model.l10n)
            headlines.insert(headline.text + "; " + headline.more)
        }
        #expect(!headlines.contains { $0.contains("all logs match") }, "\(headlines)")
        let told = /leads, but there have been 1\d leaders in 3.*heartbeats can't reach n/
        #expect(headlines.contains { $0.contains(told) }, "\(headlines)")
        press("H:run 1s\n", on: &model)
        #expect(words(model).contains("leads, and all logs match"), "\(words(model))")
    }

    @Test("s stops at a candidate's first refusal, even if the term is decided")
    func stopsAtRefusal() {
        var model: Model = model("", ["campaign n1 n2"])
        let stops: [String] = (0..<4).map { _ in
            press("s", on: &model)
            return model.state.shownHeadline(model.l10n).more
        }
        #expect(stops.count { $0.contains("already voted for itself") } == 1, "\(stops)")
        #expect(stops.count { $0.contains("already voted for n1") } == 1, "\(stops)")
    }

    @Test("a refusal's headline doesn't compare logs that have changed in the same move")
    func outdatedComparison() {
        let lines = [
            "cluster nodes=3 seed=17 ordered=on timeouts=manual", "campaign n1", "run 80ms",
            "disk n1 latency=2s", "propose n1 put x 1", "propose n1 put y 2", "set timeouts=auto",
            "run 172ms", "propose leader put k 5", "run 1700ms",
        ]
        var model: Model = model("", lines)
        for _ in 0..<5 where !words(model).contains("refuses to vote") { press("s", on: &model) }
        #expect(words(model).contains("steps down, but refuses to vote"), "\(words(model))")
        #expect(!words(model).contains("its own log is longer"), "\(words(model))")
    }

    @Test("s stops once at the refusal of a stale leader's message")
    func stopsAtStaleLeader() {
        let lines = ["run 400ms", "isolate n2", "run 1s", "heal n2 -> n1", "heal n2 -> n3"]
        var model: Model = model("", lines, then: "s")
        #expect(words(model).contains("'s message is stale: it is from term 1"), "\(words(model))")
        press(":run 500ms\n", on: &model)
        #expect(model.history.events.count { $0.milestone == .staleLeaderRefused } == 1)
    }

    @Test("of the timers in a tie, only those that expire together are listed")
    func timerTie() throws {
        let text: String = words(modelAfter(keys: ":cluster nodes=5 seed=1\nswz"))
        let tie = try #require(text.firstMatch(of: /at the same time: (.*?) 2\./), "\(text)")
        #expect(tie.1.matches(of: /n\d/).count == 2, "\(text)")
    }

    @Test("at the manual pace, esc after a node's action keeps the waiting messages")
    func keepsList() {
        let model: Model = model("", ["run 400ms"], then: "a0p\n1e⎋")
        #expect(words(model).contains("Which message arrives next?"))
    }
}

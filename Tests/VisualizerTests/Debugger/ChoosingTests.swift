import ModelSupport
import Narrators
import RaftSim
import TerminalUI
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("Choosing each message by hand")
struct ChoosingTests {
    /// Three nodes that n1 leads, with nothing in flight, after some keys.
    private func cluster(_ keys: String, options: String = "") -> Model {
        var model = modelAfter(
            "set ordered=on \(options)\ncampaign n1\nrun 140ms", nodes: 3, seed: 7,
            size: Size(width: 80, height: 24), layout: .rows)
        model.state.clearNotice()
        press(keys, on: &model)
        return model
    }

    private func headline(_ model: Model) -> [String] {
        let headline: Headline = model.state.shownHeadline(model.l10n)
        return [headline.text, headline.more]
    }

    /// Delivers the newest waiting message from one node to another, or the oldest.
    private func deliver(_ from: Int, _ to: Int, oldest: Bool = false, on model: inout Model) throws
    {
        let flights: [Flight] = model.world.network.flights.filter {
            $0.message.from == NodeID(from) && $0.message.to == NodeID(to)
        }
        let number: Int = try #require(oldest ? flights.first : flights.last).number
        press(":deliver m\(number)\n", on: &model)
    }

    @Test("the headline tells a dropped message, and the vote table marks a dropped refusal")
    func dropping() throws {
        var model = cluster("a02e3e⎋⎋")
        try deliver(2, 3, on: &model)
        let refusal: Flight = try #require(model.world.network.flights.last)
        press(":drop m\(refusal.number)\n", on: &model)
        #expect(refusal.message.reject)
        #expect(headline(model)[0].contains("lost"), "\(headline(model))")
        #expect(screen(of: model).text.contains(/no: voted n3.*\n.* reply lost/))
    }

    // MARK: The pace

    @Test("the menu switches the pace and back, and the screen says so")
    func menu() {
        var model = cluster("a0")
        #expect(headline(model)[0] == "The pace is manual")
        #expect(screen(of: model).text.contains("manual pace"))
        press("^a0", on: &model)
        #expect(model.world.pace == .auto)
        #expect(!screen(of: model).text.contains("manual pace"))
    }

    @Test(
        "stepping and playing do nothing, and name the key that does", arguments: ["s", " ", "."])
    func nothingHappens(key: String) {
        for (keys, advice) in [("", "^ "), ("^", "D "), ("1x", "e ")] {
            var model = cluster("a0" + keys)
            let place: ExactPlace = model.history.exactPlace
            press(key, on: &model)
            model.elapse(microseconds: 1_000_000)
            #expect(model.history.exactPlace == place)
            #expect(!model.playback.isPlaying)
            #expect(model.input.notice?.text.contains("press \(advice)") == true)
        }
    }

    @Test("why not promises no election, and rules out none")
    func whyNot() throws {
        let page: String = try #require(cluster("a01x⎋W").modes.page).lines.joined(separator: " ")
        #expect(page.contains("n2 and n3 can each be the next leader"))
        #expect(page.contains("no timer runs"))
    }

    // MARK: The selection

    @Test("the selection moves on after a delivery, a drop and a duplication")
    func movingOn() throws {
        var model = cluster("a0^^")
        let numbers: [Int] = model.world.network.numbersInFlight
        #expect(model.state.messageInFocus == numbers[0])
        press("D", on: &model)
        #expect(model.state.messageInFocus == numbers[1])
        press("x", on: &model)
        #expect(model.state.messageInFocus == numbers[2])
        press("+", on: &model)
        let copy: Int = try #require(model.state.messageInFocus)
        #expect(model.world.network.flight(copy)?.original == numbers[2])
        press("D", on: &model)
        #expect(model.state.messageInFocus == numbers[2])
    }

    @Test("a digit selects a node instead, and esc deselects")
    func node() {
        var model = cluster("a0^2x")
        #expect(!model.world.nodes[1].isUp)
        #expect(model.world.network.inFlightCount == 2)
        press("⎋x", on: &model)
        #expect(model.world.network.inFlightCount == 1)
        press("⎋x", on: &model)
        #expect(!model.world.nodes[0].isUp)
    }

    @Test("dropping more messages than there are crashes nobody")
    func emptyList() {
        #expect(cluster("a0^xxxx").world.nodes.allSatisfy { $0.isUp })
    }

    @Test("an election leads back to the messages, and so does closing Why")
    func returning() {
        var model = cluster("a02eDw⎋D")
        #expect(model.world.state(of: NodeID(3)).vote == NodeID(2))
        press("⎋D", on: &model)
        #expect(model.state.messageInFocus != nil)
    }

    // MARK: The headline

    @Test("a duplicate reply is called one, also by Why, and whichever copy arrives first")
    func duplicateReply() {
        var model = cluster("a0p\nDj+D")
        #expect(headline(model)[0] == "n1 commits entry 2")
        press("D", on: &model)
        let text = "n1 learns nothing from n2's duplicate AppendEntries reply"
        #expect(headline(model) == [text, "n2's matchIndex is already 2"])
        press("w", on: &model)
        #expect(screen(of: model).text.ranges(of: text).count == 2)
    }

    @Test("a heartbeat's reply makes the leader send what was lost")
    func repair() {
        let expected = [
            "n1 answers by sending n2 another AppendEntries",
            "n2's matchIndex is still 1, and n1's log ends at index 2",
        ]
        #expect(headline(cluster("a0p\nxx^D⇟D")) == expected)
    }

    @Test("only a leader ignores TimeoutNow because it leads")
    func timeoutNow() throws {
        var model = cluster("a0:campaign n2\n:transfer n1 n2\n", options: "prevote=on")
        try deliver(1, 2, on: &model)
        #expect(headline(model)[1] == "it is not a follower")
    }

    @Test("a lost term doesn't replace the reason for a refusal")
    func refusalInLostTerm() throws {
        var model = cluster("a0:campaign n2 n3\n:crash n1\n")
        for (from, to) in [(2, 1), (3, 1), (2, 3), (3, 2)] {
            try deliver(from, to, on: &model)
            #expect(!headline(model)[1].hasPrefix("no"), "\(headline(model))")
        }
    }

    @Test("run until claims no passing of time, and a client retries at once")
    func withoutTime() {
        let waiting = cluster("a01x:run until leader\n")
        #expect(waiting.input.notice?.text.hasPrefix("the pace is manual") == true)
        var model = modelAfter("campaign n2\nrun 140ms\nset pace=manual", nodes: 3, seed: 7)
        press(":client c1 put x 1\n", on: &model)
        #expect(model.world.state(of: NodeID(2)).lastIndex == 2)
    }

    @Test("a duplicate vote is not counted")
    func duplicateVote() {
        var model = modelAfter("set pace=manual", size: Size(width: 80, height: 24), layout: .rows)
        press("1eD⇟+DD", on: &model)
        #expect(headline(model)[0] == "n1 does not count n2's duplicate RequestVote reply")
    }

    @Test("a late rejection is ignored")
    func lateRejection() throws {
        var model = cluster("a0p\np\njjD")
        #expect(headline(model)[0] == "n2 rejects AppendEntries: it has no entry 2")
        try deliver(1, 2, on: &model)
        try deliver(2, 1, on: &model)
        try deliver(2, 1, on: &model)
        let reason = "n2 rejected prevLogIndex 2, but its matchIndex is already 2"
        #expect(headline(model) == ["n1 ignores n2's late rejection", reason])
    }

    @Test("a vote that arrives after the victory comes too late")
    func lateVote() throws {
        var model = cluster("a02eDDD")
        try deliver(3, 2, on: &model)
        let reason = "the reply comes too late: its own election in term 2 is over"
        #expect(headline(model) == ["n2 ignores n3's RequestVote reply", reason])
    }

    @Test("the deciding vote of a split vote says that nobody wins")
    func splitVote() {
        var model = modelAfter("campaign n1", nodes: 4, size: Size(width: 80, height: 24))
        press("a10:campaign n4\nD⇟kD", on: &model)
        let reason = "it had not voted in this term, and nobody can win term 1"
        #expect(headline(model) == ["n3 votes for n4 in term 1", reason])
        press(String(repeating: "D", count: 12), on: &model)
        #expect(model.world.network.inFlightCount == 0)
        #expect(model.world.leaders.isEmpty)
    }

    @Test("at the usual pace too, a held message of an old term is called stale")
    func staleTerm() throws {
        var model = cluster("p\n:run 3ms\n", options: "timeouts=manual")
        let held: Int = try #require(model.world.network.flights.last).number
        press(":set ordered=off\n:hold m\(held)\n2e:run 100ms\n2e:run 90ms\n", on: &model)
        press(" :deliver m\(held)\n", on: &model)
        #expect(!model.playback.isPlaying)
        #expect(headline(model)[1].contains("'s message is stale: it is from term 1"))
    }

    @Test("a replay stops at each delivery, and says the same")
    func replay() {
        var model = cluster("a0^")
        var told: [[String]] = []
        for _ in 0..<4 {
            press("D", on: &model)
            told.append(headline(model))
        }
        press(":back 4\n", on: &model)
        for expected in told {
            press("s", on: &model)
            #expect(headline(model) == expected)
        }
    }

    @Test("a second write is told alone, although no time has passed since the first")
    func secondWrite() throws {
        var model = cluster("a0")
        for index in 2...3 {
            press(":propose n1 put x \(index)\n", on: &model)
            #expect(!headline(model)[0].contains("commands"), "\(headline(model))")
            try deliver(1, 2, on: &model)
            try deliver(2, 1, on: &model)
            #expect(headline(model)[0] == "n1 commits entry \(index)")
        }
    }

    @Test("a duplication doesn't bring back the news of an earlier delivery")
    func earlierNews() throws {
        var model = cluster("a0:campaign n2\n")
        for _ in 0..<2 {
            try deliver(2, 3, on: &model)
            try deliver(3, 2, on: &model)
        }
        #expect(headline(model)[0].hasPrefix("n2 commits"))
        press("+", on: &model)
        #expect(!headline(model)[1].contains("won"), "\(headline(model))")
    }

    @Test("a confirmed read that needs no more entries is told as answered")
    func answeredRead() throws {
        var model = cluster("a0:read n1 x\n")
        try deliver(1, 2, on: &model)
        try deliver(2, 1, on: &model)
        #expect(headline(model)[0] == "n1 answers the read of x")
    }

    @Test("a denied pre-vote is not told as a vote")
    func deniedPreVote() throws {
        var model = cluster("a0:propose n1 put x 1\n", options: "prevote=on")
        try deliver(1, 2, on: &model)
        press(":campaign n3\n", on: &model)
        try deliver(3, 2, on: &model)
        try deliver(2, 3, on: &model)
        #expect(headline(model)[0].contains("the pre-vote on n3 for term 2 is 1 for and 1 against"))
    }

    @Test("the answer to a stale leader is not listed as an acknowledgment")
    func answerToStaleLeader() throws {
        var model = cluster("a0:campaign n2\n", options: "prevote=on")
        for _ in 0..<2 {
            try deliver(2, 3, on: &model)
            try deliver(3, 2, on: &model)
        }
        press(":beat n1\n", on: &model)
        try deliver(1, 3, on: &model)
        let answer: Flight = try #require(model.world.network.flights.last)
        #expect(answer.message.kind == .appendResponse && !answer.message.reject)
        #expect(MessageFormatter(model.l10n).payload(answer) == "term 2")
        model.handle(.resize(Size(width: 120, height: 50)))
        #expect(screen(of: model).text.contains(/n3→n1 +AppendEntries reply +term 2/))
    }

    @Test("a late acknowledgment of chunks is not told as what the leader now knows")
    func lateChunkAcknowledgment() throws {
        let fallBehind = "3x:propose n1 put x @5KiB\n:propose n1 put y 2\n:run 40ms\n"
        let sendSnapshot = ":compact n1 2\n:restart n3\n:run until transfers == 1\n"
        var model = cluster(fallBehind + sendSnapshot + ":set pace=manual\n", options: "chunk=1KiB")
        try deliver(1, 3, oldest: true, on: &model)
        try deliver(1, 3, oldest: true, on: &model)
        try deliver(3, 1, on: &model)
        #expect(headline(model)[0] == "n1 receives n3's acknowledgment of 2 chunks")
        try deliver(3, 1, on: &model)
        #expect(headline(model)[0] == "n1 receives n3's acknowledgment of 1 chunk")
    }

    // MARK: The mouse

    @Test("a message's short menu drops it")
    func rightClick() throws {
        var model = cluster("p\n:run 3ms\n")
        try model.mouse(.rightClick, on: "x=1 ►")
        let number: Int = try #require(model.selection.message)
        try model.mouse(.click, on: "Drop it")
        #expect(model.world.network.flight(number) == nil)
    }

    @Test("the inspector shows the keys for its message while that is in flight")
    func inspector() {
        let keys = "x drop  + duplicate"
        #expect(screen(of: cluster("p\n:run 3ms\nI")).text.contains(keys))
        #expect(!screen(of: cluster(":inspect m1\n")).text.contains(keys))
    }
}

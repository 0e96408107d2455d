import Debugger
import Narrators
import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("A revision tells the same story")
struct RevisedStoryTests {
    /// A caption at rest, and then a race between two candidates with a caption on its winner.
    private func race(seed: UInt64) -> Model {
        var model: Model = modelAfter(
            "run until leader\nrun 200ms\nsay Calm\nrun 10ms", nodes: 5, seed: seed,
            isRecorded: true)
        let rivals = model.world.nodes.map(\.id).filter { $0 != model.world.leader }.prefix(2)
        press(":crash leader\n:campaign \(rivals[0]) \(rivals[1])\n", on: &model)
        for _ in 0..<30 where model.world.leader == nil { press("s", on: &model) }
        press(":say The winner\n", on: &model)
        return model
    }

    private func insert(_ action: String, after caption: String, in model: inout Model) throws {
        model.select(
            try #require(model.state.pastEntries().first { model.state.text(of: $0) == caption }))
        model.change(nil, to: action)
        while model.state.isSearching { model.advanceSearch() }
    }

    private func unchecked(_ model: Model) -> [String] {
        model.runner.narrationHere.filter(\.isUnchecked).compactMap(\.narration.removableText)
    }

    @Test("a race keeps its winner, and no caption is labeled", arguments: UInt64(1)...8)
    func keepsWinner(seed: UInt64) throws {
        var model: Model = race(seed: seed)
        let winner: NodeID? = model.world.leader
        try insert("propose leader put y 9", after: "Calm", in: &model)
        #expect(model.world.leader == winner && unchecked(model) == [])
    }

    @Test("a write that is inserted while nobody leads is refused, or said to be in no log")
    func withoutLeader() throws {
        var model: Model = modelAfter("run 10ms\nsay Early\nrun 400ms\nsay Late", isRecorded: true)
        try insert("propose leader put y 9", after: "Early", in: &model)
        #expect(model.input.notice?.text.contains("select a line after the election") == true)
        try insert("propose n1 put y 9", after: "Early", in: &model)
        #expect(model.input.notice?.text.contains("no leader has appended") == true)
    }

    @Test("a write that a follower forwards to the leader is not said to be in no log")
    func forwarded() throws {
        var model: Model = race(seed: 1)
        let follower = try #require(model.world.runningNodes.first)
        try insert("propose \(follower) put y 9", after: "Calm", in: &model)
        #expect(model.input.notice?.text.contains("no leader has appended") == false)
    }

    @Test("where the story changes, the notice says at which caption and how")
    func notice() throws {
        var model: Model = race(seed: 1)
        let winner = try #require(model.world.leader)
        try insert("isolate \(winner)", after: "Calm", in: &model)
        let notice: String = try #require(model.input.notice?.text)
        #expect(notice.hasPrefix("the story changes at caption 2: \(winner) no longer leads term"))
        #expect(unchecked(model) == ["The winner"])
    }

    @Test("only a caption with an index that has moved is labeled")
    func movedIndex() throws {
        let captions = [
            "2. It commits x 2 in term 1", "n1 has x=2", "Entry 1 is a no-op", "Entry 2",
            "n1's 2 entries", "任期 2 还没开始",
        ]
        var model: Model = modelAfter(
            "run until leader\nrun 200ms\nsay Calm\npropose leader put x 2\nrun 200ms", nodes: 3,
            seed: 7, isRecorded: true)
        for caption in captions { press(":say \(caption)\n", on: &model) }
        try insert("propose leader put y 9", after: "Calm", in: &model)
        #expect(unchecked(model) == ["Entry 2", "n1's 2 entries"])
    }

    @Test("an action waits for the stop that its author saw, although that has no caption")
    func actionWaits() throws {
        var model: Model = modelAfter(
            "run until leader\nrun 200ms\nsay Calm", nodes: 3, seed: 7, isRecorded: true)
        press("p\n", on: &model)
        for _ in 0..<9 where model.world.committedIndex < 2 { press("s", on: &model) }
        press("x:say Crashed\n", on: &model)
        try insert("set latency=30ms", after: "Calm", in: &model)
        #expect(model.world.committedIndex == 2 && model.world.leader == nil)
    }

    @Test("a caption stays after its campaigns, although earlier elections had the same votes")
    func captionFollowsActions() throws {
        var model: Model = modelAfter(
            "run until leader\nrun 200ms\nsay Calm", nodes: 3, seed: 7, isRecorded: true)
        press(":campaign n1\n:run 50ms\n:campaign n2\n:run 50ms\n:campaign n1 n3\n", on: &model)
        press("s:say Two candidates\n", on: &model)
        try insert("propose leader put y 9", after: "Calm", in: &model)
        let captions: [Narrated] = model.runner.narrationHere.filter(\.narration.isCaption)
        let caption: Narrated = try #require(captions.last)
        let lastCampaign: Int = try #require(model.history.actionMoves.last)
        #expect(model.history.journal.count == 5)
        #expect(caption.place.moves > lastCampaign)
    }

    @Test(
        "a count of entries in words is unchecked after an inserted write",
        arguments: [("It has two entries.", true), ("Two nodes follow.", false)])
    func spelledCount(caption: String, isUnchecked: Bool) throws {
        var model: Model = modelAfter(
            "run until leader\nrun 200ms\nsay Calm", nodes: 3, seed: 7, isRecorded: true)
        press(":run 50ms\np\n:run 100ms\n:say \(caption)\n", on: &model)
        try insert("propose leader put y 9", after: "Calm", in: &model)
        let last: Narrated = try #require(model.runner.narrationHere.last)
        #expect(last.isUnchecked == isUnchecked)
    }

    @Test("a caption about a snapshot's chunks is labeled if their number changes")
    func chunks() throws {
        var model: Model = modelAfter(
            """
            set chunk=1KiB bandwidth=1MiB
            run until leader
            crash n1
            say Down
            propose leader put a @1500B
            run 50ms
            snapshot leader
            compact leader 2
            restart n1
            run until transfers == 1
            """, nodes: 3, seed: 7, isRecorded: true)
        press(":say Both chunks are on their way\n:say n1 is back\n", on: &model)
        let propose = try #require(
            model.state.pastEntries().first { model.state.text(of: $0).contains("put") })
        model.change(propose, to: "propose leader put a @3KiB")
        while model.state.isSearching { model.advanceSearch() }
        #expect(unchecked(model) == ["Both chunks are on their way"])
    }

    @Test("a question is labeled if its answer comes out differently, also before the edit")
    func question() throws {
        var model: Model = modelAfter("run 10ms", nodes: 3, seed: 7, isRecorded: true)
        press(":ask Who wins? answer n2\n:run until leader\n:say Elected\n", on: &model)
        try insert("crash n2", after: "Who wins? answer n2", in: &model)
        #expect(unchecked(model) == ["Who wins?", "Elected"])
    }

    @Test("a caption about one node's term is labeled if that node is in another")
    func ownTerm() throws {
        var model: Model = modelAfter(
            "run 1ms\nsay Calm\nrun 1ms\ncrash n3\nrun 1s", nodes: 3, seed: 7, isRecorded: true)
        press(":say n3 is still in term 0\n", on: &model)
        try insert("campaign n3", after: "Calm", in: &model)
        #expect(unchecked(model) == ["n3 is still in term 0"])
    }

    @Test("editing an action keeps a value that looks like a node")
    func valueLikeNode() throws {
        var model: Model = modelAfter("cluster nodes=3 names=S1..S3\nrun until leader")
        press(":propose S1 put S2 n3\n:run 50ms\n=;", on: &model)
        #expect(model.modes.prompt?.field.text == "propose S1 put S2 n3")
        press("\n", on: &model)
        while model.state.isSearching { model.advanceSearch() }
        #expect(model.history.journal.map { "\($0.input)" } == ["propose n1 put S2 n3"])
    }

    @Test("playback waits while a caption is typed, and then goes on")
    func typingHoldsClock() {
        var model: Model = modelAfter(keys: "p\n ")
        let start: VirtualTime = model.world.now
        for text in [":", "say Now"] {
            press(text, on: &model)
            for _ in 0..<40 { model.elapse(microseconds: 100_000) }
        }
        #expect(model.world.now == start)
        press("\n", on: &model)
        for _ in 0..<40 { model.elapse(microseconds: 100_000) }
        #expect(model.world.now > start)
    }
}

import Narrators
import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import Controls
@testable import LinearUI
@testable import Panes
@testable import SideViews
@testable import UIState
@testable import Visualizer

@Suite("Explanations separate what is true from what a node knows")
struct NodeKnowledgeTests {
    private static let led = "cluster nodes=3 latency=5ms disk=0\ncampaign n1\nrun 30ms\n"
    /// n1 has committed x=1 and crashed before telling anyone, and n2 has just been elected.
    private static let unaware =
        "propose n1 put x 1\nrun 6ms\ncut n1 -> n2\ncut n1 -> n3\nrun 6ms\ncrash n1\n"
        + "campaign n2\nrun 12ms\n"
    private static let stale = led + "isolate n1\ncampaign n2\nrun 200ms\npropose n1 put x 1\n"

    private func headline(_ model: Model) -> String {
        let headline = HeadlineFormatter(model.l10n).headline(
            of: model.world, model.history.events)
        return "\(headline.text) / \(headline.more)"
    }

    private func answer(_ question: String, _ model: Model) -> String {
        var app = LinearApp(model: model)
        return app.answer(question).joined(separator: "\n")
    }

    @Test("an entry that is committed is not called uncommitted by a leader that does not know")
    func committed() {
        var model = modelAfter(Self.led + Self.unaware + "propose n2 put y 2")
        #expect(
            headline(model) == "Entries 3 and 4 are not committed yet / "
                + "the earlier entry 2 is committed, but n2 does not know even that")
        model.perform("run until n2.commit == 4")
        #expect(!headline(model).contains("entries 2"))
        let quiet = modelAfter(
            Self.led.replacing("disk=0", with: "disk=0 noop=off") + Self.unaware + "run 300ms")
        #expect(
            answer("why not", quiet).contains("1 from term 1 is committed, but n2 does not know"))
        #expect(!answer("nodes", quiet).contains(". .\n"))
    }

    @Test("a stale leader's command can never be committed")
    func staleCommand() {
        let model = modelAfter(Self.stale + "run 100ms")
        #expect(
            headline(model).hasPrefix(
                "The write x=1 is never going to be committed / n1 is a stale"))
        #expect(
            answer("why not", model).contains(
                "can never be committed, because entry 2 from term 2 is already committed"))
        #expect(answer("request", model).contains("2 from term 1 never will be"))
    }

    @Test("a leader's matchIndex and nextIndex are shown under those names")
    func progress() {
        let model = modelAfter(Self.led + "isolate n3\ncampaign n2\nrun 30ms")
        #expect(answer("node n3", model).contains("n2 has nextIndex[n3] 2, matchIndex[n3] 0"))
        let chosen = Fact.snapshot(
            .snapshotChosen(peer: NodeID(2), snapshot: .zero, next: 4, truncated: 6))
        #expect(
            FactNarrator(model.l10n, node: NodeID(1)).sentence(chosen).contains(
                "because it has already compacted entry 4"))
    }

    @Test("an isolated follower times out because of the partition, not because of a race")
    func isolated() {
        let why = answer("why", modelAfter(Self.led + "isolate n3\nrun until n3.role == candidate"))
        #expect(why.contains("from n1 to n3 is lost: the link is cut"))
        #expect(!why.contains("shortest") && !why.contains("first"))
    }

    @Test("timers that started at different times are compared by when they expire")
    func expiry() {
        let session = Self.led + "cut n1 -> n2\nrun 50ms\ncrash n1\nrun until n2.term == 2"
        let why = answer("why", modelAfter(session))
        #expect(
            why.contains("n2's expired first: n2 at 0.")
                && !why.contains("shortest"))
    }

    @Test("a rejection stays in the headline until the log is repaired")
    func repaired() {
        var model = modelAfter(Self.led + "isolate n3\npropose n1 put x 1\nrun 30ms\nheal")
        var seen: [String] = []
        for _ in 0..<30 {
            model.runner.history?.stepForward()
            if headline(model) != seen.last { seen.append(headline(model)) }
        }
        let rejection = seen.firstIndex { $0.hasPrefix("n3 rejects AppendEntries") }
        #expect(
            rejection != nil && seen.last?.hasPrefix("n1 leads, and all logs match") == true)
        #expect(!seen[(rejection ?? 0)...].contains { $0.hasPrefix("All cut links") })
    }

    @Test("a restart stays in the headline only during the term in which the node restarted")
    func restarted() {
        var model = modelAfter(Self.led + "crash n3\ncampaign n2\nrun 200ms\nrestart n3")
        #expect(headline(model).hasPrefix("n3 is back, in term 1"))
        model.perform("run until n3.term == 2")
        #expect(!headline(model).contains("term 1"))
    }

    @Test("a crash names the entries, the term and the vote that it loses, and nothing else")
    func crashes() {
        let slow = Self.led.replacing("disk=0", with: "disk=2ms")
        let harmless = modelAfter(
            slow + "propose n1 put x 1\nrun until n1.commit == 2\nrun 1ms\ncrash n1 keep=0")
        #expect(!harmless.history.events.contains { $0.kind == .order(.crashed(lostWrites: 0)) })
        #expect(headline(harmless) == "n1 crashes / it keeps what is on its disk")
        #expect(!answer("why", harmless).contains("loses"))
        let candidate = modelAfter(slow + "campaign n2\ncrash n2 keep=0")
        #expect(headline(candidate).contains("it loses term 2 and its vote for n2, which were"))
        #expect(answer("why", candidate).contains("loses term 2 and its vote for n2"))
    }

    @Test("why cites no rule and no effect of another message of the same round")
    func foreignRule() throws {
        let script = """
            raftarium 1
            cluster nodes=5 seed=7393699452849804004 latency=5ms..80ms loss=5% corrupt=2% \
            disk=1ms..60ms noop=off entries=0 inflight=2 gc-limit=8 gc-tick=20ms engine=8
            @0 workload clients=5 keys=3 puts=60% rate=10/s shared=on
            @237 isolate n2
            @237 propose n5 put b 1
            @237 propose n5 put c 2
            @237 propose n5 put d 3
            @237 propose n5 delete e
            @269 propose n5 put f 5
            @269 heal
            @396 expect no violation
            """
        var model = Model(
            walkthrough: try Walkthrough(script: script),
            size: Size(width: 120, height: 40))
        model.state.travel(to: Place(branch: model.history.current, moves: model.history.tipMoves))
        let row = try #require(
            model.state.story.rows.lastIndex { row in
                model.state.headline(of: row).contains("n1 answers request 32 with \"not leader")
            })
        let events = model.state.story.rows[row].events.map { model.history.events[$0] }
        try #require(events.contains { $0.kind.isFact }, "the round has handled an AppendEntries")
        model.select(row: row)
        let reading = WhyViewModel(row, in: model.state)
        #expect(reading.rules == [] && reading.effects == [] && reading.steps == [])
    }

    @Test("why not names a later term, and a read that waits")
    func blockers() {
        let later = modelAfter(
            Self.led + "crash n3\nisolate n2\ncampaign n2\nrun 10ms\npropose n1 put x 1\nheal")
        #expect(answer("why not", later).contains("n2 is already in term 2"))
        let read = answer("why not", modelAfter(Self.led + "isolate n1\nread n1 x\nrun 50ms"))
        #expect(
            read.contains("A read is waiting at n1") && read.contains("n2 is partitioned from n1"))
    }

    @Test("a joint configuration that outlasts a failed transfer says what it waits for")
    func joint() {
        var model = modelAfter(
            Self.led + "crash n2\nchange n1 r2 transition=implicit\ntransfer n1 n2\nrun 400ms")
        #expect(model.world.configuration.isJoint)
        #expect(headline(model).contains("joint consensus / n1 must apply one more entry"))
        #expect(answer("why not", model).contains("propose a command"))
        for line in ["propose n1 put x 1", "run 100ms"] { model.setUp(line) }
        #expect(!model.world.configuration.isJoint)
    }

    @Test("why explains the timer reset of a follower that denies its vote")
    func deniedVote() {
        let model = modelAfter(
            Self.led
                + "isolate n2\npropose n1 put x 1\nrun 30ms\ncrash n1\nheal\ncampaign n2\nrun 6ms")
        #expect(answer("why", model).contains("resets the election timer here; Figure 2 does not"))
        let reset = Fact.election(.timerReset(reason: .roleChange, ticks: 9))
        #expect(
            FactNarrator(model.l10n, node: NodeID(3)).sentence(reset).contains(
                "adopted a higher term"))
    }

    @Test("the end of a snapshot transfer is reported for the sender")
    func transferDone() {
        let done = Event.Kind.transfer(.transferDone(transfer: 1, to: NodeID(5)))
        #expect(
            EventNarrator(Localizer()).sentence(done, at: NodeID(4)).hasPrefix("n4 learns that n5"))
    }

    @Test("a partition is one row, and separate cuts are all counted")
    func links() {
        func rows(_ session: String) -> [String] {
            let model = modelAfter(Self.led + session)
            return model.state.story.rows.map { model.state.headline(of: $0) }.filter {
                $0.contains("link")
            }
        }
        #expect(rows("isolate n1\npartition n1 n2 | n3") == [])
        #expect(rows("cut n1 n2\ncut n1 -> n3") == ["3 links are cut"])
        let busy = rows("propose n1 put x 1\ncut n1 n2").filter { !$0.contains("lost") }
        #expect(busy == ["the link from n1 to n2 is cut", "the link from n2 to n1 is cut"])
    }

    @Test("a request passes every stage even if the disks take no time")
    func stages() throws {
        let model = modelAfter(Self.led + "propose n1 put x 1\nrun 50ms")
        let record = try #require(model.world.requests.newest)
        let reading = RequestViewModel(record, in: model.world, model.l10n)
        #expect(
            RequestChart(reading.record, in: model.world, model.l10n).chart.stages.allSatisfy {
                $0.progress == .passed
            })
        #expect(record.holders.count == 3)
    }
}

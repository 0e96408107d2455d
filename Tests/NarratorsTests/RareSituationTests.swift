import RaftSim
import TestSupport
import Testing

@testable import Narrators
@testable import Visualizer

/// Situations that random runs rarely reach, and texts that `ClaimTests` does not read.
@Suite("Explanations in rare situations")
struct RareSituationTests {
    private let l10n = Localizer()

    private func model(_ options: String, _ lines: String) throws -> Model {
        let text = "raftarium 1;cluster seed=1 election=1000 latency=5ms \(options);\(lines)"
        return Model(walkthrough: try Walkthrough(script: text.replacing(";", with: "\n")))
    }

    private func whyNoLeader(_ model: Model) -> String {
        ElectionExplainer(l10n).whyNoLeader(in: model.world).lines
            .joined(separator: "\n")
    }

    @Test(
        "the rejection of an earlier request is not told as a denied vote",
        arguments: ["paper", "tinykv"])
    func staleRejection(rules: String) throws {
        let lines =
            "campaign n1;hold m1;drop m2;campaign n1;drop m4;deliver m3;hold m5;release m1;run 20ms"
        let model = try model("nodes=3 disk=0 rules=\(rules)", lines)
        #expect(model.world.nodes[0].peer.raft.refusals == [NodeID(2)])
        #expect(model.world.possibleWinners == [NodeID(1)])
        let headline = HeadlineFormatter(l10n).headline(
            HeadlineClaim(
                of: model.world, try SimulatorAccess(to: model.world), model.history.events))
        #expect(!headline.more.contains("voted no") && !whyNoLeader(model).contains("denied"))
        let why = WhyViewModel(try #require(model.story.lastRow(at: .messages)), in: model)
        #expect(why.sentence.contains("for a term before"))
        #expect(why.steps.contains { $0.outcome.contains("as a denial") } == (rules == "tinykv"))
    }

    @Test("nor is the rejection of an earlier pre-vote")
    func stalePreVote() throws {
        // n1 gets two rejections of its first request. The first takes it to n2's term.
        let lines =
            "campaign n2;drop m2;deliver m1;deliver m3;drop m4;drop m5;campaign n1;drop m7;"
            + "duplicate m6;deliver m6;deliver m8;deliver m9;campaign n1;hold m11;hold m12;"
            + "deliver m10"
        let model = try model("nodes=3 disk=0 prevote=on", lines)
        let raft = model.world.nodes[0].peer.raft
        #expect(raft.role == .preCandidate && raft.refusals == [NodeID(2)])
        #expect(whyNoLeader(model).contains("n2 rejected an earlier request"))
    }

    @Test("a lost vote request under the paper's rules points to resend=on")
    func lostRequest() throws {
        let model = try model("nodes=3 disk=0 rules=paper", "campaign n1;drop m1;drop m2;run 1s")
        #expect(whyNoLeader(model).contains("resend=on"))
    }

    @Test("a full disk is named for every entry that it holds up", arguments: [2, 3])
    func fullDisk(index: LogIndex) throws {
        let lines =
            "campaign n1;run 100ms;disk n2 full;crash n3;propose n1 put x 1;propose n1 put x 2;"
            + "run 30ms"
        let page = CommitExplainer(l10n).whyNotCommitted(
            index, in: try model("nodes=3 disk=1ms", lines).world)
        #expect(page.lines.contains { $0.contains("n2") && $0.contains("disk is full") })
    }

    @Test("each page of a chain is about one message, although a step handles several")
    func severalMessages() throws {
        let puts = (0...2).map { "propose n1 put x \($0);run 8ms;" }.joined()
        let lines = "campaign n1;run 100ms;crash n3;disk n2 latency=10ms;\(puts)beat n1;"
        var model = try model("nodes=3 disk=1ms", lines + "run until n1.commit == 4")
        model.selection.focus = .why
        model.followCause()
        let why = WhyViewModel(try #require(model.explainedRowNumber), in: model)
        #expect(why.sentence.hasSuffix("appends through entry 4 from term 1"))
        let number = try #require(why.causeSentence.firstMatch(of: /m(\d+)/).flatMap { Int($0.1) })
        let message = try MessageHistory(of: number, in: model.history).flight?.message
        #expect(message?.entries.map(\.index) == [4])
        #expect(!why.steps.contains { $0.outcome.contains("through index 4") })
    }

    @Test("a leader's message has no timeout as its effect, and a no-op is not a MsgPropose")
    func noFalseLinks() throws {
        let lines = "campaign n1;run 200ms;crash n1;run until leader within 60s"
        var model = try model("nodes=3 disk=1ms rules=tinykv", lines)
        var pages: [WhyViewModel] = []
        for row in model.story.rows.indices where model.story.rows[row].time.microseconds < 200_000
        {
            model.select(row: row)
            model.selection.focus = .why
            model.followCause()
            pages.append(WhyViewModel(try #require(model.explainedRowNumber), in: model))
        }
        #expect(pages.contains { $0.sentence == "n1 appends entry 6 from term 6" })
        let beats = pages.filter { $0.sentence.contains("MsgHeartbeat") }
        #expect(!beats.isEmpty && !beats.flatMap(\.effects).contains { $0.contains("times out") })
    }

    @Test("a request that another has overtaken passes through every stage in order")
    func overtaken() throws {
        let lines =
            "campaign n1;run 100ms;client c1 put x 1;run 1ms;propose n1 put y 2;"
            + "run until answered == 2"
        let world = try model("nodes=3 disk=1ms", lines).world
        let records = world.requests.records
        #expect(records.map(\.position?.index) == [3, 2])
        for record in records {
            let view = RequestViewModel(record, in: world, l10n)
            let times = RequestStage.allCases.compactMap(view.time)
            #expect(times.count == RequestStage.allCases.count && times == times.sorted())
            #expect(view.holders.count == 3)
        }
    }

    @Test("the inspector says whether a chunk resets the timer", arguments: ["paper", "default"])
    func chunk(rules: String) throws {
        let puts = String(repeating: "propose n1 put x 123456789;", count: 6)
        let lines = "campaign n1;run 50ms;crash n3;\(puts)run 300ms;restart n3;"
        let model = try model(
            "nodes=3 gc-limit=2 chunk=8B rules=\(rules)", lines + "run until sent MsgSnap")
        let first = try #require(model.world.network.flights.first { $0.message.kind == .snapshot })
        let history = try MessageHistory(of: first.number, in: model.history)
        let texts = MessageInspection(history, l10n).rows.map(\.text)
        #expect(texts.contains { $0.contains("chunks do not reset") } == (rules == "default"))
    }

    @Test("under the paper's rules, no bug's introduction describes etcd's heartbeats or state")
    func introductions() {
        for bug in Bug.allCases where Options(rules: .paper).allows(bug) {
            let text = BugNarrator(l10n).opening(with: [bug], under: .paper).joined()
            let phrases = ["checking its log", "separate heartbeat", "Unlike in the paper"]
            #expect(!phrases.contains(where: text.contains), "\(bug)")
        }
    }
}

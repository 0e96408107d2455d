import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import Controls
@testable import Debugger
@testable import Narrators
@testable import NodeTable
@testable import Panes
@testable import SideViews
@testable import UIState
@testable import Visualizer

@Suite("The pages of a chain of causes")
struct WhyPageTests {
    private let l10n = Localizer()

    @Test("a violation caused by a script is attributed to the script, not the user")
    func failedText() {
        var model = modelAfter(
            "cluster nodes=4 voters=n1..n3 seed=2\nbreak second-change\nrun until leader\n"
                + "run 100ms\nchange leader v4\nchange leader r1")
        #expect(WhyView(state: model.state).paragraphs.contains { $0.text == "You did this." })
        model.lessonState.scriptExtent = ScriptExtent(of: model.history)
        let texts = WhyView(state: model.state).paragraphs.map(\.text)
        #expect(texts.contains("The script did this."))
        #expect(!texts.contains("You did this."))
    }

    @Test("a rejection is ignored for a reason that is true")
    func ignoredRejection() {
        let explainer = DecisionExplainer(
            Localizer(), node: NodeID(1),
            quorum: Quorum(of: Configuration(voters: NodeSet(first: 3))))
        let fact = LeaderFact.rejectionIgnored(
            peer: NodeID(2), rejected: 0, match: 0, next: 1, state: .probe)
        #expect(explainer.step(.leader(fact)).operands == "nextIndex is 1 already")
    }

    @Test("a comparison is reported with its actual result")
    func operands() {
        let l10n = Localizer()
        let two = NodeID(2)
        func vote(_ theirs: Position, _ ours: Position) -> String {
            let fact = Fact.election(
                .voteGranted(
                    theirs: theirs, ours: ours, term: 4, candidate: NodeID(1), isPreVote: false))
            let step = DecisionExplainer(
                l10n, node: two, quorum: Quorum(of: Configuration(voters: NodeSet(first: 3)))
            ).step(fact)
            return "\(step.operands): \(step.outcome)"
        }
        let (old, new) = (Position(index: 9, term: 2), Position(index: 3, term: 3))
        #expect(vote(new, old).hasPrefix("last term 3 > 2: n1's log is more up-to-date"))
        #expect(vote(new, new).hasPrefix("same last index 3 and last term 3: n1's log is as"))
        #expect(vote(old, new).contains("but n2 votes for n1 anyway"))
        func learned(_ kind: MessageKind, to: LogIndex) -> String {
            DecisionExplainer(
                l10n, node: two, quorum: Quorum(of: Configuration(voters: NodeSet(first: 3)))
            ).step(
                .follower(
                    .commitLearned(
                        from: 1, to: to, leaderCommit: 4, lastNew: 2, leader: NodeID(1), by: kind))
            ).operands
        }
        #expect(learned(.append, to: 2) == "min(leaderCommit 4, last new entry 2) > commitIndex 1")
        #expect(learned(.append, to: 4) == "commitIndex 4 > last new entry 2")
        #expect(learned(.heartbeat, to: 2) == "leaderCommit 2 > 1")
    }

    @Test("each page of a chain is about one message, although a step handles several")
    func severalMessages() throws {
        let puts = (0...2).map { "propose n1 put x \($0);run 8ms;" }.joined()
        let lines = "campaign n1;run 100ms;crash n3;disk n2 latency=10ms;\(puts)beat n1;"
        var model = try calmModel("nodes=3 disk=1ms", lines + "run until n1.commit == 4")
        model.selection.focus = .why
        model.followCause()
        let why = WhyViewModel(try #require(model.state.explainedRowNumber), in: model.state)
        #expect(why.sentence.hasSuffix("appends through entry 4 from term 1"))
        let number = try #require(why.causeSentence.firstMatch(of: /m(\d+)/).flatMap { Int($0.1) })
        let message = try MessageHistory(of: number, in: model.history).flight?.message
        #expect(message?.entries.map(\.index) == [4])
        #expect(!why.steps.contains { $0.outcome.contains("through index 4") })
    }

    @Test("a leader's message has no timeout as its effect, and a no-op is not a MsgPropose")
    func noFalseLinks() throws {
        let lines = "campaign n1;run 200ms;crash n1;run until leader within 60s"
        var model = try calmModel("nodes=3 disk=1ms rules=tinykv", lines)
        var pages: [WhyViewModel] = []
        for row in model.state.story.rows.indices
        where model.state.story.rows[row].time.microseconds < 200_000 {
            model.select(row: row)
            model.selection.focus = .why
            model.followCause()
            pages.append(
                WhyViewModel(try #require(model.state.explainedRowNumber), in: model.state))
        }
        #expect(pages.contains { $0.sentence == "n1 appends entry 6 from term 6" })
        let beats = pages.filter { $0.sentence.contains("MsgHeartbeat") }
        #expect(!beats.isEmpty && !beats.flatMap(\.effects).contains { $0.contains("times out") })
    }

    @Test("under the paper's rules, no bug's introduction describes etcd's heartbeats or state")
    func introductions() {
        for bug in Bug.allCases where Options(rules: .paper).allows(bug) {
            let text = BugNarrator(l10n).opening(with: [bug], under: .paper).joined()
            let phrases = ["checking its log", "separate heartbeat", "Unlike in the paper"]
            #expect(!phrases.contains(where: text.contains), "\(bug)")
        }
    }

    @Test("a short Why pane keeps the comparison that decided", arguments: 2...6)
    func whyByKey(rows: Int) throws {
        let model = modelWithLeader(
            "isolate n2\npropose n1 put x 1\nrun 50ms\ncrash n1\nheal\n"
                + "campaign n2\nrun until n3.term == 2"
        )
        let view = WhyView(state: model.state)
        let logs = try #require(view.viewModel?.steps.last { !$0.operands.isEmpty })
        var buffer = ScreenBuffer(size: Size(width: 80, height: rows))
        view.render(in: buffer.bounds, on: &buffer)
        #expect(logs.operands.contains("<") && buffer.text.contains(logs.operands))
    }

    @Test("the title of W names the term if another entry is committed at that index")
    func rivalEntry() {
        var model = modelWithLeader("isolate n1\npropose n1 put x 1\nrun 600ms")
        press("1W", on: &model)
        #expect(screen(of: model).text.contains("Why entry 2 from term 1 is not committed"))
    }

    @Test("W is about the election if the leader is frozen")
    func frozenLeader() {
        var model = modelWithLeader("freeze n1\ncampaign n2")
        press("W", on: &model)
        #expect(screen(of: model).text.contains("What n2 needs"))
    }
}

import Exports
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

@Suite("Simulated, attached and logged clusters")
struct EverySourceTests {
    typealias Source = KnownCluster.Source

    /// Every form of condition, each once where it holds and once where it does not.
    static let conditions: [String] =
        ConditionRow.table.map(\.example)
        + NumberField.allCases.flatMap { ["n2.\($0.rawValue) == 1", "n2.\($0.rawValue) == 0"] }
        + [
            "leader", "no leader", "leader == n1", "leaders == 2", "voters == 3", "committed 1",
            "applied 1 on n1 n2", "no value x", "value x == 1 on n1", "no violation",
            "sent MsgVote", "n1.role == leader", "n3.role == down", "n2.vote == n1",
            "n2.lead == n1", "n3.alive == yes", "leader.commit == 1", "not n2.commit == 0",
            "n1.term == n2.term", "n1.commit > n3.commit", "n1.vote != n2.vote",
            "n1.role == n2.role", "sent MsgVote from n1 to n2", "sent MsgVote from n2",
            "leader or no value x", "no leader and no value x",
        ]

    /// The first word or the field of the conditions that each source must refuse. No other may be.
    private func isRefused(_ condition: String, by source: Source) -> Bool {
        var words = [
            "waiting", "answered", "transfers", "reads", "value", ".lead ", ".deleted", ".snapshot",
        ]
        switch source {
        case .simulated: return false
        case .attached: break
        case .attachedWithoutLogs: words += ["log n1", "agree", ".first", ".last", ".truncated"]
        case .log: words += ["quiet", "cuts", "voters", "outgoing", "learners", "sent MsgSnap"]
        case .sparseLog:
            words += ["quiet", "cuts", "voters", "outgoing", "learners", "sent", "log n1", "agree"]
            words += [".first", ".last", ".truncated", ".vote", "commit", "applied"]
        }
        // The known half decides these.
        return !condition.contains("leader or") && !condition.contains("leader and")
            && words.contains { condition.contains($0) }
    }

    @Test(
        "a condition has the true answer, or is refused with a reason", arguments: Source.allCases)
    func conditions(source: Source) throws {
        let cluster = try KnownCluster(source)
        var model = try KnownCluster.model(of: cluster.text)
        for text in Self.conditions {
            let condition = try SessionParser.condition(in: text[...])
            let truth = cluster.truth.holds(condition, since: SentCounts())
            let answer = model.world.answer(condition, since: ConditionBaseline())
            #expect(answer == (isRefused(text, by: source) ? nil : truth), "\(text)")
            model.state.clearNotice()
            model.perform("expect \(text)")
            let notice = model.input.notice
            #expect((notice?.isError == true) == (answer != true), "\(text)")
            #expect(
                (notice?.text.contains("cannot be decided") == true) == (answer == nil), "\(text)")
        }
    }

    @Test(
        "attached logs with the same terms differ if their commands do", arguments: ["x=1", "x=2"])
    func commands(second: String) throws {
        func step(_ node: Int, _ command: String) -> String {
            let state = "STAT S\(node) role=F term=1 applied=0 log=1:1..1"
            return #"observe \#(node + 1) "1 ENTRY 1 1 \#(command)\n\#(state)""#
        }
        let lines = [
            "raftarium 1", "cluster nodes=2 pace=observed names=n1,n2",
            #"observe 1 "0 ATTACH lab""#,
            step(1, "x=1"),
            step(2, second),
        ]
        let world = try KnownCluster.model(of: lines.joined(separator: "\n")).world
        for text in ["log n1 == log n2", "agree"] {
            let condition = try SessionParser.condition(in: text[...])
            #expect(world.answer(condition, since: ConditionBaseline()) == (second == "x=1"))
        }
    }

    @Test(
        "nothing waits for what is never known", arguments: [Source.attached, .log, .sparseLog],
        ["run until", "stop when", "back until", "goal"])
    func waiting(source: Source, command: String) throws {
        var model = try KnownCluster.model(of: try KnownCluster(source).text)
        model.acceptCommand("\(command) no value x")
        #expect(model.input.notice?.text.contains("known only for a simulated cluster") == true)
        #expect(model.runner.stopCondition == nil)
    }

    @Test("a node's state is the true one, or unknown", arguments: Source.allCases)
    func states(source: Source) throws {
        let cluster = try KnownCluster(source)
        let world = try KnownCluster.model(of: cluster.text).world
        for (state, truth) in zip(world.states, cluster.truth.states).prefix(2) {
            let hasLogs = ![.attachedWithoutLogs, .sparseLog].contains(source)
            #expect(state.role == truth.role && state.term == truth.term)
            #expect(state.last == (hasLogs ? truth.last : nil))
            #expect(state.commit == (source == .sparseLog ? nil : truth.commit))
            #expect(state.vote == (source == .sparseLog ? nil : truth.vote))
            #expect(state.stable == (source == .simulated ? truth.stable : nil))
        }
    }

    /// Every query, pane, page and export, at the end and in the middle of a recording.
    private func outputs(of text: String) throws -> [String: String] {
        var outputs: [String: String] = [:]
        var model = try KnownCluster.model(of: text)
        let questions = ["leader", "vote n2", "commit 1", "commit 2", "n2", "n3", "m1"]
        let queries =
            LinearQuery.table.map(\.name).filter {
                !["play", "lessons", "help"].contains($0)
            }
            + questions.map { "why \($0)" } + ["why", "entry 1", "inspect m1", "inspect n1"]
        for step in [model.history.stepCount, model.history.stepCount / 4] {
            model.acceptCommand("goto \(step)")
            for query in queries {
                var app = LinearApp(model: model)
                outputs["\(step) \(query)"] = app.answer(query).joined(separator: "\n")
            }
            for side in SideView.allCases {
                var shown = model
                (shown.selection.side, shown.selection.focus) = (side, .messages)
                outputs["\(step) pane \(side)"] = shown.screenText
            }
            for keys in ["", "w", "W", "2W", "I", "1", "a", ":layout 200x60\n", ":layout hall\n"] {
                var shown = model
                for key in keys { shown.handle(key == "\n" ? .enter : .character(key)) }
                outputs["\(step) keys \(keys)"] = shown.screenText
            }
            outputs["\(step) json"] = WorldReport.line(
                command: "", error: nil, world: model.world, hasDisks: true)
        }
        let script = try ExportSource(try open(text))
        outputs["transcript"] = Transcript.text(script, span: script.whole)
        outputs["ladder"] = LadderSVG(theme: .plain, detail: .messages).svg(
            script, span: script.whole)
        outputs["frame"] =
            ScreenAnimation.lastFrame(script, span: script.whole, settings: .init()).text
        outputs["page"] = HTMLPage.html(
            script, span: script.whole, name: "", dark: .plain, light: .plain)
        return outputs
    }

    @Test(
        "no query, pane or export reads a blank peer", .slow,
        arguments: [Source.attached, .log, .sparseLog])
    func blankPeers(source: Source) throws {
        let cluster = try KnownCluster(source)
        let (plain, other) = (
            try outputs(of: cluster.text(startingAt: "0/0")),
            try outputs(of: cluster.text(startingAt: "70/77"))
        )
        let different = plain.keys.filter { plain[$0] != other[$0] }.sorted()
        #expect(different == [], "\(different.first.flatMap { other[$0] } ?? "")")
    }

    @Test(
        "queries and exports tell the truth, or say what is unknown", .slow,
        arguments: Source.allCases)
    func answers(source: Source) throws {
        let text = try KnownCluster(source).text
        let (all, end) = (try outputs(of: text), try KnownCluster.model(of: text).history.stepCount)
        let name = [.log, .sparseLog].contains(source) ? "S1" : "n1"
        func output(_ key: String) -> String { all["\(end) \(key)"] ?? "" }
        #expect(output("say").contains("\(name) leads term 1"))
        #expect(output("say").contains("commitIndex 1") == (source != .sparseLog))
        #expect(output("keys ").contains("LEADER") && output("keys ").contains("crashed"))
        #expect(
            output("keys W").lowercased().contains("nothing is missing")
                == ![.sparseLog, .attachedWithoutLogs].contains(source))
        #expect(output("disk").contains("only for Raftarium") == (source != .simulated))
        #expect(output("json").contains(#""commit":null"#) == (source == .sparseLog))
        let commit = source == .sparseLog ? "not logged" : "1"
        #expect(all["transcript"]?.contains("commit \(commit); applied \(commit)") == true)
    }
}

import Foundation
import RaftSim
import Narrators
import TerminalUI
import TestSupport
import Testing
import Visualizer

@testable import Exports

@Suite("The export's path through a script")
struct ExportSourceTests {
    static func walk(_ lines: String) throws -> Walkthrough {
        try Walkthrough(script: "raftarium 1\n" + lines)
    }

    static func script(_ lines: String) throws -> ExportSource { try ExportSource(walk(lines)) }

    static let lesson = """
        title "One <leader>"
        cluster nodes=3 seed=30
        say "Nobody leads yet."
        wait 4s
        mark "election"
        run until leader
        say "Somebody leads."
        propose leader put x 1
        run 40ms
        ask "Is x committed?" answer yes
        mark "end"
        """

    @Test("a transcript marks the fields that a log omits")
    func unknown() throws {
        let script = try Self.script(
            """
            cluster nodes=2 pace=observed names=S0,S1
            observe 1 "300 STAT S0 role=L term=1 commit=7"
            step 1
            """)
        let text = Transcript.text(script, span: script.whole)
        #expect(
            text.hasSuffix(
                """
                node: S0: role leader; term 1; vote not logged; leader not logged; commit 7; \
                applied not logged; log not logged
                node: S1: role not logged; term not logged; vote not logged; leader not logged; \
                commit not logged; applied not logged; log not logged

                """))
    }

    static let futures = """
        cluster nodes=3 seed=30
        run until leader
        mark "a leader"
        propose leader put x 1
        run 30ms
        say "committed"
        branch "crash" from "main" at 30
        crash leader
        run 50ms
        mark "crashed"
        run 10ms
        switch "main"
        run 10ms
        say "back"
        run 10ms
        """

    /// The stops other than moves, each with its step.
    private func stops(_ script: ExportSource, _ span: ExportSource.Span? = nil) -> [String] {
        var playhead = Playhead(script, span ?? script.whole)
        var stops: [String] = []
        while let stop = playhead.next() {
            let (step, branch) = (playhead.history.stepCount, playhead.history.branch.name)
            switch stop {
            case .item(let item): stops.append("\(step) \(item.narration)")
            case .input(let input): stops.append("\(step) \(input.line)")
            case .jump: stops.append("\(step) on \(branch)")
            case .page, .switchBranch, .move, .skip: break
            }
        }
        stops.append("\(playhead.history.branch.name) \(playhead.history.stepCount)")
        return stops
    }

    @Test("narration is in order, with inputs where they ran")
    func order() throws {
        let script = try ExportSourceTests.script(ExportSourceTests.lesson)
        let told = stops(script).map { $0.drop { $0 != " " }.dropFirst() }
        #expect(
            told.dropLast() == [
                "title \"One <leader>\"", "say \"Nobody leads yet.\"", "wait 4s",
                "mark \"election\"", "say \"Somebody leads.\"", "propose n3 put x 1",
                "ask \"Is x committed?\" answer yes", "mark \"end\"",
            ])
    }

    @Test("the path rewinds to another branch, shows all of it, and returns")
    func branches() throws {
        let script = try ExportSourceTests.script(ExportSourceTests.futures)
        let walk = try ExportSourceTests.walk(ExportSourceTests.futures)
        let found = stops(script)
        let tip = try #require(walk.runner.history?.branch(named: "main")?.tip.steps)
        #expect(
            found.map { $0.drop { $0.isNumber }.trimmingCharacters(in: .whitespaces) } == [
                "mark \"a leader\"", "propose n3 put x 1", "say \"committed\"", "on crash",
                "crash n3",
                "mark \"crashed\"",
                "on main", "say \"back\"", "main \(tip)",
            ])
        #expect(found[3] == "30 on crash")
    }

    @Test("a single branch is shown from the start, with the narration that leads to it")
    func oneBranch() throws {
        let walk = try ExportSourceTests.walk(ExportSourceTests.futures)
        let found = stops(try ExportSource(walk, branch: "crash"))
        try #require(found.count == 5)
        #expect(found[3].hasSuffix("mark \"crashed\""))
        #expect(found[4].hasPrefix("crash "))
        #expect(throws: ExportError.self) { try ExportSource(walk, branch: "crsh") }
    }

    @Test("a span runs from mark to mark, or from step to step")
    func parts() throws {
        let script = try ExportSourceTests.script(ExportSourceTests.lesson)
        let part = try script.span(from: "election", to: "end")
        let found = stops(script, part)
        #expect(found.first?.hasSuffix("mark \"election\"") == true)
        #expect(found.dropLast().last?.hasSuffix("mark \"end\"") == true)
        let steps = stops(script, try script.span(from: "@5", to: "@9"))
        #expect(steps == ["main 9"])
        let error = try #require(throws: ExportError.self) {
            try script.span(from: "elektion", to: nil)
        }
        #expect(
            ExportErrorFormatter(Localizer()).message(error).hasSuffix("did you mean \"election\"?")
        )
        #expect(throws: ExportError.self) { try script.span(from: "end", to: "election") }
        #expect(throws: ExportError.self) { try script.span(from: "@99999", to: nil) }
    }
}

import RaftSim
import TerminalUI
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("Navigating with why questions")
struct WhyNavigationTests {
    private func ask(_ text: String, _ model: inout Model) {
        for key in ":\(text)" { model.handle(.character(key)) }
        model.handle(.enter)
    }

    /// The selected row's sentence.
    private func selected(_ model: Model) -> String {
        model.state.selectedRow.map { model.state.headline(of: model.state.story.rows[$0]) } ?? ""
    }

    private func page(_ model: Model) -> String {
        guard let page = model.modes.page else { return "" }
        return ([page.title] + page.lines).joined(separator: "\n")
    }

    @Test("each question jumps to the event that answers it, and u returns")
    func answers() {
        let start = modelAfter(ScreenFixture.repair)
        let leader = start.world.leader.map(\.description) ?? ""
        for (question, answer) in [
            ("why vote n4", "n4 votes for \(leader)"), ("why leader", "\(leader) wins a majority"),
            ("why commit 2", "n3 commits entry 2"), ("why stepped down", "n3 crashes"),
            ("why n3", "n3 crashes"), ("why n2", "n2"),
        ] {
            var model = start
            ask(question, &model)
            #expect(selected(model).contains(answer), "\(question)")
            #expect(model.history.moves < start.history.moves && model.modes.overlay == nil)
            #expect(model.selection.focus == .why)
            model.handle(.character("u"))
            #expect(model.history.place == start.history.place, "\(question)")
        }
    }

    @Test("why vote with a step finds an earlier vote")
    func earlierVote() {
        var model = modelAfter(ScreenFixture.repair)
        ask("why vote n4", &model)
        let last = model.history.stepCount
        ask("why vote n4 \(last - 1)", &model)
        #expect(model.history.stepCount < last && selected(model).hasPrefix("n4 "))
    }

    @Test("a message leads to the event that caused it, and a lost message to its loss")
    func messages() {
        var model = modelAfter("run until leader\nrun 30ms")
        ask("why m1", &model)
        #expect(selected(model).contains("becomes a candidate"))
        var repair = modelAfter(ScreenFixture.repair)
        let lost = repair.history.events.compactMap { event -> Int? in
            if case .network(.lost(let number, _, _, _, _)) = event.kind { return number }
            return nil
        }
        ask("why m\(lost[0])", &repair)
        let row = repair.state.selectedRow.map { repair.state.story.rows[$0].events } ?? 0..<0
        #expect(
            repair.history.events[row].contains { event in
                if case .network(.lost(lost[0], _, _, _, _)) = event.kind { return true }
                return false
            })
        ask("why m9999", &repair)
        #expect(
            repair.input.notice?.isError == true
                && repair.input.notice?.text.contains("m9999") == true)
    }

    @Test("why stepped down finds the step-down of a leader that saw a higher term")
    func steppedDown() {
        var model = modelAfter(ScreenFixture.overwritten + "\nrun 200ms")
        ask("why stepped down n1", &model)
        #expect(selected(model).hasPrefix("n1 steps down"))
        ask("why stepped down n4", &model)
        #expect(model.input.notice?.isError == true)
    }

    @Test("a question about something that has not happened opens a page on what is missing")
    func pages() {
        var model = modelAfter("run 1ms")
        ask("why leader", &model)
        #expect(page(model).contains("are waiting for their election timers"))
        #expect(page(model).contains("n3 is a follower in term 0: its timer runs out in"))
        model.handle(.escape)
        ask("why vote n2", &model)
        #expect(page(model).contains("No vote request is in flight to it"))

        var split = modelAfter(
            """
            run until leader
            partition n1 n2 | n3 n4 n5
            """)
        let leader = split.world.leader ?? .none
        split.perform("isolate \(leader)")
        split.perform("propose \(leader) put x 1")
        split.perform("run 20ms")
        ask("why commit 2", &split)
        #expect(
            page(split).contains(
                "Entry 2 from term 1 (put x 1) is stored on 1 of 5 voters (\(leader)), and 3 are"))
        #expect(page(split).contains("the link from \(leader) is cut"))
        split.handle(.escape)
        ask("why commit 9", &split)
        #expect(page(split).contains("There is no entry 9: the longest log ends at index 2."))
    }

    @Test("an entry from an older term is not committed by counting replicas, as the page says")
    func oldTerm() {
        var model = modelAfter(
            """
            set noop=off
            campaign n1
            run until leader == n1
            run 20ms
            isolate n1
            propose n1 put x 1
            run 20ms
            heal
            cut n1 n3
            cut n1 n4
            cut n1 n5
            run 60ms
            crash n1
            run 5ms
            campaign n2
            run until leader == n2
            run 60ms
            """)
        ask("why commit 1", &model)
        #expect(page(model).contains("cannot commit it by counting replicas"))
        #expect(page(model).contains("§5.4.2"))
    }

    @Test("W explains what the selection is waiting for")
    func whyNot() {
        var model = modelAfter("run 1ms")
        model.handle(.character("W"))
        #expect(page(model).contains("Why there is no leader"))
        model.handle(.escape)
        model.handle(.character("2"))
        model.handle(.character("W"))
        #expect(page(model).contains("What n2 needs to become leader"))
        #expect(page(model).contains("needs 3 of 5 votes"))
        // With a leader, W explains the node's uncommitted entries first.
        model = modelAfter("run until leader\nrun 100ms\npropose leader put x 1\nrun 6ms")
        model.handle(.character("2"))
        model.handle(.character("W"))
        #expect(page(model).contains("Why no leader has committed entry 2"))
        model.handle(.escape)
        model.perform("run 200ms")
        model.handle(.character("W"))
        #expect(page(model).contains("What n2 needs to become leader"))
        model = modelAfter(ScreenFixture.repair)
        model.handle(.character("W"))
        #expect(page(model).contains("Why no leader has committed entry 5"))
        #expect(page(model).contains("n3 is down"))
        model = modelAfter("run until leader\nrun 200ms")
        model.handle(.character("W"))
        #expect(page(model).contains("Nothing is missing"))
    }

    @Test(
        "a malformed question reports what was expected and changes nothing",
        arguments: [
            "why", "why vote", "why vote n9", "why commit x", "why commit 0", "why stepped up",
            "why m0", "why leader n1", "why vote n1 n2", "entry", "entry x", "entry 1 n9",
        ])
    func wrong(_ text: String) {
        var model = modelAfter("run until leader")
        let place = model.history.place
        ask(text, &model)
        #expect(
            model.input.notice?.isError == true
                && model.input.notice?.text.contains("expected") == true)
        #expect(model.history.place == place && model.modes.overlay == nil)
    }

    @Test("tab completes questions")
    func completion() {
        #expect(Query.completions(of: "why v") == ["vote"])
        #expect(Query.completions(of: "why stepped ") == ["down"])
        #expect(Query.completions(of: "wh") == ["why"])
    }

    @Test("a question reaches events that are no longer in memory")
    func longAgo() {
        var model = modelAfter("run until leader\npropose leader put x 1\nrun 100ms\nrun 40s")
        #expect(model.history.events.startIndex > 0)
        let place = model.history.place
        ask("why leader", &model)
        #expect(selected(model).contains("wins a majority of the votes"))
        model.handle(.character("u"))
        ask("why commit 2", &model)
        #expect(selected(model).contains("commits entry 2"))
        model.handle(.character("u"))
        #expect(model.history.place == place)
        ask("entry 2", &model)
        #expect(page(model).contains("Appended by leader"))
    }
}

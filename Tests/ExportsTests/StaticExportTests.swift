import Foundation
import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import Exports

#if canImport(FoundationXML)
    import FoundationXML
#endif

@Suite("Static exports")
struct StaticExportTests {
    @Test("a transcript has a label on every line and one line for each event")
    func transcript() throws {
        let script = try ExportSourceTests.script(ExportSourceTests.lesson)
        let lines = Transcript.text(script, span: script.whole).split(separator: "\n")
        let labels = Set(lines.map { String($0.prefix { $0 != ":" }) })
        #expect(
            labels == [
                "title", "caption", "mark", "node", "event", "why", "command", "question", "answer",
                "end",
            ])
        let history = try #require(ExportSourceTests.walk(ExportSourceTests.lesson).runner.history)
        let events = lines.count { $0.hasPrefix("event:") || $0.hasPrefix("why:") }
        #expect(events == history.events.endIndex)
        #expect(lines.contains { $0.hasPrefix("why: step 1, 0.200s: n3 times out and becomes") })
        #expect(lines.last?.hasPrefix("node: n3: role leader; term 1; vote n3; leader n3;") == true)
    }

    @Test("every event is one JSON object per line, as in `run --json`")
    func events() throws {
        let script = try ExportSourceTests.script(ExportSourceTests.futures)
        let lines = Transcript.json(script, span: script.whole).split(separator: "\n")
        var kinds: [String] = []
        for line in lines {
            let object = try JSONSerialization.jsonObject(with: Data(line.utf8)) as? [String: Any]
            kinds.append(try #require(object?["kind"] as? String))
        }
        #expect(kinds.contains("voteGranted"))
        #expect(kinds.count { $0 == "done" } == 4)
        #expect(kinds.count { $0 == "told" } == 4)
    }

    @Test("the transcript of a span contains only that span")
    func part() throws {
        let script = try ExportSourceTests.script(ExportSourceTests.lesson)
        let whole = Transcript.text(script, span: script.whole)
        let part = Transcript.text(script, span: try script.span(from: "election", to: "end"))
        let inner = part.split(separator: "\n").filter { $0.hasPrefix("event") }
        #expect(inner.count > 50 && inner.allSatisfy { whole.contains($0) })
        #expect(!part.contains("Nobody leads yet"))
    }

    @Test("the ladder draws an arrow for each message and a marker for each role change")
    func ladder() throws {
        let script = try ExportSourceTests.script(ExportSourceTests.lesson)
        let span = try script.span(from: "election", to: "end")
        let plan = LadderLayout(ScriptOutline(script, span), detail: .messages)
        #expect(plan.marks.map(\.name) == ["election", "end"])
        #expect(plan.arrows.count { $0.label.hasPrefix(plan.l10n.shortName(.vote)) } == 2)
        #expect(plan.arrows.allSatisfy { $0.start <= $0.end })
        let signs = plan.slots.compactMap { $0.viewModel.marker?.text }
        #expect(signs.prefix(2) == ["C", "L"])
        // n3 is follower, candidate and leader: three segments of its lane, without gaps.
        let lane = plan.segments.filter { $0.node.rawValue == 3 }
        #expect(lane.map(\.role) == [.follower, .candidate, .leader])
        #expect(zip(lane, lane.dropFirst()).allSatisfy { $0.end == $1.start })
        let svg = LadderSVG(theme: .plain, detail: .messages).svg(script, span: span)
        #expect(XMLParser(data: Data(svg.utf8)).parse())
    }

    @Test("arrows on another branch start no earlier than the branch")
    func departures() throws {
        let script = try ExportSourceTests.script(ExportSourceTests.futures)
        let plan = LadderLayout(ScriptOutline(script, script.whole), detail: .phases)
        let leap = try #require(plan.marks.first { $0.name.hasPrefix("crash") })
        let after = plan.arrows.filter { $0.end > leap.position }
        #expect(!after.isEmpty)
        #expect(after.allSatisfy { $0.start >= leap.position })
    }

    private func page(_ lines: String) throws -> String {
        let script = try ExportSourceTests.script(lines)
        return HTMLPage.html(
            script, span: script.whole, name: "x.raft", dark: .plain, light: .plain)
    }

    @Test("a page is self-contained, and no text can close its script element")
    func page() throws {
        let page = try page(
            ExportSourceTests.lesson
                + "\nsay \"</script><script>alert(1)</script>{{style}}\"\nrun 1ms\n")
        #expect(page.components(separatedBy: "</script>").count == 3)
        #expect(page.contains("<title>One &lt;leader&gt;</title>"))
        for word in ["http://", "https://", "src=", "@import", "url(", "fetch(", "import "] {
            let found = page.replacingOccurrences(of: "http://www.w3.org/2000/svg", with: "")
            #expect(!found.contains(word), "\(word)")
        }
        #expect(page.contains("{{style}}"), "a text is no template")
    }

    @Test("a transcript has no names of rules, no default arguments, and no backward range")
    func readable() throws {
        var script = try ExportSourceTests.script(
            "cluster nodes=3 start=5/5\nmark a\nrun until leader\ncrash n1 keep=0")
        script.catalog = script.catalog.withoutIDs
        let text = Transcript.text(script, span: script.whole)
        #expect(text.contains("log empty; compacted 1..5") && text.contains("command: crash n1\n"))
        #expect(!text.contains(Rule.campaignAfterSilence.name) && !text.contains(/\bm\d/))
    }

    @Test("commands and arrows have no message IDs or other notation")
    func notation() throws {
        let script = try ExportSourceTests.script(
            "cluster nodes=3\ncampaign n1\nrun until sent MsgVote\ndrop m1\nrun 50ms\n"
                + "propose n1 put x @1KiB\nrun 20ms")
        let text = Transcript.text(script, span: script.whole)
        #expect(text.contains("drop message #1") && text.contains("put x (1KiB of data)"))
        let labels = LadderLayout(ScriptOutline(script, script.whole), detail: .messages).arrows
            .map(\.label)
        #expect(labels.contains("AppendEntries noop") && !labels.joined().contains("prev"))
    }

    @Test("the label of a lost message stays between the lanes")
    func lostLabel() throws {
        let script = try ExportSourceTests.script(
            "cluster nodes=3 words=tinykv\ncrash n2\ncampaign n3\nrun 50ms")
        let layout = LadderLayout(
            ScriptOutline(script, script.whole, skippingIdle: false), detail: .messages)
        let size = LadderGeometry(layout)
        let arrow = try #require(layout.arrows.first { !$0.viewModel.arrives })
        let line = ArrowLine(from: (size.lane(NodeID(3)), 0), to: (size.lane(NodeID(2)), 20), arrow)
        var labels = LadderLabels()
        let distance: Int? = labels.place(arrow.viewModel.label, on: line, mayOverlap: true)
        let end = try #require(distance) + 7 * arrow.viewModel.label.count
        #expect(line.pointAbove(distance: end).x <= size.lane(NodeID(3)))
    }

    @Test("a label may reach past the top of a ladder diagram")
    func labelAboveTheTop() {
        var labels = LadderLabels()
        labels.reserve((x: 100, y: -80))
        #expect(labels.isTaken((x: 100, y: -75)) && !labels.isTaken((x: 100, y: 0)))
    }

    @Test("the page for 2,000 steps is under 2 MB", .extended)
    func size() throws {
        let text = """
            cluster nodes=5 seed=5 loss=5%
            workload clients=3 rate=60/s
            run 2500ms
            """
        let walk = try ExportSourceTests.walk(text)
        let steps = try #require(walk.runner.history?.stepCount)
        #expect(steps >= 2_000)
        let script = try ExportSource(walk)
        let part = try script.span(from: nil, to: "@2000")
        let page = HTMLPage.html(script, span: part, name: "", dark: .plain, light: .plain)
        #expect(page.utf8.count < 2_000_000)
    }

    @Test("the page's node state matches the simulation's")
    func states() throws {
        let script = try ExportSourceTests.script(ExportSourceTests.lesson)
        let json = PageData.make(script, span: script.whole, name: "").json
        let data = try #require(
            try JSONSerialization.jsonObject(with: Data(json.utf8)) as? [String: Any])
        let stops = try #require(data["stops"] as? [[Any]])
        var node: [String: Any] = [:]
        var log: [Int] = []
        for stop in stops {
            let changes = stop.count > 3 ? stop[3] as? [String: Any] : nil
            guard let change = changes?["3"] as? [String: Any] else { continue }
            node.merge(change) { $1 }
            guard let new = change["l"] as? [Int] else { continue }
            log = Array(log.prefix(new[0] - 1)) + new.dropFirst()
        }
        let world = try #require(
            ExportSourceTests.walk(ExportSourceTests.lesson).runner.history?.world)
        let status = NodeState(world.nodes[2])
        #expect(node["r"] as? String == "L")
        #expect(node["term"] as? Int == status.term)
        #expect(node["commit"] as? Int == status.commit)
        let entries = try #require(data["entries"] as? [[Any]])
        let terms = log.map { entries[$0][0] as? Int }
        #expect(terms == status.knownLog.entries(from: 1).map(\.term))
    }
}

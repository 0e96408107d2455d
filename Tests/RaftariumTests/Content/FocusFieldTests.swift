import ContentLibrary
import Narrators
import RaftSim
import Scenes
import TerminalUI
import TestSupport
import Testing

@testable import NodeTable
@testable import Visualizer

@Suite("A page draws each field that its focus names")
struct FocusFieldTests: LessonPaging {
    private static let courses: [String] =
        ScenarioLibrary.groups[1].scenarios.map(\.name) + TinyKVCourseTests.names

    @Test("at 80x24, also in a lecture hall", .slow, arguments: courses)
    func fields(_ name: String) throws {
        var checked = 0
        for (number, page) in try pages(name).enumerated() where page.focusedPage != nil {
            for arrangement in [Arrangement.hall, .rows] {
                var model: Model = page
                model.size = TerminalUI.Size(width: 80, height: 24)
                model.pin(arrangement)
                let table = try #require(model.layout.flatMap { NodeTableView(model, $0) })
                let missing: [String] = missingParts(of: table, size: model.size)
                #expect(missing == [], "page \(number + 1), \(arrangement)\n\(text(model))")
                checked += 1
            }
        }
        #expect(checked > 0)
    }

    /// What the scene has, and the table doesn't show.
    private func missingParts(of table: NodeTableView, size: TerminalUI.Size) -> [String] {
        var buffer = ScreenBuffer(size: size)
        let marks: DrawnMarks = table.render(on: &buffer)
        let (scene, whole) = (table.scene, buffer.text)
        var missing: [String] = marks.collisions.map { "text at \($0)" }
        func require(_ forms: [String], in text: String) {
            // A note may be broken into two lines.
            let words = Set(text.split { $0.isWhitespace || "━─╌│".contains($0) })
            let isShown: Bool = forms.contains { form in
                text.contains(form) || words.isSuperset(of: form.split(separator: " "))
            }
            if !forms.isEmpty, !isShown { missing.append(forms[0]) }
        }
        for node in scene.nodes {
            guard let rows = table.layout.band(of: node.id)?.rows else {
                missing.append("\(node.id)")
                continue
            }
            let area = TerminalUI.Rect(
                x: 0, y: rows.lowerBound, width: size.width, height: rows.count)
            for forms in expectedForms(of: node, in: scene) {
                // A note without room beside its node is in the heading, after the node's name.
                let named: [String] = forms.map { "\(scene.l10n.name(node.id)): \($0)" }
                if named.contains(where: whole.contains) { continue }
                require(forms, in: buffer.text(in: area))
            }
        }
        require(scene.footnote, in: whole)
        // A new leader shows its votes, and its entries only if there is room for both.
        for leader in scene.leaders
        where !table.hubs.contains(where: { $0.node == leader && $0.campaign != nil }) {
            require(scene.tally(ofLeader: leader)?.count ?? [], in: whole)
        }
        for shown in scene.ballots?.campaigns ?? []
        where !table.hubs.contains(where: { $0.campaign?.campaign.id == shown.campaign.id }) {
            missing.append("the ballots of \(shown.campaign.candidate)")
        }
        let messages: Int = marks.messages.count + marks.countedMessages.count
        if messages != scene.traffic?.inFlight.count ?? 0 { missing.append("messages") }
        return missing
    }

    private func expectedForms(of node: SceneNode, in scene: Scene) -> [[String]] {
        let l10n: Localizer = scene.l10n
        var expected: [[String]] = node.remarks + [node.snapshotContents]
        if let vote = node.values[.vote] {
            expected.append([vote == .node(.none) ? "no vote" : "voted \(vote.text(l10n))"])
        }
        if let commit = node.values[.commit]?.text(l10n) {
            expected.append(["c\(commit) ", "  \(commit)  "])
        }
        if let timer = node.timer, timer.isElection { expected.append([timer.text(l10n)]) }
        if node.dropped != nil { expected.append(["deleted"]) }
        return expected
    }
}

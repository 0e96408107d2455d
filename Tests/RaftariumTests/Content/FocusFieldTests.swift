import ContentLibrary
import Narrators
import RaftSim
import Scenes
import TerminalUI
import TestSupport
import Testing

@testable import Controls
@testable import NodeTable
@testable import Panes
@testable import PictureParts
@testable import UIState
@testable import Visualizer

@Suite("A page draws each field that its focus names")
struct FocusFieldTests: LessonPaging {
    private static let courses: [String] =
        ScenarioLibrary.groups[1].scenarios.map(\.name) + TinyKVCourseTests.names

    @Test("at 80x24, also in a lecture hall", .slow, arguments: courses)
    func fields(_ name: String) throws {
        var checked = 0
        for (number, page) in try pages(name).enumerated() where page.state.focusedPage != nil {
            for arrangement in [Arrangement.hall, .rows] {
                var model: Model = page
                model.size = TerminalUI.Size(width: 80, height: 24)
                model.state.pin(arrangement)
                let table = try #require(
                    model.state.layout.flatMap { NodeTableView(model.state, $0) })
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
                require(forms, in: buffer.text(in: area))
            }
        }
        require(scene.footnote, in: whole)
        for leader in scene.leaders
        where !table.campaigns.contains(where: { $0.candidate == leader }) {
            guard let tally = scene.tally(ofLeader: leader) else { continue }
            let marks = TallyMarks(tally, color: .text, .unicode)
            require(marks.forms.map { $0.parts.map(\.text).joined() }, in: whole)
        }
        for shown in scene.ballots?.campaigns ?? [] where shown.isCurrent {
            let candidate: NodeID = shown.campaign.candidate
            if !table.campaigns.contains(where: { $0.candidate == candidate }) {
                missing.append("the ballots of \(candidate)")
            }
        }
        let hasMessages: Bool = scene.traffic?.inFlight.isEmpty == false
        if hasMessages, table.messagePlaces.isEmpty { missing.append("messages") }
        return missing
    }

    private func expectedForms(of node: SceneNode, in scene: Scene) -> [[String]] {
        let l10n: Localizer = scene.l10n
        var expected: [[String]] = node.remarks + [node.snapshotContents]
        if let vote = node.values[.vote] {
            expected.append([vote == .node(.none) ? "no vote" : "voted \(vote.text(l10n))"])
        }
        if let commit = node.values[.commit]?.text(l10n) {
            expected.append(["c\(commit) ", "commit \(commit)", "committed \(commit)"])
        }
        if let timer = node.timer, timer.isElection { expected.append([timer.text(l10n)]) }
        if node.dropped != nil { expected.append(["deleted"]) }
        return expected
    }
}

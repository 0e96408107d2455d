import Controls
import Narrators
import RaftSim
import Scenes
import TerminalUI
import Visualizer

/// Two branches side by side on a page.
struct PageComparison {
    private struct Side {
        let name: String
        @Shared var world: Simulation
    }

    /// The name and the scene of each side, and the nodes that don't differ.
    let json: String
    /// The same for print.
    let tables: String

    init(_ compared: ComparisonViewModel, _ l10n: Localizer) {
        let sides = [compared.other, compared.one].map { Side(name: $0.name, world: $0.world) }
        self.init(sides, l10n)
    }

    /// What `look branches` shows: a branch and its parent, at the latest time that both reach.
    /// - Returns: nil for the first branch, which has no parent.
    init?(_ id: BranchID, in history: History, _ l10n: Localizer) {
        guard let branch = history.branch(id), let parent = branch.parent.flatMap(history.branch)
        else { return nil }
        let time = min(branch.tip.time, parent.tip.time)
        let sides: [Side] = [parent, branch].compactMap { branch in
            history.world(of: branch.id, at: time).map { Side(name: branch.name, world: $0) }
        }
        self.init(sides, l10n)
    }

    private init(_ sides: [Side], _ l10n: Localizer) {
        // Half of the width has no room for ballots, or for what a leader knows of each log.
        var viewpoint = Viewpoint()
        viewpoint.hasBallots = false
        viewpoint.lesson = LessonExtent(fields: [])
        var objects: [String] = []
        var tables = ""
        for side in sides {
            let scene = Scene(side.world, lost: [], viewpoint, l10n, .unicode)
            let same = NodeSet(scene.nodes.map(\.id).filter { Self.isSame($0, on: sides) })
            tables += SceneTable(scene, of: side.world).html(caption: side.name, receding: same)
            var writer = DiagramWriter()
            objects.append(
                JSONText.object { json in
                    json.label("name", side.name)
                    json.array("same", of: same) { $0.value(Int($1.rawValue)) }
                    json.object("scene") { writer.write(scene, of: side.world, to: &$0) }
                })
        }
        self.tables = tables
        json = "[\(objects.joined(separator: ","))]"
    }

    private static func isSame(_ id: NodeID, on sides: [Side]) -> Bool {
        let nodes = sides.compactMap { $0.world.node(id) }
        return nodes.count == 2 && BranchComparison.differences(nodes[0], nodes[1]).isEmpty
            && NodeState(nodes[0]).log?.base == NodeState(nodes[1]).log?.base
    }

    /// Writes both runs on one time axis, as a grid of 100 columns.
    static func writeTimeline(
        _ sides: ComparisonViewModel, _ l10n: Localizer, to text: inout SVGWriter
    ) {
        let timeline = ComparisonTimeline(sides, columns: 100, l10n)
        text.element("div", ["class": "runs"]) { text in
            func put(_ words: String, _ row: Int, _ columns: Range<Int>, _ style: String) {
                let area =
                    "grid-area:\(row)/\(columns.lowerBound + 1)/auto/\(columns.upperBound + 1)"
                text.element("span", ["class": style, "style": area, "title": words], words: words)
            }
            for (side, away) in [(1, -1), (0, 1)] {
                put(sides.runs[side].name, 5 + 4 * away, 0..<100, "name")
                for (columns, term, leads, labels) in timeline.reigns(of: sides.runs[side]) {
                    let label = labels.first { 2 * $0.count <= columns.count } ?? ""
                    let style: String =
                        leads
                        ? "solid \(PageColor(.term(term)).cssClass)"
                        : "bright \(PageColor.candidate.cssClass)"
                    put(label, 5 + away, columns, style)
                }
                for mark in OutcomeFormatter(sides, l10n).marks(of: side) {
                    let (x, row) = (
                        timeline.column(of: mark.time), 5 + (mark.isAction ? 3 : 2) * away
                    )
                    put(
                        mark.text, row, x < 50 ? x..<100 : 0..<x + 1,
                        (x < 50 ? "from" : "until") + (mark.isAction ? " changed" : ""))
                }
            }
            for x in stride(from: 0, to: 100, by: 25) {
                put(l10n.time(timeline.time(ofColumn: x)), 5, x..<x + 25, "tick")
            }
        }
    }
}

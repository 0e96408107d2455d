import Narrators
import RaftSim
import TerminalUI
import Visualizer

/// Two branches side by side on a page.
struct PageComparison {
    struct Side {
        let name: String
        @Shared var world: Simulation
    }

    let sides: [Side]

    init(_ compared: ComparisonViewModel) {
        sides = [compared.other, compared.one].map { Side(name: $0.name, world: $0.world) }
    }

    /// What `look branches` shows: a branch and its parent, at the latest time that both reach.
    /// - Returns: nil for the first branch, which has no parent.
    init?(_ id: BranchID, in history: History) {
        guard let branch = history.branch(id), let parent = branch.parent.flatMap(history.branch)
        else { return nil }
        let time = min(branch.tip.time, parent.tip.time)
        sides = [parent, branch].compactMap { branch in
            history.world(of: branch.id, at: time).map { Side(name: branch.name, world: $0) }
        }
    }

    static func isSame(_ id: NodeID, on sides: [Side]) -> Bool {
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
                    put(
                        label, 5 + away, columns,
                        "\(leads ? "solid" : "pale") \(HTMLPage.termClass(term))")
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

    /// Name, time, nodes and facts of each side.
    func json(_ texts: inout PageStringTable) -> String {
        var json = JSONText()
        json.array { json in
            for side in sides {
                var state = PageState()
                json.array { json in
                    json.value(TextMetrics.escaped(side.name))
                    json.value(side.world.now.microseconds)
                    let change = state.difference(to: side.world, &texts)
                    json.value(raw: change.nodes ?? "{}")
                    json.value(raw: change.facts ?? "{}")
                }
            }
        }
        return json.text
    }
}

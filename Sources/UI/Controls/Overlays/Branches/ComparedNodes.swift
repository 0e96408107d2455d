import Localization
import Narrators
import NodeTable
import RaftSim
import Scenes
import TerminalUI
import UIState

/// The cards and logs of one run, and below them its values that the other run doesn't have.
struct ComparedNodes: StateLocalizing {
    let own: Simulation
    let other: Simulation
    @Shared var state: ScreenState

    func render(in rect: Rect, metrics: NodeTableMetrics, on buffer: inout ScreenBuffer) {
        var viewpoint = Viewpoint()
        viewpoint.hasBallots = false
        viewpoint.hasProgress = false
        viewpoint.cursor.indexInView = firstDifference
        let scene = Scene(own, lost: [], viewpoint, l10n, buffer.glyphs)
        NodeTableView(
            scene, in: rect.dropLast(rows: 1), metrics: metrics, parts: .withoutWires,
            hasTints: state.hasTints
        ).render(on: &buffer)
        let footer: Rect = rect.suffix(rows: 1).dropFirst(columns: 1)
        let text: String = TextMetrics.truncated(
            values, columns: footer.width, glyphs: buffer.glyphs)
        buffer.write(text, .text, .bold, in: footer)
    }

    /// The first index at which a node's two logs differ, which keeps its cell.
    private var firstDifference: LogIndex? {
        ComparisonViewModel.differences(own, other).compactMap { difference -> LogIndex? in
            guard case .logsPart(let shared) = difference.subject else { return nil }
            return shared + 1
        }.min()
    }

    /// The values that differ between the nodes that have applied the most in each run.
    private var values: String {
        let newest = [own, other].compactMap {
            $0.nodes.max { NodeState($0).applied ?? 0 < NodeState($1).applied ?? 0 }
        }
        return BranchComparison.differences(newest[0], newest[1]).compactMap { difference in
            guard case .value(let key) = difference.subject else { return nil }
            guard case .data(let value?) = difference.one else {
                return say("comparison.notSet", "key" => key)
            }
            return CommandFormatter(l10n).pair(Array(key.utf8), value)
        }.joined(separator: ", ")
    }
}

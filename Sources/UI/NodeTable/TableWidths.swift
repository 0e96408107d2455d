import RaftSim
import Scenes

/// Shares the width to the right of the cards between the logs and the wires.
///
/// A log that grows first narrows its oldest cells, then shortens the wires, and only then folds.
struct TableWidths {
    /// The width that the wires keep.
    private struct Margin {
        /// If the entries that must have cells need the rest.
        var least: Int
        /// Beside long logs.
        var usual: Int
        /// Before cells get wider.
        var preferred: Int
    }

    private var margin: Margin
    private let wideCell: Int

    /// For a page without wires: room for a remark such as `match 0 next 11`.
    private static let remarks = 17
    /// More rivals than this get no more room, because the logs decide their votes.
    private static let mostRivals = 3

    /// - Parameter hasWires: false if the logs have the table to themselves.
    init(_ scene: Scene, tableWidth: Int, _ metrics: NodeTableMetrics, hasWires: Bool) {
        wideCell = ColumnWidth.wideCell(inTableOf: tableWidth, metrics)
        if !hasWires {
            margin = Margin(least: 1, usual: 1, preferred: 1)
        } else if scene.isFocused, !scene.reservation.hasWires {
            margin = Margin(least: 1, usual: Self.remarks, preferred: Self.remarks + 7)
        } else {
            margin = Self.wires(inTableOf: tableWidth)
        }
    }

    private static func wires(inTableOf width: Int) -> Margin {
        switch width {
        case ..<80: Margin(least: 13, usual: 14, preferred: 20)
        case ..<100: Margin(least: 14, usual: 20, preferred: 23)
        case ..<120: Margin(least: 16, usual: 22, preferred: 30)
        case ..<160: Margin(least: 18, usual: 24, preferred: 34)
        default: Margin(least: 24, usual: 36, preferred: 60)
        }
    }

    /// The same with room for rivals, whose wires stand side by side.
    func makingRoom(forHubs count: Int) -> TableWidths {
        let count: Int = min(count, Self.mostRivals)
        guard count > 1 else { return self }
        var widths: TableWidths = self
        widths.margin.usual = max(margin.usual, count * HubPlanner.narrowest)
        widths.margin.preferred = max(margin.preferred, count * HubPlanner.leastWithReasons)
        return widths
    }

    /// - Parameter total: the width to share.
    func logRoom(among total: Int) -> LogAxis.Room {
        LogAxis.Room(
            modest: max(1, total - margin.preferred), usual: max(1, total - margin.usual),
            utmost: max(1, total - margin.least), wideCell: wideCell)
    }

    var usualWires: Int { margin.usual }
    var preferredWires: Int { margin.preferred }
}

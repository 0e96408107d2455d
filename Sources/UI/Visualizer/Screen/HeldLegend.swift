import NodeTable
import Scenes
import TerminalUI

/// The marks that the legend explains. While the cluster plays, marks come and go faster than their
/// legend could be read, so it changes only together with the headline.
package struct HeldLegend {
    private var symbols: Set<LegendSymbol> = []
    private var isTimerNamed = false
    /// What has been free in the heading row for as long as it has held still.
    private var room: Rect?
    /// The headline for which it holds still; nil while paused.
    private var headline: String?

    /// These are gone long before the headline changes.
    private static let fleeting: Set<LegendSymbol> = [
        .memory, .inFlight, .moreMessages, .probe, .nextIndex, .matchIndex,
    ]

    package init() {}

    /// - Parameter headline: the headline on the screen if the cluster is playing, and else nil.
    mutating func follow(_ marks: DrawnMarks, under headline: String?) {
        guard headline == nil || headline != self.headline else {
            // An item that has had to make way stays away.
            room = marks.legendRoom.flatMap { room?.intersection($0) }
            return
        }
        room = marks.legendRoom
        self.headline = headline
        symbols = headline == nil ? marks.symbols : marks.symbols.subtracting(Self.fleeting)
        isTimerNamed = marks.isTimerNamed
    }

    /// Draws the full legend if the layout has rows for it, and else the brief one.
    /// - Parameter free: what this frame has left of the heading row.
    func render(
        for table: NodeTableView, room free: Rect?, _ layout: ScreenLayout,
        on buffer: inout ScreenBuffer
    ) {
        let legend: Legend = table.legend(of: symbols)
        if !layout.legend.isEmpty {
            legend.renderFull(in: layout.legend, on: &buffer)
        } else if let free, let room = room?.intersection(free) {
            legend.renderBrief(in: room, isTimerNamed: isTimerNamed, on: &buffer)
        }
    }
}

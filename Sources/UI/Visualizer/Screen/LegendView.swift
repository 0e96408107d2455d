import PictureParts
import Scenes
import TerminalUI

/// Places the legend: the full one in its own rows, or the brief one where the frame has room.
struct LegendView {
    private let legend: Legend

    /// While the cluster plays, marks come and go faster than a legend could be read. It then
    /// explains those that every write has.
    private static let briefWhilePlaying: Set<LegendSymbol> = [.stored]
    private static let fullWhilePlaying: Set<LegendSymbol> = [
        .stored, .committed, .memory, .conflicting, .compacted, .timer, .term,
    ]

    /// - Parameter drawn: the symbols that are on the screen.
    init(of picture: any Picture, drawn: Set<LegendSymbol>, _ model: Model) {
        var symbols: Set<LegendSymbol> = drawn
        if model.playback.runningCommentary != nil {
            let brief: Set<LegendSymbol> = model.world.longestLog > 0 ? Self.briefWhilePlaying : []
            symbols = model.preferences.hasFullLegend ? Self.fullWhilePlaying : brief
            symbols.formUnion(drawn.intersection([.arc]))
        }
        legend = picture.legend(of: symbols)
    }

    /// - Parameter room: for the brief legend.
    func render(_ layout: ScreenLayout, room: Rect, on buffer: inout ScreenBuffer) {
        if !layout.legend.isEmpty {
            legend.renderFull(in: layout.legend, on: &buffer)
        } else if !room.isEmpty {
            legend.renderBrief(in: room, on: &buffer)
        }
    }
}

import PictureParts
import Scenes
import TerminalUI
import UIState

/// Places the legend: the full one in its own rows, or the brief one where the frame has room.
struct LegendView {
    private let legend: Legend
    private let outlinesArc: Bool

    /// While the cluster plays, most marks come and go faster than a legend could be read. It then
    /// explains those on the screen that last.
    private static let briefWhilePlaying: Set<LegendSymbol> = [
        .conflicting, .compacted, .committed,
    ]
    private static let fullWhilePlaying: Set<LegendSymbol> = [
        .stored, .committed, .memory, .conflicting, .compacted, .timer, .term,
    ]

    /// - Parameter drawn: the symbols that are on the screen.
    init(of picture: any Picture, drawn: Set<LegendSymbol>, _ state: ScreenState) {
        var symbols: Set<LegendSymbol> = drawn
        if state.playback.runningCommentary != nil {
            let brief: Set<LegendSymbol> = drawn.intersection(Self.briefWhilePlaying)
            symbols = state.preferences.hasFullLegend ? Self.fullWhilePlaying : brief
            symbols.formUnion(drawn.intersection([.arc]))
        }
        legend = picture.legend(of: symbols)
        outlinesArc = state.preferences.host.hasButtons
    }

    /// - Parameter room: for the brief legend.
    func render(_ layout: ScreenLayout, room: Rect, on buffer: inout ScreenBuffer) {
        if !layout.legend.isEmpty {
            legend.renderFull(in: layout.legend, on: &buffer)
        } else if !room.isEmpty {
            legend.renderBrief(in: room, on: &buffer)
        }
        if outlinesArc {
            buffer.outlineArcSamples(in: layout.legend.isEmpty ? room : layout.legend)
        }
    }
}

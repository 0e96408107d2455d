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
        if outlinesArc { outlineArc(in: layout.legend.isEmpty ? room : layout.legend, on: &buffer) }
    }

    /// A page draws a timer as an arc, so its sample must not stay two cells of dots.
    private func outlineArc(in rect: Rect, on buffer: inout ScreenBuffer) {
        let dots: Unicode.Scalar = LegendSymbol.arcDots
        for y in rect.y..<rect.maxY {
            guard let x = (rect.x..<rect.maxX).first(where: { buffer[$0, y].scalar == dots }) else {
                continue
            }
            let threeQuarters = Outline.Form.arc(
                radius: 0.7, width: 0.3, end: Outline.Place(x: -1, y: 0), isLong: true)
            buffer.addOutline(
                threeQuarters, at: Outline.Place(x: Double(x + 1), y: Double(y) + 0.5), .timerLow,
                .shape,
                for: [Point(x: x, y: y), Point(x: x + 1, y: y)])
        }
    }
}

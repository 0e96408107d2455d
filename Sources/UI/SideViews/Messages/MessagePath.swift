import RaftSim
import Scenes
import TerminalUI

/// A message's path, drawn as an arrow whose head moves with virtual time towards the receiver's
/// lane.
struct MessagePath: View, Hashable {
    enum Course: Hashable {
        /// In flight, or waiting at a frozen node.
        case flying(FlightProgress)
        case held(FlightProgress)
        /// In flight, but the forecast says that it will be lost.
        case doomed(FlightProgress, LossReason)
        case lost(LossReason)
    }

    let course: Course
    let style: StyleRole

    func render(in rect: Rect, on buffer: inout ScreenBuffer) {
        guard rect.width > 1, rect.height > 0 else { return }
        let width = rect.width - 1
        let cells = cells(width, buffer.glyphs)
        for (index, cell) in cells.enumerated() {
            buffer.put(cell.symbol, x: rect.x + index, y: rect.y, style: cell.style)
        }
        buffer.put(buffer.glyphs.lane, x: rect.x + width, y: rect.y, style: .border)
    }

    private func cells(_ width: Int, _ glyphs: Glyphs) -> [(symbol: Character, style: StyleRole)] {
        var cells = Array(repeating: (symbol: Character(" "), style: style), count: width)
        func drawFlight(_ progress: FlightProgress, _ symbol: Character) {
            let head = progress.head(in: width)
            for index in 0..<head { cells[index] = (glyphs.wire, style) }
            cells[head] = (symbol, style)
        }
        func drawLoss(_ reason: LossReason) {
            // A lost message ends half way, or at a receiver that cannot take it.
            let end =
                switch reason {
                case .linkCut, .chance, .dropped: min(width - 1, width / 2)
                case .receiverDown, .damaged: width - 1
                }
            for index in 0..<end { cells[index] = (glyphs.lostWire, .messageLost) }
            cells[end] = (glyphs.lostEnd, .messageLost)
        }
        switch course {
        case .flying(let progress): drawFlight(progress, glyphs.arrowRight)
        case .held(let progress): drawFlight(progress, glyphs.paused)
        case .doomed(let progress, let reason):
            drawLoss(reason)
            drawFlight(progress, glyphs.arrowRight)
        case .lost(let reason): drawLoss(reason)
        }
        return cells
    }
}

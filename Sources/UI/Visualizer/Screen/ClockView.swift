import Localization
import Narrators
import RaftSim
import TerminalUI

/// The simulated time, at the right end of the first row. The words before it say that it is
/// paused, or which page of a lesson or the tour this is.
struct ClockView: View, ModelLocalizing {
    @Shared var model: Model

    func render(in rect: Rect, on buffer: inout ScreenBuffer) {
        line.render(in: area(in: rect), on: &buffer)
    }

    func area(in row: Rect) -> Rect {
        row.row(0).dropLast(columns: 1).suffix(columns: line.width(model.glyphs))
    }

    /// The columns that other text in its row has to leave. They are the same while playing, so
    /// that pausing moves nothing.
    var reservedColumns: Int {
        let label: String = page ?? (model.chrome.showsPause ? say("status.pausedClock") : "")
        let blanks = 4
        return TextMetrics.width(label + time, glyphs: model.glyphs) + blanks
    }

    private var line: StyledLine {
        var line = StyledLine()
        let isPaused: Bool = !model.playback.isPlaying && model.chrome.showsPause
        if let page {
            line.append("\(page)  ", .text, .bold)
        } else if isPaused {
            line.append("\(say("status.pausedClock")) ", .textDim)
        }
        line.append(time, .logUncommitted)
        return line
    }

    private var time: String { l10n.time(model.pictured.world.now) }

    private var page: String? {
        guard model.chrome.hasClock else { return nil }
        if let presentation = model.lessonState.presentation { return presentation.pageLabel(l10n) }
        return model.lessonState.shownTour.map {
            say("caption.stop", "stop" => $0.stepIndex + 1, "stops" => $0.steps.count)
        }
    }
}

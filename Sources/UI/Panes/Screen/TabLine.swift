import RaftSim
import TerminalUI
import UIState

/// A row with the names of the panes, for the arrangement that shows one pane at a time.
package struct TabLine: View {
    @Shared package var state: ScreenState
    package let layout: ScreenLayout

    package init(state: ScreenState, layout: ScreenLayout) {
        self.state = state
        self.layout = layout
    }

    /// The rectangle of each tab, for both drawing and mouse clicks.
    package func tabs(in rect: Rect) -> [(pane: PaneName, rect: Rect)] {
        var x = rect.x
        return layout.reachable.map { pane in
            let width = TextMetrics.width(label(pane), glyphs: state.glyphs)
            defer { x += width }
            return (pane, Rect(x: x, y: rect.y, width: width, height: 1).intersection(rect))
        }
    }

    package func render(in rect: Rect, on buffer: inout ScreenBuffer) {
        for (pane, area) in tabs(in: rect) {
            let isHere = pane == state.selection.focus
            buffer.write(
                label(pane), isHere ? .titleFocus : .textDim, isHere ? .bold : [], in: area)
        }
    }

    /// At forty columns there is room for seven short names.
    private func label(_ pane: PaneName) -> String {
        let name = pane.shortTitle(state.l10n)
        return pane == state.selection.focus ? "[\(name)]" : " \(name) "
    }
}

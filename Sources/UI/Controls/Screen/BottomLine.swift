import Debugger
import Narrators
import Panes
import RaftSim
import TerminalUI
import UIState

/// The bottom row: the prompt, a notice, or the most useful keys.
struct BottomLine: View, StateLocalizing {
    @Shared var state: ScreenState
    let modes: ModeStack
    /// Whether the first screen offers the keys to begin with.
    var isOpening = false

    func render(in rect: Rect, on buffer: inout ScreenBuffer) {
        if let prompt = modes.prompt {
            buffer.fill(rect, style: .text)
            PromptView(state: state, prompt: prompt).render(in: rect, on: &buffer)
        } else if let notice = state.input.shownNotice {
            // In the hall, a short notice leaves the status line and the clock in view.
            let room: Rect = keysArea(in: rect)
            let isShort: Bool = TextMetrics.width(notice.text, glyphs: state.glyphs) < room.width
            if state.arrangement == .hall, isShort {
                buffer.write(" \(notice.text)", notice.isError ? .noticeError : .notice, in: room)
                buffer.offer(clickOnNotice, in: room)
            } else {
                render(notice, in: rect, on: &buffer)
            }
        } else {
            KeyBar(hints, in: keysArea(in: rect), state).render(on: &buffer)
        }
    }

    /// In the hall, the status line and the clock end this row.
    private func keysArea(in rect: Rect) -> Rect {
        guard state.arrangement == .hall, let layout = state.layout else {
            return rect.withinMargins
        }
        return StatusLine(state.pictured, layout).leaving(rect.withinMargins).dropLast(columns: 2)
    }

    private var hints: Hints {
        if isOpening, !state.input.hasReceivedKey { return .actions([.quit]) }
        return modes.hints(in: state)
    }

    /// The most rows that a notice may take.
    static let noticeRows = 4

    /// The rows of a notice. One that is too long keeps its first sentence and its last, which says
    /// what to do.
    private func rows(of text: String, columns: Int) -> [String] {
        func wrap(_ words: ArraySlice<Substring>) -> [String] {
            TextMetrics.wrap(words.joined(separator: " "), columns: columns, glyphs: state.glyphs)
        }
        let words = text.split(separator: " ", omittingEmptySubsequences: false)
        let ends = words.indices.dropLast().filter { words[$0].hasSuffix(".") }
        let all = wrap(words[...])
        guard all.count > BottomLine.noticeRows, let first = ends.first, let last = ends.last else {
            return all
        }
        let forms = (0...first).reversed().lazy.map {
            wrap(words[...$0] + ($0 < first ? ["..."] : []) + words[(last + 1)...])
        }
        return forms.first { $0.count <= BottomLine.noticeRows } ?? all
    }

    /// Draws a notice. A long one wraps and also covers rows above the last one.
    private func render(_ notice: Notice, in rect: Rect, on buffer: inout ScreenBuffer) {
        let columns: Int = rect.withinMargins.width - 2
        let lines = rows(of: notice.text, columns: columns).prefix(BottomLine.noticeRows)
        for (index, text) in lines.enumerated() {
            let row = Rect(
                x: rect.x, y: rect.y - lines.count + 1 + index, width: rect.width, height: 1)
            buffer.fill(row, style: .text)
            let style: StyleRole = notice.isError ? .noticeError : .notice
            buffer.write(" \(text)", style, in: row.withinMargins)
            buffer.offer(clickOnNotice, in: row)
        }
    }

    /// Any input removes a notice. One that shows the progress of some work cancels that.
    private var clickOnNotice: Click {
        state.searches.isRunning || state.backend.isBuilding ? .keys([.escape]) : .ignored
    }

    func cursor(in rect: Rect) -> Point? {
        modes.prompt.map { PromptView(state: state, prompt: $0).cursor(in: rect) }
    }
}

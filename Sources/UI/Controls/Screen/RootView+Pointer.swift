import Debugger
import Narrators
import Panes
import PictureParts
import RaftSim
import SideViews
import TerminalUI
import UIState

extension RootView {
    /// A frame that knows what its keys, buttons and lists do when they are clicked.
    package var clickableFrame: ScreenBuffer {
        var buffer = ScreenBuffer(size: state.size, glyphs: state.glyphs)
        buffer.keepsClicks = true
        buffer.keepsOutlines = false
        render(in: buffer.bounds, on: &buffer)
        return buffer
    }

    /// What a key, a button or a list offers under the pointer; nil leaves the key to the modes.
    package func click(by key: Key) -> Click? {
        guard case .mouse(let event) = key, event.isClick else { return nil }
        let offered: Click? = clickableFrame.click(at: event.point)
        guard event.kind == .doubleClick else { return offered }
        // A double click must neither hit what its first half has uncovered, nor crash two nodes.
        guard offered == state.input.lastClick else { return .ignored }
        guard case .keys(let keys) = offered else { return offered }
        return state.preferences.keyMap.repeats(keys) ? offered : .ignored
    }

    /// Whether a click at `point` does more than move the focus or close something.
    package func isClickable(_ point: Point) -> Bool {
        if let click = clickableFrame.click(at: point) { return click != .ignored }
        guard modes.overlay == nil else { return false }
        switch target(at: point) {
        case nil, .pane: return false
        case .cluster(.node): return modes.prompt?.asksForNodes ?? true
        default: return modes.prompt == nil
        }
    }

    /// The timeline, if it is on the screen.
    var timeline: TimelineView? {
        guard let layout = state.layout, let slot = layout.slots.first(where: { $0.pane == .time })
        else { return nil }
        return TimelineView(
            state, in: StatusLine(state.pictured, layout).leaving(layout.inside(slot)))
    }

    /// What is at `point` in the panes; nil if nothing is there.
    package func target(at point: Point) -> PointerTarget? {
        guard let layout = state.layout else { return nil }
        if ClockView(state: state).area(in: layout.clockRow).contains(point) {
            return .action(
                state.isPresenting || state.lessonState.shownTour != nil ? .nextStop : .playOrPause)
        }
        if OpeningView(state, layout)?.area.contains(point) == true { return nil }
        if layout.viewNames.contains(point),
            let name = ViewNames(state, in: layout.viewNames).target(at: point)
        {
            return name
        }
        if layout.tabs.contains(point) {
            let tabs = TabLine(state: state, layout: layout).tabs(in: layout.tabs)
            return tabs.first { $0.rect.contains(point) }.map { .tab($0.pane) }
        }
        guard let slot = layout.slot(at: point) else { return nil }
        let inside = layout.inside(slot)
        guard inside.contains(point) else { return .pane(slot.pane) }
        return target(at: point, of: slot.pane, in: inside, layout) ?? .pane(slot.pane)
    }

    private func target(at point: Point, of pane: PaneName, in inside: Rect, _ layout: ScreenLayout)
        -> PointerTarget?
    {
        switch pane {
        case .nodes: return picture?.target(at: point).map(PointerTarget.cluster)
        case .time: return timeline?.target(at: point)
        case .messages where state.selection.side == .messages:
            return MessagesView(context: state.sideContext).message(at: point, in: inside).map {
                .cluster(.message($0))
            }
        case .history:
            let (lines, past) = history.shownLines(in: inside)
            guard past.contains(point), point.y - past.y < lines.count else { return nil }
            switch lines[point.y - past.y] {
            case .row(let row): return .row(row)
            case .entry(let entry): return .pastEntry(entry)
            }
        case .messages, .snapshots, .why, .invariants, .log: return nil
        }
    }

    private var picture: (any Picture)? { state.layout.flatMap(state.pictured.picture) }

    /// Highlights the names of some nodes in the picture.
    func mark(_ nodes: some Sequence<NodeID>, on buffer: inout ScreenBuffer) {
        guard let picture else { return }
        for node in nodes {
            guard let start = picture.point(of: node) else { continue }
            let name = Rect(
                x: start.x, y: start.y, width: TextMetrics.width(state.l10n.name(node)), height: 1)
            buffer.paint(name, style: .notice)
            buffer.add([.reversed, .bold], to: name)
        }
    }

    private var history: HistoryView { HistoryView(state, state.layout) }

    /// The position of the terminal's cursor: in the prompt if one is open, otherwise on the
    /// selection in the focused pane.
    /// - Parameter drawn: this frame's picture, which saves building it again.
    package func cursor(in rect: Rect, drawn: (any Picture)? = nil) -> Point? {
        if modes.prompt != nil {
            return BottomLine(state: state, modes: modes).cursor(in: rect.row(rect.height - 1))
        }
        // A page has linear mode for screen readers, and its caret would cut through a name.
        guard modes.overlay == nil, !state.preferences.host.hasButtons else { return nil }
        let isInTable = state.selection.focus == .log || state.selectedNode != nil
        switch state.selection.focus {
        case .nodes, .log: return isInTable ? (drawn ?? picture)?.cursor : nil
        case .messages where state.selection.message != nil:
            if let point = (drawn ?? picture)?.cursor { return point }
        default: break
        }
        return selection(in: state.selection.focus)
    }

    /// The position of the menu's subject, which is the selected message or else a node; nil if it
    /// is not visible.
    var menuSubject: Point? {
        state.messageInFocus == nil || !state.isAmongMessages
            ? picture?.point(of: state.target) : selection(in: .messages)
    }

    private func selection(in pane: PaneName) -> Point? {
        guard let inside = state.inside(of: pane) else { return nil }
        switch pane {
        case .messages where state.selection.side == .messages:
            return MessagesView(context: state.sideContext).cursor(in: inside)
        case .history:
            let (lines, past) = history.shownLines(in: inside)
            let index = HistoryLine.selected(in: state).flatMap(lines.lastIndex)
            return index.map { Point(x: past.x, y: past.y + $0) }
        case .nodes, .log, .messages, .snapshots, .why, .invariants, .time: return nil
        }
    }
}

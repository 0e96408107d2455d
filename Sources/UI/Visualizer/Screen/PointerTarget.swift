import Debugger
import Narrators
import PictureParts
import RaftSim
import SideViews
import TerminalUI

/// The thing at a point of the screen. The mouse picks it, and the terminal's cursor is placed on
/// the selection so that screen readers and magnifiers follow it.
enum PointerTarget: Hashable {
    case pane(PaneName)
    /// A node, an entry, a ballot or a message.
    case cluster(PictureTarget)
    case row(Int)
    case pastEntry(PastEntry)
    case action(Action)
    /// The key bar's offer to write a caption.
    case newCaption
    case tab(PaneName)
    /// A view's name; nil for History.
    case view(SideView?)
    /// A point on the current branch: a number of moves and, between two moves, a time.
    case moment(moves: Int, time: VirtualTime?)
}

extension RootView {
    /// What a click at `point` hits; nil if nothing is there.
    func target(at point: Point) -> PointerTarget? {
        guard let layout = model.layout else { return nil }
        let opening = OpeningView(model, layout)
        if ClockView(model: model).area(in: layout.clockRow).contains(point) {
            return .action(
                model.isPresenting || model.lessonState.shownTour != nil ? .nextStop : .playOrPause)
        }
        if layout.bottom.contains(point) {
            return BottomLine(model: model, isOpening: opening?.offersKeys == true)
                .target(at: point, in: layout.bottom)
        }
        if let opening, opening.area.contains(point) {
            return opening.action(at: point).map(PointerTarget.action)
        }
        if layout.viewNames.contains(point),
            let name = ViewNames(model, in: layout.viewNames).target(at: point)
        {
            return name
        }
        if layout.tabs.contains(point) {
            let tabs = TabLine(model: model, layout: layout).tabs(in: layout.tabs)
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
        case .time:
            let area: Rect = StatusLine(model.pictured, layout).leaving(inside)
            return TimelineView(model, in: area).target(at: point)
        case .messages where model.selection.side == .messages:
            return MessagesView(context: model.sideContext).message(at: point, in: inside).map {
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

    private var picture: (any Picture)? { model.layout.flatMap(model.pictured.picture) }

    private var history: HistoryView { HistoryView(model, model.layout) }

    /// The position of the terminal's cursor: in the prompt if one is open, otherwise on the
    /// selection in the focused pane.
    /// - Parameter drawn: this frame's picture, which saves building it again.
    package func cursor(in rect: Rect, drawn: (any Picture)? = nil) -> Point? {
        if model.input.prompt != nil {
            return BottomLine(model: model).cursor(in: rect.row(rect.height - 1))
        }
        guard model.input.overlay == nil else { return nil }
        let isInTable = model.selection.focus == .log || model.selectedNode != nil
        switch model.selection.focus {
        case .nodes, .log: return isInTable ? (drawn ?? picture)?.cursor : nil
        case .messages where model.selection.message != nil:
            if let point = (drawn ?? picture)?.cursor { return point }
        default: break
        }
        return selection(in: model.selection.focus)
    }

    /// The position of the menu's subject, which is the selected message or else a node; nil if it
    /// is not visible.
    var menuSubject: Point? {
        model.messageInFocus == nil || !model.isAmongMessages
            ? picture?.point(of: model.target) : selection(in: .messages)
    }

    private func selection(in pane: PaneName) -> Point? {
        guard let inside = model.inside(of: pane) else { return nil }
        switch pane {
        case .messages where model.selection.side == .messages:
            return MessagesView(context: model.sideContext).cursor(in: inside)
        case .history:
            let (lines, past) = history.shownLines(in: inside)
            let index = HistoryLine.selected(in: model).flatMap(lines.lastIndex)
            return index.map { Point(x: past.x, y: past.y + $0) }
        case .nodes, .log, .messages, .snapshots, .why, .invariants, .time: return nil
        }
    }
}

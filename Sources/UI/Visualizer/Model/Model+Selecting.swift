import Controls
import Debugger
import Localization
import Narrators
import NodeRing
import Panes
import RaftSim
import SideViews
import TerminalUI
import UIState

/// Moves the focus and the selection among the panes, and within them.
extension Model {
    mutating func moveFocus(by change: Int) {
        let panes = state.layout?.reachable ?? PaneName.allCases
        selection.moveFocus(by: change, among: panes, in: world)
    }

    mutating func cycleSideView(by change: Int) {
        let isHidden = state.layout?.rect(of: .messages) == nil
        let replacesHistory = state.layout?.rect(of: .history) == nil
        selection.cycleSide(
            by: change, isHidden: isHidden, replacesHistory: replacesHistory, in: world)
    }

    /// Shows the view whose name was clicked; nil is History.
    mutating func showNamedView(_ view: SideView?) {
        let names: Rect? = state.layout?.viewNames
        let wasZoomed: Bool = selection.isZoomed
        selection.show(side: view)
        guard view == nil, state.layout?.viewNames != names else { return }
        // History takes the view's place as a pane, so that the names stay under the pointer.
        selection.focus = .history
        selection.isZoomed = wasZoomed
    }

    mutating func moveVertically(_ action: Action) {
        let turnsPages = [.pageUp, .pageDown].contains(action) && state.pageKeysTurnPages
        if turnsPages, turnPage(forward: action == .pageDown) { return }
        if let rows = state.rowsMoved(by: action) { moveSelection(in: selection.focus, by: rows) }
    }

    mutating func askForFilter() {
        // The trailing space lets the user type another word right away.
        open(Prompt(.filter, text: state.filter.isEmpty ? "" : state.filter.text(l10n) + " "))
    }

    mutating func inspectNextMessage() {
        state.pause()
        guard let message = state.nextMessageToInspect else { return }
        apply(Inspector(state: state).open(message: message))
    }

    mutating func moveSelection(in pane: PaneName, by change: Int) {
        switch pane {
        case .nodes, .log: selection.moveNode(by: change, in: world)
        case .messages: moveInSideView(by: change)
        case .history where abs(change) == 1: moveLine(by: change)
        case .history, .why, .time: moveRow(by: change)
        case .snapshots:
            selection.snapshotsOffset = scrolled(
                selection.snapshotsOffset, by: change, of: .snapshots, in: .snapshots)
        case .invariants: break
        }
    }

    /// Selects the neighboring line of History, which may be an entry between two rows.
    private mutating func moveLine(by change: Int) {
        switch HistoryLine.neighbor(in: state, by: change) {
        case .entry(let entry):
            select(entry)
            // Without the focus, History has no lines for entries.
            if selection.focus != .history { selection.entry = nil }
        case .row(let row): state.selectedRow = row
        case nil: state.selectedRow = nil
        }
    }

    /// Selects another row. Moving past the newest one goes back to following the newest.
    private mutating func moveRow(by change: Int) {
        let rows = state.visibleRows
        guard !rows.isEmpty else { return }
        let next = (state.selectedRow.flatMap(rows.offset) ?? rows.count) + change
        state.selectedRow = next >= rows.count ? nil : rows[max(0, next)]
    }

    mutating func scrollSide(by change: Int) {
        selection.sideOffset = scrolled(
            selection.sideOffset, by: change, of: selection.side, in: .messages)
    }

    /// A view's new scroll offset, limited to what its pane's current size allows.
    private func scrolled(_ offset: Int, by change: Int, of view: SideView, in pane: PaneName)
        -> Int
    {
        let last =
            state.inside(of: pane).map { self.state.pane(of: view).lastOffset($0) } ?? 0
        return min(max(0, min(offset, last) + change), last)
    }

    /// Copies the text of the focused pane to the clipboard.
    mutating func copyFocusedPane() {
        guard let rect = state.inside(of: selection.focus == .log ? .nodes : selection.focus) else {
            return
        }
        var buffer = ScreenBuffer(size: size, glyphs: glyphs)
        RootView(self).render(in: buffer.bounds, on: &buffer)
        state.copy(buffer.text(in: rect), titled: selection.focus.title(side: selection.side, l10n))
    }

    /// Selects a history row, raising the level of detail or clearing the filter if either hides
    /// it.
    package mutating func select(row: Int) {
        state.selectedRow = row
        playback.detail = max(playback.detail, state.story.rows[row].level)
        if !state.filter.isEmpty,
            !state.filter.shows(state.story.rows[row], of: state.story.events, l10n)
        {
            state.filter = HistoryFilter()
        }
    }

    /// Selects the next or previous history row that contains the search text.
    mutating func findNext(forward: Bool) {
        state.scanWholeBranch()
        let rows = state.visibleRows
        let here = state.selectedRow ?? state.story.rows.endIndex
        let needle = input.search.lowercased()
        let ordered = forward ? rows.filter { $0 > here } : rows.filter { $0 < here }.reversed()
        for row in ordered
        where state.headline(of: state.story.rows[row]).lowercased().containsSubstring(needle) {
            state.selectedRow = row
            selection.focus = .history
            return
        }
        guard
            let entry = state.nextMatch(
                among: state.pastEntries(withActions: false), forward: forward)
        else {
            return state.showNotice(state.noMatch(forward: forward))
        }
        selection.focus = .history
        select(entry)
    }

    mutating func moveInSideView(by change: Int) {
        switch state.pane(of: selection.side).move(change) {
        case .scroll: scrollSide(by: change)
        case .node: selection.moveNode(by: change, in: world)
        case .message(let number): selection.message = number
        case .request(let number): selection.request = number
        }
    }

    /// Says why the screen opens with the rows, if the user has asked for the ring.
    mutating func explainMissingRing() {
        guard preferences.lessonPicture == .ring, input.notice == nil,
            let reason = state.reasonAgainstRing
        else { return }
        state.showNotice(reason)
    }

    mutating func switchPicture() {
        selection.picture = selection.picture == .ring ? .rows : .ring
        if selection.picture == .ring, state.layout?.ring == nil {
            input.notice = Notice(l10n.say("ring.behindPane", "key" => l10n.key(.back)))
        }
    }
}

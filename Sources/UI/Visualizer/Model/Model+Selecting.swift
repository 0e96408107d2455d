import Debugger
import Localization
import Narrators
import RaftSim
import SideViews
import TerminalUI

/// Moves the focus and the selection among the panes, and within them.
extension Model {
    mutating func moveFocus(by change: Int) {
        let panes = layout?.reachable ?? PaneName.allCases
        selection.moveFocus(by: change, among: panes, in: world)
    }

    mutating func cycleSideView(by change: Int) {
        let isHidden = layout?.rect(of: .messages) == nil
        let replacesHistory = layout?.rect(of: .history) == nil
        selection.cycleSide(
            by: change, isHidden: isHidden, replacesHistory: replacesHistory, in: world)
    }

    /// Shows the view whose name was clicked; nil is History.
    mutating func showNamedView(_ view: SideView?) {
        let names: Rect? = layout?.viewNames
        let wasZoomed: Bool = selection.isZoomed
        selection.show(side: view)
        guard view == nil, layout?.viewNames != names else { return }
        // History takes the view's place as a pane, so that the names stay under the pointer.
        selection.focus = .history
        selection.isZoomed = wasZoomed
    }

    mutating func moveVertically(_ action: Action) {
        let turnsPages = [.pageUp, .pageDown].contains(action) && pageKeysTurnPages
        if turnsPages, turnPage(forward: action == .pageDown) { return }
        if let rows = rowsMoved(by: action) { moveSelection(in: selection.focus, by: rows) }
    }

    mutating func askForFilter() {
        // The trailing space lets the user type another word right away.
        open(Prompt(.filter, text: filter.isEmpty ? "" : filter.text(l10n) + " "))
    }

    mutating func inspectNextMessage() {
        pause()
        guard let message = nextMessageToInspect else { return }
        apply(Inspector(model: self).open(message: message))
    }

    mutating func moveInLog(by change: Int) {
        let before: Selection = selection
        selection.moveInLog(by: change, in: world)
        guard selection == before, selection.focus != .log else { return }
        showNotice(
            l10n.say(
                "notice.nothingToScroll",
                "forward" => l10n.key(.stepForward), "back" => l10n.key(.stepBack)))
    }

    /// The number of rows in one page of the focused pane.
    private var page: Int {
        max(1, (inside(of: selection.focus)?.height ?? 10) - 2)
    }

    /// How many rows down an action moves in the focused pane; nil if it is not such a move.
    func rowsMoved(by action: Action) -> Int? {
        switch action {
        case .up: -1
        case .down: 1
        case .pageUp: -page
        case .pageDown: page
        case .halfPageUp: -max(1, page / 2)
        case .halfPageDown: max(1, page / 2)
        default: nil
        }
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
        switch HistoryLine.neighbor(in: self, by: change) {
        case .entry(let entry):
            select(entry)
            // Without the focus, History has no lines for entries.
            if selection.focus != .history { selection.entry = nil }
        case .row(let row): selectedRow = row
        case nil: selectedRow = nil
        }
    }

    /// Selects another row. Moving past the newest one goes back to following the newest.
    private mutating func moveRow(by change: Int) {
        let rows = visibleRows
        guard !rows.isEmpty else { return }
        let next = (selectedRow.flatMap(rows.offset) ?? rows.count) + change
        selectedRow = next >= rows.count ? nil : rows[max(0, next)]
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
            inside(of: pane).map { self.pane(of: view).lastOffset($0) } ?? 0
        return min(max(0, min(offset, last) + change), last)
    }

    /// The area inside a pane's frame; nil if the pane is not on the screen.
    func inside(of pane: PaneName) -> Rect? {
        layout.flatMap { layout in layout.slots.first { $0.pane == pane }.map(layout.inside) }
    }

    /// Copies the text of the focused pane to the clipboard.
    mutating func copyFocusedPane() {
        guard let rect = inside(of: selection.focus == .log ? .nodes : selection.focus) else {
            return
        }
        var buffer = ScreenBuffer(size: size, glyphs: glyphs)
        RootView(self).render(in: buffer.bounds, on: &buffer)
        let text = buffer.text(in: rect)
        input.clipboard = text
        let title = selection.focus.title(side: selection.side, l10n)
        let lines = text.split(separator: "\n").count
        showNotice(l10n.say("screen.linesCopiedWhereThe", "title" => title, "lines" => lines))
    }

    /// Selects a history row, raising the level of detail or clearing the filter if either hides
    /// it.
    mutating func select(row: Int) {
        selectedRow = row
        playback.detail = max(playback.detail, story.rows[row].level)
        if !filter.isEmpty, !filter.shows(story.rows[row], of: story.events, l10n) {
            filter = HistoryFilter()
        }
    }

    /// Shows only some rows of the history; an empty line shows all.
    mutating func filter(by line: String) {
        filter = HistoryFilter(line, among: world.nodes.map { $0.id })
        selectedRow = nil
    }

    /// Selects the next or previous history row that contains the search text.
    mutating func findNext(forward: Bool) {
        scanWholeBranch()
        let rows = visibleRows
        let here = selectedRow ?? story.rows.endIndex
        let needle = input.search.lowercased()
        let ordered = forward ? rows.filter { $0 > here } : rows.filter { $0 < here }.reversed()
        for row in ordered
        where headline(of: story.rows[row]).lowercased().containsSubstring(needle) {
            selectedRow = row
            selection.focus = .history
            return
        }
        guard let entry = nextMatch(among: pastEntries(withActions: false), forward: forward) else {
            return showNotice(noMatch(forward: forward))
        }
        selection.focus = .history
        select(entry)
    }

    func noMatch(forward: Bool) -> Notice {
        .error(
            l10n.say(
                forward ? "notice.noLaterRowSays" : "notice.noEarlierRowSays",
                "search" => input.search))
    }
}

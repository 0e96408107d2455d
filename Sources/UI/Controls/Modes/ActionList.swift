import Narrators
import TerminalUI
import UIState

/// Makes History list only the actions and captions, so that the user can pick one to change.
///
/// All keys keep working, but moving and searching go from entry to entry. The list closes when
/// History loses the focus, as it does on escape.
struct ActionList: Mode {
    let layer = ModeLayer.actionList

    /// The actions that change the selected entry; empty if there is none.
    static func edits(in state: ScreenState) -> [Action] {
        guard let entry = state.selectedEntry else { return [] }
        return [.remove, .edit, .insert]
            + (entry.narrated == nil ? [.moveEarlier, .moveLater] : [])
    }

    func handle(action: Action, in state: ScreenState) -> [Effect]? {
        switch action {
        case .searchNext: find(forward: true, in: state)
        case .searchPrevious: find(forward: false, in: state)
        case .goStart: state.allEntries().prefix(1).map(Effect.selectEntry)
        case .goTip: state.allEntries().suffix(1).map(Effect.selectEntry)
        default: state.rowsMoved(by: action).map { move(by: $0, in: state) }
        }
    }

    /// Why and the timeline follow History's selection, so the wheel moves the list there too.
    func handle(mouse event: MouseEvent, in state: ScreenState) -> [Effect]? {
        guard let rows = event.scrolledRows else { return nil }
        let pane = state.layout?.slot(at: event.point)?.pane
        return [.history, .why, .time].contains(pane) ? move(by: rows, in: state) : nil
    }

    func hints(in state: ScreenState) -> Hints? {
        let own: [Action] = Self.edits(in: state) + [.back, .help]
        return .actions(
            own,
            labels: [.back: state.l10n.say("status.close")])
    }

    private func move(by rows: Int, in state: ScreenState) -> [Effect] {
        let entries = state.allEntries()
        guard !entries.isEmpty else { return [] }
        let here = state.selection.entry.flatMap(entries.lastIndex) ?? entries.count
        return [.selectEntry(entries[min(max(here + rows, 0), entries.count - 1)])]
    }

    private func find(forward: Bool, in state: ScreenState) -> [Effect] {
        guard let entry = state.nextMatch(among: state.allEntries(), forward: forward) else {
            return [.show(state.noMatch(forward: forward))]
        }
        return [.selectEntry(entry)]
    }
}

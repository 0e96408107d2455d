import Narrators
import TerminalUI

/// Makes History list only the actions and captions, so that the user can pick one to change.
///
/// All keys keep working, but moving and searching go from entry to entry. The list closes when
/// History loses the focus, as it does on escape.
struct ActionList: Mode {
    let layer = ModeLayer.actionList

    /// The actions that change the selected entry; empty if there is none.
    static func edits(in model: Model) -> [Action] {
        guard let entry = model.selectedEntry else { return [] }
        return [.remove, .edit, .insert]
            + (entry.narrated == nil ? [.moveEarlier, .moveLater] : [])
    }

    func handle(action: Action, in model: Model) -> [Effect]? {
        switch action {
        case .searchNext: find(forward: true, in: model)
        case .searchPrevious: find(forward: false, in: model)
        case .goStart: model.allEntries().prefix(1).map(Effect.selectEntry)
        case .goTip: model.allEntries().suffix(1).map(Effect.selectEntry)
        default: model.rowsMoved(by: action).map { move(by: $0, in: model) }
        }
    }

    /// Why and the timeline follow History's selection, so the wheel moves the list there too.
    func handle(mouse event: MouseEvent, in model: Model) -> [Effect]? {
        guard let rows = event.scrolledRows else { return nil }
        let pane = model.layout?.slot(at: event.point)?.pane
        return [.history, .why, .time].contains(pane) ? move(by: rows, in: model) : nil
    }

    func hints(in model: Model) -> Hints? {
        let own: [Action] = Self.edits(in: model) + [.back, .help]
        return .actions(
            own,
            labels: [.back: model.l10n.say("status.close")])
    }

    private func move(by rows: Int, in model: Model) -> [Effect] {
        let entries = model.allEntries()
        guard !entries.isEmpty else { return [] }
        let here = model.selection.entry.flatMap(entries.lastIndex) ?? entries.count
        return [.selectEntry(entries[min(max(here + rows, 0), entries.count - 1)])]
    }

    private func find(forward: Bool, in model: Model) -> [Effect] {
        guard let entry = model.nextMatch(among: model.allEntries(), forward: forward) else {
            return [.show(model.noMatch(forward: forward))]
        }
        return [.selectEntry(entry)]
    }
}

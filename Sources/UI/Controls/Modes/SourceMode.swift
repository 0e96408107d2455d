import Narrators
import TerminalUI
import UIState

/// Lasts while the Source pane is open. The pane performs its actions in `SourcePane.perform`,
/// because some of them, such as continuing to a breakpoint, also work while it is closed.
struct SourceMode: Mode {
    let layer = ModeLayer.source

    /// The pane may cover the others, so they get no clicks.
    func handle(mouse event: MouseEvent, in state: ScreenState) -> [Effect]? {
        event.scrolledRows.map { [.trigger($0 < 0 ? .up : .down)] } ?? []
    }

    func hints(in state: ScreenState) -> Hints? {
        let moves: [Action] = [.down, .right, .why, .inspect, .nextPane]
        var labels: [Action: String] = [:]
        for action in moves + [.source] {
            labels[action] = state.l10n.say(.member(action.rawValue, of: "source.hint"))
        }
        return .actions(moves + [.breakpoint, .editor, .source, .rebuild, .help], labels: labels)
    }
}

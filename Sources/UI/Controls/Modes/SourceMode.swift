import Narrators
import TerminalUI
import UIState

/// Lasts while the Source pane is open. The pane performs its actions in `SourcePane.perform`,
/// because some of them, such as continuing to a breakpoint, also work while it is closed.
struct SourceMode: Mode {
    let layer = ModeLayer.source

    /// The pane may cover the others, so only the hints in the last row can be clicked.
    func handle(mouse event: MouseEvent, in state: ScreenState) -> [Effect]? {
        let isOnHints = event.point.y >= state.size.height - 1
        guard !isOnHints else { return nil }
        return switch event.kind {
        case .wheelUp: [.trigger(.up)]
        case .wheelDown: [.trigger(.down)]
        case .click, .rightClick: []
        }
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

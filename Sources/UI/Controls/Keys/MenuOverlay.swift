import Narrators
import TerminalUI
import UIState

/// The menu of actions for the selection. Playback pauses while it is open, so that the items do
/// not change while the user chooses.
package struct MenuOverlay: KeyedOverlay {
    package static let action = Action.menu
    /// The letters that move in the menu, or close it.
    static let ownKeys = "jkq"

    private var selected = 0
    private let wasPlaying: Bool

    package init(in state: ScreenState) { wasPlaying = state.playback.isPlaying }

    package var effectsOfOpening: [Effect] { [.setPlaying(false)] }
    package var effectsOfClosing: [Effect] { [.setPlaying(wasPlaying)] }

    package mutating func handle(_ key: Key, in state: ScreenState) -> [Effect]? {
        let items = state.menu
        let last = items.count - 1
        selected = min(selected, last)
        switch key {
        case .up, .character("k"): selected = selected == 0 ? last : selected - 1
        case .down, .character("j"): selected = selected == last ? 0 : selected + 1
        case .left: selected = max(selected - grid(in: state).rows, 0)
        case .right: selected = min(selected + grid(in: state).rows, last)
        case .escape, .control("c"), .character("q"): return [.close]
        case .enter: return choose(items[selected])
        default:
            if case .character(let typed) = key,
                let item = items.first(where: { $0.key == typed || $0.directKey == typed })
            {
                return choose(item)
            }
            // The keys that act on the cluster work here as they do everywhere.
            let action = state.preferences.keyMap.action(of: key)
            guard let action, action.row.group == .cluster else { return nil }
            return action == Self.action ? [.close] : [.close, .trigger(action)]
        }
        return []
    }

    package func handle(item: Int, in state: ScreenState) -> [Effect]? { choose(state.menu[item]) }

    package func render(_ state: ScreenState, in screen: Rect, on buffer: inout ScreenBuffer) {
        menu(in: state).render(in: screen, on: &buffer)
    }

    package var content: OverlayContent? { .menu }

    private func menu(in state: ScreenState) -> ActionMenu {
        ActionMenu(state: state, selected: selected)
    }

    private func grid(in state: ScreenState) -> ActionMenu.Grid {
        menu(in: state).grid(in: Rect(state.size))
    }

    private func choose(_ item: MenuItem) -> [Effect] {
        if let reason = item.disabledReason { return [.show(.error("\(item.title): \(reason)"))] }
        return [.close, .choose(item)]
    }
}

import Narrators
import TerminalUI

extension KeyMap {
    /// Presses the first key of an action; nil if it has none.
    package func click(for action: Action) -> Click? {
        bindings(to: action).first.map { .keys($0.keys) }
    }
}

extension ScreenBuffer {
    /// Lets a click perform these actions, wherever the text in `rect` names their keys.
    package mutating func offer(
        _ actions: [Action], namedIn rect: Rect, withLabels: Bool, _ keyMap: KeyMap
    ) {
        for binding in actions.compactMap({ keyMap.bindings(to: $0).first }) {
            offer(binding.keys, named: binding.name, in: rect, withLabel: withLabels)
        }
    }
}

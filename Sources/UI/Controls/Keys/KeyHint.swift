import Narrators
import RaftSim
import TerminalUI
import UIState

/// A key with its label, as the key bar shows it.
struct KeyHint {
    let target: PointerTarget
    /// The columns of its place, with a blank on each side.
    let width: Int
    private let key: String
    private let label: String
    private let isEnabled: Bool

    /// - Parameters:
    ///   - label: for an action that doesn't have its usual meaning, or its usual limits.
    ///   - namesNode: whether there is room to say which node the action applies to.
    /// - Returns: nil if the action has no key, or never applies to this kind of cluster.
    init?(_ action: Action, label: String? = nil, namesNode: Bool = true, in state: ScreenState) {
        let actsOnWatchedCluster: Bool = action.row.group == .cluster && !state.takesCommands
        guard !actsOnWatchedCluster, state.backend.refusal(of: action, state.l10n) == nil,
            let binding = state.preferences.keyMap.bindings(to: action).first
        else { return nil }
        let labels = KeyLabels(state: state, namesNodes: namesNode)
        self.init(
            .action(action), key: binding.name, label: label ?? labels.label(for: action),
            reserving: label == nil ? labels.reservedWidth(for: action) : 0,
            isEnabled: label != nil || action.disabledReason(in: state) == nil)
    }

    private init(
        _ target: PointerTarget, key: String, label: String, reserving: Int = 0,
        isEnabled: Bool = true
    ) {
        self.target = target
        self.key = key
        self.label = label
        self.isEnabled = isEnabled
        width = TextMetrics.width(" \(key)  ") + max(reserving, TextMetrics.width(label))
    }

    /// Both keys for the speed, in one place. A click makes it faster.
    static func speed(in state: ScreenState) -> KeyHint? {
        let keys: [String] = [Action.slower, .faster].compactMap {
            state.preferences.keyMap.bindings(to: $0).first?.name
        }
        guard keys.count == 2 else { return nil }
        let separator: String = keys.allSatisfy { $0.count == 1 } ? "" : " "
        return KeyHint(
            .action(.faster), key: keys.joined(separator: separator),
            label: state.l10n.say("status.speed"))
    }

    /// A caption has no key of its own, but a command.
    static func caption(in state: ScreenState) -> KeyHint? {
        state.preferences.keyMap.bindings(to: .command).first.map {
            KeyHint(.newCaption, key: $0.name + "say", label: state.l10n.say("status.caption"))
        }
    }

    var line: StyledLine {
        StyledLine([
            StyledLine.Span(" \(key)", isEnabled ? .hintKey : .border, isEnabled ? .bold : []),
            StyledLine.Span(" \(label)", isEnabled ? .hint : .border),
        ])
    }
}

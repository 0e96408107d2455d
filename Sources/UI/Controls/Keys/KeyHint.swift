import Localization
import Narrators
import RaftSim
import TerminalUI
import UIState

/// A key with its label. It is also a button: a click on it presses the key.
package struct KeyHint: Sendable {
    /// Nil for a mode's own key.
    package let action: Action?
    package let keys: [Key]
    package let key: String
    package let label: String
    package let isEnabled: Bool
    /// The columns of its place, with a blank on each side.
    let width: Int
    /// If it stands for two keys, the one that is named first.
    private var opposite: KeyBinding?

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
            action, binding.keys, key: binding.name, label: label ?? labels.label(for: action),
            reserving: label == nil ? labels.reservedWidth(for: action) : 0,
            isEnabled: label != nil || action.disabledReason(in: state) == nil)
    }

    /// A mode's own key.
    init(_ key: Key, _ label: String) { self.init(nil, [key], key: key.name, label: label) }

    private init(
        _ action: Action?, _ keys: [Key], key: String, label: String, reserving: Int = 0,
        isEnabled: Bool = true
    ) {
        self.action = action
        self.keys = keys
        self.key = key
        self.label = label
        self.isEnabled = isEnabled
        width = TextMetrics.width(" \(key)  ") + max(reserving, TextMetrics.width(label))
    }

    static func close(_ l10n: Localizer) -> KeyHint { KeyHint(.escape, l10n.say("status.close")) }

    /// Both keys for the speed, in one place.
    static func speed(in state: ScreenState) -> KeyHint? {
        let keyMap: KeyMap = state.preferences.keyMap
        guard let slower = keyMap.bindings(to: .slower).first,
            let faster = keyMap.bindings(to: .faster).first
        else { return nil }
        let separator: String = slower.name.count == 1 && faster.name.count == 1 ? "" : " "
        var hint = KeyHint(
            .faster, faster.keys, key: slower.name + separator + faster.name,
            label: state.l10n.say("status.speed"))
        hint.opposite = slower
        return hint
    }

    /// A caption has no key of its own, but a command.
    static func caption(in state: ScreenState) -> KeyHint? {
        state.preferences.keyMap.bindings(to: .command).first.map { binding in
            let keys: [Key] = binding.keys + "say ".map { .character($0) }
            return KeyHint(
                nil, keys, key: binding.name + "say", label: state.l10n.say("status.caption"))
        }
    }

    var line: StyledLine {
        let (style, modifiers): (StyleRole, Modifiers) =
            isEnabled ? (.hintKey, .bold) : (.border, [])
        let first: String = opposite?.name ?? ""
        var line = StyledLine()
        line.append(" " + first, style, modifiers, click: .keys(opposite?.keys ?? keys))
        line.append(String(key.dropFirst(first.count)), style, modifiers, click: .keys(keys))
        line.append(" \(label)", isEnabled ? .hint : .border, click: .keys(keys))
        return line
    }
}

extension KeyMap {
    private static let repeatable: Set<Action> = [
        .stepForward, .stepBack, .tick, .tickBack, .slower, .faster, .nextStop, .previousStop,
        .pageDown, .pageUp, .up, .down, .left, .right, .nextView, .why, .visitedBack,
    ]

    /// Whether two quick clicks on a button with these keys mean to press them twice.
    func repeats(_ keys: [Key]) -> Bool {
        keys.count == 1 && action(of: keys[0]).map(Self.repeatable.contains) == true
    }
}

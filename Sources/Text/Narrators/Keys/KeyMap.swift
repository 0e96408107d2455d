import TerminalUI

/// A single key or a two-key sequence.
package enum KeyBinding: Hashable, Sendable {
    case key(Key)
    case pair(KeyPair)

    /// Parses `x`, `ctrl-d` or a pair such as `gg`; nil for anything else.
    package init?(name: String) {
        if let key = Key(name: name) {
            self = .key(key)
        } else if name.count == 2, let first = name.first, let last = name.last,
            !first.isWhitespace, !last.isWhitespace
        {
            self = .pair(KeyPair(first, last))
        } else {
            return nil
        }
    }

    /// The keys to press.
    package var keys: [Key] {
        switch self {
        case .key(let key): [key]
        case .pair(let pair): [pair.first, pair.second]
        }
    }

    package var name: String {
        switch self {
        case .key(let key): key.name
        case .pair(let pair): pair.name
        }
    }

    /// Whether two bindings conflict: they are equal, or one is the first key of the other.
    fileprivate func collides(with other: KeyBinding) -> Bool {
        switch (self, other) {
        case (.key(let key), .pair(let pair)), (.pair(let pair), .key(let key)): pair.first == key
        case (.key, .key), (.pair, .pair): self == other
        }
    }
}

/// Maps keys to actions: the defaults of `Action.table` with the user's changes.
///
/// While a walkthrough is presented, the presentation keys take precedence; the two sets may
/// overlap.
package struct KeyMap: Equatable, Sendable {
    /// The bindings that differ from the table's defaults, by action.
    private var changed: [Action: [KeyBinding]] = [:]
    /// The conflicts between bindings, in the order in which they were found.
    package private(set) var clashes: [Clash] = []
    /// Lookup tables for key presses, derived from the bindings: each key's actions, and the second
    /// keys that may follow it, in table order.
    private var actions: [Key: [Action]] = [:]
    private var seconds: [Key: [(second: Key, action: Action)]] = [:]

    package static let standard = KeyMap()

    /// Two actions that were bound to the same key.
    package struct Clash: Equatable, Sendable {
        package let binding: KeyBinding
        package let winner: Action
        package let loser: Action

    }

    package init() { index() }

    /// - Parameter custom: custom keys by action; an empty list disables the action. A custom key
    ///   overrides a default one. If two custom keys clash, the action earlier in the table wins.
    package init(_ custom: [Action: [KeyBinding]]) {
        changed = custom.filter { $0.value != $0.key.row.bindings }
        for isForPresenting in [false, true] {
            let rows = Action.table.filter { $0.isForPresenting == isForPresenting }
            var taken: [(binding: KeyBinding, by: Action)] = []
            let customized = rows.filter { custom[$0.action] != nil }
            for row in customized + rows.filter({ custom[$0.action] == nil }) {
                let free = bindings(to: row.action).filter { binding in
                    guard let first = taken.first(where: { $0.binding.collides(with: binding) })
                    else {
                        return true
                    }
                    clashes.append(Clash(binding: binding, winner: first.by, loser: row.action))
                    return false
                }
                taken += free.map { ($0, row.action) }
                if free != row.bindings { changed[row.action] = free }
            }
        }
        index()
    }

    private mutating func index() {
        for row in Action.table {
            for key in keys(of: row.action) { actions[key, default: []].append(row.action) }
            for pair in pairs(of: row.action) {
                seconds[pair.first, default: []].append((pair.second, row.action))
            }
        }
    }

    package static func == (one: KeyMap, other: KeyMap) -> Bool {
        one.changed == other.changed && one.clashes == other.clashes
    }

    /// An action's bindings; hints show the first. Empty if the action is disabled.
    package func bindings(to action: Action) -> [KeyBinding] {
        changed[action] ?? action.row.bindings
    }

    /// An action's single-key bindings.
    package func keys(of action: Action) -> [Key] {
        bindings(to: action).compactMap { binding in
            if case .key(let key) = binding { key } else { nil }
        }
    }

    /// An action's two-key bindings.
    package func pairs(of action: Action) -> [KeyPair] {
        bindings(to: action).compactMap { binding in
            if case .pair(let pair) = binding { pair } else { nil }
        }
    }

    /// The action of a key.
    /// - Parameter isPresenting: whether the presentation keys take precedence.
    package func action(of key: Key, isPresenting: Bool = false) -> Action? {
        let actions = actions[key] ?? []
        let own = isPresenting ? actions.first { $0.row.isForPresenting } : nil
        return own ?? actions.first { !$0.row.isForPresenting }
    }

    /// Whether a key is bound, on its own or as the first key of a pair.
    package func isBound(_ key: Key) -> Bool { actions[key] != nil || startsPair(key) }

    /// The key itself if it is bound, and otherwise the key in its place on a Latin keyboard.
    package func boundForm(of key: Key) -> Key { isBound(key) ? key : key.onLatinKeyboard }

    /// Whether another key must follow.
    package func startsPair(_ key: Key) -> Bool { !continuations(of: key).isEmpty }

    /// What may follow the first key of a pair.
    package func continuations(of first: Key) -> [(second: Key, action: Action)] {
        seconds[first] ?? []
    }
}

extension ActionRow {
    /// The action's default bindings.
    package var bindings: [KeyBinding] { keys.map(KeyBinding.key) + pairs.map(KeyBinding.pair) }
}

extension Action {
    /// The name in configuration files: `stepForward` is `step-forward`, `select1` is `select-1`.
    package var configName: String {
        var name = ""
        for character in rawValue {
            if character.isUppercase || character.isNumber { name += "-" }
            name += character.lowercased()
        }
        return name
    }

    package init?(configName: String) {
        guard let found = Action.allCases.first(where: { $0.configName == configName }) else {
            return nil
        }
        self = found
    }
}

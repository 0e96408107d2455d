import Narrators
import TerminalUI
import UIState

/// Places the keys in the bottom row. In free play, a key's place depends only on the row's width,
/// so a key that doesn't apply is dimmed and moves no other.
struct KeyBar {
    private var places: [(hint: KeyHint, rect: Rect)] = []
    private let row: Rect

    /// The keys of free play that never move, from left to right, if they have room. `faster`
    /// stands for the speed.
    private static let staying: [Action] = [
        .playOrPause, .stepForward, .stepBack, .tick, .faster, .propose, .fault, .help,
    ]
    /// All keys of free play in the order in which they get their places. `command` stands for a
    /// caption.
    private static let priority: [Action] = [
        .playOrPause, .stepForward, .help, .propose, .fault, .partition, .why, .picture, .stepBack,
        .quit, .tick, .faster, .menu, .command, .whatIf, .visitedBack,
    ]
    /// In a narrower row, the keys don't name their nodes, and healing takes the partition's place.
    private static let roomyWidth = 98
    /// The room for restarting a node and, in a roomy row, for healing too.
    private static let repairColumns = (narrow: 11, roomy: 22)

    init(_ hints: Hints, in row: Rect, _ state: ScreenState) {
        self.row = row
        guard !state.preferences.host.hasButtons else { return }
        if case .own(let own) = hints, state.chrome.namesKeys { placeList(own) }
        guard state.preferences.showsKeys else { return }
        switch hints {
        case .usual(let last): placeUsual(last: last, state)
        case .actions(let actions, let labels):
            placeList(actions.uniqued().compactMap { KeyHint($0, label: labels[$0], in: state) })
        case .own: break
        }
    }

    /// The last key needs no blank after it.
    private var columns: Int { row.width + 1 }

    private var end: Int { places.last?.rect.maxX ?? row.x }

    private mutating func append(_ hint: KeyHint, at x: Int) {
        places.append((hint, Rect(x: x, y: row.y, width: hint.width, height: 1)))
    }

    /// Help leads to all other keys, and escape out of a mode, so they keep their room.
    private mutating func placeList(_ hints: [KeyHint]) {
        let kept: KeyHint? =
            hints.first { $0.action == .help } ?? hints.first { $0.keys == [.escape] }
        var room: Int = columns - (kept?.width ?? 0)
        for hint in hints {
            if hint.keys != kept?.keys { room -= hint.width }
            if room >= 0 || hint.keys == kept?.keys { append(hint, at: end) }
        }
    }

    private var isRoomy: Bool { row.width >= Self.roomyWidth }

    /// - Parameter last: the keys that the moment calls for. They end the row.
    private mutating func placeUsual(last: [Action], _ state: ScreenState) {
        let healsInPlace: Bool = !isRoomy && last.contains(.healAll)
        var staying: [Action: KeyHint] = [:]
        var yielding: [KeyHint] = []
        let mainKeys: [KeyHint] = [Action.partition, .why].compactMap { hint(for: $0, state) }
        let kept: Int = mainKeys.reduce(0) { $0 + $1.width }
        let repairs: Int = isRoomy ? Self.repairColumns.roomy : Self.repairColumns.narrow
        var room: Int = columns - kept - repairs
        // Whoever has a font without braille must find the way back to the rows.
        let first: [Action] = state.wantsRing ? [.picture] : []
        for action in (first + Self.priority).uniqued() {
            let isHeal: Bool = healsInPlace && action == .partition
            guard let hint = hint(for: isHeal ? .healAll : action, state) else { continue }
            if Self.staying.contains(action), hint.width <= room {
                room -= hint.width
                staying[action] = hint
            } else {
                yielding.append(hint)
            }
        }
        for hint in Self.staying.compactMap({ staying[$0] }) { append(hint, at: end) }

        var limit: Int = row.x + columns
        var ending: [KeyHint] = []
        for action in last where !healsInPlace || action != .healAll {
            let start: Int = end + (Self.isMinor(action, state) ? kept : 0)
            guard let hint = hint(for: action, state), limit - hint.width >= start else { continue }
            limit -= hint.width
            ending.append(hint)
        }
        let others: [KeyHint] = yielding.filter { hint in
            !ending.contains { $0.keys == hint.keys }
        }
        placeYielding(others, before: limit)
        for hint in Self.moving([.healAll, .undo], toEndOf: ending) {
            append(hint, at: max(limit, end))
        }
    }

    /// Whether one of the last keys matters less than the partition and `w`.
    private static func isMinor(_ action: Action, _ state: ScreenState) -> Bool {
        action == .visitedBack || action == .back && KeyLabels(state: state).onlyDeselects
    }

    private mutating func placeYielding(_ hints: [KeyHint], before limit: Int) {
        var room: Int = limit - end
        let fitting: [KeyHint] = hints.filter { hint in
            room -= hint.width
            return room >= 0
        }
        for hint in Self.moving([.quit], toEndOf: fitting) { append(hint, at: end) }
    }

    private static func moving(_ actions: [Action], toEndOf hints: [KeyHint]) -> [KeyHint] {
        func isMoved(_ hint: KeyHint) -> Bool { hint.action.map(actions.contains) == true }
        return hints.filter { !isMoved($0) } + hints.filter(isMoved)
    }

    private func hint(for action: Action, _ state: ScreenState) -> KeyHint? {
        switch action {
        case .faster: KeyHint.speed(in: state)
        case .picture where state.reasonAgainstRing != nil: nil
        case .picture where state.selection.picture == .ring && state.layout?.ring == nil: nil
        case .command: KeyHint.caption(in: state)
        default: KeyHint(action, namesNode: isRoomy, in: state)
        }
    }

    func render(on buffer: inout ScreenBuffer) {
        for (hint, rect) in places { hint.line.render(in: rect.intersection(row), on: &buffer) }
    }
}

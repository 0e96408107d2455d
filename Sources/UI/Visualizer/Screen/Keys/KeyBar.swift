import Narrators
import TerminalUI

/// Places the keys in the bottom row. In free play, a key's place depends only on the row's width,
/// so a key that doesn't apply is dimmed and moves no other.
struct KeyBar {
    private var places: [(hint: KeyHint, rect: Rect)] = []
    private let row: Rect

    /// The keys of free play from left to right. `faster` stands for the speed, and `command` for
    /// a caption. Those up to `help` stay clear of the last places if they can.
    private static let order: [Action] = [
        .playOrPause, .stepForward, .stepBack, .tick, .faster, .propose, .fault, .help,
        .why, .menu, .partition, .whatIf, .visitedBack, .command, .quit,
    ]
    /// The same keys in the order in which they get their places.
    private static let priority: [Action] = [
        .playOrPause, .stepForward, .help, .propose, .fault, .stepBack, .why, .quit, .tick,
        .faster, .menu, .command, .partition, .whatIf, .visitedBack,
    ]
    /// Room for healing a partition and restarting a node.
    private static let lastColumns = " H heal  X restart n1".count

    init(_ hints: Hints, in row: Rect, _ model: Model) {
        self.row = row
        guard model.preferences.showsKeys else { return }
        switch hints {
        case .usual(let last): placeUsual(last: last.compactMap { KeyHint($0, in: model) }, model)
        case .actions(let actions, let labels):
            placeList(actions.uniqued().compactMap { KeyHint($0, label: labels[$0], in: model) })
        case .text: break
        }
    }

    /// The last key needs no blank after it.
    private var columns: Int { row.width + 1 }

    private var end: Int { places.last?.rect.maxX ?? row.x }

    private mutating func append(_ hint: KeyHint, at x: Int) {
        places.append((hint, Rect(x: x, y: row.y, width: hint.width, height: 1)))
    }

    /// Help leads to all other keys, so it keeps its room.
    private mutating func placeList(_ hints: [KeyHint]) {
        let help: KeyHint? = hints.first { $0.target == .action(.help) }
        var room: Int = columns - (help?.width ?? 0)
        for hint in hints {
            if hint.target != help?.target { room -= hint.width }
            if room >= 0 || hint.target == help?.target { append(hint, at: end) }
        }
    }

    private mutating func placeUsual(last: [KeyHint], _ model: Model) {
        let mayStay: ArraySlice<Action> = Self.order.prefix { $0 != .why }
        var staying: [Action: KeyHint] = [:]
        var yielding: [Action: KeyHint] = [:]
        var (room, roomToStay) = (columns, row.width - Self.lastColumns)
        for action in Self.priority {
            guard let hint = Self.hint(for: action, model), hint.width <= room else { continue }
            room -= hint.width
            if mayStay.contains(action), hint.width <= roomToStay {
                roomToStay -= hint.width
                staying[action] = hint
            } else {
                yielding[action] = hint
            }
        }
        for hint in Self.order.compactMap({ staying[$0] }) { append(hint, at: end) }

        var limit: Int = row.x + columns
        var ending: [KeyHint] = []
        for hint in last where limit - hint.width >= end {
            limit -= hint.width
            ending.append(hint)
        }
        for hint in Self.order.compactMap({ yielding[$0] }) {
            guard !ending.contains(where: { $0.target == hint.target }) else { continue }
            guard end + hint.width <= limit else { break }
            append(hint, at: end)
        }
        let repairs: [PointerTarget] = [.action(.healAll), .action(.undo)]
        let others: [KeyHint] = ending.filter { !repairs.contains($0.target) }
        for hint in others + ending.filter({ repairs.contains($0.target) }) {
            append(hint, at: max(limit, end))
        }
    }

    private static func hint(for action: Action, _ model: Model) -> KeyHint? {
        switch action {
        case .faster: KeyHint.speed(in: model)
        case .command: KeyHint.caption(in: model)
        default: KeyHint(action, in: model)
        }
    }

    func render(on buffer: inout ScreenBuffer) {
        for (hint, rect) in places { hint.line.render(in: rect.intersection(row), on: &buffer) }
    }

    func target(at point: Point) -> PointerTarget? {
        places.first { $0.rect.contains(point) }?.hint.target
    }
}

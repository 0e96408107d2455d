import Narrators
import RaftSim
import SideViews
import TerminalUI
import UIState

/// The views' names, followed by the key that cycles through them. They are the heading of History
/// and of each side view, which all start in the same row, so they stay under the pointer.
package struct ViewNames {
    private struct Name {
        /// Nil for History.
        let view: SideView?
        let text: String
        let rect: Rect
    }

    @Shared private var state: ScreenState
    private let names: [Name]
    private let row: Rect

    /// In a narrower row, only one blank parts the names.
    private static let airyWidth = 90
    private static let gap = 2

    /// Where the other views are not offered, History has just its own name.
    package init(_ state: ScreenState, in row: Rect) {
        _state = Shared(wrappedValue: state)
        self.row = row
        let all: [Name] = Self.names(in: row, state)
        let hasAll: Bool = Self.areWanted(state) && Self.fit(all, in: row)
        names = hasAll ? all : Array(all.prefix(1))
    }

    static func areOffered(in screen: Rect, _ state: ScreenState) -> Bool {
        let row: Rect = screen.withinMargins
        return areWanted(state) && fit(names(in: row, state), in: row)
    }

    /// A lesson's page and a hall have no use for the names, until the user opens a view.
    private static func areWanted(_ state: ScreenState) -> Bool {
        guard state.preferences.showsKeys else { return false }
        switch state.selection.focus {
        case .messages: return state.focusedPage?.focus.view == nil
        case .history: return true
        case .nodes, .log, .why, .time, .snapshots, .invariants:
            let isGuided: Bool = state.isPresenting || state.lessonState.tour != nil
            return !isGuided && state.arrangement != .hall
        }
    }

    private static func fit(_ names: [Name], in row: Rect) -> Bool {
        names.allSatisfy { $0.rect.maxX <= row.maxX }
    }

    private static func names(in row: Rect, _ state: ScreenState) -> [Name] {
        var x: Int = row.x + 1
        let views: [SideView?] = [nil] + SideView.available(in: state.world).map { $0 }
        return views.map { view in
            let text: String =
                view.map { state.l10n.say(.member($0.rawValue, of: "view.short")) }
                ?? state.l10n.say("screen.history")
            let width: Int = TextMetrics.width(text, glyphs: state.glyphs)
            defer { x += width + (row.width >= airyWidth ? gap : 1) }
            return Name(view: view, text: text, rect: Rect(x: x, y: row.y, width: width, height: 1))
        }
    }

    /// Marks the side view if one is on the screen, and otherwise History.
    /// - Parameter note: the view's own, for the right end of the row.
    /// - Returns: the room that is left for the legend.
    package func render(note: String, _ layout: ScreenLayout, on buffer: inout ScreenBuffer) -> Rect
    {
        let shown: SideView? = layout.rect(of: .messages) == nil ? nil : state.selection.side
        let isFocused: Bool = state.selection.focus == (shown == nil ? .history : .messages)
        let open: Modifiers = isFocused || shown != nil ? [.bold, .underlined] : .bold
        for name in names {
            let isOpen: Bool = name.view == shown
            buffer.write(name.text, isOpen ? .text : .textDim, isOpen ? open : [], in: name.rect)
        }

        let end: Int = names.last?.rect.maxX ?? row.x
        var rest: Rect = row.dropFirst(columns: end - row.x + Self.gap).dropLast(columns: 1)
        let noteWidth: Int = TextMetrics.width(note, glyphs: state.glyphs)
        buffer.write(note, .textDim, in: rest.suffix(columns: noteWidth))
        buffer.offer([.inspect], namedIn: rest, withLabels: true, state.l10n.keyMap)
        if !note.isEmpty { rest = rest.dropLast(columns: noteWidth + Self.gap) }
        if let hint, hint.width(state.glyphs) <= rest.width {
            hint.render(in: rest, on: &buffer)
            rest = rest.dropFirst(columns: hint.width(state.glyphs))
        }
        return note.isEmpty ? rest : rest.prefix(columns: 0)
    }

    private var hint: StyledLine? {
        guard names.count > 1, let key = state.preferences.keyMap.bindings(to: .nextView).first
        else { return nil }
        var line = StyledLine(key.name, .hintKey, .bold)
        line.append(" " + state.l10n.say("status.nextView"), .hint)
        return line.offering(.keys(key.keys))
    }

    package func target(at point: Point) -> PointerTarget? {
        guard names.count > 1 else { return nil }
        return names.first { $0.rect.contains(point) }.map { .view($0.view) }
    }
}

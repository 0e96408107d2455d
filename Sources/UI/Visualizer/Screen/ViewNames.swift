import Narrators
import RaftSim
import SideViews
import TerminalUI

/// The views' names, after the key that cycles through them. They have the row above the key bar,
/// so they stay under the pointer however tall a view is.
struct ViewNames {
    private struct Name {
        /// Nil for History.
        let view: SideView?
        let text: String
        let rect: Rect
    }

    private var names: [Name] = []
    private let key: String
    private let row: Rect

    /// On a smaller screen, the names take a row only while the user looks at the views.
    private static let roomy = Size(width: 100, height: 30)
    /// In a narrower row, only one blank parts the names.
    private static let airyWidth = 80

    init(_ model: Model, in row: Rect) {
        self.row = row
        key = model.preferences.keyMap.bindings(to: .nextView).first?.name ?? ""
        let gap: Int = row.width >= Self.airyWidth ? 2 : 1
        var x: Int = row.x + 1 + TextMetrics.width(key) + gap
        for view: SideView? in [nil] + SideView.available(in: model.world) {
            let text: String =
                view.map { model.l10n.say(.member($0.rawValue, of: "view.short")) }
                ?? model.l10n.say("screen.history")
            let width: Int = TextMetrics.width(text, glyphs: model.glyphs)
            names.append(
                Name(view: view, text: text, rect: Rect(x: x, y: row.y, width: width, height: 1)))
            x += width + gap
        }
    }

    /// Whether a screen is to have the names. A lesson's page and a hall have no use for them.
    static func areShown(in screen: Rect, _ model: Model) -> Bool {
        guard model.preferences.showsKeys else { return false }
        let hasOwnView: Bool =
            model.selection.focus == .messages && model.focusedPage?.focus.view == nil
        let isFreePlay: Bool =
            !model.isPresenting && model.lessonState.tour == nil && model.arrangement != .hall
        let isRoomy: Bool = screen.width >= roomy.width && screen.height >= roomy.height
        guard hasOwnView || model.selection.keepsViewNames || isFreePlay && isRoomy else {
            return false
        }
        return ViewNames(model, in: screen.row(0)).names.allSatisfy { $0.rect.maxX <= screen.maxX }
    }

    /// Marks the side view if one is on the screen, and otherwise History.
    func render(side: SideView, _ layout: ScreenLayout, on buffer: inout ScreenBuffer) {
        buffer.write(" \(key)", .hintKey, .bold, in: row)
        let hasSideView: Bool = layout.rect(of: .messages) != nil
        let hasHistory: Bool = layout.rect(of: .history) != nil
        for name in names {
            let isOpen: Bool = hasSideView ? name.view == side : hasHistory && name.view == nil
            buffer.write(
                name.text, isOpen ? .title : .textDim, isOpen ? [.bold, .underlined] : [],
                in: name.rect)
        }
    }

    func target(at point: Point) -> PointerTarget? {
        names.first { $0.rect.contains(point) }.map { .view($0.view) }
    }
}

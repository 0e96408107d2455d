import Narrators
import RaftSim
import SideViews
import TerminalUI

/// The views' names in the title row of the pane that shows them. Their places depend only on the
/// pane's width, so that none moves away from the pointer.
struct ViewNames {
    struct Name {
        /// Nil for History.
        let view: SideView?
        let text: String
        let rect: Rect
    }

    private(set) var names: [Name] = []
    private let current: SideView?
    private let row: Rect

    /// On a narrower screen, History keeps its plain title.
    private static let widthForHistory = 100
    /// What the names leave at least for the pane's note.
    private static let noteWidth = 14
    /// What they leave for the status line, if that has no row of its own.
    private static let statusWidth = 28
    /// From this width on, the note gives way instead.
    private static let widthForAllNames = 80

    /// - Returns: nil if the pane has a plain title.
    init?(of slot: ScreenLayout.Slot, _ layout: ScreenLayout, in model: Model) {
        let sharesPane: Bool = layout.rect(of: .history) == nil || layout.rect(of: .messages) == nil
        switch slot.pane {
        case .messages: current = model.selection.side
        case .history where sharesPane && slot.rect.width >= Self.widthForHistory:
            // A card and the ladder's lanes have their own use for the row.
            guard CardView(in: model) == nil, !model.wantsLadder else { return nil }
            current = nil
        default: return nil
        }
        row = slot.rect.row(0)
        let views: [SideView?] = (sharesPane ? [nil] : []) + SideView.available(in: model.world)
        guard model.preferences.showsKeys, views.contains(current) else { return nil }

        let gap: Int = row.width >= Self.widthForHistory ? 2 : 1
        var x: Int = row.x + 2
        for view in views {
            let text: String =
                view.map { model.l10n.say(.member($0.rawValue, of: "view.short")) }
                ?? model.l10n.say("screen.history")
            let width: Int = TextMetrics.width(text, glyphs: model.glyphs)
            names.append(
                Name(view: view, text: text, rect: Rect(x: x, y: row.y, width: width, height: 1)))
            x += width + gap
        }
        let noteWidth: Int = row.width < Self.widthForAllNames ? Self.noteWidth : 0
        let statusWidth: Int = layout.status.isEmpty ? Self.statusWidth : 0
        guard x + noteWidth + statusWidth <= row.maxX else { return nil }
    }

    /// Draws the row of a frame, with the names in place of its title.
    func render(for frame: PaneFrame, on buffer: inout ScreenBuffer) {
        let end: Int = names.last?.rect.maxX ?? row.x
        frame.renderRule(in: row, noteFrom: end + 1, on: &buffer)
        for name in names {
            buffer.put(" \(name.text) ", at: Point(x: name.rect.x - 1, y: row.y), style: .textDim)
        }
        guard let name = names.first(where: { $0.view == current }) else { return }
        buffer.put(
            "\(frame.isFocused ? buffer.glyphs.focus : " ")\(name.text)",
            at: Point(x: name.rect.x - 1, y: row.y), style: frame.isFocused ? .titleFocus : .title,
            modifiers: .bold)
    }
}

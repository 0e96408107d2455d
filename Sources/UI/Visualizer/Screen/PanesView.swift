import Narrators
import NodeTable
import RaftSim
import Scenes
import SideViews
import TerminalUI

/// The status line, the node table and all panes, each with its title and contents.
struct PanesView: ModelLocalizing {
    @Shared var model: Model
    /// The model at the cursor, for History and Why. The other panes may show an earlier cause.
    @Shared private var present: Model
    let layout: ScreenLayout
    /// The table of nodes. It is built once and shared within a frame.
    let table: NodeTableView?
    /// The card for what is selected in the table, which replaces the History pane.
    private let card: CardView?

    init(model: Model, layout: ScreenLayout) {
        _present = Shared(wrappedValue: model)
        let model = model.pictured
        _model = Shared(wrappedValue: model)
        self.layout = layout
        table = NodeTableView(model, layout)
        card = table == nil ? nil : CardView(in: model)
    }

    /// Draws the panes that changed since the last frame, and copies the others from `cache`.
    func render(on buffer: inout ScreenBuffer, keeping cache: inout PaneCache) {
        if let screen = cache.screen { buffer = screen }
        var new: Set<PaneName> = []
        let panes = layout.slots.map { slot -> PaneCache.Entry in
            let key = PaneCacheKey(of: slot.pane, in: model)
            let old = cache.pane(at: slot, key: key)
            let question = slot.pane == .why ? WhyQuestion.missing(in: present) : nil
            if let old, old.question == question {
                if slot.pane == .history, model.hasPlainHistory {
                    buffer.fill(slot.rect.row(0))
                    renderTitle(of: slot, nil, on: &buffer)
                }
                return old
            }
            new.insert(slot.pane)
            let why = slot.pane == .why ? WhyView(model: present, saying: old?.why) : nil
            if cache.screen != nil { buffer.fill(slot.rect) }
            renderTitle(of: slot, why, on: &buffer)
            let marks = renderContents(of: slot, why, on: &buffer)
            return PaneCache.Entry(
                slot: slot, key: key, why: why?.viewModel, question: question,
                marks: marks)
        }
        cache.store(panes, new: new, on: buffer)
        renderStatus(on: &buffer)
    }

    private func renderTitle(
        of slot: ScreenLayout.Slot, _ why: WhyView?, on buffer: inout ScreenBuffer
    ) {
        guard layout.isTitled(slot.pane) else { return }
        _ = title(of: slot, why).render(in: slot.rect, on: &buffer)
    }

    private func title(of card: CardView) -> PaneFrame {
        let note = "\(l10n.key(.inspect)) \(say("rows.showsAll"))"
        return PaneFrame(
            card.page.title, note: model.preferences.showsKeys ? note : "",
            isFocused: model.selection.focus == .log, isBoxed: false)
    }

    /// The symbols that the table and the timeline show now.
    var symbols: Set<LegendSymbol> {
        var buffer = ScreenBuffer(size: model.size, glyphs: model.glyphs)
        let own = layout.slots.filter { !layout.isTitled($0.pane) }
        return Set(own.flatMap { renderContents(of: $0, nil, on: &buffer).symbols })
    }

    private func renderStatus(on buffer: inout ScreenBuffer) {
        StatusLine(model: model, layout: layout).render(on: &buffer)
        if !layout.viewNames.isEmpty {
            ViewNames(model, in: layout.viewNames)
                .render(side: model.selection.side, layout, on: &buffer)
        }
        if layout.arrangement == .onePane {
            TabLine(model: model, layout: layout).render(in: layout.tabs, on: &buffer)
        }
    }

    /// - Returns: the symbols that the legend has to explain.
    private func renderContents(
        of slot: ScreenLayout.Slot, _ why: WhyView?, on buffer: inout ScreenBuffer
    ) -> DrawnMarks {
        let inside = layout.inside(slot)
        switch slot.pane {
        case .nodes, .log: return table?.render(on: &buffer) ?? DrawnMarks()
        case .time: return TimelineView(model, in: inside).render(on: &buffer)
        case .messages where model.selection.side.lacksData(in: model.world),
            .snapshots where SideView.snapshots.lacksData(in: model.world):
            ParagraphView(say("seen.paneNotLogged"), .textDim).render(in: inside, on: &buffer)
        case .messages:
            model.pane(of: model.selection.side).render(
                in: inside, on: &buffer)
        case .snapshots:
            model.pane(of: .snapshots, offset: model.selection.snapshotsOffset).render(
                in: inside, on: &buffer)
        case .history where card != nil: card?.render(in: inside, on: &buffer)
        case .history:
            HistoryView(model: present, titleRow: slot.rect.row(0)).render(in: inside, on: &buffer)
        case .why: why?.render(in: inside, on: &buffer)
        case .invariants: InvariantsView(model: model).render(in: inside, on: &buffer)
        }
        return DrawnMarks()
    }

    private func title(of slot: ScreenLayout.Slot, _ why: WhyView?) -> PaneFrame {
        let pane: PaneName = slot.pane
        if pane == .history, let card { return title(of: card) }
        let note =
            switch pane {
            case .messages: model.pane(of: model.selection.side).note
            case .snapshots: model.pane(of: .snapshots).note
            case .history: historyNote
            case .why: why?.note(in: layout.inside(slot)) ?? ""
            case .invariants: say("screen.checkedAfterEveryStep")
            case .nodes, .log, .time: ""
            }
        return PaneFrame(
            pane.title(side: model.selection.side, l10n), note: note,
            isFocused: model.selection.focus == pane, isBoxed: false)
    }

    /// Level of detail, filter, and whether the newest row is followed.
    private var historyNote: String {
        if model.input.isActionListOpen {
            return model.hasLaterEntries ? say("whatIf.listSoFar") : say("whatIf.listNote")
        }
        // Only mention settings that differ from the default.
        var parts = model.playback.detail == .story ? [] : [model.playback.detail.name(l10n)]
        if !model.filter.isEmpty {
            parts.append(say("screen.filter", ["filter": model.filter.text(l10n)]))
        }
        if let selected = model.selectedRow {
            let rows = present.visibleRows
            if let index = rows.offset(of: selected) { parts.append("\(index + 1)/\(rows.count)") }
        }
        // The status line needs the room of the hints.
        guard layout.statusInTitle == nil else { return parts.joined(separator: "  ") }
        let isNodeSelected = model.selection.focus == .nodes && model.selectedNode != nil
        if parts.isEmpty, model.preferences.showsKeys, isNodeSelected {
            return say("screen.inspectsNode", ["key": l10n.key(.inspect), "node": model.target])
        }
        if parts.isEmpty, model.preferences.showsKeys, model.selection.focus == .nodes,
            model.focusedPage == nil, model.history.moves > 0
        {
            return say("screen.explainsRow", ["key": l10n.key(.why), "mark": model.glyphs.now])
        }
        return parts.joined(separator: "  ")
    }
}

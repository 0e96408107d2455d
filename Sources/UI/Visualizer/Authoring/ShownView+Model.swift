import Debugger
import Narrators
import RaftSim
import Scenes

extension ShownView {
    /// What is on the screen; nil if a reader sees the same without being told.
    init?(of model: Model) {
        self.init()
        picture = model.layout?.ring == nil ? .rows : .ring
        node = model.selectedNode
        pane = model.shownPane
        if model.input.inspected?.place == model.history.place {
            inspected = model.input.inspected?.subject
        }
        let hasLooks: Bool = model.runner.narration.contains {
            if case .look = $0.narration { true } else { false }
        }
        isZoomed = model.selection.isZoomed && (pane != .nodes || hasLooks)
        noteSelection(in: model)
        // A `look` lasts, so after one even the usual view has to be recorded.
        guard hasLooks || self != ShownView() else { return nil }
    }

    private mutating func noteSelection(in model: Model) {
        switch pane {
        case .messages: number = model.selection.message
        case .request: number = model.selection.request
        case .log: number = model.selection.logCursor
        case .ballots:
            let columns: [Campaign] = model.world.campaigns.inOrder
            number = columns.firstIndex { $0.id == model.selection.campaign }.map { $0 + 1 }
        case .history: number = model.selectedRow.flatMap(model.age(ofRow:))
        case .why:
            let chain = model.why.path.steps(to: model.selectedRow, at: model.history.place)
            // A cause may have raised the level of detail, which hides the subject.
            var origin: Model = model
            if let first = chain.first {
                origin.playback.detail = first.detail
                origin.selectedRow = first.from
            }
            let row: Int? = origin.explainedRowNumber
            let isUsual: Bool = origin.explainedRow == origin.lastListedRow
            number = isUsual ? nil : row.flatMap(origin.age(ofRow:))
            causeCount = chain.count
        case .nodes, .network, .snapshots, .loop, .disk, .clients, .invariants, .time: break
        }
    }
}

extension Model {
    /// Restores the parts of a view that exist only at its moment: the selected event, its causes,
    /// and the inspector. `Selection.show` restores the others.
    mutating func showDetails(of view: ShownView) {
        if view.pane == .why || view.pane == .history {
            synchronize()
            scanWholeBranch()
            // Without a number, a view is of the story's last row, whatever the stop is for.
            player.findSubject()
            let shown: Int? =
                view.number.map { latestEventNumber - $0 }
                ?? lastListedRow.map { story.events[$0.headline].number }
            let selectsEvent: Bool = view.pane == .why || view.number != nil
            if selectsEvent, shown != player.subject?.event.number { player.ignoreSubject() }
            selectedRow = view.number.flatMap {
                player.row(ofEventNumbered: latestEventNumber - $0)
            }
            followSelectedRow()
            retraceCauses(view.causeCount)
        }
        if let overlay = view.inspected.flatMap(Inspector(model: self).overlay(about:)) {
            open(CaptionedOverlay(overlay))
        }
    }

    fileprivate var shownPane: ShownView.Pane {
        if selectedCampaign != nil { return .ballots }
        // The list is the author's tool, and no part of the story.
        if input.isActionListOpen { return .nodes }
        let isBesideNodes: Bool =
            selection.focus == .nodes && selection.side != .messages
            && layout?.rect(of: .messages) != nil
        let showsSide: Bool = selection.focus == .messages || isBesideNodes
        let name: String = showsSide ? selection.side.rawValue : selection.focus.rawValue
        return ShownView.Pane(rawValue: name) ?? .nodes
    }

    /// The last row at the script's level of detail, as it is away from a stop.
    fileprivate var lastListedRow: EventRow? {
        story.lastRow(at: world.options.detail).map { number in
            latest.rows.indices.contains(number) ? latest.rows[number] : story.rows[number]
        }
    }

    private var latestEventNumber: Int { history.events.last?.number ?? 0 }

    /// How many events have followed a row's main one.
    fileprivate func age(ofRow row: Int) -> Int? {
        guard story.rows.indices.contains(row) else { return nil }
        return max(0, latestEventNumber - story.events[story.rows[row].headline].number)
    }
}

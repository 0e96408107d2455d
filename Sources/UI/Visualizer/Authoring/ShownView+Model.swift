import Debugger
import Narrators
import RaftSim
import Scenes

extension ShownView {
    /// What is on the screen; nil if a reader sees the same without being told.
    init?(of model: Model) {
        self.init()
        picture = model.state.layout?.ring == nil ? .rows : .ring
        node = model.state.selectedNode
        pane = model.state.shownPane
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
        case .history: number = model.state.selectedRow.flatMap(model.state.age(ofRow:))
        case .why:
            let chain = model.state.why.path.steps(
                to: model.state.selectedRow, at: model.history.place)
            // A cause may have raised the level of detail, which hides the subject.
            var origin: Model = model
            if let first = chain.first {
                origin.playback.detail = first.detail
                origin.state.selectedRow = first.from
            }
            let row: Int? = origin.state.explainedRowNumber
            let isUsual: Bool = origin.state.explainedRow == origin.state.lastListedRow
            number = isUsual ? nil : row.flatMap(origin.state.age(ofRow:))
            causeCount = chain.count
        case .nodes, .network, .snapshots, .loop, .disk, .clients, .invariants, .time: break
        }
    }
}

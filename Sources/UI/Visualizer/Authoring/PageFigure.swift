import Narrators
import RaftSim
import Scenes
import TerminalUI

/// The screen as a figure in an article: without captions, key hints, History and empty rows.
package struct PageFigure {
    package let picture: ScreenBuffer
    /// What the picture shows, for readers who can't see it.
    package let description: String

    /// At 700 pixels, this many columns give letters of about 13 pixels.
    private static let columns = 88
    /// A side view appears beside the text, and needs no more.
    private static let sideViewColumns = 80
    /// Enough rows for every node to have all its lines, and for the pane below them.
    private static let rowsPerNode = 5
    private static let otherRows = 30

    /// The nodes, the legend and the page's side view.
    package init(of model: Model) {
        let model: Model = PageFigure.framing(model, columns: PageFigure.columns)
        let layout: ScreenLayout? = model.layout
        let pane: Rect? = model.paneInFigure.flatMap { layout?.rect(of: $0) }
        var areas: [Rect?] = [
            layout?.status, layout?.table, layout?.legend, pane, layout?.rect(of: .time),
        ]
        if model.input.overlay != nil { areas = [Rect(model.size).dropLast(rows: 1)] }
        picture = PageFigure.render(model).compacting(areas.compactMap(\.self))
        description = (model.nodesInWords + [model.paneInWords].compactMap(\.self)).joined(
            separator: " ")
    }

    /// The page's side view alone; nil if it has none.
    package init?(sideViewOf model: Model) {
        guard let pane = model.paneInFigure, model.input.overlay == nil else { return nil }
        let model: Model = PageFigure.framing(model, columns: PageFigure.sideViewColumns)
        guard let area = model.layout?.rect(of: pane) else { return nil }
        picture = PageFigure.render(model).compacting([area])
        description = model.paneInWords ?? ""
    }

    private static func framing(_ original: Model, columns: Int) -> Model {
        var model = original
        model.size = Size(width: columns, height: model.world.nodes.count * rowsPerNode + otherRows)
        model.preferences.isFigure = true
        model.playback.isPlaying = false
        if model.selection.focus == .history { _ = model.selection.stepOut() }
        // Zooming the table saves drawing History, which is cut off anyway.
        if model.selection.focus == .nodes { model.selection.isZoomed = true }
        if model.selection.focus == .why || model.focusedPage != nil { model.scanWholeBranch() }
        return model
    }

    private static func render(_ model: Model) -> ScreenBuffer {
        var screen = ScreenBuffer(size: model.size, glyphs: model.glyphs)
        RootView(model).render(in: screen.bounds, on: &screen)
        return screen
    }
}

extension Model {
    fileprivate var paneInFigure: PaneName? {
        [.messages, .why].contains(selection.focus) ? selection.focus : nil
    }

    fileprivate var paneInWords: String? {
        paneInFigure.map {
            l10n.say("export.figureView", ["view": $0.title(side: selection.side, l10n)])
        }
    }

    fileprivate var nodesInWords: [String] {
        let cluster = ClusterOverview(world)
        return world.nodes.map { node in
            let facts = NodeFacts(node.id, in: cluster, l10n, glyphs)
            func text(_ field: NodeField) -> String { facts.value(of: field).text(l10n) }
            let state: String = l10n.say(
                "export.figureNode",
                [
                    "node": node.id, "role": facts.role.spoken, "term": text(.term),
                    "commit": text(.commit), "applied": text(.applied),
                ])
            let links: String = text(.links)
            guard !links.isEmpty else { return state }
            return state + " " + l10n.say("export.figureLinks", ["node": node.id, "links": links])
        }
    }
}

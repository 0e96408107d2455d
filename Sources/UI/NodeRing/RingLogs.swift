import Narrators
import PictureParts
import RaftSim
import Scenes
import TerminalUI

/// The lower table beside the ring: the grid of the logs, with each node's name before its row.
/// Only entries stand under its indexes.
struct RingLogs: Localizing {
    let scene: Scene
    let area: Rect
    private let form: RingLogsForm
    let axis: LogAxis

    var l10n: Localizer { scene.l10n }

    init(_ scene: Scene, in area: Rect, _ form: RingLogsForm) {
        self.scene = scene
        self.area = area
        self.form = form
        let start: Int = area.x + NodeValuesTable.nameWidth(scene, in: area) + 1
        let room: Int = area.maxX - start
        axis = LogAxis(
            LogContents(of: scene.nodes, in: scene), lines: form.textLines, from: start, room: room,
            steadyRoom: room)
    }

    /// The words that explain a bare digit in a cell; nil if the cells have none.
    var keyToDigits: String? { axis.keyToDigits(scene) }

    func band(of node: NodeID) -> Band {
        let top: Int = area.y + 1 + node.arrayIndex * form.pitch
        let text: Range<Int> = top..<top + form.textLines
        return Band(top: nil, text: text, base: form.pitch > form.textLines ? text.upperBound : nil)
    }

    func point(of index: LogIndex, at node: NodeID) -> Point {
        Point(x: axis.middle(of: index), y: band(of: node).text.lowerBound)
    }

    func target(at point: Point) -> PictureTarget? {
        guard area.contains(point),
            let node = scene.nodes.map({ $0.id }).first(where: {
                band(of: $0).rows.contains(point.y)
            })
        else { return nil }
        return axis.index(at: point.x).map { .entry(node, $0) } ?? .node(node)
    }

    func draw(on canvas: inout Canvas) {
        guard scene.lastIndex > 0 else {
            // A page about an election has no logs at all.
            if !scene.isFocused { canvas.put(say("ring.emptyLogs"), area.x, area.y, .textDim) }
            return
        }
        let rows: [LogGrid.Row] = scene.nodes.map { node in
            let band: Band = band(of: node.id)
            NodeValuesTable.drawName(of: node, scene, in: area, band.text.lowerBound, on: &canvas)
            let frame = SnapshotFrame(of: node, axis, in: band, limit: area.maxX, l10n)
            return LogGrid.Row(of: node.id, in: band, frame: frame)
        }
        LogGrid(scene, axis, limit: area.maxX).draw(rows, belowRulerAt: area.y, on: &canvas)
    }
}

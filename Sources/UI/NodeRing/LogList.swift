import Narrators
import PictureParts
import RaftSim
import Scenes
import TerminalUI

/// The logs beside the ring, each with its node's commit index and applied index.
///
///     roomy                                 compact
///                     commit applied                      commit applied
///            1     2                         1  2
///     n1   ▐ t1 ▌▐ t1 ▌    2       2        n1 follower t1     2       2
///          ▐noop▌▐x=1 ▌                      t1 t1
struct LogList: Localizing {
    let scene: Scene
    let area: Rect
    private let form: LogListForm
    private let axis: LogAxis
    private let nameWidth: Int
    /// The column that the logs end before.
    private let limit: Int

    var l10n: Localizer { scene.l10n }
    var isRoomy: Bool { form == .roomy }

    init(_ scene: Scene, in area: Rect, _ form: LogListForm) {
        self.scene = scene
        self.area = area
        self.form = form
        let longest: Int = scene.nodes.map { TextMetrics.width(scene.l10n.name($0.id)) }.max() ?? 0
        nameWidth = min(longest, area.width / 4)
        let isBesideValues: Bool = form == .roomy
        let start: Int = area.x + (isBesideValues ? nameWidth + 2 : 0)
        // A log may run below the first heading, up to the digits of its column.
        let digits: Int = max(2, String(scene.lastIndex).count)
        let indexes: Int =
            Self.headings(scene).last.map { TextMetrics.width($0.name) + digits + 3 } ?? 0
        limit = area.maxX - (isBesideValues ? indexes : 0)
        let room: Int = limit - start
        let needs = LogNeeds(of: scene.nodes, in: scene, isTall: isBesideValues, cellSize: .tight)
        axis = LogAxis(needs, from: start, room: LogAxis.Room(usual: room, utmost: room))
    }

    private static func headings(_ scene: Scene) -> [(field: NodeField, name: String)] {
        guard scene.fields.contains(.commit) else { return [] }
        return [(.commit, scene.l10n.indexNames.commit), (.applied, scene.l10n.indexNames.applied)]
    }

    /// The column after each index's heading, which its numbers end at too.
    private var indexColumns: [(field: NodeField, name: String, end: Int)] {
        var end: Int = area.maxX
        return Self.headings(scene).reversed().map { field, name in
            defer { end -= TextMetrics.width(name) + 1 }
            return (field, name, end)
        }
    }

    private var indexesStart: Int {
        indexColumns.last.map { $0.end - max(2, String(scene.lastIndex).count) - 1 } ?? area.maxX
    }

    // MARK: Places

    private func top(of node: NodeID) -> Int {
        area.y + LogListForm.headings + node.arrayIndex * form.pitch
    }

    /// All that it shows of a node.
    func rows(of node: NodeID) -> Rect {
        Rect(x: area.x, y: top(of: node), width: area.width, height: form.pitch).intersection(area)
    }

    /// The row of a node's name and indexes.
    private func row(of node: NodeID) -> Int { top(of: node) + (isRoomy ? 1 : 0) }

    private func band(of node: NodeID) -> Band {
        let top: Int = top(of: node)
        return isRoomy ? Band(top: top, text: top + 1..<top + 3, base: top + 3) : Band(row: top + 1)
    }

    func point(of index: LogIndex, at node: NodeID) -> Point {
        Point(x: axis.middle(of: index), y: band(of: node).text.lowerBound)
    }

    func target(at point: Point) -> PictureTarget? {
        guard let node = scene.nodes.map(\.id).first(where: { rows(of: $0).contains(point) }) else {
            return nil
        }
        guard band(of: node).rows.contains(point.y), let index = axis.index(at: point.x) else {
            return .node(node)
        }
        return .entry(node, index)
    }

    // MARK: Drawing

    func draw(on canvas: inout Canvas) {
        // The discs have the names, so a page about an election needs no list.
        guard scene.lastIndex > 0 || !isRoomy || !indexColumns.isEmpty else { return }
        let rulerRow: Int = area.y + LogListForm.headings - 1
        for column in indexColumns { canvas.put(column.name, before: column.end, area.y, .textDim) }
        LogRuler(scene, axis).draw(atRow: rulerRow, on: &canvas)
        if scene.lastIndex == 0 { canvas.putApart(say("ring.emptyLogs"), axis.start, area.y, .dim) }
        var logs = LogRow(scene, axis)
        for node in scene.nodes {
            drawValues(of: node, on: &canvas)
            let band: Band = band(of: node.id)
            let frame = SnapshotFrame(of: node, axis, in: band, limit: limit, l10n)
            logs.draw(node, in: frame?.logBand ?? band, on: &canvas)
            let marks = LogMarks(of: node, in: scene, axis, frame?.logBand ?? band, limit: limit)
            if let frame {
                frame.draw(on: &canvas)
                marks.drawCursor(on: &canvas)
            } else {
                marks.draw(on: &canvas)
            }
        }
    }

    private func drawValues(of node: SceneNode, on canvas: inout Canvas) {
        let y: Int = row(of: node.id)
        let color: Ink =
            node.isGray ? .gray : scene.roleFill(of: node).map { Ink($0.style) } ?? .text
        var ink: Ink = node.failure == nil ? color.bold : Ink(.noticeError, .bold)
        if scene.cursor.row == node.id { ink = .cursor }
        let name: String = TextMetrics.truncated(
            l10n.name(node.id), columns: nameWidth, glyphs: scene.glyphs)
        canvas.put(name, area.x, y, ink)
        if !isRoomy { drawRoleAndTerm(of: node, color, y, on: &canvas) }
        for (field, _, end) in indexColumns {
            guard let number = node.values[field]?.text(l10n) else { continue }
            let isAhead: Bool = field == .applied && node.isAppliedAhead
            if isAhead { canvas.marks.symbols.insert(.pendingApplied) }
            canvas.put(
                isAhead ? number + "*" : number, before: end, y,
                node.isGray ? Ink.gray.style : .text,
                node.changedFields.contains(field) ? .bold : [])
        }
    }

    private func drawRoleAndTerm(
        of node: SceneNode, _ color: Ink, _ y: Int, on canvas: inout Canvas
    ) {
        let start: Int = area.x + nameWidth + 1
        let term: String = "t" + (node.values[.term]?.text(l10n) ?? "")
        // All terms stand in one column.
        let digits: Int = String(scene.nodes.compactMap(\.status.term).max() ?? 0).count
        let room: Int = max(0, min("stale LEADER".count, indexesStart - start - digits - 3))
        let forms: [String] = node.isFrozen ? node.role.frozenRole : node.role.forms
        let ink: Ink = node.status.isUp ? color == .text ? .soft : color : Ink(.roleDown)
        canvas.put(TextMetrics.fitting(forms, columns: room, glyphs: scene.glyphs), start, y, ink)
        canvas.put(
            term, start + room + 1, y, node.isGray ? .gray : Ink(.term(node.status.term ?? 0)))
    }
}

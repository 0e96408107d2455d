import Narrators
import PictureParts
import RaftSim
import Scenes
import TerminalUI

/// The upper table beside the ring, with one line for each node.
///
///                     term commit applied
///     n1 follower        2     15      15
///     n2 stale LEADER    1      3       3
struct NodeValuesTable: Localizing {
    private struct Column {
        let field: NodeField
        let name: String
        let columns: Range<Int>
    }

    let scene: Scene
    let area: Rect

    var l10n: Localizer { scene.l10n }

    /// That of `stale LEADER`.
    private static let mostRoleWidth = 12

    static func nameWidth(_ scene: Scene, in area: Rect) -> Int {
        let longest: Int = scene.nodes.map { TextMetrics.width(scene.l10n.name($0.id)) }.max() ?? 0
        return min(longest, area.width / 4)
    }

    /// Writes a node's name at the start of a row, in the color of its role.
    static func drawName(
        of node: SceneNode, _ scene: Scene, in area: Rect, _ y: Int, on canvas: inout Canvas
    ) {
        var ink: Ink = node.failure == nil ? color(of: node, scene).bold : Ink(.noticeError, .bold)
        if scene.cursor.row == node.id { ink = .cursor }
        let name: String = TextMetrics.truncated(
            scene.l10n.name(node.id), columns: nameWidth(scene, in: area), glyphs: scene.glyphs)
        canvas.put(name, area.x, y, ink)
    }

    private static func color(of node: SceneNode, _ scene: Scene) -> Ink {
        node.isGray ? .gray : scene.roleFill(of: node).map { Ink($0.style) } ?? .text
    }

    private var roleStart: Int { area.x + Self.nameWidth(scene, in: area) + 1 }

    /// From left to right. Each is as wide as its heading.
    private var columns: [Column] {
        var headings: [(field: NodeField, name: String)] = [(.term, say("cell.termHeading"))]
        if scene.fields.contains(.commit) {
            headings += [(.commit, l10n.indexNames.commit), (.applied, l10n.indexNames.applied)]
        }
        let width: Int = headings.reduce(-1) { $0 + TextMetrics.width($1.name) + 1 }
        var x: Int = min(roleStart + Self.mostRoleWidth + 1, area.maxX - width)
        return headings.map { field, name in
            let columns: Range<Int> = x..<x + TextMetrics.width(name)
            x = columns.upperBound + 1
            return Column(field: field, name: name, columns: columns)
        }
    }

    func node(at point: Point) -> NodeID? {
        let row: Int = point.y - area.y - 1
        return area.contains(point) && scene.nodes.indices.contains(row) ? scene.nodes[row].id : nil
    }

    func draw(on canvas: inout Canvas) {
        let columns: [Column] = columns
        for column in columns {
            canvas.put(column.name, column.columns.lowerBound, area.y, .textDim)
        }
        // A role may run below the first heading, up to its digits.
        let digits: Int = String(scene.nodes.compactMap { $0.status.term }.max() ?? 0).count
        let roleWidth: Int = max(0, columns[0].columns.upperBound - digits - 1 - roleStart)
        for node in scene.nodes {
            let y: Int = area.y + 1 + node.id.arrayIndex
            Self.drawName(of: node, scene, in: area, y, on: &canvas)
            drawRole(of: node, width: roleWidth, y, on: &canvas)
            for column in columns { drawValue(of: node, in: column, y, on: &canvas) }
        }
    }

    private func drawRole(of node: SceneNode, width: Int, _ y: Int, on canvas: inout Canvas) {
        let color: Ink = Self.color(of: node, scene)
        var ink: Ink = color == .text ? .soft : color
        if !node.status.isUp { ink = Ink(.roleDown) }
        let forms: [String] = node.isFrozen ? node.role.frozenRole : node.role.forms
        let role: String = TextMetrics.fitting(forms, columns: width, glyphs: scene.glyphs)
        canvas.put(role, roleStart, y, ink)
    }

    private func drawValue(of node: SceneNode, in column: Column, _ y: Int, on canvas: inout Canvas)
    {
        guard var text = node.values[column.field]?.text(l10n) else { return }
        if column.field == .applied, node.isAppliedAhead {
            text += "*"
            canvas.marks.symbols.insert(.pendingApplied)
        }
        var style: StyleRole = column.field == .term ? .term(node.status.term ?? 0) : .text
        if node.isGray { style = Ink.gray.style }
        let hasChanged: Bool = node.changedFields.contains(column.field)
        canvas.put(text, before: column.columns.upperBound, y, style, hasChanged ? .bold : [])
    }
}

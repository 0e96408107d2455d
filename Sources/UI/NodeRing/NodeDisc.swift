import Localization
import Narrators
import PictureParts
import RaftSim
import Scenes
import TerminalUI

/// Draws a node as a disc in its role's color, with its election timer as an arc around it.
struct NodeDisc: Localizing {
    private let node: SceneNode
    private let scene: Scene
    private let cell: Point
    private let size: SeatSize
    private let look: NodeLook

    var l10n: Localizer { scene.l10n }

    init(_ node: SceneNode, in scene: Scene, _ seating: Seating) {
        self.node = node
        self.scene = scene
        cell = seating.cell(of: node.id)
        size = seating.size
        look = NodeLook(of: node, in: scene, hasTints: true, as: .disc)
    }

    var disc: Disc { node.status.role == .leader ? size.leadersDisc : size.disc }

    /// The number of steps of its election timer's arc; nil if it shows none. All timers have one
    /// scale, so the shortest runs out first.
    private var timerLength: Int? {
        guard let timer = node.timer, timer.isElection, !timer.isWaiting else { return nil }
        return timer.length(among: size.arc.count)
    }

    private var timerDots: [Vector] {
        size.arc.prefix(timerLength ?? 0).joined().map { Vector(cell) + $0 }
    }

    /// A split vote shows in the colors.
    private var timerStyle: StyleRole {
        let plain: StyleRole = scene.styleOfFirstTimer(at: node) ?? .timerLow
        let usual: StyleRole = scene.styleOfCandidate(backedBy: node) ?? plain
        return node.isGray || node.isFrozen ? .border : usual
    }

    /// - Returns: whether the node has one.
    func addTimer(to dots: inout DotLayer) -> Bool {
        let style: StyleRole = timerStyle
        for dot in timerDots { dots.add(dot, style) }
        return timerLength != nil
    }

    /// Call this once the timer's dots are on the canvas.
    func outlineTimer(on canvas: inout Canvas) {
        guard let timerLength else { return }
        // An arc whose ends meet would not be drawn.
        let turns: Double = (Double(timerLength) - 0.5) / Double(size.arc.count)
        let end = Vector(turns: turns)
        let arc = Outline.Form.arc(
            radius: size.reach.x - DotLayer.pitch, width: DotLayer.pitch,
            end: Outline.Place(x: end.x, y: end.y), isLong: turns > 0.5)
        canvas.addOutline(
            arc, at: Vector(cell).place, Ink(timerStyle, .shape), for: timerDots.map { $0.cell })
    }

    func draw(on canvas: inout Canvas) {
        for piece in disc.pieces {
            let edge: Ink = piece.isInverted ? look.ground.edge.with(.reversed) : look.ground.edge
            let ink: Ink = piece.symbol == " " ? look.ground : edge
            canvas.put(piece.symbol, at: cell.x + piece.offset.x, cell.y + piece.offset.y, ink)
        }
        canvas.addOutline(
            .disc(radius: disc.radii.x), at: Vector(cell).place, look.ground.edge,
            for: disc.pieces.map { Point(x: cell.x + $0.offset.x, y: cell.y + $0.offset.y) })
        let lines: [Phrase] = size.hasWords ? [name] + role + [term] : [name]
        for (row, line) in zip((-lines.count / 2)..., lines) {
            let width: Int = line.width(scene.glyphs)
            let area = Rect(x: cell.x - width / 2, y: cell.y + row, width: width, height: 1)
            canvas.put(line, area.x, area.y)
            if let plate = look.plate { canvas.overlay(area, style: plate) }
        }
    }

    private var name: Phrase {
        let ink: Ink = look.ink(.text).bold
        let name: String = TextMetrics.truncated(
            l10n.name(node.id), columns: size.disc.width(ofRow: size.hasWords ? 1 : 0) - 2,
            glyphs: scene.glyphs)
        guard scene.cursor.row == node.id else { return Phrase(name, ink) }
        return Phrase(String(scene.glyphs.now), ink) + Phrase(name, ink.with(.underlined))
    }

    /// A leader's disc has a line to spare, for "stale". The caption says if a node is frozen.
    private var role: [Phrase] {
        let forms: [String] = node.isFrozen ? node.role.frozenRole : node.role.forms
        let ink: Ink = look.role(node.isFrozen ? .text : node.role.style)
        let room: Int = size.disc.width(ofRow: 0) - 2
        guard node.status.role == .leader else {
            let text: String = TextMetrics.fitting(forms, columns: room, glyphs: scene.glyphs)
            return [
                Phrase(
                    text,
                    node.leadsOrCampaigns ? ink : Ink(ink.style, ink.modifiers.subtracting(.bold)))
            ]
        }
        return TextMetrics.wrap(forms[0], columns: room, glyphs: scene.glyphs).suffix(2).map {
            Phrase($0, ink)
        }
    }

    private var term: Phrase {
        let number: String = node.values[.term]?.text(l10n) ?? ""
        let forms: [String] = [say("status.term", "term" => number), "t\(number)"]
        let ink: Ink = look.ink(.text)
        return Phrase(
            forms.fitting(disc.width(ofRow: 1), scene.glyphs) ?? "",
            node.changedFields.contains(.term) ? ink.bold : ink)
    }
}

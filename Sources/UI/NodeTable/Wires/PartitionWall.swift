import Narrators
import RaftSim
import Scenes
import TerminalUI

/// The band between two sides of a partition, with the voters on each side.
struct PartitionWall {
    let scene: Scene
    let above: NodeSet
    let below: NodeSet
    let y: Int
    let ink: Ink

    /// Where nodes have no upper edge, a filled band would touch the cards.
    static func ink(in band: Band) -> Ink { Ink(.linkCut, band.top == nil ? [] : .pale) }

    /// Its words stay clear of the wires that end in it.
    func draw(on canvas: inout Canvas) {
        let (glyphs, name) = (canvas.glyphs, scene.say("band.name"))
        let forms: [String] = zip(scene.voters(on: above), scene.voters(on: below)).map {
            "\(name)  \(glyphs.arrowUp) \($0)  \(glyphs.arrowDown) \($1)"
        }
        let columns: Range<Int> = canvas.area.x..<canvas.area.maxX
        let isFilled: Bool = canvas.hasTints && ink.modifiers.fill == .pale
        canvas.fillBehind(isFilled ? " " : glyphs.band, columns, y, ink)
        canvas.place(forms + [name], in: columns, rows: [y], near: 3, ink.bold)
    }
}

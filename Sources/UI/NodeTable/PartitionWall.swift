import Narrators
import PictureParts
import RaftSim
import Scenes
import TerminalUI

/// The line between two sides of a partition, with the voters on each side.
struct PartitionWall {
    let scene: Scene
    let above: NodeSet
    let below: NodeSet
    let y: Int

    /// - Parameter words: the columns that its words may have.
    func draw(across columns: Range<Int>, words: Range<Int>, on canvas: inout Canvas) {
        let glyphs: Glyphs = canvas.glyphs
        let name: String = scene.say("band.name")
        let forms: [String] = zip(scene.voters(on: above), scene.voters(on: below)).map {
            "\(name)  \(glyphs.arrowUp) \($0)  \(glyphs.arrowDown) \($1)"
        }
        canvas.fill(glyphs.band, columns, y, Ink(.linkCut))
        let padded: [String] = (forms + [name]).map { " \($0) " }
        guard let text = padded.fitting(words.count - 2, glyphs) else { return }
        canvas.put(text, words.lowerBound + 1, y, Ink(.linkCut))
    }
}

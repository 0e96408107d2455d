import Localization
import Narrators
import PictureParts
import RaftSim
import Scenes
import TerminalUI

/// With no leader and no candidate, the election timers race beside the logs.
struct TimerRace {
    private let scene: Scene
    let columns: Range<Int>
    private let track: Range<Int>

    /// In less room, the bars could not be compared.
    private static let leastTrack = 6
    private static let mostTrack = 48

    /// - Returns: nil if there is no room.
    init?(in columns: Range<Int>, _ scene: Scene) {
        self.scene = scene
        self.columns = columns
        track = columns.dropLast(CardColumns.timerWidth(scene.l10n)).prefix(Self.mostTrack)
        guard track.count >= Self.leastTrack else { return nil }
    }

    /// The nodes of a side that have a bar.
    func runners(on side: NodeSet) -> NodeSet {
        guard !side.contains(where: { scene[$0].leadsOrCampaigns }) else { return [] }
        return NodeSet(
            side.filter { scene[$0].timer.map { $0.startsElection && !$0.isOffScale } ?? false })
    }

    /// - Parameter isThin: whether a note has the line above the bar.
    func draw(_ node: SceneNode, in band: Band, isThin: Bool, on canvas: inout Canvas) {
        guard let timer = node.timer else { return }
        let glyphs: Glyphs = canvas.glyphs
        let isFirst: Bool = timer.isFirst && scene.revealsNextElection
        // The first one has the color of the role that it is heading for.
        let isColored: Bool = isFirst && !node.isGray
        let ink: Ink = isColored ? Ink(.roleCandidate) : .line
        let fill: Ink = ink.with(isColored ? .bright : .deep).edge
        let bar: Range<Int> = track.prefix(timer.length(among: track.count))
        if band.isTall, !isThin, glyphs == .unicode {
            canvas.fill(glyphs.lowerHalf, bar, band.wire - 1, fill)
        }
        // In a lecture hall, the bar grows with the cards.
        for y in span(band.wire + 1, band.text.upperBound - 1) {
            canvas.fill(glyphs.barFull, bar, y, fill)
        }
        // Full blocks in neighboring rows would merge into one shape.
        canvas.fill(band.base == nil ? glyphs.heavyLine : glyphs.barFull, bar, band.wire, fill)
        var words = Phrase(timer.text(scene.l10n), isFirst ? ink.bold : .soft)
        let x: Int = bar.upperBound + 1
        if isFirst {
            let hints: [String] = scene.forms("card.first", "node" => node.id).map {
                "  \(glyphs.arrowLeft) \($0)"
            }
            let room: Int = columns.upperBound - x - words.width(glyphs)
            words.append(hints.fitting(room, glyphs) ?? "", ink)
        }
        canvas.put(words, x, band.wire)
    }
}

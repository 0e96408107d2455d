import Narrators
import RaftSim
import Scenes
import TerminalUI

/// With no leader and no candidate, the election timers take the place of the wires.
struct TimerRace {
    let scene: Scene
    let side: NodeSet
    let columns: Range<Int>

    static let usualWidth = 22
    /// In less room, the bars would be no longer than the cards' timers.
    private static let leastWidth = 16
    private static let leastWidthWithWords = 28
    private static let digitsWidth = " 12 ticks".count

    /// The nodes that have a bar.
    var runners: NodeSet {
        guard columns.count >= Self.leastWidth else { return [] }
        return NodeSet(
            side.filter { scene[$0].timer.map { $0.startsElection && !$0.isOffScale } ?? false })
    }

    /// - Parameter hasHeading: whether the row above says what the bars are.
    func draw(_ node: SceneNode, in band: Band, hasHeading: Bool, on canvas: inout Canvas) {
        guard let timer = node.timer else { return }
        let glyphs: Glyphs = canvas.glyphs
        let isFirst: Bool = timer.isFirst && scene.revealsNextElection
        // The first one has the color of the role that it is heading for.
        let ink: Ink = isFirst && !node.isGray ? Ink(.roleCandidate) : .line
        let fill: Ink = ink.with(ink == .line ? .deep : .bright).edge
        let digits: String = timer.text(scene.l10n)
        let words: String = scene.say("page.timeoutIn", ["left": digits])
        let hasWords: Bool = !hasHeading && columns.count >= Self.leastWidthWithWords
        let wordsWidth: Int = hasWords ? canvas.width(words) - canvas.width(digits) : 0
        let track: Range<Int> = columns.dropFirst().dropLast(Self.digitsWidth + wordsWidth)
        let bar: Range<Int> = track.prefix(timer.length(among: track.count))
        if band.isTall, glyphs == .unicode {
            canvas.fill(glyphs.lowerHalf, bar, band.wire - 1, fill)
            canvas.claim(bar, band.wire - 1)
        }
        // In a lecture hall, the bar grows with the cards.
        for y in span(band.wire + 1, band.text.upperBound - 1) {
            canvas.fill(glyphs.barFull, bar, y, fill)
            canvas.claim(bar, y)
        }
        // Full blocks in neighboring rows would merge into one shape.
        canvas.fill(band.base == nil ? glyphs.heavyLine : glyphs.barFull, bar, band.wire, fill)
        canvas.claim(bar, band.wire)
        let end: Int = canvas.put(
            " " + (hasWords ? words : digits), bar.upperBound, band.wire, isFirst ? ink.bold : .soft
        )
        guard isFirst else { return }
        let forms: [String] = scene.forms("card.first", ["node": node.id]).map {
            "  \(glyphs.arrowLeft) \($0)"
        }
        canvas.put(canvas.fitting(forms, columns.upperBound - end), end, band.wire, ink)
    }
}

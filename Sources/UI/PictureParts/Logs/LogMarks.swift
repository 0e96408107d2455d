import Localization
import Narrators
import RaftSim
import Scenes
import TerminalUI

/// The marks of a node's log. Most are in its base, and each touches or points at its own row.
struct LogMarks: Localizing {
    private let node: SceneNode
    private let scene: Scene
    private let axis: LogAxis
    private let band: Band
    /// The column that no mark may reach.
    private let limit: Int

    var l10n: Localizer { scene.l10n }

    init(of node: SceneNode, in scene: Scene, _ axis: LogAxis, _ band: Band, limit: Int) {
        self.node = node
        self.scene = scene
        self.axis = axis
        self.band = band
        self.limit = limit
    }

    /// The entry whose last line the probe takes. Between two rows of tall cells that have only a
    /// base between them, the probe would touch both.
    var entryWithProbeInside: LogIndex? {
        guard band.isTall, band.top == nil, scene.hasProgress else { return nil }
        return node.check?.probed.index
    }

    /// - Parameter numbered: the indexes that the ruler has.
    func draw(besides numbered: Set<LogIndex>, on canvas: inout Canvas) {
        if let base = band.base {
            drawDeletedEntries(base, on: &canvas)
            if scene.hasProgress {
                drawProbe(base, on: &canvas)
                for marker in node.markers.reversed() { draw(marker, base, on: &canvas) }
            }
        }
        nameLandmarks(besides: numbered, on: &canvas)
        if let base = band.base { drawMemoryBracket(base, on: &canvas) }
        // A cell's fill and color have other meanings, so the cursor takes its wall.
        if let (owner, index) = scene.cursor.entry, owner == node.id,
            let column = axis.column(of: index)
        {
            canvas.put(canvas.glyphs.arrowLeft, at: column.end - 1, band.wire, .cursor)
        }
    }

    // MARK: A repair

    private func drawProbe(_ base: Int, on canvas: inout Canvas) {
        guard let check = node.check, let cell = axis.cell(of: check.probed.index) else { return }
        let forms: [String] = forms("cell.probe", "term" => check.probed.term)
        // Below its cell, it may overhang the wall.
        let room: Int = cell.width + (entryWithProbeInside == nil ? 1 : 0)
        let text: String = forms.fitting(room, canvas.glyphs) ?? forms[forms.count - 1]
        let spare: Int = cell.width - canvas.width(text)
        let x: Int = cell.x + (spare < 0 ? spare : spare / 2)
        // Below an empty place of one line, it would touch only the next row's entry.
        let takesEmptyPlace: Bool = !band.isTall && x >= axis.right(of: node.log.last)
        let isInside: Bool = entryWithProbeInside != nil || takesEmptyPlace
        let y: Int = isInside ? band.text.upperBound - 1 : base
        let ink = Ink(check.isRejected ? .messageReplyNo : .roleLeader, [.bright, .bold])
        canvas.put(text, x, y, ink)
        canvas.marks.symbols.insert(.probe)
    }

    /// The longest first.
    private func texts(of marker: LogMarker) -> [String] {
        switch marker.symbol {
        case .nextIndex:
            let arrow = String(scene.glyphs.nextIndex)
            let names: [String] = forms(l10n.wording == .paper ? "cell.next" : "cell.nextInCode")
            return names.map { arrow + $0 } + [arrow]
        // Elsewhere the note says it, and one arrow is easier to follow than two.
        case .matchIndex where scene.isFocused: return [String(scene.glyphs.matchIndex)]
        // The tally shows the counted copies.
        default: return []
        }
    }

    private func draw(_ marker: LogMarker, _ base: Int, on canvas: inout Canvas) {
        guard axis.cell(of: marker.index) != nil else { return }
        let x: Int = axis.middle(of: marker.index)
        // Below an empty place, it would seem to belong to the next row.
        let fitsInside: Bool =
            band.isTall && marker.index > node.log.last && node.arrivingAppends.isEmpty
        let rows: [Int] = fitsInside ? [band.text.upperBound - 1, base] : [base]
        for text in texts(of: marker) {
            let end: Int = x + canvas.width(text)
            let fits: Bool = text.count == 1 ? end <= limit : end < limit
            guard fits, let y = rows.first(where: { canvas.isFree(x..<end + 1, $0) }) else {
                continue
            }
            canvas.put(text, x, y, Ink(.roleLeader, .bold))
            if text.count == 1 { canvas.marks.symbols.insert(marker.symbol) }
            return
        }
    }

    /// On a page about changes, the terms of the entries that were there before.
    private func drawDeletedEntries(_ y: Int, on canvas: inout Canvas) {
        guard let (dropped, formerLog) = node.dropped else { return }
        for column in axis.columns where column.isCell && dropped.overlaps(column.indices) {
            let entry: Entry = formerLog[column.indices.lowerBound]
            let cross = canvas.glyphs.times
            let term: String = "t\(entry.term)"
            // A blank parts a command from the next entry's cross.
            let blank: String = dropped.upperBound > column.indices.upperBound ? " " : ""
            let command: String = CommandFormatter(scene.l10n).cell(entry) + blank
            let forms: [String] = ["\(cross)\(term) \(command)", "\(cross)\(term)", "\(cross)"]
            canvas.fill(" ", column.x..<column.end, y, Ink(.background))
            canvas.center(
                canvas.fitting(forms, column.width), in: column.x..<column.end, y,
                Ink(.noticeError, .bold))
        }
    }

    // MARK: Words for what a cell can't say

    /// `╰╌ in memory ╌╯` below the entries that a crash would lose.
    private func drawMemoryBracket(_ y: Int, on canvas: inout Canvas) {
        let log: NodeLog = node.log
        guard log.lastWritten < log.last, let first = axis.column(of: log.lastWritten + 1) else {
            return
        }
        let run: Range<Int> = span(first.x, axis.right(of: log.last))
        let names: [String] = forms("cell.memory")
        let inside: Int = max(0, run.count - 2)
        var label: String = canvas.fitting(names.flatMap { [" \($0) ", $0] }, inside)
        let dashes: Int = inside - canvas.width(label)
        let line: Character = canvas.glyphs.dashedLine
        let corners: [String] = canvas.glyphs.lowerCorners
        let isNamed: Bool = !label.isEmpty
        label = String(repeating: line, count: dashes / 2) + label
        label += String(repeating: line, count: dashes - dashes / 2)
        guard canvas.isFree(run, y), run.count > 1 else { return }
        canvas.put(corners[0] + label + corners[1], run.lowerBound, y, .dim)
        // In motion, a word beside every new entry would only blink.
        guard !isNamed, !scene.isMoving else { return }
        let x: Int = run.upperBound + 1
        if let name = names.fitting(limit - x, canvas.glyphs) {
            canvas.putApart(name, x, y, .dim)
            return
        }
        // On the left, it is below entries that are on disk, so a colon points to the bracket.
        let end: Int = run.lowerBound - 1
        let left: Range<Int> = span(axis.start, run.lowerBound)
        let blanks: Int = left.reversed().prefix { canvas.buffer[$0, y].isBlank }.count
        if let name = names.map({ $0 + ":" }).fitting(blanks - 1, canvas.glyphs) {
            canvas.putApart(name, end - canvas.width(name), y, .dim)
        }
    }

    /// A row names its own end and its first conflict if the ruler doesn't.
    private func nameLandmarks(besides numbered: Set<LogIndex>, on canvas: inout Canvas) {
        let log: NodeLog = node.log
        guard log.knownRange != nil, let end = axis.column(of: log.last) else { return }
        // In motion, the ruler numbers every second column, and these would only blink.
        guard !scene.isMoving || !end.isCell else { return }
        if let conflict = log.conflict, conflict < log.last, !numbered.contains(conflict) {
            nameFromBelow(conflict, Ink(.logConflict), on: &canvas)
        }
        guard !numbered.contains(log.last) else { return }
        let text: String = say("cell.logEnd", "index" => log.last)
        let place: Range<Int> = end.end + 1..<end.end + 1 + canvas.width(text)
        let y: Int = band.isTall ? band.wire - 1 : band.wire
        let fitsInRow: Bool = place.upperBound <= limit && canvas.isFree(place, y)
        let hidesArrows: Bool = y == band.wire && !node.arrivingAppends.isEmpty
        if !fitsInRow || hidesArrows, nameFromBelow(log.last, .dim, on: &canvas) { return }
        if fitsInRow { canvas.put(text, place.lowerBound, y, .dim) }
    }

    /// - Returns: whether it had room.
    @discardableResult
    private func nameFromBelow(_ index: LogIndex, _ ink: Ink, on canvas: inout Canvas) -> Bool {
        guard let base = band.base, axis.cell(of: index) != nil else { return false }
        let corners: [String] = canvas.glyphs.lowerCorners
        let name: String = "#\(index)"
        let x: Int = axis.middle(of: index)
        // A probe has the corner's place, and points at the entry by itself.
        if node.check?.probed.index == index, !canvas.isFree(x..<x + 1, base) {
            let start: Int = (axis.start..<x).last { canvas.isFree($0..<$0 + 1, base) } ?? x
            return canvas.putApart(name, start - name.count, base, ink)
        }
        let spare: Int = limit - (x + 1 + name.count)
        if spare > 0, canvas.putApart(corners[0] + name, x, base, ink) { return true }
        if canvas.putApart(name + corners[1], x - name.count, base, ink) { return true }
        // At the limit, it joins the first word of a note, as in "#1204 nextIndex 1206".
        return spare == 0 && canvas.putApart(corners[0] + name, x, base, ink)
    }
}

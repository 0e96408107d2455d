import RaftSim
import Scenes
import TerminalUI

/// One entry. Its color is its term, and its shape says what its node knows: dashed in memory,
/// hollow on disk, and solid once committed.
struct EntryCell {
    let term: Term
    let state: EntryState
    /// The forms of what stands for its term, the longest first.
    var labels: [String]
    /// Its command.
    var caption: String?
    /// Its state in words, for a cell with three lines.
    var remark: String?
    /// Whether it is only in memory, which `state` hides for a conflicting entry.
    var isUnwritten = false
    var isGray = false

    /// The width of `t1 com…`. Less than that doesn't identify a command.
    private static let leastShortened = 7

    private var color: Ink { state.color(term: term, isGray: isGray) }

    /// Whether it has a frame or brackets.
    func hasOutline(width: Int) -> Bool { state != .committed && width >= LogNeeds.leastFullCell }

    func draw(in columns: Range<Int>, _ band: Band, on canvas: inout Canvas) {
        let isNarrow: Bool = columns.count < LogNeeds.leastFullCell
        // A narrow cell has a blank before it, and a full one half a blank on each side.
        let body: Range<Int> = isNarrow ? columns.dropFirst() : columns
        if state == .committed {
            drawSolid(
                Slab(columns: body, band: band, ink: fill(canvas), hasSides: !isNarrow), &canvas)
        } else if isNarrow {
            drawNarrowHollow(in: body, band, on: &canvas)
        } else if band.isTall, canvas.glyphs == .unicode {
            drawFramed(in: body, band, on: &canvas)
        } else {
            drawBracketed(in: body, band, on: &canvas)
        }
    }

    /// A deep gray would be the lightest part of a crashed node. But without tints, a pale cell has
    /// no fill, and would look as if it were not committed.
    private func fill(_ canvas: borrowing Canvas) -> Ink {
        color.with(isGray && canvas.hasTints ? .pale : .deep)
    }

    private func drawSolid(_ slab: Slab, _ canvas: inout Canvas) {
        slab.drawBody(on: &canvas)
        slab.drawBase(on: &canvas)
        let ink: Ink = slab.ink
        drawText(in: slab.inside, slab.band, ink, isGray ? ink : ink.bold, on: &canvas)
    }

    private func drawFramed(in columns: Range<Int>, _ band: Band, on canvas: inout Canvas) {
        let stroke: Frame.Stroke = isUnwritten ? .dashed : .thin
        let frame = Frame(columns: columns, band: band, stroke: stroke, ink: color)
        frame.draw(on: &canvas)
        drawText(in: frame.inside, band, color, isGray ? color : color.bold, on: &canvas)
    }

    /// For a cell of one line, and in ASCII, where frames would be a clutter.
    private func drawBracketed(in columns: Range<Int>, _ band: Band, on canvas: inout Canvas) {
        // Even a conflict has no fill, because from the back of a hall it would look committed.
        let ink: Ink = state == .conflicting && !isGray ? color.bold : color
        let inside: Range<Int> = span(columns.lowerBound + 1, columns.upperBound - 1)
        for y in band.text {
            canvas.put(isUnwritten ? "(" : "[", at: columns.lowerBound, y, ink)
            canvas.put(isUnwritten ? ")" : "]", at: columns.upperBound - 1, y, ink)
        }
        drawText(in: inside, band, ink, ink, on: &canvas)
    }

    /// A frame would leave no room for the term. Where a tint can't tell the state, a line does.
    private func drawNarrowHollow(in body: Range<Int>, _ band: Band, on canvas: inout Canvas) {
        let glyphs: Glyphs = canvas.glyphs
        // A gray tint is what a crashed node's committed entries have.
        let isTinted: Bool = canvas.hasTints && !isUnwritten && !isGray
        let isBare: Bool = canvas.hasTints && !isUnwritten && isGray
        let slab = Slab(columns: body, band: band, ink: isTinted ? color.with(.pale) : color)
        if isTinted {
            slab.drawBody(on: &canvas)
            if band.isTall, glyphs == .unicode { slab.drawBase(on: &canvas) }
        } else if !isBare, let base = band.base, glyphs == .unicode {
            canvas.fill(isUnwritten ? glyphs.dashedLine : glyphs.horizontal, body, base, color)
        } else if !isBare {
            let line: Character = isUnwritten ? glyphs.dashedLane : glyphs.lane
            canvas.put(line, at: body.lowerBound - 1, band.text.lowerBound, color)
        }
        var cell: EntryCell = self
        if state == .conflicting, band.isTall {
            cell.caption = "!"
        } else if state == .conflicting, let base = band.base {
            canvas.put("!", at: body.upperBound - 1, base, isGray ? color : color.bold)
        } else if state == .conflicting {
            // In the blank before the cell, the mark would seem to be its neighbor's.
            cell.labels = labels.map { $0 + "!" } + ["!"]
        }
        cell.drawText(in: body, band, slab.ink, slab.ink, isMarked: false, on: &canvas)
    }

    /// The command in block letters; nil unless the cell is as large as a lecture hall's.
    private func blockLetters(in columns: Range<Int>, spareLines: Int, _ glyphs: Glyphs)
        -> [String]?
    {
        guard spareLines >= 0, columns.count + LogNeeds.sides >= LogNeeds.hallCell,
            let caption, BigText.canShow(caption, glyphs), BigText.width(caption) <= columns.count
        else { return nil }
        return BigText.rows(of: caption, .single)
    }

    /// Draws the term, and as much of the command as identifies it.
    private func drawText(
        in columns: Range<Int>, _ band: Band, _ termInk: Ink, _ captionInk: Ink,
        isMarked: Bool = true, on canvas: inout Canvas
    ) {
        let hasMark: Bool = isMarked && state == .conflicting
        let forms: [String] = hasMark ? labels.map { $0 + "!" } + labels : labels
        var label: String = canvas.fitting(forms, columns.count)
        let spareLines: Int = band.text.count - LogNeeds.hallLines
        if let rows = blockLetters(in: columns, spareLines: spareLines, canvas.glyphs) {
            let top: Int = band.text.lowerBound + spareLines / 2
            canvas.center(label, in: columns, top, termInk)
            for (offset, row) in rows.enumerated() {
                canvas.center(row, in: columns, top + 1 + (spareLines + 1) / 2 + offset, captionInk)
            }
            return
        }
        let top: Int = max(band.text.lowerBound, band.wire - 1)
        guard band.isTall else {
            // The mark of a conflict can stand for the blank.
            let isTight: Bool = hasMark && canvas.width(label + (caption ?? "")) == columns.count
            if let caption, case let whole = label + (isTight ? "" : " ") + caption,
                columns.count >= min(Self.leastShortened, canvas.width(whole))
            {
                label = TextMetrics.truncated(whole, columns: columns.count, glyphs: canvas.glyphs)
            }
            return canvas.center(label, in: columns, top, captionInk)
        }
        canvas.center(label, in: columns, top, termInk)
        let leastCaption: Int = LogNeeds.leastFullCell - LogNeeds.sides
        if let caption, columns.count >= min(leastCaption, canvas.width(caption)) {
            let text = TextMetrics.truncated(caption, columns: columns.count, glyphs: canvas.glyphs)
            canvas.center(text, in: columns, top + 1, captionInk)
        }
        if let remark, band.text.count > 2, canvas.width(remark) <= columns.count {
            canvas.center(remark, in: columns, top + 2, termInk)
        }
    }
}

extension EntryState {
    func color(term: Term, isGray: Bool) -> Ink {
        if isGray { return .gray }
        return Ink(self == .conflicting ? .logConflict : .term(term))
    }
}

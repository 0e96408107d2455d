import Narrators
import RaftSim
import Scenes
import TerminalUI

/// Draws the nodes' logs, aligned by index: the compacted range, the cells and the folds.
package struct LogRow {
    private let scene: Scene
    private let axis: LogAxis
    /// The command that was last formatted at each index. The next log usually has the same entry.
    private var commands: [LogIndex: (entry: Entry, width: Int, caption: String?)] = [:]

    /// What is left of a fold if a compacted range ends inside it.
    static let foldRestWidth = 4

    private var l10n: Localizer { scene.l10n }

    package init(_ scene: Scene, _ axis: LogAxis) {
        self.scene = scene
        self.axis = axis
    }

    /// - Parameter isFramed: whether the side of a snapshot's frame takes the first column.
    package mutating func draw(
        _ node: SceneNode, in band: Band, isFramed: Bool = false, on canvas: inout Canvas
    ) {
        let log: NodeLog = node.log
        let start: Int = drawCompacted(of: node, in: band, on: &canvas)
        guard let held = log.knownRange else { return }
        // A watched node that reports only its last entry has unknown ones before it.
        if held.lowerBound > log.compacted + 1 {
            let end: Int = axis.column(of: held.lowerBound)?.x ?? start
            canvas.fill("?", span(start + 1, end), band.wire, .dim)
            canvas.marks.symbols.insert(.unknown)
        }
        var states: Set<EntryState> = []
        for column in axis.columns where column.indices.overlaps(held) {
            var columns: Range<Int> = span(max(start, column.x), column.end)
            let indices: ClosedRange<LogIndex> = column.indices.clamped(to: held)
            var cell: EntryCell = cell(at: indices.upperBound, of: node, in: band)
            if indices.count == 1 {
                let losesBracket: Bool = isFramed && columns.lowerBound == axis.start
                if losesBracket, cell.hasOutline(width: columns.count) { columns.removeFirst() }
                cell.caption = caption(at: indices.upperBound, log, width: columns.count, band)
                nameConfiguration(&cell, at: indices.upperBound, log, width: columns.count, band)
                cell.draw(in: columns, band, on: &canvas)
            } else {
                FoldCell(indices: indices, log: log, isGray: cell.isGray)
                    .draw(in: columns, band, on: &canvas)
                canvas.marks.symbols.insert(.folded)
            }
            // On a page, the legend is for the entries that the page is about.
            let isSubject: Bool = !cell.isGray || !scene.isFocused
            // The legend's sample of a stored entry has an outline, and not just a tint.
            let isOnlyTinted: Bool =
                cell.state == .stored && canvas.hasTints && !cell.hasOutline(width: columns.count)
            if isSubject, !isOnlyTinted { states.insert(cell.state) }
        }
        canvas.marks.symbols.formUnion(states.map(LegendSymbol.init) + [.term])
    }

    private func cell(at index: LogIndex, of node: SceneNode, in band: Band) -> EntryCell {
        let (term, state) = (node.log.term(at: index), node.log.state(at: index))
        let number: String = term > 0 ? "\(term)" : "?"
        var cell = EntryCell(term: term, state: state, labels: ["t" + number, number])
        cell.isUnwritten = index > node.log.lastWritten
        cell.isGray = node.isGray
        // The entries that a page is about keep their colors, even in a crashed node.
        if case .entries(let kept) = node.emphasis { cell.isGray = !kept.contains(index) }
        guard band.text.count > 2 else { return cell }
        cell.labels.insert(l10n.say("status.term", ["term": number]), at: 0)
        cell.remark =
            switch state {
            case .committed: nil
            case .memory: l10n.say("card.inMemory")
            // Nothing is known about the disk of a watched node.
            case .stored: node.status.isSimulated ? l10n.say("card.onDisk") : nil
            case .conflicting: l10n.say("card.conflict")
            }
        return cell
    }

    /// On a page about configurations, their names take the place of their commands.
    private func nameConfiguration(
        _ cell: inout EntryCell, at index: LogIndex, _ log: NodeLog, width: Int, _ band: Band
    ) {
        guard let label = scene.configurationLabel(at: index),
            let change = log.status.log?[index].change
        else { return }
        let names: [String] = [label] + (change.isJoint ? [l10n.say("card.joint")] : [])
        if band.isTall {
            cell.caption = names.first { TextMetrics.width($0) + LogNeeds.sides <= width }
        } else {
            cell.labels = ["\(cell.labels[0]) \(label)"] + names + cell.labels
            cell.caption = nil
        }
    }

    /// A cell's command. If a narrow cell of two lines has no room for that, it has a hint.
    private mutating func caption(at index: LogIndex, _ log: NodeLog, width: Int, _ band: Band)
        -> String?
    {
        guard band.isTall || width >= LogNeeds.leastFullCell else { return nil }
        guard let entry = log.status.log?[index] else { return nil }
        // With a bug, two entries of the same index and term can differ.
        if let known = commands[index], known.entry == entry, known.width == width {
            return known.caption
        }
        var caption: String? = log.command(at: index, l10n)
        let isNarrow: Bool = width < LogNeeds.leastFullCell
        let isCut: Bool = TextMetrics.width(caption ?? "") > width - (isNarrow ? 1 : LogNeeds.sides)
        // The start of "compact" or "noop" would not be recognized.
        if isCut, isNarrow || entry.isNoOp || entry.isCompaction {
            caption = log.hint(at: index, l10n)
        }
        commands[index] = (entry, width, caption)
        return caption
    }

    /// - Returns: the screen column after the compacted range.
    private func drawCompacted(of node: SceneNode, in band: Band, on canvas: inout Canvas) -> Int {
        let log: NodeLog = node.log
        guard log.compacted > 0 else { return axis.start }
        var end: Int = axis.right(of: log.compacted)
        let endsInsideFold: Bool =
            axis.column(of: log.compacted)?.indices.upperBound ?? 0 > log.compacted
        if endsInsideFold, log.knownRange != nil { end -= Self.foldRestWidth }

        let attempt: SnapshotAttempt? = node.incomingSnapshot?.attempt
        let isNewSnapshot: Bool =
            attempt?.hasReplacedLog == true && attempt?.position?.index == log.compacted
        var isNamed = false
        if case .entries(let kept) = node.emphasis { isNamed = kept.overlaps(1...log.compacted) }
        let standsOut: Bool = (isNewSnapshot || isNamed) && !node.isGray
        let ink: Ink =
            standsOut
            ? Ink(.messageSnapshot, .deep) : Ink(node.isGray ? Ink.gray.style : .logSnapshot, .pale)
        // Without room for its sides, it has a blank before it, as a narrow cell does.
        let hasSides: Bool = end - axis.start > LogNeeds.labelWidth(1...log.compacted)
        let columns: Range<Int> = span(axis.start + (hasSides ? 0 : 1), end)
        let slab = Slab(columns: columns, band: band, ink: ink, hasSides: hasSides)
        slab.drawBody(on: &canvas)
        slab.drawBase(on: &canvas)
        for y in band.text where !canvas.hasTints && !standsOut {
            canvas.put(canvas.glyphs.compacted, at: axis.start, y, ink)
            if hasSides { canvas.put(canvas.glyphs.compacted, at: end - 1, y, ink) }
        }
        drawLabels(ofCompacted: log, on: slab, &canvas)
        return slab.columns.upperBound
    }

    private func drawLabels(ofCompacted log: NodeLog, on slab: Slab, _ canvas: inout Canvas) {
        let range: String = (1...log.compacted).text(canvas.glyphs)
        let (room, band) = (slab.inside.count, slab.band)
        let ranges: [String] = [range, "\(canvas.glyphs.dash)\(log.compacted)"]
        let name: String
        if band.isTall {
            let term: Term = log.term(at: log.compacted)
            name = canvas.fitting(l10n.compactedWords(lastTerm: term) + [l10n.compactedWord], room)
            canvas.center(name, in: slab.inside, band.text.lowerBound, slab.ink)
        } else {
            name = canvas.fitting([l10n.name(ofCompacted: range)], room)
        }
        let text: String = band.isTall || name.isEmpty ? canvas.fitting(ranges, room) : name
        canvas.center(text, in: slab.inside, band.wire, slab.ink)
        if name.isEmpty { canvas.marks.symbols.insert(.compacted) }
    }

    /// Lights up the places of the entries that a message is about to bring.
    package func drawArrival(
        of packet: Packet, at node: SceneNode, in band: Band, on canvas: inout Canvas
    ) {
        guard let (indexes, term) = packet.entries, node.status.isUp else { return }
        let color: Ink = node.isGray ? .gray : Ink(.term(term))
        for column in axis.columns where column.isCell && indexes.overlaps(column.indices) {
            guard column.indices.lowerBound > node.log.last else { continue }
            let isNarrow: Bool = column.width < LogNeeds.leastFullCell
            let body: Range<Int> = span(column.x + (isNarrow ? 1 : 0), column.end)
            let slab = Slab(columns: body, band: band, ink: color.with(.pale), hasSides: !isNarrow)
            slab.drawBody(on: &canvas)
            slab.drawBase(on: &canvas)
            // An arrow keeps it from looking like an entry that the node has.
            let arrow = String(canvas.glyphs.arrowRight)
            canvas.center(arrow, in: slab.inside, band.wire, slab.ink)
            canvas.marks.symbols.insert(.inFlight)
        }
    }
}

extension SceneNode {
    /// Whether all of it is drawn in gray.
    package var isGray: Bool { !status.isUp || emphasis == .nothing }
}

extension Localizer {
    var compactedWord: String { say(wording == .tinykv ? "card.truncated" : "card.compacted") }

    /// The same word with the term of the last compacted entry; empty if that is unknown.
    func compactedWords(lastTerm term: Term) -> [String] {
        term > 0 ? forms("card.withLastTerm", ["word": compactedWord, "term": term]) : []
    }

    func name(ofCompacted range: String) -> String {
        say(wording == .tinykv ? "grid.truncatedRange" : "grid.compacted", ["range": range])
    }
}

import Narrators
import RaftSim
import Scenes
import TerminalUI

/// Draws the nodes' logs, aligned by index: the compacted range, the cells, and the places of the
/// entries in flight.
struct LogRow {
    private let scene: Scene
    private let axis: LogAxis
    /// The command that was last formatted at each index. The next log usually has the same entry.
    private var commands: [LogIndex: (entry: Entry, caption: String?)] = [:]

    /// What a fold keeps for its mark if the compacted range takes the rest of it.
    static let foldMarkWidth = 2

    private var l10n: Localizer { scene.l10n }

    init(_ scene: Scene, _ axis: LogAxis) {
        self.scene = scene
        self.axis = axis
    }

    /// - Returns: the screen column after the log.
    mutating func draw(_ node: SceneNode, in band: Band, on canvas: inout Canvas) -> Int {
        let log: NodeLog = node.log
        let start: Int = drawCompacted(of: node, in: band, on: &canvas)
        guard let held = log.knownRange else { return start }
        // A watched node that reports only its last entry has unknown ones before it.
        if held.lowerBound > log.compacted + 1 {
            let end: Int = axis.column(of: held.lowerBound)?.x ?? start
            canvas.fill("?", span(start + 1, end), band.wire, .dim)
            canvas.marks.symbols.insert(.unknown)
        }
        var states: Set<EntryState> = []
        for column in axis.columns where column.indices.overlaps(held) {
            let columns: Range<Int> = span(max(start, column.x), column.end)
            let indices: ClosedRange<LogIndex> = column.indices.clamped(to: held)
            var cell: EntryCell = cell(at: indices.upperBound, of: node, in: band)
            if column.isCell {
                cell.caption = caption(at: indices.upperBound, log, width: columns.count, band)
                nameConfiguration(&cell, at: indices.upperBound, log, width: columns.count, band)
            } else {
                fold(&cell, indices, of: log, canvas.glyphs)
                canvas.marks.symbols.insert(.folded)
            }
            cell.draw(in: columns, band, on: &canvas)
            // On a page, the legend is for the entries that the page is about.
            if !cell.isGray || !scene.isFocused { states.insert(cell.state) }
        }
        canvas.marks.symbols.formUnion(states.map(LegendSymbol.init) + [.term])
        if isApplied(held.lowerBound, at: node) { canvas.marks.symbols.insert(.applied) }
        return axis.right(of: held.upperBound)
    }

    private func isApplied(_ index: LogIndex, at node: SceneNode) -> Bool {
        scene.marksCommitted && index <= node.log.applied ?? 0
    }

    private func cell(at index: LogIndex, of node: SceneNode, in band: Band) -> EntryCell {
        let (term, state) = (node.log.term(at: index), node.log.state(at: index))
        let number: String = term > 0 ? "\(term)" : "?"
        var cell = EntryCell(term: term, state: state, labels: ["t" + number, number])
        cell.isUnwritten = index > node.log.lastWritten
        cell.isApplied = isApplied(index, at: node)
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
            cell.caption = names.first { TextMetrics.width($0) + ColumnWidth.sides <= width }
        } else {
            cell.labels = ["\(cell.labels[0]) \(label)"] + names + cell.labels
            cell.caption = nil
        }
    }

    /// A fold is drawn like its newest entry.
    private func fold(
        _ cell: inout EntryCell, _ indices: ClosedRange<LogIndex>, of log: NodeLog, _ glyphs: Glyphs
    ) {
        let oldest: Term = min(log.term(at: indices.lowerBound), cell.term)
        let ellipsis = String(glyphs.ellipsis)
        cell.labels = [
            "\(ellipsis)t\((oldest...cell.term).text(glyphs))", "\(ellipsis)t\(cell.term)",
        ]
        if oldest < cell.term { cell.labels[1] = "t\((oldest...cell.term).text(glyphs))" }
        cell.labels.append(ellipsis)
        cell.caption = indices.text(glyphs)
        cell.remark = nil
    }

    /// A cell's command. If a narrow cell of two lines has no room for that, it has the key.
    private mutating func caption(at index: LogIndex, _ log: NodeLog, width: Int, _ band: Band)
        -> String?
    {
        guard band.isTall || width >= ColumnWidth.leastFullCell else { return nil }
        guard let entry = log.status.log?[index] else { return nil }
        // With a bug, two entries of the same index and term can differ.
        if let known = commands[index], known.entry == entry { return known.caption }
        var caption: String? = log.command(at: index, l10n)
        let isNarrow: Bool = width < ColumnWidth.leastFullCell
        if isNarrow, TextMetrics.width(caption ?? "") >= width {
            caption = log.key(at: index, l10n)
        }
        commands[index] = (entry, caption)
        return caption
    }

    /// - Returns: the screen column after the compacted range.
    private func drawCompacted(of node: SceneNode, in band: Band, on canvas: inout Canvas) -> Int {
        let log: NodeLog = node.log
        guard log.compacted > 0 else { return axis.start }
        var end: Int = axis.right(of: log.compacted)
        let endsInsideFold: Bool =
            axis.column(of: log.compacted)?.indices.upperBound ?? 0 > log.compacted
        if endsInsideFold, log.knownRange != nil { end -= Self.foldMarkWidth }

        let attempt: SnapshotAttempt? = node.incomingSnapshot?.attempt
        let isNewSnapshot: Bool =
            attempt?.hasReplacedLog == true && attempt?.position?.index == log.compacted
        var isNamed = false
        if case .entries(let kept) = node.emphasis { isNamed = kept.overlaps(1...log.compacted) }
        let standsOut: Bool = (isNewSnapshot || isNamed) && !node.isGray
        let ink: Ink =
            standsOut
            ? Ink(.messageSnapshot, .deep) : Ink(node.isGray ? Ink.gray.style : .logSnapshot, .pale)
        let slab = Slab(columns: span(axis.start, end), band: band, ink: ink, hasSides: true)
        slab.drawBody(on: &canvas)
        if scene.marksCommitted, !node.isAppliedAhead {
            slab.drawBase(highlightedIn: node.isGray ? .line : Ink(.logApplied), on: &canvas)
        } else {
            slab.drawBase(on: &canvas)
        }
        for y in band.text where !canvas.hasTints && !standsOut {
            canvas.put(canvas.glyphs.compacted, at: axis.start, y, ink)
            canvas.put(canvas.glyphs.compacted, at: end - 1, y, ink)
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
            let (word, term) = (l10n.compactedWord, log.term(at: log.compacted))
            let withTerm: [String] =
                term > 0 ? l10n.forms("card.withLastTerm", ["word": word, "term": term]) : []
            name = canvas.fitting(withTerm + [word], room)
            canvas.center(name, in: slab.inside, band.text.lowerBound, slab.ink)
        } else {
            name = canvas.fitting([l10n.name(ofCompacted: range)], room)
        }
        let text: String = band.isTall || name.isEmpty ? canvas.fitting(ranges, room) : name
        canvas.center(text, in: slab.inside, band.wire, slab.ink.bold)
        if name.isEmpty { canvas.marks.symbols.insert(.compacted) }
    }

    /// Shades the places that entries in flight are heading for.
    /// - Returns: the screen column after them; `end` if there are none.
    func drawSlots(of node: SceneNode, after end: Int, in band: Band, on canvas: inout Canvas)
        -> Int
    {
        var right: Int = end
        guard !node.arrivingAppends.isEmpty else { return right }
        for column in axis.columns where column.x >= end {
            let index: LogIndex = column.indices.lowerBound
            let carrier: Message? = node.arrivingAppends.last {
                $0.index < index && index <= $0.index + $0.entries.count
            }
            // Narrow slots would only be a noise.
            guard let carrier, column.isCell, column.width >= ColumnWidth.leastFullCell else {
                break
            }
            let ink: Ink =
                node.isGray ? .gray : Ink(.term(carrier.entries[index - carrier.index - 1].term))
            for y in band.text {
                canvas.fill(canvas.glyphs.inFlight, span(column.x + 1, column.end - 1), y, ink)
            }
            canvas.marks.symbols.insert(.inFlight)
            right = column.end
        }
        return right
    }
}

extension Localizer {
    var compactedWord: String { say(wording == .tinykv ? "card.truncated" : "card.compacted") }

    func name(ofCompacted range: String) -> String {
        say(wording == .tinykv ? "grid.truncatedRange" : "grid.compacted", ["range": range])
    }
}

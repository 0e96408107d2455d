import RaftSim
import Narrators
import TerminalUI

/// The logs of the table, aligned by index: cells, the rail below them, and snapshots in flight.
struct LogGrid {
    let axis: LogAxis
    private let cluster: NodeTableViewModel
    private let l10n: Localizer
    private let page: FocusedPage?
    /// The number of lines in a node's band. With two or more, the last is the rail.
    private let lines: Int
    let cursor: (node: NodeID, index: LogIndex)?
    /// The AppendEntries requests with entries that are in flight, by receiver.
    private let appends: [NodeID: [Message]]

    init(_ model: Model, _ cluster: NodeTableViewModel, _ axis: LogAxis, lines: Int) {
        (self.cluster, self.axis, self.lines, l10n) = (cluster, axis, lines, model.l10n)
        page = model.focusedPage
        let index = model.selection.focus == .log ? model.selection.logCursor : nil
        cursor = index.map { (model.target, $0) }
        let messages = cluster.flights.lazy.map(\.message).filter {
            $0.kind == .append && !$0.entries.isEmpty
        }
        appends = page?.shows(.messages) == false ? [:] : Dictionary(grouping: messages, by: \.to)
    }

    /// The height of a cell.
    private var height: Int { lines > 2 ? 2 : 1 }

    /// Draws one node's log.
    /// - Parameter commands: a cache of formatted commands, shared by all logs of a frame.
    /// - Returns: what found no room in the grid and needs a note, the longest form first.
    func draw(
        _ log: NodeLog, _ y: Int, commands: inout [Position: String], on canvas: inout Canvas
    ) -> [String] {
        guard log.status.lastIndex != nil else {
            canvas.put(l10n.unknown, axis.start, y, .textDim)
            return []
        }
        drawEntries(log, y, &commands, on: &canvas)
        drawMissing(log, y, on: &canvas)
        let compacted = drawCompacted(log, y, on: &canvas)
        if lines > 1 { drawRail(log, y + height, on: &canvas) }
        let snapshot = SnapshotBar(to: log, in: cluster)?
            .draw(on: axis, y, height: height, l10n, on: &canvas)
        // The cursor points at the cell from outside: a cell's fill and color have other meanings.
        if let cursor, cursor.node == log.status.id {
            let x = axis.left(of: cursor.index) - 1
            if canvas.buffer[x, y].isBlank, canvas.buffer[x, y].modifiers.isEmpty {
                canvas.put(canvas.glyphs.now, at: x, y, .cursor, .bold)
            }
        }
        return snapshot ?? compacted
    }

    private func drawEntries(
        _ log: NodeLog, _ y: Int, _ commands: inout [Position: String], on canvas: inout Canvas
    ) {
        guard let held = log.knownRange else { return }
        let columns = axis.columns.filter { $0.indices.overlaps(held) }
        var position = 0
        while position < columns.count {
            let column = columns[position]
            position += 1
            guard column.kind != .elided else {
                canvas.put(canvas.glyphs.ellipsis, at: column.x, y, .textDim)
                canvas.symbols.insert(.elided)
                continue
            }
            let first = column.indices.lowerBound
            var cell = cell(at: first, log, on: &canvas)
            guard !column.isCell else {
                if column.width + height > 5 { cell.captions = command(at: first, log, &commands) }
                // On a page, a cell with brackets looks like its neighbors without them.
                cell.isNarrow = column.width <= (page == nil ? 3 : 4)
                if column.width > 3 {
                    cell.draw(column.x, column.end, y, height: height, on: &canvas)
                } else {
                    cell.drawNarrow(column.x, column.end, y, height: height, on: &canvas)
                }
                continue
            }
            // Other logs may need this run cut into pieces; this one is alike throughout.
            var last = column
            while position < columns.count, columns[position].kind == .entries,
                !columns[position].isCell,
                cell.isAlike(self.cell(at: columns[position].indices.lowerBound, log, on: &canvas))
            {
                last = columns[position]
                position += 1
            }
            // A blank keeps a fold apart from the cell after it.
            let hasGap =
                position < columns.count && columns[position].isCell
                && last.indices.count > last.width
                && last.width > 3
            // "t8" before a 9 would read as one term.
            let touchesDigit =
                position < columns.count && !columns[position].isCell && last.end - column.x == 3
            drawRun(
                cell, first...last.indices.upperBound, column.x, last.end - (hasGap ? 1 : 0), y,
                asDigits: touchesDigit, on: &canvas)
        }
    }

    private func cell(at index: LogIndex, _ log: NodeLog, on canvas: inout Canvas) -> EntryCell {
        var cell = EntryCell(term: log.term(at: index), state: log.state(at: index))
        cell.isUnwritten = index > log.lastWritten
        if lines == 1, page?.shows(.commit) != false, let applied = log.applied, index <= applied {
            cell.modifiers = .underlined
            canvas.symbols.insert(.underlinedApplied)
        }
        return cell
    }

    private func drawRun(
        _ cell: EntryCell, _ indices: ClosedRange<LogIndex>, _ x: Int, _ end: Int, _ y: Int,
        asDigits: Bool, on canvas: inout Canvas
    ) {
        if indices.count > end - x { canvas.symbols.insert(.folded) }
        guard indices.count > end - x, end - x > 2, !asDigits else {
            cell.drawDigits(x, end, y, height: height, hasRail: lines > 1, on: &canvas)
            // Digits alone would be counted as entries.
            guard indices.count > end - x, end - x > 1, cell.term < 10 else { return }
            let digit = canvas.buffer[x, y]
            canvas.put(canvas.glyphs.ellipsis, at: x, y, digit.style, digit.modifiers)
            return
        }
        var cell = cell
        let range = indices.text(canvas.glyphs)
        cell.captions = [
            l10n.say("grid.entries", ["range": range, "count": indices.count]), range,
            "\(canvas.glyphs.times)\(indices.count)",
        ]
        cell.draw(x, end, y, height: height, on: &canvas)
    }

    private func command(
        at index: LogIndex, _ log: NodeLog, _ commands: inout [Position: String]
    ) -> [String] {
        guard let entries = log.status.log else { return [] }
        let position = Position(index: index, term: log.term(at: index))
        // A watched log may know a command that another one does not.
        if let known = commands[position], log.status.isSimulated { return [known] }
        let entry = entries[index]
        guard log.status.isSimulated || !entry.isNoOp else { return [] }
        commands[position] = CommandFormatter(l10n).cell(entry)
        return [CommandFormatter(l10n).cell(entry)]
    }

    /// Draws the entries that the node lacks: hatched if they are in flight to it, else as dots.
    private func drawMissing(_ log: NodeLog, _ y: Int, on canvas: inout Canvas) {
        for column in axis.columns
        where page == nil && column.isCell && column.indices.lowerBound > log.last {
            let x = axis.middle(of: column.indices.lowerBound)
            canvas.put(canvas.glyphs.missing, at: x, y, .logMissing)
        }
        for message in log.status.isUp ? appends[log.status.id] ?? [] : [] {
            let (first, last) = (
                max(message.index, log.last) + 1, message.index + message.entries.count
            )
            guard first <= last else { continue }
            for column in axis.columns
            where column.kind == .entries && column.indices.overlaps(first...last) {
                let part = column.indices.clamped(to: first...last)
                let x = axis.left(of: part.lowerBound)
                let end =
                    axis.right(of: part.upperBound) - (column.isCell && column.width < 4 ? 1 : 0)
                let style = StyleRole.term(
                    message.entries[part.lowerBound - message.index - 1].term)
                for line in 0..<height {
                    canvas.fill(canvas.glyphs.inFlight, x, max(x + 1, end), y + line, style)
                }
                canvas.symbols.insert(.inFlight)
            }
        }
        // A watched node that reports only its last entry has unknown ones before it.
        if let first = log.knownRange?.lowerBound, first > log.compacted + 1 {
            canvas.fill("?", axis.start, axis.right(of: first - 1), y, .textDim)
            canvas.symbols.insert(.unknown)
        }
    }

    /// - Returns: the label, if the compacted range is too narrow for its indices.
    private func drawCompacted(_ log: NodeLog, _ y: Int, on canvas: inout Canvas) -> [String] {
        guard log.compacted > 0 else { return [] }
        let isGap = axis.column(of: log.compacted).map { $0.kind == .gap && $0.width > 3 } == true
        let end = axis.right(of: log.compacted) - (isGap ? 1 : 0)
        let range = (1...log.compacted).text(canvas.glyphs)
        let name = l10n.say("grid.compacted", ["range": range])
        let label = canvas.fitting([" \(name) ", name, " \(range) ", range], end - axis.start)
        for line in 0..<height {
            canvas.fill(canvas.glyphs.compacted, axis.start, end, y + line, .logSnapshot)
        }
        canvas.center(label, axis.start, end, y, .logUncommitted)
        if height > 1, case let term = log.term(at: log.compacted), term > 0 {
            let words = [" \(l10n.say("grid.lastTerm", ["term": term])) "]
            canvas.center(canvas.fitting(words, end - axis.start), axis.start, end, y + 1, .textDim)
        }
        if canvas.width(label) < canvas.width(name) { canvas.symbols.insert(.compacted) }
        return label.isEmpty ? [name, range] : []
    }

    /// Draws the line below a log: how far it is applied, where it conflicts, and what its leader
    /// knows of it.
    private func drawRail(_ log: NodeLog, _ y: Int, on canvas: inout Canvas) {
        let status = log.status
        if page == nil, let applied = log.applied, applied > 0 {
            let end = axis.right(of: min(applied, axis.last))
            canvas.fill(LegendSymbol.appliedBar(canvas), axis.start, end, y, .logApplied)
            canvas.symbols.insert(.applied)
        }
        // A cell has its own `!`; a single column has no room for one.
        for column in axis.columns where !column.isCell && column.kind == .entries {
            guard let conflict = log.conflict, column.indices.lowerBound >= conflict,
                column.indices.upperBound <= log.last
            else { continue }
            canvas.fill("!", column.x, column.end, y, .logConflict)
        }
        if let page, !page.shows(.progress) || !page.isAbout(status.id, in: cluster.world) {
            return
        }
        guard let (leader, progress) = cluster.progress(of: status.id), !progress.awaitsSnapshot
        else { return }
        // For a follower that has caught up, the marks would only repeat the end of its log.
        if page == nil, progress.match == leader.lastIndex, progress.next == progress.match + 1,
            log.last == progress.match
        {
            return
        }
        let style = StyleRole.term(leader.term ?? 0)
        if progress.match > 0, progress.match <= axis.last {
            // At the end of the entry, so that it cuts no hole into the bar.
            let x = max(axis.left(of: progress.match), axis.right(of: progress.match) - 1)
            canvas.put(canvas.glyphs.matchIndex, at: x, y, style)
            canvas.symbols.insert(.matchIndex)
        }
        canvas.put(canvas.glyphs.nextIndex, at: axis.middle(of: progress.next), y, style, .bold)
        canvas.symbols.insert(.nextIndex)
    }
}

extension EntryCell {
    fileprivate func isAlike(_ other: EntryCell) -> Bool {
        term == other.term && state == other.state && modifiers == other.modifiers
    }
}

import RaftSim
import Narrators
import TerminalUI

/// The logs of the table, aligned by index: cells, the compacted range, and the rail below them.
struct LogGrid {
    let axis: LogAxis
    private let cluster: NodeTableViewModel
    private let l10n: Localizer
    private let page: FocusedPage?
    /// The number of lines in a node's band. With two or more, the last is the rail.
    private let lines: Int
    /// The last index of the longest log. The axis may also have those of a replaced one.
    private let longest: LogIndex
    let cursor: (node: NodeID, index: LogIndex)?
    /// The AppendEntries requests with entries that are in flight, by receiver.
    private let appends: [NodeID: [Message]]
    /// The current leader's first uncommitted entry, and whose copies of it the leader has counted.
    private var counted: (index: LogIndex, nodes: NodeSet)?

    init(_ model: Model, _ cluster: NodeTableViewModel, _ axis: LogAxis, lines: Int) {
        (self.cluster, self.axis, self.lines, l10n) = (cluster, axis, lines, model.l10n)
        page = model.focusedPage
        longest = cluster.logs.map(\.last).max() ?? 0
        let index = model.selection.focus == .log ? model.selection.logCursor : nil
        cursor = index.map { (model.target, $0) }
        let messages = cluster.flights.lazy.map(\.message).filter {
            $0.kind == .append && !$0.entries.isEmpty
        }
        appends = page?.shows(.messages) == false ? [:] : Dictionary(grouping: messages, by: \.to)
        if page == nil, let leader = cluster.currentLeader,
            cluster.logs[leader.arrayIndex].last > cluster.committed
        {
            let first: LogIndex = cluster.committed + 1
            counted = cluster.world.acknowledgers(of: first, at: leader).map { (first, $0) }
        }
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
        // The cursor points at the cell from outside: a cell's fill and color have other meanings.
        if let cursor, cursor.node == log.status.id {
            let x = axis.left(of: cursor.index) - 1
            if canvas.buffer[x, y].isBlank, canvas.buffer[x, y].modifiers.isEmpty {
                canvas.put(canvas.glyphs.now, at: x, y, .cursor, .bold)
            }
        }
        return compacted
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
            // A blank keeps a fold apart from what follows it.
            let end: Int = last.end - (last.end - column.x > 3 ? 1 : 0)
            let indices: ClosedRange<LogIndex> = first...last.indices.upperBound
            cell.captions = [
                l10n.say(
                    "grid.entries", ["range": indices.text(canvas.glyphs), "count": indices.count]),
                "\(canvas.glyphs.times)\(indices.count)",
            ]
            cell.drawFold(column.x, end, y, height: height, hasRail: lines > 1, on: &canvas)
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
        where page == nil && column.isCell && column.indices.lowerBound > log.last
            && column.indices.lowerBound <= longest
        {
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
        let end = axis.rangeEnd(at: log.compacted)
        let range = (1...log.compacted).text(canvas.glyphs)
        let undeleted: [String] =
            cluster.world.undeletedEntries(at: log.status.id).map {
                l10n.forms("grid.undeleted", ["range": $0.text(canvas.glyphs)])
            } ?? []
        let isOnDisk: Bool = !undeleted.isEmpty
        let name = l10n.say(
            l10n.wording == .tinykv ? "grid.truncatedRange" : "grid.compacted", ["range": range])
        let names: [String] =
            (isOnDisk && height == 1 ? undeleted : [name]) + [
                range
            ]
        // Without a blank after the range, its last digit would run into the next term.
        let touchesEntry: Bool = end == axis.left(of: log.compacted + 1) && log.knownRange != nil
        let label = canvas.fitting(
            names.flatMap { isOnDisk ? [$0] : [" \($0) ", $0] },
            end - axis.start - (touchesEntry ? 1 : 0))
        // Hatching stands for entries that are still on the disk.
        let fill: Modifiers = isOnDisk ? [] : .pale
        let ground: Character =
            isOnDisk ? canvas.glyphs.compacted : canvas.hasTints ? " " : canvas.glyphs.missing
        for line in 0..<height {
            canvas.fill(ground, axis.start, end, y + line, .logSnapshot, fill)
        }
        let style: StyleRole = isOnDisk ? .noticeWarning : .logSnapshot
        canvas.center(label, axis.start, end, y, style, fill)
        if height > 1, case let term = log.term(at: log.compacted), term > 0 {
            let words =
                isOnDisk ? l10n.say("grid.onDisk") : l10n.say("grid.lastTerm", ["term": term])
            canvas.center(
                canvas.fitting([" \(words) "], end - axis.start), axis.start, end, y + 1, style,
                fill)
        }
        if isOnDisk {
            canvas.symbols.insert(.undeleted)
        } else if canvas.width(label) < canvas.width(name) {
            canvas.symbols.insert(.compacted)
        }
        return label.isEmpty ? names : []
    }

    /// Draws the line below a log: how far it is applied, where it conflicts, and what its leader
    /// knows of it.
    private func drawRail(_ log: NodeLog, _ y: Int, on canvas: inout Canvas) {
        let status = log.status
        if page == nil { drawApplied(log, y, on: &canvas) }
        // A cell has its own `!`; a single column has no room for one.
        for column in axis.columns where !column.isCell && column.kind == .entries {
            guard let conflict = log.conflict, column.indices.lowerBound >= conflict,
                column.indices.upperBound <= log.last
            else { continue }
            canvas.fill("!", column.x, column.end, y, .logConflict)
        }
        if let counted, counted.nodes.contains(status.id) {
            drawCounted(counted.index, y, on: &canvas)
        }
        drawProgress(log, y, on: &canvas)
    }

    /// Draws the line that ends at the last entry that the node's data reflects.
    private func drawApplied(_ log: NodeLog, _ y: Int, on canvas: inout Canvas) {
        let staleIndex: LogIndex? = cluster.world.data(of: log.status.id)?.staleIndex
        guard let applied = staleIndex ?? log.applied else { return }
        let end = axis.rangeEnd(at: min(applied, axis.last))
        canvas.fill(canvas.glyphs.applied, axis.start, end, y, .logApplied)
        if applied > 0 { canvas.symbols.insert(.applied) }
    }

    private func drawCounted(_ index: LogIndex, _ y: Int, on canvas: inout Canvas) {
        canvas.put(canvas.glyphs.check, at: axis.middle(of: index), y, .text, .bold)
        canvas.symbols.insert(.countedCopy)
    }

    /// Marks the leader's matchIndex and nextIndex for a node.
    private func drawProgress(_ log: NodeLog, _ y: Int, on canvas: inout Canvas) {
        let status = log.status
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

import Narrators
import RaftSim
import Scenes
import TerminalUI

/// The logs of the table, aligned by index: cells, the compacted range, and the rail below them.
struct LogGrid {
    let axis: LogAxis
    private let scene: Scene
    private let l10n: Localizer
    /// The number of lines in a node's band. With two or more, the last is the rail.
    private let lines: Int
    /// The last index of the longest log. The axis may also have those of a replaced one.
    private let longest: LogIndex

    init(_ scene: Scene, _ axis: LogAxis, lines: Int) {
        (self.scene, self.axis, self.lines, l10n) = (scene, axis, lines, scene.l10n)
        longest = scene.lastIndex
    }

    /// The height of a cell.
    private var height: Int { lines > 2 ? 2 : 1 }

    /// Draws one node's log.
    /// - Parameter commands: a cache of formatted commands, shared by all logs of a frame.
    func draw(
        _ node: SceneNode, _ y: Int, commands: inout [Position: String], on canvas: inout Canvas
    ) {
        let log = node.log
        guard log.status.lastIndex != nil else {
            canvas.put(l10n.unknown, axis.start, y, .textDim)
            return
        }
        drawEntries(log, y, &commands, on: &canvas)
        drawMissing(node, y, on: &canvas)
        drawCompacted(node, y, on: &canvas)
        if lines > 1 { LogRail(node: node, axis: axis, l10n: l10n).draw(y + height, on: &canvas) }
        // The cursor points at the cell from outside: a cell's fill and color have other meanings.
        if let cursor = scene.cursor.entry, cursor.node == log.status.id {
            let x = axis.left(of: cursor.index) - 1
            if canvas.buffer[x, y].isBlank || !axis.hasPageCells,
                canvas.buffer[x, y].modifiers.isEmpty
            {
                canvas.put(canvas.glyphs.now, at: x, y, .cursor, .bold)
            }
        }
    }

    private func drawEntries(
        _ log: NodeLog, _ y: Int, _ commands: inout [Position: String], on canvas: inout Canvas
    ) {
        guard let held = log.knownRange else { return }
        let columns = axis.columns.filter { $0.indices.overlaps(held) }
        var blocks: [EntryRow.Block] = []
        for column in columns {
            var cell = cell(at: min(column.indices.upperBound, log.last), log, on: &canvas)
            if column.isCell { cell.caption = caption(in: column, log, &commands) }
            cell.isNarrow = axis.hasBareTerm(in: column)
            if !axis.hasPageCells {
                let x: Int = column.indices.contains(log.compacted) ? column.end - 1 : column.x
                // A log that ends inside a fold has only its share of it.
                let isPartial: Bool = log.last < column.indices.upperBound
                let end: Int =
                    isPartial ? min(axis.right(of: log.last), column.end - 1) : column.end
                blocks.append(
                    EntryRow.Block(
                        entry: cell, columns: x..<max(x + 1, end), isFold: !column.isCell))
            } else if column.width > ColumnWidth.narrowCell {
                cell.draw(column.x, column.end, y, height: height, on: &canvas)
            } else {
                cell.drawNarrow(column.x, column.end, y, height: height, on: &canvas)
            }
        }
        EntryRow(blocks: blocks).draw(y, height: height, on: &canvas)
    }

    private func cell(at index: LogIndex, _ log: NodeLog, on canvas: inout Canvas) -> EntryCell {
        var cell = EntryCell(term: log.term(at: index), state: log.state(at: index))
        cell.isUnwritten = index > log.lastWritten
        if lines == 1, scene.marksCommitted, let applied = log.applied, index <= applied {
            cell.modifiers = .underlined
            canvas.symbols.insert(.underlinedApplied)
        }
        if !log.status.isUp { cell.modifiers.insert(.dim) }
        return cell
    }

    /// A cell's command. A narrow cell of two lines has only the key.
    private func caption(
        in column: LogAxis.Column, _ log: NodeLog, _ commands: inout [Position: String]
    ) -> String? {
        let isNarrow: Bool = column.width < ColumnWidth.tallCell
        guard height > 1 || !isNarrow else { return nil }
        let index: LogIndex = column.indices.lowerBound
        let position = Position(index: index, term: log.term(at: index))
        // A watched log may know a command that another one does not.
        if let known = commands[position], log.status.isSimulated { return known }
        let caption: String? =
            isNarrow && !axis.hasPageCells ? log.key(at: index, l10n) : log.command(at: index, l10n)
        commands[position] = caption
        return caption
    }

    /// Draws the entries that the node lacks: hatched if they are in flight to it, else as dots.
    private func drawMissing(_ node: SceneNode, _ y: Int, on canvas: inout Canvas) {
        let log = node.log
        for column in axis.columns
        where scene.marksMissing && column.kind != .gap && column.indices.lowerBound > log.last
            && column.indices.lowerBound <= longest
        {
            let x = column.isCell ? axis.middle(of: column.indices.lowerBound) : column.end - 1
            canvas.put(canvas.glyphs.missing, at: x, y, .logMissing)
        }
        for message in node.arrivingAppends {
            let (first, last) = (
                max(message.index, log.last) + 1, message.index + message.entries.count
            )
            guard first <= last else { continue }
            for column in axis.columns
            where column.kind != .gap && column.indices.overlaps(first...last)
                && column.indices.lowerBound > log.last
            {
                let part = column.indices.clamped(to: first...last)
                let (x, end) = (column.x, column.x + column.width - 1)
                let style = StyleRole.term(
                    message.entries[part.lowerBound - message.index - 1].term)
                for line in 0..<height {
                    canvas.fill(canvas.glyphs.inFlight, x, max(x + 1, end), y + line, style, .dim)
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

    /// Adds the dots to the legend if any is left, now that all else has been drawn over them.
    func noteMissingEntries(in rows: NodeTableLayout, on canvas: inout Canvas) {
        for (id, y) in rows.nodes where scene[id].log.last < longest {
            guard !canvas.longestRun(of: .logMissing, axis.start, axis.end, y).isEmpty else {
                continue
            }
            canvas.symbols.insert(.missing)
        }
    }

    static func name(ofCompacted range: String, _ l10n: Localizer) -> String {
        l10n.say(
            l10n.wording == .tinykv ? "grid.truncatedRange" : "grid.compacted", ["range": range])
    }

    private func drawCompacted(_ node: SceneNode, _ y: Int, on canvas: inout Canvas) {
        let log = node.log
        guard log.compacted > 0 else { return }
        let end = axis.rangeEnd(at: log.compacted)
        let range = (1...log.compacted).text(canvas.glyphs)
        let undeleted: [String] =
            node.undeletedEntries.map {
                l10n.forms("grid.undeleted", ["range": $0.text(canvas.glyphs)])
            } ?? []
        let isOnDisk: Bool = !undeleted.isEmpty
        let name = Self.name(ofCompacted: range, l10n)
        let remarks: [String] = height == 1 ? undeleted : []
        let names: [String] =
            [name, range].flatMap { start in remarks.map { "\(start); \($0)" } } + [name, range]
        // Without a blank after the range, its last digit would run into the next term.
        let touchesEntry: Bool =
            axis.hasPageCells && end == axis.left(of: log.compacted + 1) && log.knownRange != nil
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
    }
}

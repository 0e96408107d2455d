import Narrators
import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import NodeTable
@testable import Visualizer

/// Reads the cells of the log grid back from the screen and compares them with the simulation.
///
/// What an entry should look like is worked out here without `NodeLog`. `ViewAgreementTests` checks
/// the facts that it rests on.
private struct GridReader {
    enum Seen: Equatable {
        case committed, stored, memory, conflicting, compacted, absent
    }

    let model: Model
    let table: NodeTableView
    let axis: LogAxis
    let lines: Int
    let buffer: ScreenBuffer
    private let logs: [NodeStatus]
    private(set) var faults: [String] = []

    init?(_ model: Model) {
        // A new cluster shows its keys in place of the logs.
        guard !model.isOpening, let layout = model.layout, let table = NodeTableView(model, layout),
            let axis = table.axis
        else { return nil }
        (self.model, self.table, self.axis, lines) = (model, table, axis, layout.metrics.lines)
        buffer = screen(of: model, glyphs: model.glyphs)
        logs = model.world.nodes.map(NodeStatus.init)
        for (node, _) in table.layout.nodes {
            if let y = table.point(of: node)?.y { check(logs[node.arrayIndex], y) }
        }
        checkLabels(layout.table?.y ?? 0)
        checkRoom(layout)
    }

    private mutating func expect(_ holds: Bool, _ fault: @autoclosure () -> String) {
        if !holds { faults.append(fault()) }
    }

    /// The term and state of every index of a log, from index 1 on.
    private func truth(of node: NodeStatus) -> [(term: Term, seen: Seen)] {
        let standing = model.world.standing(of: node.id)
        let conflict = standing?.conflict?.entries.lowerBound
        return (1..<axis.last + 1).map { index in
            if index <= node.log.base.index { return (0, .compacted) }
            if index > node.log.lastIndex { return (0, .absent) }
            let seen: Seen =
                index >= conflict ?? .max
                ? .conflicting
                : standing?.unwritten?.contains(index) == true
                    ? .memory : index <= node.commit ? .committed : .stored
            return (node.log[index].term, seen)
        }
    }

    private mutating func check(_ node: NodeStatus, _ y: Int) {
        let truth = truth(of: node)
        // An entry is drawn as applied one step before the Raft module is told so.
        let pending = model.world.nodes[node.id.arrayIndex].pendingAdvance?.applied ?? 0
        let applied = max(node.applied, min(pending, node.commit))
        var blocks: [(columns: Range<Int>, indices: ClosedRange<Int>, isCell: Bool)] = []
        for column in axis.columns where column.kind != .elided {
            let (first, last) = (column.indices.lowerBound, column.indices.upperBound)
            expect(
                column.indices.allSatisfy { truth[$0 - 1] == truth[first - 1] },
                "\(node.id): the fold \(column.indices) joins entries that differ")
            let isApplied = first <= applied
            expect(
                column.kind == .gap || isApplied == (last <= applied),
                "\(node.id): the fold \(column.indices) hides the applied index")
            if let before = blocks.last,
                !before.isCell && !column.isCell || last <= node.log.base.index,
                before.indices.upperBound + 1 == first, truth[first - 2] == truth[first - 1],
                lines > 1 || isApplied == (first - 1 <= applied)
            {
                blocks[blocks.count - 1].columns = before.columns.lowerBound..<column.end
                blocks[blocks.count - 1].indices = before.indices.lowerBound...last
            } else {
                blocks.append((column.x..<column.end, column.indices, column.isCell))
            }
            checkApplied(isApplied, column, node, y)
        }
        // Adjacent folds name their term only once.
        var namedTerm: Term?
        for block in blocks {
            if block.isCell { namedTerm = nil }
            let (term, seen) = truth[block.indices.lowerBound - 1]
            let found = read(block.columns, y)
            // A snapshot has its own tests.
            if table.scene[node.id].incomingSnapshot != nil { continue }
            if seen == .absent, table.scene[node.id].needsSnapshot { continue }
            expect(
                found.seen == seen,
                "\(node.id) \(block.indices) is \(seen), but looks \(found.seen)")
            guard term > 0 else { continue }
            expect(found.styles == [.term(term)], "\(node.id) \(block.indices) has \(found.styles)")
            let isHidden = lines == 1 && seen == .conflicting && !block.isCell
            expect(
                found.text.contains("\(term)") || isHidden || namedTerm == term
                    || block.columns.count <= String(term).count + (term > 9 ? 1 : 0),
                "\(node.id) \(block.indices) of term \(term) reads \(found.text)")
            if !block.isCell, found.text.contains("\(term)") { namedTerm = term }
            let edge: [Cell] = [-1, 0].map { buffer[block.columns.upperBound + $0, y] }
            expect(
                !edge.allSatisfy { Character($0.scalar).isNumber },
                "\(node.id) \(block.indices) runs into the next term")
        }
    }

    private mutating func checkApplied(
        _ isApplied: Bool, _ column: LogAxis.Column, _ node: NodeStatus, _ y: Int
    ) {
        guard column.kind == .entries, column.indices.lowerBound > node.log.base.index else {
            return
        }
        let cells = (column.x..<axis.rangeEnd(at: column.indices.upperBound)).map {
            buffer[$0, y + (lines == 1 ? 0 : lines > 2 ? 2 : 1)]
        }
        // The data, a snapshot, or a mark of the leader or of an election may cover the line.
        let isCovered: Bool = cells.allSatisfy { ![.logApplied, .background].contains($0.style) }
        guard table.scene[node.id].incomingSnapshot == nil, lines == 1 || !isCovered else { return }
        let isShown = cells.contains {
            lines == 1
                ? $0.modifiers.isSuperset(of: [.underlined, .solid]) : $0.style == .logApplied
        }
        expect(
            isShown == isApplied
                || lines == 1 && column.width == 1 && isApplied && cells[0].isBlank,
            "\(node.id) \(column.indices): applied is \(isApplied)")
    }

    /// Infers a block's state from its characters and modifiers alone.
    private func read(_ columns: Range<Int>, _ y: Int) -> (
        seen: Seen, text: String, styles: Set<StyleRole>
    ) {
        let all = columns.map { buffer[$0, y] }
        let cells = all.filter { StyleRole.logTerms.contains($0.style) }
        let text = String(String.UnicodeScalarView(all.map(\.scalar)))
        // A tight cell has its `!` in place of the blank after it.
        let isTight =
            columns.count > 3 && all.last?.isBlank == false
            && columns.upperBound < buffer.size.width
        let isMarked = text.contains("!") || isTight && buffer[columns.upperBound, y].scalar == "!"
        let hasEntry = cells.contains { Character($0.scalar) != model.glyphs.inFlight }
        // The hall layout brightens the fill. A note to the right of a log may have the same style.
        let isCompacted =
            columns.lowerBound <= axis.start + 1
            && all.contains { [.logSnapshot, .messageSnapshot, .noticeWarning].contains($0.style) }
        let seen: Seen =
            if isCompacted {
                .compacted
            } else if !hasEntry {
                .absent
            } else if isMarked {
                .conflicting
            } else if cells.contains(where: { $0.modifiers.contains(.solid) }) {
                .committed
            } else if cells.contains(where: { $0.modifiers.contains(.pale) }) {
                .stored
            } else {
                .memory
            }
        return (seen, text, Set(cells.map(\.style)))
    }

    /// Each index in the heading is above its own column, and a click there finds that entry.
    private mutating func checkLabels(_ y: Int) {
        let row = buffer.text(in: Rect(x: 0, y: y, width: buffer.size.width, height: 1))
        for match in row.matches(of: /(\d+)(?:[–-](\d+))?/)
        where buffer[axis.start, y].style != .text {
            let x = row.distance(from: row.startIndex, to: match.range.lowerBound)
            guard x >= axis.start, x < axis.end - 1, let first = Int(match.1) else { continue }
            let indices = first...(match.2.flatMap { Int($0) } ?? first)
            expect(
                axis.headed.contains {
                    $0.indices == indices && (0..<$0.width).contains(x - $0.x)
                },
                "the label \(indices) is above another column")
        }
        guard let node = table.layout.nodes.first?.id, let row = table.point(of: node)?.y else {
            return
        }
        for column in axis.columns where column.isCell {
            let target = RootView(model).target(at: Point(x: column.x, y: row))
            expect(
                target == .cluster(.entry(node, column.indices.lowerBound)),
                "a click misses \(column)")
            break
        }
    }

    /// Every index has one column, and entries are folded or elided only for lack of room.
    private mutating func checkRoom(_ layout: ScreenLayout) {
        let ends = [0] + axis.columns.map(\.indices.upperBound)
        expect(
            zip(ends, axis.columns).allSatisfy { $0 + 1 == $1.indices.lowerBound }
                && ends.last == axis.last,
            "the columns do not cover each index once")
        if let column = table.ballots?.shown.first {
            return expect(axis.last == 0 || axis.end <= column.x, "the ballots cover the logs")
        }
        let wires =
            layout.parts == .all ? TableWidths.wireClaim(inTableOf: buffer.size.width).usual : 0
        let room = buffer.size.width - wires - axis.start - 1
        // The wires give up more, if every entry then keeps a cell of three columns.
        let least =
            layout.parts == .all ? TableWidths.wireClaim(inTableOf: buffer.size.width).least : 0
        let isNarrow = axis.columns.allSatisfy { $0.kind != .entries || $0.width == 3 }
        expect(
            axis.end - 1 - axis.start <= room + (isNarrow ? wires - least : 0),
            "the grid is too wide")
        let shown = table.layout.nodes.map { logs[$0.id.arrayIndex].log }
        let held = (1..<axis.last + 1).count { index in
            shown.contains { $0.firstIndex <= index && index <= $0.lastIndex }
        }
        let gaps = axis.columns.count { $0.kind == .gap }
        let isFolded = axis.columns.contains { $0.kind != .gap && $0.indices.count > 1 }
        let isElided = axis.columns.contains { $0.kind == .elided }
        // Old entries are folded to leave the new ones room for their commands.
        let widestCell = axis.columns.filter(\.isCell).map(\.width).reduce(ColumnWidth.cell, max)
        expect(
            !isFolded || isElided || table.scene.hasSnapshots || lines == 1
                || widestCell * (held + 1) + 10 * gaps > room,
            "\(held) entries are folded in \(room) columns")
        guard isElided, !table.scene.hasSnapshots, lines > 1 else { return }
        var pieces: Set<LogIndex> = []
        for (node, _) in table.layout.nodes {
            let (status, truth) = (logs[node.arrayIndex], truth(of: logs[node.arrayIndex]))
            pieces.formUnion([status.applied, status.commit, status.stable, axis.last])
            pieces.formUnion((1..<axis.last).filter { truth[$0 - 1] != truth[$0] })
        }
        expect(pieces.count + 12 > room, "\(pieces.count) pieces are elided in \(room) columns")
    }
}

@Suite("The log grid")
struct LogGridTests {
    /// `GRID_RUNS=500` tries more seeds.
    private static let seeds: [Int] = requestedSeeds("GRID_RUNS") ?? sample(1, of: 1...12)

    private func command(_ random: inout Random, nodes: Int) -> String {
        let node = "n\(random.next(in: 1...nodes))"
        let commands = [
            "run \(random.next(in: 1...12))ms", "run \(random.next(in: 20...400))ms", "step",
            "propose \(node) put x \(random.next(below: 10))", "propose leader put long 1234",
            "crash \(node)", "restart \(node)", "restart \(node)", "isolate leader",
            "isolate \(node)", "heal",
            "campaign \(node)", "campaign \(node)", "workload off",
            "workload clients=3 keys=4 puts=100% rate=150/s",
        ]
        return commands[random.next(below: commands.count)]
    }

    @Test(
        "in random runs, sizes and layouts every entry is drawn at its index and in its state",
        .slow,
        arguments: seeds.map { ($0, RuleSet.default) }
            + seeds.prefix(4).flatMap { [($0 + 1, RuleSet.paper), ($0 + 2, .tinykv)] })
    func readBack(seed: Int, rules: RuleSet) {
        var random = Random(seed: UInt64(seed))
        let nodes = [1, 3, 3, 5, 5, 7, 20][random.next(below: 7)]
        let limit = [5, 40, 10_000][random.next(below: 3)]
        var model = modelAfter(
            "cluster nodes=\(nodes) seed=\(seed) gc-limit=\(limit) disk=\(random.next(in: 1...9))ms"
                + " rules=\(rules.rawValue)"
        )
        var frames = 0
        for _ in 0..<50 {
            model.perform(command(&random, nodes: nodes))
            model.clearNotice()
            let isSmall = random.next(below: 2) == 0
            model.size = Size(
                width: random.next(in: isSmall ? 40...100 : 60...250),
                height: random.next(in: isSmall ? 12...30 : 16...70))
            model.pin(Arrangement.allCases[random.next(below: Arrangement.allCases.count)])
            model.glyphs = random.next(below: 4) == 0 ? .ascii : .unicode
            model.preferences.hasTints = random.next(below: 2) == 0
            model.selection.isZoomed = random.next(below: 6) == 0
            model.selection.focus = random.next(below: 3) == 0 ? .log : .nodes
            model.selection.logOffset = random.next(below: 3) == 0 ? random.next(in: 1...200) : 0
            guard let reader = GridReader(model) else { continue }
            frames += 1
            guard reader.faults.isEmpty else {
                Issue.record("\(reader.faults.prefix(3))\n\(reader.buffer.text)")
                return
            }
        }
        #expect(frames > 20)
    }

    @Test(
        "many short terms are elided only after the narrowest fold", arguments: [60, 80, 120, 250])
    func manyTerms(width: Int) throws {
        let elections = (0..<40).map { "campaign n\($0 % 3 + 1)\nrun 60ms" }
        var model = modelAfter(
            "cluster nodes=3 gc-limit=10000\nworkload clients=2 puts=100%\n"
                + elections.joined(separator: "\n"), size: Size(width: width, height: 30))
        model.pin(.rows)
        let reader = try #require(GridReader(model))
        #expect(reader.faults == [])
        #expect(reader.axis.columns.contains { $0.kind == .elided } == (width <= 80))
    }

    @Test("the cursor's entry keeps a cell wherever it is in a long log")
    func cursor() throws {
        var model = modelAfter(
            "cluster nodes=3 gc-limit=1000\nworkload clients=5 puts=100%\nrun 1500ms",
            size: Size(width: 80, height: 24))
        model.selection.focus(on: .log, in: model.world)
        #expect(model.selection.logCursor == model.world.longestLog && model.world.longestLog > 100)
        for index in [1, 2, 50, model.world.longestLog] {
            model.selection.logCursor = index
            let point = try #require(RootView(model).cursor(in: Rect(model.size)))
            #expect(RootView(model).target(at: point) == .cluster(.entry(model.target, index)))
            #expect(screen(of: model)[point.x, point.y].style != .cursor)
        }
    }

}

import Narrators
import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import NodeTable
@testable import PictureParts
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
    let buffer: ScreenBuffer
    private let logs: [NodeState]
    private(set) var faults: [String] = []

    init?(_ model: Model) {
        guard let layout = model.layout, let table = NodeTableView(model, layout),
            let axis = table.axis
        else { return nil }
        (self.model, self.table, self.axis) = (model, table, axis)
        buffer = screen(of: model, glyphs: model.glyphs)
        logs = model.world.nodes.map(NodeState.init)
        for (node, band) in table.layout.nodes where band.lastRow < layout.table?.maxY ?? 0 {
            check(logs[node.arrayIndex], band)
        }
        checkLabels(layout.table?.y ?? 0)
        checkRoom(layout)
    }

    private mutating func expect(_ holds: Bool, _ fault: @autoclosure () -> String) {
        if !holds { faults.append(fault()) }
    }

    /// The term and state of every index of a log, from index 1 on.
    private func truth(of node: NodeState) -> [(term: Term, seen: Seen)] {
        let standing = model.world.standing(of: node.id)
        let conflict = standing?.conflict?.entries.lowerBound
        return (1..<axis.last + 1).map { index in
            if index <= node.knownLog.base.index { return (0, .compacted) }
            if index > node.knownLog.lastIndex { return (0, .absent) }
            let seen: Seen =
                index >= conflict ?? .max
                ? .conflicting
                : standing?.unwritten?.contains(index) == true
                    ? .memory : index <= node.commit ?? 0 ? .committed : .stored
            return (node.knownLog[index].term, seen)
        }
    }

    private mutating func check(_ node: NodeState, _ band: Band) {
        let truth = truth(of: node)
        let shown = table.scene[node.id]
        // A snapshot has its own tests.
        guard shown.incomingSnapshot == nil else { return }
        let compacted = shown.log.compacted
        // The leader's marks and the cursor may cover what tells a narrow cell's state.
        let marked: [LogIndex?] =
            shown.markers.map(\.index) + [
                shown.check?.probed.index, table.scene.cursor.entry?.index,
            ]
        for column in axis.columns where column.indices.lowerBound > compacted {
            guard column.indices.lowerBound <= node.knownLog.lastIndex else {
                let text = buffer.text(
                    in: Rect(x: column.x, y: band.text.lowerBound, width: column.width, height: 1))
                expect(!text.contains(/^.?.?t\d+ ?.?$/), "\(node.id) has no \(column.indices)")
                continue
            }
            // A fold ends with the color and the state of its newest entry.
            let index = min(column.indices.upperBound, node.knownLog.lastIndex)
            let isFold: Bool = index > column.indices.lowerBound
            let (term, seen) = truth[index - 1]
            let found = read(column.x..<column.end, band, isGray: shown.isGray)
            let name = "\(node.id) \(column.indices)"
            let count = "\(model.glyphs.times)\(index - column.indices.lowerBound + 1)"
            let labels: [String] =
                isFold
                ? ["\(term)", count, "\(model.glyphs.ellipsis)"]
                : ["t\(term)", "term \(term)", "\(term)!"]
            expect(
                labels.contains { found.text.contains($0) },
                "\(name) of term \(term) reads \(found.text)")
            let style: StyleRole =
                shown.isGray ? .messageLost : seen == .conflicting ? .logConflict : .term(term)
            expect(found.styles.contains(style), "\(name) has \(found.styles)")
            guard !marked.contains(where: { $0.map(column.indices.contains) == true }) else {
                continue
            }
            // A fold tells only whether its entries are committed.
            guard !isFold else {
                let end = read(column.end - 1..<column.end, band, isGray: shown.isGray)
                let isSolid: Bool = end.seen == .committed
                expect(shown.isGray || isSolid == (seen == .committed), "\(name) is \(seen)")
                continue
            }
            expect(found.seen == seen, "\(name) is \(seen), but looks \(found.seen)")
        }
        guard compacted > 0 else { return }
        let range = read(axis.start..<axis.right(of: compacted), band, isGray: false)
        expect(
            range.text.contains((1...compacted).text(model.glyphs)),
            "\(node.id)'s compacted range reads \(range.text)")
    }

    /// Infers a block's state from its characters and modifiers alone.
    private func read(_ columns: Range<Int>, _ band: Band, isGray: Bool) -> (
        seen: Seen, text: String, styles: Set<StyleRole>
    ) {
        let cells: [Cell] = band.rows.flatMap { y in columns.map { buffer[$0, y] } }
        let text = String(String.UnicodeScalarView(cells.map(\.scalar)))
        let solid: Fill = isGray && model.hasTints ? .pale : .deep
        let seen: Seen =
            if text.contains("!") {
                .conflicting
            } else if cells.contains(where: { $0.modifiers.fill == solid }) {
                .committed
            } else if text.contains(where: "╌╎(:".contains) {
                .memory
            } else {
                .stored
            }
        return (seen, text, Set(cells.map(\.style)))
    }

    /// Each index in the heading is above its own column, and a click there finds that entry.
    private mutating func checkLabels(_ y: Int) {
        let row = buffer.text(in: Rect(x: 0, y: y, width: buffer.size.width, height: 1))
        for match in row.matches(of: /(\d+)(?:[–-](\d+))?/) {
            let x = row.distance(from: row.startIndex, to: match.range.lowerBound)
            guard x >= axis.start, x < axis.end, buffer[x, y].style == .textDim,
                let first = Int(match.1)
            else { continue }
            let indices = first...(match.2.flatMap { Int($0) } ?? first)
            expect(
                axis.columns.contains {
                    $0.indices == indices && ($0.x..<$0.end).overlaps(x..<x + match.0.count)
                },
                "the label \(indices) is above another column")
        }
        guard let node = table.layout.nodes.first?.id, let row = table.point(of: node)?.y else {
            return
        }
        for column in axis.columns
        where column.isCell && column.indices.lowerBound <= logs[node.arrayIndex].lastIndex ?? 0 {
            let target = RootView(model).target(at: Point(x: column.x, y: row))
            expect(
                target == .cluster(.entry(node, column.indices.lowerBound)),
                "a click misses \(column)")
            break
        }
    }

    /// Every index has one column, and entries are folded only for lack of room.
    private mutating func checkRoom(_ layout: ScreenLayout) {
        let ends = [0] + axis.columns.map(\.indices.upperBound)
        expect(
            zip(ends, axis.columns).allSatisfy { $0 + 1 == $1.indices.lowerBound }
                && ends.last == axis.last,
            "the columns do not cover each index once")
        expect(axis.end <= table.right.note.lowerBound, "the logs cover the notes")
        guard axis.columns.contains(where: { $0.kind == .fold }) else { return }
        let wide = axis.columns.count { $0.isCell && $0.width > LogNeeds.leastFullCell }
        expect(wide <= 2, "\(wide) cells have commands beside a fold")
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
        "random stories show the newest entry, and mostly the next commit and the first conflict",
        .slow,
        arguments: [(80, 24, 55, 5), (120, 30, 70, 1), (160, 45, 95, 0)])
    func essentialEntries(width: Int, height: Int, leastPercent: Int, crowdedPercent: Int) throws {
        var (entries, cells) = (0, 0)
        var frames = 0
        // The logs' ends come first, and can leave no room for the deciding entries.
        var crowdedFrames = 0
        for seed in requestedSeeds("GRID_RUNS") ?? sample(2, of: 1...20) {
            var random = Random(seed: UInt64(seed))
            var model = modelAfter(
                "cluster nodes=5 seed=\(seed) gc-limit=10 bandwidth=200KiB chunk=1KiB ordered=on"
                    + "\nrun 600ms",
                size: Size(width: width, height: height))
            model.pin(.rows)
            for turn in 0..<80 {
                let node = random.next(in: 1...5)
                let actions = [
                    "p\n", "p\n", "P", "P", "\(node)x", "X", "X", "i", "H", "H", "\(node)e",
                ]
                let wait = ":run \(random.next(in: turn % 5 == 4 ? 50...400 : 2...25))ms\n"
                press(
                    turn % 5 == 0 ? actions[random.next(below: actions.count)] + "⎋⎋" : wait,
                    on: &model)
                model.clearNotice()
                let reader = try #require(GridReader(model))
                try #require(reader.faults == [], "\(reader.buffer.text)")
                let logs = reader.table.scene.nodes.map(\.log)
                let held = Set(logs.compactMap(\.knownRange).joined())
                let ruler = reader.buffer.text(in: try #require(model.layout?.table).row(0))
                let numbered = held.filter { index in
                    reader.axis.column(of: index)?.isCell == true
                        && ruler.split(separator: " ").contains("\(index)")
                }
                let next = reader.table.scene.committed + 1
                let canCommit = logs.contains {
                    $0.knownRange?.contains(next) == true && $0.conflict ?? .max > next
                }
                let deciding = [canCommit ? next : nil, logs.compactMap(\.conflict).min()]
                try #require(held.max().map(numbered.contains) != false, "\(reader.buffer.text)")
                frames += 1
                if !held.intersection(deciding.compactMap(\.self)).isSubset(of: numbered) {
                    crowdedFrames += 1
                }
                entries += held.count
                cells += numbered.count
            }
        }
        if requestedSeeds("GRID_RUNS") != nil {
            print("\(width)x\(height): \(cells) of \(entries) entries have cells")
            print("\(crowdedFrames) of \(frames) frames fold a deciding entry")
        }
        #expect(100 * cells >= leastPercent * entries)
        #expect(100 * crowdedFrames <= crowdedPercent * frames)
    }

    @Test(
        "beside a fold, the newest entry has its command",
        arguments: ["n1", "n2"])
    func latestWrite(node: String) throws {
        var model = modelAfter(
            "cluster nodes=5 gc-limit=1000\ncampaign n1\nrun 60ms",
            size: Size(width: 80, height: 24))
        press("PP:run 200ms\n", on: &model)
        let band: String = try model.band(of: 1)
        #expect(band.contains(/\ 1–\d+ .*▐(put j2?|compact)▌/), "\(band)")
        press(":propose \(node) put q 7\n:run 60ms\n", on: &model)
        #expect(try model.band(of: 1).contains(/\ 1–\d+ .*▐ ?q=7/))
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

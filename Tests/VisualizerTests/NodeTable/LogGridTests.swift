import Narrators
import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import Controls
@testable import NodeTable
@testable import Panes
@testable import PictureParts
@testable import UIState
@testable import Visualizer

@Suite("The log grid")
struct LogGridTests {
    /// `GRID_RUNS=500` tries more seeds.
    private static let seeds: [Int] = requestedSeeds("GRID_RUNS") ?? sample(3, of: 1...12)
    private static let ruleSets: [RuleSet] = [.default, .paper, .tinykv]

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
        "in random runs, sizes and layouts, every entry is drawn at its index and in its state",
        .slow, arguments: seeds)
    func states(seed: Int) throws {
        var random = Random(seed: UInt64(seed))
        let nodes = [1, 3, 3, 5, 5, 7, 20][random.next(below: 7)]
        let limit = [5, 40, 10_000][random.next(below: 3)]
        var script: [String] = [
            "cluster nodes=\(nodes) seed=\(seed) gc-limit=\(limit) disk=\(random.next(in: 1...9))ms"
                + " rules=\(Self.ruleSets[seed % 3].rawValue)",
            "run 400ms", "propose leader put x 1",
        ]
        var model = modelAfter(script.prefix(2).joined(separator: "\n"))
        model.perform(script[2])
        var cells = 0
        for _ in 0..<60 {
            script.append(command(&random, nodes: nodes))
            model.perform(script[script.count - 1])
            model.state.clearNotice()
            let isSmall = random.next(below: 2) == 0
            model.size = Size(
                width: random.next(in: isSmall ? 40...100 : 60...250),
                height: random.next(in: isSmall ? 12...30 : 16...70))
            model.state.pin(Arrangement.allCases[random.next(below: Arrangement.allCases.count)])
            model.selection.picture = random.next(below: 2) == 0 ? .ring : .rows
            model.glyphs = random.next(below: 5) == 0 ? .ascii : .unicode
            model.preferences.hasTints = random.next(below: 4) > 0
            model.selection.isZoomed = random.next(below: 6) == 0
            model.selection.focus = random.next(below: 3) == 0 ? .log : .nodes
            model.selection.logOffset = random.next(below: 3) == 0 ? random.next(in: 1...200) : 0
            guard let reader = GridReader(model, script: script), reader.axis.lastInUse > 0 else {
                continue
            }
            cells += try reader.checkCells()
            _ = try reader.numberedIndexes()
            try reader.checkClick()
        }
        #expect(cells > 0)
    }

    @Test(
        "the subject, each first conflict and each log's end have a cell and an index",
        .slow, arguments: seeds)
    func landmarks(seed: Int) throws {
        let nodes: Int = [5, 7, 3, 5][seed % 4]
        let options: String = "rules=\(Self.ruleSets[seed % 3].rawValue)"
        let views: [(Size, PictureKind)] = [
            (Size(width: 60, height: 36), .rows), (Size(width: 80, height: 24), .rows),
            (Size(width: 80, height: 24), .ring), (Size(width: 120, height: 36), .rows),
            (Size(width: 120, height: 36), .ring),
        ]
        var story = TableStory(
            seed: seed, nodes: nodes, options: options, compactionLimit: seed % 5 < 2 ? 1000 : 10,
            size: views[0].0)
        var seen = 0
        for turn in 0..<60 {
            story.advance()
            for (size, picture) in views {
                var model: Model = story.model
                model.size = size
                model.selection.picture = picture
                model.playback.isPlaying = turn % 7 == 3
                guard let reader = GridReader(model, script: story.script),
                    reader.axis.lastInUse > 0
                else { continue }
                try reader.checkCells()
                seen += try reader.checkSubjects() + reader.checkEndsAndConflicts()
            }
        }
        #expect(seen > 0)
    }

    @Test(
        "at 20 writes a second, cells move in at most 10 of 60 frames",
        arguments: [(80, 24), (100, 30), (120, 36), (200, 50)], [PictureKind.rows, .ring])
    func steadyTraffic(size: (Int, Int), picture: PictureKind) throws {
        var model = modelAfter(
            """
            cluster nodes=5 seed=555 ordered=on gc-limit=10 chunk=1KiB bandwidth=200KiB
            run 400ms
            workload clients=1 puts=100% rate=20/s shared=on short=on
            run 320ms
            """, size: Size(width: size.0, height: size.1), layout: .rows)
        model.preferences.hasTints = true
        model.selection.picture = picture
        var before: LogAxis = try #require(GridReader(model)).axis
        var moves = 0
        for _ in 0..<60 {
            model.perform("run 25ms")
            model.state.clearNotice()
            let axis: LogAxis = try #require(GridReader(model)).axis
            let hasMoved: Bool = before.columns.contains { old in
                let index: LogIndex = old.indices.lowerBound
                guard old.isCell, index <= before.lastInUse else { return false }
                return axis.cell(of: index).map { $0 != old } ?? false
            }
            if hasMoved { moves += 1 }
            before = axis
        }
        #expect(before.lastInUse > 30)
        #expect(moves <= 10)
    }

    @Test("a committed entry that is only in memory is solid, and has the marks of memory")
    func committedInMemory() throws {
        var model = modelAfter(
            """
            cluster nodes=3 ordered=on async=on election=1000
            campaign n1
            run 60ms
            disk n3 latency=200ms
            propose n1 put x 1
            propose n1 put y 1
            run 90ms
            """, size: Size(width: 120, height: 36), layout: .rows)
        model.preferences.hasTints = true
        let log = try model.table.scene[NodeID(3)].log
        try #require(log.lastWritten < log.last && log.status.commit == log.last)
        try #require(GridReader(model)).checkCells()
        #expect(try model.band(of: 3).contains("in memory"))
    }

    @Test("in the hall, the log's empty places keep their faint fill")
    func hallKeepsEmptyPlaces() {
        var model: Model = modelAfter("campaign n1\nrun 100ms", layout: .hall)
        model.preferences.hasTints = true
        let buffer: ScreenBuffer = screen(of: model)
        let cells: [Cell] = (0..<buffer.size.height).flatMap { y in
            (0..<buffer.size.width).map { buffer[$0, y] }
        }
        let pale: [StyleRole] = cells.filter { $0.modifiers.fill == .pale }.map(\.style)
        #expect(pale.contains(.textDim) && !pale.contains(.text))
    }

    @Test("one node's compaction leaves no hole in the other logs")
    func compactionOfOneNode() throws {
        let writes: String = "abcdefg".map { "propose n1 put \($0) 1\n" }.joined()
        let model = modelAfter(
            "cluster nodes=3 rules=paper\ncampaign n1\nrun 60ms\n\(writes)run 99ms\n"
                + "snapshot n1\nrun 50ms\ncompact n1 2\nrun 50ms",
            size: Size(width: 80, height: 24), layout: .rows)
        try #require(try model.table.scene[NodeID(1)].log.compacted == 2)
        let columns: [LogAxis.Column] = try #require(GridReader(model)).axis.columns
        #expect(zip(columns, columns.dropFirst()).allSatisfy { $0.end == $1.x })
    }

    @Test("an index that is too long for its cell points at it, and the tally stays")
    func longIndexes() throws {
        let writes: String = "abcdefghij".map { "propose n1 put \($0) 1\n" }.joined()
        let model = modelAfter(
            "cluster nodes=5 start=999995/3\ncampaign n1\nrun 60ms\nisolate n1\n\(writes)run 20ms",
            size: Size(width: 80, height: 24), layout: .rows)
        let cell = try #require(try model.table.axis?.cell(of: 999_997))
        #expect(try model.heading.dropFirst(cell.x).hasPrefix("╭999997"))
        #expect(try model.band(of: 1).contains("999997") && model.band(of: 1).contains(/●|1\/5/))
    }

    @Test("an index below a log does not join the note beside it", arguments: 116...124)
    func indexBesideNote(width: Int) throws {
        let script = """
            cluster nodes=5 seed=4 ordered=on gc-limit=10 start=1195/9; set timeouts=manual
            campaign n1; run 60ms; propose n1 put x 1; propose n1 put y 1; run 60ms
            campaign n2; run 60ms; propose n2 put x 2; run 60ms; partition n1 n2 | n3 n4 n5
            propose n2 put a 3; propose n2 put b 3; propose n2 put c 3; run 30ms
            campaign n5; run 60ms; propose n5 put x 4; propose n5 put y 4; propose n5 put z 4
            run 60ms; propose n5 put w 5; run 4ms
            """
        let model = modelAfter(
            script.replacing(";", with: "\n"), size: Size(width: width, height: 36), layout: .rows)
        #expect(try !model.band(of: 3).contains("#1204 next"))
    }

    @Test("beside five candidates, the compacted range stays")
    func crowdedElection() throws {
        let campaigns: String = (1...5).map { "campaign n\($0)\n" }.joined()
        let model = modelAfter(
            "cluster nodes=5 rules=tinykv\n" + campaigns, size: Size(width: 80, height: 24),
            layout: .rows)
        for node in 1...5 { #expect(try model.band(of: node).contains("1–5")) }
    }

    @Test("a bare digit in a cell is explained", arguments: [PictureKind.rows, .ring])
    func keyToDigits(picture: PictureKind) throws {
        var model = modelAfter(
            "cluster nodes=5 gc-limit=1000\ncampaign n1\nrun 60ms",
            size: Size(width: 80, height: 24))
        model.preferences.hasTints = true
        model.selection.picture = picture
        #expect(!screen(of: model).text.contains("in a cell: term"))
        press("PP:run 200ms\n", on: &model)
        #expect(try #require(GridReader(model)).axis.cell.kind == .dense)
        #expect(screen(of: model).text.contains("in a cell: term"))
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
            #expect(
                RootView(model).target(at: point) == .cluster(.entry(model.state.target, index)))
            #expect(screen(of: model)[point.x, point.y].style != .cursor)
        }
    }
}

import Narrators
import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import NodeTable
@testable import Visualizer

@Suite("The node table in random stories")
struct TablePropertyTests {
    /// `TABLE_RUNS=200` tries more seeds.
    private static let seeds: [Int] = requestedSeeds("TABLE_RUNS") ?? sample(2, of: 1...24)
    private static let sizes: [Size] = [(60, 16), (80, 24), (120, 36), (200, 50)].map {
        Size(width: $0, height: $1)
    }
    private static let turns = 30

    @Test(
        "no text covers text, and each message is counted or drawn where a click finds it", .slow,
        arguments: seeds)
    func messages(seed: Int) throws {
        let nodes: Int = [5, 3, 7, 5, 9, 20][seed % 6]
        let options: String = ["", "rules=tinykv", "prevote=on", "rules=paper", "loss=10%"][
            seed % 5]
        var story = TableStory(seed: seed, nodes: nodes, options: options, size: Self.sizes[0])
        var (drawnCount, inFlight) = (0, 0)
        for turn in 0..<Self.turns {
            story.advance()
            for size in Self.sizes {
                var model: Model = story.model
                model.size = size
                if turn % 4 == 1 { model.selectedNode = NodeID(1 + turn % nodes) }
                if turn % 5 == 2 { model.glyphs = .ascii }
                drawnCount += try checkMessages(in: model, story.script, clicking: turn)
                inFlight += model.world.network.flights.count
            }
        }
        // A few stories have hardly any messages.
        #expect(drawnCount > min(Self.turns, inFlight / 2))
    }

    /// - Parameter turn: chooses the message to click, because a click draws the table again.
    /// - Returns: how many messages are drawn.
    private func checkMessages(in model: Model, _ script: [String], clicking turn: Int) throws
        -> Int
    {
        let table: NodeTableView = try model.table
        var buffer = ScreenBuffer(size: model.size, glyphs: model.glyphs)
        let marks: DrawnMarks = table.render(on: &buffer)
        var scene: Comment { "\(script.joined(separator: "\n"))\n\(buffer.text)" }
        try #require(marks.collisions == [], scene)
        let shown: [Int] = marks.messages.map(\.number) + marks.countedMessages
        try #require(shown.sorted() == model.world.network.flights.map(\.number).sorted(), scene)
        if !marks.countedMessages.isEmpty {
            let counts: [Int] = buffer.text.matches(of: /[+×x](\d+)|(\d+) more message/).compactMap
            {
                Int($0.1 ?? $0.2 ?? "")
            }
            try #require(counts.reduce(0, +) >= marks.countedMessages.count, scene)
        }
        for (position, (number, place)) in marks.messages.enumerated() {
            let isOutbound: Bool = try #require(model.world.network.flight(number)).isOutbound
            let tip: Character = isOutbound ? model.glyphs.arrowLeft : model.glyphs.arrowRight
            let x: Int = isOutbound ? place.x : place.maxX - 1
            try #require(Character(buffer[x, place.y].scalar) == tip, scene)
            let isCovered: Bool = marks.messages[..<position].contains {
                !$0.place.intersection(place).isEmpty
            }
            try #require(!isCovered, scene)
            guard position == turn % marks.messages.count else { continue }
            let target = RootView(model).target(at: Point(x: x, y: place.y))
            try #require(target == .cluster(.message(number)), scene)
        }
        return marks.messages.count
    }

    @Test(
        "from 80x24 up, five nodes show their role, term, indexes, compacted range and snapshot",
        .slow, arguments: seeds)
    func values(seed: Int) throws {
        var story = TableStory(seed: seed, nodes: 5, size: Self.sizes[1])
        for _ in 0..<Self.turns {
            story.advance()
            for size in Self.sizes.dropFirst() {
                var model: Model = story.model
                model.size = size
                let (table, buffer) = (try model.table, screen(of: model))
                for state in model.world.states {
                    let scene: Comment = "\(story.script.joined(separator: "\n"))\n\(buffer.text)"
                    try checkValues(of: state, in: model.world, table, buffer, scene)
                }
            }
        }
    }

    private func checkValues(
        of state: NodeState, in world: Simulation, _ table: NodeTableView, _ buffer: ScreenBuffer,
        _ scene: Comment
    ) throws {
        let card: String = try table.card(of: state.id, on: buffer) + " "
        let roles: [String] =
            switch state.role {
            case nil: ["crashed"]
            case .leader: [world.isDeposed(state.id) ? "stale" : "LEADER"]
            case .candidate: ["candidate"]
            case .preCandidate: ["pre vote"]
            case .follower: ["follower", "follows"]
            }
        try #require(roles.contains { card.contains($0) }, scene)
        let term: Term = try #require(state.term)
        try #require(card.contains("term \(term) ") || card.contains(" t\(term) "), scene)

        // An entry is drawn as applied or compacted one step before the Raft module is told so.
        let log = table.scene[state.id].log
        let (commit, applied) = (try #require(state.commit), try #require(log.applied))
        let bare: String = card.replacing("*", with: "")
        try #require(
            bare.contains(" c\(commit) a\(applied) ") || bare.contains(" \(commit) \(applied) "),
            scene)
        let band: String = try table.text(of: state.id, on: buffer)
        if log.compacted > 1 { try #require(band.contains("1–\(log.compacted)"), scene) }
        if let snapshot = world.incomingSnapshots[state.id], snapshot.isOnItsWay,
            !snapshot.isInterrupted
        {
            try #require(band.contains("snapshot"), scene)
        }
    }

    @Test("rows move only for a partition", .slow, arguments: seeds.prefix(4), sizes)
    func steadyRows(seed: Int, size: Size) throws {
        var story = TableStory(seed: seed, nodes: 5, size: size)
        var rows: [[NodeSet]: [Int?]] = [:]
        for _ in 0..<Self.turns {
            story.advance()
            let table: NodeTableView = try story.model.table
            let current: [Int?] = story.model.world.nodes.map { table.point(of: $0.id)?.y }
            #expect(rows.updateValue(current, forKey: table.scene.sides) ?? current == current)
        }
    }
}

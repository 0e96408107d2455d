import Narrators
import RaftSim
import Scenes
import TerminalUI
import TestSupport
import Testing

@testable import Controls
@testable import NodeTable
@testable import Panes
@testable import PictureParts
@testable import UIState
@testable import Visualizer

/// One moment of a story at one size, with the checks that every such screen has to pass.
private struct TableCheck {
    private let model: Model
    private let table: NodeTableView
    private let buffer: ScreenBuffer
    private let marks: DrawnMarks
    private let script: [String]

    private var world: Simulation { model.world }
    private var context: Comment {
        "\(script.joined(separator: "\n"))\n\(model.size) \(model.selection.focus)\n\(buffer.text)"
    }

    /// - Returns: nil if a pane has taken the table's place.
    init?(_ model: Model, script: [String]) {
        guard let table = model.state.layout.flatMap({ NodeTableView(model.state, $0) }) else {
            return nil
        }
        var buffer = ScreenBuffer(size: model.size, glyphs: model.glyphs)
        marks = table.render(on: &buffer)
        self.model = model
        self.table = table
        self.buffer = buffer
        self.script = script
    }

    func checkLabelsAreApart() throws { try #require(marks.collisions == [], context) }

    /// - Returns: how many messages are drawn.
    func checkMessages() throws -> Int {
        let packets: [PlacedPacket] = table.wirings.flatMap(\.packets)
        var directions: Set<[NodeID]> = []
        for placed in packets where placed.pill.packet.state != .lost {
            let packet: Packet = placed.pill.packet
            let flight: Flight = try #require(world.network.flight(packet.number), context)
            try #require(
                directions.insert([flight.message.from, flight.message.to]).inserted, context)
            try #require(placed.route.link.peer == flight.ends.peer, context)
            let shown: String = buffer.text(in: placed.area)
            try #require(shown.contains(where: "◄►▲▼‖<>^v=".contains), context)
            for x in placed.area.x..<placed.area.maxX {
                let target: PictureTarget? = table.target(at: Point(x: x, y: placed.area.y))
                try #require(target == .message(packet.number), context)
            }
        }
        if let selected = table.scene.cursor.message, world.network.flight(selected) != nil {
            let point: Point = try #require(table.cursor, context)
            try #require(RootView(model).target(at: point) == .cluster(.message(selected)), context)
        }
        return directions.count
    }

    /// - Returns: how many candidates have a row.
    func checkTallies() throws -> Int {
        let candidates: [NodeState] = world.states.filter { state in
            let campaigns: Bool = state.role == .candidate || state.role == .preCandidate
            return campaigns && table.layout.band(of: state.id) != nil
        }
        for candidate in candidates {
            let column = table.right.votes.columns.last {
                $0.campaign.candidate == candidate.id && $0.campaign.outcome == .running
            }
            let words: String = try table.words(
                of: candidate.id, in: column?.columns ?? table.right.note, on: buffer)
            let quorum: Quorum = world.quorum(of: candidate.id)
            let votes: NodeSet = try #require(world.votes(for: candidate.id)?.granted, context)
            let counted: Int = [quorum.outgoing, quorum.incoming].compactMap(\.self)
                .reduce(0) { $0 + $1.voters.intersection(votes).count }
            let tally: Substring = try #require(words.split(separator: " ").first, context)
            let fractions: [Int] = tally.matches(of: /(\d+)\//).compactMap { Int($0.1) }
            let hasMarks: Bool = tally.allSatisfy("●○│+#o|".contains)
            try #require(hasMarks || !fractions.isEmpty, context)
            let shown: Int = hasMarks ? tally.count(where: "●#".contains) : fractions.reduce(0, +)
            try #require(shown == counted, context)
        }
        return candidates.count
    }

    /// The role, the term, both indexes, the compacted range and any snapshot.
    func checkValues() throws {
        for state in world.states {
            try checkCard(of: state)
            let log: NodeLog = table.scene[state.id].log
            let band: String = try table.text(of: state.id, on: buffer).withEnglishLabels
            if log.compacted > 1 {
                try #require(band.contains((1...log.compacted).text(model.glyphs)), context)
            }
            if let snapshot = world.incomingSnapshots[state.id], snapshot.isOnItsWay,
                !snapshot.isInterrupted
            {
                try #require(band.contains("snapshot"), context)
            }
        }
    }

    private func checkCard(of state: NodeState) throws {
        let card: String =
            try table.card(of: state.id, on: buffer).withEnglishLabels.lowercased() + " "
        let roles: [String] =
            switch state.role {
            case nil: ["crashed"]
            case .leader: [world.isDeposed(state.id) ? "stale" : "leader"]
            case .candidate: ["candidate"]
            case .preCandidate: ["pre vote", "pre candidate"]
            case .follower: ["follow", "learner", "removed", "leaving", "joining"]
            }
        try #require(roles.contains { card.contains($0) }, context)
        let term: Term = try #require(state.term)
        try #require(
            card.contains(try Regex("(term | t)\(term)[ ·,]")), context)

        // An entry is drawn as applied or compacted one step before the Raft module is told so.
        let applied: LogIndex = try #require(table.scene[state.id].log.applied)
        let commit: LogIndex = try #require(state.commit)
        let bare: String = card.replacing("*", with: "")
        let isSpelled: Bool =
            ["commit", "committed"].contains { bare.contains("\($0) \(commit) ") }
            && bare.contains("applied \(applied) ")
        try #require(isSpelled || bare.contains(" c\(commit) a\(applied) "), context)
    }
}

@Suite("The node table in random stories")
struct TablePropertyTests {
    /// `TABLE_RUNS=200` tries more seeds.
    private static let seeds: [Int] = requestedSeeds("TABLE_RUNS") ?? sample(3, of: 1...24)
    private static let sizes: [Size] = [(60, 16), (80, 23), (100, 30), (120, 36), (200, 50)].map {
        Size(width: $0, height: $1)
    }
    private static let options = ["", "rules=tinykv", "prevote=on", "rules=paper", "loss=10%"]
    private static let turns = 30

    /// A moment as a user might look at it: with a pane open, a node or a message selected, in
    /// ASCII, or while it plays.
    private func varied(_ original: Model, size: Size, turn: Int) -> Model {
        var model: Model = original
        model.size = size
        if turn % 4 == 1 { model.state.selectedNode = NodeID(1 + turn % model.world.nodes.count) }
        if turn % 5 == 2 { model.glyphs = model.l10n.catalog.isChinese ? .cjk : .ascii }
        if turn % 3 == 1 {
            model.selection.focus = .messages
            let flights: [Int] = model.world.network.numbersInFlight
            model.selection.message = flights.isEmpty ? nil : flights[turn % flights.count]
        } else if turn % 7 == 3 {
            model.selection.focus = .why
        } else if turn % 6 == 2 {
            model.playback.isPlaying = true
            model.playback.commentary = .state
        }
        return model
    }

    @Test(
        "no labels touch, each live candidate has a tally, and each drawn message can be clicked",
        .slow, arguments: seeds, ScreenLanguage.allCases)
    func calm(seed: Int, language: ScreenLanguage) throws {
        let nodes: Int = [5, 3, 7, 5, 9, 20][seed % 6]
        var story = TableStory(
            seed: seed, nodes: nodes, options: Self.options[seed % 5], size: Self.sizes[0],
            language: language)
        var seen = 0
        for turn in 0..<Self.turns {
            story.advance()
            for size in Self.sizes {
                let model: Model = varied(story.model, size: size, turn: turn)
                guard let check = TableCheck(model, script: story.script) else { continue }
                try check.checkLabelsAreApart()
                seen += try check.checkMessages() + check.checkTallies()
            }
        }
        #expect(seen > Self.sizes.count)
    }

    @Test(
        "from 80x23 up, five nodes show their values and their snapshots", .slow,
        arguments: seeds, ScreenLanguage.allCases)
    func values(seed: Int, language: ScreenLanguage) throws {
        var story = TableStory(
            seed: seed, nodes: 5, options: Self.options[seed % 5], size: Self.sizes[1],
            language: language)
        var screens = 0
        for turn in 0..<Self.turns {
            story.advance()
            for size in Self.sizes.dropFirst() {
                let model: Model = varied(story.model, size: size, turn: turn)
                guard let check = TableCheck(model, script: story.script) else { continue }
                try check.checkValues()
                screens += 1
            }
        }
        #expect(screens > 3 * Self.turns)
    }

    @Test("cards move only for a partition", .slow, arguments: seeds.prefix(4), sizes)
    func steadyRows(seed: Int, size: Size) throws {
        var story = TableStory(seed: seed, nodes: 5, size: size)
        var places: [[NodeSet]: [Point?]] = [:]
        for _ in 0..<Self.turns {
            story.advance()
            let table: NodeTableView = try story.model.table
            let current: [Point?] = story.model.world.nodes.map { table.point(of: $0.id) }
            #expect(places.updateValue(current, forKey: table.scene.sides) ?? current == current)
        }
    }
}

import Narrators
import RaftSim
import Scenes
import TerminalUI
import TestSupport
import Testing

@testable import Controls
@testable import NodeRing
@testable import Panes
@testable import PictureParts
@testable import UIState
@testable import Visualizer

/// One moment of a story in the ring, compared with its scene.
private struct RingCheck {
    private let model: Model
    private let ring: NodeRingView
    private let buffer: ScreenBuffer
    private let marks: DrawnMarks
    private let script: [String]

    private var scene: Scene { ring.scene }
    private var seating: Seating { ring.seating }
    private var context: Comment {
        "\(script.joined(separator: "\n"))\n\(model.size)\n\(buffer.text)"
    }

    init(_ model: Model, script: [String]) throws {
        ring = try model.ring
        var buffer = ScreenBuffer(size: model.size, glyphs: model.glyphs)
        marks = ring.render(on: &buffer)
        self.model = model
        self.buffer = buffer
        self.script = script
    }

    /// No text covers text, and each disc is as it would be without anything else.
    func checkNothingIsCovered() throws {
        try #require(marks.collisions == [], context)
        for node in scene.nodes {
            let disc = NodeDisc(node, in: scene, seating)
            var alone = ScreenBuffer(size: model.size, glyphs: model.glyphs)
            Canvas.draw(in: seating.area, on: &alone, hasTints: true) { disc.draw(on: &$0) }
            let middle: Point = seating.cell(of: node.id)
            for piece in disc.disc.pieces {
                let cell = Rect(
                    x: middle.x + piece.offset.x, y: middle.y + piece.offset.y, width: 1, height: 1)
                try #require(seating.area.contains(cell.origin), context)
                try #require(buffer.text(in: cell) == alone.text(in: cell), context)
            }
        }
    }

    /// - Returns: how many messages are drawn.
    func checkPills() throws -> Int {
        var directions: Set<[NodeID]> = []
        for placed in ring.pills where placed.pill.packet.state != .lost {
            let number: Int = placed.pill.packet.number
            let message: Message = try #require(model.world.network.flight(number), context).message
            try #require(directions.insert([message.from, message.to]).inserted, context)
            let link = Segment(
                start: seating.center(of: message.from), end: seating.center(of: message.to))
            let middle: Vector =
                Vector(placed.area.origin) + Vector(Double(placed.area.width - 1) / 2, 0)
            let along: Double = (middle - link.start).dot(link.direction)
            try #require((0...link.length).contains(along), context)
            // A lane is one unit to the right of its link, and a row is two units high.
            try #require((-0.5...2.7).contains(link.offset(of: middle)), context)
            try #require(ring.target(at: placed.area.origin) == .message(number), context)
            try #require(
                buffer.text(in: placed.area).contains(where: "◄►▲▼↑↗→↘↓↙←↖‖".contains), context)
        }
        let plain: [Rect] = ring.pills.filter { $0.pill.isPlain }.map(\.area)
        for area in plain {
            try #require(plain.count(where: area.withPhraseGap.overlaps) == 1, context)
        }
        if let selected = scene.cursor.message, model.world.network.flight(selected) != nil {
            let point: Point = try #require(ring.cursor, context)
            try #require(RootView(model).target(at: point) == .cluster(.message(selected)), context)
        }
        return directions.count
    }

    /// Each node is in the sector of its own side, and in no other.
    /// - Returns: how many walls there are.
    func checkWalls() throws -> Int {
        let sides: [NodeSet] = scene.connectedGroups
        try #require(ring.walls.sectors.map(\.nodes) == (sides.count > 1 ? sides : []), context)
        for sector in ring.walls.sectors {
            let inside: [NodeID] = seating.nodes.filter { sector.contains(seating.center(of: $0)) }
            try #require(NodeSet(inside) == sector.nodes, context)
        }
        return ring.walls.segments.count
    }

    /// Each line of a note is nearest to its own disc, and no other words continue it.
    func checkNotes() throws {
        for note in ring.captions {
            let area: Rect = note.area
            let nearest: NodeID? = seating.nodes.min {
                area.way(from: seating.center(of: $0)).length
                    < area.way(from: seating.center(of: $1)).length
            }
            try #require(nearest == note.node, context)
            let row = Rect(x: area.x - 3, y: area.y, width: area.width + 6, height: 1)
            let margins: [Rect] = [row.prefix(columns: 3), row.suffix(columns: 3)]
            for margin in margins.map(seating.area.intersection) where !margin.isEmpty {
                let isOnDisc: Bool = seating.nodes.contains {
                    seating.footprint(of: $0).overlaps(margin)
                }
                let hasWords: Bool = buffer.text(in: margin).contains { $0.isLetter || $0.isNumber }
                try #require(isOnDisc || !hasWords, context)
            }
            let block = Rect(x: area.x, y: area.y - 1, width: area.width, height: 3)
            for other in ring.captions where other.node != note.node {
                try #require(!other.area.overlaps(block), context)
            }
            for placed in ring.pills where !placed.pill.label.isEmpty {
                try #require(!placed.area.overlaps(row), context)
            }
        }
    }

    /// The role, the term, both indexes, the compacted range, a snapshot and a candidate's tally.
    func checkValues() throws {
        for node in scene.nodes {
            let seat: String = buffer.text(in: seating.footprint(of: node.id))
            let rows: Range<Int> = ring.logs.band(of: node.id).rows
            let column: Rect = ring.logs.area
            let log = Rect(x: column.x, y: rows.lowerBound, width: column.width, height: rows.count)
            let values: Rect = ring.values.area.row(node.id.arrayIndex + 1)
            let listed: String = buffer.text(in: values) + " " + buffer.text(in: log)
            let caption: String = ring.captions.filter { $0.node == node.id }
                .map { buffer.text(in: $0.area) }.joined(separator: " ")
            let words: [Substring] = (seat + " " + listed).withEnglishLabels.split {
                !$0.isLetter && !$0.isNumber
            }
            let phrase: String = " \(words.joined(separator: " ").lowercased()) "
            try #require(roles(of: node).contains { phrase.contains($0) }, context)
            let term: Term = try #require(node.status.term)
            let indexes = try
                "\(term) \(#require(node.status.commit)) \(#require(node.log.applied))"
            try #require(phrase.contains(" \(indexes) "), context)
            if node.log.compacted > 1 {
                try #require(listed.contains((1...node.log.compacted).text(model.glyphs)), context)
            }
            if let snapshot = node.incomingSnapshot, snapshot.isOnItsWay, !snapshot.isInterrupted {
                try #require((caption + listed).withEnglishLabels.contains("snapshot"), context)
            }
            if node.status.role == .candidate || node.status.role == .preCandidate {
                try #require(caption.contains(where: "●○/".contains), context)
            }
        }
    }

    private func roles(of node: SceneNode) -> [String] {
        switch node.status.role {
        case nil: ["crashed"]
        case .leader: [model.world.isDeposed(node.id) ? "stale" : "leader"]
        case .candidate: ["candidate"]
        case .preCandidate: ["pre vote", "pre candidate"]
        case .follower: ["follow", "learner", "removed", "leaving", "joining"]
        }
    }
}

@Suite("The ring in random stories")
struct RingPropertyTests {
    /// `RING_RUNS=200` tries more seeds.
    private static let seeds: [Int] = requestedSeeds("RING_RUNS") ?? sample(3, of: 1...24)
    private static let sizes: [Size] = [(80, 23), (100, 30), (120, 36), (150, 42), (200, 50)].map {
        Size(width: $0, height: $1)
    }
    private static let options = ["", "rules=tinykv", "prevote=on", "rules=paper", "loss=10%"]
    private static let turns = 30

    /// A moment as a user might look at it: with a node or a message selected, or while it plays.
    private func varied(_ original: Model, size: Size, turn: Int) -> Model {
        var model: Model = original
        model.size = size
        model.selection.picture = .ring
        if turn % 4 == 1 { model.state.selectedNode = NodeID(1 + turn % model.world.nodes.count) }
        let flights: [Int] = model.world.network.numbersInFlight
        if turn % 3 == 1, size.width == 200, !flights.isEmpty {
            model.selection.focus = .messages
            model.selection.message = flights[turn % flights.count]
        } else if turn % 6 == 2 {
            model.playback.isPlaying = true
            model.playback.commentary = .state
        }
        return model
    }

    @Test(
        "nothing is covered, pills, walls and notes are in their places, and values are shown",
        .slow, arguments: seeds, ScreenLanguage.allCases)
    func agreesWithItsScene(seed: Int, language: ScreenLanguage) throws {
        let nodes: Int = [5, 3, 7, 5, 9, 4][seed % 6]
        var story = TableStory(
            seed: seed, nodes: nodes, options: Self.options[seed % 5], size: Self.sizes[0],
            language: language)
        var seen = 0
        for turn in 0..<Self.turns {
            story.advance()
            for size in Self.sizes where nodes <= 5 || size.width >= 120 {
                let check = try RingCheck(
                    varied(story.model, size: size, turn: turn), script: story.script)
                try check.checkNothingIsCovered()
                try check.checkValues()
                try check.checkNotes()
                seen += try check.checkPills() + check.checkWalls()
            }
        }
        #expect(seen > Self.sizes.count)
    }

    @Test("every node has room for its words, in every window that has the ring", arguments: 1...9)
    func captionSlots(nodes: Int) throws {
        let least: Size = try #require(RingPlan.leastWindow(nodes: nodes))
        var model: Model = modelAfter("cluster nodes=\(nodes)", size: least)
        model.preferences.hasTints = true
        model.selection.picture = .ring
        for width in stride(from: least.width, through: 220, by: 13) {
            for height in stride(from: least.height, through: 60, by: 3) {
                model.size = Size(width: width, height: height)
                let plan: RingPlan = try #require(model.state.layout?.ring, "\(model.size)")
                let slots = CaptionSlot.all(Seating(nodes: nodes, in: plan.ring), Walls())
                #expect(slots.allSatisfy { $0 != nil }, "\(model.size)")
            }
        }
    }
}

extension Model {
    /// The ring as the screen shows it.
    var ring: NodeRingView {
        get throws { try #require(state.layout.flatMap(state.picture) as? NodeRingView) }
    }
}

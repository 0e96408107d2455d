import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import Controls
@testable import NodeRing
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("Discs that glide to their seats")
struct SeatGlideTests {
    private static let size = Size(width: 80, height: 24)

    private func ring(_ script: String = "", size: Size = size) -> Model {
        var model: Model = modelAfter(
            "campaign n1\nrun 100ms\npropose n1 put x 1\n\(script)", size: size, layout: .rows)
        model.playback.isPlaying = false
        model.preferences.hasTints = true
        model.selection.picture = .ring
        return model
    }

    /// An app that has drawn the ring.
    private func app(_ model: Model, clock: @escaping () -> Microseconds = { 0 })
        -> App<InMemoryTerminal>
    {
        let timeouts = [Key?](repeating: nil, count: 200)
        var app = App(
            model: model, terminal: InMemoryTerminal(size: Self.size, keys: timeouts), clock: clock)
        app.begin()
        // This terminal has no colors.
        app.model.preferences.hasTints = true
        app.turn()
        return app
    }

    private func frames(after line: String, in app: inout App<InMemoryTerminal>) -> Int {
        let before: Int = app.terminal.frames
        app.model.perform(line)
        app.model.state.clearNotice()
        app.turn()
        return app.terminal.frames - before
    }

    @Test("a partition and its heal glide, and a paused screen then rests")
    func paused() {
        var app: App<InMemoryTerminal> = app(ring())
        #expect(frames(after: "partition n2 n5", in: &app) > 10)
        #expect(app.wait == nil)
        #expect(app.terminal.screen?.text.contains("PARTITION") == true)
        #expect(frames(after: "heal", in: &app) > 10)
        #expect(frames(after: "partition n1 n2", in: &app) == 1)
    }

    @Test("without motion, the discs jump")
    func withoutMotion() {
        var app: App<InMemoryTerminal> = app(ring())
        app.model.preferences.hasMotion = false
        #expect(frames(after: "partition n2 n5", in: &app) == 1)
    }

    @Test("while it plays, the cluster stands still for the time of a glide")
    func playing() {
        var now: Microseconds = 0
        var app: App<InMemoryTerminal> = app(ring()) { now }
        app.model.playback.isPlaying = true
        app.model.playback.speed = .auto
        #expect(frames(after: "partition n2 n5", in: &app) > 10)
        let before: VirtualTime = app.model.world.now
        now += 60_000_000
        app.turn()
        #expect(app.model.world.now == before)
    }

    @Test(
        "two discs that swap pass each other, without a wall or a message",
        arguments: ["n2 n5", "n1 n3", "n2 n4", "n3 n5", "n1 n4"],
        [size, Size(width: 120, height: 36)])
    func passing(side: String, size: Size) throws {
        var model: Model = ring("partition \(side)\nrun 3ms", size: size)
        model.state.glide = model.state.glide(from: [NodeSet(first: 5)])
        var places: Set<[Int]> = []
        for elapsed in stride(from: 0, to: SeatGlide.duration, by: 50_000) {
            model.state.glide?.elapsed = elapsed
            let view: NodeRingView = try model.ring
            #expect(view.walls.segments.isEmpty)
            #expect(view.pills.isEmpty)
            let centers: [Vector] = view.seating.nodes.map(view.seating.center)
            for (index, center) in centers.enumerated() {
                let gaps: [Double] = centers[..<index].map { ($0 - center).length }
                #expect(gaps.allSatisfy { $0 >= 2 * view.seating.size.disc.radii.y }, "\(elapsed)")
            }
            places.insert(centers.flatMap { [$0.cell.x, $0.cell.y] })
        }
        #expect(places.count >= 7)
    }
}

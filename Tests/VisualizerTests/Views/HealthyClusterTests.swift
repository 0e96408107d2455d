import Narrators
import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

/// A cluster in which nothing is wrong shows nothing that looks wrong.
@Suite("A healthy cluster looks healthy")
struct HealthyClusterTests {
    /// A new cluster with the interactive defaults and a leader; paused.
    private func begun(_ size: Size = Size(width: 120, height: 40)) -> Model {
        var model = Model(setup: ClusterSetup(options: .ofNewSession), size: size)
        press(" ", on: &model)
        model.perform("run until leader")
        model.perform("run 100ms")
        return model
    }

    private func readings(_ model: Model) -> [EventRowViewModel] {
        model.state.visibleRows.map { model.state.viewModel(of: model.state.story.rows[$0]) }
    }

    @Test("ten proposals show no red row, at low or high latency")
    func proposals() {
        for latency in ["2ms..8ms", "1ms..40ms"] {
            var model = begun()
            model.perform("set latency=\(latency)")
            press("P", on: &model)
            model.perform("run 300ms")
            let red: [StyleRole] = [.messageReplyNo, .messageLost, .invariantBroken, .logConflict]
            let rows = readings(model)
            #expect(
                !rows.contains {
                    red.contains($0.style) || $0.marker.map { red.contains($0.style) } == true
                })
            #expect(model.world.nodes.allSatisfy { $0.peer.raft.log.committed >= 11 })
        }
    }

    @Test("when messages are reordered, one dim row summarizes all rejections")
    func quiet() {
        var model = Model(setup: ClusterSetup(), size: Size(width: 120, height: 40))
        press(" ", on: &model)
        model.perform("run until leader")
        model.perform("run 100ms")
        press("P", on: &model)
        model.perform("run 100ms")
        let refusals = model.history.events.filter { event in
            if case .fact(.follower(.appendRejected)) = event.kind { return true }
            return false
        }
        #expect(refusals.count > 1)
        let events = model.state.story.events
        let told = model.state.visibleRows.filter {
            events[model.state.story.rows[$0].headline].kind.isHarmlessRefusal
        }
        #expect(told.count == 1)
        #expect(
            told.allSatisfy {
                model.state.viewModel(of: model.state.story.rows[$0]).style == .textDim
            })
    }

    @Test("P proposes ten values that fill several chunks, and one step back undoes them all")
    func ten() throws {
        var model = begun()
        let before = model.history.place
        press("P", on: &model)
        #expect(
            model.input.notice?.text == "10 commands proposed at n1: a to j, 1.0 KiB each"
                || model.input.notice?.text.contains("a to j, 1.0 KiB each") == true)
        press("S", on: &model)
        #expect(model.history.place == before)
        press("P", on: &model)
        model.perform("run 200ms")
        let leader = try #require(model.world.leader)
        model.perform("snapshot \(leader)")
        model.perform("run 50ms")
        let file = try #require(model.world.node(leader)?.peer.disk.files.first)
        #expect(file.bytes.count > 2 * model.world.options.chunk)
        model.handle(.resize(Size(width: 200, height: 40)))
        #expect(screen(of: model).text.contains(" 10 keys"))
    }

    @Test("c does not advance when only heartbeats follow")
    func idle() {
        var model = begun()
        model.perform("run 200ms")
        let place = model.history.place
        press("c", on: &model)
        #expect(model.history.place == place && model.history.tipMoves == place.moves)
        #expect(model.input.notice?.text.contains("the cluster is idle") == true)
        // It still advances to an event that takes longer than usual.
        model.perform("crash leader")
        model.perform("set election=500")
        press("cc", on: &model)
        #expect(model.history.moves > place.moves + 2)
    }

    @Test("an interactively created cluster has ordered links unless it sets ordered=off")
    func typed() {
        var model = begun()
        model.perform("cluster nodes=3")
        #expect(model.world.options.ordered)
        model.perform("cluster nodes=3 ordered=off")
        #expect(!model.world.options.ordered)
        #expect(!Options().ordered)
    }

    @Test(
        "the Snapshots pane shows what the receiver has, even before the leader knows", .extended)
    func snapshots() throws {
        var model = begun()
        model.perform("isolate n5")
        press("P", on: &model)
        model.perform("run 200ms")
        model.perform("snapshot leader")
        model.perform("run 50ms")
        model.perform("compact leader 9")
        model.perform("heal")
        var complete = 0
        for _ in 0..<600 {
            model.perform("step")
            for snapshot in model.world.snapshotAttempts {
                guard let position = snapshot.attempt.position,
                    model.world.node(snapshot.attempt.receiver)?.peer.disk.file(at: position) != nil
                else { continue }
                complete += 1
                #expect(snapshot.receivedChunks == snapshot.attempt.chunkCount)
            }
        }
        #expect(complete > 0)
    }
}

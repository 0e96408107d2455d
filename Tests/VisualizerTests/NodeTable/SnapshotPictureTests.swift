import Narrators
import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import Controls
@testable import NodeTable
@testable import Panes
@testable import PictureParts
@testable import Scenes
@testable import SideViews
@testable import UIState
@testable import Visualizer

@Suite("The picture of a compaction and a snapshot")
struct SnapshotPictureTests {
    /// n5 is down with x=1, and the leader n3 has just been given enough writes for a compaction.
    static func longLog(_ options: String = "") -> Model {
        let writes: [String] = (1...40).map { "propose leader put k\($0) @1KiB" }
        let script: [String] = [
            "cluster nodes=5 seed=30 ordered=on \(options)", "run until leader", "run 30ms",
            "propose leader put x 1", "run 35ms", "crash n5 keep=0", "propose leader put x 2",
        ]
        return modelAfter(
            (script + writes).joined(separator: "\n"), size: Size(width: 80, height: 24))
    }

    /// Runs commands after n5 has restarted behind the compacted log.
    static func restarted(_ commands: String = "", options: String = "") -> Model {
        var model: Model = longLog(options)
        let start = "run until n3.truncated > 20; run 140ms; restart n5; "
        for line in (start + commands).split(separator: "; ") { model.setUp(String(line)) }
        model.state.clearNotice()
        return model
    }

    private static let midway = "run until transfers == 1; run 17ms; "

    @Test("each stage of a snapshot is a step with its own headline, and the axis holds still")
    func stages() throws {
        var model: Model = Self.restarted()
        let axis = try model.table.axis?.columns
        var headlines: [String] = []
        for _ in 0..<11 {
            press("s", on: &model)
            headlines.append(model.headline.text)
            #expect(try model.table.axis?.columns == axis)
        }
        #expect(
            headlines.dropFirst() == [
                "n5 rejects AppendEntries: it has no entry 44",
                "n3 is generating a snapshot for n5", "n3 has generated a snapshot for n5",
                "n3 decides to send n5 its snapshot", "n3 is sending n5 a snapshot",
                "n5 is receiving n3's snapshot (6 of 12 chunks received)",
                "n5 has received n3's snapshot, and is installing it",
                "n5 has recorded n3's snapshot in its key-value store",
                "n5 has installed n3's snapshot in place of its log",
                "n5 has loaded n3's snapshot into its data",
            ])
        press("5", on: &model)
        var wide: Model = model
        wide.size = Size(width: 120, height: 36)
        #expect(try wide.note(of: 5).contains(/x=2|41 keys/))
        press("⎋S", on: &model)
        #expect(
            try model.band(of: 5).contains(/installed(.|\n)*not loaded/),
            "\(screen(of: model).text)")
    }

    @Test("a compaction shows its cause, the truncation and the deletion")
    func compaction() throws {
        var model: Model = Self.longLog()
        model.perform("run 60ms")
        press("s", on: &model)
        #expect(model.headline.more == "its log had 43 applied entries, and gc-limit is 32")
        press("ss", on: &model)
        #expect(try model.band(of: 3).contains("on disk"))
        press("s", on: &model)
        #expect(
            model.headline.text == "n3 deletes the entries through index 42 from its disk")
        #expect(try !model.band(of: 3).contains("on disk"))
        #expect(try model.note(of: 5).contains(/needs (a )?snapshot/))
    }

    @Test(
        "an interrupted transfer stays in the row with its reason, also after a jump in time",
        arguments: [
            ("isolate n5; run 5ms", "stalled: link cut"), ("crash n3; run 30ms", "n3 crashed"),
            ("crash n5; run 5ms", "chunks lost"), ("freeze n5; run 5ms", "n5 frozen"),
            ("crash n5; run 2s", "n3 gave up"), ("disk n5 full; run 5ms", "disk full"),
            ("campaign n5; run 25ms", "ignored"),
            ("run until n5.last == 44; crash n5 keep=0", "not installed"),
            ("run until n5.last == 44; crash n5 keep=1", "half installed"),
        ])
    func interruption(fault: String, reason: String) throws {
        var model: Model = Self.restarted(Self.midway + fault)
        #expect(try model.band(of: 5).contains(reason))
        let moves: Int = model.history.moves
        model.jump(toMove: 0)
        #expect(model.world.snapshotAttempts.isEmpty)
        model.jump(toMove: moves)
        #expect(try model.band(of: 5).contains(reason))
    }

    @Test("a failed transfer leaves the row once a new leader is elected")
    func failureOfFormerLeader() throws {
        let model: Model = Self.restarted(Self.midway + "crash n3; run until leader")
        let band: String = try model.band(of: 5)
        #expect(!band.contains("n3 crashed") && !band.contains("chunks"), "\(band)")
    }

    @Test("a transfer whose last chunk has left goes on after its sender's crash")
    func outlivesSender() throws {
        var model: Model = Self.restarted(Self.midway)
        func hasUnsentChunks() throws -> Bool {
            try #require(model.world.incomingSnapshots[NodeID(5)]).chunks.contains(.unsent)
        }
        while try hasUnsentChunks() { model.setUp("step") }
        model.setUp("crash n3")
        let text: String = screen(of: model).text
        #expect(!text.contains("interrupted") && !text.contains("n3 is sending"), "\(text)")
        #expect(try !model.band(of: 5).contains("n3 crashed"))
        model.setUp("run 50ms")
        #expect(model.world.leader == nil && model.world.state(of: NodeID(5)).commit == 44)
    }

    @Test("the next attempt replaces a failure, and says that it started over")
    func restart() throws {
        var model: Model = Self.restarted(
            Self.midway + "crash n3; run until leader; run until transfers == 1; run 8ms")
        #expect(
            model.headline.more
                == "the transfer started over, because n3 crashed while sending")
        #expect(try model.band(of: 5).contains(/snapshot 1–\d+/))
        model.perform("run 200ms")
        #expect(try !model.band(of: 5).contains(/snapshot 1–\d+ from|chunks/))
    }

    @Test(
        "every rule set and number of chunks has a frame, and words at the sender",
        arguments: ["rules=paper", "rules=tinykv", "rules=etcd", "chunk=41B", "chunk=1MiB"])
    func everywhere(options: String) throws {
        var model: Model = Self.restarted("run until transfers == 1", options: options)
        model.glyphs = .ascii
        let count: Int = try #require(model.world.nodes.flatMap(\.peer.outgoing).first?.count)
        let card: String = try model.band(of: 5)
        #expect(
            card.contains("snapshot")
                && (card.contains("0/\(count)") || card.contains("0 of \(count)")))
        #expect(try model.band(of: 3).contains(/snapshot.* for n5/))
        #expect(!screen(of: model, glyphs: .ascii).text.contains("\\u"))
    }

    @Test("a chunk that is going to be lost is still in flight, and a shared slot hides no loss")
    func lostChunks() {
        var model: Model = Self.restarted("run until transfers == 1; link n3 -> n5 loss=50%")
        var seen: Set<SnapshotProgress.Chunk> = []
        for _ in 0..<200 {
            model.perform("step")
            guard let chunks = model.world.incomingSnapshots[NodeID(5)]?.chunks else { continue }
            seen.formUnion(chunks)
            for case .chunk(let chunk) in model.world.network.flights.map(\.cargo) {
                #expect([.inFlight, .received].contains(chunks[chunk.number]))
            }
            #expect(
                SnapshotWords.slots(for: chunks, count: 3).contains(.lost) == chunks.contains(.lost)
            )
        }
        #expect(seen.count == 4)
    }

    @Test("a generated snapshot is stalled while its receiver is down")
    func deadReceiver() {
        var model: Model = Self.restarted()
        press("ss", on: &model)
        model.perform("crash n5")
        model.perform("run 1s")
        #expect(model.headline.text == "n3's snapshot for n5 is stalled")
        #expect(model.headline.more == "n5 is down")
    }

    @Test(
        "a snapshot that is a single message is in flight, and then lost or loaded",
        arguments: [("drop", "snapshot lost"), ("deliver", "loaded")])
    func singleMessage(command: String, label: String) throws {
        let script =
            "cluster nodes=3 pace=manual disk=0 ordered=off; campaign n1; deliver m1; "
            + "deliver m3; deliver m4; deliver m6; snapshot n1; snapshot n1 to n3"
        var model: Model = modelAfter(script.replacing("; ", with: "\n"))
        let flights = model.world.network.flights
        let flight = try #require(flights.first { $0.message.kind == .snapshot })
        #expect(try model.band(of: 3).contains("in flight"))
        model.perform("\(command) m\(flight.number)")
        let band: String = try model.band(of: 3)
        #expect(band.contains(label))
    }

    @Test("a deletion is not done until it is synced")
    func unsyncedDeletion() throws {
        let script = StoreScene.deleting + "\nrun 10ms\npropose n1 put z 3\nrun 25ms"
        var model = try StoreScene.model(script, showing: .snapshots)
        #expect(model.state.pane(of: .snapshots).spoken().contains("Stage delete at n1, not done."))
        model.perform("run 10ms")
        #expect(
            SnapshotsView(context: model.state.sideContext).charts.last?.stages.last?.progress
                == .passed)
    }

    @Test("a truncation that survives a crash is done")
    func survivingTruncation() throws {
        let puts = "propose n1 put x 1\npropose n1 put y 2\npropose n1 put z 3\n"
        let model = try StoreScene.model(
            puts + "run until n1.commit == 10\nrun 0.5ms\ncrash n1 keep=9", showing: .snapshots,
            cluster: "nodes=3 rules=tinykv gc-limit=3")
        #expect(
            model.state.pane(of: .snapshots).spoken().contains(
                "Stage delete at n1, stopped: n1 is down.")
        )
    }

    @Test("the Snapshots view keeps the last results")
    func charts() {
        let charts: [StageChart] = SnapshotsView(
            context: Self.restarted("run 1s").state.sideContext
        )
        .charts
        #expect(
            charts.map { $0.stages.filter { $0.progress == .passed }.map(\.kind) } == [
                [.generate, .send, .receive, .install, .load],
                [.proposeCompaction, .commit, .truncate, .delete],
            ])
    }

    @Test("the rejection that starts a snapshot is not called stale")
    func rejectionBeforeSnapshot() {
        let writes = String(repeating: "propose n1 put x 1\n", count: 4)
        var model = modelAfter(
            "cluster nodes=3 rules=paper gc-limit=2\ncampaign n1\nrun 50ms\ncrash n3\n\(writes)"
                + "run 400ms\nrestart n3\nrun until transfers == 1")
        model.state.pause()
        let sentences = model.history.events.map {
            EventNarrator(model.l10n).sentence($0.kind, at: $0.node)
        }
        #expect(sentences.contains { $0.hasPrefix("n1 keeps its nextIndex after n3 rejects") })
    }

    @Test("the truncated range comes before the entries, also in a log that ends early")
    func truncatedRangeFirst() throws {
        let writes = String(repeating: "propose n1 put x 1\n", count: 30)
        let script: String =
            "cluster nodes=5 rules=tinykv gc-limit=99 election=1000\ncampaign n1\nrun 50ms\n"
            + "isolate n5\n\(writes)run 200ms"
        let model: Model = modelAfter(script, size: Size(width: 80, height: 24), layout: .rows)
        for node in 1...5 {
            let band: String = try model.band(of: node)
            #expect(band.contains(/(term \d|voted n\d)[ ▐░]+1–5/), "\(band)")
        }
    }

    @Test("a log that starts out truncated is not called uncompacted")
    func initialTruncation() throws {
        let model: Model = try StoreScene.model(
            "", showing: .snapshots, cluster: "nodes=3 rules=tinykv")
        expectOnScreen("No snapshot is in progress", in: model)
    }
}

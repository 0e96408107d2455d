import Narrators
import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import Controls
@testable import Panes
@testable import SideViews
@testable import UIState
@testable import Visualizer

@Suite("The Disk view")
struct DiskViewTests {
    private static let torn = StoreScene.applying + "\ncrash n3 keep=1 torn"

    private func fates(_ model: Model) -> [WriteBatch.Fate]? {
        DiskViewModel(model.state.target, in: model.world, model.l10n)?.batches
            .filter { $0.database == .keyValue }.map(\.fate)
    }

    @Test("an entry is in memory and in a batch before it is on disk")
    func unsyncedEntry() throws {
        var model = try StoreScene.model("propose n1 put x 1", showing: .disk)
        expectOnScreen("entries 6 │ 6-7", "raftWB unsynced", "put entry 7", in: model)
        model.perform("run 2ms")
        expectOnScreen("entries 6-7*│ 6-7", "Every write batch is synced", in: model)
    }

    @Test("a crash keeps or loses each batch as a whole, also in linear mode")
    func crash() throws {
        let model = try StoreScene.model(Self.torn, showing: .disk)
        expectOnScreen(
            "data x=1 │ lost", "RaftApplyState AppliedIndex 7 │ lost",
            "kvWB ✓ survived ┐┌ kvWB ✗ torn, lost ┐┌ kvWB ✗ lost", "put x=1 ││ put y=2 ││ put z=3",
            in: model)
        #expect(
            model.state.pane(of: .disk).spoken().contains(
                "kvWB, torn, lost: put y=2, AppliedIndex 8."))
    }

    @Test("a crash's batches last until the disk is used again", arguments: ["restart", "wipe"])
    func steppingBack(command: String) throws {
        var model = try StoreScene.model(Self.torn + "\n\(command) n3", showing: .disk)
        #expect(fates(model)?.allSatisfy { $0 == .unsynced } == true)
        press("S", on: &model)
        #expect(fates(model) == [.survived, .torn, .lost])
        press("S", on: &model)
        #expect(fates(model)?.allSatisfy { $0 == .unsynced } == true)
    }

    @Test("a later crash doesn't show the batches of an earlier one")
    func secondCrash() throws {
        let script = Self.torn + "\nrestart n3\nrun 500ms\ncrash n3"
        #expect(fates(try StoreScene.model(script, showing: .disk)) == [])
    }

    @Test("of many batches, those around the torn one are shown, and the others are counted")
    func manyBatches() throws {
        let puts = (1...20).map { "propose n1 put k\($0) 1\n" }.joined()
        let script = puts + StoreScene.applying + "\ncrash n3 keep=10 torn"
        var model: Model = try StoreScene.model(script, showing: .disk)
        model.handle(.resize(Size(width: 80, height: 30)))
        expectOnScreen(
            "survived put k10=1", "torn, lost put k11=1", "19 other batches: 9 survived, 10 lost",
            in: model)
    }

    @Test("truncated entries are listed until they are deleted")
    func deletion() throws {
        var model = try StoreScene.model(StoreScene.deleting, showing: .disk)
        expectOnScreen("entries 6-8 │ 8", "truncated, not yet deleted: 6-7", in: model)
        model.perform("run 40ms")
        #expect(!screen(of: model).text.contains("not yet deleted"))
    }

    @Test("a received snapshot is a file, then two batches, and then the data")
    func snapshot() throws {
        var model = try StoreScene.model(StoreScene.installing, showing: .disk)
        expectOnScreen("index 8 (received)", "AppliedIndex 8, TruncatedState 8", in: model)
        model.perform("run 30ms")
        expectOnScreen("delete entry 6", "RegionLocalState Applying", "data none", in: model)
        model.perform("run 60ms")
        expectOnScreen("index 8 (loaded)", "data x=1 y=2*│ same", in: model)
    }

    @Test("a volatile state machine has its data only in memory")
    func volatileData() throws {
        let model = try StoreScene.model(
            "propose n1 put x 1\nrun 50ms", showing: .disk, cluster: "nodes=3 rules=paper")
        expectOnScreen("key-value store", "data none │ x=1", "applied 0 │ 1", in: model)
    }

    @Test("only the zoomed view has raw keys, and it scrolls to the last record")
    func zoom() throws {
        var model = try StoreScene.model(Self.torn, showing: .disk)
        let key = "0102 0000000000000001 02"
        #expect(!screen(of: model).text.contains(key))
        press("z", on: &model)
        expectOnScreen(key, in: model)
        for _ in 0..<20 { model.handle(.down) }
        expectOnScreen("RegionLocalState", in: model)
        #expect(!screen(of: model).text.contains("gen_1_5_5"))
    }

    @Test("a node has a snapshot file only once it has generated or received one")
    func files() throws {
        #expect(!screen(of: try StoreScene.model("", showing: .disk)).text.contains("file"))
        let model = try StoreScene.model(StoreScene.installing + "\nlook n1", showing: .disk)
        #expect(screen(of: model).text.contains(/snapshot file: index \d+ \(generated\)/))
    }

    @Test(
        "a crash is said to lose one command only if it loses no other",
        arguments: ["", "propose n1 put y 2\n"])
    func lostCommands(other: String) throws {
        let model = try StoreScene.model(
            "propose n1 put x 1\n\(other)crash n1 keep=0", showing: .disk)
        expectOnScreen(other.isEmpty ? "x=1 is lost" : "it loses entry 7", in: model)
    }

    @Test("the Disk view says that the disk is full")
    func fullDisk() throws {
        let model: Model = try StoreScene.model(
            "disk n2 full\npropose n1 put x 1\nrun 50ms\nlook n2", showing: .disk,
            cluster: "nodes=3")
        expectOnScreen("the disk is full", "unsynced", in: model)
        #expect(model.state.pane(of: .disk).spoken().contains { $0.contains("disk is full") })
    }

    @Test(
        "a snapshot is installed only once the old log has left the disk",
        arguments: [
            ("run 30ms", false), ("run 60ms", true), ("run 30ms; crash n3", false),
            ("run 30ms; crash n3 keep=9", true), ("run 30ms; crash n3; restart n3", true),
        ])
    func installation(commands: String, isInstalled: Bool) throws {
        let model: Model = try StoreScene.model(
            "\(StoreScene.installing)\n\(commands)".replacing("; ", with: "\n"), showing: .disk,
            cluster: "nodes=3 rules=tinykv")
        let disk = try #require(model.world.node(NodeID(3))?.simulatedPeer).disk
        #expect(disk.raft.durable.entries.isEmpty == isInstalled)
        let attempt = try #require(model.world.incomingSnapshots[NodeID(3)]).attempt
        #expect(attempt.stage == (isInstalled ? .installed : .halfInstalled))
        #expect(isInstalled || !eventSentences(of: model).contains { $0.contains("installed") })
    }

    @Test("Disk and the row have one applied index while a snapshot is not loaded")
    func appliedIndex() throws {
        let model: Model = try StoreScene.model(
            "\(StoreScene.installing)\nrun 60ms", showing: .disk, cluster: "nodes=3 rules=tinykv")
        #expect(model.world.data(of: NodeID(3))?.staleIndex == 6)
        #expect(model.world.state(of: NodeID(3)).applied == 8)
        #expect(
            model.state.pane(of: .disk).spoken().contains {
                $0.hasSuffix("AppliedIndex. Disk: 8. Memory: 8.")
            })
    }

    @Test("Disk explains a crashed node's commit index if it doesn't store one")
    func volatileCommit() throws {
        let model: Model = try StoreScene.model(
            "propose n1 put x 1\nrun 50ms\nsnapshot n1\nrun 50ms\ncrash n1\nlook n1",
            showing: .disk, cluster: "nodes=3 rules=paper")
        #expect(model.world.state(of: NodeID(1)).commit == 1)
        expectOnScreen("commit none", "implies commit index 1", in: model)
    }
}

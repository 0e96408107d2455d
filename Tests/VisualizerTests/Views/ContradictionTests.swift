import Narrators
import RaftSim
import TestSupport
import Testing

@testable import Visualizer

@Suite("A view doesn't contradict the rest of the screen")
struct ContradictionTests {
    private func model(
        _ commands: String, showing view: SideView = .disk, cluster: String = "nodes=3"
    ) throws -> Model {
        try StoreScene.model(commands.replacing("; ", with: "\n"), showing: view, cluster: cluster)
    }

    private func sentences(_ model: Model) -> [String] {
        model.history.events.map(EventNarrator(model.l10n).sentence)
    }

    @Test("the Disk view says that the disk is full")
    func fullDisk() throws {
        let model: Model = try model("disk n2 full; propose n1 put x 1; run 50ms; look n2")
        expectOnScreen("the disk is full", "unsynced", in: model)
        #expect(DiskView.spoken(model).contains { $0.contains("disk is full") })
    }

    @Test("no event quotes OK as a read's reply", arguments: ["propose n1", "client c1"])
    func readReply(sender: String) throws {
        let model: Model = try model("\(sender) get x; run 50ms")
        #expect(model.world.requests.successCount == 1)
        #expect(sentences(model).filter { $0.contains("OK") } == [])
    }

    @Test(
        "a snapshot is installed only once the old log has left the disk",
        arguments: [
            ("run 30ms", false), ("run 60ms", true), ("run 30ms; crash n3", false),
            ("run 30ms; crash n3 keep=9", true), ("run 30ms; crash n3; restart n3", true),
        ])
    func installation(commands: String, isInstalled: Bool) throws {
        let model: Model = try model(
            "\(StoreScene.installing); \(commands)", cluster: "nodes=3 rules=tinykv")
        let disk = try #require(model.world.node(NodeID(3))?.simulatedPeer).disk
        #expect(disk.raft.durable.entries.isEmpty == isInstalled)
        let attempt = try #require(model.world.incomingSnapshots[NodeID(3)]).attempt
        #expect(attempt.stage == (isInstalled ? .installed : .halfInstalled))
        #expect(isInstalled || !sentences(model).contains { $0.contains("installed") })
    }

    @Test("Disk and the row have one applied index while a snapshot is not loaded")
    func appliedIndex() throws {
        let model: Model = try model(
            "\(StoreScene.installing); run 60ms", cluster: "nodes=3 rules=tinykv")
        #expect(model.world.data(of: NodeID(3))?.staleIndex == 6)
        #expect(model.world.state(of: NodeID(3)).applied == 8)
        #expect(
            DiskView.spoken(model).contains { $0.hasSuffix("AppliedIndex. Disk: 8. Memory: 8.") })
    }

    @Test("Disk explains a crashed node's commit index if it doesn't store one")
    func volatileCommit() throws {
        let model: Model = try model(
            "propose n1 put x 1; run 50ms; snapshot n1; run 50ms; crash n1; look n1",
            cluster: "nodes=3 rules=paper")
        #expect(model.world.state(of: NodeID(1)).commit == 1)
        expectOnScreen("commit none", "implies commit index 1", in: model)
    }

    @Test("the Ready loop of a frozen node counts the messages that wait for it")
    func frozenQueue() throws {
        let model: Model = try model(
            "freeze n2; beat n1; run 10ms; beat n1; run 10ms; look n2", showing: .loop)
        let lines: String = LoopView.spoken(model).joined()
        #expect(lines.contains("2 messages waiting") && !lines.contains("empty"))
    }

    @Test("a log that starts out truncated is not called uncompacted")
    func initialTruncation() throws {
        let model: Model = try model("", showing: .snapshots, cluster: "nodes=3 rules=tinykv")
        expectOnScreen("No snapshot is in progress", in: model)
    }

    @Test("a leader whose entry has reached everyone lacks only the replies")
    func repliesCut() throws {
        let model: Model = try model("cut n2 -> n1; cut n3 -> n1; propose n1 put x 1; run 20ms")
        #expect(model.world.states.allSatisfy { $0.lastIndex == 2 })
        #expect(model.headline.more.contains("n1 cannot hear back from a majority"))
    }

    @Test("a voter that tells a peer of its removal is not said to be silent")
    func removedPeer() throws {
        let model: Model = try model(
            "isolate n3; change n1 r3; run 100ms; heal; campaign n3; run 8ms",
            cluster: "nodes=3 destroy=on")
        try #require(model.world.network.flights.contains { $0.message.kind == .voteResponse })
        let campaign = try #require(model.world.campaigns.latest(of: NodeID(3)))
        let line: String = BallotFormatter(campaign, in: model.world, model.l10n).line(
            of: NodeID(1))
        #expect(line.contains("ignore") && !line.contains("no reply"))
    }
}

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

@Suite("The Ready loop view")
struct ReadyLoopViewTests {
    @Test("each field is beside the call that consumes it")
    func fields() throws {
        let model = try StoreScene.model(StoreScene.sharedReady, showing: .loop)
        expectOnScreen(
            "raftCh 2 waiting: MsgAppendResponse from n2", "stabled 7, last 9",
            "Entries 8: z=3, 9: get x │─┼► SaveReadyState",
            "Messages 4 MsgAppend to n2 n3 │─── Send waits for disk",
            "CommittedEntries none │─── apply nothing to do",
            "proposals 3 waiting: index 7 t6, index 8 t6, index 9 t6", in: model)
    }

    @Test("the requests that waited in the queue share the next Ready")
    func emptiedQueue() throws {
        let script = "propose n1 put x 1\npropose n1 put y 2\npropose n1 put z 3"
        var model = try StoreScene.model(script, showing: .loop)
        expectOnScreen("raftCh 2 waiting: put y 2, put z 3", in: model)
        model.perform("run until n1.last == 9")
        expectOnScreen("raftCh empty; 2 inputs waited", "Entries 8: y=2, 9: z=3", in: model)
    }

    @Test("a field keeps its value after its call has consumed it")
    func consumedFields() throws {
        let model = try StoreScene.model("propose n1 put x 1\nrun 2ms", showing: .loop)
        expectOnScreen(
            "last Ready", "HasReady is false", "Entries 7: x=1 │─┼─ SaveReadyState ✓ done",
            "2 MsgAppend to n2 n3 │─── Send ✓ done", in: model)
    }

    @Test("a new commit index alone is not synced")
    func commitOnly() throws {
        let model = try StoreScene.model(StoreScene.applying, showing: .loop)
        expectOnScreen("Commit 9", "done, no sync", "7: x=1, 8: y=2, 9: z=3 │──► apply", in: model)
    }

    @Test("SoftState is only in the Ready that changes it")
    func softState() throws {
        var model = try StoreScene.model("campaign n2\nlook n2", showing: .loop)
        press("z", on: &model)
        expectOnScreen("SoftState StateCandidate", in: model)
        model.perform("run 100ms")
        expectOnScreen("SoftState unchanged", in: model)
    }

    @Test("SoftState changes when a node campaigns again after losing an election")
    func softStateAfterDefeat() throws {
        let behind = "isolate n3\npropose n1 put x 1\nrun 50ms\nheal\n"
        var model = try StoreScene.model(
            behind + "campaign n3\nrun 50ms\ncampaign n3\nlook n3", showing: .loop)
        press("z", on: &model)
        expectOnScreen("SoftState StateCandidate", in: model)
    }

    @Test("a snapshot goes into kvdb, then into raftdb, and then to the worker")
    func snapshot() throws {
        var model = try StoreScene.model(StoreScene.installing, showing: .loop)
        expectOnScreen("through index 8 │─┘ ApplySnapshot, into kvdb", in: model)
        model.perform("run 30ms")
        expectOnScreen("through index 8 │─┘ into raftdb", in: model)
        model.perform("run 30ms")
        expectOnScreen("regionWorker loading snapshot 8", in: model)
        model.perform("run 30ms")
        #expect(!screen(of: model).text.contains("regionWorker"))
    }

    @Test("a busy worker keeps its line when the view folds", arguments: [3, 9, 12, 63])
    func busyWorker(nodes: Int) throws {
        let model = try StoreScene.model(
            StoreScene.deleting, showing: .loop, cluster: "nodes=\(nodes) rules=tinykv")
        expectOnScreen("raftLogGCWorker deleting entries through 7", "Advance", in: model)
    }

    @Test(
        "a loop that stands still says why",
        arguments: [
            ("freeze n1", "SaveReadyState frozen"), ("disk n1 full", "SaveReadyState disk full"),
            ("crash n1", "n1 is down"),
        ])
    func standstill(fault: String, text: String) throws {
        let script = "look n1\npropose n1 put x 1\n\(fault)\nrun 5ms"
        expectOnScreen(text, in: try StoreScene.model(script, showing: .loop))
    }

    @Test("sending before a synchronous write is a bug")
    func earlySend() throws {
        let script = "break acknowledge-before-sync\npropose n1 put x 1"
        let model = try StoreScene.model(script, showing: .loop)
        expectOnScreen("SaveReadyState waits", "Send too early!", "Bug:", in: model)
    }

    @Test("sending during an asynchronous write is not")
    func asynchronousWrite() throws {
        var model = try StoreScene.model(
            "disk n2 latency=20ms\npropose n1 put x 1", showing: .loop,
            cluster: "nodes=3 rules=etcd writes=4")
        expectOnScreen("2: x=1 │─┼─ persist in the background", "send running", in: model)
        #expect(!screen(of: model).text.contains("Bug"))
        model.perform("run 7ms")
        model.perform("look n2")
        expectOnScreen("writing entry 2 (1 message waits)", in: model)
    }

    @Test("the Ready loop of a frozen node counts the messages that wait for it")
    func frozenQueue() throws {
        let model: Model = try StoreScene.model(
            "freeze n2\nbeat n1\nrun 10ms\nbeat n1\nrun 10ms\nlook n2", showing: .loop,
            cluster: "nodes=3")
        let lines: String = model.state.pane(of: .loop).spoken().joined()
        #expect(lines.contains("2 messages waiting") && !lines.contains("empty"))
    }
}

import Debugger
import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import Controls
@testable import Narrators
@testable import Panes
@testable import SideViews
@testable import UIState
@testable import Visualizer

@Suite("A stop's event is the subject of the whole screen")
struct StopSubjectTests {
    private static let led = "cluster nodes=3 seed=7 ordered=on\nrun 1s\n"

    @Test("a stage without a row in the story has one while it is the subject")
    func innerStage() throws {
        var user = try Stepper(Self.led + "propose n2 put x 1")
        user.stops(limit: 2) { _ in }
        #expect(user.headline == "n2 has sent x=1 for replication")
        #expect(user.markedRow.contains("n2 sends AppendEntries"))
        user.stops(limit: 1) { _ in }
        #expect(!screen(of: user.model).text.contains("n2 sends AppendEntries"))
    }

    @Test("a stored view of Why keeps its event, and a new one stores the subject")
    func storedView() throws {
        var user = try Stepper(Self.led + "propose n2 put x 1")
        user.stops(limit: 2) { _ in }
        var old = user.model
        var new = user.model
        press("w", on: &user.model)
        var view = try #require(ShownView(of: user.model))
        new.show(view)
        #expect(new.state.explainedRow.map(new.state.headline(of:)) == "n2 sends AppendEntries")
        view.number = nil
        old.show(view)
        #expect(
            old.state.explainedRow.map(old.state.headline(of:)) == "a client asks n2 to set x to 1")
    }

    @Test("two pending writes have the same stops, and no step repeats another")
    func twoWrites() throws {
        var user = try Stepper(
            Self.led + "link n2 -> n1 latency=30ms\ncrash n3\npropose n2 put x 1")
        var headlines = user.stops(limit: 2, reading: \.headline)
        user.model.perform("run 9ms")
        user.model.perform("propose n2 put y 1")
        headlines += user.stops(reading: \.headline)
        let first = headlines.filter { $0.contains("x=1") }
        #expect(first.count == 6)
        #expect(
            headlines.filter { $0.contains("y=1") }
                == first.map { $0.replacing("x=1", with: "y=1") })
        #expect(Set(headlines).count == headlines.count)
    }

    @Test("a forwarded write is followed to the leader")
    func forwarded() throws {
        var user = try Stepper(Self.led + "propose n1 put x 1")
        #expect(
            user.stops(limit: 3, reading: \.headline) == [
                "n2 appends x=1 to its log as entry 2", "n2 has written x=1 to its disk",
                "n2 has sent x=1 for replication",
            ])
    }

    @Test(
        "History says what a read returned",
        arguments: ["propose n2 get x", "read n2 x", "read n1 x"])
    func read(command: String) throws {
        let user = try Stepper(Self.led + "propose n2 put x ada\nrun 50ms\n\(command)\nrun 50ms")
        #expect(user.markedRow.contains("answers get x with \"value ada\""))
    }

    @Test(
        "a step back goes one stop, however the user arrived",
        arguments: [":stop when leader\nc", ":run until leader\n"])
    func back(keys: String) throws {
        var user = try Stepper("cluster nodes=5 seed=7 ordered=on")
        press(keys + "S", on: &user.model)
        #expect(user.headline == "n2 counts n1's vote in term 1")
    }

    @Test("a small Why pane keeps a difference from Figure 2, and says that there is more")
    func bestLine() throws {
        var user = try Stepper(
            "cluster nodes=3 seed=7 rules=etcd ordered=on\nrun 1s\nisolate n3\n"
                + "propose leader put x 1\nrun 100ms\ncrash leader\nheal\ncampaign n3")
        user.model.handle(.resize(Size(width: 80, height: 16)))
        press("sw", on: &user.model)
        let small = screen(of: user.model).text
        #expect(small.contains("Figure 2"))
        #expect(small.contains("z shows more"))
        press("z", on: &user.model)
        user.model.handle(.resize(Size(width: 80, height: 24)))
        let zoomed = screen(of: user.model).text
        #expect(!zoomed.contains("shows more"))
        #expect(zoomed.contains(/step \d+ \(1\.\d+s\)/))
    }

    @Test("the compaction chart names the leader that has committed the command")
    func laterCommitter() throws {
        let writes = String(repeating: "propose n1 put a 1\n", count: 4)
        let user = try Stepper(
            "cluster nodes=3 seed=1 ordered=on gc-limit=4\ncampaign n1\nrun 30ms\n\(writes)"
                + "run until n2.last == 6\ncrash n1\nrun 600ms")
        let world = user.model.world
        let chart = CompactionChart(
            compaction: try #require(world.latestCompaction), world: world, l10n: Localizer()
        ).chart
        #expect(chart.stages.prefix(2).map(\.node) == [NodeID(1), world.leader])
    }

    @Test("a snapshot that the follower has kept is not counted as received from a new leader")
    func keptSnapshot() throws {
        let writes = "abcdefghij".map { "propose leader put \($0) @1KiB\n" }.joined()
        var user = try Stepper(
            "cluster nodes=5 seed=11 ordered=on gc-limit=10 chunk=1KiB bandwidth=200KiB\nrun 1s\n"
                + "crash n2 keep=0\n\(writes)run 500ms\nrestart n2\nrun 102.811ms\ncampaign n3")
        let headlines = user.stops(reading: \.headline)
        #expect(headlines.contains { $0.contains("n3") && $0.contains("snapshot") })
        #expect(!headlines.contains { $0.contains(/\b(\d+) of \1 chunks/) })
    }
}

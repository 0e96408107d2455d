import Localization
import RaftSim
import TerminalUI
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

/// A screen snapshot: the script that produces it, its size and its glyphs.
struct ScreenFixture: CustomStringConvertible, Sendable {
    let name: String
    let size: Size
    var glyphs = Glyphs.unicode
    var nodes = 5
    var keys = ""
    /// Whether `session` is a complete script to present. In the keys, `~` is page down and `→`
    /// focuses the pane beside the nodes.
    var isPresented = false
    let session: String

    var description: String { name }

    /// Everything at once: a crashed leader's conflicting entries, an isolated node, a compacted
    /// log and a snapshot in flight.
    static let repair = """
        run until leader
        propose leader put x 1
        run 100ms
        isolate n5
        propose leader put y 2
        propose leader put 城市 "São Paulo"
        run 100ms
        snapshot n3
        compact n3 3
        partition n3 n1 | n2 n4 | n5
        propose n3 put lost 1
        run 30ms
        crash n3
        partition n1 n2 n4
        run until leader
        propose leader put z 9
        run 15ms
        """

    /// A lagging node gets a snapshot in small chunks while two clients write.
    static let transfer = """
        set gc-limit=8 gc-tick=20ms chunk=16B bandwidth=16KiB
        run until leader
        isolate n5
        workload clients=2 keys=5 puts=100% rate=100/s
        run 300ms
        workload off
        run 200ms
        snapshot leader
        heal
        run until n5.snapshot > 0 or transfers > 0
        run 17ms
        client c1 put last 1
        run 9ms
        """

    /// An isolated leader has appended three entries that no other node has, and will lose them.
    static let overwritten = """
        campaign n1
        run until leader == n1
        run 50ms
        isolate n1
        propose n1 put lost 1
        propose n1 put lost 2
        propose n1 put lost 3
        run 30ms
        campaign n2
        run until leader == n2
        run 20ms
        heal
        """

    /// Two branches of a three-node cluster that differ only in PreVote.
    static let futures = "cluster nodes=3 seed=1\n" + ComparisonViewTests.futures

    static let all: [ScreenFixture] = [
        ScreenFixture(
            name: "snapshots-80x24", size: Size(width: 80, height: 24), keys: "rrr→",
            session: transfer),
        ScreenFixture(
            name: "snapshots-120x40", size: Size(width: 120, height: 40), keys: "rrr",
            session: transfer),
        ScreenFixture(
            name: "snapshots-ascii-zoomed", size: Size(width: 80, height: 24), glyphs: .ascii,
            keys: "rrr→z", session: transfer),
        ScreenFixture(
            name: "chunks-120x40", size: Size(width: 120, height: 40), session: transfer),
        ScreenFixture(
            name: "loop-120x40-zoomed", size: Size(width: 120, height: 40), keys: "rrrr→z",
            session: transfer),
        ScreenFixture(
            name: "disk-80x24", size: Size(width: 80, height: 24), keys: "rrrrr5→",
            session: transfer),
        ScreenFixture(
            name: "disk-120x40-zoomed", size: Size(width: 120, height: 40), keys: "rrrrr3→z",
            session: transfer),
        ScreenFixture(
            name: "request-80x24", size: Size(width: 80, height: 24), keys: "rrrrrr→",
            session: transfer),
        ScreenFixture(
            name: "request-120x40-zoomed", size: Size(width: 120, height: 40),
            keys: "rrrrrr→z", session: transfer),
        ScreenFixture(
            name: "clients-120x40", size: Size(width: 120, height: 40), keys: "rrrrrrr",
            session: transfer),

        ScreenFixture(name: "start-80x24", size: Size(width: 80, height: 24), session: ""),
        ScreenFixture(
            name: "leader-80x24", size: Size(width: 80, height: 24),
            session: "run until leader\nrun 1ms"),
        ScreenFixture(name: "repair-80x24", size: Size(width: 80, height: 24), session: repair),
        ScreenFixture(name: "repair-120x40", size: Size(width: 120, height: 40), session: repair),
        ScreenFixture(
            name: "repair-120x40-messages", size: Size(width: 120, height: 40), keys: "d2",
            session: repair),
        ScreenFixture(
            name: "repair-80x24-ascii", size: Size(width: 80, height: 24), glyphs: .ascii,
            session: repair),
        ScreenFixture(
            name: "nine-80x24", size: Size(width: 80, height: 24), nodes: 9,
            session: "run until leader\nrun 20ms"),
        ScreenFixture(
            name: "nine-120x40", size: Size(width: 120, height: 40), nodes: 9,
            session: "run until leader\nrun 20ms"),
        ScreenFixture(
            name: "help-80x24", size: Size(width: 80, height: 24), keys: "?", session: ""),
        ScreenFixture(
            name: "overwritten-120x40", size: Size(width: 120, height: 40), keys: "sss",
            session: overwritten),
        ScreenFixture(
            name: "branches-120x40", size: Size(width: 120, height: 40),
            keys: ":20\n2x:run 300ms\n:12\n1x:run 99ms\nGB",
            session: "run until leader\nrun 100ms"),
        ScreenFixture(
            name: "branches-80x24-ascii", size: Size(width: 80, height: 24), glyphs: .ascii,
            keys: ":20\n2x:run 300ms\n:12\n1x:run 99ms\nGB",
            session: "run until leader\nrun 100ms"),
        ScreenFixture(
            name: "comparison-80x24", size: Size(width: 80, height: 24),
            keys: ":20\n2x:run 300ms\nBk=", session: "run until leader\nrun 100ms"),
        ScreenFixture(
            name: "comparison-prevote-80x24", size: Size(width: 80, height: 24),
            keys: ":compare off\nSSS", session: futures),
        ScreenFixture(
            name: "comparison-prevote-120x40", size: Size(width: 120, height: 40),
            keys: ":compare off\nSSS", session: futures),
        ScreenFixture(
            name: "why-80x24", size: Size(width: 80, height: 24), keys: ":why vote n4\n",
            session: repair),
        ScreenFixture(
            name: "why-120x40", size: Size(width: 120, height: 40), keys: ":why commit 3\nww",
            session: repair),
        ScreenFixture(
            name: "why-not-80x24-ascii", size: Size(width: 80, height: 24), glyphs: .ascii,
            keys: "W", session: repair),
        ScreenFixture(
            name: "entry-80x24", size: Size(width: 80, height: 24), keys: ":entry 4\n",
            session: repair),
        ScreenFixture(
            name: "marks-120x40", size: Size(width: 120, height: 40),
            keys: ":14\nmfirst vote\n:22\nmelected\n:goto m9 arrived\n",
            session: "run until leader\nrun 100ms"),
        ScreenFixture(
            name: "present-80x24", size: Size(width: 80, height: 24), keys: "~~~",
            isPresented: true, session: sampleLesson),
        ScreenFixture(
            name: "present-question-80x24", size: Size(width: 80, height: 24), keys: "~~~~~",
            isPresented: true, session: sampleLesson),
        ScreenFixture(
            name: "present-120x40", size: Size(width: 120, height: 40), keys: "~~~~~~~v",
            isPresented: true, session: sampleLesson),
        ScreenFixture(
            name: "present-beside-80x24-ascii", size: Size(width: 80, height: 24),
            glyphs: .ascii, keys: "~~~1xs", isPresented: true, session: sampleLesson),
        ScreenFixture(
            name: "exercise-80x24", size: Size(width: 80, height: 24), keys: "1x",
            session: "run until leader\nsay \"Your turn.\"\ngoal no leader within 2s\nforbid freeze"
        ),
        ScreenFixture(name: "too-small", size: Size(width: 40, height: 10), session: ""),
    ]

    func drawn(in language: MessageCatalog = .english) throws -> ScreenBuffer {
        var model: Model
        if isPresented {
            model = try modelPresenting(session, size: size)
            model.state.setCatalog(language)
        } else {
            model = Model(setup: ClusterSetup(nodeCount: nodes), size: size)
            model.state.setCatalog(language)
            model.setUp(session)
            model.handle(.character(" "))
        }
        model.glyphs = glyphs
        for key in keys {
            switch key {
            case "\t": model.handle(.tab)
            case "→":
                for _ in PaneName.allCases where model.selection.focus != .messages {
                    model.handle(.tab)
                }
            case "\n": model.handle(.enter)
            case "~": model.handle(.pageDown)
            default: model.handle(.character(key))
            }
        }
        var buffer = ScreenBuffer(size: size, glyphs: glyphs)
        RootView(model).render(in: buffer.bounds, on: &buffer)
        return buffer
    }

    var path: String { "Tests/VisualizerTests/Snapshots/Screens/\(name).txt" }
}

import Narrators
import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

extension ScreenFixture {
    /// Every link state: a partition, a one-way cut, faults on single links, a crash, and messages
    /// lost for different reasons.
    static let links = """
        run until leader
        propose leader put x 1
        run 40ms
        set loss=5% duplicate=10%
        link n1 n2 loss=30%
        link n4 -> n3 latency=20ms..40ms bandwidth=16KiB
        partition n1 n2 n3 n4 | n5
        cut n2 -> n4
        propose leader put y 2
        run 3ms
        crash n1
        propose leader put z 3
        run 5ms
        """

    private static let wall = Size(width: 120, height: 40)
    private static let small = Size(width: 80, height: 24)

    static let network: [ScreenFixture] = [
        ScreenFixture(name: "messages-80x24", size: small, keys: "→", session: links),
        ScreenFixture(name: "messages-120x40", size: wall, session: links),
        ScreenFixture(
            name: "messages-120x40-zoomed", size: wall, keys: "→jjz", session: links),
        ScreenFixture(
            name: "messages-80x24-zoomed-ascii", size: small, glyphs: .ascii, keys: "→jz",
            session: links),
        ScreenFixture(name: "messages-nine-120x40", size: wall, nodes: 9, session: links),
        ScreenFixture(name: "network-80x24", size: small, keys: "r→", session: links),
        ScreenFixture(name: "network-120x40", size: wall, keys: "r", session: links),
        ScreenFixture(
            name: "network-120x40-zoomed", size: wall, keys: "r→z", session: links),
        ScreenFixture(
            name: "network-80x24-zoomed-ascii", size: small, glyphs: .ascii, keys: "r→z",
            session: links),
        ScreenFixture(
            name: "network-nine-80x24", size: small, nodes: 9, keys: "r→", session: links),
        ScreenFixture(
            name: "network-nine-120x40", size: wall, nodes: 9, keys: "r3", session: links),
        ScreenFixture(
            name: "inspector-80x24", size: small, keys: "→jj\n", session: links),
        ScreenFixture(
            name: "inspector-120x40", size: wall, keys: ":inspect m32\n", session: links),
        ScreenFixture(
            name: "inspector-80x24-ascii", size: small, glyphs: .ascii,
            keys: ":inspect m40\n", session: links),
        ScreenFixture(
            name: "snapshots-120x40-zoomed", size: wall, keys: "rr→z", session: transfer),
    ]
}

@Suite("Network screens")
struct NetworkScreenTests {
    @Test("a screen matches its snapshot (UPDATE=1 rewrites it)", arguments: ScreenFixture.network)
    func matchesSnapshot(_ screen: ScreenFixture) throws {
        try expectSnapshot(screen.drawn().snapshotText, at: screen.path)
    }

    @Test("in the Network view, the menu cuts and restores one direction")
    func linksByKey() {
        let cut: Network = modelAfter(keys: "rra\n").world.network
        #expect(cut[NodeID(1), NodeID(2)].isCut && !cut[NodeID(2), NodeID(1)].isCut)
        #expect(!modelAfter(keys: "rra\na\n").world.network[NodeID(1), NodeID(2)].isCut)
        #expect(
            Set(modelAfter(keys: "rr").state.menu.map(\.key)).count
                == modelAfter(keys: "rr").state.menu.count)
    }
}

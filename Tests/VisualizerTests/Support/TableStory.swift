import RaftSim
import TerminalUI
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

/// A seeded story in which a user writes, crashes, freezes, partitions, campaigns and changes the
/// membership at random, and lets a little time pass between those actions.
struct TableStory {
    private var random: Random
    private let nodes: Int
    private(set) var model: Model
    /// The lines so far, to reproduce a failure with.
    private(set) var script: [String]
    private var turn = 0

    private static let slowSnapshots = "bandwidth=200KiB chunk=1KiB"

    init(
        seed: Int, nodes: Int, options: String = "", compactionLimit: Int = 10, size: Size,
        language: ScreenLanguage = .english
    ) {
        random = Random(seed: UInt64(seed))
        self.nodes = nodes
        script = [
            "cluster nodes=\(nodes) seed=\(seed) gc-limit=\(compactionLimit) "
                + "\(Self.slowSnapshots) \(options)",
            "run 400ms",
        ]
        model = modelAfter(script.joined(separator: "\n"), size: size, layout: .rows)
        model.preferences.hasTints = true
        model.state.setCatalog(language.catalog)
    }

    /// Every third turn is an action.
    mutating func advance() {
        defer { turn += 1 }
        let longest: Int = turn % 3 == 2 && random.next(below: 2) == 0 ? 250 : 12
        for line in turn % 3 == 0 ? action() : ["run \(random.next(in: 1...longest))ms"] {
            script.append(line)
            model.perform(line)
        }
        model.state.clearNotice()
    }

    private mutating func action() -> [String] {
        let one = "n\(random.next(in: 1...nodes))"
        let other = "n\(random.next(in: 1...nodes))"
        let down: [String] = model.world.nodes.filter { !$0.isUp }.map { "restart \($0.id)" }
        let frozen: [String] = model.world.nodes.filter(\.isFrozen).map { "thaw \($0.id)" }
        let number: Int = random.next(in: 1...nodes)
        let burst: [String] = "abcdefghij".map { "propose leader put \($0) @1KiB" }
        let write: [String] = ["propose leader put x \(random.next(below: 10))"]
        let actions: [[String]] = [
            write, write, burst, burst, ["propose \(one) put y 1"], ["crash \(one)"],
            ["crash leader"], down, down, down, ["isolate leader"], ["partition \(one) \(other)"],
            ["cut \(one) -> \(other)"], ["heal"], ["heal"], ["heal"], ["campaign \(one)"],
            ["campaign \(one)", "campaign \(other)", "campaign n1"], ["read leader x"],
            ["freeze \(one)"], ["freeze leader"], frozen, frozen, ["transfer leader \(one)"],
            ["partition \(one) | \(other)"], ["timers align"], ["change leader r\(number)"],
            ["change leader l\(number)"], ["change leader v\(number)"],
            ["change leader r\(number) transition=explicit"],
        ]
        return actions[random.next(below: actions.count)]
    }
}

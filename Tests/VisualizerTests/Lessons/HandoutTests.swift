import Localization
import Narrators
import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("Try it yourself")
struct HandoutTests {
    /// Presses what the table's text says, as a reader would.
    private func follow(_ handout: Handout) -> Model {
        var model = Model(size: Size(width: 80, height: 24))
        model.preferences.newClusterOptions = .ofTerminalSession
        model.playback.isPlaying = false
        press(handout.start + "\n", on: &model)
        for cell in handout.rows.flatMap({ [$0.way, $0.keys] }) {
            let count: Int = cell.firstMatch(of: /` (\d+) times/).flatMap { Int($0.1) } ?? 1
            let inputs: [String] = cell.matches(of: /`([^`]+)`/).map { match in
                let input = String(match.1)
                let isLine: Bool = input.count > 1 && input.hasPrefix(":")
                return ["enter": "\n", "esc": "⎋"][input] ?? (isLine ? input + "\n" : input)
            }
            for _ in 0..<count { press(inputs.joined(), on: &model) }
        }
        return model
    }

    @Test("it names the keys, and types what no key does")
    func rows() throws {
        let author: Model = modelAfter(
            keys: "sss:run 12345us\np\n3i⎋:set loss=1%\n", start: ":cluster nodes=3 seed=7\n")
        let handout = try Handout(of: author.history, pausingAt: [], .english)
        #expect(handout.start.hasPrefix(":cluster nodes=3 seed=7 rules=default"))
        #expect(handout.rows.map(\.keys) == ["`p` `enter`", "`3` `i` `esc`", "`:set loss=1%`"])
        #expect(
            handout.rows[0].way.hasPrefix("`:t ") && handout.rows[1].headline == "n3 is isolated")
    }

    @Test("its text leads a reader to the digest of a random session", arguments: UInt64(1)...12)
    func randomSessions(seed: UInt64) throws {
        var random = Random(seed: seed)
        let rules: RuleSet = RuleSet.allCases[Int(seed) % RuleSet.allCases.count]
        var author: Model = modelAfter(
            keys: ":run 400ms\n", start: ":cluster nodes=5 seed=\(seed) rules=\(rules.rawValue)\n")
        let inputs: [String] = [
            "s", "sss", "dsssdd", ":run 7654us\n", ":run 300ms\n", "1p\n⎋", "2P⎋", "3x⎋", "X",
            "4e⎋",
            "5i⎋", "|12\n", "H", ":set latency=1ms..20ms\n", ":workload clients=1 rate=5/s\n",
        ]
        var pauses: [ExactPlace] = []
        for _ in 0..<14 {
            press(inputs[random.next(below: inputs.count)], on: &author)
            pauses.append(author.history.exactPlace)
        }
        let handout = try Handout(of: author.history, pausingAt: pauses, .english)
        #expect(follow(handout).world.digest == author.world.digest, "\(handout.rows)")
    }
}

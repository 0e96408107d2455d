import Localization
import RaftSim
import TerminalUI

/// The data that lets a page's reader take control: the engine, the messages that it needs, and the
/// inputs that take it to each stop.
///
/// The author's script, with its comments and abandoned branches, is not included.
package struct LivePage {
    private let engine: PageEngineFile
    /// The engine's file beside the page; nil if the page contains the engine.
    private let engineAddress: String?
    /// Whether the page guides the reader through the first minute instead of an author's story.
    let isPlayground: Bool
    private var stops: [(place: Place, steps: Int)] = []
    private var digests: [(stop: Int, digest: WorldDigest)] = []

    package init(engine: PageEngineFile, isPlayground: Bool, engineAddress: String? = nil) {
        self.engineAddress = engineAddress
        self.engine = engine
        self.isPlayground = isPlayground
    }

    var sharesEngine: Bool { engineAddress != nil }

    /// - Parameter isChecked: whether the engine must show that it reaches the same world.
    mutating func addStop(at place: Place, _ world: Simulation, isChecked: Bool) {
        if isChecked { digests.append((stops.count, world.digest)) }
        stops.append((place, world.steps))
    }

    func write(_ script: ExportSource, to json: inout JSONText) {
        let (history, catalog) = (script.history, script.catalog)
        var plan = ClusterPlan(history.world.setup)
        plan.options.engine = history.world.setup.engine
        json.field("cluster", "\(Command.cluster(plan))")
        json.field("isPlayground", isPlayground)
        json.object("clusters") { json in
            for rules in RuleSet.allCases where isPlayground {
                var other = plan
                other.options = plan.options.under(rules)
                json.field(rules.rawValue, "\(Command.cluster(other))")
            }
        }
        json.array("places", of: stops) { json, stop in
            json.value(raw: "[\(stop.place.branch),\(stop.place.moves),\(stop.steps)]")
        }
        json.object("digests") { json in
            for (stop, digest) in digests { json.field("\(stop)", "\(digest)") }
        }
        json.object("lines") { json in
            for branch in history.branches {
                let moves = stops.filter { $0.place.branch == branch.id }.map(\.place.moves)
                guard let end = moves.max() else { continue }
                let lines = LivePage.lines(on: branch, of: script).filter { $0.moves <= end }
                json.array("\(branch.id)", of: lines) { $1.write(to: &$0) }
            }
        }
        json.object("tasks") { json in
            for case .item(let item) in script.legs {
                guard let goal = ExportedGoal(item, of: script), let task = goal.task else {
                    continue
                }
                json.field(TextMetrics.escaped("\(goal.condition)"), TextMetrics.escaped(task))
            }
        }
        if let engineAddress {
            json.field("file", engineAddress)
        } else {
            engine.write(catalog, to: &json)
        }
    }

    /// A line of script, with the point at which it runs.
    private struct Line {
        /// The line is in the past of every stop with at least this many moves.
        let moves: Int
        let step: Int
        let time: VirtualTime
        let text: String

        func write(to json: inout JSONText) {
            json.array { json in
                for number in [moves, step, time.microseconds] { json.value(number) }
                json.value(text)
            }
        }
    }

    /// The inputs of a branch, and the goals and rules of an exercise on it.
    private static func lines(on branch: Branch, of script: ExportSource) -> [Line] {
        var options = script.history.world.setup.options
        var lines: [Line] = []
        for (number, entry) in branch.journal.enumerated() {
            // A `set` that changes nothing is still a move, and its line has to name an option.
            let isIdle = entry.input == .setOptions(options)
            let text = isIdle ? "\(entry.input)" : entry.input.line(changing: options)
            if case .setOptions(let new) = entry.input { options = new }
            lines.append(
                Line(moves: entry.step + number + 1, step: entry.step, time: entry.time, text: text)
            )
        }
        for case .item(let item) in script.legs where script.history.isPast(item.place, of: branch)
        {
            switch item.narration {
            case .goal, .forbid:
                lines.append(
                    Line(
                        moves: item.place.moves, step: item.step,
                        time: script.history.world(at: item.place)?.now ?? .start,
                        text: "\(Command.narration(item.narration))"))
            default: break
            }
        }
        return lines.sorted { $0.moves < $1.moves }
    }
}

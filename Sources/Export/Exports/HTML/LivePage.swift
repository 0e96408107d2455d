import RaftSim
import Visualizer

/// What lets an article's reader take over: the engine, and how it gets to each caption's moment.
///
/// The author's script, with its comments and abandoned branches, is not included.
package struct LivePage {
    private struct Stop {
        let number: Int
        let place: Place
        let time: VirtualTime
        let page: Int
        /// The engine must show that it reaches the same world.
        let digest: WorldDigest
    }

    /// A line of script. It is in the past of every stop with at least this many moves.
    private typealias Line = (moves: Int, text: String)

    let engine: PageEngineFile
    private let lesson: String?
    private var stops: [Stop] = []

    /// - Parameter lesson: the built-in lesson that the article shows unchanged. The engine has it
    ///   too, and so can go on with its captions.
    package init(engine: PageEngineFile, lesson: String?) {
        self.engine = engine
        self.lesson = lesson
    }

    /// - Parameter page: how many of the script's pages have been shown by then.
    mutating func addStop(_ number: Int, at place: Place, page: Int, _ world: Simulation) {
        stops.append(
            Stop(number: number, place: place, time: world.now, page: page, digest: world.digest))
    }

    /// Writes what `entry.js` calls a story.
    func write(_ script: ExportSource, to json: inout JSONText) {
        let lesson: String? = script.hasEventCaptions ? nil : lesson
        let start: String = Self.start(of: script)
        // Saved sessions are found by this digest, so captions must not affect it.
        var run = Digest()
        run.add(Array(start.utf8))
        json.field("start", start)
        json.object("lines") { json in
            for branch in script.history.branches {
                let moves = stops.filter { $0.place.branch == branch.id }.map(\.place.moves)
                guard let end = moves.max() else { continue }
                let inputs: [Line] = Self.inputs(on: branch, of: script)
                for input in inputs { run.add(Array(input.text.utf8)) }
                let lines: [Line] = (inputs + Self.rules(on: branch, of: script))
                    .filter { $0.moves <= end }.sorted { $0.moves < $1.moves }
                json.array("\(branch.id)", of: lines) { json, line in
                    json.array { json in
                        json.value(line.moves)
                        json.value(line.text)
                    }
                }
            }
        }
        json.field("run", String(run.bits, radix: 16))
        if let lesson { json.field("lesson", lesson) }
        json.object("stops") { json in
            for stop in stops {
                // A script from `lines` has neither pages nor branches.
                let page: String = lesson == nil ? "" : "\(stop.page)"
                let branch = lesson == nil ? nil : script.history.branch(stop.place.branch)?.name
                json.object("\(stop.number)") { json in
                    json.field("branch", Int(stop.place.branch))
                    json.field("moves", stop.place.moves)
                    json.field(
                        "moment",
                        "\(stop.place.moves),\(stop.time.microseconds),\(page),,\(branch ?? "")")
                    json.field("digest", "\(stop.digest)")
                }
            }
        }
        engine.write(to: &json)
    }

    private static func start(of script: ExportSource) -> String {
        let setup: ClusterSetup = script.history.world.setup
        var plan = ClusterPlan(setup)
        plan.options.engine = setup.engine
        return "\(Command.header)\n\(Command.cluster(plan))"
    }

    private static func inputs(on branch: Branch, of script: ExportSource) -> [Line] {
        var history: History = script.history
        var options = history.world.setup.options
        return branch.journal.enumerated().map { number, entry in
            let movesBefore: Int = entry.step + number
            history.go(to: ExactPlace(Place(branch: branch.id, moves: movesBefore)))
            let moment = Moment.step(entry.step, later: entry.time - history.world.lastStepAt)
            // A `set` that changes nothing is still a move, and its line has to name an option.
            let isIdle = entry.input == .setOptions(options)
            let text = isIdle ? "\(entry.input)" : entry.input.line(changing: options)
            if case .setOptions(let new) = entry.input { options = new }
            return (movesBefore + 1, "\(moment) \(text)")
        }
    }

    /// An exercise's tasks, goals and restrictions, and the violations that the author went past.
    private static func rules(on branch: Branch, of script: ExportSource) -> [Line] {
        let items: [Narrated] = script.legs.compactMap(\.item)
        return items.filter { script.history.isPast($0.place, of: branch) }.flatMap { item in
            var narration: [Narration] = []
            switch item.narration {
            case .goal:
                if let task = item.task(among: items) { narration = [.mark("task"), .say(task)] }
                narration.append(item.narration)
            case .forbid, .expect(.violation): narration = [item.narration]
            default: break
            }
            return narration.map { narration -> Line in
                var line = SessionLine(repeating: item, on: branch)
                line.command = .narration(narration)
                return (item.place.moves, line.written)
            }
        }
    }
}

import Narrators
import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

/// Sends keys to the real app through an in-memory terminal.
@Suite("Actions and their keys")
struct ActionTests {
    /// Runs the app on `keys`. The clock advances by `pace` microseconds each time it is read.
    private func run(
        _ model: Model, _ keys: [Key?], size: Size = Size(width: 120, height: 40),
        pace: Int = 0, write: @escaping (RecordingChunk) -> Void = { _ in }
    ) -> App<InMemoryTerminal> {
        var time: Microseconds = 0
        var app = App(
            model: model, terminal: InMemoryTerminal(size: size, keys: keys),
            clock: {
                time += Microseconds(pace)
                return time
            },
            write: {
                write($0)
                return nil
            })
        app.run()
        return app
    }

    /// The model after `keys`, before the app handles the end of its input.
    private func model(after keys: [Key], on start: Model) -> Model {
        var model = start
        model.handle(.resize(Size(width: 120, height: 40)))
        for key in keys { model.handle(key) }
        return model
    }

    /// A key's command never passes the parser, but its recording will.
    @Test("the commands of keys and of the menu read back as they were", arguments: Action.allCases)
    func readsBack(action: Action) throws {
        let fixture = ActionFixture.of(action)
        let model = model(after: fixture.before, on: try fixture.model())
        var commands = [action.intent(in: model.state).command].compactMap { $0 }
        for item in ActionMenuViewModel(state: model.state).items where item.disabledReason == nil {
            if case .command(let command) = item.effect { commands.append(command) }
            if case .commands(let several) = item.effect { commands += several }
        }
        // A partition without sides is only where its prompt starts.
        for command in commands where command != .partition([]) {
            #expect(try SessionParser().parseLine(command.description)?.command == command)
        }
    }

    @Test(
        "every key of every action has the expected effect", .slow,
        arguments: Action.allCases)
    func possible(action: Action) throws {
        let scene = ActionFixture.of(action)
        let start = try scene.model()
        for (name, key) in action.row.presses {
            // The digits of a partition and the text typed at a prompt are ordinary keys.
            let typed = scene.typed.map { ActionFixture.keys($0 + "\n") } ?? []
            let before = model(after: scene.before, on: start)
            #expect(action.disabledReason(in: before.state) == nil)
            let after = model(after: scene.before + key + typed, on: start)
            #expect(scene.holds(before, after), "\(action) by \(name)")
            let isError = after.input.notice?.isError == true
            #expect(!isError, "\(action) by \(name): \(after.input.notice?.text ?? "")")
            // Repeat through the app, which draws a frame for each key.
            let pressed = scene.before + key + typed
            let app = run(start, pressed.map { $0 })
            let digest = app.model.world.digest
            #expect(digest == after.world.digest, "\(action) by \(name)")
            #expect(app.terminal.suspensions == (action == .suspend ? 1 : 0))
            let frames = action == .quit ? scene.before.count + 1 : pressed.count + 1
            #expect(app.terminal.frames >= frames)
        }
    }

    @Test(
        "a disabled key changes nothing and shows the reason", .slow,
        arguments: Action.allCases)
    func disabled(action: Action) throws {
        guard let scene = ActionFixture.of(action).disabled else { return }
        let start = ActionFixture.model(scene.session, nodes: scene.nodes)
        for (name, key) in action.row.presses {
            let before = model(after: scene.before, on: start)
            let after = model(after: scene.before + key, on: start)
            #expect(after.input.notice?.isError == true, "\(action) by \(name)")
            #expect(after.input.notice?.text.contains(scene.reason) == true, "\(action)")
            #expect(after.history.place == before.history.place)
            #expect(after.world.digest == before.world.digest)
            let app = run(start, (scene.before + key).map { $0 })
            let bottom = app.terminal.screen?.text.split(separator: "\n").last ?? ""
            #expect(bottom.contains(scene.reason), "\(action) by \(name): \(bottom)")
        }
    }

    // MARK: Random keys

    private static let lines = [
        "crash n1", "restart n1", "run 50ms", "run until leader", "propose leader put k v",
        "goto 3", "t 100ms", "back 2 event", "mark \"m\"", "stop when leader", "isolate n2", "heal",
        "branches", "marks", "help signs", "help run", "nonsense", "crash n99", "step 10 tick",
        "set loss=5%", "workload clients=2 keys=5 puts=50% rate=100/s", "snapshot leader", "1234",
        "branch other at 0", "switch main", "say \"hello\"", "goal leader == n1", "present",
    ]

    /// A random mix of action keys, prompt commands, resizes, mouse events and timeouts.
    static func keys(seed: UInt64, count: Int) -> [Key?] {
        var random = Random(seed: seed)
        let table = Action.table.filter { $0.action != .quit }.flatMap(\.presses).map(\.keys)
        var keys: [Key?] = []
        var size = Size(width: 120, height: 40)
        while keys.count < count {
            switch random.next(below: 30) {
            case 0:
                size = Size(
                    width: 10 + random.next(below: 211), height: 3 + random.next(below: 68))
                keys.append(.resize(size))
            case 1:
                let kinds: [MouseEvent.Kind] = [.click, .rightClick, .wheelUp, .wheelDown]
                let point = Point(
                    x: random.next(below: size.width + 2), y: random.next(below: size.height + 2))
                keys.append(.mouse(MouseEvent(kinds[random.next(below: 3)], at: point)))
            case 2: keys += ActionFixture.keys(":\(lines[random.next(below: lines.count)])\n")
            case 3:
                keys += [.enter, .backspace, .delete, .insert, .function(9)].shuffledBy(&random)
            case 4...8: keys.append(nil)
            case 9: keys.append(.escape)
            default: keys += table[random.next(below: table.count)].map { $0 }
            }
        }
        return keys
    }

    @Test(
        "random keys never trap, every frame fits, and the recording replays",
        arguments: sample(1, of: 1...2))
    func atRandom(seed: Int) throws {
        var runner = SessionRunner(
            history: History(
                setup: ClusterSetup(nodeCount: [1, 3, 5, 7, 9][seed % 5], seed: UInt64(seed))))
        runner.beginRecord()
        var start = Model(runner: runner, otherwise: ClusterSetup())
        start.playback.isPlaying = true
        let count = tiered(fast: 90, extended: 1_500)
        var text: [String] = []
        let watch = FrameCheckingTerminal(
            Size(width: 120, height: 40), ActionTests.keys(seed: UInt64(seed), count: count))
        var time: Microseconds = 0
        var app = App(
            model: start, terminal: watch,
            clock: {
                time += 40_000
                return time
            },
            write: {
                text += $0.lines
                return nil
            })
        app.run()
        #expect(app.terminal.frames > count * 2 / 3)
        #expect(app.terminal.faults == [])
        #expect(app.model.world.violation == nil)
        let session = try Session(script: text.joined(separator: "\n"))
        var again = SessionRunner(keepsEvents: false, stepLimit: nil)
        for line in session.lines {
            let outcome = again.run(line)
            #expect(outcome.failure == nil, "\(line)")
        }
        let place = app.model.history.place
        let name = app.model.history.branch.name
        let branch = try #require(again.history?.branch(named: name))
        let world = again.history?.world(at: Place(branch: branch.id, moves: place.moves))
        #expect(world?.digest == app.model.history.world(at: place)?.digest)
    }
}

/// A terminal that checks every frame.
struct FrameCheckingTerminal: Terminal {
    private var inner: InMemoryTerminal
    private(set) var faults: [String] = []

    init(_ size: Size, _ keys: [Key?]) { inner = InMemoryTerminal(size: size, keys: keys) }

    var size: Size { inner.size }
    var glyphs: Glyphs { inner.glyphs }
    var frames: Int { inner.frames }

    mutating func draw(_ buffer: ScreenBuffer, cursor: Point?) {
        inner.draw(buffer, cursor: cursor)
        if buffer.size != size { faults.append("frame \(frames): \(buffer.size), not \(size)") }
        let rows = buffer.text.split(separator: "\n", omittingEmptySubsequences: false)
        if rows.count > size.height + 1 { faults.append("frame \(frames): \(rows.count) rows") }
        let isFilled = rows.contains { $0.contains { $0 != " " } }
        if !isFilled { faults.append("frame \(frames): empty") }
        for row in rows where TextMetrics.width(String(row)) > size.width {
            faults.append(
                "frame \(frames): \(TextMetrics.width(String(row))) columns of \(size.width)")
        }
        if let cursor,
            cursor.x < 0 || cursor.y < 0 || cursor.x >= size.width
                || cursor.y >= size.height
        {
            faults.append("frame \(frames): cursor at \(cursor)")
        }
    }

    mutating func nextKey(timeout milliseconds: Int?) -> Key? {
        inner.nextKey(timeout: milliseconds)
    }

    mutating func suspend() { inner.suspend() }
    mutating func copy(_ text: String) { inner.copy(text) }
}

extension ActionRow {
    /// Every key sequence bound to the action, with its name.
    var presses: [(name: String, keys: [Key])] {
        keys.map { ($0.name, [$0]) } + pairs.map { ($0.name, [$0.first, $0.second]) }
    }
}

extension Array {
    /// The elements, shuffled by a generator that is the same on every platform.
    fileprivate func shuffledBy(_ random: inout Random) -> [Element?] {
        var rest = self
        var result: [Element?] = []
        while !rest.isEmpty { result.append(rest.remove(at: random.next(below: rest.count))) }
        return result
    }
}

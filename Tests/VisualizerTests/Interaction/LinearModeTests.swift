import Foundation
import Narrators
import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import Controls
@testable import LinearUI
@testable import Panes
@testable import SideViews
@testable import UIState
@testable import Visualizer

/// A linear-mode conversation whose piped transcript is stored as a snapshot.
struct ConversationFixture: CustomStringConvertible, Sendable {
    let name: String
    /// Commands to run first, or a complete script if `isPresented` is set.
    var session = ""
    var isPresented = false
    let lines: String

    var description: String { name }

    static let all: [ConversationFixture] = [
        ConversationFixture(
            name: "election",
            lines: """
                say
                nodes
                s


                detail
                step
                messages
                select message
                1
                forecast
                play 200ms
                why
                why
                out
                why not
                why vote n4
                status
                """),
        ConversationFixture(
            name: "crash-and-recovery", session: "run until leader\nrun 30ms",
            lines: """
                propose

                go on
                crash leader
                nodes
                run until leader
                propose leader put y 2
                play 100ms
                restart n3
                log
                play 100ms
                log n3
                entry 2
                request
                """),
        ConversationFixture(
            name: "partition", session: "run until leader\nrun 30ms",
            lines: """
                partition
                1 n3
                network
                propose n3 put lost 1
                play 400ms
                log
                messages
                heal
                run until agree
                log
                history 5
                read
                """),
        ConversationFixture(
            name: "branches", session: "run until leader\nmark \"elected\"\nrun 30ms",
            lines: """
                step back
                S
                restart n1
                crash n1
                branches
                1
                compare what-if-1
                place before
                name branch
                mornings
                select branch
                go to mark
                1
                select mark
                1
                goto 99999
                forecast
                v
                v
                """),
        ConversationFixture(
            name: "lesson", session: sampleLesson, isPresented: true,
            lines: """
                next page



                caption

                previous page
                chapter again
                1
                x
                next page
                f5
                """),
        ConversationFixture(
            name: "exercise",
            session:
                "run until leader\nsay \"Your turn.\"\ngoal no leader within 2s\nforbid freeze",
            lines: """
                goals
                3
                freeze
                freeze n3
                menu cluster
                3
                goals
                """),
        ConversationFixture(
            name: "store", session: ScreenFixture.transfer,
            lines: """
                snapshots
                loop n3
                disk n5
                request
                clients
                node n5
                next view
                tab
                select event
                2
                find
                snapshot
                n
                """),
        ConversationFixture(
            name: "wrong-lines",
            lines: """
                stp
                frobnicate
                7
                menu time
                99
                cancel
                node n9
                message m1
                entry
                2
                a
                10
                figure-8
                filter
                n1 faults
                crash n1
                crash n3
                filter

                time
                invariants
                partition
                1 9
                mark
                cancel
                crash n9
                crsh n1
                :step
                next page
                up
                older
                help say
                keys mark
                """),
    ]

    var model: Model {
        get throws {
            isPresented
                ? try modelPresenting(session) : ActionFixture.model(session, nodes: 5)
        }
    }

    func transcript() throws -> String {
        var app = LinearApp(model: try model)
        var text = app.open()
        for line in lines.split(separator: "\n", omittingEmptySubsequences: false) {
            text.append("> \(line)")
            text += app.answer(String(line))
        }
        return text.joined(separator: "\n") + "\n"
    }

    var path: String { "Tests/VisualizerTests/Snapshots/Linear/\(name).txt" }
}

@Suite("Linear mode")
struct LinearModeTests {
    @Test(
        "a conversation is deterministic and matches its snapshot (UPDATE=1 rewrites it)",
        arguments: ConversationFixture.all)
    func matchesSnapshot(_ conversation: ConversationFixture) throws {
        let text = try conversation.transcript()
        #expect(try conversation.transcript() == text)
        try expectSnapshot(text, at: conversation.path)
    }

    @Test(
        "output has no control characters and no symbols that trip up a screen reader",
        arguments: sample(2, of: ConversationFixture.all))
    func plain(_ conversation: ConversationFixture) throws {
        let text = try conversation.transcript()
        for scalar in text.unicodeScalars where scalar != "\n" {
            #expect(scalar.value >= 0x20 && !(0x7F...0x9F).contains(scalar.value))
            #expect(!"→–│█▌★●".unicodeScalars.contains(scalar), "\(scalar)")
        }
        var app = LinearApp(model: ActionFixture.model("run until leader", nodes: 3))
        let said = app.answer("say \"\u{1B}[2J\u{202E}\"").joined()
        #expect(!said.unicodeScalars.contains("\u{1B}") && !said.contains("\u{202E}"))
    }

    @Test(
        "an answer that moves both the selection and the focus is read out once",
        arguments: [":why vote n2", ":why commit 1", ":why m1"])
    func answeredOnce(question: String) {
        var app = LinearApp(model: ActionFixture.model("campaign n1\nrun 100ms", nodes: 3))
        let said = app.answer(question)
        #expect(said.contains { $0.hasPrefix("Why:") })
        #expect(said == said.uniqued())
    }

    // MARK: Every action

    /// The response to a line, and to the follow-up input if the line opens a prompt.
    private func answer(_ line: String, _ scene: ActionFixture, _ app: inout LinearApp) -> [String]
    {
        var said = app.answer(line)
        if let typed = scene.typed, app.model.modes.prompt != nil { said += app.answer(typed) }
        return said
    }

    @Test(
        "every name and key of an action has the same effect as in the UI, and is reported",
        // Linear mode has no mouse and no picture.
        arguments: sample(20, of: Action.allCases.filter { $0 != .mouse && $0 != .picture }))
    func everyAction(action: Action) throws {
        let scene = ActionFixture.of(action)
        var start = try scene.model()
        start.handle(.resize(Size(width: 120, height: 40)))
        for key in scene.before { start.handle(key) }
        var screen = start
        for key in action.row.presses[0].keys { screen.handle(key) }
        if let typed = scene.typed {
            for key in ActionFixture.keys(typed + "\n") { screen.handle(key) }
        }
        let passesTime: Set<Action> = [.playOrPause, .nextStop]
        for line in action.linearNames + action.row.keyNames {
            var app = LinearApp(model: start)
            _ = app.open()
            let said = answer(line, scene, &app)
            #expect(!said.isEmpty && said.allSatisfy { !$0.isEmpty }, "\(line)")
            let isRejected = said.contains {
                $0.hasPrefix("Error:") || $0.hasSuffix("has no effect here.")
            }
            #expect(!isRejected, "\(line): \(said)")
            if !passesTime.contains(action) {
                #expect(app.model.world.digest == screen.world.digest, "\(line): \(said)")
                #expect(app.model.history.place == screen.history.place, "\(line): \(said)")
                #expect(app.model.state.selectedNode == screen.state.selectedNode, "\(line)")
            }
            #expect(app.isOver == (action == .quit))
        }
    }

    @Test(
        "a disabled action reports the reason and changes nothing", arguments: Action.allCases)
    func disabledAction(action: Action) throws {
        guard let scene = ActionFixture.of(action).disabled else { return }
        var start = ActionFixture.model(scene.session, nodes: scene.nodes)
        for key in scene.before { start.handle(key) }
        for line in action.linearNames + action.row.keyNames {
            var app = LinearApp(model: start)
            let said = app.answer(line)
            #expect(said.count == 1 && said[0].hasPrefix("Error:"), "\(line): \(said)")
            #expect(said[0].contains(scene.reason), "\(line): \(said)")
            #expect(app.model.world.digest == start.world.digest)
        }
    }

    @Test("action and query names are unambiguous")
    func names() {
        var seen: [String: Action] = [:]
        for action in Action.allCases {
            for name in action.linearNames {
                #expect(seen[name] == nil, "\(name) means \(action) too")
                seen[name] = action
            }
        }
        for query in LinearQuery.table where query.takes([]) {
            let action = seen[query.name]
            #expect(action == nil, "\(query.name)")
            #expect(
                LinearHelp(Localizer()).usage(on: query)[0].hasSuffix(".")
                    && query.usage.hasPrefix(query.name))
        }
    }

    @Test("every pane and side view can be read, in both a new and a busy cluster")
    func panes() {
        for session in ["", ScreenFixture.transfer, ScreenFixture.repair] {
            var app = LinearApp(model: ActionFixture.model(session, nodes: 5))
            for pane in PaneName.allCases {
                app.model.selection.focus = pane
                #expect(!app.answer("read").isEmpty, "\(pane)")
            }
            for side in SideView.allCases {
                app.model.selection.focus = .messages
                app.model.selection.side = side
                let said = app.answer("read")
                #expect(said.count > 1 && said[0].hasPrefix("Pane: "), "\(side)")
            }
            for query in LinearQuery.table where query.takes([]) && query.name != "cancel" {
                let said = app.answer(query.name)
                #expect(!said.isEmpty && !said[0].hasPrefix("Error: \(query.name):"), "\(said)")
            }
        }
    }

    @Test("every numbered menu item is accepted")
    func menus() {
        let model = ActionFixture.model(ScreenFixture.repair, nodes: 5)
        for menu in [
            "menu", "select", "select node", "select event", "select pane", "branches", "a",
        ] {
            var app = LinearApp(model: model)
            _ = app.answer(menu)
            let choices = app.choices
            #expect(!choices.isEmpty, "\(menu)")
            for number in choices.indices {
                var app = app
                let said = app.answer("\(number + 1)")
                #expect(!said.contains { $0.contains("unknown command") }, "\(menu) \(number + 1)")
            }
        }
    }

    @Test("the smallest integer is rejected like any other number that was not offered")
    func smallestNumber() {
        var app = LinearApp(model: ActionFixture.model("mark here", nodes: 5))
        _ = app.answer("menu")
        #expect(app.answer("\(Int.min)").joined().contains("\(Int.min)"))
        #expect(app.answer("event 1 \(Int.min)") == app.answer("event 1 999"))
        app.model.open(Prompt(.goToMark, text: ""))
        #expect(app.answer("\(Int.min)").joined().contains("\(Int.min)"))
    }

    // MARK: Time

    @Test("in live mode, playback advances time and reports events, and enter pauses")
    func live() {
        var app = LinearApp(model: ActionFixture.model("", nodes: 5), isLive: true)
        _ = app.open()
        #expect(app.elapse(microseconds: 1_000_000) == [])
        #expect(app.answer("play").first?.hasPrefix("Done: playing") == true)
        var said: [String] = []
        for _ in 0..<200 { said += app.elapse(microseconds: 50_000) }
        #expect(said.contains { $0.hasPrefix("Step ") && $0.contains("wins a majority") })
        #expect(app.isPlaying)
        #expect(app.answer("").last?.hasSuffix("Paused.") == true)
        #expect(!app.isPlaying)
        _ = app.answer("stop when no leader")
        _ = app.answer("play")
        _ = app.answer("crash leader")
        said = []
        for _ in 0..<20 { said += app.elapse(microseconds: 50_000) }
        #expect(said.contains("Done: stopped: no leader."))
        #expect(!app.isPlaying)
    }

    @Test("commands are recorded, and the recording replays")
    func record() throws {
        var app = LinearApp(model: ActionFixture.model("", nodes: 5))
        var text: [String] = app.model.takeRecord()
        for line in ["run until leader", "2", "x", "step back", "isolate n4", "play 50ms", "quit"] {
            _ = app.answer(line)
            text += app.model.takeRecord()
        }
        let session = try Session(script: text.joined(separator: "\n"))
        var again = SessionRunner(keepsEvents: false)
        for line in session.lines { #expect(again.run(line).failure == nil, "\(line)") }
        #expect(again.history?.world.digest == app.model.world.digest)
        #expect(text.contains { $0.contains("crash n2") && $0.hasPrefix("@") })
    }
}

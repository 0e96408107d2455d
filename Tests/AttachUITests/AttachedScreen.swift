import AttachCore
import AttachUI
import Narrators
import RaftSim
import TerminalUI

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

/// An attached session as a user sees it.
final class AttachedScreen {
    var model = Model()
    private(set) var adapter: ToyRaft
    /// What the next rebuild yields; nil for a compile error.
    var nextBuild: Set<ToyRaft.Quirk>?
    private var lines: [String] = []

    /// n2 votes for n1, restarts, and is asked by n3 in the same term.
    static let doubleVote = "timeout n1; deliver n1 -> n2; restart n2; timeout n3; deliver n3 -> n2"

    init(
        _ quirks: Set<ToyRaft.Quirk> = [], after commands: String = "", notes: [String] = [],
        tracer: ToyRaft? = nil
    )
        throws
    {
        adapter = ToyRaft(quirks)
        var code = AttachedCode(adapter, notes: notes)
        code.tracer.adapter = tracer
        model = try AttachedSession.model(
            of: code, named: "toy",
            after: ScheduleParser.schedule(commands, defaultSetup: AttachSetup()),
            showsNotes: !notes.isEmpty, Localizer()
        ) { [unowned self] () throws(AttachedCode.BuildFailure) in
            guard let nextBuild else {
                throw AttachedCode.BuildFailure("# raft\n./raft.go:12:2: undefined: votedFor")
            }
            adapter = ToyRaft(nextBuild)
            return AttachedCode(adapter, notes: notes)
        }
        model.handle(.resize(Size(width: 140, height: 40)))
        catchUp()
    }

    /// `⎋` is escape.
    func press(_ keys: String) {
        for key in keys {
            let special: [Character: Key] = ["\n": .enter, "⎋": .escape, "⇞": .pageUp]
            model.handle(special[key] ?? .character(key))
            catchUp()
        }
    }

    /// Types each command at the prompt.
    func type(_ commands: String) {
        for command in commands.split(separator: ";") { press(":\(command)\n") }
    }

    func play(seconds: Int) {
        press(" ")
        for _ in 0..<seconds { model.elapse(microseconds: 1_000_000) }
        if model.playback.isPlaying { press(" ") } else { catchUp() }
    }

    private func catchUp() { _ = model.backend.catchUp(&model) }

    var text: String { model.screenText }
    var notice: String { model.input.notice?.text ?? "" }
    var page: String {
        if let page = model.modes.page {
            page.lines.joined(separator: "\n")
        } else {
            ""
        }
    }

    subscript(node: Int) -> NodeState { NodeState(model.world.nodes[node - 1]) }

    /// The newest recording, as it would be after quitting now.
    func recording() -> String {
        model.runner.noteProgress(now: true)
        lines += model.takeRecord()
        return lines[(lines.lastIndex(of: "raftarium 2") ?? 0)...].map { $0 + "\n" }.joined()
    }
}

extension Model {
    var screenText: String {
        var buffer = ScreenBuffer(size: size, glyphs: .unicode)
        RootView(self).render(in: buffer.bounds, on: &buffer)
        return buffer.text
    }
}

func open(_ recording: String) throws -> Walkthrough {
    try Walkthrough(SessionParser().parse(Array(recording.utf8)))
}

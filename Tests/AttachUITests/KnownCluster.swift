import Exports
import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

/// A recording of one source, and what was really the case at its end.
///
/// Each tells the same story: a leader commits one command on all three nodes, and n3 crashes.
struct KnownCluster {
    enum Source: CaseIterable {
        case simulated, attached, attachedWithoutLogs, log, sparseLog
    }

    let text: String
    /// A simulation in the same state, as far as conditions can tell. It is the truth.
    let truth: Simulation

    /// Without a no-op, and with one candidate, the simulation does what `ToyRaft` does.
    private static let script = """
        raftarium 1
        cluster nodes=3 seed=1 noop=off
        campaign n1
        run 40ms
        propose n1 put x 1
        run 120ms
        crash n3
        run until quiet

        """

    init(_ source: Source) throws {
        let history = try #require(try open(KnownCluster.script).runner.history)
        truth = history.world
        switch source {
        case .simulated: text = KnownCluster.script
        case .attached, .attachedWithoutLogs:
            let commands = "timeout n1; settle; propose n1 x=1; run 200ms; crash n3"
            text = try AttachedScreen(source == .attached ? [] : [.hidesLog], after: commands)
                .recording()
        case .log, .sparseLog:
            var lines: [String] = []
            TraceWriter.write(history) { lines.append($0) }
            if source == .sparseLog { lines = lines.compactMap(KnownCluster.roleAndTerm) }
            text =
                "raftarium 1\ncluster nodes=3 pace=observed names=S1,S2,S3 strict=on\n"
                + lines.enumerated().map { "observe \($0 + 1) \"\($1)\"\n" }.joined()
                + "step \(lines.count)\n"
        }
    }

    /// The line as a program would print it that logs neither messages nor entries.
    private static func roleAndTerm(in line: String) -> String? {
        let words = line.split(separator: " ")
        guard ["STAT", "KILL", "BOOT"].contains(words[1]) else { return nil }
        return words.filter { !$0.contains("=") || $0.hasPrefix("role=") || $0.hasPrefix("term=") }
            .joined(separator: " ")
    }

    /// The screen at the end of a recording.
    static func model(of text: String) throws -> Model {
        var model = Model(runner: try open(text).runner, otherwise: ClusterSetup())
        model.handle(.resize(Size(width: 200, height: 60)))
        return model
    }

    /// The same recording of an observed cluster, with blank peers that start from this snapshot.
    func text(startingAt start: String) -> String {
        let plain = text.replacing(/\sstart=\S+/, with: "").replacing(
            /(?m)^.* check .*\n/, with: "")
        return plain.replacing("pace=observed", with: "pace=observed start=\(start)")
    }
}

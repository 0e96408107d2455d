import Narrators
import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("Stepping and playback tell the story in each transcript")
struct TranscriptTests {
    private static let folder = "Tests/VisualizerTests/Transcripts"
    private static let divider = "----\n"

    @Test(
        "a transcript is up to date (UPDATE=1 rewrites it)",
        arguments: Repository.fileNames(in: folder, suffix: ".txt"))
    func transcript(name: String) throws {
        let path = "\(Self.folder)/\(name)"
        let script = String(try Repository.text(path).split(separator: Self.divider)[0])
        let parts = [script, try stepping(through: script), try playing(script)]
        try expectSnapshot(parts.joined(separator: Self.divider), at: path)
    }

    /// A cluster without a majority, or with traffic, never becomes idle.
    private static let mostStops = 20
    private static let mostSeconds: Double = 40

    /// The headline where the script ends, and then each stop with History's marked row.
    private func stepping(through script: String) throws -> String {
        var user = try Stepper(script)
        user.model.size = Size(width: 160, height: 50)
        var text = entry("start", user.model.headline.lines)
        for number in 1...Self.mostStops {
            guard user.step() else { return text + entry("end", [user.notice]) }
            let row = user.markedRow.trimmingPrefix(/\s*/).replacing(/\s+$/, with: "")
            text += entry("stop \(number)", user.model.headline.lines + ["► \(row)"])
        }
        return text
    }

    /// Each headline of playback, with the seconds for which it stays.
    private func playing(_ script: String) throws -> String {
        var viewer = try Viewer(script)
        viewer.watch(for: Self.mostSeconds) { model in
            if case .state? = model.playback.commentary {
                model.world.workload == nil
            } else {
                false
            }
        }
        viewer.watch(for: Viewer.frame)
        let finished = viewer.shown.dropLast().map { shown in
            entry("\((shown.seconds * 10).rounded() / 10) s", shown.headline.lines)
        }
        return finished.joined() + entry("then", viewer.model.headline.lines)
    }

    private func entry(_ label: String, _ lines: [String]) -> String {
        let margin = 9
        let rows = lines.enumerated().map { number, line in
            let start = number == 0 ? label : ""
            return start + String(repeating: " ", count: margin - start.count) + line + "\n"
        }
        return rows.joined()
    }
}

extension Headline {
    fileprivate var lines: [String] { more.isEmpty ? [text] : [text, more] }
}

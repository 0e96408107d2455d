import Narrators
import RaftSim
import Scenes
import TerminalUI
import TestSupport
import Testing

/// Runs commands, separated by semicolons, on a new cluster of three nodes.
func historyAfter(_ commands: String) throws -> History {
    let script = "raftarium 1\ncluster nodes=3 seed=1\n" + commands.replacing(";", with: "\n")
    return try #require(Walkthrough(script: script).runner.history)
}

/// - Parameters:
///   - focus: the arguments of a `focus` command; nil for free play.
///   - adjust: changes the rest of the viewpoint.
func sceneAfter(
    _ commands: String, focus: String? = nil, adjust: (inout Viewpoint) -> Void = { _ in }
) throws -> Scene {
    var viewpoint = Viewpoint()
    if let focus {
        let line = try SessionParser().parseLine("focus \(focus)")
        if case .narration(.look(.focus(let focus))) = line?.command {
            viewpoint.page = FocusedPage(focus: focus)
        }
    }
    adjust(&viewpoint)
    return Scene(try historyAfter(commands), viewpoint, Localizer(), .unicode)
}

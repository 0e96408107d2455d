import ArgumentParser
import ContentLibrary
import Controls
import Platform
import TerminalUI
import Visualizer

/// Tab completions for arguments whose possible values the program knows.
enum ArgumentCompletions {
    /// Scenarios, and the files in the folder typed so far.
    static let sources = CompletionKind.custom { _, _, typed in
        ScenarioLibrary.all.map(\.name) + files(typed)
    }

    /// Scenarios and their groups.
    static let lessons = CompletionKind.custom { _, _, _ in
        ScenarioLibrary.groups.map(\.name) + ScenarioLibrary.all.map(\.name)
    }

    /// What `raftarium help` has a page on.
    static let topics = CompletionKind.custom { _, _, _ in
        HelpTopic.allCases.map(\.rawValue) + Raftarium.commandNames + HelpText.tests.map(\.name)
    }

    static let themes = CompletionKind.list(BuiltInThemes.all.map(\.name))
    static let colors = CompletionKind.list(["auto", "truecolor", "256", "16", "8", "mono"])

    /// The files in the folder named by the typed path, up to its last slash.
    private static func files(_ typed: String) -> [String] {
        let folder = LogRotation.folder(of: typed)
        let names = try? FileManager.default.contentsOfDirectory(
            atPath: folder.isEmpty ? "." : folder)
        return (names ?? []).sorted().filter { !$0.hasPrefix(".") }.map { name in
            let path = folder + name
            var status = stat()
            let isFolder = stat(path, &status) == 0 && status.st_mode & S_IFMT == S_IFDIR
            return isFolder ? path + "/" : path
        }
    }
}

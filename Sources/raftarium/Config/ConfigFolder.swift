import Localization
import Narrators
import Platform

/// Where the user's configuration is stored: `raftarium` in the XDG folder.
struct ConfigFolder {
    /// The file that is read; it need not exist.
    let file: URL
    /// Whether the user named the file, in which case it must exist.
    let isNamed: Bool
    /// The folder of the user's own themes, one per file.
    let themes: URL
    /// The folder of the user's own languages, one per file.
    let languages: URL

    /// A flag wins over `RAFTARIUM_CONFIG`, and that over `XDG_CONFIG_HOME` and `~/.config`.
    init(
        flag: String? = nil, environment: [String: String] = ProcessInfo.processInfo.environment
    ) {
        let base =
            environment.folder("XDG_CONFIG_HOME")
            ?? environment.homeFolder.appendingPathComponent(".config", isDirectory: true)
        let folder = base.appendingPathComponent("raftarium", isDirectory: true)
        themes = folder.appendingPathComponent("themes", isDirectory: true)
        languages = folder.appendingPathComponent("languages", isDirectory: true)
        let variable = environment["RAFTARIUM_CONFIG"].flatMap { $0.isEmpty ? nil : $0 }
        let named = flag ?? variable
        file =
            named.map { URL(fileURLWithPath: $0) } ?? folder.appendingPathComponent("config.toml")
        isNamed = named != nil
    }

    /// Writes every setting with its default, commented out, unless the file already exists.
    /// Creates the folder if needed.
    /// - Throws: `ExitCode(2)` after printing the error.
    func writeDefaults() throws -> URL {
        guard !FileManager.default.fileExists(atPath: file.path) else {
            throw reportError(say("cli.config.exists", "file" => file.path))
        }
        try? FileManager.default.createDirectory(
            at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
        try TextFile.replace(file.path, with: Config.commented + "\n")
        return file
    }
}

import AttachProcess
import Localization
import Narrators
import Platform

/// A program that an export runs to make pixels. Nothing else in Raftarium needs it.
enum ImageTool: String {
    case rasterizer = "rsvg-convert"
    case encoder = "ffmpeg"

    /// Why an image could not be made, as a message for the user.
    struct Failure: Error {
        let message: String
    }

    /// Its package on Debian and Ubuntu.
    private var package: String {
        switch self {
        case .rasterizer: "librsvg2-bin"
        case .encoder: "ffmpeg"
        }
    }

    /// How many of a failed program's last lines are shown.
    private static let reportedLines = 5

    /// - Throws: `ExitCode(2)` after printing which packages to install for `target`.
    static func require(_ tools: [ImageTool], for target: String) throws {
        let missing: [ImageTool] = tools.filter { $0.executable == nil }
        guard !missing.isEmpty else { return }
        throw reportError(
            say(
                "cli.export.needsTools",
                "file" => target, "programs" => missing.map(\.rawValue).joined(separator: ", "),
                "packages" => missing.map(\.package).joined(separator: " ")))
    }

    /// Its absolute path, because it runs in another folder; nil if it is not installed.
    private var executable: String? {
        let path: String = ProcessInfo.processInfo.environment["PATH"] ?? "/bin:/usr/bin"
        let files: [String] = path.split(separator: ":").map { "\($0)/\(rawValue)" }
        return files.first { TextFile.isRegular($0) && access($0, X_OK) == 0 }
            .map { URL(fileURLWithPath: $0).path }
    }

    /// What the program prints; nil if it fails.
    func output(of arguments: [String]) -> String? {
        (try? ChildProcess.run([rawValue] + arguments)).flatMap { $0.code == 0 ? $0.output : nil }
    }

    /// Runs the program to its end. It is killed if Raftarium ends first.
    func run(_ arguments: [String], in folder: String) throws(Failure) {
        let reason: String
        do throws(LaunchError) {
            let (code, _, errors) = try ChildProcess.run(
                [executable ?? rawValue] + arguments, in: folder)
            guard code != 0 else { return }
            let lines = errors.split(separator: "\n").suffix(Self.reportedLines)
            reason =
                lines.isEmpty
                ? say("cli.export.toolStatus", "code" => Int(code)) : lines.joined(separator: "\n")
        } catch {
            reason = error.reason
        }
        throw Failure(
            message: say("cli.export.toolFailed", "program" => rawValue, "reason" => reason))
    }
}

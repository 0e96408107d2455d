import AttachProcess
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
        let missing: [ImageTool] = tools.filter { !$0.isInstalled }
        guard !missing.isEmpty else { return }
        throw reportError(
            say(
                "cli.export.needsTools",
                [
                    "file": target, "programs": missing.map(\.rawValue).joined(separator: ", "),
                    "packages": missing.map(\.package).joined(separator: " "),
                ]))
    }

    private var isInstalled: Bool {
        let path: String = ProcessInfo.processInfo.environment["PATH"] ?? "/bin:/usr/bin"
        return path.split(separator: ":").map { "\($0)/\(rawValue)" }.contains {
            TextFile.isRegular($0) && access($0, X_OK) == 0
        }
    }

    /// Runs the program to its end. It is killed if Raftarium ends first.
    func run(_ arguments: [String]) throws(Failure) {
        let reason: String
        do throws(LaunchError) {
            let (code, _, errors) = try ChildProcess.run([rawValue] + arguments)
            guard code != 0 else { return }
            let lines = errors.split(separator: "\n").suffix(Self.reportedLines)
            reason =
                lines.isEmpty
                ? say("cli.export.toolStatus", ["code": Int(code)]) : lines.joined(separator: "\n")
        } catch {
            reason = error.reason
        }
        throw Failure(
            message: say("cli.export.toolFailed", ["program": rawValue, "reason": reason]))
    }

    /// Warns if the text has Chinese, Japanese or Korean, and fontconfig knows no font for it.
    static func warnOfMissingFont(for text: String) {
        let hangul: ClosedRange<UInt32> = 0xAC00...0xD7AF
        guard
            let letter = text.unicodeScalars.first(where: {
                $0.properties.isIdeographic || hangul.contains($0.value)
            }),
            let fonts = try? ChildProcess.run([
                "fc-list", ":charset=" + String(letter.value, radix: 16),
            ]), fonts.code == 0, fonts.output.isEmpty
        else { return }
        printError(say("cli.export.noFont", ["letter": String(letter)]))
    }
}

import ArgumentParser
import AttachCore
import AttachReports
import AttachUI
import Localization
import Narrators
import RaftSim

/// The file that `--replay` names: a list of commands, or the recording of an attached session.
struct AttachScript {
    private let name: String
    private let text: String
    /// Beginning with the one on which the session ended; empty if the file is a list of commands.
    private(set) var branches: [AttachRecording] = []
    /// Whether its `cluster` line asks for the raftstore.
    private(set) var hasStore = false

    /// - Throws: `ExitCode(2)` after printing the error.
    init(_ path: String) throws {
        let path = ScriptSource.path(of: path)
        name = ScriptFile.name(of: path)
        let bytes = try ScriptFile.bytes(of: path)
        text = String(String(decoding: bytes, as: UTF8.self).drop { $0 == "\u{FEFF}" })
        let first = text.split(whereSeparator: \.isNewline).first { !$0.hasPrefix("#") }
        if first?.hasPrefix("raftarium ") == true { branches = try read(bytes) }
        // Report mistakes before the build, which takes a while.
        let recordedSetup = branches.first?.schedule.setup
        hasStore = try (recordedSetup ?? commands(defaultSetup: AttachSetup()).setup).hasStore
    }

    private func read(_ bytes: [UInt8]) throws -> [AttachRecording] {
        // Exit code 1 would mean that the user's code has failed.
        guard let walkthrough = try? ScriptSource(name: name, text: bytes).run() else {
            throw ExitCode(2)
        }
        let runner: SessionRunner = walkthrough.runner
        do {
            return try AttachRecording.branches(of: runner.history, narration: runner.narration)
        } catch {
            switch error {
            case .notAttached: throw reportError(say("cli.attach.notAttached", "file" => name))
            case .invalidCommand(let step):
                throw reportError(say("cli.attach.badRecording", "file" => name, "step" => step))
            }
        }
    }

    /// The commands of a file that is not a recording.
    /// - Throws: `ExitCode(2)` after printing the error.
    func commands(defaultSetup setup: AttachSetup) throws -> CommandFile {
        do {
            return try CommandFile(text, defaultSetup: setup)
        } catch {
            throw reportError("\(name):\(error.line): " + AttachNarrator(l10n).message(error))
        }
    }
}

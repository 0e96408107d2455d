import ArgumentParser
import Localization
import Narrators
import RaftSim

/// `raftarium trim`: the part of a walkthrough between two marks.
struct TrimCommand: ParsableCommand {
    static let configuration = CommandConfiguration(named: "trim")

    @OptionGroup var language: LanguageOptions

    @Argument(help: .say("cli.trim.file"), completion: ArgumentCompletions.sources)
    var file: String

    @Argument(help: ArgumentHelp(say("cli.trim.marks"), valueName: "mark..mark"))
    var marks: String

    func run() throws {
        let source = try ScriptSource.load(file)
        guard let dots = marks.firstRange(of: "..") else {
            throw reportError(say("cli.trim.noRange", "marks" => marks))
        }
        let (first, last) = (
            Self.name(marks[..<dots.lowerBound]), Self.name(marks[dots.upperBound...])
        )
        // A recording appends its corrections, so they may stand far from the lines they change.
        let hasCorrections: Bool = source.isRecording && source.session.goesBack
        let walkthrough: Walkthrough? = hasCorrections ? try source.run() : nil
        let tidiedPart: Session? = try? walkthrough?.tidied()?.trimmed(from: first, to: last)
        // A mark on a side branch is only in the original.
        let part: Session = try tidiedPart ?? untidiedPart(of: source, from: first, to: last)
        // The trimmed part must pass on its own.
        do {
            _ = try Walkthrough(part, limits: source.limits)
        } catch {
            let reason = ErrorFormatter(l10n).message(error.reason)
            throw reportError(
                say("cli.trim.fails", "name" => source.name, "reason" => reason), status: 1)
        }
        let script = RewrittenScript(session: part, source: source)
        printScript(script.text)
        if let walkthrough, tidiedPart != nil {
            script.listCaptionsOnOtherBranches(of: walkthrough)
        }
    }

    /// The lines between two marks, without the words that their author took back.
    private func untidiedPart(of source: ScriptSource, from first: String?, to last: String?) throws
        -> Session
    {
        let session: Session = try SessionParser(file: source.name)
            .parse(source.copyOfRecording().bytes)
        do {
            return try session.trimmed(from: first, to: last)
        } catch {
            throw reportError("\(source.name): \(ErrorFormatter(l10n).message(error))")
        }
    }

    private static func name(_ text: Substring) -> String? { text.isEmpty ? nil : String(text) }
}

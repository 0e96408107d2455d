import ContentLibrary
import Localization
import Narrators
import RaftSim

/// What `tidy` and `trim` print: a script that was made from another one.
struct RewrittenScript {
    let session: Session
    let source: ScriptSource

    /// The script, with the comments of its source that exports publish.
    var text: String {
        let original: [String] = String(decoding: source.text, as: UTF8.self)
            .split(whereSeparator: \.isNewline).map { "\($0)\n" }
        let summary: String = original.last { Scenario.summary(of: $0) != nil } ?? ""
        let takeaway: String = original.last { Scenario.point(of: $0) != nil } ?? ""
        let header = Session(lines: Array(session.lines.prefix(1)))
        let body = Session(lines: Array(session.lines.dropFirst()))
        return "\(header)\(summary)\(body)\(takeaway)"
    }

    /// Lists the captions that tidying has left out.
    /// - Parameter walkthrough: the source's.
    func listCaptionsOnOtherBranches(of walkthrough: Walkthrough) {
        guard let script = try? source.export(walkthrough, in: l10n.catalog) else { return }
        for (branch, captions) in script.captionsOnOtherBranches {
            let line: Command = .branch(.switchBranch(branch))
            let heading = say("cli.tidy.otherBranch", count: captions.count, "line" => line)
            printError("\(source.name): \(heading)")
            for caption in captions { printError("  " + caption) }
        }
    }
}

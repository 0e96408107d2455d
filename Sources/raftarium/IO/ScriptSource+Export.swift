import AttachUI
import ContentLibrary
import Exports
import Localization
import Narrators
import RaftSim
import Visualizer

extension ScriptSource {
    /// Its name without the folders of its path, which are private.
    var publicName: String {
        guard name != ScriptFile.name(of: "-") else { return say("cli.export.untitled") }
        return String(name.split(separator: "/").last ?? "")
    }

    /// The heading of a story without a title. An automatic recording's name is only a time stamp.
    func fallbackTitle(in catalog: MessageCatalog) -> String {
        let hasName: Bool =
            name != ScriptFile.name(of: "-")
            && publicName.prefix { $0 != "." }.contains(where: \.isLetter)
        return hasName ? publicName : catalog.say("cli.export.untitled")
    }

    /// What every export of this script starts from.
    /// - Throws: an `ExportError`.
    func export(_ walkthrough: Walkthrough, branch: String? = nil, in catalog: MessageCatalog)
        throws -> ExportSource
    {
        var script = try ExportSource(walkthrough, branch: branch)
        let isObserved: Bool = walkthrough.runner.history?.world.isObserved == true
        script.catalog = (isObserved ? catalog.outsideOfScreen : catalog).withoutIDs
        let recorded = RecordedSource(walkthrough.runner.history)
        script.sourceRows = { [l10n] in recorded.rows(in: $0, l10n) }
        let written = String(decoding: text, as: UTF8.self)
        script.takeaway = Scenario.point(of: written)
        script.summary = Scenario.summary(of: written)
        return script
    }

    /// Adds "Try it yourself".
    /// - Returns: a warning if the section has to be left out.
    func addHandout(to script: inout ExportSource) -> String? {
        do { try script.addHandout() } catch {
            switch error {
            case .tooLong:
                return say("cli.export.handoutTooLong", "file" => name, "count" => Handout.mostRows)
            case .diverges(let time):
                return say("cli.export.handoutDiverges", "file" => name, "time" => l10n.time(time))
            }
        }
        return nil
    }

    /// A stored script may start at a larger index or term than a browser can count to.
    func warnIfBeyondBrowser(_ script: ExportSource) {
        let start: Position = script.history.world.options.start
        guard max(start.index, start.term) > NumberLimit.inBrowser else { return }
        printError(
            say("cli.export.beyondBrowser", "file" => name, "limit" => NumberLimit.inBrowser))
    }

    /// Names the captions that an export leaves out, and those that may be false.
    func warnOfCaptions(of script: ExportSource, in span: ExportSource.Span) {
        for (branch, captions) in script.captionsOnOtherBranches {
            let option: String = branch.shellQuoted
            printError(
                "\(name): "
                    + say("cli.export.otherBranch", count: captions.count, "branch" => option))
            for caption in captions { printError("  " + caption) }
        }
        for item in span.uncheckedCaptions {
            printError(
                say(
                    "cli.export.unchecked",
                    "file" => name, "line" => item.line, "caption" => item.narration))
        }
        if !span.uncheckedCaptions.isEmpty { printError(say("cli.export.howToCheck")) }
    }
}

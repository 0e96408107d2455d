import AttachCore
import AttachTrials
import Localization
import LogReports
import Narrators
import RaftSim

/// An `AttachReport` as text for people and as JSON for programs.
package struct AttachReportFormatter: Localizing {
    package let l10n: Localizer
    let report: AttachReport
    /// The width at which paragraphs are wrapped.
    let columns: Int

    /// How many of the last printed lines are shown with a failure.
    private static let outputLines = 6
    /// The most commands that are printed on one line.
    private static let inlineCommands = 16

    package init(_ report: AttachReport, l10n: Localizer, columns: Int) {
        (self.report, self.l10n, self.columns) = (report, l10n, columns)
    }

    var narrator: AttachNarrator { AttachNarrator(l10n) }

    func account(of item: AttachReport.Case) -> FailureAccount {
        FailureAccount(item.failing.finding, events: item.events, report.greeting, l10n)
    }

    // MARK: Text

    /// What is about to be tested.
    package var introduction: String {
        let text = say("attach.introduction", "name" => report.greeting.name)
        return ([text] + report.notes).joined(separator: " ").wrapped(columns: columns)
    }

    /// A failure without its source lines, which take longer to get.
    /// - Parameter number: its position among the failures, from 1.
    package func story(of failure: AttachReport.Case, number: Int) -> String {
        let earlier = report.rules(before: failure)
        guard earlier.isEmpty else {
            let finding = narrator.sentence(failure.failing.finding)
            return brief(
                say(
                    "attach.consequence",
                    "finding" => finding, "rules" => earlier.joined(separator: ",")), failure)
        }
        let heading: String =
            report.effort.map { paragraph([discovery(number, $0), reproduction(of: failure)]) }
            ?? replaySummary(of: failure)
        return ([heading] + describe(failure)).joined(separator: "\n\n")
    }

    /// The lines of the user's code, or why there are none.
    package func evidence(of failure: AttachReport.Case) -> [String] {
        let listing = SourceFormatter(l10n).listing(failure.source, columns: columns)
        let problem = failure.sourceProblem.map { [indented($0)] } ?? []
        guard !failure.source.isEmpty else { return problem }
        let advice = failure.function.map { indented(StoreNarrator(l10n).advice($0)) } ?? ""
        let goroutines = failure.goroutines.map {
            $0.wrapped(columns: columns, indent: "    ", first: "  ")
        }
        return problem
            + [advice, goroutines.joined(separator: "\n"), listing].filter { !$0.isEmpty }
    }

    /// - Returns: nil for a suspicion that a failure has confirmed.
    package func warning(_ item: AttachReport.Case) -> String? {
        let finding = item.failing.finding
        let hasVotedTwice: Bool = report.failures.contains {
            $0.failing.finding.rule == .voteOncePerTerm
        }
        if case .observed(.voteLost) = finding.kind, hasVotedTwice { return nil }
        let sentences: [String?] = [
            say("attach.warning", "finding" => narrator.sentence(finding)),
            narrator.guesses(behind: finding, report.greeting),
            item.write,
        ]
        return brief(sentences.compactMap(\.self).joined(separator: " "), item)
    }

    /// What follows the failures, or the verdict if there are none.
    package var conclusion: String? {
        guard !report.failures.isEmpty else {
            return report.effort.map { paragraph(summary($0)) } ?? replaySummary(of: nil)
        }
        var sentences: [String] = []
        if let effort = report.effort, effort.keepsGoing {
            let count = report.failures.count { report.rules(before: $0).isEmpty }
            let runs = effort.tally.runCount
            sentences.append(
                runs == 1
                    ? say("attach.foundInOneRun", count: count)
                    : say("attach.foundSeveral", count: count, "runs" => runs))
        }
        if report.hasOwnAdapter { sentences.append(say("attach.ownAdapter")) }
        return sentences.isEmpty ? nil : paragraph(sentences)
    }

    package var duration: String? {
        report.duration.map {
            say("attach.duration", "real" => $0.real.fixed(1), "cpu" => $0.cpu.fixed(1))
        }
    }

    func paragraph(_ sentences: [String]) -> String {
        sentences.joined(separator: " ").wrapped(columns: columns)
    }

    private func discovery(_ number: Int, _ effort: AttachReport.Effort) -> String {
        let tally = effort.tally
        if effort.keepsGoing { return say("attach.numbered", "number" => number) }
        let isFromTrial = tally.failures.isEmpty && tally.abandonedCount == 0
        if isFromTrial, tally.runCount == 0 { return say("attach.foundBeforeRuns") }
        let undecided = tally.unfinishedCount + tally.abandonedCount + tally.unconfirmed.count
        return isFromTrial
            ? say("attach.foundInTrial", count: tally.runCount)
            : say("attach.found", count: tally.runCount + undecided)
    }

    /// The verdict of a search without a failure, with what it covers.
    private func allClear(runs: Int) -> String {
        let (probe, stages) = (report.probe, narrator.tested(report.probe))
        guard let reason = narrator.reason(forLimitOf: probe, report.greeting) else {
            return say("attach.nothingFound", count: runs, "stages" => stages)
        }
        let rest = say(.member(probe.stage.rawValue, of: "attach.remaining")).lowercased()
        return say(
            "attach.nothingFoundYet", count: runs,
            "stages" => stages, "rest" => rest, "reason" => reason)
    }

    /// A sentence, and its schedule on one line.
    private func brief(_ sentence: String, _ item: AttachReport.Case) -> String {
        let schedule = item.failing.schedule
        let commands =
            schedule.commands.count > AttachReportFormatter.inlineCommands
            ? say("attach.commandsInJSON", "commands" => schedule.commands.count)
            : schedule.lines.joined(separator: "; ")
        let caveat = item.failing.isRepeatable ? [] : [say("attach.notRepeatable")]
        return paragraph([sentence] + caveat) + "\n" + indented(commands)
    }

    private func reproduction(of failure: AttachReport.Case) -> String {
        guard failure.failing.isRepeatable else { return say("attach.seenOnce") }
        let count = failure.failing.schedule.commands.count
        return count == 0 ? say("attach.failsAtStart") : say("attach.shrunk", count: count)
    }

    private func summary(_ effort: AttachReport.Effort) -> [String] {
        let tally = effort.tally
        var sentences: [String] = []
        if report.verdict == .none {
            sentences.append(allClear(runs: tally.runCount))
            if report.probe.limit == .notSeen,
                let next = Stage.allCases.first(where: { $0 > report.probe.stage })
            {
                sentences.append(say("attach.laterStage", "stage" => next.rawValue))
            }
            sentences += report.storeNote.map { [$0] } ?? []
        } else if tally.unconfirmedCrash != nil {
            sentences.append(say("attach.unconfirmedCrash"))
        } else if tally.runCount == 0 {
            sentences.append(say("attach.noRunFinished"))
        } else if report.probe.limit == .cutShort {
            sentences.append(say("attach.trialUnfinished"))
        } else {
            sentences.append(say("attach.noVerdict", count: tally.runCount))
        }
        if let first = tally.firstAbandoned {
            sentences += [
                say("attach.abandoned", count: tally.abandonedCount),
                narrator.sentence(first.finding),
            ]
        }
        if let first = tally.unconfirmedCrash ?? tally.unconfirmed.first {
            sentences += [
                say("attach.unconfirmed", count: tally.unconfirmed.count), narrator.sentence(first),
            ]
        }
        if effort.wasInterrupted { sentences.append(say("attach.interrupted")) }
        if tally.unfinishedCount > 0 {
            sentences.append(
                say(
                    "attach.unfinished", count: tally.unfinishedCount,
                    "steps" => AttachFuzzer.runBudget))
        }
        if let request = tally.endlessRequest {
            let message = MessageDescription(l10n: l10n).text(request)
            sentences.append(say("attach.endless", "node" => "\(request.to)", "message" => message))
        }
        guard report.verdict == .none else { return sentences }
        sentences += uncheckedRules
        let untried = effort.usesAllFaults ? [] : report.greeting.harshFaults
        if !untried.isEmpty { sentences.append(say("attach.untried", "faults" => list(untried))) }
        if report.greeting.faults == .mit { sentences.append(say("attach.races")) }
        return sentences
    }

    /// Qualifies a verdict of "no failure".
    private var uncheckedRules: [String] {
        guard !report.ignoredRules.isEmpty else { return [] }
        return [say("attach.ignored", "rules" => l10n.series(report.ignoredRules.sorted()))]
    }

    /// - Parameter failure: nil if no branch has failed.
    private func replaySummary(of failure: AttachReport.Case?) -> String {
        let failed = failure.flatMap { item in report.replays.first { $0.branch == item.branch } }
        guard let replay = failed ?? report.decidingReplay else { return "" }
        var sentences = notes(on: replay)
        let verdict = failure.map { [replayFailure($0)] } ?? verdictWithoutFailure(replay)
        let needsName = replay.verdict != .none || !sentences.isEmpty
        if report.replays.count > 1, needsName, let branch = replay.branch {
            sentences.insert(say("attach.replayedBranch", "branch" => branch), at: 0)
        }
        return [sentences, verdict].filter { !$0.isEmpty }.map(paragraph).joined(separator: "\n\n")
    }

    private func notes(on replay: AttachReport.Replay) -> [String] {
        var sentences = Array(replay.idleCommands.prefix(10))
        let rest = replay.idleCommands.count - sentences.count
        if rest > 0 { sentences.append(say("live.moreIdle", count: rest)) }
        if let command = replay.departure {
            sentences.append(say("attach.departs", "command" => command))
        }
        return sentences
    }

    private func replayFailure(_ failure: AttachReport.Case) -> String {
        let count = failure.failing.schedule.commands.count
        return count == 0 ? say("attach.failsAtStart") : say("attach.replayFails", count: count)
    }

    private func verdictWithoutFailure(_ replay: AttachReport.Replay) -> [String] {
        if let command = replay.unfinishedCommand {
            return [say("attach.replayUnfinished", "command" => command)]
        }
        let cured = replay.hadRecordedFailure ? [say("attach.replayCured")] : []
        return [say("attach.replayPasses", count: report.replays.count)] + cured + uncheckedRules
    }

    private func describe(_ failure: AttachReport.Case) -> [String] {
        let (failing, finding) = (failure.failing, failure.failing.finding)
        // The comments describe the last run, which is another one if the code is not repeatable.
        let annotated = AnnotatedSchedule(
            failing.schedule.setup, events: failure.events, report.greeting, l10n: l10n
        ).lines
        let plain = failing.schedule.lines
        let schedule = failing.isRepeatable && annotated.count == plain.count ? annotated : plain
        let account = account(of: failure)
        // The last message says nothing about a lock that has been held for seconds.
        let paragraphs: [String?] =
            finding.isBlockage
            ? [narrator.sentence(finding)] + account.overtakings
            : account.overtakings + [account.trigger, narrator.sentence(finding)]
        var sentences = paragraphs.compactMap { $0.map(indented) }
        sentences += account.records.map {
            $0.wrapped(columns: columns, indent: "      ", first: "    ")
        }
        sentences += printedLines(of: failure).map { "  > " + $0 }
        sentences +=
            narrator.rule(of: finding).map { [indented(say("attach.theRule", "rule" => $0))] } ?? []
        return [schedule.map { "  " + $0 }, sentences, advice(on: failure).map(indented)]
            .filter { !$0.isEmpty }.map { $0.joined(separator: "\n") }
    }

    private func advice(on failure: AttachReport.Case) -> [String] {
        let (failing, finding) = (failure.failing, failure.failing.finding)
        var advice: [String] = narrator.guesses(behind: finding, report.greeting).map { [$0] } ?? []
        if let test = finding.problem?.labTest {
            advice.append(say("attach.labTest", "test" => test))
        }
        if report.probe.isSilent { advice.append(say("attach.silent")) }
        if report.effort != nil, let stage = report.probe.unfinishedStage(behind: failing),
            let earlier = stage.previous
        {
            let part = say(.member(earlier.rawValue, of: "attach.next"))
            advice.append(say("attach.halfWritten", "part" => part, "stage" => earlier.rawValue))
        }
        if report.greeting.hasStore, finding.problem?.isWrongReady == true {
            advice.append(say("attach.inRaftPackage"))
        }
        if !failing.skippedRules.isEmpty {
            advice.append(
                say("attach.afterIgnored", "rules" => l10n.series(failing.skippedRules.sorted())))
        }
        if !failing.isRepeatable { advice.append(say("attach.notRepeatable")) }
        if let lesson = narrator.lesson(for: finding) {
            advice.append(say("explain.lesson", "name" => lesson))
        }
        // No run gets past a node that fails as it starts.
        let endsEveryRun = finding.problem != nil && failing.schedule.commands.isEmpty
        if report.effort?.keepsGoing == false, !endsEveryRun {
            advice.append(say("attach.ignore", "rule" => finding.ruleName))
        }
        return advice
    }

    /// The last lines that the code printed, without Go's stack trace.
    func printedLines(of failure: AttachReport.Case) -> [String] {
        let traceStarts = ["panic: ", "fatal error: ", "goroutine "]
        let lines = account(of: failure).output.split(whereSeparator: \.isNewline).prefix { line in
            !traceStarts.contains(where: line.hasPrefix)
        }
        return lines.suffix(AttachReportFormatter.outputLines).map {
            PrintedOutput.line(String($0), limit: 200)
        }
    }

    func list(_ faults: Set<HarshFault>) -> String {
        let names = HarshFault.allCases.filter(faults.contains)
        return l10n.series(names.map { say(.member($0.rawValue, of: "attach.fault")) })
    }

    private func indented(_ text: String) -> String {
        text.wrapped(columns: columns, indent: "  ", first: "  ")
    }
}

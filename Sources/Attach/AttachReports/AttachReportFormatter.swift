import AttachCore
import LogReports
import Narrators
import RaftSim

/// An `AttachReport` as text for people and as JSON for programs.
package struct AttachReportFormatter: Localizing {
    package let l10n: Localizer
    private let report: AttachReport
    /// The width at which paragraphs are wrapped.
    private let columns: Int

    /// How many of the last printed lines are shown with a failure.
    private static let outputLines = 6
    /// The most commands that are printed on one line.
    private static let inlineCommands = 16

    package init(_ report: AttachReport, l10n: Localizer, columns: Int) {
        (self.report, self.l10n, self.columns) = (report, l10n, columns)
    }

    private var narrator: AttachNarrator { AttachNarrator(l10n) }

    private func account(of item: AttachReport.Case) -> FailureAccount {
        FailureAccount(item.failing.finding, events: item.events, report.greeting, l10n)
    }

    // MARK: Text

    /// What is about to be tested.
    package var introduction: String {
        let text = say("attach.introduction", ["name": report.greeting.name])
        return ([text] + report.notes).joined(separator: " ").wrapped(columns: columns)
    }

    package var text: String {
        var paragraphs = [summary.joined(separator: " ").wrapped(columns: columns)]
        let first = report.failures.filter { report.rules(before: $0).isEmpty }
        for (offset, failure) in first.enumerated() {
            if report.effort?.keepsGoing == true {
                let heading = say("attach.numbered", ["number": offset + 1, "total": first.count])
                paragraphs.append(
                    (heading + " " + reproduction(of: failure)).wrapped(columns: columns))
            }
            paragraphs += describe(failure)
        }
        for failure in report.failures.dropFirst(first.count) {
            let sentence = say(
                "attach.consequence",
                [
                    "finding": narrator.sentence(failure.failing.finding),
                    "rules": report.rules(before: failure).joined(separator: ","),
                ])
            paragraphs.append(brief(sentence, failure))
        }
        for warning in report.warnings {
            paragraphs.append(
                brief(
                    say("attach.warning", ["finding": narrator.sentence(warning.failing.finding)]),
                    warning))
        }
        if report.hasOwnAdapter, !report.failures.isEmpty {
            paragraphs.append(say("attach.ownAdapter").wrapped(columns: columns))
        }
        return paragraphs.joined(separator: "\n\n")
    }

    /// A sentence, and its schedule on one line.
    private func brief(_ sentence: String, _ item: AttachReport.Case) -> String {
        let schedule = item.failing.schedule
        let commands =
            schedule.commands.count > AttachReportFormatter.inlineCommands
            ? say("attach.commandsInJSON", ["commands": schedule.commands.count])
            : schedule.lines.joined(separator: "; ")
        return sentence.wrapped(columns: columns) + "\n" + indented(commands)
    }

    private func reproduction(of failure: AttachReport.Case) -> String {
        let count = failure.failing.schedule.commands.count
        return count == 0 ? say("attach.failsAtStart") : say("attach.shrunk", count: count)
    }

    private var summary: [String] {
        guard let effort = report.effort else { return replaySummary }
        let (tally, seconds) = (effort.tally, effort.cpuSeconds.fixed(2))
        var sentences: [String] = []
        if effort.keepsGoing, !report.failures.isEmpty {
            let count = report.failures.count { report.rules(before: $0).isEmpty }
            return [
                say(
                    "attach.foundSeveral", count: count,
                    ["runs": tally.runCount, "seconds": seconds])
            ]
        } else if let failure = report.failures.first {
            let run = tally.runCount + tally.unfinishedCount
            let found =
                tally.failures.isEmpty
                ? say("attach.foundInTrial", count: tally.runCount)
                : say("attach.found", ["run": run, "seconds": seconds])
            return [found, reproduction(of: failure)]
        } else if report.verdict == .unfinished {
            sentences.append(
                tally.runCount > tally.unfinishedCount
                    ? say("attach.trialUnfinished")
                    : tally.runCount == 0
                        ? say("attach.noRunFinished")
                        : say("attach.noVerdict", count: tally.runCount))
        } else {
            sentences.append(
                say(
                    "attach.nothingFound", count: tally.runCount,
                    ["steps": tally.stepCount, "seconds": seconds, "rate": effort.stepsPerSecond]))
        }
        if effort.wasInterrupted { sentences.append(say("attach.interrupted")) }
        if tally.unfinishedCount > 0 {
            sentences.append(
                say(
                    "attach.unfinished", count: tally.unfinishedCount,
                    ["steps": AttachFuzzer.runBudget]))
        }
        if let request = tally.endlessRequest {
            let message = MessageDescription(l10n: l10n).text(request)
            sentences.append(say("attach.endless", ["node": "\(request.to)", "message": message]))
        }
        guard report.verdict == .none else { return sentences }
        if !report.ignoredRules.isEmpty {
            sentences.append(
                say("attach.ignored", ["rules": l10n.series(report.ignoredRules.sorted())]))
        }
        let untried = effort.usesAllFaults ? [] : report.greeting.harshFaults
        if !untried.isEmpty { sentences.append(say("attach.untried", ["faults": list(untried)])) }
        if report.greeting.faults == .mit { sentences.append(say("attach.races")) }
        return sentences
    }

    private var replaySummary: [String] {
        var sentences = Array(report.idleCommands.prefix(10))
        let rest = report.idleCommands.count - sentences.count
        if rest > 0 { sentences.append(say("live.moreIdle", count: rest)) }
        if let command = report.departure {
            sentences.append(say("attach.departs", ["command": command]))
        }
        switch report.failures.first?.failing.schedule.commands.count {
        case nil:
            let cured = report.hadRecordedFailure ? [say("attach.replayCured")] : []
            return sentences + [say("attach.replayPasses")] + cured
        case 0?: return sentences + [say("attach.failsAtStart")]
        case let count?: return sentences + [say("attach.replayFails", count: count)]
        }
    }

    private func describe(_ failure: AttachReport.Case) -> [String] {
        let (failing, finding) = (failure.failing, failure.failing.finding)
        // The comments describe the last run, which is another one if the code is not repeatable.
        let annotated = AnnotatedSchedule(
            failing.schedule.setup, events: failure.events, report.greeting, l10n: l10n
        ).lines
        let plain = failing.schedule.lines
        let schedule = failure.isRepeatable && annotated.count == plain.count ? annotated : plain
        let account = account(of: failure)
        var sentences = (account.overtakings + [account.trigger, narrator.sentence(finding)])
            .compactMap { $0.map(indented) }
        sentences += printedLines(of: failure).map { "  > " + $0 }
        sentences +=
            narrator.rule(of: finding).map { [indented(say("attach.theRule", ["rule": $0]))] } ?? []
        var advice: [String] = []
        if !account.overtakings.isEmpty { advice.append(say("attach.pause.advice")) }
        if !failing.harshFaults.isEmpty {
            advice.append(say("attach.needsHarshFaults", ["faults": list(failing.harshFaults)]))
        }
        if !failure.isRepeatable { advice.append(say("attach.notRepeatable")) }
        if let lesson = narrator.lesson(for: finding) {
            advice.append(say("explain.lesson", ["name": lesson]))
        }
        if report.effort?.keepsGoing == false {
            advice.append(say("attach.ignore", ["rule": finding.ruleName]))
        }
        advice += failure.sourceProblem.map { [$0] } ?? []
        let source = SourceFormatter(l10n).listing(failure.source, columns: columns)
        let evidence = failure.source.isEmpty ? [] : [source]
        return [schedule.map { "  " + $0 }, sentences, advice.map(indented), evidence]
            .filter { !$0.isEmpty }.map { $0.joined(separator: "\n") }
    }

    /// The last lines that the code printed, without Go's stack trace.
    private func printedLines(of failure: AttachReport.Case) -> [String] {
        let traceStarts = ["panic: ", "fatal error: ", "goroutine "]
        let lines = account(of: failure).output.split(whereSeparator: \.isNewline).prefix { line in
            !traceStarts.contains(where: line.hasPrefix)
        }
        return lines.suffix(AttachReportFormatter.outputLines).map {
            PrintedOutput.line(String($0), limit: 200)
        }
    }

    private func list(_ faults: Set<HarshFault>) -> String {
        let names = HarshFault.allCases.filter(faults.contains)
        return l10n.series(names.map { say(.member($0.rawValue, of: "attach.fault")) })
    }

    private func indented(_ text: String) -> String {
        text.wrapped(columns: columns, indent: "  ", first: "  ")
    }

    // MARK: JSON

    /// The whole report as one object.
    package var json: String {
        var json = JSONText()
        json.object { json in
            json.field("verdict", (report.layers.last ?? report).verdict.rawValue)
            writeEffort(to: &json)
            let layers = report.layers.map {
                AttachReportFormatter($0, l10n: l10n, columns: columns)
            }
            let failures = layers.flatMap { layer in layer.report.failures.map { (layer, $0) } }
            let warnings = layers.flatMap { layer in layer.report.warnings.map { (layer, $0) } }
            if let (layer, failure) = failures.first {
                json.object("failure") { layer.write(failure, to: &$0) }
            } else {
                json.field("failure", raw: "null")
            }
            for (name, items) in [("failures", failures), ("warnings", warnings)] {
                json.array(name, of: items) { json, item in
                    json.object { item.0.write(item.1, to: &$0) }
                }
            }
            switch report.store {
            case nil: json.field("raftstore", raw: "null")
            case .notBuilt(let reason): json.object("raftstore") { $0.field("problem", reason) }
            case .tested(let store):
                json.object("raftstore") { json in
                    json.field("verdict", store.verdict.rawValue)
                    layers.last?.writeEffort(to: &json)
                }
            }
        }
        return json.text
    }

    /// What was tested in one layer, and how much.
    private func writeEffort(to json: inout JSONText) {
        json.field("name", report.greeting.name)
        json.field("stage", report.probe.stage.rawValue)
        json.array("notes", of: report.notes + report.idleCommands) { $0.value($1) }
        guard let effort = report.effort else {
            return json.field("departsAt", ifKnown: report.departure)
        }
        json.field("runs", effort.tally.runCount)
        json.field("unfinishedRuns", effort.tally.unfinishedCount)
        json.field("steps", effort.tally.stepCount)
        json.field("cpuSeconds", raw: effort.cpuSeconds.fixed(3))
        json.field("stepsPerSecond", effort.stepsPerSecond)
    }

    private func write(_ item: AttachReport.Case, to json: inout JSONText) {
        let (failing, finding) = (item.failing, item.failing.finding)
        json.field("rule", finding.ruleName)
        json.field("layer", report.greeting.hasStore ? "raftstore" : "raft")
        json.text("function", finding.function?.rawValue)
        json.text("statement", narrator.rule(of: finding))
        json.text("node", finding.node?.description)
        json.field("says", narrator.sentence(finding))
        json.array("where", of: finding.locations) { $0.value($1) }
        json.text("trigger", account(of: item).trigger)
        json.array("pauses", of: account(of: item).overtakings) { $0.value($1) }
        json.text("labTest", finding.stall?.labTest)
        json.array("after", of: report.rules(before: item)) { $0.value($1) }
        json.text("lesson", narrator.lesson(for: finding))
        json.field("cluster", failing.schedule.setup.description)
        json.array("commands", of: failing.schedule.commands) { $0.value($1.description) }
        json.array("harshFaults", of: failing.harshFaults.map(\.rawValue).sorted()) { $0.value($1) }
        json.field("repeatable", item.isRepeatable)
        json.array("output", of: printedLines(of: item)) { $0.value($1) }
        json.text("sourceProblem", item.sourceProblem)
        json.array("source", of: item.source) { json, line in
            json.object { json in
                json.field("file", line.path)
                json.field("line", line.number)
                let texts = [line.function, line.code, line.values, line.node, line.during]
                for (name, text) in zip(["function", "code", "values", "node", "during"], texts) {
                    json.field(name, text)
                }
            }
        }
    }
}

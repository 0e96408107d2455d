import AttachCore
import LogReports
import Narrators
import RaftSim

extension AttachReportFormatter {
    /// The whole report as one object.
    package var json: String {
        var json = JSONText()
        json.object { json in
            json.field("verdict", report.overallVerdict.rawValue)
            if let (real, cpu) = report.duration {
                json.field("totalSeconds", raw: real.fixed(3))
                json.field("totalCpuSeconds", raw: cpu.fixed(3))
            }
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
                    json.field("verdict", store.ownVerdict.rawValue)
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
        let idleCommands = report.decidingReplay?.idleCommands ?? []
        json.array("notes", of: report.notes + idleCommands) { $0.value($1) }
        guard let effort = report.effort else { return writeReplays(to: &json) }
        json.field("runs", effort.tally.runCount)
        json.field("unfinishedRuns", effort.tally.unfinishedCount + effort.tally.unconfirmed.count)
        if let finding = effort.tally.unconfirmedCrash ?? effort.tally.unconfirmed.first {
            json.field("unconfirmed", narrator.sentence(finding))
        }
        json.field("abandonedRuns", effort.tally.abandonedCount)
        json.field("steps", effort.tally.stepCount)
        json.field("cpuSeconds", raw: effort.cpuSeconds.fixed(3))
        json.field("stepsPerSecond", effort.stepsPerSecond)
    }

    private func writeReplays(to json: inout JSONText) {
        json.field("departsAt", ifKnown: report.decidingReplay?.departure)
        json.objects("branches", of: report.replays.filter { $0.branch != nil }) { json, replay in
            json.text("name", replay.branch)
            json.field("verdict", replay.verdict.rawValue)
            json.field("departsAt", ifKnown: replay.departure)
        }
    }

    private func write(_ item: AttachReport.Case, to json: inout JSONText) {
        let (failing, finding) = (item.failing, item.failing.finding)
        json.field("rule", finding.ruleName)
        let isStores = report.greeting.hasStore && !report.belongsToRaftPackage(item)
        json.field("layer", isStores ? "raftstore" : "raft")
        json.text("function", item.function?.rawValue)
        json.text("statement", narrator.rule(of: finding))
        json.text("node", finding.node?.description)
        json.field("says", narrator.sentence(finding))
        json.text("assumes", narrator.guesses(behind: finding, report.greeting))
        json.array("where", of: finding.locations) { $0.value($1) }
        json.text("trigger", account(of: item).trigger)
        json.array("pauses", of: account(of: item).overtakings) { $0.value($1) }
        json.array("records", of: account(of: item).records) { $0.value($1) }
        json.array("goroutines", of: item.goroutines) { $0.value($1) }
        json.text("labTest", finding.labTest)
        json.text("unfinishedStage", report.probe.unfinishedStage(behind: failing)?.rawValue)
        json.array("after", of: report.rules(before: item)) { $0.value($1) }
        json.text("lesson", narrator.lesson(for: finding))
        if let branch = item.branch { json.field("branch", branch) }
        json.field("cluster", failing.schedule.setup.description)
        json.array("commands", of: failing.schedule.commands) { $0.value($1.description) }
        json.array("harshFaults", of: failing.harshFaults.map(\.rawValue).sorted()) { $0.value($1) }
        json.field("repeatable", failing.isRepeatable)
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

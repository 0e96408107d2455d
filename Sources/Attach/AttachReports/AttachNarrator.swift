import AttachCore
import AttachTrials
import Localization
import LogChecker
import LogReports
import Narrators
import RaftCore

/// Describes an attached implementation and what was found in it, in sentences.
package struct AttachNarrator: Localizing {
    package let l10n: Localizer

    package init(_ l10n: Localizer) { self.l10n = l10n }

    /// What is tested, what is not, and the adapter's own notes.
    package func notes(_ greeting: Greeting, _ probe: StageProbe) -> [String] {
        var notes = [say("attach.testing", "stages" => tested(probe))]
        if let reason = reason(forLimitOf: probe, greeting) {
            let rest = say(.member(probe.stage.rawValue, of: "attach.remaining"))
            notes.append(say("attach.notTesting", "stages" => rest, "reason" => reason))
        }
        if probe.limit == .failed, let obstacle = probe.obstacle {
            notes.append(sentence(obstacle.finding))
        }
        return notes + greeting.notes
    }

    func tested(_ probe: StageProbe) -> String {
        say(.member(probe.stage.rawValue, of: "attach.tested"))
    }

    /// Why the later stages are not tested, as a clause; nil if there are none.
    func reason(forLimitOf probe: StageProbe, _ greeting: Greeting) -> String? {
        guard probe.stage < .snapshots else { return nil }
        let isAdaptersStage = probe.stage == min(greeting.written ?? greeting.stage, greeting.stage)
        if isAdaptersStage, [.adapter, .notSeen, .notReached].contains(probe.limit),
            let reason = greeting.untestedReason
        {
            return reason
        }
        return probe.limit == .notSeen
            ? say(.member(probe.stage.rawValue, of: "attach.untested"))
            : say(.member(probe.limit.rawValue, of: "attach.limit"))
    }

    // MARK: Findings

    /// What happened, including where in the code if that is known.
    package func sentence(_ finding: AttachFinding) -> String {
        let node = finding.node?.description ?? ""
        switch finding.kind {
        case .violation(let violation): return sentence(violation, by: finding.node ?? .none)
        case .problem(let problem): return sentence(problem, node)
        case .observed(let violation): return sentence(violation, node)
        case .store(let violation, _): return StoreNarrator(l10n).sentence(violation, node)
        case .stall(let stall):
            return StallNarrator(l10n: l10n).sentences(stall).joined(separator: " ")
        case .endlessMessages(let kind, isCycle: true):
            return say(
                "attach.says.endlessCycle",
                "node" => node, "kind" => MessageDescription(l10n: l10n).name(kind),
                "limit" => AttachFinding.endlessRepeatCount)
        case .endlessMessages(let kind, isCycle: false):
            return say(
                "attach.says.endlessMessages",
                "node" => node, "kind" => MessageDescription(l10n: l10n).name(kind),
                "limit" => AttachFinding.endlessMessageCount)
        }
    }

    /// What happened, in one sentence.
    package func headline(_ finding: AttachFinding) -> String {
        let text = sentence(finding)
        // A panic's message may have periods of its own.
        guard finding.problem == nil, let end = text.firstRange(of: ". ") else { return text }
        return String(text[...end.lowerBound])
    }

    /// Which of the user's fields the adapter has taken for the values in a finding.
    /// - Returns: nil if the finding rests on no guess, or if the fields' names say it all.
    package func guesses(behind finding: AttachFinding, _ greeting: Greeting) -> String? {
        let readings: [String] = finding.premises.compactMap { premise in
            guard let field = greeting.guessedFields[premise], !premise.hasPaperName(in: field)
            else {
                return nil
            }
            let meaning = say(.member(premise.rawValue, of: "attach.premise"))
            return say(
                "attach.reading",
                "field" => PrintedOutput.line(field, limit: 80), "meaning" => meaning)
        }
        return readings.isEmpty ? nil : say("attach.guessed", "readings" => l10n.series(readings))
    }

    /// The violated rule with its section of the paper; nil for a problem in the code.
    package func rule(of finding: AttachFinding) -> String? {
        switch finding.kind {
        case .observed(.matchIndexTooHigh): say("attach.matchRule")
        case .observed(.appendWithoutLeading): say("attach.senderRule")
        case .violation, .observed, .store:
            finding.rule.map { RuleFormatter(l10n).statementWithSource($0, toAuthors: true) }
        case .stall(let stall): StallNarrator(l10n: l10n).rule(stall)
        case .problem, .endlessMessages: nil
        }
    }

    /// The lesson that shows the violated rule at work; nil if none does.
    func lesson(for finding: AttachFinding) -> String? {
        if case .observed(.matchIndexTooHigh) = finding.kind {
            return Rule.acknowledgeWhatMatched.row.lesson
        }
        if case .store(.wrongColumnFamily, _) = finding.kind { return nil }
        if case .observed(.committedUnsaved) = finding.kind { return nil }
        if case .store(let violation, let function) = finding.kind {
            return StoreNarrator(l10n).lesson(for: violation, in: function)
                ?? finding.rule?.row.lesson
        }
        // The lessons on these two rules are about a crash. This one has a late snapshot.
        if finding.rule == .appliedGrows { return "tinykv-2c-raft-snapshots" }
        return finding.rule == .applyInOrder ? nil : finding.rule?.row.lesson
    }

    private func sentence(_ violation: AttachViolation, _ node: String) -> String {
        switch violation {
        case .matchIndexTooHigh(let follower, let match, let acknowledged?, let term):
            say(
                "attach.says.matchTooHigh",
                "node" => node, "other" => "\(follower)", "match" => match, "index" => acknowledged,
                "term" => term)
        case .matchIndexTooHigh(let follower, let match, nil, let term):
            say(
                "attach.says.matchUnfounded",
                "node" => node, "other" => "\(follower)", "match" => match, "term" => term)
        case .appendWithoutLeading(let term, let to):
            say(
                "attach.says.appendWithoutLeading", "node" => node, "other" => "\(to)",
                "term" => term)
        case .acceptedWithoutStoring(let leader, let match, let last):
            say(
                "attach.says.acceptedWithoutStoring",
                "node" => node, "other" => "\(leader)", "match" => match, "last" => last)
        case .acceptedOtherEntry(let leader, let index, let term, let own):
            say(
                "attach.says.acceptedOtherEntry",
                "node" => node, "other" => "\(leader)", "index" => index, "term" => term,
                "own" => own)
        case .acknowledgedBeyondSnapshot(let index, let last):
            say("attach.says.beyondSnapshot", "node" => node, "index" => index, "last" => last)
        case .acceptedMissingEntry(let leader, let index):
            say(
                "attach.says.acceptedMissingEntry",
                "node" => node, "other" => "\(leader)", "index" => index)
        case .acknowledgedEntryLost(let index):
            say("attach.says.acknowledgedEntryLost", "node" => node, "index" => index)
        case .yieldedToOldTerm(let kind, let sender, let theirs, let own):
            say(
                "attach.says.yieldedToOldTerm",
                "node" => node, "other" => "\(sender)", "kind" => kind.name, "old" => theirs,
                "term" => own)
        case .leaderCommittedBeyondLog(let commit, let last):
            say("attach.says.leaderBeyondLog", "node" => node, "index" => commit, "last" => last)
        case .committedUnsaved(let index, let last):
            say("attach.says.committedUnsaved", "node" => node, "index" => index, "last" => last)
        case .keptLeading(let old, let new):
            say("attach.says.keptLeading", "node" => node, "old" => old, "term" => new)
        case .appliedAfterSnapshot(let index, let snapshot):
            say(
                "attach.says.appliedAfterSnapshot",
                "node" => node, "index" => index, "last" => snapshot)
        case .keptConflictingEntries(let index):
            say("attach.says.keptConflictingEntries", "node" => node, "index" => index)
        case .snapshotWentBack(let old, let new, let last):
            say(
                "attach.says.snapshotWentBack",
                "node" => node, "old" => old, "index" => new, "last" => last)
        case .misstatedLog, .campaignNotSaved, .timerNeverExpired, .stayedCandidate, .voteLost:
            sentence(aboutCampaign: violation, node)
        }
    }

    private func sentence(aboutCampaign violation: AttachViolation, _ node: String) -> String {
        switch violation {
        case .stayedCandidate(let kind, let leader, let term):
            say(
                "attach.says.stayedCandidate",
                "node" => node, "other" => "\(leader)", "kind" => kind.name, "term" => term)
        case .misstatedLog(let stated, let actual):
            say(
                "attach.says.misstatedLog",
                "node" => node, "index" => stated.index,
                "term" => stated.term.map(String.init) ?? "?", "last" => actual.index,
                "lastTerm" => actual.term.map(String.init) ?? "?")
        case .voteLost(let term): say("attach.says.voteLost", "node" => node, "term" => term)
        case .campaignNotSaved(let term, let restored):
            say(
                "attach.says.campaignNotSaved", "node" => node, "term" => term,
                "restored" => restored)
        case .timerNeverExpired(let milliseconds, let refusals):
            say(
                "attach.says.timerNeverExpired",
                "node" => node, "time" => StallNarrator.seconds(milliseconds),
                "refusals" => refusals)
        default: sentence(violation, node)
        }
    }

    private func sentence(_ violation: LogViolation, by node: NodeID) -> String {
        func name(_ server: Int) -> String { NodeID(server + 1).description }
        // A log shows only what one server believed. These know what the cluster had committed.
        switch violation {
        case .log(.truncated(_, _, let kept, nil)):
            return say("attach.says.deletedCommitted", "node" => "\(node)", "index" => kept + 1)
        case .log(.replacedCommitted(let index, _, _)):
            return say("attach.says.deletedCommitted", "node" => "\(node)", "index" => index)
        case .vote(.twice(let term, let first, node.arrayIndex)):
            return say(
                "attach.says.ownVoteSecond",
                "node" => "\(node)", "term" => term, "other" => name(first))
        case .term(.forgotten(let from, let to)):
            return say(
                "attach.says.termForgotten", "node" => "\(node)", "term" => to, "old" => from)
        case .log(.oldSnapshot(let index, let last)):
            return say(
                "attach.says.oldSnapshot", "node" => "\(node)", "index" => index, "last" => last)
        case .log(.differs(let index, let term, let other)):
            return say(
                "attach.says.logsDiffer",
                "node" => "\(node)", "index" => index, "term" => term, "other" => name(other))
        case .commit(.unchecked(let index, let own, let theirs, _)):
            return say(
                "attach.says.committedUnlikeLeader",
                "node" => "\(node)", "index" => index, "own" => own, "theirs" => theirs)
        case .service(.decreased(let reached, let last)):
            // Only a snapshot causes this. The node's own lastApplied may not have changed.
            return say(
                "attach.says.appliedOldSnapshot",
                "node" => "\(node)", "index" => reached, "last" => last)
        case .service(.againAfterRestart(let index, let restored)):
            return say(
                "attach.says.appliedAgain", "node" => "\(node)", "index" => index,
                "last" => restored)
        default:
            var report = RunReport()
            report.names = (0..<AttachSetup.nodeCounts.upperBound).map(name)
            return FindingNarrator(report: report, l10n: l10n).sentence(violation, "\(node)")
        }
    }

    /// - Parameter node: who had the problem.
    package func sentence(_ problem: NodeProblem, _ node: String) -> String {
        var text = say(.member(problem.kind.rawValue, of: "attach.problem"), "node" => node)
        // The explanation of a deadlock has the lines that matter, each in its role.
        let isLocated: Bool =
            problem.kind == .deadlock && problem.locations.contains { problem.message.contains($0) }
        let locations: [String] = isLocated ? [] : problem.locations
        if let innermost = locations.first {
            text = say("attach.problem.at", "problem" => text, "location" => innermost)
        }
        if locations.count > 1 {
            let callers = locations.dropFirst().joined(separator: ", ")
            text = say("attach.problem.calledFrom", "problem" => text, "callers" => callers)
        }
        guard !problem.message.isEmpty else {
            return say("attach.problem.plain", "problem" => text)
        }
        text = say("attach.problem.withMessage", "problem" => text, "message" => problem.message)
        let needsPeriod = !".!?".contains(text.last ?? " ")
        return needsPeriod ? say("attach.problem.plain", "problem" => text) : text
    }

    // MARK: Pauses

    /// Who waited where, without a final period.
    func waiter(at point: PausePoint, of node: NodeID) -> String {
        let parts = point.name.split(separator: "/").map(String.init)
        guard let location = point.location else {
            return point.operation == .read
                ? say("attach.pause.reader", "node" => "\(node)")
                : say("attach.pause.caller", "node" => "\(node)", "method" => parts.last ?? "")
        }
        let step = say(.member(point.operation.rawValue, of: "attach.operation"))
        return say(
            "attach.pause.goroutine",
            "node" => "\(node)", "function" => parts.first ?? "", "location" => location,
            "step" => step)
    }

    // MARK: Errors

    package func message(unknownPoint name: String, _ greeting: Greeting) -> String {
        let name = PrintedOutput.word(name)
        guard !greeting.points.isEmpty else {
            return say("attach.pause.unsupported", "point" => name)
        }
        let near = greeting.points.filter { $0.name.hasPrefix(name.prefix { $0 != "/" }) }
        let candidates: [PausePoint] = near.isEmpty ? greeting.points : near
        var names: [String] = candidates.prefix(12).map { point in
            point.location.map { "\(point.name) (\($0))" } ?? point.name
        }
        if names.count < candidates.count { names.append("…") }
        return say(
            "attach.pause.unknown", "point" => name, "points" => names.joined(separator: ", "))
    }

    /// Why a failure is not held against the Raft code.
    package func message(_ fault: AdapterFault) -> String {
        let reason =
            switch fault {
            case .stateMissing(let request):
                say("attach.protocol.stateMissing", "request" => request)
            case .activeInCrash: say("attach.protocol.activeInCrash")
            case .dummyEntry: say("attach.protocol.dummyEntry")
            case .unknownReceiver: say("attach.protocol.unknownReceiver")
            case .replyWithoutCall(let call):
                say("attach.protocol.replyWithoutCall", "call" => call)
            case .unknownCommand(let command):
                say("attach.protocol.unknownCommand", "command" => command)
            }
        return say("attach.protocol.fault", "reason" => reason)
    }

    /// What is wrong with a command, without its line number.
    package func message(_ error: ScheduleError) -> String {
        let expected =
            switch error.expected {
            case .command:
                say(
                    "attach.expected.command",
                    "names" => ScheduleParser.commandNames.joined(separator: ", "))
            case .option: say("attach.expected.option")
            case .arrow: say("attach.expected.arrow")
            case .duration: say("attach.expected.duration")
            case .point: say("attach.expected.point")
            case .endOfLine: say("attach.expected.endOfLine")
            case .node(let count): say("attach.expected.node", "last" => count)
            case .number(let range):
                say("attach.expected.number", "low" => range.lowerBound, "high" => range.upperBound)
            }
        guard let found = error.found else { return say("attach.missing", "expected" => expected) }
        return say("attach.unexpected", "expected" => expected, "found" => String(found.prefix(40)))
    }

    package func message(_ error: ProtocolError) -> String {
        if error.reason == .unflushed { return say("attach.protocol.unflushed") }
        let reason =
            switch error.reason {
            case .expected(let values):
                say("attach.protocol.expected", "values" => values, "column" => error.column)
            case .missing(let field): say("attach.protocol.missing", "field" => field)
            case .surplus, .unflushed: say("attach.protocol.surplus")
            case .unsupportedVersion(let version):
                say("attach.protocol.version", "theirs" => version, "ours" => Greeting.version)
            }
        return say("attach.protocol.violated", "reason" => reason, "line" => error.line)
    }
}

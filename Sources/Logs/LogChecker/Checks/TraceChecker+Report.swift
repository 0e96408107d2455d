extension TraceChecker {
    /// Builds the report. It names one cause, and lists later violations as its consequences.
    /// - Parameter proven: the same run without the lines whose meaning was guessed, if it has any.
    func report(_ names: [String], _ tester: TesterOutput, proven: TraceChecker?) -> RunReport {
        var report = RunReport(name: tester.name ?? name)
        report.names = names
        // If membership changes, the logged size holds only at one time, so count the servers too.
        let observed = membersChanged ? servers.count { $0.state.term != nil || $0.starts > 0 } : 0
        report.serverCount = max(serverCount, observed)
        report.highestTerm = highestTerm
        report.eventCount = eventCount
        report.lateLines = lateLines
        report.failure = tester.failure?.message
        report.hasFailed = tester.hasFailed
        report.unlogged = unlogged
        report.isMisread = proven != nil && report.serverCount > tester.maxServers
        var findings = findings.map { $0.checked(against: proven) }
        if report.isMisread { findings.removeAll { $0.guess != nil } }
        if let failure = tester.failure,
            let (violation, isProof) = TesterVerdict.violation(
                in: failure.message, frame: tester.frame)
        {
            findings.append(
                LogFinding(
                    violation: violation, server: nil, line: failure.line, isDoubtful: !isProof,
                    evidence: .lines))
        }
        report.gap = completeness.gap
        // Free text omits more than a trace does.
        if completeness.gap != nil || isFreeText { findings.removeAll { $0.evidence == .wholeLog } }
        if !logsMembership, hasLatecomer {
            findings.removeAll(where: \.violation.dependsOnMajority)
        }
        for (index, finding) in findings.enumerated()
        where isUnsure(finding) || !logsMembership && finding.violation.dependsOnMajority {
            findings[index].isDoubtful = true
        }
        // Sort by line; findings on the same line stay in the order in which they were found.
        let sorted = findings.sorted { $0.line < $1.line }
        let sure = sorted.filter { !$0.isDoubtful }
        report.cause = sure.first ?? sorted.first
        report.verdict = sure.isEmpty ? (sorted.isEmpty ? .none : .suspicious) : .broken
        report.consequences = Array(sure.dropFirst())
        report.note(completeness.exceededLimit)
        if serverCount > ShadowRaft.maxServers, seen.contains(.requests) {
            report.note(ExceededLimit(.serverCount))
        }
        return report
    }

    /// Whether a gap in the log could explain a finding.
    private func isUnsure(_ finding: LogFinding) -> Bool {
        switch finding.evidence {
        case .lines: completeness.isWrapped
        case .order: completeness.isWrapped || completeness.isSwapped
        case .sequence:
            completeness.isWrapped || completeness.isSwapped || isFreeText
                || completeness.mayLackLines(before: finding.line)
        case .wholeLog: completeness.gap != nil || isFreeText
        }
    }

    private var unlogged: [UnloggedData] {
        let hasStates = seen.contains(.states)
        let hasSentVotes = seen.contains(.sentVoteReplies)
        let hasSentAppends = seen.contains(.sentAppendReplies)
        let isLogged: KeyValuePairs<UnloggedData, Bool> = [
            .states: hasStates,
            .terms: !hasStates || seen.contains(.terms),
            .starts: !seen.contains(.silentStarts),
            .candidates: !hasStates || leaders.isEmpty || seen.contains(.candidates),
            .logs: seen.contains(.logs),
            (hasSentVotes ? .voteReplyArrivals : .voteReplies): seen.contains(.voteReplies),
            (hasSentAppends ? .appendReplyArrivals : .appendReplies): seen.contains(.appendReplies),
            .applies: seen.contains(.applies),
        ]
        return isLogged.filter { !$0.value }.map(\.key)
    }
}

extension LogFinding {
    /// The finding, made doubtful if it does not also show in the run without guessed lines.
    fileprivate func checked(against proven: TraceChecker?) -> LogFinding {
        let same = proven?.findings.first { $0.line == line && $0.violation.rule == violation.rule }
        var finding = self
        if proven == nil || same != nil { finding.guess = nil }
        if proven != nil, same?.isDoubtful != false { finding.isDoubtful = true }
        return finding
    }
}

/// A violation that the next lines may still explain: a state can be half updated between two
/// locks, and lines that belong together can be printed one after the other.
struct PendingFinding: Sendable {
    /// What would clear the server of the violation.
    enum Excuse: Sendable {
        /// The server turns out to be no longer a leader, or no longer a candidate.
        case leaves(ServerRole)
        case reaches(term: Int)
        case commits(index: Int)
        case applies(beyond: Int)
        /// The servers applied different commands, which explains why their data differs.
        case otherCommands
        /// The leader went straight on to commit an entry of its own term.
        case commitsOwnTerm(TermLog?)
        case campaigns(candidate: ServerID, term: Int)
        case votesForItself
        case covers(index: Int)
        /// Its log, printed a little later, fits the AppendEntries after all.
        case matches(ObservedMessage)
        /// No majority answered the leader's last heartbeats, which it may only log later.
        case losesQuorum(since: Double)
    }

    var finding: LogFinding
    var excuse: Excuse
    var location: LogLocation
    /// How many more lines from the same server confirm the finding; if nil, only time does.
    var linesLeft: Int?
}

extension TraceChecker {
    mutating func deferFinding(
        _ violation: LogViolation, _ server: ServerID, unless excuse: PendingFinding.Excuse,
        patience: Int? = nil, isSure: Bool = true
    ) {
        guard pendingFindings.count < 64 else { return noteLimit(.undecided) }
        var finding = finding(violation, server, at: location)
        finding.isDoubtful = !isSure
        pendingFindings.append(
            PendingFinding(
                finding: finding, excuse: excuse, location: location, linesLeft: patience))
    }

    mutating func resolvePendingFindings(after event: ObservedEvent) {
        guard !pendingFindings.isEmpty else { return }
        var open: [PendingFinding] = []
        for var pending in pendingFindings {
            guard event.location.line > pending.location.line else {
                open.append(pending)
                continue
            }
            if isExcused(pending) { continue }
            if event.server == pending.finding.server, let left = pending.linesLeft {
                pending.linesLeft = left - 1
            }
            if pending.linesLeft == 0 || !isSoon(event.location, after: pending.location) {
                add(pending.finding)
            } else {
                open.append(pending)
            }
        }
        pendingFindings = open
    }

    /// Resolves everything still pending, once no more lines can explain it.
    mutating func resolveAllPending() {
        for pending in pendingFindings where !isExcused(pending) && !pending.waitsForState {
            var finding = pending.finding
            finding.isDoubtful = finding.isDoubtful || pending.dependsOnOthers
            add(finding)
        }
        pendingFindings = []
        resolvePendingMajorities()
        resolveRivalVotes()
        if earlyDecisions.count > 2, lateLines == 0 {
            earlyDecisions[0].isDoubtful = !seen.contains(.requests)
            add(earlyDecisions[0])
        }
    }

    private func isExcused(_ pending: PendingFinding) -> Bool {
        guard let server = pending.finding.server else { return false }
        let state = servers[server].state
        switch pending.excuse {
        case .leaves(let role): return state.role != role
        case .reaches(let term): return state.term ?? 0 >= term
        case .commits(let index): return state.commit ?? 0 >= index
        case .otherCommands: return findings.contains { $0.violation.rule == .sameCommands }
        case .applies(let index):
            return max(state.applied ?? 0, servers[server].lastApplied ?? 0) > index
        case .commitsOwnTerm(let log):
            guard let commit = state.commit, let log else { return true }
            return state.log == log && log.term(at: commit) == state.term
        case .campaigns(let candidate, let term):
            return servers[candidate].last(asCandidateIn: term) != nil
        case .votesForItself: return state.vote == .server(server)
        case .covers(let index): return servers[server].snapshot >= index
        case .losesQuorum(let start): return reachableCount(by: server, since: start) < majority
        case .matches(let append):
            return reasonToReject(of: append, in: state) == nil
                && keptConflict(with: append, in: state) == nil
        }
    }
}

extension PendingFinding {
    /// Whether only a later state can confirm it.
    fileprivate var waitsForState: Bool { if case .applies = excuse { true } else { false } }

    /// Whether it depends on what other servers print.
    fileprivate var dependsOnOthers: Bool {
        switch excuse {
        case .campaigns(let candidate, _): candidate != finding.server
        default: false
        }
    }
}

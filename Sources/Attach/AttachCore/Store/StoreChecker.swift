import LogEvents
import RaftCore

/// Checks the store around each node's Raft: its disk here, and its clients in `ClientChecker`.
///
/// A disk is judged only when its node is between two Readys and has no snapshot left to apply, so
/// the order of the writes is free. What no Ready has handed over is not the store's to save.
struct StoreChecker {
    struct Node {
        var disk = ReportedDisk()
        var handed = StoreReport.Handed()
        var tasks: [String] = []
        var waits = false
        /// The truncated index at the last check.
        var truncated = 0
        /// Since the last check: whether anything has changed, the replies that were sent, and what
        /// the node was working on.
        var hasChanged = false
        var promises: [NodeMessage] = []
        var hasSnapshot = false
        var givenTerms: [Int: Int] = [:]
    }

    private(set) var nodes: [Node]
    private var clients: ClientChecker
    private let base: Int

    init(_ setup: AttachSetup) {
        nodes = Array(repeating: Node(), count: setup.nodeCount)
        (clients, base) = (ClientChecker(base: setup.base), setup.base)
    }

    /// - Parameters:
    ///   - raft: the checker of Raft's own rules, which has already seen this step.
    ///   - found: what that has found.
    /// - Returns: all findings of the step, with causes before their consequences.
    mutating func check(_ step: NodeStep, _ raft: StepChecker, after found: [AttachFinding])
        -> [AttachFinding]
    {
        guard !step.answer.isFatal else { return found }
        let (server, report) = (step.node.arrayIndex, step.answer.store)
        let wasWaiting = nodes[server].waits
        take(step, into: &nodes[server])
        clients.take(step, raft)
        // A store that has not waited for the task may finish the job in its next Ready.
        let isApplying =
            nodes[server].tasks.contains("apply")
            || report?.ran?.name == "apply" && !wasWaiting
        let isSettled = !step.answer.isBusy && !isApplying && step.request.action != .crash
        var disk: [(StoreViolation, LabFunction)] = []
        var rest = clients.checkReplies(of: step, raft)
        if report?.hasCrashed == true {
            disk = checkPromises(of: nodes[server]).map { [($0, .handleRaftReady)] } ?? []
        } else if isSettled, nodes[server].hasChanged {
            let node = nodes[server]
            let suspect: LabFunction? =
                node.hasSnapshot ? .applySnapshot : report?.ran?.name == "gc" ? .compactLog : nil
            disk =
                (checkRecords(of: node, raft)
                ?? checkPromises(of: node).map { ($0, .saveReadyState) })
                .map { [($0.0, suspect ?? $0.1)] } ?? []
            let data = clients.checkData(on: node.disk, of: step.node, raft)
                .map {
                    $0.isWarning || suspect != nil ? $0 : clients.wrongColumnFamily(in: step) ?? $0
                }
            rest = (data.map { [($0, suspect ?? .handleRaftReady)] } ?? []) + rest
            nodes[server].truncated = node.disk.applyState?.truncatedIndex ?? 0
        }
        if isSettled || report?.hasCrashed == true {
            (nodes[server].hasChanged, nodes[server].hasSnapshot) = (false, false)
            (nodes[server].promises, nodes[server].givenTerms) = ([], [:])
        }
        func finding(_ item: (StoreViolation, LabFunction)) -> AttachFinding {
            AttachFinding(.store(item.0, item.1), node: step.node, isWarning: item.0.isWarning)
        }
        // Raft's rules are checked on the disk, so a wrong disk comes first.
        return disk.map(finding) + found.filter(\.concernsStore) + rest.map(finding)
    }

    private func take(_ step: NodeStep, into node: inout Node) {
        if step.request.action == .restart { node.hasChanged = true }
        if step.request.action == .crash { (node.tasks, node.givenTerms) = ([], [:]) }
        if !step.answer.applied.isEmpty { node.hasChanged = true }
        for flight in step.sent where flight.message.isSuccess == true {
            guard [.voteReply, .appendReply].contains(flight.message.kind) else { continue }
            node.promises.append(flight.message)
            node.hasChanged = true
        }
        guard let report = step.answer.store else { return }
        for write in report.writes { node.disk.take(write) }
        node.hasSnapshot = node.hasSnapshot || report.hasSnapshot || report.tasks.contains("apply")
        node.givenTerms.merge(report.givenTerms) { _, later in later }
        (node.handed, node.tasks) = (report.handed, report.tasks)
        (node.waits, node.hasChanged) = (report.waits, true)
    }

    /// Checks that the log, RaftLocalState and RaftApplyState agree.
    private func checkRecords(of node: Node, _ raft: StepChecker) -> (StoreViolation, LabFunction)?
    {
        let (disk, handed) = (node.disk, node.handed)
        guard let local = disk.localState else {
            let isAstray = disk.has(.localState, in: .kv)
            return (
                .recordMissing(name: "RaftLocalState", isInOtherEngine: isAstray), .saveReadyState
            )
        }
        guard let apply = disk.applyState, disk.has(.regionState, in: .kv) else {
            let (name, key): (String, StoreWrite.Key) =
                disk.applyState == nil
                ? ("RaftApplyState", .applyState) : ("RegionLocalState", .regionState)
            // Only clearMeta deletes these.
            return (
                .recordMissing(name: name, isInOtherEngine: disk.has(key, in: .raft)),
                .applySnapshot
            )
        }
        let (truncated, last) = (apply.truncatedIndex, local.lastIndex)
        if truncated < node.truncated {
            return (.truncatedWentBack(from: node.truncated, to: truncated), .compactLog)
        }
        if truncated > apply.applied {
            return (
                .truncatedBeyondApplied(truncated: truncated, applied: apply.applied), .compactLog
            )
        }
        if apply.applied > last {
            // Raft itself may have deleted applied entries, which its own rules show.
            if last == handed.lastIndex, apply.applied <= raft.committed.lastIndex { return nil }
            return (.appliedBeyondLast(applied: apply.applied, last: last), .saveReadyState)
        }
        if let term = raft.committed.term(at: truncated), term != apply.truncatedTerm {
            return (
                .wrongTruncatedTerm(index: truncated, saved: apply.truncatedTerm, actual: term),
                .compactLog
            )
        }
        return checkEntries(of: node, local, apply).map { ($0, .append) }
    }

    /// Checks that the disk has the entries that Raft has handed over, and no others.
    private func checkEntries(
        of node: Node, _ local: ReportedDisk.LocalState, _ apply: ReportedDisk.ApplyState
    ) -> StoreViolation? {
        let (disk, handed) = (node.disk, node.handed)
        let (truncated, last) = (apply.truncatedIndex, local.lastIndex)
        if last > handed.lastIndex, handed.lastIndex > truncated {
            return .staleTail(saved: last, actual: handed.lastIndex)
        }
        if let hole = (truncated + 1..<last + 1).first(where: { disk.terms[$0] == nil }) {
            return .entryMissing(index: hole, truncated: truncated, last: last)
        }
        for (index, term) in node.givenTerms.sorted(by: <)
        where index > truncated && index <= min(last, handed.lastIndex) && disk.terms[index] != term
        {
            return .entryNotWritten(index: index, term: term)
        }
        let term = last == truncated ? apply.truncatedTerm : disk.terms[last] ?? 0
        // The skeleton starts a region with LastTerm 0.
        if term != local.lastTerm, last != base {
            return .wrongLastTerm(index: last, saved: local.lastTerm, actual: term)
        }
        guard last == handed.lastIndex, last > truncated, term != handed.lastTerm else {
            return nil
        }
        return .entryNotWritten(index: last, term: handed.lastTerm)
    }

    /// Checks that a restart would lose no vote and no entry that the node has acknowledged.
    private func checkPromises(of node: Node) -> StoreViolation? {
        guard let local = node.disk.localState else { return nil }
        for reply in node.promises {
            guard let term = reply.term, term >= local.term, term <= node.handed.term else {
                continue
            }
            if term > local.term { return .termNotSaved(term: term, saved: local.term) }
            let candidate = Int(reply.to.rawValue)
            if reply.kind == .voteReply, node.handed.vote == candidate, local.vote != candidate {
                return .voteNotSaved(candidate: reply.to, term: term)
            }
            let index = min(reply.index ?? 0, node.handed.lastIndex)
            if index > local.lastIndex {
                return .entriesNotSaved(index: index, last: local.lastIndex)
            }
        }
        return nil
    }
}

extension AttachFinding {
    /// Whether it counts while a store is tested. Raft's other rules are tested without one. After
    /// these, the clients would see something wrong that is not the store's fault.
    fileprivate var concernsStore: Bool {
        switch kind {
        case .violation(.commit(.differentEntry)), .violation(.commit(.unchecked)),
            .violation(.commit(.withoutMajority)), .violation(.service(.differentCommand)),
            .violation(.log(.differs)), .violation(.log(.leadsWithoutCommitted)),
            .violation(.log(.replacedCommitted)), .violation(.log(.truncated(_, _, _, nil))),
            .violation(.vote(.secondLeader)), .problem:
            true
        default: false
        }
    }
}

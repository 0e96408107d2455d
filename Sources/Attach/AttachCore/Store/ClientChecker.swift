import LogEvents
import RaftCore

/// Checks what the clients of a store are told, and the data that they would read.
///
/// Writes take effect in the order of the log. A read must show a state between the newest one that
/// any client had seen when the read began and the newest committed one. That is linearizability.
struct ClientChecker {
    private struct Request {
        let operation: ClientOperation
        let node: NodeID
        /// The newest index that a client had seen when it began.
        let since: Int
        /// The index of its entry; nil if it has none.
        let index: Int?
        var isAnswered = false
    }

    private let base: Int
    /// By their command numbers.
    private var requests: [Int: Request] = [:]
    /// The requests whose nodes have not restarted since, and so still have their callbacks.
    private var open: Set<Int> = []
    /// The data after each committed entry, from `base` on.
    private var states: [[String: String]] = [[:]]
    private var seen: Int

    init(base: Int) { (self.base, seen) = (base, base) }

    private var lastIndex: Int { base + states.count - 1 }

    mutating func take(_ step: NodeStep, _ raft: StepChecker) {
        if case .propose(let command, let operation?) = step.request.action {
            requests[command] = Request(
                operation: operation, node: step.node, since: seen, index: step.answer.accepted)
            open.insert(command)
        } else if step.request.action == .restart {
            open = open.filter { requests[$0]?.node != step.node }
        }
        while let entry = raft.committed[lastIndex + 1] {
            var state = states[states.count - 1]
            if let effect = entry.command.flatMap({ requests[$0] })?.operation.effect {
                state[effect.key] = effect.value
            }
            states.append(state)
        }
    }

    // MARK: Data

    /// Data may be ahead of the applied index, because applying a write again does no harm.
    func checkData(on disk: ReportedDisk, of node: NodeID, _ raft: StepChecker) -> StoreViolation? {
        guard let saved = disk.applyState?.applied, saved >= base,
            case let applied = max(saved, raft[node].applied), applied <= lastIndex
        else { return nil }
        let expected = states[applied - base]
        for key in disk.data == expected ? [] : Set(expected.keys).union(disk.data.keys).sorted() {
            let stored = disk.data[key]
            let isAhead = requests.values.contains { request in
                request.index ?? 0 > applied
                    && request.operation.effect.map { $0 == (key, stored) } == true
            }
            guard stored != expected[key], !isAhead else { continue }
            return .wrongData(applied: applied, key: key, stored: stored, expected: expected[key])
        }
        return (saved + 1..<applied + 1).first { states[$0 - base] != states[$0 - base - 1] }
            .map { .appliedNotSaved(index: $0, saved: saved) }
    }

    /// Explains wrong data by a write of this step that went to another column family.
    func wrongColumnFamily(in step: NodeStep) -> StoreViolation? {
        let applied = step.answer.applied.compactMap { requests[$0.command]?.operation }
        for write in step.answer.store?.writes ?? [] {
            guard case .data(let key) = write.place.key else { continue }
            let used = ClientOperation.parts(of: key)
            let candidates = applied.filter {
                guard let effect = $0.effect else { return false }
                return ClientOperation.parts(of: effect.key).name == used.name
                    && effect.value == write.value
            }
            guard let operation = candidates.first,
                !candidates.contains(where: { $0.effect?.key == key })
            else { continue }
            let requested = ClientOperation.parts(of: operation.words[1]).family
            return .wrongColumnFamily(operation, used: used.family, requested: requested)
        }
        return nil
    }

    // MARK: Replies

    mutating func checkReplies(of step: NodeStep, _ raft: StepChecker)
        -> [(StoreViolation, LabFunction)]
    {
        var found: [(StoreViolation, LabFunction)] = []
        let replies = step.answer.store?.replies ?? []
        for reply in replies {
            guard let request = requests[reply.command] else { continue }
            requests[reply.command]?.isAnswered = true
            let isAtOnce =
                step.request.action == .propose(command: reply.command, request.operation)
            let violation =
                check(reply, to: request, raft)
                ?? (request.isAnswered ? .answeredTwice(request.operation) : nil)
            if let violation {
                found.append((violation, isAtOnce ? .proposeRaftCommand : .handleRaftReady))
            }
        }
        for entry in step.answer.applied where open.contains(entry.command) {
            guard let request = requests[entry.command], request.node == step.node else { continue }
            let (operation, state) = (request.operation, raft[step.node].state)
            if !request.isAnswered {
                found.append((.neverAnswered(operation, index: entry.index), .handleRaftReady))
            } else if state?.role == .leader, state?.term == raft.committed.term(at: entry.index),
                let error = replies.first(where: { $0.command == entry.command })?.error
            {
                found.append((.errorAfterApply(operation, error: error), .handleRaftReady))
            }
        }
        return found
    }

    /// An error is never a failure, because the client tries again.
    private mutating func check(
        _ reply: StoreReport.Reply, to request: Request, _ raft: StepChecker
    ) -> StoreViolation? {
        let operation = request.operation
        guard reply.error == nil else { return nil }
        if !reply.operation.isEmpty, reply.operation != operation.words[0] {
            return .answerToAnother(operation, kind: reply.operation)
        }
        if let part = reply.lacks { return .incompleteAnswer(operation, lacks: part) }
        // The entries that the node has committed are unknown if a crash has hidden some.
        guard raft[request.node].applied <= lastIndex else { return nil }
        guard operation.effect == nil else {
            let committed = request.index.flatMap { raft.committed[$0] }
            guard let committed, committed.command == reply.command else {
                return .successWithoutCommit(
                    operation, index: request.index, isReplaced: committed != nil)
            }
            seen = max(seen, committed.index)
            return nil
        }
        func visible(at index: Int) -> [String: String] {
            let state = states[index - base]
            guard case .get(let key) = operation else { return state }
            return state.filter { $0.key == key }
        }
        let allowed = request.since...lastIndex
        guard let index = allowed.first(where: { visible(at: $0) == reply.values }) else {
            return .staleRead(
                operation, got: reply.values, expected: visible(at: request.since),
                since: request.since)
        }
        seen = max(seen, index)
        return nil
    }
}

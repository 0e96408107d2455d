import RaftCore

/// Something that a condition asks about, and that is not known of an observed cluster.
package struct Unknown: Hashable, Sendable {
    /// The node that has not reported it; `NodeID.none` if only a simulation knows it.
    package let node: NodeID
    /// Its name in the script language, such as `commit` or `quiet`.
    package let name: String

    /// The value with which it appears in a `Finding`.
    fileprivate static let value = "unknown"

    var finding: Finding { .field(node, name, value: Unknown.value) }
}

extension Finding {
    /// What is unknown, if that is why a condition was refused.
    package var unknown: Unknown? {
        guard case .field(let node, let name, Unknown.value) = self else { return nil }
        return Unknown(node: node, name: name)
    }
}

/// Conditions on an observed cluster, which are true, false or unknown.
extension Simulation {
    /// - Returns: nil if the answer depends on something unknown.
    package func answer(_ condition: Condition, since before: SentCounts) -> Bool? {
        func combine(_ parts: [Condition], deciding: Bool) -> Bool? {
            let answers = parts.map { answer($0, since: before) }
            return answers.contains(deciding) ? deciding : answers.contains(nil) ? nil : !deciding
        }
        guard isObserved else { return evaluate(condition, since: before) }
        switch condition {
        case .not(let inner): return answer(inner, since: before).map { !$0 }
        case .and(let all): return combine(all, deciding: false)
        case .or(let any): return combine(any, deciding: true)
        case _ where !unknowns(in: condition).isEmpty: return nil
        case .violation: return missteps.contains { !$0.isDoubtful }
        case .quiet: return network.isEmpty
        case .committed(let index): return lastCommitted.index >= index
        case .logsEqual(let one, let other):
            return haveSameLog([one, other].map { status(of: $0) })
        case .agree:
            let live = nodes.filter { $0.isUp }.map(NodeStatus.init)
            return haveSameLog(live.map { .some($0) })
                && live.allSatisfy { $0.applied == live[0].applied }
        default: return evaluate(condition, since: before)
        }
    }

    /// Compares the entries that are not compacted. An observed log's digest begins at its base.
    private func haveSameLog(_ statuses: [NodeStatus?]) -> Bool {
        let logs = statuses.compactMap { $0?.log }
        guard let first = logs.first, logs.count == statuses.count else { return false }
        return logs.allSatisfy { log in
            let start = max(log.firstIndex, first.firstIndex)
            return log.lastIndex == first.lastIndex
                && log.entries(from: start).map { $0.term }
                    == first.entries(from: start).map { $0.term }
        }
    }

    /// Whether a line of a script passes. A written line also does if it did before unknown values
    /// were refused, unless the script is strict.
    func accepts(_ condition: Condition, since before: SentCounts, isWritten: Bool) -> Bool {
        holds(condition, since: before)
            || isWritten && isObserved && !setup.isStrict && evaluate(condition, since: before)
    }

    /// Why there is no point in waiting for a condition: it needs something that is never known.
    package func refusal(toAwait condition: Condition) -> SessionRunner.Failure? {
        let never = needs(of: condition).first { !reportedFields.contains($0.field) }
        return never.map { .expectationFailed(condition, found: [$0.unknown.finding]) }
    }

    func unknowns(in condition: Condition) -> [Unknown] { needs(of: condition).map { $0.unknown } }

    /// A value that is unknown now, and the field that would have to be reported.
    private typealias Need = (unknown: Unknown, field: KnownFields)

    private func needs(of condition: Condition) -> [Need] {
        guard isObserved else { return [] }
        let (live, isLog) = (nodes.filter { $0.isUp }.map { $0.id }, source == .log)
        switch condition {
        case .not(let inner): return needs(of: inner)
        case .and(let all), .or(let all): return all.flatMap(needs)
        case .leader, .leaderIs: return leader == nil ? needs(.role, "role", of: live) : []
        case .leaders: return needs(.role, "role", of: live)
        case .role(let node, _, _):
            return resolve(node).flatMap(self.node)?.isUp == false ? [] : needs(.role, "role", node)
        case .number(let node, let field, _, _): return needs(field.known, field.rawValue, node)
        case .peer(let node, let field, _, _):
            return needs(field == .vote ? .vote : .inside, field.rawValue, node)
        case .alive(let node, _): return needs([], "alive", node)
        case .committed(let index):
            return lastCommitted.index >= index ? [] : needs(.commit, "commit", of: live)
        case .applied(_, let set): return needs(.applied, "applied", of: Array(resolve(set)))
        case .agree: return needs(.log, "log", of: live) + needs(.applied, "applied", of: live)
        case .logsEqual(let one, let other):
            return needs(.log, "log", one) + needs(.log, "log", other)
        case .violation:
            guard isLog, case .suspicious(let finding) = verdict else { return [] }
            return [(Unknown(node: finding.node, name: "violation"), KnownFields())]
        case .sent(let kind):
            let isUnseen = isLog && network.sentByKind[kind] == 0
            return isUnseen
                ? [(Unknown(node: .none, name: "sent \(kind.word)"), KnownFields())] : []
        case .quiet: return isLog ? simulatedOnly("quiet") : []
        case .count(let word, _, _):
            let isMembership = [.voters, .outgoing, .learners].contains(word)
            return isMembership && !isLog ? [] : simulatedOnly(word.rawValue)
        case .value, .noValue: return simulatedOnly("value")
        }
    }

    private func simulatedOnly(_ name: String) -> [Need] {
        [(Unknown(node: .none, name: name), .inside)]
    }

    private func needs(_ field: KnownFields, _ name: String, _ reference: NodeReference) -> [Need] {
        guard field != .inside else { return simulatedOnly(name) }
        return resolve(reference).map { needs(field, name, of: [$0]) } ?? needs(of: .leader)
    }

    private func needs(_ field: KnownFields, _ name: String, of ids: [NodeID]) -> [Need] {
        ids.filter { node($0)?.known.contains(field) == false }
            .map { (Unknown(node: $0, name: name), field) }
    }
}

extension NumberField {
    fileprivate var known: KnownFields {
        switch self {
        case .term: .term
        case .commit: .commit
        case .applied: .applied
        case .last: .last
        case .first, .truncated: .log
        case .deleted, .snapshot: .inside
        }
    }
}

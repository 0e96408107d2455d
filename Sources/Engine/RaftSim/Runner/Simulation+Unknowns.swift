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

/// What a condition needs to know.
extension Simulation {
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
            let isKnownIfAttached = [.voters, .outgoing, .learners, .cuts].contains(word)
            return isKnownIfAttached && !isLog ? [] : simulatedOnly(word.rawValue)
        case .value, .noValue: return simulatedOnly("value")
        case .changes, .fields, .progress: return fields(readBy: condition).flatMap(needs(toRead:))
        case .sentBetween(let kind, let from, let to):
            let namesLeader: Bool = from == .leader || to == .leader
            return needs(of: .sent(kind)) + (namesLeader ? needs(of: .leader) : [])
        }
    }

    private func needs(toRead field: FieldReference) -> [Need] {
        let (node, name) = (field.node, field.name.rawValue)
        switch field.name {
        case .role: return needs(of: .role(node, .equal, .down))
        case .vote: return needs(.vote, name, node)
        case .lead: return simulatedOnly(name)
        case .alive: return needs([], name, node)
        case .match, .next: return needs(progress: name, of: node)
        case .term, .commit, .applied, .first, .last, .truncated, .deleted, .snapshot:
            return needs(NumberField(rawValue: name)?.known ?? .inside, name, node)
        }
    }

    /// An adapter reports these numbers for all of a leader's followers, or never.
    private func needs(progress name: String, of reference: NodeReference) -> [Need] {
        guard source.isAttached else { return simulatedOnly(name) }
        guard let leader else { return needs(of: .leader) }
        guard let id = resolve(reference), node(id) != nil, indexes(of: id, at: leader) == nil
        else { return [] }
        // Its own numbers are unknown only while it leads.
        return [(Unknown(node: leader, name: name), id == leader ? [] : .inside)]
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

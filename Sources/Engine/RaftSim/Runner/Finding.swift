import RaftCore
import RaftStore

/// An actual value that explains why a condition does not hold.
public enum Finding: Hashable, Sendable {
    /// The violated invariant, or nil if all invariants hold.
    case broken(Invariant?)
    /// How many messages of this kind were sent in the period that the condition covers.
    case sent(MessageKind, count: Int)
    /// How many messages are in flight.
    case inFlight(Int)
    case count(CountWord, Int)
    /// The current leader, or nil if there is none.
    case leader(NodeID?)
    /// How many nodes are leaders.
    case leaders(Int)
    /// A field as the language spells it, such as `term` or `role`. In an observed cluster, the
    /// value may be `unknown`, and the field `violation` names a node's finding.
    case field(NodeID, String, value: String)
    case noNode(NodeReference)
    /// A node's lastApplied and the last entry in its log.
    case applied(NodeID, LogIndex, last: Position)
    case logEnd(NodeID, Position)
    /// The value of a key on a node; nil if it has none.
    case value(key: [UInt8], [UInt8]?, NodeID)
    /// A message of this kind was sent on this link in the period that the condition covers.
    case sentBetween(MessageKind, from: NodeID, to: NodeID)

    /// How many bytes of a value are reported.
    static let longestValue = 80
}

/// Explaining why a condition does not hold.
extension Simulation {
    /// The actual values that a condition tested; empty if there is nothing to add.
    func findings(_ condition: Condition, since before: ConditionBaseline) -> [Finding] {
        if answer(condition, since: before) == nil {
            // A field that is known now may have been unknown at the start of the period.
            let earlier: [Unknown] = condition.watchedFields.filter { before.value(of: $0) == nil }
                .map { Unknown(node: resolve($0.node) ?? .none, name: $0.name.rawValue) }
            let present: [Unknown] = unknowns(in: condition)
            return (present.isEmpty ? earlier : present).map { $0.finding }
        }
        return switch condition {
        case .not(let inner): findings(inner, since: before)
        case .and(let all):
            all.filter { !holds($0, since: before) }.flatMap { findings($0, since: before) }
        case .or(let any): any.flatMap { findings($0, since: before) }
        case .violation where isObserved:
            [
                missteps.last { !$0.isDoubtful }.map {
                    .field($0.node, "violation", value: $0.name)
                }
                    ?? .field(.none, "violation", value: "none")
            ]
        case .violation: [.broken(violation?.invariant)]
        case .sent(let kind):
            [.sent(kind, count: network.sentByKind[kind] - before.sent[kind])]
        case .sentBetween(let kind, _, _): links(of: kind, for: condition, since: before)
        case .changes, .fields, .progress: fields(readBy: condition).map(finding(about:))
        case .quiet: [.inFlight(network.inFlightCount)]
        case .count(let word, _, _): [.count(word, count(of: word))]
        case .leader, .leaderIs: [.leader(leader)]
        case .leaders: [.leaders(leaderCount)]
        case .role(let node, _, _): [field("role", of: node, { $0.roleWord })]
        case .number(let node, let number, _, _):
            [field(number.rawValue, of: node) { String($0[number]) }]
        case .peer(let node, .vote, _, _): [field("vote", of: node, { $0[.vote].description })]
        case .peer(let node, .lead, _, _): [field("lead", of: node, { $0[.lead].description })]
        case .alive(let node, _): [field("alive", of: node) { $0.isUp ? "yes" : "no" }]
        case .committed:
            states.filter { $0.commit != nil }.map {
                .field($0.id, NumberField.commit.rawValue, value: String($0[.commit]))
            }
        case .applied(let index, let subset):
            statuses(of: subset).filter { $0[.applied] < index }.map {
                .field($0.id, NumberField.applied.rawValue, value: String($0[.applied]))
            }
        case .agree:
            states.filter({ $0.isUp }).map {
                .applied($0.id, $0[.applied], last: $0.knownLog.last)
            }
        case .value(let key, _, _, let subset), .noValue(let key, let subset):
            nodeIndices(of: subset).map { index in
                let value = nodes[index].simulatedPeer?.machine.data[key]
                return .value(
                    key: key, value.map { Array($0.prefix(Finding.longestValue)) }, nodes[index].id)
            }
        case .logsEqual(let one, let other):
            [one, other].compactMap(status(of:)).map { .logEnd($0.id, $0.knownLog.last) }
        }
    }

    /// Where the matching messages were sent or, if there are none, the others of their kind.
    private func links(
        of kind: MessageKind, for condition: Condition, since before: ConditionBaseline
    )
        -> [Finding]
    {
        let mostLinks = 5
        let matching: [SentMessage] = messages(matching: condition, since: before)
        let sent = matching.isEmpty ? messages(matching: .sent(kind), since: before) : matching
        guard !sent.isEmpty else { return [.sent(kind, count: 0)] }
        return sent.prefix(mostLinks).map { .sentBetween(kind, from: $0.from, to: $0.to) }
    }

    private func finding(about reference: FieldReference) -> Finding {
        let value: FieldValue = value(of: reference) ?? .absent
        if value == .absent, leader == nil, status(of: reference.node) != nil {
            return .leader(nil)
        }
        return field(reference.name.rawValue, of: reference.node) { _ in value.text }
    }

    private func field(
        _ name: String, of reference: NodeReference, _ value: (NodeState) -> String
    ) -> Finding {
        guard let status = status(of: reference) else { return .noNode(reference) }
        return .field(status.id, name, value: value(status))
    }
}

import Narrators
import RaftSim

/// A piece of information about a node. The cases are in display order.
///
/// The rows, a node's card, linear mode and exported pages all use this list. A new case appears in
/// the card and in linear mode once it has a value and a title in `en.toml`. A column of the table
/// also needs a place in `Viewpoint.fields` and in `NodeTableColumns`.
package enum NodeField: String, CaseIterable, Sendable {
    case role
    // The three groups of state in Figure 2 of the Raft paper.
    case persistent, volatile, onLeaders
    case term, vote, timer, messages, last, commit, applied, links, note
    // The fields that a row has no room for.
    case log, data, client, known, work, bugs, snapshot, leader

    /// What the row of a node shows.
    package static let rowFields: [NodeField] = [
        .role, .term, .vote, .timer, .messages, .last, .commit, .applied, .links, .note,
    ]
    package static let cardFields = allCases.filter { !rowFields.contains($0) }
    /// What a node's page shows: everything but the fields that Figure 2's groups repeat.
    package static let pageFields = allCases.filter {
        ![.term, .vote, .commit, .applied].contains($0)
    }
}

/// The value of a field.
package enum NodeValue: Hashable, Sendable {
    case number(Int)
    /// One of the nodes, or nobody.
    case node(NodeID)
    case text(String)
    /// The log does not show this value.
    case unknown
}

extension NodeField {
    package func title(_ l10n: Localizer) -> String { l10n.say(.member(rawValue, of: "nodes")) }

    /// The field's name before its value: Figure 2's name if it has one, otherwise the title.
    package func label(_ l10n: Localizer) -> String {
        switch self {
        case .term: l10n.say("nodePage.currentTerm")
        case .vote: l10n.say("nodePage.votedFor")
        case .commit: l10n.say("linear.commit2")
        case .applied: l10n.say("linear.applied")
        default: title(l10n).capitalizedFirst
        }
    }
}

extension NodeValue {
    /// The value in its short form, for a column.
    package func text(_ l10n: Localizer) -> String {
        switch self {
        case .number(let number): "\(number)"
        case .node(.none): "-"
        case .node(let id): l10n.name(id)
        case .text(let text): text
        case .unknown: "?"
        }
    }
}

extension ClusterOverview {
    /// - Returns: nil for a field that takes words to describe.
    package func value(of field: NodeField, at id: NodeID) -> NodeValue? {
        let status = status(of: id)
        func number(_ value: Int?) -> NodeValue { value.map { .number($0) } ?? .unknown }
        if isUnreadable(field, at: id) { return .unknown }
        return switch field {
        case .term: number(status.term)
        case .vote: status.vote.map { .node($0) } ?? .unknown
        case .last: number(status.lastIndex)
        case .commit: number(status.commit)
        case .applied: number(logs[id.arrayIndex].applied)
        case .leader: status.leader.map { .node($0) } ?? .unknown
        case .role, .note, .timer, .messages, .links, .log, .data, .client, .snapshot, .known,
            .work, .bugs, .persistent, .volatile, .onLeaders:
            nil
        }
    }

    /// What attached code applies is seen from outside, even while its own state can't be read.
    private func isUnreadable(_ field: NodeField, at id: NodeID) -> Bool {
        guard [.term, .vote, .last, .commit].contains(field) else { return false }
        if world.isBlocked(id) { return true }
        guard field == .commit, world.isStale(id), let commit = status(of: id).commit else {
            return false
        }
        return commit < logs[id.arrayIndex].applied ?? 0
    }

    /// The fields of a node that the last step has changed.
    package func changedFields(at id: NodeID) -> [NodeField] {
        guard let changes, let old = changes.before(id) else { return [] }
        let new = status(of: id)
        let isFrozen = world.nodes[id.arrayIndex].isFrozen
        let fields: [(field: NodeField, hasChanged: Bool)] = [
            (.role, changes.didChangeRole(of: new, isFrozen: isFrozen)),
            (.term, old.term != new.term), (.vote, old.vote != new.vote),
            (.commit, old.commit != new.commit), (.applied, old.applied != new.applied),
        ]
        return fields.filter { $0.hasChanged }.map { $0.field }
    }
}

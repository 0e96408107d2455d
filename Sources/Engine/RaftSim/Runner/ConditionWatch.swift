import RaftCore

/// What `sent` and `changes` compare the present with: the cluster before a move, or at a mark.
package struct ConditionBaseline: Sendable {
    private(set) var sent: SentCounts
    /// The fields that a condition watches. A value is nil if it was unknown.
    private var values: [(field: FieldReference, value: FieldValue?)] = []

    /// A baseline from which nothing is known to change.
    package init(sent: SentCounts = SentCounts()) { self.sent = sent }

    package init(for condition: Condition?, in world: borrowing Simulation) {
        sent = world.network.sentByKind
        for field in condition?.watchedFields ?? [] {
            values.append((field, world.value(of: field)))
        }
    }

    /// Makes `world` the one to compare with.
    package mutating func move(to world: borrowing Simulation) {
        sent = world.network.sentByKind
        for index in values.indices { values[index].value = world.value(of: values[index].field) }
    }

    func value(of field: FieldReference) -> FieldValue? {
        values.first { $0.field == field }?.value
    }
}

/// Follows a run move by move, and tells when a condition becomes true.
///
/// Each side of an `or` is followed separately, so that one which stays true hides no other.
package struct ConditionWatch: Sendable {
    private let alternatives: [Condition]
    private var baseline: ConditionBaseline
    /// For each alternative, whether it held after the last move.
    private var held: [Bool] = []

    package init(_ condition: Condition, in world: borrowing Simulation) {
        alternatives = condition.alternatives
        baseline = ConditionBaseline(for: condition, in: world)
        for part in alternatives { held.append(world.holds(part, since: baseline)) }
    }

    /// Whether the condition holds in the last world that it has seen.
    var holds: Bool { held.contains(true) }

    /// Looks at the world after the next move.
    /// - Returns: whether an alternative has become true.
    package mutating func fires(in world: borrowing Simulation) -> Bool {
        var hasFired = false
        for index in alternatives.indices {
            let holds: Bool = world.holds(alternatives[index], since: baseline)
            if holds, !held[index] || alternatives[index].needsMove { hasFired = true }
            held[index] = holds
        }
        baseline.move(to: world)
        return hasFired
    }
}

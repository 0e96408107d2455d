import RaftCore

/// Why a run has stopped at a condition: the parts that held, with their values.
package struct ConditionStop: Sendable {
    package struct Part: Sendable {
        package let condition: Condition
        package let values: [Value]
        /// The messages that have made it true.
        package let messages: [SentMessage]
    }

    /// Something that a part reads, as a script spells it, before and after the last move.
    package struct Value: Sendable {
        package let name: String
        /// The node that it is about; nil for a value of the whole cluster.
        package let node: NodeID?
        /// Nil if it was unknown.
        package let old: String?
        package let new: String

        package var hasChanged: Bool { old != nil && old != new }
    }

    package let condition: Condition
    /// Empty if the condition does not hold.
    package let parts: [Part]

    /// The first message that has made the condition true.
    package var message: Int? { parts.flatMap { $0.messages }.first?.number }

    /// The first node whose value has changed.
    package var node: NodeID? {
        parts.flatMap { $0.values }.first { $0.hasChanged && $0.node != nil }?.node
    }

    /// - Parameter earlier: the cluster before the move that has led to `world`.
    package init(_ condition: Condition, from earlier: Simulation, to world: Simulation) {
        self.condition = condition
        let baseline = ConditionBaseline(for: condition, in: earlier)
        let holding = condition.alternatives.filter { world.holds($0, since: baseline) }
        // An alternative that was true already is no reason to stop, unless there is no other.
        let new = holding.filter { !earlier.holds($0, since: baseline) }
        parts = (new.isEmpty ? holding : new).flatMap {
            world.holdingParts(of: $0, since: baseline)
        }
        .map { part in
            let old: [Reading] = earlier.readings(for: part)
            let values: [Value] = world.readings(for: part).map { name, node, text in
                Value(name: name, node: node, old: old.first { $0.name == name }?.text, new: text)
            }
            let messages: [SentMessage] = world.messages(matching: part, since: baseline)
            return Part(condition: part, values: values, messages: messages)
        }
    }
}

extension History {
    /// Why a condition holds at the cursor.
    /// - Parameter origin: the move count to compare with; by default, that before the last move.
    package func stop(at condition: Condition, since origin: Int? = nil) -> ConditionStop {
        let earlier = world(at: Place(branch: current, moves: origin ?? moves - 1))
        return ConditionStop(condition, from: earlier ?? world, to: world)
    }
}

private typealias Reading = (name: String, node: NodeID?, text: String)

extension Simulation {
    fileprivate func holdingParts(of condition: Condition, since baseline: ConditionBaseline)
        -> [Condition]
    {
        switch condition {
        case .and(let all), .or(let all): all.flatMap { holdingParts(of: $0, since: baseline) }
        default: holds(condition, since: baseline) ? [condition] : []
        }
    }

    /// The known values that a condition reads.
    fileprivate func readings(for condition: Condition) -> [Reading] {
        switch condition {
        case .not, .and, .or: condition.parts.flatMap { readings(for: $0) }
        case .leader, .leaderIs, .leaders:
            unknowns(in: condition).isEmpty ? [leadership(for: condition)] : []
        case .count(let word, _, _): [(word.rawValue, nil, String(count(of: word)))]
        case .value(let key, _, _, let nodes), .noValue(let key, let nodes):
            nodeIndices(of: nodes).map { reading(ofKey: key, at: $0) }
        default:
            fields(readBy: condition).compactMap { field in
                value(of: field).map { (field.description, resolve(field.node), $0.text) }
            }
        }
    }

    private func leadership(for condition: Condition) -> Reading {
        if case .leaders = condition { return ("leaders", nil, String(leaderCount)) }
        return ("leader", leader, (leader ?? .none).description)
    }

    private func reading(ofKey key: [UInt8], at server: Int) -> Reading {
        let value: [UInt8]? = nodes[server].simulatedPeer?.machine.data[key]
        let text: String? = value.map { Quoting.word(Array($0.prefix(Finding.longestValue))) }
        let id: NodeID = nodes[server].id
        return ("\(Quoting.word(key)) on \(id)", id, text ?? FieldValue.absent.text)
    }
}

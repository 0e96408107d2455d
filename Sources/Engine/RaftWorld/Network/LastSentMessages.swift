import RaftCore

/// A message that was sent, whether or not it is still in flight.
package struct SentMessage: Hashable, Sendable {
    package let number: MessageNumber
    package let kind: MessageKind
    package let from: NodeID
    package let to: NodeID
}

/// The last message of each kind that was sent in each direction of a link.
package struct LastSentMessages: Sendable {
    /// The messages' numbers, by kind and then by `slot`. A table grows only as far as it is used,
    /// because every checkpoint has its own copy of those that have changed.
    private var numbers = [[MessageNumber]](repeating: [], count: MessageKind.allCases.count)

    mutating func record(_ number: MessageNumber, _ kind: MessageKind, from: NodeID, to: NodeID) {
        let (table, slot) = (Int(kind.rawValue), Self.slot(from: from, to: to))
        while numbers[table].count <= slot { numbers[table].append(0) }
        numbers[table][slot] = number
    }

    /// Those between some nodes that were sent after a point in time, oldest first.
    package func messages(
        _ kind: MessageKind, from senders: NodeSet, to receivers: NodeSet, since start: SentCounts
    ) -> [SentMessage] {
        let table: [MessageNumber] = numbers[Int(kind.rawValue)]
        var found: [SentMessage] = []
        for from in senders {
            for to in receivers {
                let slot = Self.slot(from: from, to: to)
                guard slot < table.count, table[slot] > start.lastNumber else { continue }
                found.append(SentMessage(number: table[slot], kind: kind, from: from, to: to))
            }
        }
        return found.sorted { $0.number < $1.number }
    }

    /// The links of node *k* to and from lower nodes follow the *k*² slots of those nodes, so no
    /// slot moves when a node is added.
    private static func slot(from: NodeID, to: NodeID) -> Int {
        let (from, to) = (Int(from.rawValue), Int(to.rawValue))
        return from >= to ? from * from + to : to * to + to + 1 + from
    }
}

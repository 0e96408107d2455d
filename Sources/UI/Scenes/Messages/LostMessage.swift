import RaftSim

/// A lost message, which stays in view for a while.
package struct LostMessage: Hashable {
    package let number: Int
    package let kind: MessageKind
    package let from: NodeID
    package let to: NodeID
    package let reason: LossReason
    let isSnapshotReply: Bool

    package var cargoKind: CargoKind { isSnapshotReply ? .chunkReply : .message(kind) }
    package var isOutbound: Bool { !isSnapshotReply && kind.isOutbound }

    /// How long it stays visible, in virtual time.
    package static let span = Duration.milliseconds(50)

    /// The messages lost within `span`, newest first. Only moves that are always in memory are
    /// searched, so the result does not depend on how the cursor got here.
    package static func recent(in history: History) -> [LostMessage] {
        let events = history.events
        let oldestMove = history.moves - History.recalledMoves
        let oldestTime = history.world.now.microseconds - span.microseconds
        var found: [LostMessage] = []
        for index in events.indices.reversed() {
            let event = events[index]
            guard event.time.microseconds > oldestTime, history.move(ofEvent: index) > oldestMove
            else { break }
            if case .network(.lost(let message, let kind, let from, let to, let reason)) = event
                .kind
            {
                found.append(
                    LostMessage(
                        number: message, kind: kind, from: from, to: to, reason: reason,
                        isSnapshotReply: event.isAboutSnapshotReply))
            }
        }
        return found
    }
}

extension LostMessage {
    /// Whether it was lost in transit, and not at a cut link or a crashed node.
    package var wasLostInTransit: Bool {
        switch reason {
        case .dropped, .damaged, .chance: true
        case .linkCut, .receiverDown: false
        }
    }
}

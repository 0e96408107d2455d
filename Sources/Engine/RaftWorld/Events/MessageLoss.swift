import RaftCore

/// A message that will never arrive.
package struct MessageLoss: Sendable {
    package let number: Int
    package let kind: MessageKind
    package let from: NodeID
    package let to: NodeID
    package let reason: LossReason
}

extension Event {
    package var lostMessage: MessageLoss? {
        switch kind {
        case .network(.lost(let number, let kind, let from, let to, let reason)):
            MessageLoss(number: number, kind: kind, from: from, to: to, reason: reason)
        default: nil
        }
    }
}

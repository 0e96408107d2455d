/// An answer that is well formed, but that the protocol does not allow.
///
/// An adapter may get away with it for years, so it is no error by itself. But a failure in the
/// same run may be its consequence, and is then not held against the Raft code.
package enum AdapterFault: Hashable, Sendable {
    /// - Parameter request: `start` or `restart`.
    case stateMissing(request: String)
    case activeInCrash
    case dummyEntry
    case unknownReceiver
    case replyWithoutCall(Int)
    case unknownCommand(Int)

    /// - Parameter before: the node's state before the step.
    init?(in step: NodeStep, after before: ReportedState?, of cluster: borrowing AttachedCluster) {
        let answer = step.answer
        guard !answer.isFatal else { return nil }
        let lacksState = answer.state == nil && !answer.isBusy
        switch step.request.action {
        case .start where lacksState: self = .stateMissing(request: "start")
        case .restart where lacksState: self = .stateMissing(request: "restart")
        case .crash
        where answer.state ?? before != before || !answer.sent.isEmpty || !answer.applied.isEmpty:
            self = .activeInCrash
        case _ where answer.state?.log?.term(at: 1) == 0: self = .dummyEntry
        case _ where step.sent.count < answer.sent.count: self = .unknownReceiver
        default:
            if let call = step.sent.first(where: { $0.message.reply != nil && $0.request == nil }) {
                self = .replyWithoutCall(call.message.reply ?? 0)
            } else if answer.applied.contains(where: { $0.index == 0 && !$0.isSnapshot }) {
                self = .dummyEntry
            } else if case let count = cluster.proposals.count,
                let entry = answer.applied.first(where: { $0.command > count })
            {
                self = .unknownCommand(entry.command)
            } else {
                return nil
            }
        }
    }
}

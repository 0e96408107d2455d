/// Matches the RequestVote replies of a batch with their requests. A reply alone does not show the
/// term of its vote, because some carry the voter's previous term.
struct BatchedVotes {
    /// The RequestVotes that a node has received since it last finished its work.
    private var requests: [MessageInFlight] = []

    /// Call this for each step of the node.
    mutating func match(
        _ sent: inout [MessageInFlight], after incoming: MessageInFlight?, isBusy: Bool
    ) {
        if let incoming, incoming.message.kind == .vote, incoming.message.call == nil {
            requests.append(incoming)
        }
        defer { if !isBusy { requests = [] } }
        let replies: [Int] = sent.indices.filter { sent[$0].isUnmatchedVoteReply }
        guard !replies.isEmpty else { return }
        for (candidate, offsets) in Dictionary(grouping: replies, by: { sent[$0].to }) {
            let asked: [NodeMessage] = requests.filter { $0.from == candidate }.map(\.message)
            // Replies keep the order of their requests, but any request may have been ignored.
            let ignored = asked.count - offsets.count
            for (position, offset) in offsets.enumerated() {
                sent[offset].answer(
                    oneOf: ignored < 0 ? asked : Array(asked[position...position + ignored]),
                    mayBeResent: ignored < 0)
            }
        }
    }
}

extension MessageInFlight {
    /// Outside an RPC, `request` is only the message that arrived last. That guess stands if the
    /// message is of a kind that may ask for a vote under another name.
    fileprivate var isUnmatchedVoteReply: Bool {
        guard message.kind == .voteReply else { return false }
        return switch request?.kind {
        case .other, .preVote: false
        default: request?.call == nil
        }
    }

    /// - Parameter mayBeResent: whether it may instead repeat an earlier reply, as it does if a
    ///   node never clears its outgoing messages.
    fileprivate mutating func answer(oneOf requests: [NodeMessage], mayBeResent: Bool) {
        // A stale request may be denied, but it explains a vote only if no other request does.
        let current = requests.filter { $0.term ?? .max >= message.term ?? 0 }
        let possible = message.isSuccess == false || current.isEmpty ? requests : current
        var terms = Set(possible.compactMap(\.term))
        if mayBeResent, let own = message.term, own > 0 { terms.insert(own) }
        (request, possibleTerms) = terms.count > 1 ? (nil, terms.sorted()) : (possible.first, [])
    }
}

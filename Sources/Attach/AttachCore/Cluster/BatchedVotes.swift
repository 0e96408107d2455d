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
        guard !requests.isEmpty else { return }
        let replies: [Int] = sent.indices.filter {
            sent[$0].message.kind == .voteReply && sent[$0].request == nil
        }
        for (candidate, offsets) in Dictionary(grouping: replies, by: { sent[$0].to }) {
            var asked: [NodeMessage] = requests.filter { $0.from == candidate }.map(\.message)
            // Many nodes do not reply to a stale request.
            if asked.count > offsets.count, let first = sent[offsets[0]].message.term {
                asked.removeAll { $0.term ?? first < first }
            }
            for (position, offset) in offsets.enumerated() {
                // Without a reply to each request, the nearest term is the best match.
                let term = sent[offset].message.term ?? 0
                sent[offset].request =
                    asked.count == offsets.count
                    ? asked[position]
                    : asked.filter { $0.term ?? 0 >= term }.min { $0.term ?? 0 < $1.term ?? 0 }
            }
        }
        if !isBusy { requests = [] }
    }
}

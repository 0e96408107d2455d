import Localization
import RaftSim

/// A rejection by observed code that no fact explains: the reply says no, for a reason of its own.
enum ObservedRejection {
    /// The node answers the request that it has just received.
    case sent(by: NodeID, to: NodeID, request: MessageKind)
    case received(by: NodeID, from: NodeID)

    /// - Returns: nil if the row has a headline beyond the arrival of a message.
    init?(_ row: EventRow, of events: some EventCollection) {
        let arrival: Event = events[row.headline]
        guard case .network(.delivered(_, let kind, let sender)) = arrival.kind else { return nil }
        if kind.isResponse {
            guard kind == .appendResponse, arrival.isAboutRejection else { return nil }
            self = .received(by: arrival.node, from: sender)
            return
        }
        let replies: [Event] = row.events.map { events[$0] }.filter {
            guard case .network(.sent(_, let reply, sender)) = $0.kind else { return false }
            return reply.isResponse && $0.node == arrival.node
        }
        // Of several replies, some answer earlier requests.
        guard replies.count == 1, replies[0].isAboutRejection else { return nil }
        self = .sent(by: arrival.node, to: sender, request: kind)
    }

    func sentence(_ l10n: Localizer) -> String {
        switch self {
        case .sent(let node, let sender, let request):
            l10n.say(
                "event.rejects", "node" => node, "from" => sender, "kind" => l10n.name(request))
        case .received(let node, let sender):
            l10n.say("event.receivesRejection", "node" => node, "from" => sender)
        }
    }
}

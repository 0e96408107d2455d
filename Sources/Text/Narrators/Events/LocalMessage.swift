import RaftSim

/// A message that a TinyKV node passes to its own `Step`. The simulation calls the Raft module
/// directly instead, so each message is recognized by its effect.
enum LocalMessage: String {
    case hup = "MsgHup"
    case beat = "MsgBeat"
    case propose = "MsgPropose"

    init?(_ kind: Event.Kind) {
        switch kind {
        case .fact(.election(.roleChanged(let change)))
        where [.electionTimeout, .campaignOrdered, .manualTimeout, .transferred].contains(
            change.reason):
            self = .hup
        case .fact(.election(.campaignRefused)): self = .hup
        case .timer(.heartbeatDue), .order(.beatOrdered): self = .beat
        case .fact(.leader(.proposalAppended)), .fact(.leader(.proposalForwarded)),
            .fact(.leader(.proposalDropped)):
            self = .propose
        default: return nil
        }
    }

    /// The message that a row is about. A round of the ready loop may step several queued ones, and
    /// a new leader's no-op is not proposed, so such rows are judged by their main event alone.
    init?(_ row: EventRow, of events: some EventCollection) {
        var indexes = [row.headline]
        switch events[row.headline].kind {
        case .order, .cluster, .client, .store(.compactionProposed): indexes += row.events
        default: break
        }
        guard let found = indexes.lazy.compactMap({ LocalMessage(events[$0].kind) }).first else {
            return nil
        }
        self = found
    }
}

import Localization
import RaftSim

/// Why a node lacks an entry.
extension ReasonExplainer {
    func reason(why node: NodeID, lacks index: LogIndex, of log: EntryLog, at event: Event)
        -> Reason?
    {
        log.term(at: index).map {
            reason(why: node, lacks: Position(index: index, term: $0), at: event)
        }
    }

    func reason(why node: NodeID, lacks entry: Position, at event: Event) -> Reason {
        let found = obstacle(between: entry, and: node, upTo: move(of: event) - 1)
        let isForgotten = found?.kind == .observed(.started)
        return Reason(
            sentence: say(
                found == nil
                    ? "why.reason.notYet"
                    : isForgotten ? "why.reason.notRestored" : "why.reason.lacks",
                "node" => node, "index" => entry.index, "term" => entry.term), event: found)
    }

    /// Why a follower needs a snapshot of the entries that its leader has compacted.
    func reason(why node: NodeID, needs compacted: LogIndex, at event: Event) -> Reason? {
        guard let term = log(at: event)?.term(at: compacted), term > 0 else { return nil }
        let (entry, end) = (Position(index: compacted, term: term), move(of: event))
        guard world(after: end).has(entry, at: node) else {
            return reason(why: node, lacks: entry, at: event)
        }
        let loss = origin(of: entry, upTo: end).flatMap { origin in
            last(after: origin.event, end) {
                $0.lostMessage?.from == node && $0.lostMessage?.to == event.node
            }
        }
        let sentence = say(
            "why.reason.unacknowledged", "node" => node, "index" => compacted,
            "leader" => event.node)
        return Reason(sentence: sentence, event: loss)
    }

    /// Leads to where an entry was created; nil if the event's trigger leads there anyway.
    func creation(of entry: Position, before event: Event) -> Reason? {
        let trigger = finder.cause(of: event).event
        guard trigger?.creates(entry) != true,
            let origin = origin(of: entry, upTo: move(of: event))?.event, origin.step < event.step,
            origin.step != trigger?.step || history.world.access != nil
        else { return nil }
        let sentence = say("why.reason.created", "leader" => origin.node, "index" => entry.index)
        return Reason(sentence: sentence, event: origin)
    }

    /// The event that kept an entry from a node's log, or removed it; nil if there is none.
    func obstacle(between entry: Position, and node: NodeID, upTo end: Int) -> Event? {
        guard let origin = origin(of: entry, upTo: end) else { return nil }
        let leader = origin.event.node
        func last(_ matches: (Event) -> Bool) -> Event? {
            self.last(after: origin.event, end, matches)
        }
        if let removal = last({ $0.node == node && removes(entry, $0) }) { return removal }
        var (moves, failure) = (origin.moves - 1, Event?.none)
        history.forEachMove(of: history.current, from: moves) { events in
            moves += 1
            failure = events.first {
                $0.number > origin.event.number && fails(toBring: entry, to: node, $0, in: moves)
            }
            return failure == nil && moves < min(end, origin.moves + Self.searchLimit)
        }
        if let failure {
            return failure.kind == .order(.thawed)
                ? stop(of: node, upTo: moves)
                : fault(behind: failure, unlessItCovers: entry) ?? failure
        }
        let world = world(after: end)
        let isRunning = world.node(node)?.isRunning == true
        let flight = world.network.flights.first {
            $0.message.to == node && $0.message.carries(entry)
        }
        if let flight, isRunning { return last { $0.postpones == flight.number } }
        // Nothing was sent, so the oldest of the reasons for that decides.
        let stop = isRunning ? nil : stop(of: node, upTo: end)
        let cut = cut(from: leader, to: node, upTo: end)
        return [stop, cut, last { endsLeadership(of: leader, $0) }].compactMap { $0 }
            .min { $0.number < $1.number }
    }

    /// The cut or the crash behind a lost message. One that didn't have the entry, such as a
    /// heartbeat, only shows that the leader couldn't get through.
    private func fault(behind lost: Event, unlessItCovers entry: Position) -> Event? {
        guard let number = lost.lostMessage?.number else { return nil }
        let moves: Int = move(of: lost)
        let flight: Flight? =
            world(after: moves - 1).network.flight(number)
            ?? world(after: moves).network.droppedAtCut.first { $0.number == number }
        guard flight?.message.covers(entry) != true else { return nil }
        return loss(lost)?.event ?? history.event(numbered: lost.onset)?.event
    }

    /// The event in which a leader created an entry.
    private func origin(of entry: Position, upTo end: Int) -> History.FoundEvent? {
        guard history.world.source.isAttached else {
            return history.lastEvent(upTo: end) { $0.creates(entry) }
        }
        // Attached code reports only its logs, so take the step in which the entry appeared.
        let moves = history.lastMove(of: history.current, before: end + 1) { world, _ in
            world.nodes.contains { world.has(entry, at: $0.id) }
        }
        return moves.flatMap {
            history.lastEvent(upTo: $0) {
                if case .observed(.noted) = $0.kind { false } else { $0.kind.isFact }
            }
        }
    }

    private func removes(_ entry: Position, _ event: Event) -> Bool {
        if case .cluster(.added) = event.kind { return true }
        let truncates =
            if case .fact(.follower(.conflictTruncated)) = event.kind { true } else { false }
        guard truncates || event.mayLoseState else { return false }
        let moves = move(of: event)
        return world(after: moves - 1).has(entry, at: event.node)
            && !world(after: moves).has(entry, at: event.node)
    }

    /// Whether a leader that has the entry fails to get through to the node in this event.
    private func fails(toBring entry: Position, to node: NodeID, _ event: Event, in move: Int)
        -> Bool
    {
        switch event.kind {
        case .network(.lost(let id, let kind, let from, node, let loss)) where kind.isFromLeader:
            // A cut link or a crashed receiver stops every message; other losses hit only one.
            guard loss == .linkCut || loss == .receiverDown else {
                guard kind != .heartbeat else { return false }
                let message = world(after: move - 1).network.flight(id)?.message
                return message?.covers(entry) == true
            }
            return world(after: move).has(entry, at: from)
        case .order(.thawed) where event.node == node:
            return world(after: move - 1).network.flights.contains {
                $0.isWaiting && $0.message.to == node && $0.message.kind.isFromLeader
            }
        case .fact(.messageIgnored(let kind, let from, _, _, _)) where kind.isFromLeader:
            return event.node == node && world(after: move).has(entry, at: from)
        default:
            guard let leader = event.rejectedAppend?.leader else { return false }
            return event.node == node && world(after: move).has(entry, at: leader)
        }
    }
}

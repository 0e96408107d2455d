import RaftSim
import Telling

/// The label of a message in the article's picture, for readers who do not know the Raft paper.
struct PageNews {
    /// Decides the colour.
    enum Kind: Int { case question, yes, no, entries }

    let text: String
    let kind: Kind
}

extension Words {
    /// - Returns: nil for heartbeats and other messages that carry no news.
    func news(of flight: Flight) -> PageNews? {
        guard flight.logged == nil else { return nil }
        switch flight.cargo {
        case .message: return news(of: flight.message)
        case .chunk(let chunk):
            return PageNews(text: say("rows.chunk", ["number": chunk.number + 1]), kind: .entries)
        case .reply: return nil
        }
    }

    private func news(of message: Message) -> PageNews? {
        switch message.kind {
        case .vote:
            PageNews(text: say("rows.vote", ["from": message.from]), kind: .question)
        case .preVote:
            PageNews(text: say("rows.preVote", ["from": message.from]), kind: .question)
        case .voteResponse, .preVoteResponse:
            message.reject
                ? PageNews(text: say("rows.no"), kind: .no)
                : PageNews(text: say("rows.yes"), kind: .yes)
        case .append: news(of: message.entries)
        case .appendResponse where message.reject:
            PageNews(text: say("rows.lacks", ["index": message.index]), kind: .no)
        case .snapshot:
            PageNews(
                text: say("rows.snapshot", ["index": message.snapshot?.position.index ?? 0]),
                kind: .entries)
        case .proposal: PageNews(text: say("rows.command"), kind: .entries)
        case .timeoutNow: PageNews(text: say("rows.timeoutNow"), kind: .question)
        case .transferLeader: PageNews(text: say("rows.transferLeader"), kind: .question)
        case .appendResponse, .heartbeat, .heartbeatResponse, .readIndex, .readIndexResponse: nil
        }
    }

    /// Lists the commands of up to two entries; for more, gives their index range.
    private func news(of entries: [Entry]) -> PageNews? {
        guard let first = entries.first, let last = entries.last else { return nil }
        let text =
            entries.count > 2
            ? say("rows.entries", ["first": first.index, "last": last.index])
            : entries.map(plain).joined(separator: ", ")
        return PageNews(text: text, kind: .entries)
    }

    /// A phrase about the clients that are waiting for a node's answer; nil if there are none.
    func clients(at node: NodeID, in world: Simulation) -> String? {
        let waiting = world.clients.filter { client in
            if case .waiting(_, node, _) = client.state { true } else { false }
        }
        return waiting.first.map { say("export.waiting", count: waiting.count, ["client": $0.id]) }
    }
}

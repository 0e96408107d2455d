import Narrators
import RaftSim
import TerminalUI

/// One message on a wire, or several of one kind that travel close together.
package struct Packet {
    package enum State { case flying, held, lost }
    /// When space is short, a lower rank is dropped first.
    package enum Rank: Comparable { case heartbeat, emptyAppend, other }

    /// The number of the message that arrives first.
    package let number: Int
    /// Whether it travels from the leader or candidate to the other node.
    package let isOutbound: Bool
    package let progress: FlightProgress
    package let state: State
    /// The text in the block at its head, such as a command or `yes`; empty for a plain arrow.
    package private(set) var head = ""
    /// The name of its RPC, the longest form first.
    package private(set) var names: [String] = []
    /// Its name without its contents, for a legend.
    package private(set) var kindName: String
    package var style: StyleRole
    package let rank: Rank
    /// What help has to explain if there is no room for the name.
    package private(set) var symbol = LegendSymbol.message

    /// - Parameters:
    ///   - flights: messages of one kind on one link, the first to arrive first.
    ///   - namesHub: whether the wire does not show which leader or candidate is at its far end.
    init(
        _ flights: [Flight], _ progress: FlightProgress, namesHub: Bool, _ l10n: Localizer,
        _ glyphs: Glyphs
    ) {
        let (flight, message) = (flights[0], flights[0].message)
        number = flight.number
        isOutbound = flight.isOutbound
        self.progress = progress
        state = flight.isHeld ? .held : .flying
        let isEmpty = message.kind == .append && flight.completeMessage?.entries.isEmpty == true
        rank =
            flight.isHeld
            ? .other : flight.isHeartbeat ? .heartbeat : isEmpty ? .emptyAppend : .other
        style = message.reject ? .messageReplyNo : .term(message.entries.last?.term ?? message.term)
        names = Self.wireNames(of: flight.kind, l10n)
        if let name = flight.fields?.name { names = [name] }
        kindName = message.kind == .heartbeat ? names[names.count - 1] : names[0]
        if message.kind == .snapshot || flights.allSatisfy({ $0.completeMessage != nil }) {
            describe(flights, l10n, glyphs)
        } else if let isYes = flight.fields?.isSuccess, message.kind.isResponse {
            head = l10n.say(isYes ? "rows.yes" : "rows.no")
        }
        if namesHub {
            let hub = l10n.name(isOutbound ? message.from : message.to)
            let end = isOutbound ? l10n.say("wire.from", ["node": hub]) : "\(glyphs.arrow) \(hub)"
            names = names.map { "\($0) \(end)" }
        }
        if state == .held {
            names = names.map { l10n.say("wire.held", ["message": $0]) } + names.suffix(1)
            kindName = l10n.say("wire.held", ["message": kindName])
            style = .messageDelayed
        }
    }

    init(_ lost: LostMessage, _ l10n: Localizer) {
        (number, isOutbound) = (lost.number, lost.isOutbound)
        (progress, state, style, rank) = (.halfWay, .lost, .messageLost, .emptyAppend)
        kindName = l10n.say("network.lost")
        names =
            Self.wireNames(of: lost.cargoKind, l10n).map {
                "\($0) \(l10n.say("network.lost"))"
            } + [l10n.say("network.lost")]
    }

    /// Gives a rejection its reason in place of its name.
    package mutating func explain(by check: SceneCheck) {
        names = check.answer.prefix(1).flatMap { ["\(kindName): \($0)", $0] }
    }

    /// Adds what the messages carry to the head and the names.
    private mutating func describe(_ flights: [Flight], _ l10n: Localizer, _ glyphs: Glyphs) {
        let message = flights[0].message
        var detail = ""
        switch message.kind {
        case .snapshot:
            (style, symbol) = (.messageSnapshot, .snapshotReply)
            if flights[0].carriesSnapshot {
                symbol = .installSnapshot
                head = String(repeating: glyphs.boxFull, count: min(4, flights.count))
            }
        case .vote, .preVote:
            head = l10n.name(message.from) + "?"
            if message.kind == .vote { symbol = .requestVote }
        case .voteResponse, .preVoteResponse:
            head = l10n.say(message.reject ? "rows.no" : "rows.yes")
            if message.kind == .voteResponse { symbol = .voteReply }
        case .append where !message.entries.isEmpty:
            let first = flights.map(\.message.index).min() ?? 0
            let last = flights.map { $0.message.index + $0.message.entries.count }.max() ?? 0
            let command = CommandFormatter(l10n).cell(message.entries[0])
            // Messages that share a place on the wire need not carry consecutive entries.
            let count: Int =
                flights.count == 1
                ? last - first : Set(flights.flatMap { $0.message.entries.map(\.index) }).count
            symbol = count == 1 ? .appendEntries : .severalEntries
            head =
                count == 1
                ? TextMetrics.truncated(command, columns: 5, glyphs: glyphs)
                : "\(glyphs.times)\(count)"
            if count == last - first { detail = (first + 1...last).text(glyphs) }
        case .append where message.isBeat:
            symbol = .noEntries
            if l10n.wording == .paper { names = l10n.forms("wire.heartbeat") }
            kindName = names[names.count - 1]
        case .append:
            (symbol, detail) = (.noEntries, l10n.say("wire.commit", ["index": message.commit]))
            if l10n.wording == .paper { kindName = symbol.meanings(l10n).last ?? kindName }
        case .heartbeat: symbol = .noEntries
        case .heartbeatResponse: symbol = .heartbeatReply
        case .appendResponse:
            let index = flights.map(\.message.index).max() ?? 0
            (symbol, head) = (.appendReply, l10n.say(message.reject ? "rows.no" : "wire.ok"))
            detail = l10n.say(message.reject ? "wire.noMatch" : "wire.match", ["index": index])
        default: break
        }
        if !detail.isEmpty { names = names.flatMap { ["\($0) \(detail)", $0] } }
    }

    /// The name of a message on a wire, the longest form first.
    private static func wireNames(of kind: CargoKind, _ l10n: Localizer) -> [String] {
        let reply = l10n.say("wire.reply")
        func replies(to request: MessageKind) -> [String] {
            [l10n.say("wire.replyTo", ["request": l10n.shortName(request)]), reply]
        }
        guard l10n.wording == .paper else { return [MessageFormatter(l10n).name(kind)] }
        return switch kind {
        case .message(.heartbeat): l10n.forms("wire.heartbeat")
        case .message(.appendResponse): replies(to: .append)
        case .message(.voteResponse): replies(to: .vote)
        case .message(.preVoteResponse): replies(to: .preVote)
        case .message(.heartbeatResponse): replies(to: .heartbeat).dropLast()
        case .message(.readIndexResponse): replies(to: .readIndex)
        case .chunkReply: replies(to: .snapshot)
        default: [MessageFormatter(l10n).shortName(kind)]
        }
    }
}

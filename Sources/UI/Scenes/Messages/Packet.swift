import Narrators
import RaftSim
import TerminalUI

/// One message on a wire, or several of one kind that travel together. Every list of forms starts
/// with the longest.
package struct Packet {
    package enum State { case flying, held, lost }
    /// When space is short, a lower rank gives way first. Only `other` stands out.
    package enum Rank: Comparable { case heartbeat, routine, other }

    /// The number of the message that arrives first.
    package let number: Int
    /// Whether it travels from the leader or candidate to the other node.
    package let isOutbound: Bool
    package let progress: FlightProgress
    package let state: State
    /// The name of its RPC.
    package var names: [String]
    /// Whether its name belongs in its label, because its contents mean little without it.
    package private(set) var needsName = false
    /// What follows the name of a bundle, such as ` ×6`.
    private var count = ""
    /// What it carries or answers, such as a command or `ok`; empty if its name says it all.
    package var contents: [String] = []
    /// The fields that decide its fate, such as prevLogIndex during a repair.
    package var details: [String] = []
    package var style: StyleRole
    package private(set) var rank: Rank

    /// Its names, with the number of its messages if there are several.
    package var countedNames: [String] { count.isEmpty ? names : names.map { $0 + count } }

    /// A longer command would leave a message no way to travel.
    private static let longestCommand = 12

    /// - Parameters:
    ///   - flights: messages of one kind on one link, the first to arrive first.
    ///   - isNews: false for an acknowledgment of entries that the leader has counted already.
    init(
        _ flights: [Flight], _ progress: FlightProgress, isNews: Bool, _ l10n: Localizer,
        _ glyphs: Glyphs
    ) {
        let (flight, message) = (flights[0], flights[0].message)
        number = flight.number
        isOutbound = flight.isOutbound
        self.progress = progress
        state = flight.isHeld ? .held : .flying
        let isEmpty = message.kind == .append && flight.completeMessage?.entries.isEmpty == true
        let isRoutine: Bool = isEmpty || !isNews || flight.isChunkReply
        rank = flight.isHeartbeat ? .heartbeat : isRoutine ? .routine : .other
        style = message.reject ? .messageReplyNo : isOutbound ? .roleLeader : .textDim
        names = flight.fields?.name.map { [$0] } ?? Self.wireNames(of: flight.kind, l10n)
        if message.kind == .snapshot || flights.allSatisfy({ $0.completeMessage != nil }) {
            describe(flights, l10n, glyphs)
        } else if let isYes = flight.fields?.isSuccess, message.kind.isResponse {
            contents = [l10n.say(isYes ? "rows.yes" : "rows.no")]
            style = isYes ? .messageReplyOK : .messageReplyNo
        }
        if flights.count > 1 { count = " \(glyphs.times)\(flights.count)" }
        if state == .held {
            names = names.map { l10n.say("wire.held", ["message": $0]) } + names.suffix(1)
            style = .messageDelayed
            rank = .other
        }
    }

    init(_ lost: LostMessage, _ l10n: Localizer) {
        (number, isOutbound) = (lost.number, lost.isOutbound)
        (progress, state, style, rank) = (.halfWay, .lost, .messageLost, .routine)
        names =
            Self.wireNames(of: lost.cargoKind, l10n).map {
                "\($0) \(l10n.say("network.lost"))"
            } + [l10n.say("network.lost")]
    }

    private mutating func describe(_ flights: [Flight], _ l10n: Localizer, _ glyphs: Glyphs) {
        let message = flights[0].message
        switch message.kind {
        case .snapshot: describeSnapshot(flights, l10n, glyphs)
        case .vote, .preVote: style = .roleCandidate
        case .voteResponse, .preVoteResponse:
            contents = [l10n.say(message.reject ? "rows.no" : "rows.yes")]
            if !message.reject { style = .messageReplyOK }
        case .append where !message.entries.isEmpty: describeEntries(flights, l10n, glyphs)
        case .append where message.isBeat:
            if l10n.wording == .paper { names = l10n.forms("wire.heartbeat") }
        case .append where message.commit > 0:
            let commit: String = l10n.say("wire.commit", ["index": message.commit])
            names = names.flatMap { ["\($0) \(commit)", $0] }
        case .appendResponse where rank == .heartbeat:
            if l10n.wording == .paper {
                names = Self.wireNames(of: .message(.heartbeatResponse), l10n)
            }
        case .appendResponse:
            let index: LogIndex = flights.map(\.message.index).max() ?? 0
            contents = l10n.forms(message.reject ? "wire.rejects" : "wire.has", ["index": index])
            if !message.reject { style = .messageReplyOK }
        default: break
        }
    }

    private mutating func describeEntries(_ flights: [Flight], _ l10n: Localizer, _ glyphs: Glyphs)
    {
        let entries: [Entry] = flights.flatMap { $0.message.entries }
        let indexes = Set(entries.map(\.index))
        guard let first = indexes.min(), let last = indexes.max() else { return }
        style = .term(entries[entries.count - 1].term)
        if indexes.count == 1 {
            let command: String = TextMetrics.truncated(
                CommandFormatter(l10n).cell(entries[0]), columns: Self.longestCommand,
                glyphs: glyphs)
            contents = [command, "#\(first)"]
        } else if indexes.count == last - first + 1 {
            contents = l10n.forms("wire.entries", ["range": (first...last).text(glyphs)])
        } else {
            contents = l10n.forms("wire.someEntries", ["number": indexes.count])
        }
    }

    private mutating func describeSnapshot(_ flights: [Flight], _ l10n: Localizer, _ glyphs: Glyphs)
    {
        style = flights[0].isChunkReply ? .textDim : .messageSnapshot
        let numbers: [Int] = flights.compactMap {
            if case .chunk(let chunk) = $0.cargo { chunk.number + 1 } else { nil }
        }
        guard let first = numbers.min(), let last = numbers.max() else { return }
        needsName = true
        // TinyKV's MsgSnapshot holds only the metadata, and the data follows it in a stream.
        if l10n.wording == .tinykv { names = ["SnapshotChunk"] }
        let isRun: Bool = Set(numbers).count == last - first + 1
        contents =
            isRun
            ? l10n.forms(
                "wire.chunks", count: last - first + 1, ["range": (first...last).text(glyphs)])
            : l10n.forms("wire.someChunks", ["number": numbers.count])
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
        case .message(.heartbeatResponse): replies(to: .heartbeat)
        case .message(.readIndexResponse): replies(to: .readIndex)
        case .chunkReply: replies(to: .snapshot)
        default: [MessageFormatter(l10n).shortName(kind)]
        }
    }
}

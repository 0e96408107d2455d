import Localization
import Narrators
import RaftSim
import TerminalUI

/// One message on a link, or several of one kind that travel together. Every list of forms starts
/// with the longest.
package struct Packet {
    package enum State { case flying, held, lost }

    /// What it says. Of the messages in one direction of a link, a picture shows the highest.
    package enum Meaning: Comparable {
        case heartbeat
        /// It tells its receiver nothing that matters, as a repeated acknowledgment does.
        case routine
        case acknowledgment, entries, chunks, vote, refusal
        /// It tells its receiver of a term that the receiver hasn't reached.
        case newerTerm
    }

    /// The number of the message that arrives first.
    package let number: Int
    package let receiver: NodeID
    package let kind: CargoKind
    /// Whether it travels from the leader or candidate to the other node.
    package let isOutbound: Bool
    package let meaning: Meaning
    package let progress: FlightProgress
    package let state: State
    /// The name of its RPC.
    package private(set) var names: [String]
    /// The same without anything that only this message says.
    package private(set) var callNames: [String] = []
    /// The kind of the request that it is, or that it answers.
    private let call: MessageKind
    /// Whether a heartbeat goes by the name of AppendEntries, as in the paper.
    private let isHeartbeatAnAppend: Bool
    /// What follows the name of a bundle, such as ` ×6`.
    private var count = ""
    /// What it carries or answers, such as a command or `ack #8`; empty if its name says it all.
    package internal(set) var contents: [String] = []
    /// The indexes of the entries in the message that arrives first, with the term of the last one.
    package private(set) var entries: (indexes: ClosedRange<LogIndex>, term: Term)?
    /// The consistency check that it makes during a repair; empty at other times.
    package internal(set) var question: [String] = []
    package internal(set) var style: StyleRole
    /// Whether a picture gives it a label. If not, it is a bare arrowhead.
    package internal(set) var hasWords = true
    package internal(set) var isSelected = false
    /// Whether a page is about other links.
    package internal(set) var isReceded = false
    /// Whether a page is about it although it is routine, because nothing else is in flight.
    package internal(set) var isSubject = false
    /// What a label says if the name is too long, and there are no contents.
    private var nicknames: [String] = []

    /// Whether its label stands on a block of its color.
    package var isEmphatic: Bool { !isReceded && (!isRoutine || isSubject) }

    /// Its names, with the number of its messages if there are several.
    package var countedNames: [String] { count.isEmpty ? names : names.map { $0 + count } }

    /// The forms of its label, in a picture that names the call elsewhere.
    package var labels: [String] {
        var forms: [String] = nicknames.isEmpty ? names : nicknames
        if state != .held, !contents.isEmpty { forms = contents }
        // After a command or a range, a count would seem to say how often that was sent.
        let isCounted: Bool = !count.isEmpty && contents.isEmpty
        return isCounted ? forms.map { $0 + count } + forms : forms
    }

    /// Whether one label can stand for both.
    package func saysTheSame(as other: Packet) -> Bool {
        kind == other.kind && state == other.state && contents == other.contents
    }

    /// Whether the name of its call is true of another packet too. A request's name covers its
    /// replies.
    func hasName(for other: Packet) -> Bool {
        guard isOutbound || !other.isOutbound else { return false }
        if isHeartbeatAnAppend, call == .append, other.call == .heartbeat { return true }
        return call == other.call
    }

    /// Whether it may recede among the other messages.
    package var isRoutine: Bool { meaning <= .routine && state != .held }

    /// A longer command would leave a message no way to travel.
    private static let longestCommand = 12

    /// - Parameter flights: messages of one kind on one link, the first to arrive first.
    init(
        _ flights: [Flight], _ progress: FlightProgress, meaning: Meaning, _ l10n: Localizer,
        _ glyphs: Glyphs
    ) {
        let flight: Flight = flights[0]
        let message: Message = flight.message
        number = flight.number
        receiver = message.to
        kind = flight.kind
        call = flight.isHeartbeat ? .heartbeat : flight.kind.call
        isHeartbeatAnAppend = l10n.wording == .paper
        isOutbound = flight.isOutbound
        self.meaning = meaning
        self.progress = progress
        state = flight.isHeld ? .held : .flying
        let usualStyle: StyleRole = isOutbound ? .roleLeader : .textDim
        style = message.reject ? .messageReplyNo : usualStyle
        let ownName: String? = flight.fields?.name
        names = ownName.map { [$0] } ?? Self.wireNames(of: flight.kind, l10n)
        if flights.count > 1 { count = " \(glyphs.times)\(flights.count)" }
        if message.kind == .snapshot || flights.allSatisfy({ $0.completeMessage != nil }) {
            describe(flights, l10n, glyphs)
        } else if let isYes = flight.fields?.isSuccess, message.kind.isResponse {
            contents = [l10n.say(isYes ? "rows.yes" : "rows.no")]
            style = isYes ? .messageReplyOK : .messageReplyNo
        }
        // Apart from its message, a bare "reply" would not say what it answers.
        if callNames.isEmpty { callNames = names }
        if ownName == nil { names += Self.bareNames(of: flight.kind, l10n) }
        if nicknames.isEmpty { nicknames = Self.nicknames(of: flight, l10n) }
        if meaning == .newerTerm {
            // A reply from a later term refuses its request, whatever else it says.
            let isRefusal: Bool = message.kind.isResponse
            let term: Term = message.term
            contents =
                isRefusal
                ? l10n.forms("wire.rejectsTerm", "term" => term)
                : l10n.forms("ballot.term", "term" => term)
            style = isRefusal ? .messageReplyNo : .term(term)
        }
        if state == .held {
            let held: [String] = (contents + nicknames).map {
                l10n.say("wire.held", "message" => $0)
            }
            nicknames = held + l10n.forms("wire.isHeld")
            names = names.map { l10n.say("wire.held", "message" => $0) } + names.suffix(1)
            style = .messageDelayed
        }
    }

    init(_ lost: LostMessage, _ l10n: Localizer) {
        number = lost.number
        receiver = lost.to
        kind = lost.cargoKind
        call = lost.cargoKind.call
        isHeartbeatAnAppend = l10n.wording == .paper
        isOutbound = lost.isOutbound
        meaning = .routine
        progress = .halfWay
        state = .lost
        style = .messageLost
        let word: String = l10n.say("network.lost")
        let usual: [String] = Self.wireNames(of: kind, l10n) + Self.bareNames(of: kind, l10n)
        names = usual.map { "\($0) \(word)" } + [word]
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
            let commit: String = l10n.say("wire.commit", "index" => message.commit)
            callNames = names
            names = names.flatMap { ["\($0) \(commit)", $0] }
            nicknames = l10n.forms("wire.commitIndex", "index" => message.commit)
        case .appendResponse where flights[0].isHeartbeat:
            if l10n.wording == .paper {
                names = Self.wireNames(of: .message(.heartbeatResponse), l10n)
            }
        case .appendResponse where flights.allSatisfy { $0.message.saysOnlyTerm }: break
        case .appendResponse where flights.allSatisfy { $0.message.rejectsOldTerm }:
            contents = l10n.forms("wire.rejectsTerm", "term" => message.term)
        case .appendResponse:
            let index: LogIndex = flights.map { $0.message.index }.max() ?? 0
            contents = l10n.forms(message.reject ? "wire.rejects" : "wire.has", "index" => index)
            if !message.reject { style = .messageReplyOK }
        default: break
        }
    }

    private mutating func describeEntries(_ flights: [Flight], _ l10n: Localizer, _ glyphs: Glyphs)
    {
        let runs: [ClosedRange<LogIndex>] = flights.compactMap { $0.carriedIndexes }
        guard let newest = flights.last?.message.entries.last,
            let first = runs.map({ $0.lowerBound }).min(),
            let last = runs.map({ $0.upperBound }).max()
        else { return }
        style = .term(newest.term)
        if let front = flights[0].carriedIndexes, let entry = flights[0].message.entries.last {
            entries = (front, entry.term)
        }
        // Messages that were sent again overlap.
        var number: Int = 0
        var covered: LogIndex = first - 1
        for run in runs.sorted(by: { $0.lowerBound < $1.lowerBound }) {
            number += max(0, run.upperBound - max(covered, run.lowerBound - 1))
            covered = max(covered, run.upperBound)
        }
        if number == 1 {
            let format = CommandFormatter(l10n)
            let command: String = TextMetrics.truncated(
                format.cell(newest), columns: Self.longestCommand, glyphs: glyphs)
            let located: [String] = l10n.forms("tally.ofEntry", "index" => first)
            contents = format.hasGeneratedKey(newest) ? located : [command] + located.suffix(1)
        } else if number == last - first + 1 {
            contents = l10n.forms("wire.entries", "range" => (first...last).text(glyphs))
        } else {
            contents = l10n.forms("wire.someEntries", "number" => number)
        }
    }

    private mutating func describeSnapshot(_ flights: [Flight], _ l10n: Localizer, _ glyphs: Glyphs)
    {
        style = flights[0].isChunkReply ? .textDim : .messageSnapshot
        let numbers: [Int] = flights.compactMap {
            if case .chunk(let chunk) = $0.cargo { chunk.number + 1 } else { nil }
        }
        guard let first = numbers.min(), let last = numbers.max() else { return }
        // TinyKV's MsgSnapshot holds only the metadata, and the data follows it in a stream.
        if l10n.wording == .tinykv { names = ["SnapshotChunk"] }
        let isRun: Bool = Set(numbers).count == last - first + 1
        contents =
            isRun
            ? l10n.forms(
                "wire.chunks", count: last - first + 1, "range" => (first...last).text(glyphs))
            : l10n.forms("wire.someChunks", "number" => numbers.count)
    }

    /// What a message does, in a word that fits on a short wire.
    private static func nicknames(of flight: Flight, _ l10n: Localizer) -> [String] {
        if flight.isChunkReply { return l10n.forms("wire.reply") }
        switch flight.message.kind {
        case .vote: return l10n.forms("wire.asksVote")
        case .preVote: return l10n.forms("wire.asksPreVote")
        case .snapshot: return l10n.forms("snapshot.label.unnamed")
        case .heartbeat: return l10n.forms("wire.beat")
        case .append: return l10n.forms(flight.isHeartbeat ? "wire.beat" : "wire.append")
        case .timeoutNow: return l10n.forms("wire.timeoutNow")
        case .proposal: return l10n.forms("wire.proposal")
        case .transferLeader: return l10n.forms("wire.transfer")
        case .readIndex: return l10n.forms("wire.read")
        case .appendResponse, .voteResponse, .preVoteResponse, .heartbeatResponse,
            .readIndexResponse:
            return l10n.forms("wire.reply")
        }
    }

    /// The name of a message on a wire, the longest form first.
    private static func wireNames(of kind: CargoKind, _ l10n: Localizer) -> [String] {
        guard l10n.wording == .paper else { return [MessageFormatter(l10n).name(kind)] }
        if let request = request(answeredBy: kind) {
            return [l10n.say("wire.replyTo", "request" => l10n.shortName(request))]
        }
        if case .message(.heartbeat) = kind { return l10n.forms("wire.heartbeat") }
        return [MessageFormatter(l10n).shortName(kind)]
    }

    /// The shortest name of a reply, which leaves out what it answers.
    private static func bareNames(of kind: CargoKind, _ l10n: Localizer) -> [String] {
        l10n.wording == .paper && request(answeredBy: kind) != nil ? [l10n.say("wire.reply")] : []
    }

    private static func request(answeredBy kind: CargoKind) -> MessageKind? {
        switch kind {
        case .message(.appendResponse): .append
        case .message(.voteResponse): .vote
        case .message(.preVoteResponse): .preVote
        case .message(.heartbeatResponse): .heartbeat
        case .message(.readIndexResponse): .readIndex
        case .chunkReply: .snapshot
        default: nil
        }
    }
}

extension Flight {
    /// Attached code can send entries in any order.
    fileprivate var carriedIndexes: ClosedRange<LogIndex>? {
        guard let first = message.entries.first, let last = message.entries.last else { return nil }
        return min(first.index, last.index)...max(first.index, last.index)
    }
}

extension CargoKind {
    /// The kind of the request that it is, or that it answers.
    fileprivate var call: MessageKind {
        switch self {
        case .chunk, .chunkReply: .snapshot
        case .message(.appendResponse): .append
        case .message(.voteResponse): .vote
        case .message(.preVoteResponse): .preVote
        case .message(.heartbeatResponse): .heartbeat
        case .message(.readIndexResponse): .readIndex
        case .message(let request): request
        }
    }
}

import Localization
import Narrators
import RaftSim
import Scenes
import TerminalUI

/// A message that waits to be chosen, in a few words:
///
///     m7 n2→n1  RequestVote reply: yes        term 1  copy of m5
struct WaitingRow: View, Localizing {
    let flight: Flight
    let world: Simulation
    let isSelected: Bool
    let l10n: Localizer

    /// The longest name of a reply, and a few words about it.
    private static let wordColumns = 44
    /// Room for `t12 copy`, which tells a stale message or a duplicate from the others.
    private static let leastNoteColumns = 8

    func render(in rect: Rect, on buffer: inout ScreenBuffer) {
        let (message, glyphs) = (flight.message, buffer.glyphs)
        let nameColumns: Int = world.nodes.map { TextMetrics.width(l10n.name($0.id)) }.max() ?? 0
        let link: String = "\(l10n.name(message.from))\(glyphs.arrow)\(l10n.name(message.to))"
        let numberColumns: Int = String(world.network.sentCount).count + 2
        var pen = TableRowWriter(rect)
        pen.put(isSelected ? "\(glyphs.now)" : "", 1, .cursor, .bold, on: &buffer)
        pen.right("m\(flight.number) ", max(5, numberColumns), .textDim, on: &buffer)
        pen.put(link, 2 * nameColumns + 3, flight.style, .bold, on: &buffer)
        let rest: Rect = pen.take(rect.width)
        let wordColumns: Int = min(Self.wordColumns, rest.width - Self.leastNoteColumns)
        buffer.write(fitting: words, flight.style, in: rest.prefix(columns: wordColumns - 1))
        buffer.write(fitting: notes, .textDim, in: rest.dropFirst(columns: wordColumns))
        if isSelected { buffer.overlay(rect, style: .selection) }
    }

    /// Its name and what it says, the longest form first.
    private var words: [String] {
        let format = MessageFormatter(l10n)
        guard let gist else { return [format.name(flight), format.shortName(flight)] }
        return [format.name(flight), format.shortName(flight)].map {
            say("waiting.says", "name" => $0, "gist" => gist)
        } + [gist]
    }

    /// Nil if its name says it all.
    private var gist: String? {
        let message: Message = flight.message
        guard flight.isWholeMessage else { return MessageFormatter(l10n).payload(flight) }
        switch message.kind {
        case .vote, .preVote, .heartbeat, .heartbeatResponse, .timeoutNow: return nil
        case .voteResponse, .preVoteResponse: return say(message.reject ? "rows.no" : "rows.yes")
        case .append:
            guard let first = message.entries.first, let last = message.entries.last else {
                return say("waiting.noEntries")
            }
            return l10n.entries(first.index, last.index)
        case .appendResponse where message.saysOnlyTerm: return nil
        case .appendResponse:
            return message.reject
                ? say("waiting.rejection") : say("message.append.yes", "index" => message.index)
        case .snapshot, .proposal, .transferLeader, .readIndex, .readIndexResponse:
            return MessageFormatter(l10n).payload(flight)
        }
    }

    /// Its term, and the message that it is a copy of; the longest form first.
    private var notes: [String] {
        let term: Term = flight.message.term
        let parts: [String] = [
            term > 0 ? say("status.term", "term" => term) : nil,
            flight.original.map { say("network.copyOf", "original" => $0) },
        ].compactMap { $0 }
        let short: [String] = [
            term > 0 ? "t\(term)" : nil, flight.original.map { _ in say("waiting.copy") },
        ].compactMap { $0 }
        return [parts.joined(separator: ", "), short.joined(separator: " "), ""]
    }
}

import Localization
import RaftSim
import TerminalUI

/// Formats the names and contents of messages and snapshot chunks.
package struct MessageFormatter: Localizing {
    package let l10n: Localizer

    package init(_ l10n: Localizer) { self.l10n = l10n }

    /// Describes what is in flight: a message, a snapshot chunk, or the reply to a chunk.
    package func contents(_ flight: Flight) -> String {
        let name = l10n.name(flight.message.kind)
        if flight.fields != nil { return "\(self.name(flight)) \(payload(flight))" }
        switch flight.cargo {
        case .message: return "\(name) \(payload(flight.message))"
        case .chunk(let chunk) where chunk.number == 0:
            let message = "\(name) \(payload(flight.message))"
            return say("transfer.first", "message" => message, "chunks" => chunk.count)
        case .chunk(let chunk):
            return say(
                "transfer.chunkOf",
                "chunk" => chunk.number + 1, "chunks" => chunk.count, "transfer" => chunk.transfer)
        case .reply(let reply):
            if reply.isDone { return say("transfer.hasAll", "transfer" => reply.transfer) }
            return say(
                reply.hasGap ? "transfer.hasGap" : "transfer.has",
                "chunks" => reply.firstMissing, "transfer" => reply.transfer)
        }
    }

    /// What a message carries, in few words.
    private func payload(_ message: Message) -> String {
        switch message.kind {
        case .append:
            message.entries.isEmpty
                ? say(
                    "message.append.empty",
                    "previous" => message.position, "commit" => message.commit)
                : say(
                    "message.append.entries", count: message.entries.count,
                    "previous" => message.position)
        case .appendResponse where message.rejectsOldTerm:
            say("message.append.stale", "term" => message.term)
        case .appendResponse where message.omitsHint:
            say("message.append.noPlain", "index" => message.index)
        case .appendResponse where message.saysOnlyTerm: say("status.term", "term" => message.term)
        case .appendResponse:
            message.reject
                ? say(
                    "message.append.no",
                    "index" => message.index, "hint" => message.rejectHint,
                    "term" => message.logTerm)
                : say("message.append.yes", "index" => message.index)
        case .vote, .preVote:
            say("message.vote.request", "term" => message.term, "last" => message.position)
        case .voteResponse, .preVoteResponse:
            message.reject
                ? say("message.vote.no") : say("message.vote.yes", "term" => message.term)
        case .snapshot:
            message.snapshot.map { say("message.snapshotUpTo", "place" => $0.position) } ?? ""
        case .heartbeat: say("message.commit", "commit" => message.commit)
        case .heartbeatResponse, .timeoutNow: "t\(message.term)"
        case .transferLeader: message.transferee.description
        case .readIndex: message.entries.first.map { l10n.text($0.payload) } ?? ""
        case .readIndexResponse: say("message.readUpTo", "index" => message.index)
        case .proposal:
            message.entries.first.map { CommandFormatter(l10n).full($0.displayPayload) } ?? ""
        }
    }

    /// A message's contents for a space of six to ten columns, the longest form first.
    private func shortPayloads(_ message: Message) -> [String] {
        switch message.kind {
        case .append:
            let count = "+\(message.entries.count)"
            return ["\(message.position) \(count)", "\(message.position)\(count)", count]
        case .appendResponse where message.rejectsOldTerm:
            return forms("wire.rejectsTerm", "term" => message.term)
        case .appendResponse where message.saysOnlyTerm:
            return forms("ballot.term", "term" => message.term)
        case .appendResponse:
            return forms(message.reject ? "network.no" : "network.ok", "index" => message.index)
        case .vote, .preVote:
            let term = "t\(message.term)"
            return [payload(message), "\(term), \(message.position)", term]
        case .voteResponse, .preVoteResponse:
            return [say(message.reject ? "network.no2" : "network.yes", "term" => message.term)]
        case .snapshot: return [message.snapshot?.position.description ?? ""]
        case .heartbeat: return ["t\(message.term) c\(message.commit)", "c\(message.commit)"]
        case .heartbeatResponse, .timeoutNow, .transferLeader, .readIndex, .readIndexResponse:
            return [payload(message)]
        case .proposal:
            return [
                message.entries.first.map { CommandFormatter(l10n).short($0.displayPayload) } ?? ""
            ]
        }
    }

    /// The name of a message in flight; a chunk is named like the snapshot that it belongs to.
    package func name(_ flight: Flight) -> String { flight.fields?.name ?? name(flight.kind) }

    package func name(_ kind: CargoKind) -> String {
        switch kind {
        case .message(let kind): l10n.name(kind)
        case .chunk: l10n.name(MessageKind.snapshot)
        // Observed code sends a snapshot in one piece.
        case .chunkReply:
            say(l10n.source == .simulated ? "network.chunkReply" : "message.snapshotReply")
        }
    }

    package func shortName(_ flight: Flight) -> String {
        flight.fields?.name ?? shortName(flight.kind)
    }

    package func shortName(_ kind: CargoKind) -> String {
        switch kind {
        case .message(let kind): l10n.shortName(kind)
        case .chunk: l10n.shortName(.snapshot)
        case .chunkReply: name(kind)
        }
    }

    /// The contents of a message or a chunk, without its name.
    package func payload(_ flight: Flight) -> String {
        if flight.completeMessage == nil { return MessageFieldFormatter(l10n).list(of: flight) }
        // No adapter reports the hint in a rejection.
        if flight.fields != nil, flight.message.kind == .appendResponse, flight.message.reject {
            return say("message.append.noPlain", "index" => flight.message.index)
        }
        return switch flight.cargo {
        case .message: payload(flight.message)
        case .chunk(let chunk):
            say(
                "network.chunkOf", count: chunk.count,
                "number" => chunk.number + 1, "transfer" => chunk.transfer)
                + (chunk.number == 0 ? ", \(payload(flight.message))" : "")
        case .reply: contents(flight)
        }
    }

    package func lossReason(_ reason: LossReason) -> String {
        if reason == .dropped { return say(l10n.source.phrases.dropped) }
        return say(.member(reason.description, of: "loss"))
    }

    /// Short forms of what a message carries, for six to ten columns, longest first.
    package func shortPayloads(_ flight: Flight) -> [String] {
        if flight.completeMessage == nil {
            let answer = flight.fields?.isSuccess.map { say($0 ? "rows.yes" : "rows.no") }
            return [payload(flight)] + (answer.map { [$0] } ?? [])
        }
        switch flight.cargo {
        case .chunk(let chunk): return ["\(chunk.number + 1)/\(chunk.count)"]
        case .reply(let reply):
            return [
                say("network.has", "firstMissing" => reply.firstMissing), "\(reply.firstMissing)",
            ]
        case .message: return shortPayloads(flight.message)
        }
    }

    /// Why a message did not arrive, in a word.
    package func shortLossReason(_ reason: LossReason) -> String {
        switch reason {
        case .linkCut: say("network.cut")
        case .chance: say("network.chance")
        case .receiverDown: say("network.down")
        case .dropped: say("network.dropped")
        case .damaged: say("network.damaged")
        }
    }
}

extension MessageKind {
    /// The style of its arrow.
    package var style: StyleRole {
        switch self {
        case .vote, .preVote, .voteResponse, .preVoteResponse, .timeoutNow, .transferLeader:
            .messageVote
        case .append, .proposal, .readIndex: .messageAppend
        case .appendResponse, .readIndexResponse: .messageReply
        case .snapshot: .messageSnapshot
        case .heartbeat, .heartbeatResponse: .messageHeartbeat
        }
    }
}

extension Message {
    /// Whether it is a reply that neither rejects nor acknowledges an entry. etcd's answer to a
    /// stale leader is one, so "ok" would be wrong.
    package var saysOnlyTerm: Bool { kind == .appendResponse && !reject && index == 0 && !isBeat }

    /// Whether it rejects a stale leader's request for its term, without a look at the log.
    package var rejectsOldTerm: Bool { kind == .appendResponse && omitsHint && index == 0 }
}

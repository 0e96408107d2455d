import RaftStore

extension StoreEvent {
    func descriptor(_ row: EventDescriptor.Builder) -> EventDescriptor {
        switch self {
        case .queued(let waiting):
            row("queued", says: "store.queued", count: waiting, [.number("waiting", waiting)])
        case .stepped(let count):
            row("stepped", .phases, says: "store.stepped", [.number("count", count)])
        case .diskFull(let phase):
            row("diskFull", .story, says: "store.diskFull", [.one("phase", phase, of: "loop.name")])
        case .compactionProposed(let position):
            row(
                "compactionProposed", .story, says: "store.compactionProposed",
                [.entry("upTo", position)])
        case .truncated(let index):
            row("truncated", .story, says: "store.truncated", [.index("upTo", index)])
        case .logDeleted(let from, let through):
            row(
                "logDeleted", .phases,
                says: from == through ? "store.entryDeleted" : "store.logDeleted",
                [.number("from", from), .number("through", through)])
        case .deletionFailed(let through):
            row(
                "deletionFailed", .messages, says: "store.deletionFailed",
                [.number("through", through)])
        case .generationStarted(let position, let attempt):
            row(
                "generationStarted", .messages,
                says: attempt == 1 ? "store.generationStarted" : "store.generationAgain",
                [.entry("at", position), .number("attempt", attempt)])
        case .snapshotGenerated(let position, let size):
            row(
                "snapshotGenerated", .story, says: "store.snapshotGenerated",
                [.entry("snapshot", position), .bytes("bytes", size, as: "size")])
        case .generationFailed(let tries, let isGivenUp):
            row(
                "generationFailed", .story,
                says: isGivenUp ? "store.generationGivenUp" : "store.generationFailed",
                [.number("tries", tries), .flag("givenUp", isGivenUp)])
        case .snapshotReceived(let position, let from):
            row(
                "snapshotReceived", .story, says: "store.snapshotReceived",
                [.entry("snapshot", position), .node("from", from)])
        case .takeoverStarted(let position):
            row(
                "takeoverStarted", .messages, says: "store.takeoverStarted",
                [.entry("snapshot", position)])
        case .snapshotApplied(let position, let keys):
            row(
                "snapshotApplied", .story, says: "store.snapshotApplied", count: keys,
                [.entry("snapshot", position), .number("keys", keys)])
        case .snapshotSuperseded(let position):
            row(
                "snapshotSuperseded", .story, says: "store.snapshotSuperseded",
                [.entry("snapshot", position)])
        case .filesCollected(let count):
            row(
                "filesCollected", .phases, says: "store.filesCollected", count: count,
                [.number("count", count)])
        }
    }
}

extension TransferEvent {
    func descriptor(_ row: EventDescriptor.Builder) -> EventDescriptor {
        switch self {
        case .transferStarted(let transfer, let to, let snapshot, let chunks):
            row(
                "transferStarted", .story, .snapshots, says: "transfer.started", count: chunks,
                [
                    .number("transfer", transfer), .node("to", to), .position("snapshot", snapshot),
                    .number("chunks", chunks),
                ])
        case .chunkSent(let message, let transfer, let chunk, let to):
            row(
                "chunkSent", nil, .snapshots, says: "transfer.chunkSent",
                TransferEvent.chunk(message, transfer, chunk) + [.node("to", to)])
        case .chunkDelivered(let message, let transfer, let chunk, let from):
            row(
                "chunkDelivered", .messages, .snapshots, says: "transfer.chunkDelivered",
                TransferEvent.chunk(message, transfer, chunk) + [.node("from", from)])
        case .chunkRefused(let transfer, let chunk, let reason):
            row(
                "chunkRefused", .messages, .snapshots, says: "transfer.chunkRefused",
                [
                    .number("transfer", transfer), .chunk("chunk", chunk),
                    .one("reason", reason, of: "transfer.refused"),
                ])
        case .replySent(let message, let transfer, let firstMissing, let to):
            row(
                "replySent", nil, .snapshots, says: "transfer.replySent", count: firstMissing,
                TransferEvent.reply(message, transfer, firstMissing) + [.node("to", to)])
        case .replyDelivered(let message, let transfer, let firstMissing, let from):
            row(
                "replyDelivered", .phases, .snapshots, says: "transfer.replyDelivered",
                count: firstMissing,
                TransferEvent.reply(message, transfer, firstMissing) + [.node("from", from)])
        case .transferResent(let transfer, let to, let from, let waits):
            row(
                "transferResent", .story, .snapshots, says: "transfer.resent",
                [
                    .number("transfer", transfer), .node("to", to),
                    .chunk("from", from), .number("waits", waits),
                ])
        case .transferDone(let transfer, let to):
            row(
                "transferDone", .messages, .snapshots, says: "transfer.done",
                [.number("transfer", transfer), .node("to", to)])
        case .transferFailed(let transfer, let to, let isFileGone):
            row(
                "transferFailed", .story, .snapshots,
                says: isFileGone ? "transfer.fileGone" : "transfer.failed",
                [.number("transfer", transfer), .node("to", to), .flag("fileGone", isFileGone)])
        }
    }

    private static func chunk(_ message: Int, _ transfer: Int, _ chunk: Int) -> [EventOperand] {
        [.message(message), .number("transfer", transfer), .chunk("chunk", chunk)]
    }

    private static func reply(_ message: Int, _ transfer: Int, _ missing: Int) -> [EventOperand] {
        [.message(message), .number("transfer", transfer), .number("firstMissing", missing)]
    }
}

extension ClientEvent {
    func descriptor(_ row: EventDescriptor.Builder) -> EventDescriptor {
        switch self {
        case .clientSent(let client, let request, let to, let attempt):
            row(
                "clientSent", .messages, .clients,
                says: attempt == 1 ? "client.sent" : "client.sentAgain",
                [
                    .client(client), .number("request", request),
                    .node("to", to), .number("attempt", attempt),
                ])
        case .requestArrived(let request, let client):
            row(
                "requestArrived", .messages, .clients, says: "client.arrived",
                [.number("request", request), .client(client)])
        case .requestProposed(let request, let position):
            row(
                "requestProposed", nil, .clients, says: "client.proposed",
                [.number("request", request), .entry("at", position)])
        case .answered(let request, let answer):
            row(
                "answered", answer.isSuccess ? nil : .story, .clients,
                [.number("request", request)] + answer.operands)
        case .clientAnswered(let client, let request, let answer):
            row(
                "clientAnswered", answer.isSuccess ? .messages : .story, .clients,
                [.client(client), .number("request", request)] + answer.operands
            )
        case .clientTimedOut(let client, let request, let attempt):
            row(
                "clientTimedOut", .story, .clients, says: "client.timedOut",
                [
                    .client(client), .number("request", request),
                    .number("attempt", attempt),
                ])
        case .clientGaveUp(let client, let attempts):
            row(
                "clientGaveUp", .story, .clients, says: "client.gaveUp", count: attempts,
                [.client(client), .number("attempts", attempts)])
        }
    }
}

extension AnswerKind {
    /// Whether the request succeeded or was forwarded to the leader.
    package var isSuccess: Bool {
        switch self {
        case .result, .forwarded: true
        case .outdated, .sessionExpired, .staleCommand, .notLeader, .epochNotMatch,
            .keyNotInRegion, .regionNotFound, .dropped, .connectionLost:
            false
        }
    }

    /// The operands that describe this answer: its kind and its details.
    fileprivate var operands: [EventOperand] {
        switch self {
        case .result(let position): [.word("answer", "result"), .position("at", position)]
        case .outdated: [.word("answer", "outdated")]
        case .sessionExpired(let index):
            [.word("answer", "sessionExpired"), .number("at", index)]
        case .staleCommand: [.word("answer", "staleCommand")]
        case .notLeader(let hint): [.word("answer", "notLeader"), .node("hint", hint)]
        case .epochNotMatch(let epoch):
            [.word("answer", "epochNotMatch"), .word("epoch", epoch.description)]
        case .keyNotInRegion: [.word("answer", "keyNotInRegion")]
        case .regionNotFound: [.word("answer", "regionNotFound")]
        case .dropped: [.word("answer", "dropped")]
        case .forwarded(let leader): [.word("answer", "forwarded"), .node("to", leader)]
        case .connectionLost: [.word("answer", "connectionLost")]
        }
    }
}

extension OpenError {
    /// Why a node cannot start. Each reason has its own message.
    package var operands: [EventOperand] {
        func reason(_ name: String) -> EventOperand {
            .one("reason", name, of: "open", as: "error")
        }
        return switch self {
        case .lastBelowApplied(let last, let applied):
            [reason("lastBelowApplied"), .number("last", last), .number("applied", applied)]
        case .appliedBeyondCommit(let applied, let commit):
            [reason("appliedBeyondCommit"), .number("applied", applied), .number("commit", commit)]
        case .appliedBelowTruncated(let applied, let truncated):
            [
                reason("appliedBelowTruncated"), .number("applied", applied),
                .number("truncated", truncated),
            ]
        case .entriesMissing(let from, let through):
            [reason("entriesMissing"), .number("from", from), .number("through", through)]
        case .snapshotFileMissing(let position):
            [reason("snapshotFileMissing"), .entry("snapshot", position)]
        }
    }
}

import LogEvents
import RaftCore

/// The fields of a message that an adapter or a log reports. A nil field is unknown.
package struct MessageFields: Hashable, Sendable {
    package var term: Term?
    /// prevLogIndex, lastLogIndex or lastIncludedIndex, or the index in a reply.
    package var index: LogIndex?
    package var logTerm: Term?
    /// The number of entries in an AppendEntries.
    package var count: Int?
    package var commit: LogIndex?
    /// Whether a reply grants the vote or accepts the entries.
    package var isSuccess: Bool?
    /// The adapter's name for a message that is only drawn as its `MessageKind`.
    package var name: String?
    /// For a reply, the term of the request that it answers.
    var requestTerm: Term?
    /// Whether the flight's `message` has the true value in every field that its kind uses.
    package internal(set) var isComplete = false

    package init() {}

    init(_ message: ObservedMessage) {
        (term, index, logTerm) = (message.term, message.position?.index, message.position?.term)
        (count, commit, isSuccess) = (message.count, message.commit, message.success)
        index = index ?? message.match
    }

    package var position: Position? {
        index.flatMap { index in logTerm.map { Position(index: index, term: $0) } }
    }

    /// Builds the message, and notes whether it is complete.
    /// - Parameters:
    ///   - log: the sender's log, which the entries of an AppendEntries are taken from.
    ///   - request: the request that a reply answers.
    mutating func complete(_ outline: Message, from log: EntryLog?, answering request: Self?)
        -> Message
    {
        var (answered, entries): (LogIndex?, [Entry]?) = (index, count == 0 ? [] : nil)
        if let log, let position, let count, count > 0, log.matches(position),
            count <= log.lastIndex - position.index
        {
            entries = log.entries(from: position.index + 1, limit: count)
        }
        requestTerm = request?.term
        switch outline.kind {
        case _ where term == nil || name != nil: break
        case .vote, .preVote: isComplete = position != nil
        case .voteResponse, .preVoteResponse: isComplete = isSuccess != nil
        case .append: isComplete = position != nil && commit != nil && entries != nil
        case .appendResponse where isSuccess == false:
            // The paper's reply has no index. It is about the request's, unless that was stale.
            answered = term == requestTerm ? request?.index : nil
            isComplete = answered != nil
        case .appendResponse:
            answered =
                index ?? request?.index.flatMap { start in request?.count.map { start + $0 } }
            isComplete = answered != nil && isSuccess != nil
        case .heartbeat: isComplete = commit != nil
        case .heartbeatResponse, .timeoutNow: isComplete = true
        case .snapshot, .proposal, .transferLeader, .readIndex, .readIndexResponse: break
        }
        var message = Message(
            outline.kind, from: outline.from, to: outline.to, term: term ?? 0,
            logTerm: logTerm ?? 0, index: answered ?? 0, commit: commit ?? 0,
            reject: isSuccess == false, entries: outline.kind == .append ? entries ?? [] : [])
        message.isBeat =
            outline.kind == .append && count == 0
            || outline.kind == .appendResponse && request?.count == 0
        return message
    }
}

extension Flight {
    /// The message, if every field of it is known. Otherwise only `fields` can be trusted.
    package var completeMessage: Message? { fields?.isComplete == false ? nil : message }
}

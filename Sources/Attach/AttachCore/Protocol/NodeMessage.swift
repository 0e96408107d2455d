import RaftCore

/// A message that a node sent. Only `data` reaches the receiver; the other fields describe it for
/// the screen and the checks, and are nil if unknown.
package struct NodeMessage: Hashable, Sendable {
    package enum Kind: Hashable, Sendable {
        case vote, voteReply, preVote, preVoteReply, append, appendReply
        case heartbeat, heartbeatReply, snapshot, snapshotReply
        case other(name: String)

        package var asksForVote: Bool { self == .vote || self == .preVote }
    }

    package var to: NodeID
    package var kind: Kind
    package var term: Int?
    package var index: Int?
    package var logTerm: Int?
    /// The number of entries in an AppendEntries.
    package var count: Int?
    package var commit: Int?
    package var isSuccess: Bool?
    /// Whether a reply has further fields, which may say that it acknowledges only a part.
    package var saysMore = false
    /// The number of the blocking RPC that this request belongs to.
    package var call: Int?
    /// The number of the blocking RPC that this reply answers.
    package var reply: Int?
    /// A JSON value.
    package var data: [UInt8] = []
    /// The negative values that the adapter has reported as 0, by field.
    var negatives: [String: Int]?

    package init(_ kind: Kind, to: NodeID) { (self.kind, self.to) = (kind, to) }

    init(_ reader: inout JSONReader) throws(ProtocolError) {
        self.init(.other(name: ""), to: .none)
        var (to, data): (Int?, [UInt8]?) = (nil, nil)
        try reader.object { reader, key throws(ProtocolError) in
            switch key {
            case "to": to = try reader.integer()
            case "kind": kind = Kind(try reader.key())
            case "term": term = try reader.integer()
            case "data": data = try reader.rawValue()
            case "index": index = try reader.integer()
            case "logTerm": logTerm = try reader.integer()
            case "count": count = try reader.integer()
            case "commit": commit = try reader.integer()
            case "ok": isSuccess = try reader.boolean()
            case "saysMore": saysMore = try reader.boolean()
            case "call": call = try reader.integer()
            case "reply": reply = try reader.integer()
            case "negative": negatives = try reader.namedIntegers()
            default: try reader.skipValue()
            }
        }
        self.to = NodeID(number: try reader.required(to, "to"))
        self.data = try reader.required(data, "data")
    }

    /// The message with its negative values, for sentences. Checks and recordings use 0 instead.
    package var signed: NodeMessage {
        guard let negatives else { return self }
        var message = self
        message.term = negatives["term"] ?? term
        message.index = negatives["index"] ?? index
        message.logTerm = negatives["logTerm"] ?? logTerm
        message.commit = negatives["commit"] ?? commit
        return message
    }
}

extension NodeMessage.Kind {
    fileprivate init(_ name: JSONReader.Key) {
        switch name {
        case "AppendEntries": self = .append
        case "AppendEntriesReply": self = .appendReply
        case "Heartbeat": self = .heartbeat
        case "HeartbeatReply": self = .heartbeatReply
        case "RequestVote": self = .vote
        case "RequestVoteReply": self = .voteReply
        case "PreVote": self = .preVote
        case "PreVoteReply": self = .preVoteReply
        case "InstallSnapshot": self = .snapshot
        case "InstallSnapshotReply": self = .snapshotReply
        default: self = .other(name: String(decoding: name.bytes.prefix(40), as: UTF8.self))
        }
    }

    /// The kind's name in the protocol.
    package var name: String {
        switch self {
        case .append: "AppendEntries"
        case .appendReply: "AppendEntriesReply"
        case .heartbeat: "Heartbeat"
        case .heartbeatReply: "HeartbeatReply"
        case .vote: "RequestVote"
        case .voteReply: "RequestVoteReply"
        case .preVote: "PreVote"
        case .preVoteReply: "PreVoteReply"
        case .snapshot: "InstallSnapshot"
        case .snapshotReply: "InstallSnapshotReply"
        case .other(let name): name
        }
    }
}

import RaftCore

/// The categories in which traffic is counted: protocol messages, snapshot chunks, and the replies
/// to chunks.
public enum CargoKind: Hashable, Sendable, CaseIterable {
    case message(MessageKind)
    case chunk, chunkReply

    public static let allCases = MessageKind.allCases.map(message) + [.chunk, .chunkReply]
}

/// A count of flights for each kind of cargo.
public struct TrafficCounts: Hashable, Sendable {
    // Stored inline, as in `SentCounts`.
    private var messages = SIMD16<Int>()
    private var chunks = 0
    private var chunkReplies = 0

    public init() {}

    public subscript(kind: CargoKind) -> Int {
        get {
            switch kind {
            case .message(let kind): messages[Int(kind.rawValue)]
            case .chunk: chunks
            case .chunkReply: chunkReplies
            }
        }
        set {
            switch kind {
            case .message(let kind): messages[Int(kind.rawValue)] = newValue
            case .chunk: chunks = newValue
            case .chunkReply: chunkReplies = newValue
            }
        }
    }
}

extension Flight {
    public var kind: CargoKind {
        guard !isPlain else { return .message(message.kind) }
        return switch cargo {
        case .message: .message(message.kind)
        case .chunk: .chunk
        case .reply: .chunkReply
        }
    }
}

/// How many messages of each kind were sent. It is part of the world, so the difference between two
/// points in time shows what was sent in between.
public struct SentCounts: Hashable, Sendable {
    // Stored inline, so copies of the world share no extra array. There are fewer than 16 kinds.
    private var counts = SIMD16<Int>()
    /// The number of the last message that was counted.
    package internal(set) var lastNumber = 0

    public init() {}

    public subscript(kind: MessageKind) -> Int {
        get { counts[Int(kind.rawValue)] }
        set { counts[Int(kind.rawValue)] = newValue }
    }
}

/// Evidence in a log that lines are missing or out of order.
package struct LogGap: Hashable, Sendable {
    package enum Kind: String, Sendable, CaseIterable {
        /// A logger says that it dropped lines.
        case suppressed
        /// A line is cut, or another one was printed into it.
        case torn
        /// A message arrives, but its sender never logged sending it.
        case unsent
        /// A state has no logged cause, such as a follower with entries that no request brought it.
        case untold
        /// The lines of one server are not in the order of their times.
        case swapped
    }

    package var kind: Kind
    package var line: Int
    /// How many lines are missing, where the log says it.
    package var count: Int?

    /// How many lines a logger says that it dropped: journald's `Suppressed 23 messages from …`,
    /// rsyslog's `23 messages lost due to rate-limiting`.
    static func suppressed(in line: ArraySlice<UInt8>) -> Int? {
        guard line.containsText(" messages ") || line.containsText(" messages.") else { return nil }
        let tokens = TokenizedLine(line)
        let isDropped = tokens.has(keys("suppress", "lost", "dropped", "missed", "discarde"))
        guard isDropped, let index = tokens.firstIndex(of: [key("messages")]), index > 0 else {
            return nil
        }
        return tokens.words[..<index].last(where: \.isNumber)?.number
    }
}

/// Whether a log is complete, as far as the log itself shows.
///
/// A missing line may leave evidence: the other end of a message, or a cut line. If one did, others
/// may be missing without any.
struct LogCompleteness: Sendable {
    /// The first gap, by its line.
    private(set) var gap: LogGap?
    /// The line of the last gap.
    private(set) var lastGapLine = 0
    /// Fingerprints of the recently sent messages, and of the batch before them.
    private var sent: Set<UInt64> = []
    private var older: Set<UInt64> = []
    /// The servers that log what they send, per kind of message.
    private var senders: Set<Int> = []
    /// For each sender that has not logged a send yet, where its first message arrived.
    private var unsent: [Int: LogGap] = [:]

    private static let capacity = 1 << 16
    /// How many lines may pass before a gap shows.
    private static let delay = 100

    /// Whether lines may be missing before `line`. A much later gap explains nothing here.
    func mayLackLines(before line: Int) -> Bool {
        gap.map { $0.line <= line + LogCompleteness.delay } ?? false
    }

    /// The first place where a check was skipped.
    var exceededLimit: ExceededLimit?

    /// Whether long lines are cut off, so that the last value on any of them may be incomplete.
    var isWrapped = false

    /// Whether the lines of a server may be in the wrong order.
    private(set) var isSwapped = false

    mutating func note(_ gap: LogGap) {
        if gap.kind == .swapped { isSwapped = true }
        lastGapLine = max(lastGapLine, gap.line)
        if gap.line < self.gap?.line ?? .max { self.gap = gap }
    }

    mutating func send(_ message: ObservedMessage) {
        if sent.count >= LogCompleteness.capacity { (older, sent) = (sent, []) }
        sent.insert(message.fingerprint)
        let sender = message.sender
        if senders.insert(sender).inserted, let gap = unsent.removeValue(forKey: sender) {
            note(gap)
        }
    }

    mutating func receive(_ message: ObservedMessage, _ gap: LogGap) {
        let fingerprint = message.fingerprint
        guard !sent.contains(fingerprint), !older.contains(fingerprint) else { return }
        if senders.contains(message.sender) {
            note(gap)
        } else if unsent[message.sender] == nil {
            unsent[message.sender] = gap
        }
    }
}

extension ObservedMessage {
    /// A fingerprint that is the same at the sender and the receiver.
    var fingerprint: UInt64 {
        var fingerprint = UInt64(truncatingIfNeeded: sender << 12 | to)
        func mix(_ value: Int?) {
            fingerprint =
                (fingerprint ^ UInt64(truncatingIfNeeded: value ?? -1)) &* 0x9E37_79B9_7F4A_7C15
            fingerprint ^= fingerprint >> 29
        }
        mix(id)
        guard id == nil else { return fingerprint }
        mix(term)
        mix(position?.index)
        mix(count)
        mix(match)
        mix(success.map { $0 ? 1 : 0 })
        return fingerprint
    }

    /// The sender and the kind of the message, packed into one key.
    fileprivate var sender: Int {
        let kind: Int =
            switch self.kind {
            case .append: 0
            case .appendReply: 1
            case .vote: 2
            case .voteReply: 3
            case .snapshot: 4
            case .snapshotReply: 5
            case .preVote: 6
            case .preVoteReply: 7
            case .timeoutNow: 8
            }
        return from << 4 | kind
    }
}

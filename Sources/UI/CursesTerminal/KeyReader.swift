import CNcurses
import Platform
import TerminalUI

/// Reads the terminal's bytes and decodes them into keys, with timeouts for unfinished sequences.
struct KeyReader {
    private var decoder: KeyDecoder
    private var doubleClicks = DoubleClickFinder()
    /// Milliseconds to wait after an escape byte before it counts as the Escape key.
    private let escapePause: Int
    /// When the last bytes arrived, in milliseconds.
    private var lastBytes = 0
    /// Where each read goes.
    private var bytes = [CChar](repeating: 0, count: KeyReader.chunk)
    /// Until when the replies to the queries may still come; nil if none are missing.
    private var repliesDue: Int?

    /// Milliseconds after which a terminal that has not answered is taken to never do so.
    static let longestReply = 2_000
    /// Milliseconds to wait for the rest of a sequence or of a paste before giving up.
    private static let sequencePause = 1_000
    private static let pastePause = 3_000
    /// The most bytes to read in one call.
    private static let chunk = 64 << 10

    /// The result of waiting for a key.
    enum Outcome {
        case key(Key)
        case timedOut, closed, resized
        /// The last of the replies has come, after the program stopped waiting for them.
        case replied(TerminalReplies)
    }

    /// - Parameter replies: nil if the terminal was not asked. What was typed meanwhile becomes
    ///   the first keys.
    init(after replies: TerminalReplies?) {
        decoder = KeyDecoder(entry: KeyReader.entry())
        let configured = getenv("ESCDELAY").flatMap { Int(String(cString: $0)) }
        let isRemote = getenv("SSH_TTY") != nil || getenv("SSH_CONNECTION") != nil
        escapePause = configured ?? (isRemote ? 200 : 25)
        decoder.replies = replies
        decoder.feed(replies?.typed ?? [])
        lastBytes = KeyReader.now
        if replies?.isComplete == false { repliesDue = lastBytes + KeyReader.longestReply }
    }

    /// Reads on until the terminal has answered, so that its replies don't reach the next program.
    mutating func awaitReplies() {
        while let due = repliesDue, KeyReader.now < due {
            if case .closed = next(timeout: due - KeyReader.now) { return }
        }
    }

    /// Waits for the next key. A nil timeout waits forever.
    mutating func next(timeout milliseconds: Int?) -> Outcome {
        let deadline = milliseconds.map { KeyReader.now + $0 }
        while true {
            if let key = decoder.next() { return .key(doubleClicks.key(for: key, at: lastBytes)) }
            if repliesDue != nil, let replies = decoder.replies, replies.isComplete {
                repliesDue = nil
                return .replied(replies)
            }
            let now = KeyReader.now
            let expiry = pause.map { lastBytes + $0 }
            let limit = [deadline, expiry].compactMap(\.self).min().map { max(0, $0 - now) }
            let count = cc_read_keys(&bytes, Int32(Self.chunk), Int32(clamping: limit ?? -1))
            switch Int(count) {
            case CC_OVER.asInt: return .closed
            case CC_RESIZED.asInt: return .resized
            case CC_NOTHING.asInt:
                // Give up only after a read: the rest may have arrived while a frame was drawn.
                if let expiry, KeyReader.now >= expiry, let key = decoder.flush() {
                    return .key(key)
                }
                if let deadline, KeyReader.now >= deadline { return .timedOut }
            default:
                let isSoon = KeyReader.now - lastBytes < KeyReader.sequencePause
                decoder.feed(
                    bytes.prefix(Int(count)).map { UInt8(bitPattern: $0) }, isSoon: isSoon)
                lastBytes = KeyReader.now
            }
        }
    }

    /// Milliseconds to wait for the rest of the pending bytes; nil if none are pending.
    private var pause: Int? {
        switch decoder.wait {
        case .escape: escapePause
        case .sequence: KeyReader.sequencePause
        case .paste: KeyReader.pastePause
        case nil: nil
        }
    }

    private static var now: Int {
        var time = timespec()
        clock_gettime(CLOCK_MONOTONIC, &time)
        return time.tv_sec * 1_000 + time.tv_nsec / 1_000_000
    }

    /// The key sequences in the terminfo entry, for terminals that use unusual ones.
    private static func entry() -> [[UInt8]: Key] {
        var names: [(String, Key)] = [
            ("kcuu1", .up), ("kcud1", .down), ("kcub1", .left), ("kcuf1", .right),
            ("khome", .home), ("kfnd", .home), ("ka1", .home), ("kend", .end), ("kslt", .end),
            ("kc1", .end), ("kpp", .pageUp), ("ka3", .pageUp), ("knp", .pageDown),
            ("kc3", .pageDown), ("kich1", .insert), ("kdch1", .delete), ("kcbt", .backTab),
            ("kent", .enter),
        ]
        names += (1...12).map { ("kf\($0)", .function($0)) }
        var keys: [[UInt8]: Key] = [:]
        for (name, key) in names {
            let bytes = String(cString: cc_capability(name)).utf8
            if bytes.count > 1, bytes.first == 0x1B { keys[Array(bytes)] = key }
        }
        return keys
    }
}

extension RawRepresentable where RawValue: BinaryInteger {
    /// The value as an `Int`: C enum constants are imported with their own type.
    var asInt: Int { Int(rawValue) }
}

extension BinaryInteger {
    var asInt: Int { Int(self) }
}

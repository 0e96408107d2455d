/// The words of our own trace, as keys.
package enum TraceKeyword {
    @inlinable package static var stat: UInt64 { key("STAT") }
    @inlinable package static var send: UInt64 { key("SEND") }
    @inlinable package static var receive: UInt64 { key("RECV") }
    @inlinable package static var apply: UInt64 { key("APPLY") }
    @inlinable package static var start: UInt64 { key("START") }
    @inlinable package static var snap: UInt64 { key("SNAP") }
    @inlinable package static var kill: UInt64 { key("KILL") }
    @inlinable package static var boot: UInt64 { key("BOOT") }
    @inlinable package static var test: UInt64 { key("TEST") }
    @inlinable package static var call: UInt64 { key("CALL") }
    @inlinable package static var tell: UInt64 { key("TELL") }
    @inlinable package static var change: UInt64 { key("CHANGE") }
    @inlinable package static var write: UInt64 { key("WRITE") }
    @inlinable package static var hand: UInt64 { key("HAND") }
    @inlinable package static var cluster: UInt64 { key("CLUSTER") }
    /// The words that mark the findings of `explain` in a window that it saved.
    @inlinable package static var breach: UInt64 { key("BREACH") }
    @inlinable package static var doubt: UInt64 { key("DOUBT") }

    /// The words for the kinds of messages, in the order of the cases.
    package static let messages = ObservedMessage.Kind.allCases.map {
        (word: key(of: $0.rawValue), kind: $0)
    }

    @inlinable package static var role: UInt64 { key("role") }
    @inlinable package static var term: UInt64 { key("term") }
    @inlinable package static var vote: UInt64 { key("vote") }
    @inlinable package static var log: UInt64 { key("log") }
    @inlinable package static var commit: UInt64 { key("commit") }
    @inlinable package static var applied: UInt64 { key("applied") }
    @inlinable package static var snapField: UInt64 { key("snap") }
    @inlinable package static var id: UInt64 { key("id") }
    @inlinable package static var previous: UInt64 { key("prev") }
    @inlinable package static var count: UInt64 { key("n") }
    @inlinable package static var ok: UInt64 { key("ok") }
    @inlinable package static var match: UInt64 { key("match") }
    @inlinable package static var last: UInt64 { key("last") }
    @inlinable package static var index: UInt64 { key("index") }
    @inlinable package static var command: UInt64 { key("cmd") }
    @inlinable package static var disk: UInt64 { key("disk") }
    @inlinable package static var data: UInt64 { key("data") }
    @inlinable package static var kept: UInt64 { key("kept") }
    @inlinable package static var members: UInt64 { key("members") }
    @inlinable package static var value: UInt64 { key("value") }
    @inlinable package static var keyField: UInt64 { key("key") }
    @inlinable package static var newest: UInt64 { key("newest") }
    @inlinable package static var receiver: UInt64 { key("to") }
    @inlinable package static var window: UInt64 { key("window") }
    @inlinable package static var quorum: UInt64 { key("quorum") }
    @inlinable package static var unit: UInt64 { key("unit") }

    /// Whether the word is followed by a server.
    package static func takesServer(_ word: UInt64) -> Bool {
        switch word {
        case stat, send, receive, apply, start, snap, kill, boot, call, tell, change, write, hand:
            true
        default: false
        }
    }

    /// Whether `word` begins a trace line, judging by the word after it.
    package static func begins(_ word: UInt64, before next: @autoclosure () -> ArraySlice<UInt8>)
        -> Bool
    {
        word == cluster
            ? next().contains(UInt8(ascii: "=")) : takesServer(word) && next().first == 0x53
    }

    /// The fields of a state that the snippets print.
    package static let standardFields = ["role", "term", "vote", "log", "commit", "applied"]

    /// The bit for a field, in the order of `standardFields`; 0 for any other field.
    package static func bit(forField key: UInt64) -> Int {
        switch key {
        case role: 1
        case term: 1 << 1
        case vote: 1 << 2
        case log: 1 << 3
        case commit: 1 << 4
        case applied: 1 << 5
        default: 0
        }
    }
}

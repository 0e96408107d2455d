import LogEvents

/// What one request did to the store around a node's Raft.
package struct StoreReport: Hashable, Sendable {
    /// A task of a background worker.
    package struct Task: Hashable, Sendable {
        /// `generate`, `apply`, `clear` or `gc`.
        package var name = ""
        /// The snapshot that it has generated or applied.
        package var (index, term, keys, bytes) = (0, 0, 0, 0)
    }

    /// The answer to a client's request.
    package struct Reply: Hashable, Sendable {
        package var command = 0
        package var error: String?
        /// The kind of request that it says it answers.
        var operation = ""
        /// What a read has returned.
        package var values: [String: String] = [:]
        /// The part of the response without which the lab's client panics.
        package var lacks: String?
    }

    /// The HardState and the last entry that Raft has given the store to save.
    struct Handed: Hashable, Sendable {
        var (term, vote, lastIndex, lastTerm) = (0, 0, 0, 0)
    }

    package var writes: [StoreWrite] = []
    package var replies: [Reply] = []
    /// The names of the tasks that wait, in the order in which they will run.
    package var tasks: [String] = []
    package var ran: Task?
    var handed = Handed()
    /// The term of each entry that a Ready has given the store to save, by index.
    var givenTerms: [Int: Int] = [:]
    /// Whether a Ready had a snapshot.
    var hasSnapshot = false
    /// Whether the Ready is unfinished, because the node waits for its next task.
    var waits = false
    /// Whether the node has crashed before a write, as it was told to.
    package var hasCrashed = false

    /// The end of Raft's log. The log on disk is reported only up to its first gap.
    package var lastIndex: Int { handed.lastIndex }

    init(_ reader: inout JSONReader) throws(ProtocolError) {
        try reader.object { reader, key throws(ProtocolError) in
            switch key {
            case "writes": writes = try reader.strings().compactMap(StoreWrite.init)
            case "replies": replies = try reader.array(Reply.init)
            case "tasks": tasks = try reader.strings()
            case "ran": ran = try Task(&reader)
            case "term": handed.term = try reader.integer()
            case "vote": handed.vote = try reader.integer()
            case "last": handed.lastIndex = try reader.integer()
            case "lastTerm": handed.lastTerm = try reader.integer()
            case "entries":
                var numbers = try reader.integers()[...]
                while let index = numbers.popFirst() { givenTerms[index] = numbers.popFirst() }
            case "snapshot": hasSnapshot = try reader.boolean()
            case "waits": waits = try reader.boolean()
            case "crashed": hasCrashed = try reader.boolean()
            default: try reader.skipValue()
            }
        }
    }
}

extension StoreReport.Task {
    fileprivate init(_ reader: inout JSONReader) throws(ProtocolError) {
        try reader.object { reader, key throws(ProtocolError) in
            switch key {
            case "name": name = try reader.string()
            case "index": index = try reader.integer()
            case "term": term = try reader.integer()
            case "keys": keys = try reader.integer()
            case "bytes": bytes = try reader.integer()
            default: try reader.skipValue()
            }
        }
    }
}

extension StoreReport.Reply {
    fileprivate init(_ reader: inout JSONReader) throws(ProtocolError) {
        try reader.object { reader, key throws(ProtocolError) in
            switch key {
            case "command": command = try reader.integer()
            case "error": error = try reader.string()
            case "op": operation = try reader.string()
            case "lacks": lacks = try reader.string()
            case "pairs":
                var words = try reader.strings()[...]
                while let key = words.popFirst() { values[key] = words.popFirst() }
            default: try reader.skipValue()
            }
        }
    }
}

/// A client's request to a store. Its description is the text after `propose NODE`.
/// A key outside the default column family is written as `lock:x` or `write:x`.
package enum ClientOperation: Hashable, Sendable, CustomStringConvertible {
    case put(String, value: String)
    case get(String)
    case delete(String)
    case scan

    /// - Returns: nil unless the text is a request whose key and value need no escapes.
    package init?(_ text: String) {
        let words = text.split(separator: " ").map(String.init)
        let plain = words.enumerated().map { $0 == 1 ? ClientOperation.parts(of: $1).name : $1 }
        guard !plain.contains(""),
            plain.joined().allSatisfy({
                $0.isASCII && ($0.isLetter || $0.isNumber || "_.-".contains($0))
            })
        else { return nil }
        switch (words.first, words.count) {
        case ("put", 3): self = .put(words[1], value: words[2])
        case ("get", 2): self = .get(words[1])
        case ("delete", 2): self = .delete(words[1])
        case ("scan", 1): self = .scan
        default: return nil
        }
    }

    static func parts(of key: String) -> (family: String, name: String) {
        let family = ["lock", "write"].first { key.hasPrefix($0 + ":") }
        return family.map { ($0, String(key.dropFirst($0.count + 1))) } ?? ("default", key)
    }

    /// The name, and then the key and the value if it has them.
    var words: [String] {
        switch self {
        case .put(let key, let value): ["put", key, value]
        case .get(let key): ["get", key]
        case .delete(let key): ["delete", key]
        case .scan: ["scan"]
        }
    }

    package var description: String { words.joined(separator: " ") }

    /// The key that it changes, and its new value; nil for a read.
    var effect: (key: String, value: String?)? {
        switch self {
        case .put(let key, let value): (key, value)
        case .delete(let key): (key, nil)
        case .get, .scan: nil
        }
    }
}

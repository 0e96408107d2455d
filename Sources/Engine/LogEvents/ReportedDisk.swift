/// One record that an attached store has written or deleted. Its text is that of the attach
/// protocol, such as `raft entry:7 6`.
package struct StoreWrite: Hashable, Sendable, CustomStringConvertible {
    package enum Engine: String, Sendable { case raft, kv }

    package enum Key: Hashable, Comparable, Sendable {
        case localState, applyState, regionState
        case entry(Int)
        case data(String)
        case other(String)
    }

    package struct Place: Hashable, Sendable {
        package let engine: Engine
        package let key: Key
    }

    package let place: Place
    /// Nil if the record is deleted.
    package let value: String?
    package let description: String

    package init?(_ text: String) {
        func string(_ bytes: Substring.UTF8View) -> String { String(Substring(bytes)) }
        let words = text.utf8.split(separator: UInt8(ascii: " "), maxSplits: 2)
        guard words.count > 1, let engine = Engine(rawValue: string(words[0])) else { return nil }
        let kind = words[1].prefix { $0 != UInt8(ascii: ":") }
        let name = string(words[1][kind.endIndex...].dropFirst())
        let key: Key =
            switch string(kind) {
            case "RaftLocalState": .localState
            case "RaftApplyState": .applyState
            case "RegionLocalState": .regionState
            case "entry": .entry(Int(name) ?? 0)
            case "data": .data(name)
            default: .other(name)
            }
        (place, description) = (Place(engine: engine, key: key), text)
        value = words.count > 2 ? string(words[2]) : nil
    }

    /// The numbers in the value of an entry or a state, limited so that they add up safely.
    package var numbers: [Int] {
        (value ?? "").utf8.split(separator: UInt8(ascii: ",")).map {
            min(max(Int(Substring($0)) ?? 0, -1_000_000_000), 1_000_000_000)
        }
    }
}

/// The two engines of an attached store, as its writes have left them.
package struct ReportedDisk: Sendable {
    /// TinyKV's RaftLocalState.
    package struct LocalState: Sendable {
        package let term, vote, commit, lastIndex, lastTerm: Int

        package init?(_ record: StoreWrite?) {
            guard let all = record?.numbers, all.count == 5 else { return nil }
            (term, vote, commit, lastIndex, lastTerm) = (all[0], all[1], all[2], all[3], all[4])
        }
    }

    /// TinyKV's RaftApplyState.
    package struct ApplyState: Sendable {
        package let applied, truncatedIndex, truncatedTerm: Int

        package init?(_ record: StoreWrite?) {
            guard let all = record?.numbers, all.count == 3 else { return nil }
            (applied, truncatedIndex, truncatedTerm) = (all[0], all[1], all[2])
        }
    }

    package private(set) var records: [StoreWrite.Place: StoreWrite] = [:]
    /// What the store finds when it starts, which leaves out a record in the wrong engine.
    package private(set) var localState: LocalState?
    package private(set) var applyState: ApplyState?
    /// The term of each entry, by its index.
    package private(set) var terms: [Int: Int] = [:]
    package private(set) var data: [String: String] = [:]

    package init() {}

    package func has(_ key: StoreWrite.Key, in engine: StoreWrite.Engine) -> Bool {
        records[StoreWrite.Place(engine: engine, key: key)] != nil
    }

    package mutating func take(_ write: StoreWrite) {
        records[write.place] = write.value == nil ? nil : write
        switch (write.place.engine, write.place.key) {
        case (.raft, .localState): localState = LocalState(write)
        case (.raft, .entry(let index)): terms[index] = write.numbers.first
        case (.kv, .applyState): applyState = ApplyState(write)
        case (.kv, .data(let key)): data[key] = write.value
        default: break
        }
    }
}

import RaftCore

/// A record's value that can be encoded as bytes and decoded again.
public protocol RecordValue: Equatable, Sendable {
    var encoded: [UInt8] { get }
    /// nil for bytes that `encoded` did not write.
    init?(encoded: [UInt8])
}

extension Entry: RecordValue {
    /// TinyKV's entry types are 0 for a command and 1 for a membership change.
    public var encoded: [UInt8] {
        var bytes = [kind.rawValue]
        ByteCoding.append(number: term, to: &bytes)
        ByteCoding.append(number: index, to: &bytes)
        bytes.append(contentsOf: payload)
        return bytes
    }

    public init?(encoded: [UInt8]) {
        var rest = encoded[...]
        guard let kind = rest.popFirst().flatMap(EntryKind.init),
            let term = ByteCoding.takeNumber(from: &rest),
            let index = ByteCoding.takeNumber(from: &rest)
        else { return nil }
        self.init(index: index, term: term, payload: Array(rest), kind: kind)
    }
}

extension RaftLocalState: RecordValue {
    public var encoded: [UInt8] {
        var bytes: [UInt8] = []
        for number in [
            hardState.term, Int(hardState.vote.rawValue), hardState.commit, last.index, last.term,
        ] { ByteCoding.append(number: number, to: &bytes) }
        return bytes
    }

    public init?(encoded: [UInt8]) {
        guard let numbers = ByteCoding.numbers(5, in: encoded), numbers[1] <= NodeID.max.rawValue
        else { return nil }
        self.init(
            hardState: HardState(term: numbers[0], vote: NodeID(numbers[1]), commit: numbers[2]),
            last: Position(index: numbers[3], term: numbers[4]))
    }
}

extension RaftApplyState: RecordValue {
    public var encoded: [UInt8] {
        var bytes: [UInt8] = []
        // The digest has 64 bits but an encoded number only 63, so it is written in two halves.
        for number in [
            applied.index, applied.term, truncated.index, truncated.term,
        ] { ByteCoding.append(number: number, to: &bytes) }
        ByteCoding.append(wide: digest >> 32, to: &bytes)
        ByteCoding.append(wide: digest & 0xFFFF_FFFF, to: &bytes)
        return bytes
    }

    public init?(encoded: [UInt8]) {
        var rest = encoded[...]
        var numbers: [Int] = []
        for _ in 0..<4 {
            guard let number = ByteCoding.takeNumber(from: &rest) else { return nil }
            numbers.append(number)
        }
        guard let high = ByteCoding.takeWide(from: &rest), high <= UInt32.max,
            let low = ByteCoding.takeWide(from: &rest), low <= UInt32.max, rest.isEmpty
        else { return nil }
        self.init(
            applied: Position(index: numbers[0], term: numbers[1]),
            digest: high << 32 | low,
            truncated: Position(index: numbers[2], term: numbers[3]))
    }
}

extension RegionLocalState: RecordValue {
    public var encoded: [UInt8] {
        var bytes = [status.rawValue]
        ByteCoding.append(number: region.id, to: &bytes)
        ByteCoding.append(region.range.start, to: &bytes)
        ByteCoding.append(region.range.end, to: &bytes)
        ByteCoding.append(number: region.epoch.conf, to: &bytes)
        ByteCoding.append(number: region.epoch.version, to: &bytes)
        let configuration = region.configuration
        for set in [configuration.voters, configuration.learners] {
            ByteCoding.append(set.map({ $0.rawValue }), to: &bytes)
        }
        // The rest is written only for a joint configuration, or for a peer that is not the first.
        guard configuration.isJoint || peer != RegionLocalState.firstPeer else { return bytes }
        for set in [configuration.outgoing, configuration.nextLearners] {
            ByteCoding.append(set.map({ $0.rawValue }), to: &bytes)
        }
        bytes.append(configuration.leavesItself ? 1 : 0)
        if peer != RegionLocalState.firstPeer { ByteCoding.append(number: peer, to: &bytes) }
        return bytes
    }

    public init?(encoded: [UInt8]) {
        var rest = encoded[...]
        guard let code = rest.popFirst(), let status = Status(rawValue: code),
            let id = ByteCoding.takeNumber(from: &rest),
            let start = ByteCoding.takeBytes(from: &rest),
            let end = ByteCoding.takeBytes(from: &rest),
            let conf = ByteCoding.takeNumber(from: &rest),
            let version = ByteCoding.takeNumber(from: &rest),
            let configuration = Configuration(encoded: &rest, version: conf)
        else { return nil }
        var peer = RegionLocalState.firstPeer
        if !rest.isEmpty {
            guard let number = ByteCoding.takeNumber(from: &rest), rest.isEmpty else { return nil }
            peer = number
        }
        self.init(
            status: status,
            region: Region(
                id: id, range: KeyRange(start: start, end: end),
                epoch: RegionEpoch(conf: conf, version: version),
                configuration: configuration),
            peer: peer)
    }
}

extension Configuration {
    fileprivate init?(encoded rest: inout ArraySlice<UInt8>, version: Int) {
        guard let voters = ByteCoding.takeNodes(from: &rest),
            let learners = ByteCoding.takeNodes(from: &rest)
        else { return nil }
        self.init(voters: voters, learners: learners)
        self.version = version
        guard !rest.isEmpty else { return }
        guard let outgoing = ByteCoding.takeNodes(from: &rest),
            let next = ByteCoding.takeNodes(from: &rest), let flag = rest.popFirst(),
            flag < 2
        else { return nil }
        self.outgoing = outgoing
        nextLearners = next
        leavesItself = flag == 1
    }
}

extension StoreIdent: RecordValue {
    public var encoded: [UInt8] {
        var bytes: [UInt8] = []
        ByteCoding.append(number: cluster, to: &bytes)
        ByteCoding.append(number: Int(store.rawValue), to: &bytes)
        return bytes
    }

    public init?(encoded: [UInt8]) {
        guard let numbers = ByteCoding.numbers(2, in: encoded), numbers[1] <= NodeID.max.rawValue
        else { return nil }
        self.init(cluster: numbers[0], store: NodeID(numbers[1]))
    }
}

extension ByteCoding {
    /// Decodes exactly `count` numbers; nil if there are fewer, or if bytes are left over.
    fileprivate static func numbers(_ count: Int, in bytes: [UInt8]) -> [Int]? {
        var rest = bytes[...]
        var found: [Int] = []
        for _ in 0..<count {
            guard let number = takeNumber(from: &rest) else { return nil }
            found.append(number)
        }
        return rest.isEmpty ? found : nil
    }

    fileprivate static func takeNodes(from rest: inout ArraySlice<UInt8>) -> NodeSet? {
        guard let bytes = takeBytes(from: &rest) else { return nil }
        var nodes = NodeSet()
        for byte in bytes {
            guard (1...NodeID.max.rawValue).contains(byte) else { return nil }
            nodes.insert(NodeID(rawValue: byte))
        }
        return nodes
    }
}

/// The typed records as they are stored on disk, for the inspector and for computing sizes.
extension RaftRecords {
    /// Every record in the Raft store of region 1, in key order. Stale entries that a bug left on
    /// disk are listed after the last entry.
    public var stored: [StoredRecord] { stored(newest: .max) }

    /// Like `stored`, but with only the newest `limit` entries.
    public func stored(newest limit: Int) -> [StoredRecord] {
        let first = limit < entries.count ? entries.lastIndex - limit + 1 : entries.firstIndex
        let held = entries.entries(from: first) + orphans
        let region = Region.first
        return held.map { StoredRecord(.entry(region: region, index: $0.index), $0.encoded) }
            + [StoredRecord(.raftLocalState(region: region), local.encoded)]
    }
}

extension RaftRecords.Batch {
    /// The records that this batch puts and deletes in a store that holds `records`.
    public func changes(of records: RaftRecords) -> [RecordChange] {
        let region = Region.first
        var changes: [RecordChange] = []
        var last = records.entries.lastIndex
        let first = records.entries.firstIndex
        func delete(_ indexes: ClosedRange<LogIndex>) {
            changes += indexes.map { .delete(.entry(region: region, index: $0)) }
        }
        if let replacement {
            if first <= last, !leavesOldEntries { delete(first...last) }
            last = replacement.position.index
        }
        for entry in entries {
            changes.append(
                .put(
                    StoredRecord(.entry(region: region, index: entry.index), entry.encoded)))
        }
        if let end = entries.last?.index, end < last, !leavesOldEntries { delete(end + 1...last) }
        if let local {
            changes.append(.put(StoredRecord(.raftLocalState(region: region), local.encoded)))
        }
        if let deletesThrough, first <= deletesThrough { delete(first...deletesThrough) }
        return changes
    }
}

extension KeyValueRecords {
    /// Every record of the key-value store, in the order of the keys.
    public var stored: [StoredRecord] { stored(keys: .max) }

    /// Like `stored`, but with only the first `limit` keys of the data.
    public func stored(keys limit: Int) -> [StoredRecord] {
        [
            StoredRecord(.storeIdent, ident.encoded),
            StoredRecord(.raftApplyState(region: self.region.region.id), apply.encoded),
            StoredRecord(.regionLocalState(region: self.region.region.id), self.region.encoded),
        ] + sessions(data) + data.pairs.prefix(limit).map { StoredRecord(.data($0.key), $0.value) }
    }

    fileprivate func sessions(_ data: KeyValueMap) -> [StoredRecord] {
        data.sessions.all.map {
            StoredRecord(.session(region: region.region.id, client: $0.client), $0.encoded)
        }
    }
}

extension KeyValueRecords.Batch {
    /// The records that this batch puts and deletes in a store that holds `records`.
    public func changes(of records: KeyValueRecords) -> [RecordChange] {
        var changes: [RecordChange] = []
        if let data {
            let before = records.data
            for pair in data.pairs where before[pair.key] != pair.value {
                changes.append(.put(StoredRecord(.data(pair.key), pair.value)))
            }
            for pair in before.pairs where data[pair.key] == nil {
                changes.append(.delete(.data(pair.key)))
            }
            let old = records.sessions(before)
            let new = records.sessions(data)
            changes += new.filter { !old.contains($0) }.map { .put($0) }
            let keys = new.map({ $0.key })
            changes += old.filter { !keys.contains($0.key) }.map { .delete($0.key) }
        }
        if let apply {
            changes.append(
                .put(
                    StoredRecord(
                        .raftApplyState(region: records.region.region.id), apply.encoded)))
        }
        if let region {
            changes.append(
                .put(
                    StoredRecord(.regionLocalState(region: region.region.id), region.encoded)))
        }
        return changes
    }
}

import RaftCore

/// An ordered map from bytes to bytes that copies in constant time: copies share a treap's nodes.
///
/// A node's priority is the digest of its key, so equal contents have equal shapes, in every
/// process and whatever the order of the writes.
public struct KeyValueMap: Sendable {
    private var root: Node?
    /// The number of keys.
    public private(set) var count = 0
    /// How many writes produced this state. It reveals a write that was applied twice.
    public internal(set) var revision = 0
    /// The client sessions. They are part of the map, so they are stored and sent with the data.
    public internal(set) var sessions = ClientSessions()
    /// The sum of all pairs' digests, which each write updates.
    @usableFromInline package private(set) var pairSum: UInt64 = 0
    /// Bytes of all keys and values.
    public private(set) var byteCount = 0

    public init() {}

    public var isEmpty: Bool { root == nil }

    /// Whether both are copies of the same map. This quick check may miss maps that are equal.
    @inline(__always) func isSame(as other: KeyValueMap) -> Bool {
        root === other.root && revision == other.revision
            && sessions.digest == other.sessions.digest
    }

    public subscript(key: [UInt8]) -> [UInt8]? {
        KeyValueMap.value(of: key, in: root)
    }

    /// Sets the value of a key.
    public mutating func put(_ value: [UInt8], for key: [UInt8]) {
        revision += 1
        let priority = KeyValueMap.priority(of: key)
        var old: [UInt8]?
        root = KeyValueMap.inserting(Pair(key, value), priority, into: root, replacing: &old)
        if let old {
            pairSum &-= KeyValueMap.digest(of: priority, old)
            byteCount += value.count - old.count
        } else {
            count += 1
            byteCount += key.count + value.count
        }
        pairSum &+= KeyValueMap.digest(of: priority, value)
    }

    /// Removes a key. If the key does not exist, only the revision changes.
    public mutating func delete(_ key: [UInt8]) {
        revision += 1
        guard let old = self[key] else { return }
        pairSum &-= KeyValueMap.digest(of: KeyValueMap.priority(of: key), old)
        byteCount -= key.count + old.count
        root = KeyValueMap.removing(key, from: root)
        count -= 1
    }

    /// Keys with their values in a range, in the order of the keys' bytes.
    public func pairs(in range: KeyRange) -> [(key: [UInt8], value: [UInt8])] {
        pairs.filter { range.contains($0.key) }
    }

    /// Every key with its value, in the order of the keys' bytes.
    public var pairs: [(key: [UInt8], value: [UInt8])] { firstPairs(count) }

    /// At most this many keys, in the order of their bytes.
    package func firstKeys(_ limit: Int) -> [[UInt8]] { firstPairs(limit).map { $0.key } }

    package func firstPairs(_ limit: Int) -> [(key: [UInt8], value: [UInt8])] {
        var result: [(key: [UInt8], value: [UInt8])] = []
        var stack: [Node] = []
        var node = root
        while result.count < limit, node != nil || !stack.isEmpty {
            while let current = node {
                stack.append(current)
                node = current.left
            }
            let current = stack.removeLast()
            result.append((current.pair.key, current.pair.value))
            node = current.right
        }
        return result
    }

    /// A digest of all keys, values and sessions, and of the number of writes.
    @inlinable @inline(__always) public var digest: UInt64 {
        KeyValueMap.digest(pairs: pairSum, writes: revision, clients: sessions.digest)
    }

    /// Computes `digest` from its parts, for callers that would otherwise have to copy the map.
    @inlinable @inline(__always)
    public static func digest(pairs: UInt64, writes: Int, clients: UInt64) -> UInt64 {
        let data = Random.mix(pairs ^ UInt64(writes + 1) &* 0x9E37_79B9_7F4A_7C15)
        return clients == 0 ? data : Random.mix(data ^ clients)
    }
}

extension KeyValueMap {
    /// A key and its value behind one reference, since a write copies every node on its path.
    private final class Pair: Sendable {
        let key: [UInt8]
        let value: [UInt8]

        init(_ key: [UInt8], _ value: [UInt8]) {
            self.key = key
            self.value = value
        }
    }

    /// A treap node. It is immutable, because copies of the map share it.
    private final class Node: Sendable {
        let pair: Pair
        let priority: UInt64
        let left: Node?
        let right: Node?

        init(_ pair: Pair, _ priority: UInt64, _ left: Node?, _ right: Node?) {
            self.pair = pair
            self.priority = priority
            self.left = left
            self.right = right
        }

        func with(left: Node?) -> Node { Node(pair, priority, left, right) }
        func with(right: Node?) -> Node { Node(pair, priority, left, right) }
    }

    /// Compares two keys: negative if the first sorts before the second, zero if they are equal.
    private static func order(_ one: [UInt8], _ other: [UInt8]) -> Int {
        for offset in 0..<min(one.count, other.count) where one[offset] != other[offset] {
            return Int(one[offset]) - Int(other[offset])
        }
        return one.count - other.count
    }

    private static func value(of key: [UInt8], in node: Node?) -> [UInt8]? {
        guard let node else { return nil }
        let order = order(key, node.pair.key)
        return order == 0 ? node.pair.value : value(of: key, in: order < 0 ? node.left : node.right)
    }

    private static func priority(of key: [UInt8]) -> UInt64 {
        var digest = UInt64(key.count)
        for byte in key { digest = (digest ^ UInt64(byte)) &* 0x100_0000_01B3 }
        return Random.mix(digest)
    }

    private static func digest(of priorityOfKey: UInt64, _ value: [UInt8]) -> UInt64 {
        Random.mix(priorityOfKey ^ Random.mix(priority(of: value) &+ 1))
    }

    private static func inserting(
        _ pair: Pair, _ priority: UInt64, into node: Node?, replacing old: inout [UInt8]?
    ) -> Node {
        guard let node else { return Node(pair, priority, nil, nil) }
        let order = order(pair.key, node.pair.key)
        if order == 0 {
            old = node.pair.value
            return Node(pair, node.priority, node.left, node.right)
        }
        if order < 0 {
            let left = inserting(pair, priority, into: node.left, replacing: &old)
            guard left.priority > node.priority else { return node.with(left: left) }
            return left.with(right: node.with(left: left.right))
        }
        let right = inserting(pair, priority, into: node.right, replacing: &old)
        guard right.priority > node.priority else { return node.with(right: right) }
        return right.with(left: node.with(right: right.left))
    }

    private static func removing(_ key: [UInt8], from node: Node?) -> Node? {
        guard let node else { return nil }
        let order = order(key, node.pair.key)
        if order == 0 { return merging(node.left, node.right) }
        if order < 0 { return node.with(left: removing(key, from: node.left)) }
        return node.with(right: removing(key, from: node.right))
    }

    /// Merges two treaps. Every key in `low` must sort before every key in `high`.
    private static func merging(_ low: Node?, _ high: Node?) -> Node? {
        guard let low else { return high }
        guard let high else { return low }
        if low.priority > high.priority {
            return low.with(right: merging(low.right, high))
        }
        return high.with(left: merging(low, high.left))
    }
}

import RaftCore

/// A list that grows at its end and drops elements from its start; indexes never shift.
///
/// Other modules read it event by event, so the members that they call most are inlinable.
public struct Window<Element>: RandomAccessCollection {
    @usableFromInline
    var storage: [Element] = []
    /// The index of the oldest element that is kept.
    public internal(set) var startIndex = 0

    public init() {}

    @inlinable
    public var endIndex: Int { startIndex + storage.count }

    @inlinable
    public subscript(index: Int) -> Element {
        _read { yield storage[index - startIndex] }
        _modify { yield &storage[index - startIndex] }
    }

    @inlinable
    mutating public func append(_ element: Element) { storage.append(element) }

    /// Removes everything from `index` on.
    mutating public func removeEnd(from index: Int) {
        storage.removeSubrange((index - startIndex)...)
    }

    /// Discards everything before `index`.
    mutating public func forget(before index: Int) {
        guard index > startIndex else { return }
        storage.removeSubrange(..<(Swift.min(index, endIndex) - startIndex))
        startIndex = index
    }

    /// Empties the list. The next element gets the index `index`.
    mutating public func restart(at index: Int) {
        storage.removeAll(keepingCapacity: true)
        startIndex = index
    }
}

extension Window: Sendable where Element: Sendable {}
extension Window: Equatable where Element: Equatable {}

extension Window<Event> {
    /// The index of the event with this number; nil if it is not kept.
    package func index(ofNumber number: Int) -> Int? {
        let found = partitioningIndex { $0.number >= number }
        return indices.contains(found) && self[found].number == number ? found : nil
    }

    package func event(numbered number: Int) -> Event? { index(ofNumber: number).map { self[$0] } }
}

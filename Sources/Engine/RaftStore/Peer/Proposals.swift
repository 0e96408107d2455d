import RaftCore

/// Requests that wait for their entry, by index: each is answered exactly once.
public struct Proposals: Sendable {
    public struct Waiting: Hashable, Sendable {
        public let request: Int
        public let position: Position
        /// The number of the event that appended it.
        package let cause: Int
    }

    /// The proposals, oldest first. The first `taken` of them have already been removed.
    private var all: [Waiting] = []
    private var taken = 0
    /// Whether the indexes are strictly ascending, as they are while one leader proposes.
    private var isAscending = true
    /// The proposals that were added since the last call to `takeFresh`.
    @usableFromInline package private(set) var fresh: [Waiting] = []

    /// Oldest first.
    public var waiting: ArraySlice<Waiting> { all[taken...] }

    @inline(__always) var isEmpty: Bool { taken == all.count }

    mutating func add(_ request: Int, at position: Position, because cause: Int = 0) {
        if !isEmpty, all[all.count - 1].position.index >= position.index { isAscending = false }
        let proposal = Waiting(request: request, position: position, cause: cause)
        all.append(proposal)
        fresh.append(proposal)
    }

    mutating func takeFresh() -> [Waiting] {
        defer { fresh.removeAll(keepingCapacity: true) }
        return fresh
    }

    /// Whether a request is waiting for the entry at `index`.
    func awaits(_ index: LogIndex) -> Bool {
        guard isAscending else { return waiting.contains { $0.position.index == index } }
        let offset = (taken..<all.count).partitioningIndex { all[$0].position.index >= index }
        return offset < all.count && all[offset].position.index == index
    }

    /// Removes the proposals that an applied entry settles: the entry's own, and all those whose
    /// entries were replaced by it or by an earlier entry.
    /// - Parameter ignoringTerm: turns on the bug that matches a proposal by its index alone.
    mutating func take(
        appliedAt position: Position, ignoringTerm: Bool
    ) -> (answered: Int?, overridden: [Int]) {
        if isAscending, taken + 1 < all.count, all[taken].position == position,
            2 * (taken + 1) <= all.count
        {
            // The usual case: the entry belongs to the oldest proposal.
            taken += 1
            return (all[taken - 1].request, [])
        }
        var answered: Int?
        var overridden: [Int] = []
        for proposal in takeThrough(position.index) {
            let isOwn = proposal.position == position
            if isOwn || ignoringTerm && proposal.position.index == position.index {
                answered = proposal.request
            } else {
                overridden.append(proposal.request)
            }
        }
        return (answered, overridden)
    }

    /// Removes the proposals in a range of indexes and returns their request numbers.
    mutating func takeAll(after index: LogIndex = 0, through last: LogIndex = .max) -> [Int] {
        let isTaken: (Waiting) -> Bool = { $0.position.index > index && $0.position.index <= last }
        let removed = waiting.filter(isTaken)
        keep(waiting.filter { !isTaken($0) })
        return removed.map({ $0.request })
    }

    /// Removes the proposals up to and including `index`. If the indexes are ascending, it does not
    /// touch the rest: thousands may be waiting.
    private mutating func takeThrough(_ index: LogIndex) -> [Waiting] {
        guard isAscending else {
            let removed = waiting.filter { $0.position.index <= index }
            keep(waiting.filter { $0.position.index > index })
            return removed
        }
        let removed = Array(waiting.prefix { $0.position.index <= index })
        taken += removed.count
        if 2 * taken > all.count { keep(Array(waiting)) }
        return removed
    }

    private mutating func keep(_ rest: [Waiting]) {
        (all, taken) = (rest, 0)
        if rest.isEmpty { isAscending = true }
    }
}

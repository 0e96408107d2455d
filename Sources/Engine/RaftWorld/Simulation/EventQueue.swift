/// Something that is due at a given time. Ties are handled in the order they were scheduled.
///
/// Events are not removed when they are canceled. Instead, their owner increments a generation
/// counter, and an event with an older `number` is skipped when it reaches the front of the queue.
struct ScheduledEvent: Comparable, Sendable {
    enum Kind: Sendable {
        /// A node's next timer fires.
        case timer(node: Int, number: Int)
        /// A phase of a node's ready loop ends.
        case phase(node: Int, number: Int)
        /// The message in this network slot arrives or is lost.
        case flight(slot: Int, message: Int, number: Int)
        /// The end of a task of a node's region worker, or of its log-GC worker.
        case regionTask(node: Int, number: Int)
        case deletion(node: Int, number: Int)
        /// A write that runs alongside a node's ready loop ends.
        case write(node: Int, number: Int)
        /// A node checks the length of its log, or its snapshot files.
        case gcTick(node: Int, number: Int)
        case files(node: Int, number: Int)
        /// A snapshot transfer has had no reply for a while.
        case transferWait(node: Int, transfer: Int, number: Int)
        /// A request reaches a node, or its answer reaches the client.
        case request(number: Int)
        case answer(request: Int)
        /// A client's timer fires: a timeout, the end of a backoff, or its next command is due.
        case client(index: Int, number: Int)
    }

    let time: VirtualTime
    let sequence: Int
    let kind: Kind
    /// The number of the event that scheduled it.
    let cause: Int

    static func == (one: ScheduledEvent, other: ScheduledEvent) -> Bool {
        one.sequence == other.sequence
    }

    static func < (one: ScheduledEvent, other: ScheduledEvent) -> Bool {
        one.time != other.time ? one.time < other.time : one.sequence < other.sequence
    }
}

/// The scheduled events in a binary min-heap.
///
/// - Invariant: No event is earlier than its parent. No two events are equal, so the order in which
///   they are removed does not depend on the heap's layout.
/// - Complexity: `first` is O(1). `insert` and `removeFirst` are O(log *n*).
struct EventQueue: Sendable {
    private var heap: [ScheduledEvent] = []

    var count: Int { heap.count }
    var first: ScheduledEvent? { heap.first }

    /// When the last event is due, apart from the collection of old files, which no node notices.
    var lastTime: VirtualTime? {
        heap.filter { if case .files = $0.kind { false } else { true } }.max()?.time
    }

    mutating func insert(_ new: ScheduledEvent) {
        heap.append(new)
        heap.withUnsafeMutableBufferPointer { EventQueue.siftUp(new, from: $0.count - 1, in: $0) }
    }

    @discardableResult
    mutating func removeFirst() -> ScheduledEvent? {
        guard let last = heap.popLast() else { return nil }
        guard let first = heap.first else { return last }
        heap.withUnsafeMutableBufferPointer { heap in
            // Move the hole all the way down: the last element nearly always belongs near a leaf.
            var hole = 0
            var next = 2
            while next < heap.count {
                if heap[next - 1] < heap[next] { next -= 1 }
                heap[hole] = heap[next]
                (hole, next) = (next, 2 * next + 2)
            }
            if next == heap.count {
                heap[hole] = heap[next - 1]
                hole = next - 1
            }
            EventQueue.siftUp(last, from: hole, in: heap)
        }
        return first
    }

    /// Removes the earliest event that meets a condition.
    /// - Complexity: O(*n* log *n*).
    mutating func removeFirst(where isWanted: (ScheduledEvent) -> Bool) -> ScheduledEvent? {
        guard let found = heap.filter(isWanted).min() else { return nil }
        // A sorted array is a heap.
        heap = heap.filter { $0 != found }.sorted()
        return found
    }

    /// Sifts an event up from the free slot until its parent is earlier.
    @inline(__always)
    private static func siftUp(
        _ new: ScheduledEvent, from free: Int, in heap: UnsafeMutableBufferPointer<ScheduledEvent>
    ) {
        var hole = free
        while hole > 0, new < heap[(hole - 1) / 2] {
            heap[hole] = heap[(hole - 1) / 2]
            hole = (hole - 1) / 2
        }
        heap[hole] = new
    }
}

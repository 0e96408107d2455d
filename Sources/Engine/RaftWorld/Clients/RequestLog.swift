import RaftCore
import RaftStore

/// One request from when a client sent it until it was answered, with the time of each stage. This
/// is the strip that "follow one request" shows.
public struct RequestRecord: Hashable, Sendable {
    /// The request's number, shown as `r7`. A retry is a request of its own.
    public let number: Int
    /// The client that sent it; nil if the user proposed it directly at the node.
    public let client: ClientID?
    public let node: NodeID
    public let payload: [UInt8]
    public let header: RequestHeader
    /// The highest index that had been acknowledged to any client when its command began. A read
    /// must not return older data.
    let floor: LogIndex
    /// Shared by the requests that are sent at one instant, with no delivery by hand between them.
    package let burst: Int
    /// When it was sent, and when it reached the node.
    public let sentAt: VirtualTime
    public internal(set) var arrivedAt: VirtualTime?
    /// When it was proposed, and at which log position.
    public internal(set) var proposedAt: VirtualTime?
    public internal(set) var position: Position?
    /// When its entry reached the leader's disk, and when it was first sent to a follower.
    public internal(set) var persistedAt: VirtualTime?
    public internal(set) var entrySentAt: VirtualTime?
    /// The nodes that have its entry on disk, and when the first follower had it there.
    public internal(set) var holders: NodeSet = []
    public internal(set) var firstHeldAt: VirtualTime?
    /// When the leader committed it, and when it applied it.
    public internal(set) var committedAt: VirtualTime?
    public internal(set) var appliedAt: VirtualTime?
    public internal(set) var answeredAt: VirtualTime?
    public internal(set) var answer: AnswerKind?
    public internal(set) var replies: [StateMachine.Reply] = []

    public var isOpen: Bool { answer == nil }
}

/// The open requests and the most recently answered ones.
public struct RequestLog: Sendable {
    /// By ascending number.
    public private(set) var records: [RequestRecord] = []
    /// The number of the newest request.
    public private(set) var count = 0
    /// How many requests succeeded.
    public private(set) var successCount = 0
    /// The unanswered requests, by ascending number.
    private var open: [OpenRequest] = []

    /// The number of the request that was answered last.
    private var lastAnswered = 0
    /// The highest number of a request that was proposed.
    private var highestProposed = 0
    /// The burst of the newest request.
    private(set) var burst = 0
    /// The instant at which a request joins that burst; nil once the burst has ended.
    private var burstTime: VirtualTime?

    /// The newest open request, or else the one that was answered last.
    public var newest: RequestRecord? {
        record(open.last?.number ?? lastAnswered) ?? records.last
    }

    /// How many requests are unanswered.
    public var openCount: Int { open.count }

    /// How many of the newest requests are kept even after they are answered.
    private static let limit = 256

    /// Records a new request and returns its number.
    mutating func begin(
        client: ClientID?, node: NodeID, payload: [UInt8], header: RequestHeader,
        floor: LogIndex = 0, at time: VirtualTime
    ) -> Int {
        count += 1
        if burstTime != time { burst += 1 }
        burstTime = time
        open.append(OpenRequest(number: count, node: node, isDirect: client == nil))
        // Skip the cleanup if all records are open: thousands may arrive in one instant.
        if records.count > 2 * RequestLog.limit, records.count >= open.count { discardOld() }
        records.append(
            RequestRecord(
                number: count, client: client, node: node, payload: payload, header: header,
                floor: floor, burst: burst, sentAt: time))
        return count
    }

    mutating func endBurst() { burstTime = nil }

    private mutating func discardOld() {
        let first = count - RequestLog.limit
        records.removeAll { $0.number < first && !$0.isOpen }
    }

    /// The request with this number; nil if it is too old to be kept.
    public func record(_ number: Int) -> RequestRecord? {
        offset(of: number).map { records[$0] }
    }

    func position(of number: Int) -> Position? {
        offset(of: number).flatMap { records[$0].position }
    }

    /// How many requests that were proposed directly at a node have no answer.
    func directOpenCount(at id: NodeID) -> Int { open.count { $0.node == id && $0.isDirect } }

    /// How many requests wait for an entry that their node proposed before `term`.
    package func openCount(proposedBefore term: Term) -> Int {
        open.count { $0.position?.term ?? term < term }
    }

    /// How a request ended; nil if it is still open or too old to be kept.
    @inline(__always)
    func answer(to number: Int) -> AnswerKind? { offset(of: number).flatMap { records[$0].answer } }

    @inline(__always)
    private func offset(of number: Int) -> Int? {
        guard number > 0, number <= count else { return nil }
        // Fast path: the newer records have no gaps in their numbers.
        let offset = records.count - 1 - (count - number)
        if records.indices.contains(offset), records[offset].number == number { return offset }
        let found = records.indices.partitioningIndex { records[$0].number >= number }
        return found < records.count && records[found].number == number ? found : nil
    }

    /// The index of a request in `open`, found by binary search.
    private func offsetInOpen(of number: Int) -> Int {
        open.partitioningIndex { $0.number >= number }
    }

    // MARK: Recording a request's progress

    mutating func recordArrival(_ number: Int, at time: VirtualTime) {
        if let offset = offset(of: number) { records[offset].arrivedAt = time }
    }

    /// - Returns: false if the request was already answered, which must never happen.
    mutating func recordResponse(_ answer: RequestAnswer, at time: VirtualTime) -> Bool {
        guard let offset = offset(of: answer.request), records[offset].isOpen else { return false }
        records[offset].answer = answer.kind
        records[offset].replies = answer.replies
        records[offset].answeredAt = time
        if case .result = answer.kind {
            records[offset].committedAt = records[offset].committedAt ?? time
            records[offset].appliedAt = time
            successCount += 1
        }
        open.remove(at: offsetInOpen(of: answer.request))
        lastAnswered = answer.request
        return true
    }

    /// Records the log positions that these requests were given.
    mutating func recordProposed(_ proposals: [Proposals.Waiting], at time: VirtualTime) {
        for proposal in proposals {
            guard let offset = offset(of: proposal.request) else { continue }
            records[offset].position = proposal.position
            records[offset].proposedAt = time
            guard records[offset].isOpen else { continue }
            let place = offsetInOpen(of: proposal.request)
            guard open[place].position != proposal.position else { continue }
            open[place].position = proposal.position
            if proposal.request < highestProposed { markOvertaken(at: place) }
            highestProposed = max(highestProposed, proposal.request)
        }
    }

    /// Marks a request that is proposed late, and the newer ones that were proposed before it.
    private mutating func markOvertaken(at place: Int) {
        for later in place..<offsetInOpen(of: highestProposed + 1)
        where open[later].position != nil {
            open[later].isInOrder = false
        }
    }

    /// Records that a node sends an append with entries. The search goes from the newest request
    /// backwards, and stops at one that was sent earlier and is in order.
    mutating func recordSent(_ message: borrowing Message, at time: VirtualTime) {
        guard message.kind == .append, !message.entries.isEmpty else { return }
        let last = message.index + message.entries.count
        for request in open.indices.reversed() {
            guard open[request].node == message.from, let index = open[request].position?.index,
                index <= last
            else { continue }
            guard index > message.index, !open[request].isSent else {
                if open[request].isInOrder { return } else { continue }
            }
            open[request].isSent = true
            if let offset = offset(of: open[request].number) { records[offset].entrySentAt = time }
        }
    }

    /// Records which entries a node has on disk; if it has one, it has the earlier ones too.
    mutating func recordPersisted(by id: NodeID, _ log: EntryLog, at time: VirtualTime) {
        for request in open.indices.reversed() {
            guard let position = open[request].position, log.matches(position) else { continue }
            guard !open[request].holders.contains(id) else {
                if open[request].isInOrder { return } else { continue }
            }
            open[request].holders.insert(id)
            guard let offset = offset(of: open[request].number) else { continue }
            records[offset].holders.insert(id)
            if id == records[offset].node {
                records[offset].persistedAt = time
            } else if records[offset].firstHeldAt == nil {
                records[offset].firstHeldAt = time
            }
        }
    }

    /// Records which requests a node has committed, oldest first.
    mutating func recordCommitted(
        by id: NodeID, _ log: EntryLog, through commit: LogIndex, at time: VirtualTime
    ) {
        update(by: id, log, through: commit) { if $0.committedAt == nil { $0.committedAt = time } }
    }

    mutating func recordApplied(
        by id: NodeID, _ log: EntryLog, through applied: LogIndex, at time: VirtualTime
    ) {
        update(by: id, log, through: applied) { if $0.appliedAt == nil { $0.appliedAt = time } }
    }

    /// Updates a node's requests up to an index, except those whose entries were replaced.
    private mutating func update(
        by id: NodeID, _ log: EntryLog, through index: LogIndex,
        _ body: (inout RequestRecord) -> Void
    ) {
        for request in open where request.node == id {
            guard let position = request.position else { continue }
            guard position.index <= index else {
                if request.isInOrder { return } else { continue }
            }
            if log.matches(position), let offset = offset(of: request.number) {
                body(&records[offset])
            }
        }
    }

    /// The first request that has reached a node and has no answer.
    func firstPending(at id: NodeID) -> RequestRecord? {
        open.lazy.filter { $0.node == id }.compactMap { record($0.number) }
            .first { $0.arrivedAt != nil }
    }

    /// The first request that a node has left without an answer although it has applied its index.
    func firstOverdue(by id: NodeID, applied: LogIndex) -> RequestRecord? {
        for request in open where request.node == id {
            guard let position = request.position else { continue }
            return position.index <= applied ? record(request.number) : nil
        }
        return nil
    }
}

/// The part of an unanswered request that is scanned at every write, append and commit. It is kept
/// small because thousands may be open.
private struct OpenRequest: Sendable {
    let number: Int
    let node: NodeID
    /// Whether it was proposed without a client.
    let isDirect: Bool
    /// The position of its entry in the log, once it was proposed.
    var position: Position?
    /// Whether its entry has been sent to a follower.
    var isSent = false
    /// Whether it was proposed after every older request and before every newer one.
    var isInOrder = true
    /// The nodes that have its entry on disk.
    var holders: NodeSet = []
}

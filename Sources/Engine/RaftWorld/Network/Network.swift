import RaftCore
import RaftStore

/// The faults of one direction of a link. For a nil field, the world's option applies.
public struct LinkFaults: Hashable, Sendable {
    public var latency: DurationRange?
    /// Parts per million.
    public var loss: Int?
    /// Parts per million.
    public var duplicate: Int?
    /// Bytes per virtual second; 0: no limit.
    public var bandwidth: ByteCount?
    /// Parts per million that arrive damaged.
    public var corrupt: Int?
    /// Whether messages arrive in the order in which they left.
    public var ordered: Bool?

    public init(
        latency: DurationRange? = nil, loss: Int? = nil, duplicate: Int? = nil,
        bandwidth: ByteCount? = nil, corrupt: Int? = nil, ordered: Bool? = nil
    ) {
        self.latency = latency
        self.loss = loss
        self.duplicate = duplicate
        self.bandwidth = bandwidth
        self.corrupt = corrupt
        self.ordered = ordered
    }
}

/// One direction between two nodes.
public struct Link: Hashable, Sendable {
    public var isCut = false
    public var faults = LinkFaults()
    /// The number of the event that cut it last.
    var cutBy = 0
    /// When the link finishes sending everything given to it; matters only with a bandwidth limit.
    var freeAt = VirtualTime.start
}

/// A copy of the most often read fields of a message in flight. Reading these few numbers is
/// cheaper than reading the message itself.
private struct FlightSummary: Sendable {
    /// Negative if the slot is empty.
    var number = -1
    var generation = 0
    var arrivesAt = VirtualTime.start
    var from = NodeID.none
    var to = NodeID.none
    var kind = MessageKind.append
    var term: Term = 0
    var isRefusal = false
    var isHeld = false
    var isBehind = false
    var willBeLost = false

    init() {}

    init(_ flight: borrowing Flight) {
        number = flight.number
        generation = flight.generation
        arrivesAt = flight.arrivesAt
        from = flight.message.from
        to = flight.message.to
        kind = flight.message.kind
        term = flight.message.term
        isRefusal = flight.message.reject
        isHeld = flight.isHeld
        isBehind = flight.isBehind
        willBeLost = flight.willBeLost
    }

    var route: LinkQueues.Route { LinkQueues.Route(from: from, to: to) }
    var isVote: Bool { kind == .vote || kind == .voteResponse }
}

/// The links and the messages in flight. Messages occupy reusable slots, so none ever moves.
///
/// - Invariant: Every slot either holds a flight or is listed in `freeSlots`, and `summaries[i]`
///   describes `slots[i]`. `links` has `nodeCount`² elements, in row-major order by sender.
/// - Complexity: Sending and delivering a message don't depend on how many others are in flight.
///   Looking up a message by its number alone is O(*s*), where *s* is the peak number of messages
///   in flight. Listing them in order is O(*s* log *s*).
public struct Network: Sendable {
    public private(set) var nodeCount: Int
    private(set) var links: [Link]
    private(set) var slots: [Flight?] = []
    /// The summary of the flight in each slot.
    private var summaries: [FlightSummary] = []
    private var freeSlots: [Int] = []
    private var queues = LinkQueues()
    /// The slots of vote requests and their responses, by ascending term. They are looked up at
    /// every step while an election is open.
    private var voteSlots: [Int] = []
    /// Whether the user has copied a message. A copy keeps its original's time of sending, so only
    /// then can a link's messages be out of that order.
    var hasCopyByHand = false
    /// How many message numbers have been assigned so far.
    public private(set) var sentCount = 0
    /// How many messages of each kind were sent; duplicates and snapshot chunks do not count.
    public private(set) var sentByKind = SentCounts()
    package private(set) var lastSent = LastSentMessages()
    public private(set) var deliveredCount = 0
    public private(set) var lostCount = 0
    /// The delivered and lost counts by kind, including duplicates.
    public private(set) var delivered = TrafficCounts()
    public private(set) var lost = TrafficCounts()
    /// The messages sent over cut links in the last step; they were never in flight.
    package internal(set) var droppedAtCut: [Flight] = []

    init(nodeCount: Int) {
        self.nodeCount = nodeCount
        links = Array(repeating: Link(), count: nodeCount * nodeCount)
    }

    /// Makes room for one more node, with intact links to all others.
    mutating func addNode() {
        let old = links
        links = []
        for from in 0..<nodeCount {
            links += old[from * nodeCount..<(from + 1) * nodeCount] + [Link()]
        }
        nodeCount += 1
        links += Array(repeating: Link(), count: nodeCount)
    }

    /// The link from one node to another.
    public internal(set) subscript(from: NodeID, to: NodeID) -> Link {
        @inline(__always) get { links[linkIndex(from: from, to: to)] }
        set { links[linkIndex(from: from, to: to)] = newValue }
    }

    /// The other nodes for which the links to them and from them satisfy a condition.
    package func peers(
        of id: NodeID, where holds: (_ outbound: borrowing Link, _ inbound: borrowing Link) -> Bool
    ) -> NodeSet {
        var peers: NodeSet = []
        for other in NodeSet(first: nodeCount) where other != id {
            let (out, back) = (linkIndex(from: id, to: other), linkIndex(from: other, to: id))
            if holds(links[out], links[back]) { peers.insert(other) }
        }
        return peers
    }

    /// Every message in flight, by ascending number.
    public var flights: [Flight] {
        // Flights are large, so sort their slots instead.
        slotsInOrder.compactMap { slots[$0] }
    }

    public var isEmpty: Bool { freeSlots.count == slots.count }
    public var inFlightCount: Int { slots.count - freeSlots.count }

    /// The message with this number, if it is in flight.
    public func flight(_ number: Int) -> Flight? {
        guard let slot = slot(of: number) else { return nil }
        return slots[slot]
    }

    func slot(of number: Int) -> Int? {
        summaries.firstIndex { $0.number == number }
    }

    @inline(__always)
    func flight(inSlot slot: Int) -> Flight? { slots[slot] }

    /// Whether this scheduled arrival is still valid and the message is not held.
    @inline(__always)
    func isDue(slot: Int, message: Int, appointment: Int) -> Bool {
        summaries[slot].number == message && summaries[slot].generation == appointment
            && !summaries[slot].isHeld
    }

    /// Assigns the next number to a duplicate, a snapshot chunk or a reply to one.
    mutating func nextNumber() -> Int {
        sentCount += 1
        return sentCount
    }

    /// Assigns the next number to a message that a node sends, and counts that message.
    mutating func nextNumber(sending message: borrowing Message) -> Int {
        let number = nextNumber()
        sentByKind[message.kind] += 1
        sentByKind.lastNumber = number
        lastSent.record(number, message.kind, from: message.from, to: message.to)
        return number
    }

    /// Adds a message in flight, which must have the highest number on its link.
    /// - Returns: its slot.
    mutating func insert(_ flight: consuming Flight) -> Int {
        let summary = FlightSummary(flight)
        let slot = freeSlots.popLast() ?? slots.count
        if slot == slots.count { addSlot() }
        if summary.isVote { voteSlots.insert(slot, at: voteOffset(ofTerm: summary.term + 1)) }
        summaries[slot] = summary
        slots[slot] = consume flight
        queues.append(slot, to: summary.route)
        extendLastArrival(by: summary)
        return slot
    }

    private mutating func addSlot() {
        summaries.append(FlightSummary())
        slots.append(nil)
    }

    mutating func update(slot: Int, _ body: (inout Flight) -> Void) {
        guard var flight = slots[slot].take() else { return }
        let old: FlightSummary = summaries[slot]
        body(&flight)
        summaries[slot] = FlightSummary(flight)
        slots[slot] = flight
        if summaries[slot].arrivesAt < old.arrivesAt {
            shortenLastArrival(without: old)
        } else {
            extendLastArrival(by: summaries[slot])
        }
    }

    /// Removes a message, which may not be due yet.
    @discardableResult
    mutating func remove(slot: Int) -> Flight? {
        let summary: FlightSummary = summaries[slot]
        guard let flight = removeArrived(slot: slot) else { return nil }
        shortenLastArrival(without: summary)
        return flight
    }

    /// Removes a message whose time has come.
    mutating func removeArrived(slot: Int) -> Flight? {
        let summary: FlightSummary = summaries[slot]
        guard summary.number >= 0 else { return nil }
        if summary.isVote,
            let offset = voteSlots[voteOffset(ofTerm: summary.term)...].firstIndex(of: slot)
        {
            voteSlots.remove(at: offset)
        }
        queues.remove(slot, from: summary.route)
        summaries[slot] = FlightSummary()
        freeSlots.append(slot)
        return slots[slot].take()
    }

    /// Where the votes of this term, or else of a later one, begin in `voteSlots`.
    private func voteOffset(ofTerm term: Term) -> Int {
        voteSlots.partitioningIndex { summaries[$0].term >= term }
    }

    @inline(__always)
    private mutating func extendLastArrival(by summary: FlightSummary) {
        guard !summary.willBeLost, summary.arrivesAt > queues.lastArrival(on: summary.route) else {
            return
        }
        queues.setLastArrival(summary.arrivesAt, on: summary.route)
    }

    /// Finds a link's last arrival again, if it was that of a message which is gone or hastened.
    private mutating func shortenLastArrival(without gone: FlightSummary) {
        let former: VirtualTime = queues.lastArrival(on: gone.route)
        guard gone.arrivesAt == former else { return }
        var latest = VirtualTime.start
        var next: Int? = queues.last(on: gone.route)
        while let slot = next, latest < former {
            if !summaries[slot].willBeLost { latest = max(latest, summaries[slot].arrivesAt) }
            next = queues.slot(before: slot)
        }
        queues.setLastArrival(latest, on: gone.route)
    }

    mutating func countDelivered(_ flight: borrowing Flight) {
        deliveredCount += 1
        delivered[flight.kind] += 1
    }

    mutating func countLost(_ flight: borrowing Flight) {
        lostCount += 1
        lost[flight.kind] += 1
    }

    /// How many messages of each kind are in flight.
    public var flying: TrafficCounts {
        slots.indices.reduce(into: TrafficCounts()) { counts, offset in
            if let kind = slots[offset]?.kind { counts[kind] += 1 }
        }
    }

    /// The slots of the messages on one direction of a link, in the order they were sent.
    func slots(from: NodeID, to: NodeID) -> [Int] {
        guard let first = queues.first(on: LinkQueues.Route(from: from, to: to)) else { return [] }
        return Array(sequence(first: first) { queues.slot(after: $0) })
    }

    /// The slots of the other copies of a message.
    func slots(ofTwinsOf flight: Flight) -> [Int] {
        let route = LinkQueues.Route(from: flight.message.from, to: flight.message.to)
        var twins: [Int] = []
        var next: Int? = queues.first(on: route)
        while let slot = next, let other = slots[slot] {
            guard hasCopyByHand || other.sentAt <= flight.sentAt else { break }
            if other.isTwin(of: flight) { twins.append(slot) }
            next = queues.slot(after: slot)
        }
        return twins
    }

    /// The slots of all messages, in the order they were sent.
    var slotsInOrder: [Int] {
        summaries.indices.filter { summaries[$0].number >= 0 }
            .sorted { summaries[$0].number < summaries[$1].number }
    }

    /// The slot of a message on a link. Those that were sent last are found soonest.
    func slot(of number: Int, from: NodeID, to: NodeID) -> Int? {
        var next: Int? = queues.last(on: LinkQueues.Route(from: from, to: to))
        while let slot = next, summaries[slot].number != number {
            next = queues.slot(before: slot)
        }
        return next
    }

    /// The index of one direction of a link in `links`.
    @inline(__always)
    private func linkIndex(from: NodeID, to: NodeID) -> Int {
        from.arrayIndex * nodeCount + to.arrayIndex
    }

    /// When the last message that one direction of a link won't lose arrives. If none is still to
    /// arrive, that is some time that has passed. Inlined, like the functions below, because a call
    /// would copy the whole network.
    @inline(__always)
    func lastArrival(from: NodeID, to: NodeID) -> VirtualTime {
        queues.lastArrival(on: LinkQueues.Route(from: from, to: to))
    }

    /// The slot of the oldest message on one direction of a link that will not be lost.
    @inline(__always)
    func oldestSlot(from: NodeID, to: NodeID) -> Int? {
        var next: Int? = queues.first(on: LinkQueues.Route(from: from, to: to))
        while let slot = next, summaries[slot].willBeLost { next = queues.slot(after: slot) }
        return next
    }

    /// How many messages of one direction of a link left before this one.
    @inline(__always)
    package func count(before number: Int, from: NodeID, to: NodeID) -> Int {
        var count = 0
        var next: Int? = queues.first(on: LinkQueues.Route(from: from, to: to))
        while let slot = next, summaries[slot].number < number {
            count += 1
            next = queues.slot(after: slot)
        }
        return count
    }

    @inline(__always)
    func willBeLost(slot: Int) -> Bool { summaries[slot].willBeLost }

    /// Whether the message in a slot is due, but waits for an earlier one.
    @inline(__always)
    func isBehind(slot: Int) -> Bool { summaries[slot].isBehind }

    /// The numbers of the messages in flight, ascending: cheaper than the messages themselves.
    public var numbersInFlight: [Int] {
        summaries.map { $0.number }.filter { $0 >= 0 }.sorted()
    }

    /// The numbers of the messages in flight, ascending, with their senders and receivers.
    package var routesInFlight: [(number: Int, from: NodeID, to: NodeID)] {
        var routes: [(number: Int, from: NodeID, to: NodeID)] = []
        routes.reserveCapacity(summaries.count)
        for slot in summaries.indices {
            if let route = routeOfFlight(in: slot) { routes.append(route) }
        }
        routes.sort { $0.number < $1.number }
        return routes
    }

    /// The number, sender and receiver of the message in a slot; nil if the slot is free.
    @inline(__always)
    func routeOfFlight(in slot: Int) -> (number: Int, from: NodeID, to: NodeID)? {
        summaries[slot].number < 0
            ? nil : (summaries[slot].number, summaries[slot].from, summaries[slot].to)
    }

    /// The lowest-numbered message that is due by this time and is not held.
    @inline(__always)
    package func firstDue(by time: VirtualTime) -> Int? {
        summaries.lazy.filter { $0.number >= 0 && !$0.isHeld && $0.arrivesAt <= time }
            .map { $0.number }.min()
    }

    /// For each candidate of a term, by node index: the voters for which its vote request, or their
    /// granted vote, is in flight.
    func votesInFlight(in term: Term) -> [NodeSet] {
        var voters = Array(repeating: NodeSet(), count: nodeCount)
        for slot in voteSlots[voteOffset(ofTerm: term)...] {
            let summary = summaries[slot]
            guard summary.term == term else { break }
            if summary.kind == .vote {
                voters[summary.from.arrayIndex].insert(summary.to)
            } else if !summary.isRefusal {
                voters[summary.to.arrayIndex].insert(summary.from)
            }
        }
        return voters
    }

    /// Whether the link between two nodes is intact in at least one direction.
    public func isReachable(_ one: NodeID, _ other: NodeID) -> Bool {
        !self[one, other].isCut || !self[other, one].isCut
    }
}

import RaftCore

/// For each direction of a link, the slots of its messages in flight, by ascending number.
///
/// Messages pile up at a frozen node, or behind a held one. A delivery must not have to look at
/// those, so each link has a doubly linked list through the network's slots.
struct LinkQueues: Sendable {
    private struct Queue: Sendable {
        var first = LinkQueues.none
        var last = LinkQueues.none
        var lastArrival = VirtualTime.start
    }

    private struct Neighbors: Sendable {
        var previous = LinkQueues.none
        var next = LinkQueues.none
    }

    private static var none: Int { -1 }

    /// By `Route.index`.
    private var queues: [Queue] = []
    /// By slot.
    private var neighbors: [Neighbors] = []

    /// One direction of a link.
    struct Route {
        /// It doesn't depend on the size of the cluster, which may grow: the routes among the first
        /// n nodes have the first n² indexes.
        fileprivate let index: Int

        @inline(__always)
        init(from: NodeID, to: NodeID) {
            let sender = Int(from.rawValue)
            let receiver = Int(to.rawValue)
            index =
                sender < receiver ? receiver * receiver + sender : sender * (sender + 1) + receiver
        }
    }

    @inline(__always)
    func first(on route: Route) -> Int? {
        route.index < queues.count ? Self.slot(queues[route.index].first) : nil
    }

    @inline(__always)
    func last(on route: Route) -> Int? {
        route.index < queues.count ? Self.slot(queues[route.index].last) : nil
    }

    @inline(__always)
    func slot(after slot: Int) -> Int? { Self.slot(neighbors[slot].next) }

    @inline(__always)
    func slot(before slot: Int) -> Int? { Self.slot(neighbors[slot].previous) }

    /// The time that `Network` keeps for the route's last message.
    @inline(__always)
    func lastArrival(on route: Route) -> VirtualTime {
        route.index < queues.count ? queues[route.index].lastArrival : .start
    }

    /// - Precondition: The route has had a message.
    @inline(__always)
    mutating func setLastArrival(_ time: VirtualTime, on route: Route) {
        queues[route.index].lastArrival = time
    }

    /// - Precondition: The slot's message has a higher number than the others on its route.
    @inline(__always)
    mutating func append(_ slot: Int, to route: Route) {
        while queues.count <= route.index { queues.append(Queue()) }
        while neighbors.count <= slot { neighbors.append(Neighbors()) }
        let previous: Int = queues[route.index].last
        neighbors[slot] = Neighbors(previous: previous)
        if previous == Self.none {
            queues[route.index].first = slot
        } else {
            neighbors[previous].next = slot
        }
        queues[route.index].last = slot
    }

    @inline(__always)
    mutating func remove(_ slot: Int, from route: Route) {
        let around: Neighbors = neighbors[slot]
        if around.previous == Self.none {
            queues[route.index].first = around.next
        } else {
            neighbors[around.previous].next = around.next
        }
        if around.next == Self.none {
            queues[route.index].last = around.previous
        } else {
            neighbors[around.next].previous = around.previous
        }
    }

    @inline(__always)
    private static func slot(_ stored: Int) -> Int? { stored == none ? nil : stored }
}

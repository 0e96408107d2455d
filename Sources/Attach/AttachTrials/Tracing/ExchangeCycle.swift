import AttachCore
import RaftCore

/// One cycle of the exchange in which two nodes are stuck.
struct ExchangeCycle {
    typealias Place = TracedRun.Place

    /// The last delivery of each kind of message that the two keep sending, latest first.
    let deliveries: [Int]
    private let run: TracedRun

    /// A cycle has up to three requests and their replies: a heartbeat, entries, and a snapshot.
    private static let longestCycle = 6

    init(between node: NodeID, and peer: NodeID, in run: TracedRun, through end: Int) {
        self.run = run
        let latest: [(request: Int, flight: MessageInFlight)] = (run.horizon...end).reversed()
            .compactMap { request in
                guard let flight = run.requests[request].exchange?.delivered,
                    NodeSet([flight.from, flight.to]) == [node, peer]
                else { return nil }
                return (request, flight)
            }
        var kinds: Set<[NodeMessage.Kind?]> = []
        let recent = latest.prefix(2 * Self.longestCycle)
        // Heartbeats only keep the cycle going, unless there is nothing else.
        let telling = recent.filter {
            ![.heartbeat, .heartbeatReply].contains($0.flight.message.kind)
        }
        deliveries = (telling.isEmpty ? Array(recent) : telling).filter { _, flight in
            let isReply = flight.message.kind == .appendReply
            return kinds.insert([flight.message.kind, isReply ? flight.request?.kind : nil])
                .inserted
        }.map(\.request)
    }

    /// For each message, the condition that led to it, and its receiver's last decision and last
    /// assignment. Then come the calculations behind those decisions.
    var lines: [Place] {
        let lineage = Lineage(run)
        let decisions: [Place?] = deliveries.flatMap { request -> [Place?] in
            [
                lastDecision(in: request), lastAssignment(in: request),
                send(of: request).flatMap(lineage.condition),
            ]
        }
        return decisions.compactMap(\.self) + deliveries.flatMap(calculations)
    }

    /// Where the handler of a message has stopped.
    private func lastDecision(in request: Int) -> Place? {
        handling(of: request).first { run[$0]?.isDecision == true }
    }

    private func lastAssignment(in request: Int) -> Place? {
        handling(of: request).first { run[$0]?.operation == nil && run[$0]?.isCondition == false }
    }

    /// What the goroutine that got a message has done with it, latest first.
    private func handling(of request: Int) -> [Place] {
        run.ownWork(in: request).filter { run[$0]?.thread == 1 && !isInSendHelper($0) }
    }

    private func send(of request: Int) -> Place? {
        Provenance(run).sender(to: request).flatMap {
            isInSendHelper($0) ? Provenance(run).caller(of: $0) : $0
        }
    }

    /// etcd and many TinyKV solutions complete and queue every message in one function.
    private func isInSendHelper(_ place: Place) -> Bool { run[place]?.function == "send" }

    /// The sender's lines that have calculated what the receiver has decided on.
    private func calculations(behind request: Int) -> ArraySlice<Place> {
        guard let decision = lastDecision(in: request) else { return [] }
        let all = Lineage(run).feeders(of: decision).calculations
        return all.filter { $0.request != request }.prefix(2)
    }
}

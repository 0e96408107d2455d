import LogEvents
import RaftCore
import RaftStore

/// What is known about the stores of an attached cluster, and about their clients.
package struct AttachedStore: Sendable {
    /// One line of a step.
    package enum Part: Sendable {
        case wrote(StoreWrite)
        case tasks([String])
        case ran(StoreEvent)
        case request(Int, String)
        /// - Parameter text: the error, or else what a read has returned.
        case reply(Int, isSuccess: Bool, text: String)
    }

    package struct Node: Sendable {
        package fileprivate(set) var disk = ReportedDisk()
        /// What the last step that wrote anything has written, and the number of that step.
        package fileprivate(set) var lastWrites: [StoreWrite] = []
        fileprivate var lastStep = 0
        /// The names of the background tasks that wait.
        package fileprivate(set) var tasks: [String] = []
        /// For each of those, the event in whose step it was scheduled.
        fileprivate var taskCauses: [Int] = []
        /// The keys and values on `disk`.
        fileprivate(set) var data = KeyValueMap()

        var undeletedEntries: ClosedRange<LogIndex>? {
            guard let last = disk.applyState?.truncatedIndex, disk.terms[last] != nil else {
                return nil
            }
            return (disk.terms.keys.min() ?? last)...last
        }

        fileprivate mutating func take(_ write: StoreWrite) {
            disk.take(write)
            guard write.place.engine == .kv, case .data(let key) = write.place.key else { return }
            if let value = write.value {
                data.put(Array(value.utf8), for: Array(key.utf8))
            } else {
                data.delete(Array(key.utf8))
            }
        }
    }

    package struct Request: Sendable {
        package let number: Int
        package let node: NodeID
        package let operation: String
        /// The index of its entry; nil if it got none.
        package fileprivate(set) var index: LogIndex?
        package fileprivate(set) var reply: (isSuccess: Bool, text: String)?
        /// Whether its node has crashed before it replied.
        package fileprivate(set) var isLost = false
        /// When it got its reply, or was lost.
        fileprivate(set) var endedAt: VirtualTime?
    }

    package fileprivate(set) var nodes: [Node]
    /// The latest requests, oldest first.
    package fileprivate(set) var requests: [Request] = []

    private static let requestLimit = 200

    /// - Returns: the event that a history row tells, if there is one.
    fileprivate mutating func take(
        _ part: Part, at id: NodeID, step: Int, time: VirtualTime, cause: Int
    ) -> Event.Kind? {
        let server = id.arrayIndex
        switch part {
        case .wrote(let write):
            if nodes[server].lastStep != step { nodes[server].lastWrites = [] }
            nodes[server].lastStep = step
            nodes[server].lastWrites.append(write)
            nodes[server].take(write)
        case .tasks(let names):
            // Tasks run in order, so the one that is gone is the first.
            var waiting = Array(
                zip(nodes[server].tasks, nodes[server].taskCauses).suffix(names.count))
            nodes[server].tasks = names
            nodes[server].taskCauses = names.map { name in
                waiting.firstIndex { $0.0 == name }.map { waiting.remove(at: $0).1 } ?? cause
            }
        case .ran(let event): return .store(event)
        case .request(let number, let operation):
            if requests.count == AttachedStore.requestLimit { requests.removeFirst() }
            requests.append(Request(number: number, node: id, operation: operation))
        case .reply(let number, let isSuccess, let text):
            guard let offset = requests.lastIndex(where: { $0.number == number }) else { break }
            requests[offset].reply = (isSuccess, text)
            requests[offset].endedAt = time
            let position = requests[offset].index.map {
                Position(index: $0, term: nodes[server].disk.terms[$0] ?? 0)
            }
            let errors: [String: AnswerKind] = [
                "StaleCommand": .staleCommand, "NotLeader": .notLeader(hint: .none),
            ]
            let answer = isSuccess ? position.map { AnswerKind.result(at: $0) } : errors[text]
            return answer.map { .client(.answered(request: number, $0)) }
        }
        return nil
    }

    /// Follows what the node's Raft does with the requests.
    mutating func take(_ event: ObservedEvent, at time: VirtualTime) {
        for offset in requests.indices where requests[offset].node.arrayIndex == event.server {
            if case .started(let entry, _) = event.kind, offset == requests.count - 1 {
                requests[offset].index = entry.index
            } else if case .killed = event.kind {
                requests[offset].isLost = requests[offset].reply == nil
                requests[offset].endedAt = requests[offset].endedAt ?? time
            }
        }
    }
}

extension Simulation {
    /// Nil unless the cluster is attached together with its store.
    package var attachedStore: AttachedStore? { observation?.store }

    mutating func take(_ part: AttachedStore.Part, at id: NodeID, into trace: inout [Event]) {
        if attachedStore == nil {
            observation?.store = AttachedStore(nodes: nodes.map { _ in AttachedStore.Node() })
        }
        let (step, trigger) = (steps, cause)
        let scheduler = attachedStore?.nodes[id.arrayIndex].taskCauses.first
        switch observation?.store?.take(part, at: id, step: step, time: now, cause: trigger) {
        case .store(let event)?:
            record(event, at: id, because: scheduler, into: &trace)
            cause = eventCount
        case .client(let event)?: record(event, at: id, into: &trace)
        default: break
        }
    }
}

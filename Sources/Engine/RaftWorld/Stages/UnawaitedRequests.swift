import RaftCore
import RaftStore

/// Requests that a node has answered without waiting for their entries, usually because it has
/// forwarded them. No node connects such a request with its entry, so this record does.
struct UnawaitedRequests: Sendable {
    /// The request behind each event that has forwarded or delivered a proposal, by event number.
    fileprivate(set) var requestOfEvent: [Int: Int] = [:]
    /// The entries that their leaders have neither applied nor deleted yet.
    fileprivate(set) var pending: [RequestEntry] = []
    fileprivate var settled: [RequestEntry] = []
    /// The number of the newest request at the last cleanup.
    private var cleanedAt = 0

    /// The number of requests between two cleanups.
    private static let cleanupInterval = 256

    /// There are several if the network has duplicated the proposal.
    func entries(of request: Int) -> [RequestEntry] {
        (settled + pending).filter { $0.request == request }
    }

    fileprivate mutating func discardRequests(missingFrom log: RequestLog) {
        guard log.count > cleanedAt + Self.cleanupInterval else { return }
        cleanedAt = log.count
        requestOfEvent = requestOfEvent.filter { log.record($0.value) != nil }
        pending.removeAll { log.record($0.request) == nil }
        settled.removeAll { log.record($0.request) == nil }
    }
}

/// None of these methods is inlined, because most runs never call them.
extension Simulation {
    /// Notes an answer to a request that has no entry at its node.
    @inline(never)
    mutating func noteEarlyAnswer(_ answer: RequestAnswer, at node: NodeID) {
        let log: RequestLog = requests
        stages.unawaited.discardRequests(missingFrom: log)
        switch answer.kind {
        case .forwarded: stages.unawaited.requestOfEvent[answer.cause] = answer.request
        case .result(let position) where answer.replies == [.done]:
            // An injected bug has acknowledged the entry as soon as it was appended.
            follow(position, of: answer.request, at: node)
        default: break
        }
    }

    /// Notes that the last event has delivered a forwarded proposal.
    @inline(never)
    mutating func noteDelivery(ofProposal message: Message) {
        guard let request = stages.unawaited.requestOfEvent[message.cause] else { return }
        let delivery: Int = eventCount
        stages.unawaited.requestOfEvent[delivery] = request
    }

    /// Notes what a node has done with the proposals that were forwarded to it.
    @inline(never)
    mutating func noteProposalDecisions(in trace: inout [Event], from first: Int) {
        for index in first..<trace.endIndex {
            let event: Event = trace[index]
            guard case .fact(.leader(let decision)) = event.kind,
                let request = stages.unawaited.requestOfEvent[event.cause]
            else { continue }
            switch decision {
            case .proposalForwarded: stages.unawaited.requestOfEvent[event.number] = request
            case .proposalAppended(let position, _):
                follow(position, of: request, at: event.node)
                trace[index].take(stages.requests.follow(request, to: event.node, as: position))
            default: break
            }
        }
    }

    private mutating func follow(_ position: Position, of request: Int, at leader: NodeID) {
        let entry = RequestEntry(
            request: request, leader: leader, position: position, proposedAt: now)
        stages.unawaited.pending.append(entry)
    }

    @inline(never)
    mutating func noteUnawaitedEntries(sentIn message: Message) {
        let time: VirtualTime = now
        for offset in stages.unawaited.pending.indices {
            let entry: RequestEntry = stages.unawaited.pending[offset]
            guard entry.sentAt == nil, message.carries(entry.position) else { continue }
            stages.unawaited.pending[offset].sentAt = time
        }
    }

    /// Notes the stages that a node's step has completed for the entries that it has appended.
    @inline(never)
    mutating func noteUnawaitedEntries(at server: Int) {
        let id: NodeID = nodes[server].id
        guard stages.unawaited.pending.contains(where: { $0.leader == id }),
            let disk = storedLog(of: id)
        else { return }
        let log: EntryLog = nodes[server].peer.raft.log.entries
        let commit: LogIndex = committed(at: server)
        let applied: LogIndex = nodes[server].peer.machine.position.index
        var pending: [RequestEntry] = stages.unawaited.pending.filter { $0.leader != id }
        for var entry in stages.unawaited.pending where entry.leader == id {
            let isInLog: Bool = log.matches(entry.position)
            if isInLog {
                if disk.matches(entry.position) { entry.persistedAt = entry.persistedAt ?? now }
                if commit >= entry.position.index { entry.committedAt = entry.committedAt ?? now }
                if applied >= entry.position.index { entry.appliedAt = now }
            }
            if isInLog, entry.appliedAt == nil {
                pending.append(entry)
            } else {
                stages.unawaited.settled.append(entry)
            }
        }
        stages.unawaited.pending = pending
    }
}

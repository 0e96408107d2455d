import RaftCore

/// Remembers every answer by the requests that led to it.
///
/// A node is a function of its requests since it started, so a position in this tree stands for a
/// node's whole state. That makes a cluster a value: going back asks the adapter nothing, and a new
/// branch repeats the requests of only those nodes that it touches.
package final class AnswerTree {
    /// A node after a sequence of requests.
    struct Position: Hashable {
        fileprivate var index = -1

        static let unstarted = Position()
    }

    private struct Edge: Hashable {
        let parent: Position
        let request: NodeRequest
    }

    package let adapter: any Adapter
    /// How many requests the adapter has answered.
    package private(set) var requestCount = 0
    /// How many repeated requests got a different answer than before.
    package private(set) var departures = 0

    /// The work so far, in steps. Unlike time, it is the same on every machine.
    package private(set) var cost = 0
    /// Cuts the current run short when it returns true, for example because the time is up.
    package let shouldStop: () -> Bool

    private let reusesAnswers: Bool
    private var exchanges: [(edge: Edge, answer: NodeAnswer)] = []
    private var children: [Edge: Position] = [:]
    /// Where the adapter's own nodes are, by node number.
    private var hosted: [Position] = []
    private var generation: Int?
    private var requestsBeforeGeneration = 0
    private var reuses = 0

    /// Abandoned nodes may leak, so a run gets a new process after this many requests.
    private static let requestsPerProcess = 20_000
    /// How many repeated requests are sent at once, which saves most of their round trips.
    private static let batchSize = 32
    /// What these cost in steps: a known answer, a new process, and waiting for the watchdog.
    private static let (reusesPerStep, launchCost, hangCost) = (16, 300, 40_000)

    /// - Parameter reusesAnswers: false if each run has a new seed, so that nothing ever repeats.
    package init(
        _ adapter: any Adapter, reusesAnswers: Bool = true,
        shouldStop: @escaping () -> Bool = { false }
    ) {
        (self.adapter, self.reusesAnswers, self.shouldStop) = (adapter, reusesAnswers, shouldStop)
    }

    /// Call this before each new cluster. Without reuse, earlier clusters become invalid.
    func beginRun() {
        if requestCount - requestsBeforeGeneration > AnswerTree.requestsPerProcess {
            adapter.stop()
        }
        guard !reusesAnswers else { return }
        exchanges.removeAll(keepingCapacity: true)
        hosted = hosted.map { _ in .unstarted }
    }

    /// Says which requests come next unless the run ends. Most steps are ticks in which nothing
    /// happens, and a round trip to the adapter costs more than they do.
    func announce(_ requests: @autoclosure () -> [NodeRequest]) {
        if !reusesAnswers, generation == adapter.generation { adapter.announce(requests()) }
    }

    /// Whether the adapter's node is at this position, so that its next request can be announced.
    func hosts(_ node: NodeID, at position: Position) -> Bool {
        hosted.dropFirst(Int(node.rawValue)).first == position
    }

    /// Answers a request to the node at `position`, and advances the position.
    func answer(_ request: NodeRequest, at position: inout Position) -> NodeAnswer {
        let edge = Edge(parent: position, request: request)
        if reusesAnswers, let known = children[edge] {
            position = known
            let answer = exchanges[known.index].answer
            reuses += answer.cost
            cost += reuses / AnswerTree.reusesPerStep
            reuses %= AnswerTree.reusesPerStep
            return answer
        }
        let answer = restore(request.node, to: position) ?? ask(request)
        position = Position(index: exchanges.count)
        exchanges.append((edge, answer))
        if reusesAnswers { children[edge] = position }
        hosted[Int(request.node.rawValue)] = position
        return answer
    }

    /// Brings the adapter's node to a position by repeating the requests that lead there.
    /// - Returns: the fatal answer, if the node failed during the replay.
    private func restore(_ node: NodeID, to position: Position) -> NodeAnswer? {
        noticeNewProcess()
        var path: [Int] = []
        var earlier = position
        while earlier != .unstarted, earlier != hosted[Int(node.rawValue)] {
            path.append(earlier.index)
            earlier = exchanges[earlier.index].edge.parent
        }
        // Announced ticks need every node in place, so the fuzzer switches only between runs.
        if earlier == .unstarted, reusesAnswers || exchanges.isEmpty {
            adapter.makeRoom(for: node)
            noticeNewProcess()
        }
        path.reverse()
        for (offset, index) in path.enumerated() {
            if offset % AnswerTree.batchSize == 0 {
                adapter.announce(
                    path[offset...].prefix(AnswerTree.batchSize).map { exchanges[$0].edge.request })
            }
            let answer = ask(exchanges[index].edge.request)
            if !answer.agrees(with: exchanges[index].answer) { departures += 1 }
            if answer.isFatal { return answer }
        }
        return nil
    }

    private func noticeNewProcess() {
        if generation != adapter.generation {
            (generation, requestsBeforeGeneration) = (adapter.generation, requestCount)
            hosted = Array(repeating: .unstarted, count: AttachSetup.nodeCounts.upperBound + 1)
        }
    }

    private func ask(_ request: NodeRequest) -> NodeAnswer {
        requestCount += 1
        let (before, answer) = (adapter.generation, adapter.ask(request))
        cost += answer.cost
        if adapter.generation != before {
            let hasHung = answer.problems.contains { $0.kind != .panic && $0.kind != .exit }
            cost += hasHung ? AnswerTree.hangCost : AnswerTree.launchCost
        }
        return answer
    }
}

extension NodeAnswer {
    /// How many messages an ordinary step may send.
    private static let freeMessages = 16

    /// How many steps it counts as. Runaway code may send thousands of messages in each answer.
    var cost: Int { 1 + max(0, sent.count - NodeAnswer.freeMessages) }
}

import RaftCore

/// A cluster of somebody's Raft nodes, with a clock and a network of our own.
///
/// A copy is a checkpoint. Every answer is checked, and the first failure stops the cluster.
package struct AttachedCluster {
    package struct Node {
        var position = AnswerTree.Position.unstarted
        package internal(set) var isUp = true
        /// Whether its code failed, so that it cannot restart.
        package internal(set) var hasFailed = false
        /// The last state that it reported.
        package internal(set) var state: ReportedState?
        /// Whether a pause has been ordered and not ended, and whether a goroutine waits in one.
        package internal(set) var (hasPause, isWaiting) = (false, false)
        /// The last command that it accepted.
        package var accepted: (index: Int, term: Int?, command: Int)?
        /// How many tasks its store has run since any other request.
        var tasksInARow = 0
        /// How many more messages its store handles before its next Ready; 0 outside a `batch`.
        package internal(set) var batchRoom = 0
        var batchedVotes = BatchedVotes()
        var blockages = BlockageRecord()
    }

    package let setup: AttachSetup
    package let greeting: Greeting
    package internal(set) var nodes: [Node]
    package internal(set) var network: AttachedNetwork
    /// The names of the rules that are not checked.
    package private(set) var ignoredRules: Set<String>
    package private(set) var failure: AttachFinding?
    /// The first warning of each kind.
    package private(set) var warnings: [AttachFinding] = []
    /// The ignored rules that have been violated.
    package private(set) var skippedRules: Set<String> = []
    /// Whether a store's Raft has violated one of its own rules before the current step.
    package private(set) var hasRaftViolation = false
    /// The faults so far that the implementation's own tests never inject.
    package private(set) var harshFaults: Set<HarshFault> = []

    /// The first sign that the adapter does not follow the protocol.
    package private(set) var adapterFault: AdapterFault?
    /// Whether the run has ended without a verdict, because it used up its steps or was stopped.
    package private(set) var isCutShort = false

    /// How many commands the nodes have accepted.
    package private(set) var acceptedCount = 0

    /// How many more steps the run may take. See `NodeAnswer.cost`.
    package var budget = Int.max
    /// How many ticks a check of progress gives each leader.
    package var deadline = AttachedCluster.patience
    /// How many cycles of calls have been interrupted since the last check of progress began.
    var cycleCount = 0
    /// The messages since the current check of progress began; nil outside such a check.
    var traffic: [SentMessage]?
    /// The tick at which each term's leader was elected.
    private(set) var electionTicks: [Int: Int] = [:]
    /// The last message that arrived and was not a reply.
    package private(set) var lastRequest: MessageInFlight?
    package var checker: StepChecker
    /// Nil unless the nodes have stores.
    private var storeChecker: StoreChecker?
    var ticks = 0
    /// Whether random timeouts also depend on the time. See `draw(for:)`.
    var drawsByTime = false
    /// Anything but 0 gives the nodes other random numbers, for an experiment.
    package var drawShift = 0
    /// The text that the user gave each command, by its number minus one.
    var proposals: [String?] = []
    /// How many steps a partial command may still take.
    var stepsLeft = Int.max
    /// The nodes that are starting together.
    private var starting = NodeSet()
    private let tree: AnswerTree
    private var hasUnlabeledPreVotes = false
    private var lastEventTime = 0
    /// Nil if events are not recorded.
    private var events: [ClusterEvent]?

    /// After this many tasks in a row, a store is in an endless loop: each task causes another.
    static let endlessTaskCount = 1_000

    /// Starts all nodes.
    /// - Parameter recordsEvents: whether the run will be shown. Only then are deadlocks explained.
    package init(
        _ setup: AttachSetup, on tree: AnswerTree, ignoring rules: Set<String> = [],
        recordsEvents: Bool = false
    ) {
        greeting = tree.adapter.greeting
        let setup = setup.fitting(greeting)
        (self.setup, self.tree, ignoredRules) = (setup, tree, rules)
        storeChecker = setup.hasStore ? StoreChecker(setup) : nil
        nodes = Array(repeating: Node(), count: setup.nodeCount)
        network = AttachedNetwork(nodeCount: setup.nodeCount)
        checker = StepChecker(setup, greeting)
        events = recordsEvents ? [] : nil
        tree.beginRun()
        let start = NodeRequest.Action.start(
            nodes: setup.nodeCount, base: setup.base, snapshotEvery: setup.snapshotEvery,
            options: setup.libraryOptions, isStrict: setup.isStrict)
        startTogether(allNodes) { $0.ask($1, start) }
    }

    package var allNodes: NodeSet { NodeSet(first: setup.nodeCount) }

    package subscript(node: NodeID) -> Node { nodes[node.arrayIndex] }

    /// Whether the current command may continue.
    package var isRunning: Bool { failure == nil && stepsLeft > 0 && !isCutShort }

    /// The `ClusterEvent.time` of the next tick.
    package var nextTickTime: Int { (ticks + 1) * greeting.tick * 1_000 }

    /// The `ClusterEvent.time` of the next delivery. No time passes for the nodes between ticks,
    /// but a message should arrive after it is sent.
    package var nextDeliveryTime: Int {
        let now = max(lastEventTime, ticks * greeting.tick * 1_000)
        return now + (nextTickTime - now) / 10
    }

    /// The live nodes that consider themselves leaders.
    package var leaders: [NodeID] {
        allNodes.filter { self[$0].isUp && self[$0].state?.role == .leader }
    }

    /// The live leader with the highest term.
    package var leader: NodeID? { leader(among: allNodes) }

    func leader(among group: NodeSet) -> NodeID? {
        var best: (node: NodeID, term: Int)?
        for node in group where self[node].isUp && self[node].state?.role == .leader {
            let term = self[node].state?.term ?? 0
            if term > best?.term ?? .min { best = (node, term) }
        }
        return best?.node
    }

    /// How many leaders have been elected.
    package var electedCount: Int { checker.leaders.count }

    /// The last index that a node's state machine has reached.
    package func applied(at node: NodeID) -> Int { checker[node].applied }

    package func isBusy(_ node: NodeID) -> Bool { checker[node].isBusy }

    /// The background tasks of a node's store that wait.
    package func tasks(of node: NodeID) -> [String] {
        self[node].isUp ? storeChecker?.nodes[node.arrayIndex].tasks ?? [] : []
    }

    /// The text that a command was proposed with; nil if it had none.
    package func text(ofCommand number: Int) -> String? {
        proposals.indices.contains(number - 1) ? proposals[number - 1] : nil
    }

    /// Returns and forgets what has happened since the last call.
    package mutating func takeEvents() -> [ClusterEvent] {
        defer { events?.removeAll() }
        return events ?? []
    }

    /// Continues after a failure, and no longer checks its rule.
    package mutating func resume() {
        if let failure { ignoredRules.insert(failure.ruleName) }
        failure = nil
    }

    // MARK: Asking nodes

    /// Sends a request to a node, and then runs the tasks that its store waits for.
    mutating func ask(
        _ node: NodeID, _ action: NodeRequest.Action, delivering incoming: MessageInFlight? = nil
    ) {
        var waits = exchange(with: node, action, delivering: incoming)
        while waits { waits = exchange(with: node, .task, delivering: nil) }
    }

    /// Sends one request to a node, checks its answer, and sends its messages.
    /// - Returns: whether the node waits for its next task.
    private mutating func exchange(
        with node: NodeID, _ action: NodeRequest.Action, delivering incoming: MessageInFlight?
    ) -> Bool {
        guard isRunning, !self[node].hasFailed else { return false }
        guard budget > 0, !tree.shouldStop() else {
            isCutShort = true
            return false
        }
        stepsLeft -= 1
        if let incoming, incoming.request == nil { lastRequest = incoming }
        let request = request(action, to: node)
        if action.joinsBatch, self[node].batchRoom > 0 { nodes[node.arrayIndex].batchRoom -= 1 }
        let answer = tree.answer(request, at: &nodes[node.arrayIndex].position)
        budget -= answer.cost
        if let state = answer.state { nodes[node.arrayIndex].state = state }
        if action == .tick { nodes[node.arrayIndex].blockages.add(answer.blockage) }
        if !answer.paused.isEmpty { nodes[node.arrayIndex].isWaiting = true }
        if let index = answer.accepted {
            nodes[node.arrayIndex].accepted = (index, self[node].state?.term, proposals.count)
            acceptedCount += 1
        }
        var sent = answer.sent.compactMap {
            flight(for: $0, from: node, after: incoming, isBusy: answer.isBusy)
        }
        nodes[node.arrayIndex].batchedVotes.match(&sent, after: incoming, isBusy: answer.isBusy)
        let step = NodeStep(request: request, delivered: incoming, answer: answer, sent: sent)
        adapterFault = adapterFault ?? AdapterFault(in: step, after: checker[node].state, of: self)
        var findings = checker.check(step)
        let violatesRaft = setup.hasStore && findings.contains { !$0.isWarning }
        findings = storeChecker?.check(step, checker, after: findings) ?? findings
        if checker.leaders.count > electionTicks.count {
            electionTicks.merge(checker.leaders.mapValues { _ in ticks }) { known, _ in known }
        }
        for flight in sent {
            traffic?.append(SentMessage(flight: flight, sender: checker[node].state))
        }
        if events != nil { record(.step(step, applied: applied(at: node))) }
        for flight in sent { send(flight) }
        let tasksInARow = action == .task ? self[node].tasksInARow + 1 : 0
        nodes[node.arrayIndex].tasksInARow = tasksInARow
        let isEndless = tasksInARow > AttachedCluster.endlessTaskCount
        if isEndless { findings.append(AttachFinding(.problem(NodeProblem(.loop)), node: node)) }
        if answer.isFatal || isEndless { nodes[node.arrayIndex].hasFailed = true }
        if answer.store?.hasCrashed == true { note(.crashesBetweenWrites) }
        if self[node].hasFailed || answer.store?.hasCrashed == true { takeDown(node) }
        for finding in findings { report(finding) }
        if violatesRaft, failure == nil { hasRaftViolation = true }
        return answer.store?.waits == true
    }

    /// Call this before all nodes get a tick and nothing else.
    func announceTicks() {
        guard isRunning, ignoredRules.isEmpty else { return }
        let needsReplay: Bool = allNodes.contains { !tree.hosts($0, at: self[$0].position) }
        guard !needsReplay else { return }
        // A store that crashes or ends a batch in its tick changes the requests that follow.
        if setup.hasStore, nodes.contains(where: { $0.hasPause || $0.batchRoom > 0 }) { return }
        tree.announce(allNodes.filter { self[$0].isUp }.map { request(.tick, to: $0) })
    }

    private func request(_ action: NodeRequest.Action, to node: NodeID) -> NodeRequest {
        var request = NodeRequest(node: node, draw: draw(for: node), action: action)
        request.isBatched = self[node].batchRoom > 1 && action.joinsBatch
        request.unreachable = failingSends(from: node)
        switch action {
        case .start:
            request.clock = startingTime(of: node)
            request.isQuick = greeting.isMITLab && events == nil
        case .restart: request.clock = startingTime(of: node)
        default: break
        }
        return request
    }

    /// Starts or restarts some nodes, and gives each a head start of a different number of ticks.
    mutating func startTogether(_ group: NodeSet, _ start: (inout Self, NodeID) -> Void) {
        starting = group
        for node in group { start(&self, node) }
        for node in group {
            for _ in 0..<headStart(of: node) { ask(node, .tick) }
        }
        starting = []
    }

    private func headStart(of node: NodeID) -> Int {
        guard setup.isStaggered, starting.contains(node) else { return 0 }
        let rank: Int = starting.count { $0 < node }
        return (rank + setup.seed % starting.count) % starting.count
    }

    /// The milliseconds at which a node's clock starts, so that after its head start it shows the
    /// same time as all others; nil if each node has a clock of its own.
    private func startingTime(of node: NodeID) -> Int? {
        guard setup.sharesClock else { return nil }
        // Code that seeds its timeouts with the time should get others in each run.
        let epoch: Int = (setup.seed % 1_000_000 + 1) * 1_000
        return epoch + (ticks - headStart(of: node)) * greeting.tick
    }

    /// Timeouts depend on the node and its term rather than on the time, so that removing a command
    /// from a schedule does not change the later ones.
    private func draw(for node: NodeID) -> Int {
        var hash = Random.mix(UInt64(truncatingIfNeeded: setup.seed) << 8 | UInt64(node.rawValue))
        hash &+= UInt64(truncatingIfNeeded: drawShift) << 32
        for part in [self[node].state?.term ?? 0, drawsByTime ? ticks : 0] {
            hash = Random.mix(hash &+ UInt64(truncatingIfNeeded: part))
        }
        return Int(hash >> 33)
    }

    private mutating func flight(
        for message: NodeMessage, from node: NodeID, after incoming: MessageInFlight?, isBusy: Bool
    ) -> MessageInFlight? {
        guard allNodes.contains(message.to) else { return nil }
        var request: MessageInFlight?
        if message.reply != nil {
            request = network.closeCall(message, from: node)
        } else if !checker[node].isBusy, incoming?.from == message.to {
            request = incoming
        }
        var message = message
        // Some implementations send a pre-vote as a RequestVote for a term they have not reached.
        if message.kind == .vote, !isBusy, message.term ?? 0 > self[node].state?.term ?? .max {
            (message.kind, hasUnlabeledPreVotes) = (.preVote, true)
        } else if message.kind == .voteReply, hasUnlabeledPreVotes, request?.message.kind != .vote {
            message.kind = request == nil ? .other(name: message.kind.name) : .preVoteReply
        }
        network.sentCount += 1
        return MessageInFlight(
            number: network.sentCount, from: node, message: message, request: request?.message,
            sentAtTick: ticks,
            dueAtTick: message.reply == nil ? 0 : ticks + setup.replyDelay / greeting.tick)
    }

    private mutating func send(_ flight: MessageInFlight) {
        if network.isCut(from: flight.from, to: flight.to)
            || failingSends(from: flight.from).contains(flight.to)
        {
            return lose(flight, isUnreachable: true)
        }
        network.messages.append(flight)
    }

    /// Handles a message that has been taken off the network without arriving.
    /// - Parameter isUnreachable: whether its receiver was down or cut off, so that a call blocks.
    mutating func lose(_ flight: MessageInFlight, isUnreachable: Bool = false) {
        stepsLeft -= 1
        network.failCall(
            of: flight, at: isUnreachable ? ticks + setup.blockingTime / greeting.tick : 0)
        record(.lost(flight))
    }

    /// Marks a node as down. The calls that it was handling fail.
    mutating func takeDown(_ node: NodeID) {
        (nodes[node.arrayIndex].isUp, nodes[node.arrayIndex].batchRoom) = (false, 0)
        (nodes[node.arrayIndex].hasPause, nodes[node.arrayIndex].isWaiting) = (false, false)
        nodes[node.arrayIndex].batchedVotes = BatchedVotes()
        nodes[node.arrayIndex].blockages.add(nil)
        network.failedCalls.removeAll { $0.caller == node && $0.dueAtTick > ticks + 1 }
        for call in network.openCalls where call.to == node { network.failCall(of: call) }
        network.openCalls.removeAll { $0.to == node }
    }

    // MARK: Recording

    mutating func report(_ finding: AttachFinding) {
        guard failure == nil else { return }
        if let name = finding.ignorableNames.first(where: ignoredRules.contains) {
            if !finding.isWarning { skippedRules.insert(name) }
            return
        }
        if !finding.isWarning {
            failure = finding
        } else if warnings.contains(where: finding.isLike) {
            return
        } else {
            warnings.append(finding)
        }
        record(.finding(finding))
    }

    mutating func note(_ fault: HarshFault) {
        if greeting.harshFaults.contains(fault) { harshFaults.insert(fault) }
    }

    mutating func record(_ event: ClusterEvent.Kind) {
        guard events != nil else { return }
        lastEventTime = max(lastEventTime, ticks * greeting.tick * 1_000)
        if case .step(let step, _) = event, step.delivered != nil {
            lastEventTime = nextDeliveryTime
        }
        events?.append(ClusterEvent(time: lastEventTime, kind: event))
    }
}

/// One request to a node, and everything that came of it.
package struct NodeStep: Sendable {
    package var request: NodeRequest
    package var delivered: MessageInFlight?
    package var answer: NodeAnswer
    package var sent: [MessageInFlight]

    package var node: NodeID { request.node }
}

/// Something that happened in an attached cluster.
package struct ClusterEvent: Sendable {
    package enum Kind: Sendable {
        case command(ClusterCommand)
        /// - Parameter applied: the index that the node's state machine has reached afterward.
        case step(NodeStep, applied: Int)
        case lost(MessageInFlight)
        case finding(AttachFinding)
    }

    /// Microseconds since the start. It never decreases.
    package var time: Int
    package var kind: Kind
}

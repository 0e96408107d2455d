import RaftCore

/// Running commands. One that does not apply does nothing, so that any part of a schedule is a
/// schedule too.
extension AttachedCluster {
    /// The most ticks that a command waits for something, such as a leader.
    package static let patience = 400

    /// Runs commands until one fails.
    /// - Returns: how many were run.
    @discardableResult
    package mutating func run(_ commands: [ClusterCommand]) -> Int {
        for (count, command) in commands.enumerated() {
            guard isRunning else { return count }
            run(command)
        }
        return commands.count
    }

    package mutating func run(_ command: ClusterCommand) {
        guard isRunning, command.nodes.subtracting(allNodes).isEmpty else { return }
        if case .partial(let whole, let steps) = command {
            stepsLeft = steps
            defer { stepsLeft = .max }
            return run(whole)
        }
        record(.command(command))
        stepsLeft -= 1
        switch command {
        case .partial: break
        case .step: step()
        case .tick(let node, let count):
            for _ in 0..<count where isRunning { tick(only: node) }
        case .tickUntilSent: tickUntilSent(only: nil)
        case .timeout(let node): if self[node].isUp { tickUntilSent(only: node) }
        case .run(let milliseconds, let group):
            run(ticks: max(1, milliseconds / greeting.tick), among: group) { _ in false }
        case .elect(let group):
            let elected = checker.leaders.count
            run(ticks: AttachedCluster.patience / 3, among: group) {
                $0.checker.leaders.count > elected
            }
        case .settle(let group): settle(among: group)
        case .recover(let commits): checkProgress(commits: commits) { $0.recover(&$1) }
        case .stabilize(let group, let commits):
            checkProgress(among: group, commits: commits) { $0.stabilize(&$1) }
        case .idle: checkProgress(commits: false) { $0.idle(&$1) }
        case .pause(let node, let point): pause(node, at: point)
        case .resume(let node): resumeGoroutines(of: node.map { [$0] } ?? allNodes)
        case .burst(let node, let count):
            if let node = node ?? leader { for _ in 0..<count { propose(nil, at: node) } }
        case .propose(let node, let text): if let node = node ?? leader { propose(text, at: node) }
        case .message(let action, let selection): apply(action, to: network.messages(selection))
        case .crash(let node): crash(node)
        case .crashBeforeWrite(let node, let count): arm(node, writes: count)
        case .task(let node): if !tasks(of: node).isEmpty { ask(node, .task) }
        case .batch(let node, let count): beginBatch(at: node, count: count)
        case .restart(let node):
            crash(node)
            restart(node)
        case .compact(let node):
            guard self[node].isUp, !setup.hasStore else { return }
            ask(node, .compact)
        case .partition(let groups):
            setLinks { from, to in groups.contains { $0.contains(from) != $0.contains(to) } }
        case .isolate(let node): setLinks { $0 == node || $1 == node ? true : nil }
        case .link(let from, let to, let isCut): setLinks { ($0, $1) == (from, to) ? isCut : nil }
        case .heal(let node): setLinks { node == nil || $0 == node || $1 == node ? false : nil }
        }
    }

    // MARK: Nodes

    mutating func propose(_ text: String?, at node: NodeID) {
        guard self[node].isUp else { return }
        let number = proposals.count + 1
        let operation: ClientOperation? =
            setup.hasStore
            ? text.flatMap(ClientOperation.init) ?? .put("n", value: "\(number)") : nil
        proposals.append(operation?.description ?? text)
        ask(node, .propose(command: number, operation))
    }

    /// A store stops as in TinyKV's tests, where its workers finish their tasks first.
    private mutating func crash(_ node: NodeID) {
        runTasks(of: node)
        guard self[node].isUp else { return }
        ask(node, .crash)
        takeDown(node)
    }

    /// The order ends like a pause.
    private mutating func arm(_ node: NodeID, writes: Int) {
        guard self[node].isUp, setup.hasStore else { return }
        nodes[node.arrayIndex].hasPause = true
        ask(node, .arm(writes: writes))
    }

    private mutating func runTasks(of node: NodeID) {
        while isRunning, !tasks(of: node).isEmpty { ask(node, .task) }
    }

    mutating func restart(_ node: NodeID) {
        guard !self[node].isUp, !self[node].hasFailed, isRunning else { return }
        nodes[node.arrayIndex].isUp = true
        ask(node, .restart)
    }

    private mutating func pause(_ node: NodeID, at name: String) {
        guard self[node].isUp, let point = greeting.point(name) else { return }
        nodes[node.arrayIndex].hasPause = true
        ask(node, .pause(point: point.name))
    }

    mutating func resumeGoroutines(of group: NodeSet) {
        for node in group { endBatch(at: node) }
        for node in group where self[node].hasPause {
            (nodes[node.arrayIndex].hasPause, nodes[node.arrayIndex].isWaiting) = (false, false)
            ask(node, .resume)
        }
    }

    // MARK: Time

    package var hasDueMessage: Bool { hasDueMessage(among: []) }

    /// - Parameter group: empty for all nodes.
    package func hasDueMessage(among group: NodeSet) -> Bool { nextMessage(among: group) != nil }

    /// Delivers the oldest message that is due, or else lets time pass until there is one.
    private mutating func step() {
        if let next = nextMessage(among: allNodes) { return deliver(at: next) }
        let before = nodes.map(\.state?.withoutProgress)
        for _ in 0..<AttachedCluster.patience where isRunning {
            tick(only: nil)
            if hasDueMessage || nodes.map(\.state?.withoutProgress) != before { return }
        }
    }

    /// Advances one node's clock, or all clocks.
    mutating func tick(only node: NodeID?) {
        if node != nil { note(.clockDrift) }
        let group: NodeSet = node.map { [$0] } ?? allNodes
        if setup.hasStore { for node in group { runTasks(of: node) } }
        if greeting.faults == .mit, !setup.usesAllFaults {
            loseMessages { [ticks, tick = greeting.tick] in $0.isOverdue(at: ticks + 1, tick) }
        }
        ticks += 1
        // A reply that is lost during this round would put a `fail` between the ticks.
        if node == nil, network.openCalls.isEmpty,
            !network.failedCalls.contains(where: { $0.dueAtTick <= ticks })
        {
            announceTicks()
        }
        for node in group {
            if !network.failedCalls.isEmpty { failCalls(of: node) }
            if self[node].isUp { ask(node, .tick) }
        }
    }

    private mutating func failCalls(of node: NodeID) {
        let isDue: (AttachedNetwork.Call) -> Bool = { [ticks] in
            $0.caller == node && $0.dueAtTick <= ticks
        }
        let calls = network.failedCalls.filter(isDue)
        if !calls.isEmpty { network.failedCalls.removeAll(where: isDue) }
        for call in calls where self[node].isUp { ask(node, .fail(call: call.number)) }
    }

    private mutating func tickUntilSent(only node: NodeID?) {
        let sent = network.sentCount
        let term = node.flatMap { self[$0].state?.term }
        for _ in 0..<AttachedCluster.patience where isRunning {
            tick(only: node)
            if network.sentCount > sent || node.flatMap({ self[$0].state?.term }) != term { return }
        }
    }

    /// Runs all clocks, and after each tick lets a group exchange messages.
    private mutating func run(
        ticks count: Int, among group: NodeSet, until isDone: (AttachedCluster) -> Bool
    ) {
        for _ in 0..<count {
            guard isRunning, !isDone(self) else { return }
            tick(only: nil)
            settle(among: group, until: isDone)
        }
    }

    // MARK: Messages

    /// Delivers the messages within a group, oldest first, until none is left.
    /// - Parameter group: empty for all nodes.
    mutating func settle(among group: NodeSet, until isDone: (Self) -> Bool = { _ in false }) {
        var (count, repeats) = (0, RepeatCounter())
        // Each message that is already waiting may start a short exchange.
        let (backlog, firstNew) = (20 * network.messages.count, network.sentCount + 1)
        // A leader may back up and catch up by one entry per round trip, with each follower.
        let longest = setup.isStrict ? nodes.compactMap { $0.state?.log?.indices.count }.max() : nil
        let limit = AttachFinding.endlessMessageCount + backlog + 8 * nodes.count * (longest ?? 0)
        while isRunning, !isDone(self), let next = nextMessage(among: group) {
            count += 1
            let flight = network.messages[next]
            let (kind, from) = (flight.message.kind, flight.from)
            // Code with blocking calls may retry until a timer stops it, so it only needs time.
            if count > 200, flight.message.call != nil {
                // Only in a check of progress, so that other commands keep their steps.
                if traffic != nil, repeats.isAlternating { cycleCount += 1 }
                return
            }
            // Most exchanges are over before it is worth comparing their messages.
            if setup.isStrict, count > 4 * nodes.count, flight.number >= firstNew,
                flight.message.reply == nil
            {
                let times = repeats.add(flight, in: self)
                if flight.message.call == nil, times > AttachFinding.endlessRepeatCount + backlog {
                    return report(AttachFinding(.endlessMessages(kind, isCycle: true), node: from))
                }
                // The first cycle gets long enough for code that counts its retries.
                if flight.message.call != nil,
                    times > (cycleCount == 0 ? AttachFinding.endlessRepeatCount : 2)
                {
                    cycleCount += 1
                    network.messages[next].dueAtTick = ticks + 1
                    continue
                }
            }
            // Messages that multiply would fill the memory long before `limit` have arrived.
            let isFlood =
                flight.message.call == nil && network.messages.count > limit * nodes.count
            guard count <= limit, !isFlood else {
                return report(AttachFinding(.endlessMessages(kind), node: from))
            }
            deliver(at: next)
        }
    }

    private func nextMessage(among group: NodeSet) -> Int? {
        let group = group.isEmpty ? allNodes : group
        return network.messages.firstIndex {
            $0.dueAtTick <= ticks && group.contains($0.from) && group.contains($0.to)
        }
    }

    mutating func apply(_ action: MessageAction, to flights: [MessageInFlight]) {
        for (count, flight) in flights.enumerated() where isRunning {
            guard let offset = network.offset(of: flight.number) else { continue }
            switch action {
            case .deliver:
                let hasMore = flights.dropFirst(count + 1).first?.to == flight.to
                deliver(at: offset, hasMore: hasMore)
            case .drop: lose(network.messages.remove(at: offset))
            case .duplicate:
                note(.duplication)
                var copy = flight
                network.sentCount += 1
                copy.number = network.sentCount
                network.messages.insert(copy, at: offset + 1)
            case .hold: network.messages[offset].dueAtTick = .max
            case .release: network.messages[offset].dueAtTick = 0
            case .delay(let milliseconds):
                network.messages[offset].dueAtTick = ticks + max(1, milliseconds / greeting.tick)
            }
        }
    }

    private mutating func deliver(at offset: Int, hasMore: Bool = false) {
        let flight = network.messages.remove(at: offset)
        guard self[flight.to].isUp else { return lose(flight, isUnreachable: true) }
        if network.messages[..<offset].contains(where: flight.sharesLink) { note(.reordering) }
        if greeting.faults == .mit, flight.isOverdue(at: ticks, greeting.tick) { note(.longDelays) }
        if flight.message.call != nil { network.openCalls.append(flight) }
        ask(
            flight.to, .deliver(from: flight.from, flight.message, hasMore: hasMore),
            delivering: flight)
    }

    mutating func setLinks(_ isCut: (_ from: NodeID, _ to: NodeID) -> Bool?) {
        network.setLinks(isCut)
        loseMessages { [network] in network.isCut(from: $0.from, to: $0.to) }
    }

    private mutating func loseMessages(where isLost: (MessageInFlight) -> Bool) {
        let lost = network.messages.filter(isLost)
        guard !lost.isEmpty else { return }
        network.messages.removeAll(where: isLost)
        for flight in lost { lose(flight) }
    }
}

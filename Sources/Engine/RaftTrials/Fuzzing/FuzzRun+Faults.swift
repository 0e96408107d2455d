import RaftSim
import RaftWorld

extension FuzzRun {
    /// Injects one fault into a random target.
    mutating func inject(_ fault: FuzzFault) {
        switch fault {
        case .proposeAtLeader: if let leader = world.leader { propose(at: leader) }
        case .proposeAnywhere: propose(at: anyNode())
        case .proposeMuch:
            guard let leader = world.leader else { return }
            for _ in 0..<random.next(in: 2...6) { propose(at: leader) }
        case .crash: apply(.crash(anyNode(), keep: random.pick([nil, nil, 0])))
        case .restart: if let id = any(where: { !$0.isUp }) { apply(.restart(id)) }
        case .freeze: apply(.freeze(anyNode()))
        case .thaw: if let id = any(where: { $0.isFrozen }) { apply(.thaw(id)) }
        case .partition: apply(.links(.partition([anySide()])))
        case .isolate: apply(.links(.isolate(leaderOrAnyNode())))
        case .cutOneWay:
            let from = anyNode()
            apply(.links(.cut(LinkChoice(from: from, to: another(than: from), isOneWay: true))))
        case .heal: apply(.links(.healAll))
        case .drop: if let number = anyFlight() { apply(.message(number, .drop)) }
        case .duplicate: if let number = anyFlight() { apply(.message(number, .duplicate)) }
        case .delay:
            guard let number = anyFlight() else { return }
            apply(.message(number, .delay(.milliseconds(random.pick([20, 100, 400, 1_500])))))
        case .hold: if let number = anyFlight() { apply(.message(number, .hold)) }
        case .release:
            let held = world.network.flights.filter { $0.isHeld }
            if !held.isEmpty { apply(.message(random.pick(held).number, .release)) }
        case .compact: compact(anyNode())
        case .campaign: apply(.campaign(anyNode()))
        case .leaderAlone: isolateLeaderAfterAppend()
        case .voterForgets: crashVoter()
        case .rival: startRival()
        case .figureEight: playFigureEight()
        case .lateAppends: holdAppends()
        case .echo: playEcho()
        case .fillDisk: fillDisk()
        case .slowDisk:
            let range = DurationRange(low: .milliseconds(5), high: .milliseconds(80))
            apply(.diskFaults(anyNode(), DiskFaults(latency: range)))
        case .lagBehind: lagBehind()
        case .breakTransfer: breakTransfer()
        case .snapshot: apply(.takeSnapshot(anyNode()))
        case .tick: apply(.tick(anyNode(), count: random.pick([1, 3, 15, 40])))
        case .report, .unreachable: misreport(fault)
        case .set: changeOptions()
        case .freezeFull: freezeFull()
        case .slowClients: slowClients()
        case .change, .changeMany, .changeTwice, .leave, .transfer, .read, .readAlone, .forget,
            .wipe:
            inject(amongMembers: fault)
        case .muffle: muffle()
        case .hastenDisk: hastenDisk()
        case .lateRemoval: delayRemoval()
        }
    }

    // MARK: Choices

    mutating func anyNode() -> NodeID { NodeID(1 + random.next(below: world.nodes.count)) }

    mutating func another(than id: NodeID) -> NodeID {
        any { $0.id != id } ?? id
    }

    private mutating func any(where predicate: (Node) -> Bool) -> NodeID? {
        let matches = world.nodes.filter(predicate)
        return matches.isEmpty ? nil : random.pick(matches).id
    }

    /// Half of the time the leader, if there is one; otherwise a random node.
    private mutating func leaderOrAnyNode() -> NodeID {
        random.chance(partsPerMillion: 500_000) ? world.leader ?? anyNode() : anyNode()
    }

    mutating func anySide() -> NodeSet {
        let bits = random.next() & NodeSet(first: world.nodes.count).mask
        return NodeSet(mask: bits).union([anyNode()])
    }

    private mutating func anyFlight() -> MessageNumber? {
        let flights = world.network.flights
        return flights.isEmpty ? nil : random.pick(flights).number
    }

    private mutating func compact(_ id: NodeID) {
        if random.chance(partsPerMillion: 300_000) { apply(.takeSnapshot(id)) }
        guard let node = world.node(id) else { return }
        let back = random.pick([0, 1, 4])
        apply(.compact(id, to: max(0, node.peer.raft.log.applied - back)))
    }

    // MARK: Fault sequences

    /// Isolates the leader right after it appends. Another node takes over while the stale leader
    /// keeps entries that no other node has.
    private mutating func isolateLeaderAfterAppend() {
        guard let leader = world.leader else { return }
        for _ in 0..<random.next(in: 1...4) { propose(at: leader) }
        advance(random.pick([0, 0, 3, 12]))
        apply(.links(.isolate(leader)))
        advance(random.pick([300, 500, 800]))
        if let next = world.leader, next != leader {
            for _ in 0..<random.next(in: 1...4) { propose(at: next) }
            advance(random.pick([0, 10, 60, 150]))
        }
        apply(.links(.healAll))
    }

    /// Crashes a node that has just granted a vote, and restarts it almost at once.
    private mutating func crashVoter() {
        apply(.campaign(anyNode()))
        let votes = awaitFlights(atMost: 200) {
            $0.message.kind == .voteResponse && !$0.message.reject
        }
        guard let voter = votes.first?.message.from else { return }
        apply(.crash(voter, keep: 0))
        advance(random.pick([0, 5, 30]))
        apply(.restart(voter))
        if random.chance(partsPerMillion: 500_000) { apply(.campaign(another(than: voter))) }
    }

    /// Proposes at the leader while a rival takes over, so that entries are replaced while the old
    /// leader and its followers are still writing them.
    private mutating func startRival() {
        guard let leader = world.leader else { return }
        let rival = another(than: leader)
        let isFirst = random.chance(partsPerMillion: 500_000)
        if isFirst { apply(.campaign(rival)) }
        advance(random.pick([0, 0, 3, 10]))
        for _ in 0..<random.next(in: 1...3) { propose(at: leader) }
        if !isFirst { apply(.campaign(rival)) }
        advance(random.pick([5, 10, 20, 40]))
        propose(at: rival)
    }

    /// Plays Figure 8: a leader crashes after its entry reached only one follower, another leader
    /// writes a conflicting entry, and the first one returns to replicate its own.
    private mutating func playFigureEight() {
        guard world.nodes.count > 2, let first = world.leader else { return }
        let companion = another(than: first)
        guard let third = any(where: { $0.isRunning && $0.id != first && $0.id != companion })
        else { return }
        apply(.links(.partition([[first, companion]])))
        propose(at: first)
        advance(random.pick([20, 60, 150]))
        apply(.crash(first, keep: 0))
        // The third one must win without the companion, or at least without its entry.
        apply(.links(.healAll))
        apply(.links(.isolate(companion)))
        apply(.restart(first))
        apply(.campaign(third))
        advance(atMost: 400) { $0.leader == third }
        apply(.links(.isolate(third)))
        propose(at: third)
        advance(random.pick([10, 100]))
        apply(.crash(third, keep: nil))
        apply(.links(.healAll))
        for _ in 0..<3 {
            apply(.campaign(first))
            if advance(atMost: 150, until: { $0.leader == first }) { break }
        }
        advance(random.pick([5, 15, 40, 100]))
        if random.chance(partsPerMillion: 500_000) { apply(.crash(first, keep: nil)) }
        apply(.restart(third))
    }

    /// Holds AppendEntries until another node is leader, then releases them.
    private mutating func holdAppends() {
        guard let leader = world.leader else { return }
        for _ in 0..<random.next(in: 1...3) { propose(at: leader) }
        let appends = awaitFlights(atMost: 100) {
            $0.message.kind == .append && $0.message.from == leader
        }
        // In a storm of messages there may be a hundred thousand of them.
        let held = appends.prefix(500).map { $0.number }
        for number in held {
            if random.chance(partsPerMillion: 500_000) { apply(.message(number, .duplicate)) }
            apply(.message(number, .hold))
        }
        if random.chance(partsPerMillion: 600_000) {
            let next = another(than: leader)
            apply(.campaign(next))
            advance(atMost: 300) { $0.leader == next }
            propose(at: next)
        } else {
            propose(at: leader)
        }
        advance(random.pick([10, 50, 200]))
        for number in held { apply(.message(number, .release)) }
    }
}

/// Faults that only rare runs have.
extension FuzzRun {
    /// Cuts either all links to a node or all links from it.
    private mutating func muffle() {
        let id = leaderOrAnyNode()
        let isDeaf = random.chance(partsPerMillion: 500_000)
        for other in world.nodes.map({ $0.id }) where other != id {
            let link = LinkChoice(
                from: isDeaf ? other : id, to: isDeaf ? id : other, isOneWay: true)
            apply(.links(.cut(link)))
        }
        advance(random.pick([20, 150, 400, 900]))
        if random.chance(partsPerMillion: 700_000) { apply(.links(.healAll)) }
    }

    /// Makes a slow disk instant while it has writes to do.
    private mutating func hastenDisk() {
        guard let leader = world.leader else { return }
        let id = random.chance(partsPerMillion: 500_000) ? leader : anyNode()
        let slow = DurationRange(low: .milliseconds(40), high: .milliseconds(90))
        apply(.diskFaults(id, DiskFaults(latency: slow)))
        for _ in 0..<random.next(in: 2...8) {
            propose(at: leader)
            advance(random.pick([0, 1, 10, 30]))
        }
        apply(.diskFaults(id, DiskFaults(latency: .zero)))
        advance(random.pick([0, 5, 100]))
    }

    /// Holds back the messages that tell a node of its removal until it has been added again.
    private mutating func delayRemoval() {
        guard let leader = world.leader, world.configuration.voters.count > 2 else { return }
        let id = another(than: leader)
        apply(.links(.isolate(id)))
        apply(.change(leader, ConfigurationChange([.removal(id)])))
        let isRemoved = advance(atMost: 400) { !$0.configuration.members.contains(id) }
        apply(.links(.healAll))
        guard isRemoved else { return }
        apply(.campaign(id))
        let notices = awaitFlights(atMost: 100) {
            $0.stamp?.tellsRemoval == true && $0.message.to == id
        }.map { $0.number }
        for number in notices { apply(.message(number, .hold)) }
        if let leader = world.leader { apply(.change(leader, ConfigurationChange([.voter(id)]))) }
        advance(random.pick([50, 200, 600]))
        for number in notices { apply(.message(number, .release)) }
    }
}

/// Operator commands given during faults, and faults that depend on slowness.
extension FuzzRun {
    /// Gives the leader a report about a peer that may be false.
    mutating func misreport(_ fault: FuzzFault) {
        guard let leader = world.leader else { return }
        let peer = another(than: leader)
        let ok = random.chance(partsPerMillion: 500_000)
        apply(
            fault == .report
                ? .reportSnapshot(leader, peer: peer, ok: ok)
                : .reportUnreachable(leader, peer: peer))
    }

    /// Changes an option that may change while a cluster runs. Client sessions stay on: without
    /// them a late copy of a request is applied, which is not a bug.
    mutating func changeOptions() {
        var options = world.options
        switch random.next(below: 10) {
        case 0: options.prevote.toggle()
        case 1: options.checkquorum.toggle()
        case 2: options.noop.toggle()
        case 3: options.forward.toggle()
        case 4: options.async.toggle()
        case 5: options.ordered.toggle()
        case 6: options.entries = random.pick([0, 1, 2, 64])
        case 7: options.inflight = random.pick([1, 2, 256])
        case 8: options.gcLimit = random.pick([2, 8, 32])
        default:
            options.heartbeat = random.pick([2, 5, 9])
            options.election = random.pick([10, 15, 30])
        }
        apply(.setOptions(options.obeying(options.rules)))
    }

    /// Freezes a node whose disk is full, then frees the disk and thaws the node in either order.
    mutating func freezeFull() {
        let id = anyNode()
        apply(.diskFaults(id, DiskFaults(isFull: true)))
        advance(random.pick([0, 20, 100]))
        apply(.freeze(id))
        advance(random.pick([20, 100, 400]))
        let hasRoomFirst = random.chance(partsPerMillion: 500_000)
        if !hasRoomFirst { apply(.thaw(id)) }
        advance(random.pick([0, 20, 200]))
        apply(.diskFaults(id, DiskFaults(isFull: false)))
        advance(random.pick([0, 20, 200]))
        if hasRoomFirst { apply(.thaw(id)) }
    }

    /// Briefly raises the latency, so that messages arrive long after their senders gave up.
    /// Snapshot senders wait four times as long, which must end before the cluster must converge.
    mutating func slowClients() {
        let usual = world.options.latency
        var options = world.options
        options.latency = DurationRange(low: .milliseconds(900), high: .milliseconds(1_400))
        apply(.setOptions(options))
        advance(random.pick([10, 30, 60]))
        options = world.options
        options.latency = usual
        apply(.setOptions(options))
    }
}

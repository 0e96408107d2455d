import RaftCore

extension Simulation {
    mutating func change(_ input: LinkInput, into trace: inout [Event]) -> InputRefusal? {
        switch input {
        case .partition(let sides): return partition(sides, into: &trace)
        case .cut(let link): return setLink(link, isCut: true, into: &trace)
        case .heal(let link): return setLink(link, isCut: false, into: &trace)
        case .isolate(let id): return setLinks(of: id, areCut: true, into: &trace)
        case .rejoin(let id): return setLinks(of: id, areCut: false, into: &trace)
        case .healAll:
            record(.healed, at: .none, into: &trace)
            joinOnly([NodeSet(first: nodes.count)], into: &trace)
            return nil
        case .linkFaults(let link, let faults): return set(faults, on: link, into: &trace)
        }
    }

    /// Cuts every link between nodes of different sides and restores all others.
    private mutating func partition(
        _ sides: [NodeSet], into trace: inout [Event]
    ) -> InputRefusal? {
        let all = NodeSet(first: nodes.count)
        let named = sides.reduce(NodeSet()) { $0.union($1) }
        guard named.subtracting(all).isEmpty else { return .noSuchNode }
        let complete = (sides + [all.subtracting(named)]).filter { !$0.isEmpty }
        record(
            .partitioned(side: complete.first ?? all, parts: complete.count), at: .none,
            into: &trace)
        joinOnly(complete, into: &trace)
        return nil
    }

    /// Restores the links within each side and cuts the others.
    private mutating func joinOnly(_ sides: [NodeSet], into trace: inout [Event]) {
        for from in nodes.map({ $0.id }) {
            for to in nodes.map({ $0.id }) where to != from {
                let isTogether = sides.contains { $0.contains(from) && $0.contains(to) }
                setDirection(from, to, isCut: !isTogether, into: &trace)
            }
        }
    }

    /// Cuts or restores every link of a node, in both directions.
    private mutating func setLinks(
        of id: NodeID, areCut: Bool, into trace: inout [Event]
    ) -> InputRefusal? {
        guard node(id) != nil else { return .noSuchNode }
        record(areCut ? .isolated : .rejoined, at: id, into: &trace)
        for other in nodes.map({ $0.id }) where other != id {
            setDirection(id, other, isCut: areCut, into: &trace)
            setDirection(other, id, isCut: areCut, into: &trace)
        }
        return nil
    }

    private mutating func setLink(
        _ link: LinkChoice, isCut: Bool, into trace: inout [Event]
    ) -> InputRefusal? {
        guard node(link.from) != nil, node(link.to) != nil else { return .noSuchNode }
        guard link.from != link.to else { return .wrongState }
        for (from, to) in link.directions { setDirection(from, to, isCut: isCut, into: &trace) }
        return nil
    }

    private mutating func setDirection(
        _ from: NodeID, _ to: NodeID, isCut: Bool, into trace: inout [Event]
    ) {
        guard network[from, to].isCut != isCut else { return }
        network[from, to].isCut = isCut
        record(.linkChanged(from: from, to: to, isCut: isCut), at: .none, into: &trace)
        guard isCut else { return }
        // If several links are cut at once, the cause is the command that cut them.
        network[from, to].cutBy = cause > 0 ? cause : eventCount
        loseFlights(in: network.slots(from: from, to: to), into: &trace)
    }

    /// Changes the faults that are given; the others stay.
    private mutating func set(
        _ faults: LinkFaults, on link: LinkChoice, into trace: inout [Event]
    ) -> InputRefusal? {
        guard node(link.from) != nil, node(link.to) != nil else { return .noSuchNode }
        for (from, to) in link.directions {
            network[from, to].faults = faults.over(network[from, to].faults)
            record(.linkFaultsChanged(from: from, to: to), at: .none, into: &trace)
        }
        releaseUnblocked()
        return nil
    }

    /// Delivers, drops, duplicates, delays, holds or releases one message in flight.
    mutating func execute(
        _ order: MessageOrder, on number: MessageNumber, into trace: inout [Event]
    ) -> InputRefusal? {
        guard let slot = network.slot(of: number), let flight = network.flight(inSlot: slot) else {
            return .noSuchMessage
        }
        switch order {
        case .deliver:
            return deliverInOrder(slot: slot, into: &trace)
        case .drop:
            network.remove(slot: slot)
            releaseNext(from: flight.message.from, to: flight.message.to)
            lose(flight, reason: .dropped, into: &trace)
        case .duplicate:
            duplicate(flight, into: &trace)
        case .delay(let span):
            let base = max(flight.arrivesAt, now)
            reschedule(slot: slot, flight, at: base + span)
            network.update(slot: slot) { $0.isDelayed = true }
            record(.delayed(message: number, until: base + span), at: .none, into: &trace)
        case .hold:
            guard !flight.isHeld else { return .wrongState }
            network.update(slot: slot) { $0.isHeld = true }
            record(.held(message: number), at: .none, into: &trace)
        case .release:
            guard flight.isHeld else { return .wrongState }
            network.update(slot: slot) { $0.isHeld = false }
            record(.released(message: number), at: .none, into: &trace)
            reschedule(slot: slot, flight, at: max(flight.arrivesAt, now))
        }
        return nil
    }

    private mutating func duplicate(_ flight: Flight, into trace: inout [Event]) {
        let number = network.nextNumber()
        record(
            .duplicated(message: flight.number, copy: number), at: flight.message.from,
            because: flight.event, into: &trace)
        var copy = Flight(
            number: number, message: flight.message, cargo: flight.cargo, data: flight.data,
            stamp: flight.stamp, event: eventCount, sentAt: flight.sentAt,
            arrivesAt: flight.arrivesAt, copyOf: flight.number)
        copy.isRepeat = flight.isRepeat
        network.hasCopyByHand = true
        noteCopy(of: flight.number, flight.message)
        let slot = network.insert(copy)
        if isTimed {
            let time = max(now, flight.sentAt + draw(options.latency))
            reschedule(slot: slot, copy, at: inOrder(time, copy.message))
        }
    }

    mutating func noteCopy(of number: MessageNumber, _ message: Message) {
        guard let slot = network.slot(of: number, from: message.from, to: message.to) else {
            return
        }
        network.update(slot: slot) { $0.hasTwin = true }
    }

    mutating func reschedule(slot: Int, _ flight: Flight, at time: VirtualTime) {
        let number = flight.generation + 1
        network.update(slot: slot) {
            $0.arrivesAt = time
            $0.generation = number
            $0.isWaiting = false
            $0.isBehind = false
        }
        guard isTimed else { return }
        schedule(.flight(slot: slot, message: flight.number, number: number), at: time)
    }
}

extension Network {
    package var hasCutLink: Bool { links.contains { $0.isCut } }
}

import RaftSim
import RaftWorld

extension FuzzRun {
    /// Acts like a user of the manual pace: stops the clock, chooses some messages in any order,
    /// and starts the clock again.
    mutating func chooseMessages() {
        set(pace: .manual)
        for _ in 0..<random.next(in: 5...60) { actByHand() }
        set(pace: .auto)
    }

    private mutating func set(pace: Pace) {
        var options: Options = world.options
        options.pace = pace
        apply(.setOptions(options))
    }

    private mutating func actByHand() {
        let waiting: [Int] = world.network.numbersInFlight
        if !waiting.isEmpty, random.chance(partsPerMillion: 800_000) {
            let orders: [MessageOrder] = [
                .deliver, .deliver, .deliver, .deliver, .duplicate, .drop,
            ]
            return apply(.message(random.pick(waiting), random.pick(orders)))
        }
        let id = NodeID(random.next(in: 1...world.nodes.count))
        guard world.nodes[id.arrayIndex].isUp else { return apply(.restart(id)) }
        switch random.next(below: 6) {
        case 0: apply(.campaign(id))
        case 1: apply(.crash(id, keep: nil))
        case 2, 3: apply(.beat(world.leader ?? id))
        default: propose(at: world.leader ?? id)
        }
    }
}

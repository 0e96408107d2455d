import RaftSim

/// One path of a `RandomSearch`, from the start until it meets the condition or gives up.
struct RandomWalk: Sendable {
    /// A move, and its message. Removing an earlier move changes the message's number.
    typealias Step = (move: SearchMove, message: Message?)
    /// A situation that the first `length` steps led to.
    typealias Sighting = (level: Int, digest: UInt64, length: Int, cost: Int)
    static let levels = 3

    private(set) var steps: [Step] = []
    private(set) var sightings: [Sighting] = []
    private(set) var hasArrived = false
    private let problem: SearchProblem
    private var limit = SearchBounds.Name.depth.range.upperBound
    private var world: Simulation
    private var spent = SearchUsage()
    private var random: Random
    private var choices: [SearchMove] { problem.choices(in: world, after: spent) }

    init(_ problem: SearchProblem, seed: UInt64) {
        (self.problem, world, random) = (problem, problem.start, Random(seed: seed))
    }

    /// Follows a path with random parts left out or moved, and skips steps that became impossible.
    mutating func imitate(_ path: [Step]) {
        var path = path
        limit = path.count
        for _ in 0...random.next(below: 3) where !path.isEmpty {
            let index = random.next(below: path.count)
            let step = path.remove(at: index)
            switch random.next(below: 6) {
            case 0: path.removeAll { $0.move.node == step.move.node }
            case 1: path.removeSubrange(index..<random.next(in: index...path.count))
            case 2, 3: path.insert(step, at: random.next(in: 0...path.count))
            default: break
            }
        }
        let detour = random.next(below: 2 * limit)
        for (number, (move, old)) in path.enumerated() where !hasArrived {
            // A step that was left out may need a replacement, such as a loss for a delivery.
            if number == detour {
                let own = choices.filter { $0.node == move.node }
                if !own.isEmpty { take(random.pick(own)) }
            }
            let alike = choices.filter { $0.isLike(move) }.map { Step($0, message(of: $0)) }
                .filter { $0.message?.from == old?.from && $0.message?.kind == old?.kind }
            let same = alike.last {
                $0.message?.term == old?.term && $0.message?.index == old?.index
            }
            if !hasArrived, let step = same ?? alike.last { take(step.move) }
        }
        wander(after: [])
    }

    /// Replays some moves, and continues at random. Each walk has its own habits: the nodes that it
    /// leaves alone, as a partition would, and how strongly it prefers deliveries to other moves.
    mutating func wander(after prefix: [SearchMove]) {
        for move in prefix { take(move) }
        let count = world.nodes.count
        var idle = NodeSet()
        for _ in 0..<random.next(below: count) { idle.insert(NodeID(random.next(in: 1...count))) }
        let (eagerness, older) = (random.pick([8, 32, 128]), world.network.sentCount)
        let staleness = random.pick([1, 8, 64])
        for _ in 0..<random.next(in: 1...8 * count) where !hasArrived && steps.count < limit {
            var (chosen, total) = (SearchMove?.none, 0)
            for move in choices where !idle.contains(move.node) {
                let weight =
                    switch move {
                    case .deliver(let number, _):
                        number > older ? eagerness : max(1, eagerness / staleness)
                    case .sync: eagerness
                    case .propose, .restart: 16
                    case .campaign(let id) where problem.mentioned.contains(id): 16
                    case .crash: 1
                    default: 4
                    }
                total += weight
                if random.next(below: total) < weight { chosen = move }
            }
            guard let chosen else { return }
            take(chosen)
            noteSituation()
        }
    }

    private func message(of move: SearchMove) -> Message? {
        switch move {
        case .deliver(let number, _), .drop(let number, _):
            world.network.flight(Int(number))?.message
        default: nil
        }
    }

    private mutating func take(_ move: SearchMove) {
        steps.append((move, message(of: move)))
        spent = spent.adding(move)
        world.take(move)
        hasArrived = problem.holds(problem.condition, in: world)
    }

    /// Describes the world at three levels of detail: what the condition is about, then also the
    /// logs and leaders, and then also the terms, roles and commit indexes. None has the messages.
    private mutating func noteSituation() {
        guard world.violation == nil else { return }
        var (digest, logs, details) = (Digest(), 0 as UInt64, 0 as UInt64)
        for part in problem.condition.parts { digest.add(problem.holds(part, in: world)) }
        var (leaders, commit) = (0, 0)
        for node in world.nodes {
            let status = NodeState(node)
            var own = Digest()
            own.add(status.knownLog.last)
            own.add(status.role == .leader)
            logs &+= own.bits
            own.add(status.term ?? 0)
            own.add(status.commit ?? 0)
            own.add(Int(status.role?.rawValue ?? .max))
            details &+= own.bits
            if problem.mentioned.contains(node.id) { digest.add(own.bits) }
            if status.role == .leader { leaders += 1 }
            commit = max(commit, status.commit ?? 0)
        }
        let cost = steps.count + 20 * (Int(spent.timeouts) + Int(spent.crashes))
        digest.add(leaders)
        for (level, detail) in [UInt64(commit), logs, details].enumerated() {
            digest.add(detail)
            sightings.append((level, digest.bits, steps.count, cost))
        }
    }
}

extension SearchMove {
    /// Whether both do the same at the same node, apart from a message's number or a put's value.
    fileprivate func isLike(_ other: SearchMove) -> Bool {
        switch (self, other) {
        case (.deliver, .deliver), (.drop, .drop), (.propose, .propose): node == other.node
        default: self == other
        }
    }
}

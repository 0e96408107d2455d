import RaftSim

/// What both searches are asked: whether moves within the bounds lead from a world to a condition.
struct SearchProblem: Sendable {
    let condition: Condition
    let bounds: SearchBounds
    /// The world without time and randomness, and the commands that removed them.
    @Shared private(set) var start: Simulation
    let preparation: [Command]
    /// The nodes whose numbers matter to the condition.
    let mentioned: NodeSet
    private let baseline: ConditionBaseline
    private let losesAll: Bool

    init(from world: Simulation, until condition: Condition, within bounds: SearchBounds) {
        (self.condition, self.bounds) = (condition, bounds)
        baseline = ConditionBaseline(for: condition, in: world)
        losesAll = condition.parts.contains(.quiet)
        var timeless = world
        timeless.setRecording(false)
        preparation = world.holds(condition, since: baseline) ? [] : timeless.removeTime()
        start = timeless
        // A vote that `changes` is compared with one particular node, whichever that was.
        let comparesNodes: Bool = condition.parts.contains {
            if case .changes(let field) = $0 { [.vote, .lead].contains(field.name) } else { false }
        }
        let pinned = NodeSet(mask: comparesNodes ? .max : 0)
        mentioned = condition.references.reduce(pinned) { nodes, item in
            switch item {
            case .node, .range: nodes.union(world.resolve(NodeSetReference([item])))
            case .all: nodes
            case .leader, .followers: world.mayHaveTiedLeaders ? NodeSet(mask: .max) : nodes
            case .majority, .minority: NodeSet(mask: .max)
            }
        }
    }

    func choices(in world: Simulation, after spent: SearchUsage) -> [SearchMove] {
        world.choices(after: spent, within: bounds, losesAll: losesAll)
    }

    func holds(_ part: Condition, in world: Simulation) -> Bool {
        world.holds(part, since: baseline)
    }
}

extension Condition {
    /// Every way in which the condition refers to nodes.
    package var references: [NodeSetReference.Item] {
        func item(_ node: NodeReference) -> NodeSetReference.Item {
            if case .node(let id) = node { .node(id) } else { .leader }
        }
        func items(_ field: FieldReference) -> [NodeSetReference.Item] {
            [item(field.node)] + ([.match, .next].contains(field.name) ? [.leader] : [])
        }
        return switch self {
        case .not, .and, .or: parts.flatMap { $0.references }
        case .leaderIs(_, let id): [.leader, .node(id)]
        case .role(let node, _, _), .number(let node, _, _, _), .alive(let node, _): [item(node)]
        case .peer(let node, _, _, let id): [item(node), .node(id)]
        case .changes(let field): items(field)
        case .fields(let one, _, let other): items(one) + items(other)
        case .progress(let node, _, _, _): [item(node), .leader]
        case .sentBetween(_, let from, let to): [from, to].compactMap { $0.map(item) }
        case .logsEqual(let one, let other): [item(one), item(other)]
        case .applied(_, let nodes), .value(_, _, _, let nodes), .noValue(_, let nodes): nodes.items
        // Without a leader, use the newest configuration, from the lowest node that has it.
        case .count(.voters, _, _), .count(.outgoing, _, _), .count(.learners, _, _): [.leader]
        case .leader, .leaders, .count, .committed, .agree, .quiet, .sent, .violation: []
        }
    }
}

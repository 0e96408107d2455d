import RaftSim

/// Small changes to a schedule. Most make it simpler; some only make it different, so that
/// something else can be removed afterward.
extension Schedule {
    mutating func edit(with kinds: [ActionKind], _ random: inout Random) {
        guard !actions.isEmpty else { return }
        let index = random.next(below: actions.count)
        let new = Action.improvise(random.pick(kinds), seed: random.next())
        // A long schedule gets only the edits that simplify: nearly all of it has to go.
        switch random.next(below: actions.count > 40 ? 9 : 23) {
        case 0...3:
            let length = 1 + random.next(below: max(1, actions.count >> random.next(in: 1...5)))
            let keepsTime = random.next(below: 2) == 0
            let part = index..<min(actions.count, index + length)
            actions.replaceSubrange(
                part, with: actions[part].filter { $0.bug != nil || keepsTime && $0.isWait })
        case 4, 5: simplifyOption(&random)
        case 6: removeNode(&random)
        case 7: simplifyAll(&random)
        case 8...11: actions.remove(at: index)
        case 12...14: actions[index] = actions[index].varied(&random) ?? new
        case 15: actions[index] = new
        case 16: actions.insert(new, at: index + 1)
        case 17:
            let action = actions.remove(at: index)
            actions.insert(
                action,
                at: action.bug == nil
                    ? random.next(in: min(bugs.count, actions.count)...actions.count) : 0)
        case 18: actions[index] = .improvise(.again(actions[index]), seed: random.next())
        case 19, 20: actions.insert(.run(.milliseconds(random.pick([10, 20, 30]))), at: index + 1)
        case 21: actions.swapAt(index, min(index + 1, actions.count - 1))
        default:
            // Swap two nodes in the actions from here on.
            let (one, other) = (anyNode(&random), anyNode(&random))
            actions[index...] =
                actions[index...].compactMap { $0.renamed { $0.swapping(one, other) } }[...]
        }
    }

    private func anyNode(_ random: inout Random) -> NodeID {
        NodeID(random.next(in: 1...setup.nodeCount))
    }

    private mutating func removeNode(_ random: inout Random) {
        // Remove one or two nodes: the size of a majority changes only with every second node.
        for _ in 0...random.next(below: 2) {
            let gone = anyNode(&random)
            self = renaming { $0 == gone ? nil : $0 < gone ? $0 : NodeID($0.arrayIndex) } ?? self
        }
    }

    private mutating func growToThreeNodes() {
        // A single node never had to wait for a response, so add a wait after each action.
        let wait: [Action] = setup.nodeCount == 1 ? [.run(.milliseconds(20))] : []
        setup.nodeCount = 3
        actions = actions.flatMap { action -> [Action] in
            action.bug.map { [.input(.breakRule($0, NodeSet(first: 3)))] } ?? [action] + wait
        }
    }

    private mutating func simplifyOption(_ random: inout Random) {
        var options = setup.options
        let goal = options.deterministic
        let rows = OptionRow.table.filter { $0.read(options) != $0.read(goal) }
        guard !rows.isEmpty else { return }
        let row = random.pick(rows)
        var value = row.read(goal)
        if case .range(let range) = row.read(options) {
            let spans: [Duration] = [range.low, range.high, .milliseconds(1), .milliseconds(10)]
            value = random.pick([value, .range(DurationRange(random.pick(spans)))])
        }
        row.write(&options, value)
        setup.options = (try? options.applying([])) ?? setup.options
    }

    private mutating func simplifyAll(_ random: inout Random) {
        switch random.next(below: 8) {
        case 0:
            if setup.nodeCount < 3 { growToThreeNodes() }
            setup.configuration = Configuration(voters: NodeSet(first: setup.nodeCount))
        case 1: actions.removeAll { $0.isRandom }
        case 2: actions = actions.map { $0.isWait ? $0.varied(&random) ?? $0 : $0 }
        case 3: setup.seed = random.next() % 100
        case 4: setup.options.gcLimit = 2
        case 5:
            // The pace of the `cluster` line is not the one that `set` chooses.
            for case .set(let option, let value) in actions where option < OptionRow.table.count {
                let setting = OptionSetting(named: OptionRow.table[option].name, value)
                setup.options = (try? setup.options.applying([setting])) ?? setup.options
            }
        default:
            // Turn the elections and requests that happened by themselves into explicit actions.
            var runner = ScheduleRunner(setup, stepLimit: 20_000, spellsOut: true)
            runner.play(actions + [.run(ShrinkCandidate.finalWait)], until: nil)
            actions = runner.executed.actions.filter {
                if case .input(.workload) = $0 { false } else { true }
            }
            setup.options.election = max(setup.options.election, Options.longElection)
        }
    }

    /// A new schedule for a small deterministic cluster, with the same bugs and some of the
    /// options.
    /// - Parameter isPlain: Whether the schedule copies few options, and lets one thing end before
    ///   the next begins. Such a schedule fails less often, but reads better.
    func sketch(with available: [ActionKind], isPlain: Bool, _ random: inout Random) -> Schedule {
        let goal = setup.options.deterministic
        var options = goal
        for row in OptionRow.table where random.next(below: isPlain ? 4 : 2) == 0 {
            let value = row.read(setup.options)
            if !value.isRandom { row.write(&options, value) }
        }
        options.engine = setup.engine
        options.latency = goal.latency
        options.disk = DurationRange(.milliseconds(random.pick([0, 0, 0, 0, 1, 1, 10, 10, 50])))
        options.election = random.pick([
            options.election, Options.longElection, Options.longElection,
        ])
        options.gcLimit = random.pick([2, options.gcLimit, options.gcLimit])
        let count = min(max(3, setup.nodeCount), random.pick([2, 3, 3, 3, 3, 3, 4, 5]))
        var sketch = Schedule(
            setup: ClusterSetup(
                nodeCount: count, options: (try? options.applying([])) ?? goal))
        if count > 1, random.next(below: 6) == 0 {
            sketch.setup.configuration = Configuration(
                voters: NodeSet(first: count - 1), learners: [NodeID(count)])
        }
        // With only a few kinds of action in a sketch, they interact more often.
        let kinds: [ActionKind] =
            [.wait, .elect] + (0..<random.next(in: 3...12)).map { _ in random.pick(available) }
        sketch.actions = bugs.map { .input(.breakRule($0, NodeSet(first: count))) }
        sketch.actions.append(.improvise(.elect, seed: random.next()))
        if options.prevote { sketch.actions.append(.improvise(.wait, seed: random.next())) }
        for _ in 0..<random.next(in: 3...(isPlain ? 12 : 40)) {
            if isPlain { sketch.actions.append(.improvise(.wait, seed: random.next())) }
            sketch.actions.append(.improvise(random.pick(kinds), seed: random.next()))
        }
        return sketch
    }

    /// The default action kinds, plus up to two repeats of each other command in this
    /// schedule.
    var actionKinds: [ActionKind] {
        var counts: [String: Int] = [:]
        return ActionKind.defaults + ActionKind.defaults
            + actions.suffix(2_000).compactMap { action in
                guard case .input(let input) = action, action.bug == nil, !action.isRandom else {
                    return nil
                }
                guard !input.isAmongDefaultKinds else { return nil }
                let name: String = Command(input).name
                counts[name, default: 0] += 1
                return counts[name, default: 0] <= 2 ? .again(action) : nil
            }
    }

    /// Rewrites that improve readability. Each is kept only if the schedule still fails.
    static let polishes: [@Sendable (Schedule) -> Schedule] = [
        { $0.withNodesInOrder }, { $0.withPlainValues(keeping: { $0.isGetOrDelete }) },
        { $0.withPlainValues(keeping: { $0.isGet }) }, { $0.withPlainValues { _ in false } },
    ]

    /// This schedule with its nodes renumbered in order of appearance, those that campaign first.
    private var withNodesInOrder: Schedule {
        var order: [NodeID] = []
        func meet(_ id: NodeID) -> NodeID? {
            if !order.contains(id), id.rawValue <= setup.nodeCount { order.append(id) }
            return order.firstIndex(of: id).map { NodeID($0 + 1) } ?? id
        }
        for case .input(.campaign(let id)) in actions { _ = meet(id) }
        for action in actions where action.bug == nil { _ = action.renamed(meet) }
        return renaming(meet) ?? self
    }

    /// This schedule with x as the only key, and 1, 2, 3 and so on as the values.
    /// - Parameter isKept: Which reads and deletes stay. The others become puts, whose effect a
    ///   reader can see.
    private func withPlainValues(keeping isKept: (KeyValueCommand.Operation) -> Bool) -> Schedule {
        var count = 0
        let key = Array("x".utf8)
        func plain(_ command: KeyValueCommand?) -> KeyValueCommand {
            let operations = (command ?? KeyValueCommand(putting: 0)).operations
            return KeyValueCommand(
                operations.flatMap { operation -> [KeyValueCommand.Operation] in
                    if isKept(operation) {
                        return [operation.isGet ? .get(key: key) : .delete(key: key)]
                    }
                    count += 1
                    return KeyValueCommand(putting: count).operations
                })
        }
        let plainActions: [Action] = actions.map { action in
            switch action {
            case .input(.propose(let id, let payload, let header)):
                .input(
                    .propose(
                        id, payload: plain(KeyValueCommand(payload: payload)).payload,
                        header: header))
            case .input(.request(let client, let command)): .input(.request(client, plain(command)))
            case .input(.read(let id, _)): .input(.read(id, key))
            default: action
            }
        }
        return Schedule(setup: setup, actions: plainActions)
    }
}

extension Schedule.Action {
    /// A random variation of this action; nil if there is none for its kind.
    fileprivate func varied(_ random: inout Random) -> Schedule.Action? {
        switch self {
        case .run(let span): return .run(span.varied(&random))
        case .step(let count):
            return random.pick([
                .step(random.next(in: 1...count + 1)), .run(.milliseconds(random.next(in: 1...20))),
            ])
        case .message(let from, let to, let position, .delay(let span)):
            return .message(from: from, to: to, position: position, .delay(span.varied(&random)))
        case .input(.crash(let id, _, _)):
            return .input(.crash(id, keep: random.pick([nil, 0, 1, 2])))
        case .input(.compact(let id, let index)):
            return .input(.compact(id, to: random.next(in: 1...max(1, index))))
        case .input(.diskFaults(let id, var faults)):
            faults.latency = faults.latency.map { DurationRange($0.high.varied(&random)) }
            return .input(.diskFaults(id, faults))
        case .input(.change(let id, let change, _)):
            let fewer = change.steps.filter { _ in random.next(below: 4) > 0 }
            let node = NodeID(random.next(in: 1...3))
            let removals = fewer.map { ConfigurationChange.Step.removal($0.node) }
            let steps = random.pick([fewer, removals, [.removal(node)], [.learner(node)]])
            return .input(.change(id, ConfigurationChange(steps)))
        case .input(.request):
            return .improvise(random.pick([.propose, .commit, .ask]), seed: random.next())
        case .input(.links):
            return .improvise(random.pick([.isolate, .heal, .split]), seed: random.next())
        case .input(.breakRule): return self
        default: return nil
        }
    }
}

extension Duration {
    /// A random variation of this duration, usually shorter and rounder.
    fileprivate func varied(_ random: inout Random) -> Duration {
        let unit: Microseconds = random.pick([1_000, 5_000, 10_000])
        let percent = random.pick([100, 100, 50, 200, random.next(in: 1...99)])
        let jitter: Int = random.next(in: -1...1)
        let units: Int64 = microseconds * Int64(percent) / 100 / unit + Int64(jitter)
        return Duration(microseconds: Swift.max(1, units) * unit)
    }
}

extension KeyValueCommand.Operation {
    /// A scan counts too: a counterexample has only one key.
    fileprivate var isGet: Bool {
        switch self {
        case .get, .scan: true
        case .put, .delete, .compactLog: false
        }
    }

    fileprivate var isGetOrDelete: Bool { if case .delete = self { true } else { isGet } }
}

extension NodeID {
    fileprivate func swapping(_ one: NodeID, _ other: NodeID) -> NodeID {
        self == one ? other : self == other ? one : self
    }
}

extension Input {
    /// Whether one of `ActionKind.defaults` produces such an input anyway.
    fileprivate var isAmongDefaultKinds: Bool {
        if case .setOptions = self { return false }
        switch Command(self) {
        case .propose(_, .operation(.put), RequestHeader()), .client, .campaign, .crash, .restart,
            .partition, .heal, .rejoin:
            return true
        default: return false
        }
    }
}

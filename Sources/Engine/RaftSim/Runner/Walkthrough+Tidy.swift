import RaftCore

extension Walkthrough {
    /// The path from the start to the final position as a linear script, without side branches,
    /// digests or options that have their default value.
    ///
    /// It counts the steps to each caption, which then stays on its event if an edit only shifts
    /// times. It names the newest engine that takes the same path.
    /// - Returns: nil if no such script leads to the same end.
    package func tidied() -> Session? {
        guard let history = runner.history, history.world.source != .log else { return nil }
        // What a script teaches rests on all of its expectations.
        let keepsExpectations: Bool = items.allSatisfy {
            if case .expect = $0.narration {
                history.isPast($0.place, of: history.branch)
            } else {
                true
            }
        }
        let teachesLines = presentedItems.map { $0.narration }.filter {
            if case .teaches = $0 { keepsExpectations } else { false }
        }
        let header = ((title.map { [.title($0)] } ?? []) + teachesLines).map {
            SessionLine(.narration($0))
        }
        let own: Engine = history.world.setup.engine
        // Under TinyKV's rules, the engines differ in what a later edit would show.
        let newest: Engine = history.world.options.rules == .tinykv ? own : .newest
        for (engine, isExact) in [(newest, false), (own, false), (own, true)] {
            let body =
                history.world.isObserved
                ? observations(in: history)
                : LinearizedBranch(history, bodyItems, isExact: isExact).lines
            var plan = ClusterPlan(history.world.setup)
            plan.options.engine = engine
            let session = Session(
                lines: [SessionLine(.header)] + header + [SessionLine(.cluster(plan))] + body)
            // Verify the printed script, not the values that it was made from.
            guard let text = try? SessionParser().parse(Array("\(session)".utf8)),
                let again = try? Walkthrough(text, limits: .ofRecording),
                again.isEquivalent(self)
            else { continue }
            return session
        }
        return nil
    }

    /// Attached code can't run here, so its script repeats the recorded steps of the branch.
    private func observations(in branch: History) -> [SessionLine] {
        var (history, lines) = (branch, [SessionLine]())
        let items = Dictionary(grouping: bodyItems, by: { $0.step })
        for step in 0...branch.branch.tip.steps {
            history.go(toStep: step)
            if let text = history.world.logLine(ofStep: step)?.text {
                let time = WorldReport.milliseconds(history.world.lastStepAt)
                lines.append(SessionLine(.observe(line: step, "\(time) \(text)")))
            }
            lines += (items[step] ?? []).map {
                SessionLine(
                    moment: $0.later > .zero ? .step(step, later: $0.later) : nil, repeating: $0)
            }
        }
        return lines
    }

    /// The narration after the `cluster` line: all but the header and what the recorder adds.
    private var bodyItems: [Narrated] {
        guard let history = runner.history else { return [] }
        return history.itemsOnPath(items, on: history.branch).filter { item in
            switch item.narration {
            case .title, .teaches, .check, .expect(.violation): false
            default: true
            }
        }
    }

    /// Whether both have their narration at the same steps and end with the same cluster.
    private func isEquivalent(_ other: Walkthrough) -> Bool {
        guard bodyItems.map({ $0.step }) == other.bodyItems.map({ $0.step }),
            let world = runner.history?.world,
            let expected = other.runner.history?.end
        else { return false }
        return world.steps == expected.steps && world.comparableState == expected.comparableState
    }
}

/// One branch as a linear list of commands.
private struct LinearizedBranch {
    private(set) var lines: [SessionLine] = []
    private let history: History
    private var now = VirtualTime.start
    private var steps = 0
    private var violations = 0

    /// - Parameters:
    ///   - items: The narration along the branch.
    ///   - isExact: Whether an input names its step where `run` cannot reach its exact time.
    init(_ history: History, _ items: [Narrated], isExact: Bool) {
        self.history = history
        var next = 0
        for (number, entry) in history.journal.enumerated() {
            let moves = entry.step + number
            while next < items.count, items[next].place.moves <= moves {
                append(items[next], notAfter: entry.time)
                next += 1
            }
            guard let world = world(at: moves) else { continue }
            let precedesCaption: Bool = items[next...].contains { $0.narration.isCaption }
            advance(
                to: entry.time, in: world,
                countsSteps: precedesCaption && entry.time == world.lastStepAt)
            if let command = LinearizedBranch.command(entry.input, changing: world.options) {
                let isEarly = isExact && now < entry.time
                let moment = Moment.step(steps, later: entry.time - world.lastStepAt)
                lines.append(SessionLine(moment: isEarly ? moment : nil, command))
                if isEarly { now = entry.time }
            }
        }
        for item in items[next...] { append(item, notAfter: history.branch.tip.time) }
        if let end = history.end { advance(to: max(end.now, history.branch.tip.time), in: end) }
    }

    private func world(at moves: Int) -> Simulation? {
        history.world(at: Place(branch: history.current, moves: moves))
    }

    private mutating func append(_ item: Narrated, notAfter limit: VirtualTime) {
        guard var world = world(at: item.place.moves) else { return }
        let nextMove: VirtualTime = min(limit, world.nextStepTime() ?? limit)
        advance(
            to: max(now, min(world.lastStepAt + item.later, nextMove)), in: world, countsSteps: true
        )
        lines.append(SessionLine(repeating: item))
    }

    /// Advances with `run`, or with `step` if asked to, or if more events are due at that instant.
    private mutating func advance(
        to time: VirtualTime, in world: Simulation, countsSteps: Bool = false
    ) {
        var following = world
        let isLastAtInstant = following.nextStepTime().map { $0 > time } ?? true
        if world.steps > steps, countsSteps || !isLastAtInstant || time <= now {
            lines.append(SessionLine(.step(count: world.steps - steps, .event)))
            now = world.lastStepAt
        }
        // `run` would also take the steps that are due at its end, so it stops just before them.
        let end = isLastAtInstant ? time : VirtualTime(microseconds: time.microseconds - 1)
        if end > now { lines.append(SessionLine(.run(end - now))) }
        (now, steps) = (max(now, end), world.steps)
        // A line may cause a violation only if the very next line expects it.
        if world.violation != nil, world.overruled.count == violations {
            lines.append(SessionLine(.narration(.expect(.violation))))
            violations += 1
        }
    }

    private static func command(_ input: Input, changing options: Options) -> Command? {
        guard case .setOptions = input else { return Command(input) }
        return (try? SessionParser().parseLine(input.line(changing: options)))?.command
    }
}

extension Simulation {
    /// The node state by which two clusters are compared, whatever engine they run on.
    fileprivate var comparableState: [[Int]] {
        states.map { state in
            [
                state.isUp ? 1 : 0, state[.term], Int(state[.vote].rawValue), state[.commit],
                state[.applied], state[.last], state.knownLog.last.term,
            ]
        }
    }
}

extension History {
    /// The world at the end of the present branch.
    fileprivate var end: Simulation? {
        world(at: Place(branch: current, moves: tipMoves))
    }
}

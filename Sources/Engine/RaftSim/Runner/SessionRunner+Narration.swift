extension SessionRunner {
    /// A line that waits for the moment that it names.
    struct Pending: Sendable {
        let narration: Narration
        let line: SessionLine
        let order: Int
        /// Where the search for its moment starts.
        var from: Place
        /// Whether the line before it waits too.
        var followsPending: Bool

        /// The step that it waits for, if it names one.
        var step: Int? { if case .step(let count, _) = line.moment { count } else { nil } }

        /// Whether its moment cannot be known in advance: it waits for a condition or a mark.
        var isAwaited: Bool {
            switch line.moment {
            case .first, .mark: true
            case .step, .amongInputs, nil: false
            }
        }
    }

    /// The places named with `mark`, oldest first.
    public var marks: [Mark] {
        narration.compactMap { item in
            guard case .mark(let name) = item.narration else { return nil }
            return Mark(name: name, place: item.place, step: item.step)
        }
    }

    private var here: Place { history?.place ?? Place(branch: 0, moves: 0) }

    /// Finds a line's place in the history, now or later, and runs the line there.
    mutating func narrate(_ narration: Narration, _ line: SessionLine) throws(Failure) {
        if case .unsay(let text) = narration {
            return try unsay(text, at: line.moment, later: line.later)
        }
        let order = takeOrder(for: narration, at: line.moment)
        switch line.moment {
        case nil:
            try narrate(narration, line, order: order, at: here)
        case .step(let count, let later):
            guard let history else { throw .noCluster }
            if count > history.stepCount {
                // Checks advance the simulation to their step; other narration waits for it.
                guard narration.advancesSimulation else { return wait(narration, line, order) }
                try advanceToStep(to: count, later: later)
                return try narrate(narration, line, order: order, at: here)
            }
            if count == history.stepCount, history.isAtTip {
                if later > .zero { try advanceToStep(to: count, later: later) }
                return try narrate(narration, line, order: order, at: here)
            }
            let place = Place(branch: history.current, moves: history.branch.moves(atStep: count))
            try narrate(narration, line, order: order, at: place)
        case .amongInputs(let step, let inputs):
            try narrate(
                narration, line, order: order, at: try placeHere(step: step, inputs: inputs))
        case .mark(let name):
            guard let place = lastMarks[name]?.place else { return wait(narration, line, order) }
            try narrate(narration, line, order: order, at: place)
        case .first:
            wait(narration, line, order)
        }
    }

    /// The place on the current branch that comes after a given number of inputs in a step.
    private mutating func placeHere(step: Int, inputs: Int) throws(Failure) -> Place {
        guard let history else { throw .noCluster }
        if step > history.branch.tip.steps { try advanceToStep(to: step, later: .zero) }
        let branch = self.history?.branch ?? history.branch
        return Place(branch: branch.id, moves: branch.moves(atStep: step, inputs: inputs))
    }

    /// Moves narration to before a step's inputs when a branch forks there. Older recordings named
    /// only the step of a line. A digest marks where the user left the parent's tip and went back,
    /// so narration after that digest, at the fork's step, belongs at the fork itself.
    mutating func moveNarrationToFork(of parent: Branch, fork: Branch) {
        let lastDigest = narration.lastIndex { item in
            if case .check = item.narration { item.place.branch == parent.id } else { false }
        }
        guard let lastDigest else { return }
        for index in narration.indices[(lastDigest + 1)...] {
            let item = narration[index]
            guard item.place.branch == parent.id, item.step == fork.forkStep,
                item.place.moves > fork.forkMoves
            else { continue }
            narration[index] = item.moved(to: Place(branch: parent.id, moves: fork.forkMoves))
        }
    }

    /// Drops the narration of a deleted branch. Narration up to its fork moves to the parent.
    mutating func dropNarration(_ pruned: Branch) {
        func moved(_ place: Place) -> Place? {
            guard place.branch == pruned.id, let parent = pruned.parent else { return place }
            return place.moves <= pruned.forkMoves ? Place(branch: parent, moves: place.moves) : nil
        }
        narration = narration.compactMap { item in
            moved(item.place).map(item.moved)
        }
        pending = pending.compactMap { item in
            guard let from = moved(item.from) else { return nil }
            var item = item
            item.from = from
            return item
        }
        lastMarks = lastMarks.compactMapValues { moved($0.place).map($0.moved) }
    }

    private mutating func wait(_ narration: Narration, _ line: SessionLine, _ order: Int) {
        if case .step(let count, _) = line.moment { nextPendingStep = min(nextPendingStep, count) }
        let followsPending = pending.last?.order == order - 1
        let from = self.narration.last.map({ $0.place }) ?? here
        pending.append(
            Pending(
                narration: narration, line: line, order: order,
                from: from.branch == here.branch && from.moves > here.moves ? from : here,
                followsPending: followsPending))
    }

    private mutating func narrate(
        _ command: Narration, _ line: SessionLine, order: Int, at place: Place
    ) throws(Failure) {
        let branch = history?.branch(place.branch)
        let item = Narrated(
            line: line.number, order: order, place: place,
            step: branch?.steps(atMove: place.moves) ?? 0, narration: command,
            isUnchecked: line.isUnchecked, later: later(of: line, order: order, at: place),
            view: line.view)
        narration.append(item)
        switch command {
        case .mark(let name):
            lastMarks[name] = item
            placeOfMark = place
            if let world = world(at: place) { sentAtMark = world.network.sentByKind }
        case .expect(let condition):
            guard let world = world(at: place) else { throw .noCluster }
            let mark = baselineAtMark(for: condition, on: place.branch)
            guard world.accepts(condition, since: mark, isWritten: line.number > 0) else {
                throw .expectationFailed(condition, found: world.findings(condition, since: mark))
            }
            if !world.holds(condition, since: mark) {
                unchecked += narration.suffix(1)
            }
        case .check(let expected):
            guard let world = world(at: place) else { throw .noCluster }
            // A later version may read a log differently, so its digests are never compared.
            guard !world.isObserved || world.source.isAttached && world.setup.isStrict else {
                unchecked += narration.suffix(1)
                break
            }
            let found = world.digest
            guard found == expected else {
                throw .digestDiffers(
                    expected: expected, found: found, step: world.steps, agreedAt: agreedAt)
            }
            agreedAt = world.steps
        case .forbid(let name):
            if !forbidden.contains(name) { forbidden.append(name) }
        case .title, .teaches, .say, .wait, .ask, .unsay, .look, .goal: break
        }
        recordNarration(item)
    }

    /// What `expect` compares with: the last mark, or the start. Only `changes` needs a replay.
    private mutating func baselineAtMark(for condition: Condition, on branch: BranchID)
        -> ConditionBaseline
    {
        guard !condition.watchedFields.isEmpty,
            let earlier = placeOfMark.flatMap({ world(at: $0) })
                ?? world(at: Place(branch: branch, moves: 0))
        else { return ConditionBaseline(sent: sentAtMark) }
        return ConditionBaseline(for: condition, in: earlier)
    }

    /// The time from the last step before a place to a line that belongs there.
    private mutating func later(of line: SessionLine, order: Int, at place: Place) -> Duration {
        guard let branch = history?.branch(place.branch) else { return .zero }
        if line.moment == nil { return history?.exactPlace.later ?? .zero }
        if let later = vacancies.last(where: { $0.order == order })?.impliedLater { return later }
        guard line.later == .zero, case .narration(let command) = line.command, command.isPresented
        else { return line.later }
        if case .mark(let name) = line.moment { return lastMarks[name]?.later ?? .zero }
        // The line names no time, so it belongs right after the last move, which may be an input.
        let step: Int = branch.steps(atMove: place.moves)
        guard let input = branch.journal.prefix(place.moves - step).last, input.step == step,
            let lastStepAt = world(at: place)?.lastStepAt
        else { return .zero }
        return input.time - lastStepAt
    }

    mutating func world(at place: Place) -> Simulation? {
        guard let here = history?.place else { return nil }
        if place == here { return history?.world }
        let distance = history?.distance(to: place) ?? 0
        history?.charge(distance)
        return history?.world(at: place)
    }

    /// Runs the pending lines whose step has been reached.
    mutating func resolvePassed() throws(Failure) {
        guard let history, nextPendingStep <= history.stepCount else { return }
        let branch = history.branch
        func hasPassed(_ item: Pending) -> Bool {
            item.from.branch == branch.id && item.step ?? .max <= history.stepCount
        }
        let passed = pending.filter(hasPassed)
        self.history?.charge(pending.count / 64)
        guard !passed.isEmpty else { return }
        pending.removeAll(where: hasPassed)
        nextPendingStep = pending.compactMap({ $0.step }).min() ?? .max
        for item in passed {
            guard let count = item.step else { continue }
            let place = Place(branch: branch.id, moves: branch.moves(atStep: count))
            try narrate(item.narration, item.line, order: item.order, at: place)
        }
    }

    /// Whether any line is waiting for a condition or a mark.
    public var awaitsMoments: Bool { pending.contains(where: { $0.isAwaited }) }

    /// Runs the typed lines whose condition or mark has been reached. Lines from a script are
    /// resolved when the script ends.
    /// - Parameter distance: The minimum number of moves since the last search.
    /// - Returns: The failure of a line that was run, if any.
    public mutating func findAwaited(after distance: Int = 0) -> Failure? {
        guard awaitsMoments, let tip = history?.branch.tip.moves else {
            return nil
        }
        let branch = history?.current
        let waiting = pending
        pending = []
        var failure: Failure?
        var previous: Place?
        for var item in waiting {
            if item.followsPending, let place = previous {
                (item.from, item.followsPending) = (place, false)
            }
            previous = nil
            let isDue = item.isAwaited && !item.followsPending && item.from.branch == branch
            guard isDue, tip - item.from.moves >= distance else {
                pending.append(item)
                continue
            }
            guard let place = try? find(item.line.moment, from: item.from) else {
                item.from.moves = tip
                pending.append(item)
                continue
            }
            previous = place
            do throws(Failure) {
                try narrate(item.narration, item.line, order: item.order, at: place)
            } catch {
                failure = error
            }
        }
        return failure
    }

    /// Places all pending lines at the end of a script. If necessary, this advances the simulation
    /// to their step, without changing the past.
    /// - Returns: The line that failed and the reason, or nil if all lines succeeded.
    public mutating func finish() -> (line: Int, failure: Failure)? {
        let waiting = pending
        pending = []
        let end = here
        var previous: Place?
        for item in waiting {
            do throws(Failure) {
                let from = item.followsPending ? previous ?? item.from : item.from
                let place = try find(item.line.moment, from: from)
                previous = place
                try narrate(item.narration, item.line, order: item.order, at: place)
            } catch {
                return (item.line.number, limitFailure ?? error)
            }
            if let failure = limitFailure { return (item.line.number, failure) }
        }
        if !waiting.isEmpty, let tip = history?.branch(end.branch)?.tip {
            history?.switchBranch(to: end.branch, moves: tip.moves)
        }
        return nil
    }

    private mutating func find(_ moment: Moment?, from: Place) throws(Failure) -> Place {
        switch moment {
        case nil: return from
        case .amongInputs(let step, let inputs): return try placeHere(step: step, inputs: inputs)
        case .step(let count, let later):
            guard let branch = history?.branch(from.branch) else { return from }
            if count < branch.tip.steps {
                return Place(branch: branch.id, moves: branch.moves(atStep: count))
            }
            try withHistory { $0.switchBranch(to: from.branch) }
            try advanceToStep(to: count, later: later)
            return here
        case .mark(let name):
            guard let place = lastMarks[name]?.place else { throw .momentNeverComes(.mark(name)) }
            return place
        case .first(let condition):
            guard let moves = firstMove(from: from, condition) else {
                throw limitFailure ?? .momentNeverComes(.first(condition))
            }
            return Place(branch: from.branch, moves: moves)
        }
    }

    /// The first move at which a condition holds, searching no further than the move limit allows.
    private mutating func firstMove(from: Place, _ condition: Condition) -> Int? {
        guard let history, let tip = history.branch(from.branch)?.tip.moves else { return nil }
        let cost = 1 + history.testCost(of: condition)
        let remaining = (history.limits?.moves ?? .max) - history.movesMade
        let limit = max(0, remaining) / cost
        let found = history.firstMove(
            of: from.branch, from: from.moves, limit: limit, where: condition, isWritten: true)
        let examined = min((found ?? tip) - from.moves, limit) + 1
        self.history?.charge(history.distance(to: from) + examined * cost)
        return found
    }
}

extension Command {
    /// Whether the command waits for its moment instead of advancing the simulation to it.
    var waitsForItsMoment: Bool {
        if case .narration(let narration) = self { !narration.advancesSimulation } else { false }
    }
}

extension Narration {
    /// Whether the line immediately advances the simulation to its step. Digests and expected
    /// violations do, because they record how far a branch ran. Other narration waits.
    package var advancesSimulation: Bool {
        switch self {
        case .check: true
        case .expect(let condition): condition.asksForViolation
        case .title, .teaches, .say, .mark, .wait, .ask, .unsay, .look, .goal, .forbid: false
        }
    }
}

/// The cluster that a reader controls after taking over. It is a value: undo restores a saved copy.
struct LiveCluster {
    /// A goal of an exercise.
    struct Goal {
        let condition: Condition
        let deadline: VirtualTime?
        /// The move at which it was set.
        let start: Int
        /// The first move that has not been checked yet.
        var nextMove: Int
        var isReached = false
        /// Why it doesn't count although it has held.
        var foul: Foul?
    }

    /// The most steps that one typed command may take, because the page is unresponsive meanwhile.
    private static let maxSteps = 1_000_000

    private(set) var runner: SessionRunner
    private(set) var goals: [Goal] = []
    /// Nil until playback starts.
    private var pacer: Pacer?

    init() {
        runner = SessionRunner(keepsEvents: false, limits: nil)
        runner.beginRecord()
    }

    /// Runs one line of a script. A line that fails changes nothing.
    /// - Returns: why it failed or was refused.
    mutating func run(_ text: String, _ l10n: Localizer) -> String? {
        let line: SessionLine?
        do throws(ParseError) {
            line = try SessionParser().parseLine(text)
        } catch {
            return ParseErrorFormatter(l10n).messageWithoutLocation(error)
        }
        guard let line else { return nil }
        let before = runner
        runner.history?.limits = HistoryLimits(
            moves: (before.history?.movesMade ?? 0) + LiveCluster.maxSteps)
        let outcome = runner.run(line)
        runner.liftLimits()
        switch outcome.failure {
        // The headline already reports an invariant violation.
        case nil, .invariantBroken: break
        case .tooLong:
            runner = before
            return l10n.say("export.tooLongForPage")
        case let failure?:
            runner = before
            return ErrorFormatter(l10n).message(failure)
        }
        if case .narration(.goal(let condition, let span)) = line.command,
            let history = runner.history
        {
            let deadline = span.map { history.world.now + $0 }
            let start = history.moves
            goals.append(
                Goal(condition: condition, deadline: deadline, start: start, nextMove: start))
        }
        checkGoals()
        return outcome.refusal.map(ErrorFormatter(l10n).message)
    }

    /// Advances to a point in the author's recording.
    mutating func reach(step: Int, at time: VirtualTime) {
        guard var history = runner.history.take() else { return }
        while history.stepCount < step, history.stepForward() {}
        if time > history.world.now { history.moveClock(to: time) }
        runner.history = history
        checkGoals()
    }

    /// Plays for some real microseconds, but not beyond the instant of the next main event.
    /// - Returns: whether it has reached one.
    mutating func play(for microseconds: Microseconds) -> Bool {
        guard var pacer = pacerAtCursor, var history = runner.history.take() else { return false }
        defer {
            runner.history = history
            self.pacer = pacer
            checkGoals()
        }
        var budget = Double(microseconds)
        while !history.world.verdict.isStopped,
            let allowance = pacer.allowance(
                for: &budget, in: history, Stretch.Settings(), Tempo(.auto))
        {
            let hasMoved: Bool = history.play(allowance)
            if pacer.follow(history, after: allowance, budget: &budget) {
                // Simultaneous candidates share a sentence.
                pacer.playRestOfInstant(in: &history)
                return true
            }
            guard hasMoved || allowance.isClockOnly && history.world.now == allowance.end else {
                break
            }
        }
        return false
    }

    /// What the headline says if the clock runs.
    var commentary: Commentary? { pacerAtCursor?.commentary }

    private var pacerAtCursor: Pacer? {
        guard let history = runner.history else { return nil }
        return pacer?.isAtCursor(of: history) == true ? pacer : Pacer(at: history)
    }

    /// Goes to the next stop, as `s` does in the terminal.
    mutating func step() {
        guard let stop = try? runner.history?.nextStop(.stages), var history = runner.history.take()
        else { return }
        while history.moves < stop.moves, history.stepForward() {}
        runner.history = history
        checkGoals()
    }

    /// Why there is nothing to step to; nil if a stop lies ahead.
    var rest: NoStop? {
        do throws(NoStop) { _ = try runner.history?.nextStop(.stages) } catch { return error }
        return nil
    }

    private mutating func checkGoals() {
        guard let history = runner.history else { return }
        for (index, goal) in goals.enumerated()
        where !goal.isReached && goal.foul == nil && goal.nextMove <= history.moves {
            // What a move has done shows only against the cluster before it.
            goals[index].nextMove = history.moves + (goal.condition.asksAboutMove ? 0 : 1)
            let branch = history.current
            guard
                let move = history.firstMove(
                    of: branch, from: goal.nextMove, where: goal.condition),
                let world = history.world(at: Place(branch: branch, moves: move))
            else { continue }
            let foul = history.foul(
                since: goal.start, upTo: Place(branch: branch, moves: move),
                exercise: runner.narration)
            goals[index].foul = foul
            goals[index].isReached = foul == nil && world.now <= goal.deadline ?? .end
        }
    }

    /// Everything so far as a recording, with a digest that lets the program verify it.
    var recording: String {
        var runner = runner
        runner.noteProgress(now: true)
        return runner.takeRecord().joined(separator: "\n") + "\n"
    }
}

extension Pacer {
    /// Makes the moves at the present instant, unless another main event is among them.
    fileprivate mutating func playRestOfInstant(in history: inout History) {
        _ = slowdown(in: history, Stretch.Settings())
        while timeOfRest != history.world.now, history.nextMoveTime() == history.world.now,
            history.stepForward()
        {
            follow(history)
        }
    }
}

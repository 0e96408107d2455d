import Localization
import Narrators
import RaftSim
import Visualizer

/// Grades the files that students have handed in.
struct Grader {
    /// One row of the table: a file and one of its goals.
    struct Row {
        var file: String
        var isReached = false
        var steps = ""
        var actions = ""
        var time = ""
        var note: String
    }

    /// The teacher's copy; nil to judge each file by its own goals.
    private let exercise: ScriptSource?
    /// That copy, run on each engine that a file has needed.
    private var runs: [Engine: Exercise] = [:]

    /// - Throws: `ExitCode(1)` after printing the line of the exercise that failed.
    init(exercise: ScriptSource?) throws {
        self.exercise = exercise
        if let exercise { runs[exercise.session.engine] = try Exercise(exercise) }
    }

    /// At least one row, whatever the script does.
    mutating func rows(for source: ScriptSource) -> [Row] {
        guard let exercise else { return grades(of: source, nil) }
        // A solution made with an earlier engine is compared with the exercise on that engine,
        // unless the exercise names a later one.
        let engine = max(source.session.engine, exercise.session.namedEngine ?? .first)
        guard let run = runs[engine] ?? (try? Exercise(exercise.running(on: engine))) else {
            let note: String = say("cli.grade.otherEngine", "engine" => engine.rawValue)
            return [Row(file: source.name, note: note)]
        }
        runs[engine] = run
        return grades(of: source, run).map { noting(engineOf: source, in: $0) }
    }

    /// Tells the teacher if a solution's engine may take another course than the exercise's.
    private func noting(engineOf source: ScriptSource, in row: Row) -> Row {
        let engine: Engine = source.session.engine
        guard let exercise, engine != exercise.session.engine,
            engine.isOutdated(under: source.session.plan?.options.rules ?? .default)
        else { return row }
        var row = row
        row.note += "; " + say("cli.verify.engine", "engine" => engine.rawValue)
        return row
    }

    private func grades(of source: ScriptSource, _ expected: Exercise?) -> [Row] {
        if expected?.mayBeSolved(by: source.session) == false {
            return [Row(file: source.name, note: say("cli.grade.otherExercise"))]
        }
        let walkthrough: Walkthrough
        do {
            walkthrough = try Walkthrough(source.session, limits: source.limits)
        } catch {
            return [Row(file: source.name, note: ErrorFormatter(l10n).message(error))]
        }
        let goals = walkthrough.goals(setBy: expected?.walkthrough)
        guard !goals.isEmpty else { return [Row(file: source.name, note: say("cli.grade.noGoal"))] }
        if expected?.startsLike(walkthrough) == false {
            return [Row(file: source.name, note: say("cli.grade.otherWorld"))]
        }
        let author: Walkthrough = expected?.walkthrough ?? walkthrough
        let placed: [Goal] = walkthrough.placedGoals(of: expected?.walkthrough)
        return goals.enumerated().map { number, report in
            let within = report.within.map { " within \($0)" } ?? ""
            let task: String? = author.goalItems[number].task(among: author.items)
            let attempt = Attempt(
                at: placed[number], in: walkthrough, branch: report.reached?.branch)
            var row = Row(
                file: source.name, note: task.map { "\"\($0)\"" } ?? "\(report.goal)\(within)")
            guard let reached = report.reached else {
                row.note = reason(for: report.objection, attempt, goal: row.note)
                if report.objection == nil, attempt.hasActions {
                    row.note += shortfall(of: placed[number], in: walkthrough)
                }
                row.note += attempt.remarks(besides: report.objection)
                return row
            }
            row.isReached = true
            row.steps = "\(reached.steps)"
            row.actions = "\(reached.inputs)"
            row.time = "\(reached.time)"
            if reached.branch != History.firstName {
                row.note = say("cli.grade.onBranch", "goal" => row.note, "branch" => reached.branch)
            }
            row.note += attempt.remarks(besides: nil)
            return row
        }
    }

    /// Says which parts of a goal were missing. It begins with a semicolon.
    private func shortfall(of goal: Goal, in solution: Walkthrough) -> String {
        guard let history = solution.runner.history, let shortfall = goal.shortfall(in: history)
        else { return "" }
        let l10n = Localizer(of: history.world, catalog: l10n.catalog)
        let missing: Condition =
            shortfall.parts.count == 1 ? shortfall.parts[0] : .and(shortfall.parts)
        let part: String = l10n.nodeNames.displaying("\(missing)", as: .condition)
        let found: String = ErrorFormatter(l10n).list(shortfall.found)
        return "; " + say("cli.grade.missing", "part" => part, "found" => found)
    }

    private func reason(for objection: Goal.Objection?, _ attempt: Attempt, goal: String) -> String
    {
        switch objection {
        case nil where !attempt.hasActions: say("cli.grade.noAction", "goal" => goal)
        case nil: say("cli.grade.never", "goal" => goal)
        case .late(let time): say("cli.grade.late", "goal" => goal, "time" => "\(time)")
        case .foul(let foul): say("cli.grade.foul", "goal" => goal, "reason" => l10n.reason(foul))
        }
    }
}

import ArgumentParser
import Narrators
import Platform
import RaftSim
import Visualizer

extension VerifyCommand {
    /// One row of the table: a file and one of its goals.
    private struct Row {
        var file: String
        var isReached = false
        var steps = ""
        var actions = ""
        var time = ""
        var note: String

        var cells: [String] {
            [file, say(isReached ? "cli.info.yes" : "cli.info.no"), steps, actions, time, note]
        }
    }

    /// Prints a grading table for a class, with one row for each file and goal.
    func gradeAll() throws {
        let expected = try exercise.map { try ScriptSource.load($0) }
        // A solution made with an earlier engine is compared with the exercise on that engine,
        // unless the exercise names a later one.
        var exercises: [Engine: Exercise] = [:]
        var rows: [Row] = []
        var hasUnreadable = false
        for file in files {
            do {
                let source = try ScriptSource.load(file)
                let engine = max(source.session.engine, expected?.session.namedEngine ?? .first)
                if let expected, exercises[engine] == nil {
                    exercises[engine] = try Exercise(expected.running(on: engine))
                }
                rows += grades(of: source, exercises[engine]).map {
                    noting(engineOf: source, in: $0, exercise: expected)
                }
            } catch {
                hasUnreadable = true
                rows.append(Row(file: file, note: say("cli.grade.unreadable")))
            }
        }
        let headers = [
            say("cli.grade.file"), say("cli.grade.reached"), say("cli.grade.steps"),
            say("cli.grade.actions"), say("cli.grade.time"), say("cli.grade.goal"),
        ]
        printColumns([headers] + rows.map(\.cells), rightAligned: 2..<5)
        if hasUnreadable { throw ExitCode(2) }
        if rows.contains(where: { !$0.isReached }) { throw ExitCode(1) }
    }

    /// Tells the teacher if a solution's engine may take another course than the exercise's.
    private func noting(engineOf source: ScriptSource, in row: Row, exercise: ScriptSource?) -> Row
    {
        let engine: Engine = source.session.engine
        guard let exercise, engine != exercise.session.engine,
            engine.isOutdated(under: source.session.plan?.options.rules ?? .default)
        else { return row }
        var row = row
        row.note += "; " + say("cli.verify.engine", ["engine": engine.rawValue])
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
        return goals.enumerated().map { number, report in
            let within = report.within.map { " within \($0)" } ?? ""
            let task: String? = author.goalItems[number].task(among: author.items)
            let attempt = Attempt(
                at: walkthrough.goalItems[number], in: walkthrough, branch: report.reached?.branch)
            var row = Row(
                file: source.name, note: task.map { "\"\($0)\"" } ?? "\(report.goal)\(within)")
            guard let reached = report.reached else {
                row.note = reason(for: report.objection, attempt, goal: row.note)
                row.note += attempt.remarks(besides: report.objection)
                return row
            }
            row.isReached = true
            row.steps = "\(reached.steps)"
            row.actions = "\(reached.inputs)"
            row.time = "\(reached.time)"
            if reached.branch != History.firstName {
                row.note = say("cli.grade.onBranch", ["goal": row.note, "branch": reached.branch])
            }
            row.note += attempt.remarks(besides: nil)
            return row
        }
    }

    private func reason(for objection: GoalReport.Objection?, _ attempt: Attempt, goal: String)
        -> String
    {
        switch objection {
        case nil where !attempt.hasActions: say("cli.grade.noAction", ["goal": goal])
        case nil: say("cli.grade.never", ["goal": goal])
        case .late(let time): say("cli.grade.late", ["goal": goal, "time": "\(time)"])
        case .forbidden(let name): say("cli.grade.forbidden", ["goal": goal, "command": name])
        case .foul(let foul): say("cli.grade.foul", ["goal": goal, "reason": l10n.reason(foul)])
        }
    }
}

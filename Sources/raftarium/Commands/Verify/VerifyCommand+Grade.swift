import ArgumentParser

extension VerifyCommand {
    /// Prints a grading table for a class, with one row for each file and goal.
    func gradeAll() throws {
        var grader = try Grader(exercise: exercise.map { try ScriptSource.load($0) })
        var rows: [Grader.Row] = []
        var hasUnreadable = false
        for file in files {
            if let source = try? ScriptSource.load(file) {
                rows += grader.rows(for: source)
            } else {
                hasUnreadable = true
                rows.append(Grader.Row(file: file, note: say("cli.grade.unreadable")))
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
}

extension Grader.Row {
    fileprivate var cells: [String] {
        [file, say(isReached ? "cli.info.yes" : "cli.info.no"), steps, actions, time, note]
    }
}

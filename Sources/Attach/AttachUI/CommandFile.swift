import AttachCore
import AttachReports
import Debugger
import Localization
import Narrators
import RaftSim
import Visualizer

/// A list of commands for `attach --replay`.
package struct CommandFile {
    /// A schedule, and what its author should know about it.
    package struct Result {
        package var schedule: Schedule
        /// A sentence for each command that did nothing, or not what it says.
        package var notes: [String] = []
        package var narration: [ScheduledNarration] = []
        /// The first command that the schedule lacks or has only a part of, or that the code
        /// has no pause point for.
        package var unfinishedCommand: String?
    }

    private typealias Line = (
        number: Int, text: Substring, command: AttachedLine, namesTimeLimit: Bool
    )

    package private(set) var setup: AttachSetup
    private var lines: [Line] = []
    /// Until the lines are resolved, it counts lines as commands.
    private var narration: [ScheduledNarration] = []
    private var isRecorded = false

    /// The script commands that attached nodes can take, besides those that are also our own.
    private static let scriptNames = ["campaign", "beat", "snapshot", "say", "mark", "title"]

    /// - Parameter setup: applies if the text has no `cluster` line.
    package init(_ text: String, defaultSetup setup: AttachSetup) throws(ScheduleError) {
        self.setup = setup
        let all = text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
        for (offset, line) in all.enumerated() where !LookalikeCharacters.isFence(line.utf8) {
            let count = lines.count
            do { try add(line, number: offset + 1) } catch {
                // The separators and the `cluster` line may have lookalikes too.
                lines.removeSubrange(count...)
                guard let corrected = AttachedLine.corrected(line) else { throw error }
                try add(corrected, number: offset + 1)
            }
        }
    }

    /// The commands of a recording, numbered from 1.
    package init(_ recording: AttachRecording) {
        let schedule = recording.schedule
        narration = recording.narration
        (setup, isRecorded) = (schedule.setup, true)
        lines = schedule.commands.enumerated().map {
            ($0 + 1, "\($1)"[...], .own("\($1)"[...]), false)
        }
    }

    private mutating func add(_ line: Substring, number: Int) throws(ScheduleError) {
        // A caption may contain a semicolon.
        let isCaption = (try? SessionParser().parseLine(String(line)))?.command.isNarration == true
        for part in isCaption ? [line] : ScheduleParser.parts(of: line) {
            var parser = ScheduleParser(part, nodeCount: setup.nodeCount, line: number)
            if lines.isEmpty, let new = try parser.setup() {
                setup = new
                continue
            }
            let parsed = ParsedLine(parsing: String(part), isAttached: true)
            let command = try AttachedLine(
                parsed, nodeCount: setup.nodeCount, line: number, prefersScript: false)
            if case .script(let script) = command {
                let names = ScheduleParser.commandNames + CommandFile.scriptNames
                // Our own parser then says what it expects.
                if script.moment != nil || !names.contains(command.name) {
                    _ = try parser.command()
                }
                if script.command.isNarration {
                    narration.append(ScheduledNarration(line: script, commandCount: lines.count))
                    continue
                }
                try parser.checkNodes()
            }
            lines.append((number, part, command, parsed.namesTimeLimit))
        }
    }

    /// Turns the lines into commands. Words such as `leader`, and conditions, need the code to run.
    package func resolve(on adapter: any Adapter, ignoring rules: Set<String>, _ l10n: Localizer)
        -> Result
    {
        var result = Result(schedule: Schedule(setup.fitting(adapter.greeting)))
        let runner = AttachedRunner(
            ClusterDriver(AttachedCode(adapter), setup, ignoring: rules, l10n))
        // Nothing is recorded, so the limits of a recording don't apply.
        var session =
            (try? runner.driver.newSession())?.history.map(SessionRunner.init) ?? SessionRunner()
        session.history?.remainingMoves = nil
        // For each number of lines, the number of commands that they have become.
        var commandCounts = [0]
        for line in lines {
            defer { commandCounts.append(result.schedule.commands.count) }
            let text = PrintedOutput.line(String(line.text.drop(while: \.isWhitespace)), limit: 60)
            guard session.history != nil, !session.hasStoppingFinding else {
                // Keep the commands that need no cluster, for a run that gets further.
                if let command = commandWithoutCluster(line.command) {
                    result.schedule.commands.append(command)
                } else {
                    result.unfinishedCommand = result.unfinishedCommand ?? text
                }
                continue
            }
            let (commands, outcome) = runner.resolve(
                line.command, namesTimeLimit: line.namesTimeLimit, in: &session, l10n)
            result.schedule.commands += commands
            let lacksPoint: Bool = commands.contains { $0.lacksPausePoint(in: adapter.greeting) }
            if outcome.hasFailed || lacksPoint {
                result.unfinishedCommand = result.unfinishedCommand ?? text
            }
            guard var reason = outcome.problem else { continue }
            if reason.hasSuffix(".") { reason.removeLast() }
            result.notes.append(
                l10n.say(
                    isRecorded ? "live.idleCommand" : "live.idleLine",
                    "line" => line.number, "command" => text, "reason" => reason))
        }
        for var item in narration {
            item.commandCount = commandCounts[item.commandCount]
            result.narration.append(item)
        }
        return result
    }

    /// - Returns: nil if the line's meaning depends on the cluster's state.
    private func commandWithoutCluster(_ line: AttachedLine) -> ClusterCommand? {
        guard case .own(let text) = line else { return nil }
        var parser = ScheduleParser(text, nodeCount: setup.nodeCount)
        return try? parser.command()
    }
}

extension CommandOutcome {
    fileprivate var hasFailed: Bool { if case .failed = self { true } else { false } }
}

extension ClusterCommand {
    /// Such a pause injects no fault, so the replay says nothing about the race that needed it.
    fileprivate func lacksPausePoint(in greeting: Greeting) -> Bool {
        guard case .pause(_, let point) = self else { return false }
        return greeting.point(point) == nil
    }
}

extension AttachedRunner {
    /// Runs a line of a file, and returns the commands that repeat it.
    fileprivate func resolve(
        _ line: AttachedLine, namesTimeLimit: Bool, in session: inout SessionRunner,
        _ l10n: Localizer
    ) -> (commands: [ClusterCommand], outcome: CommandOutcome) {
        guard case .script(let script) = line, case .runUntil = script.command else {
            return act(line, isForced: true, in: &session, l10n)
        }
        var trial = session
        let start = session.history?.stepCount ?? 0
        let outcome = advance(
            script.command, namesTimeLimit: namesTimeLimit, isTickByTick: true, in: &trial, l10n)
        guard failure.take() == nil else { return ([], outcome) }
        let entries = trial.history.map { RecordedBranch($0.branch, in: $0).entries } ?? []
        let commands = joiningTicks(
            entries.drop { $0.lastStep <= start }.compactMap(\.command.clusterCommand))
        do { try driver.run(commands.map(SessionCommand.run), in: &session) } catch {
            return (commands, .failed(message: error.message(l10n)))
        }
        return (commands, outcome)
    }

    /// Writes the ticks after which every message was delivered as one `run`.
    private func joiningTicks(_ commands: [ClusterCommand]) -> [ClusterCommand] {
        let tick = ClusterCommand.tick(nil, count: 1)
        guard let first = commands.firstIndex(of: tick), let last = commands.lastIndex(of: tick),
            first < last, !commands.contains(.settle(among: []))
        else { return commands }
        let milliseconds = commands[first..<last].count { $0 == tick } * driver.greeting.tick
        return commands[..<first] + [.run(milliseconds: milliseconds, among: [])]
            + commands[last...]
    }
}

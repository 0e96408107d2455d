import AttachCore
import AttachReports
import Narrators
import RaftSim

/// A list of commands for `attach --replay`.
package struct CommandFile {
    /// A schedule, and what its author should know about it.
    package struct Result {
        package var schedule: Schedule
        /// A sentence for each command that did nothing, or not what it says.
        package var notes: [String] = []
    }

    private typealias Line = (number: Int, text: Substring, command: AttachedLine)

    package private(set) var setup: AttachSetup
    private var lines: [Line] = []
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
    package init(_ schedule: Schedule) {
        (setup, isRecorded) = (schedule.setup, true)
        lines = schedule.commands.enumerated().map { ($0 + 1, "\($1)"[...], .own("\($1)"[...])) }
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
            let command = try AttachedLine(
                part, nodeCount: setup.nodeCount, line: number, prefersScript: false)
            if case .script(let script) = command {
                let names = ScheduleParser.commandNames + CommandFile.scriptNames
                // Our own parser then says what it expects.
                if script.moment != nil || !names.contains(command.name) {
                    _ = try parser.command()
                }
                if script.command.isNarration { continue }
                try parser.checkNodes()
            }
            lines.append((number, part, command))
        }
    }

    /// Turns the lines into commands. Words such as `leader`, and conditions, need the code to run.
    package func resolve(on adapter: any Adapter, ignoring rules: Set<String>, _ l10n: Localizer)
        -> Result
    {
        var result = Result(schedule: Schedule(setup.fitting(adapter.greeting)))
        var session = LazySession(
            ClusterDriver(AttachedCode(adapter), setup, ignoring: rules, l10n))
        var sources: [Line] = []
        var notes: [(line: Line, reason: String)] = []
        for line in lines {
            do {
                let commands = try session.commands(for: line.command, after: result.schedule, l10n)
                result.schedule.commands += commands.all
                // What follows from one line need not all have an effect.
                sources += commands.all.map { _ in
                    (commands.all.count == 1 ? line.number : 0, line.text, line.command)
                }
                if let reason = commands.note { notes.append((line, reason)) }
            } catch {
                notes.append((line, error.reason))
            }
        }
        var cluster = AttachedCluster(setup, on: AnswerTree(adapter), ignoring: rules)
        var last = Int.max
        for (command, line) in zip(result.schedule.commands, sources) {
            let reason = CommandCheck(l10n).run(command, on: &cluster)
            if let reason, line.number > 0 { notes.append((line, reason)) }
            guard cluster.failure != nil else { continue }
            last = line.number > 0 ? line.number : last
            break
        }
        result.notes = notes.filter { $0.line.number <= last }.sorted {
            $0.line.number < $1.line.number
        }.map {
            let text = PrintedOutput.line(
                String($0.line.text.drop(while: \.isWhitespace)), limit: 60)
            return l10n.say(
                isRecorded ? "live.idleCommand" : "live.idleLine",
                [
                    "line": $0.line.number, "command": text,
                    "reason": $0.reason.hasSuffix(".") ? String($0.reason.dropLast()) : $0.reason,
                ])
        }
        return result
    }
}

/// A session that runs the commands of a file only once a line needs the state of the cluster.
private struct LazySession {
    private let driver: ClusterDriver
    private var runner: SessionRunner?
    /// How many commands it has run.
    private var count = 0

    init(_ driver: ClusterDriver) { self.driver = driver }

    /// - Returns: the commands, and a note if they fall short of what the line asks for.
    mutating func commands(for line: AttachedLine, after schedule: Schedule, _ l10n: Localizer)
        throws(CommandTranslator.Refusal) -> (all: [ClusterCommand], note: String?)
    {
        if case .own(let text) = line {
            var parser = ScheduleParser(text, nodeCount: schedule.setup.nodeCount)
            if let command = try? parser.command() { return ([command], nil) }
        }
        let cluster: AttachedCluster
        var session: SessionRunner
        do throws(ClusterDriver.Failure) {
            if let known = runner.take() {
                session = known
            } else {
                session = try driver.newSession()
            }
            try driver.run(schedule.commands[count...].map(SessionCommand.run), in: &session)
            cluster = try driver.cluster(in: &session)
        } catch {
            count = 0
            throw CommandTranslator.Refusal(reason: error.message(l10n))
        }
        (runner, count) = (session, schedule.commands.count)
        guard let world = session.history?.world, cluster.failure == nil else { return ([], nil) }
        if case .script(let script) = line,
            case .runUntil(let condition, let limit) = script.command
        {
            if let refusal = world.refusal(toAwait: condition) {
                throw CommandTranslator.Refusal(reason: ErrorFormatter(l10n).message(refusal))
            }
            return commands(until: condition, within: limit, from: session, l10n)
        }
        return (
            try CommandTranslator(cluster: cluster, world: world, l10n: l10n).commands(for: line),
            nil
        )
    }

    /// Tries on a copy how far the cluster has to run, as the prompt would.
    private func commands(
        until condition: Condition, within limit: Duration, from start: SessionRunner,
        _ l10n: Localizer
    ) -> (all: [ClusterCommand], note: String?) {
        guard let before = start.history else { return ([], nil) }
        var trial = start
        let (span, steps) = (driver.span(ofWait: limit), driver.stepCount)
        defer { driver.discardSteps(after: steps) }
        let (end, sent) = (before.world.now + span, before.world.network.sentByKind)
        while !trial.holds(condition, since: sent), trial.history?.world.now ?? end < end,
            (try? driver.advance(&trial, until: end)) == true
        {}
        guard let history = trial.history else { return ([], nil) }
        let entries = RecordedBranch(history.branch, in: history).entries
        let added = entries.drop { $0.lastStep <= before.stepCount }.compactMap(
            \.command.clusterCommand)
        let isDone = trial.holds(condition, since: sent) || history.world.verdict.isStopped
        let note = l10n.say("notice.notWithin", ["condition": condition, "span": span])
        return (joiningTicks(added), isDone ? nil : note)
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

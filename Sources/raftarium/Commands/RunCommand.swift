import ArgumentParser
import Debugger
import Exports
import Localization
import Narrators
import RaftSim
import Visualizer

/// `raftarium run FILE`: runs a script without a screen.
struct RunCommand: ParsableCommand, ValidatedCommand {
    static let configuration = CommandConfiguration(named: "run")

    @Flag(help: .say("cli.run.json"))
    var json = false

    @Flag(help: .say("cli.run.disk"))
    var disk = false

    @Flag(help: .say("cli.run.events"))
    var events = false

    @Flag(help: .say("cli.run.trace"))
    var trace = false

    @Option(help: .say("cli.run.rules"))
    var rules: RuleSet?

    @OptionGroup var language: LanguageOptions

    @Argument(help: .say("cli.run.file"), completion: ArgumentCompletions.sources)
    var file: String

    func validateOptions() throws {
        try reject(say("cli.run.diskAlone"), if: disk && !json)
        try reject(say("cli.run.rulesAlone"), if: rules != nil && json && file == "-")
        try reject(say("cli.run.traceAlone"), if: trace && (json || events))
    }

    /// Output for other programs is always in English, whatever the user's language.
    private static let english = Localizer()

    func run() throws {
        if file == "-" && json { return try answerLines() }
        if trace { return try printTrace() }
        // With `--json`, an unknown node is reported in the `error` field, not as a parse error.
        let source = try ScriptSource.load(file, admitsAbsentNodes: json)
            .translated(with: json || events ? .english : ProgramLanguage.ofExports)
            .running(under: rules)
        let session = source.session
        let name = ScriptFile.name(of: file)
        let limits = source.limits(printsJSON: json)
        var runner = SessionRunner(keepsEvents: json || events, limits: limits)
        var refusals = RefusalCount()
        var answers = ScriptAnswers(hasDisks: disk)
        defer { answers.finish() }
        for line in session.lines {
            let outcome = runner.run(line)
            refusals.note(outcome, of: line.command, in: runner)
            if json {
                if case .format = line.command { continue }
                let answer: String = answer(to: line.description, outcome, of: runner)
                answers.add(answer, to: line, hasFailed: outcome.failure != nil, in: runner)
            } else {
                report(line, outcome, of: runner, in: name)
            }
            runner.forgetTold()
            if let failure = outcome.failure {
                throw reportFailure(failure, in: name, line: line.number)
            }
        }
        let end = runner.finish()
        answers.update(from: runner)
        if let (line, failure) = end { throw reportFailure(failure, in: name, line: line) }
        for note in runner.excusedExpectations(in: name) { printError(note) }
        if !json && !events { printOut(summary(of: runner, refused: refusals.count)) }
        guard !json, source.lessonName == nil else { return }
        if let note = runner.history?.world.earlierEngineNotice(l10n) {
            if events { printError("\(name): \(note)") } else { printOut(note) }
        }
    }

    /// Prints the run as the trace that a student's lab would log. Failed expectations are ignored.
    private func printTrace() throws {
        let source = try ScriptSource.load(file).running(under: rules)
        guard let history = NonStoppingRunner.run(source.session) else {
            throw reportError(say("cli.file.noCluster", "file" => source.name))
        }
        TraceWriter.write(history) { printOut($0) }
    }

    private func report(
        _ line: SessionLine, _ outcome: SessionRunner.Outcome, of runner: SessionRunner,
        in file: String
    ) {
        if events {
            printOut("> \(line)")
            for event in runner.events(since: outcome) { printOut("\(event)") }
        } else if case .narration(.say(let text)) = line.command {
            printOut(line.isUnchecked ? ProgramLanguage.ofExports.labelingUnchecked(text) : text)
        }
        if let world = runner.history?.world, let note = PartialCompaction(line.command, in: world)
        {
            printError("\(file):\(line.number): \(line.command): \(note.sentence(l10n))")
        } else if let refusal = outcome.refusal {
            let reason = ErrorFormatter(l10n).message(refusal)
            printError("\(file):\(line.number): \(line.command): \(reason)")
        }
    }

    /// Serves another program: reads commands line by line and answers each with a JSON object.
    private func answerLines() throws {
        let parser = SessionParser(file: ScriptFile.name(of: "-"))
        var runner = SessionRunner(limits: ProcessMemory.scriptLimits(printsJSON: true))
        var order = SessionOrder()
        var number = 0
        var exit = ExitCode.success
        var lines = InputLines()
        while let bytes = lines.next() {
            number += 1
            let text = String(decoding: bytes, as: UTF8.self)
            do throws(ParseError) {
                guard let line = try parser.parseLine(bytes, number: number) else { continue }
                do throws(ParseError) { try order.admit(line) } catch {
                    throw parser.placed(error, number)
                }
                let outcome = runner.run(line)
                // The header gets no answer, but the runner needs it to choose the engine.
                if case .format = line.command { continue }
                let past: Narrated? = line.isScheduled ? runner.narration.last : nil
                let json: String = answer(
                    to: text, outcome, of: runner, at: past?.line == number ? past : nil)
                printJSON(json, isAnswer: true)
                runner.forgetTold()
                if outcome.failure != nil, exit == .success { exit = ExitCode(1) }
            } catch {
                exit = ExitCode(2)
                let message = ParseErrorFormatter(Self.english).message(error)
                let world = runner.history?.world
                printJSON(
                    WorldReport.line(command: text, error: message, world: world), isAnswer: true)
            }
        }
        if exit != .success { throw exit }
    }

    /// The JSON object that reports a command's outcome to another program.
    /// - Parameter item: the narration whose moment to show in place of the present.
    private func answer(
        to command: String, _ outcome: SessionRunner.Outcome, of runner: SessionRunner,
        at item: Narrated? = nil
    ) -> String {
        let failure = outcome.failure.map { ErrorFormatter(Self.english).message($0) }
        let world = item.flatMap { runner.history?.world(of: $0) } ?? runner.history?.world
        return WorldReport.line(
            command: command, error: failure ?? outcome.refusal?.code, world: world,
            events: runner.events(since: outcome), hasDisks: disk)
    }

    private func summary(of runner: SessionRunner, refused: Int) -> String {
        guard let world = runner.history?.world else { return say("cli.run.noCluster") }
        let leader = world.currentLeader.map { say("cli.run.leads", "node" => $0) }
        let refusals = refused > 0 ? [say("cli.run.refused", count: refused)] : []
        return say(
            "cli.run.summary", count: world.steps,
            "time" => world.now, "leader" => leader ?? say("cli.run.nobodyLeads"),
            "end" => (refusals + [safety(of: runner)]).joined(separator: "; "))
    }

    /// Says that every invariant held on all branches, or lists what was violated.
    private func safety(of runner: SessionRunner) -> String {
        let tips = (runner.history?.branches ?? []).compactMap {
            runner.history?.world(at: Place(branch: $0.id, moves: $0.tip.moves))
        }
        if tips.first?.isObserved == true {
            // Only the recorded verdicts are read. Nothing is checked again.
            let findings = tips.flatMap(\.missteps).map { finding in
                say(
                    finding.isDoubtful ? "cli.run.suspected" : "cli.run.found",
                    "says" => finding.says)
            }
            return findings.isEmpty
                ? say("cli.run.nothingFound") : findings.uniqued().joined(separator: " ")
        }
        let broken = tips.flatMap(\.violations).uniqued()
        guard !broken.isEmpty else { return say("cli.run.everythingHeld") }
        return broken.map { ViolationNarrator(l10n, violation: $0).failureMessage() }
            .map { say("cli.run.expected", "broken" => $0) }.joined(separator: "; ")
    }
}

extension SessionRunner {
    /// A note on each expectation that passes only because it did when it was recorded.
    func excusedExpectations(in file: String) -> [String] {
        unchecked.compactMap { item in
            guard case .expect(let condition) = item.narration else { return nil }
            return say(
                "cli.run.excused", "place" => "\(file):\(item.line)", "condition" => condition)
        }
    }
}

/// Runs a script as a real cluster would: it does not stop when an invariant is violated.
enum NonStoppingRunner {
    /// The most times one line is run when violations keep interrupting it.
    private static let maxAttempts = 50
    /// How many extra 100 ms runs follow a violation, whose effects may take a while to show.
    private static let extraRuns = 20

    /// - Returns: nil if the script creates no cluster.
    static func run(_ session: Session) -> History? {
        var runner = SessionRunner(keepsEvents: false)
        for line in session.lines {
            for _ in 0..<maxAttempts {
                let failure = runner.run(line).failure
                if case .tooLong = failure { return runner.history }
                guard resume(&runner), isCutShort(line, by: failure) else { break }
            }
        }
        guard runner.history?.world.overruled.isEmpty == false else { return runner.history }
        for _ in 0..<extraRuns {
            _ = runner.run(SessionLine(.run(.milliseconds(100))))
            _ = resume(&runner)
        }
        return runner.history
    }

    /// - Returns: whether a violation had stopped the world and it now continues.
    private static func resume(_ runner: inout SessionRunner) -> Bool {
        guard runner.history?.world.violation != nil else { return false }
        return runner.run(SessionLine(.goOn)).refusal == nil
    }

    /// Whether the line was meant to advance time but could not, because the world had stopped.
    private static func isCutShort(_ line: SessionLine, by failure: SessionRunner.Failure?) -> Bool
    {
        switch (failure, line.command) {
        case (.positionBeyondEnd, _), (.clockBeyondEvent, _): true
        case (.invariantBroken, .run), (.invariantBroken, .runUntil), (.invariantBroken, .step):
            true
        case (.neverHeld, .run), (.neverHeld, .runUntil), (.neverHeld, .step): true
        default: false
        }
    }
}

import AttachCore
import AttachReports
import Debugger
import Localization
import Narrators
import RaftSim
import Visualizer

/// Runs command lines on the user's code, for the prompt, what-if and `--replay`.
///
/// It is `Sendable` only because the model is. One thread calls it.
final class AttachedRunner: AttachedNodes, @unchecked Sendable {
    let driver: ClusterDriver
    /// What went wrong while time passed. No more time passes until this is cleared.
    var failure: ClusterDriver.Failure?

    /// The most steps that one `step` command takes.
    private static let stepLimit = 10_000

    init(_ driver: ClusterDriver) { self.driver = driver }

    var hasFailed: Bool { failure != nil }

    func copy(shift: Int) -> any AttachedNodes {
        AttachedRunner(ClusterDriver(copying: driver, shift: shift))
    }

    /// Whether a line that begins with this word is for an attached cluster itself.
    static func takes(_ word: String) -> Bool {
        (ScheduleParser.commandNames + ["first", "cluster", "rebuild"]).contains(word)
    }

    func run(_ parsed: ParsedLine, in session: inout SessionRunner, _ l10n: Localizer)
        -> CommandOutcome?
    {
        let text = parsed.text ?? ""
        let words = text.split { $0 == " " || $0 == ";" }.map(String.init)
        let line: AttachedLine
        do {
            line = try AttachedLine(
                parsed, nodeCount: driver.setup.nodeCount, prefersScript: true)
        } catch {
            guard Self.takes(words.first ?? ""), !text.hasPrefix("run until") else { return nil }
            if text.contains(";") { return .refused(reason: l10n.say("live.oneAtATime")) }
            return .refused(reason: AttachNarrator(l10n).message(error))
        }
        if case .script(let script) = line {
            return run(script, namesTimeLimit: parsed.namesTimeLimit, in: &session, l10n)
        }
        // The script parser says what is wrong with a client command, as in a simulation.
        let isScan = driver.setup.hasStore && words.dropFirst(2) == ["scan"]
        let operations = ["put", "get", "delete", "scan", "batch", "raw"]
        let isClients = words.count > 2 && words[0] == "propose" && operations.contains(words[2])
        return isClients && !isScan ? nil : act(line, typedAs: text, in: &session, l10n)
    }

    private func run(
        _ line: SessionLine, namesTimeLimit: Bool, in session: inout SessionRunner,
        _ l10n: Localizer
    ) -> CommandOutcome? {
        switch line.command {
        case .format, .narration, .branch, .stopWhen, .stopOff: return nil
        case .set(let settings)
        where settings.allSatisfy({ OptionRow.displayOptionNames.contains($0.name) }):
            return nil
        case _ where line.moment != nil: return .refused(reason: l10n.say("live.noMoment"))
        case .goOn where !session.hasStoppingFinding:
            return .failed(message: l10n.say("disabled.noInvariantIsBroken"))
        case .goOn:
            do { try driver.run(.resume, in: &session) } catch {
                return .failed(message: error.message(l10n))
            }
            return .done(line)
        case .step, .run, .runUntil:
            return advance(line.command, namesTimeLimit: namesTimeLimit, in: &session, l10n)
        // An attached node has no unsynced writes that `keep=` could apply to.
        case .crash(let node, _, _):
            return act(.script(line), typedAs: "crash \(node)", in: &session, l10n)
        default: return act(.script(line), typedAs: "\(line)", in: &session, l10n)
        }
    }

    // MARK: Actions

    private func act(
        _ line: AttachedLine, typedAs text: String, in session: inout SessionRunner,
        _ l10n: Localizer
    ) -> CommandOutcome {
        let refusal = CommandTranslator.refusal(ofCommand: line.name, driver.greeting, l10n)
        if let reason = refusal ?? session.stopReason(l10n) { return .refused(reason: reason) }
        let isAimed: Bool = line.isAimed(nodeCount: driver.setup.nodeCount)
        return act(line, aim: isAimed ? text : nil, in: &session, l10n).outcome
    }

    /// Resolves a line at the cursor, and runs the commands that it stands for.
    /// - Parameter isForced: whether commands that don't apply run anyway, as in a schedule.
    func act(
        _ line: AttachedLine, aim: String? = nil, isForced: Bool = false,
        in session: inout SessionRunner, _ l10n: Localizer
    ) -> (commands: [ClusterCommand], outcome: CommandOutcome) {
        var commands: [ClusterCommand] = []
        do throws(ClusterDriver.Failure) {
            let (before, check) = (try driver.cluster(in: &session), CommandCheck(l10n: l10n))
            guard let world = session.history?.world else { throw .session(.noCluster) }
            let translator = CommandTranslator(cluster: before, world: world, l10n: l10n)
            do { commands = try translator.commands(for: line) } catch {
                if error.isOverLimit { return ([], .failed(message: error.reason)) }
                return ([], .refused(reason: error.reason))
            }
            var reason = commands.compactMap { check.refusal(of: $0, in: before) }.first
            if let first = commands.first, reason == nil || isForced {
                try driver.run(.run(first), aim: commands.count == 1 ? aim : nil, in: &session)
                try driver.run(commands.dropFirst().map(SessionCommand.run), in: &session)
                let after = try driver.cluster(in: &session)
                reason = reason ?? check.shortfall(of: first, from: before, to: after)
            }
            return (commands, reason.map(CommandOutcome.refused) ?? .done(nil))
        } catch {
            return (commands, .failed(message: error.message(l10n)))
        }
    }

    // MARK: Time

    /// Runs `step` or `run`: through the steps that the branch has, and then through new ones.
    /// - Parameter isTickByTick: whether `run until` adds a command for each tick of a silence.
    func advance(
        _ command: Command, namesTimeLimit: Bool, isTickByTick: Bool = false,
        in session: inout SessionRunner, _ l10n: Localizer
    ) -> CommandOutcome {
        var command: Command = command
        if case .runUntil(let condition, _) = command, !namesTimeLimit {
            command = .runUntil(condition, within: defaultTimeLimit)
        }
        let outcome = pass(command, isTickByTick: isTickByTick, in: &session, l10n)
        return failure.map { .failed(message: $0.message(l10n)) } ?? outcome
    }

    /// Attached code is slower than the simulator, so `run until` gives up sooner by default.
    private var defaultTimeLimit: Duration {
        .milliseconds(driver.greeting.tick * AttachedCluster.patience)
    }

    /// - Returns: nil if the time is up, or the code has stopped, before the condition holds.
    private func run(
        _ session: inout SessionRunner, until condition: Condition, by end: VirtualTime,
        isTickByTick: Bool
    ) -> ConditionStop? {
        guard var origin = session.history?.moves,
            var baseline = session.history.map({ ConditionBaseline(for: condition, in: $0.world) })
        else { return nil }
        // Command files rely on a plain `sent` counting from the start of the command.
        let countsFromStart = condition.parts.contains {
            if case .sent = $0 { true } else { false }
        }
        var isStopped = false
        while session.history?.world.holds(condition, since: baseline) == false {
            if let history = session.history {
                origin = history.moves
                if !countsFromStart { baseline.move(to: history.world) }
            }
            guard !isStopped, session.history?.world.now ?? end < end,
                move(&session, until: isTickByTick ? end : nil)
            else { return nil }
            isStopped = session.hasStoppingFinding
        }
        return session.history?.stop(at: condition, since: origin)
    }

    private func pass(
        _ command: Command, isTickByTick: Bool, in session: inout SessionRunner, _ l10n: Localizer
    ) -> CommandOutcome {
        guard let world = session.history?.world, let tip = session.history?.branch.tip else {
            return .failed(message: ErrorFormatter(l10n).message(.noCluster))
        }
        if session.history?.isAtTip == true, let reason = session.stopReason(l10n) {
            return .failed(message: reason)
        }
        let tick = driver.greeting.tick * 1_000
        var end = world.now
        switch command {
        case .step(let count, .event):
            for _ in 0..<min(count, Self.stepLimit) {
                guard move(&session), !session.hasStoppingFinding else { break }
            }
            return .advanced(until: nil)
        case .runUntil(let condition, let limit):
            if let refusal = world.refusal(toAwait: condition) {
                return .failed(message: ErrorFormatter(l10n).message(refusal))
            }
            let span: Duration = min(limit, Command.patience)
            end = world.now + span
            if let stop = run(&session, until: condition, by: end, isTickByTick: isTickByTick) {
                return .advanced(until: stop)
            }
            let message = l10n.say("notice.notWithin", "condition" => condition, "span" => span)
            return session.hasStoppingFinding ? .advanced(until: nil) : .failed(message: message)
        case .step(let count, .tick):
            end = VirtualTime(
                microseconds: (end.microseconds / Int64(tick) + Int64(min(count, 1_000_000)))
                    * Int64(tick))
        case .run(let span): end = world.now + span
        default: break
        }
        guard end <= tip.time + Command.patience else {
            return .failed(message: l10n.say("live.tooFar", "span" => Command.patience))
        }
        while move(&session, until: end), !session.hasStoppingFinding {}
        if failure == nil, !session.hasStoppingFinding { session.history?.advance(to: end) }
        return .advanced(until: nil)
    }

    /// Makes the next move of the branch, or extends the branch.
    /// - Returns: false if nothing happens by `end`.
    func move(_ session: inout SessionRunner, until end: VirtualTime? = nil) -> Bool {
        guard session.history?.isAtTip == false else { return extend(&session, until: end) }
        if let end, let next = session.history?.nextStepTime(), next > end { return false }
        return session.history?.stepForward() == true
    }

    func extend(_ session: inout SessionRunner, until end: VirtualTime?) -> Bool {
        guard failure == nil else { return false }
        do { return try driver.advance(&session, until: end) } catch {
            failure = error
            return false
        }
    }
}

extension SessionRunner {
    var hasStoppingFinding: Bool { history?.world.stoppingFinding != nil }

    /// Why nothing can happen at the cursor; nil unless a finding has stopped the cluster there.
    fileprivate func stopReason(_ l10n: Localizer) -> String? {
        guard hasStoppingFinding else { return nil }
        return l10n.say(
            "live.stopped", "back" => l10n.key(.stepBack), "goOn" => l10n.key(.overrule))
    }
}

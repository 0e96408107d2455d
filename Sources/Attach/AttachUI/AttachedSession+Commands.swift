import AttachCore
import AttachReports
import Narrators
import RaftSim
import Visualizer

/// Lines that the user typed, or that a key stands for.
extension AttachedSession {
    package func takes(_ word: String) -> Bool {
        ScheduleParser.commandNames.contains(word)
            || ["first", "cluster", "rebuild"].contains(word)
    }

    package func refusal(ofCommand name: String, _ l10n: Localizer) -> String? {
        CommandTranslator.refusal(ofCommand: name, driver.greeting, l10n)
    }

    package func refusal(of action: Action, _ l10n: Localizer) -> String? {
        let commands: [Action: String] = [
            .propose: "propose", .proposeTen: "propose", .freeze: "freeze", .thaw: "thaw",
            .transfer: "transfer", .members: "change", .addNode: "add", .alignTimers: "timers",
            .spreadTimers: "timers",
        ]
        return commands[action].flatMap { refusal(ofCommand: $0, l10n) }
    }

    package func perform(_ line: String, in model: inout Model) -> Bool {
        let words = line.split(separator: " ").map(String.init)
        do throws(ScheduleError) {
            if words == ["rebuild"] {
                requestBuild(in: &model)
            } else if words.first == "cluster" {
                // Options that the line omits keep their values.
                let text = (["\(driver.setup)"] + words.dropFirst()).joined(separator: " ")
                restart(
                    with: try ScheduleParser.schedule(text, defaultSetup: driver.setup).setup,
                    in: &model)
            } else {
                let parsed = try AttachedLine(
                    line[...], nodeCount: driver.setup.nodeCount, prefersScript: true)
                if case .script(let script) = parsed { return perform(script, in: &model) }
                // The model says what is wrong with a client command, as in a simulation.
                let isScan = driver.setup.hasStore && words.dropFirst(2) == ["scan"]
                if words.first == "propose", !isScan,
                    words.dropFirst(2).first.map(isOperation) == true
                {
                    return false
                }
                act(parsed, line, in: &model)
            }
        } catch {
            guard let word = words.first, takes(word), !line.hasPrefix("run until") else {
                return false
            }
            model.showNotice(AttachNarrator(model.l10n).message(error), of: line, isError: true)
        }
        return true
    }

    /// Whether a client command of the script language begins with this word.
    private func isOperation(_ word: String) -> Bool {
        ["put", "get", "delete", "scan", "batch", "raw"].contains(word)
    }

    /// - Returns: false if the line does not concern the nodes.
    private func perform(_ line: SessionLine, in model: inout Model) -> Bool {
        let command = line.command
        // An attached node has no unsynced writes that `keep=` could apply to.
        let text = if case .crash(let node, _, _) = command { "crash \(node)" } else { "\(line)" }
        switch command {
        case .format, .narration, .branch, .stopWhen, .stopOff: return false
        case .set(let settings)
        where settings.allSatisfy({ OptionRow.displayOptionNames.contains($0.name) }):
            return false
        case _ where line.moment != nil:
            model.showNotice(model.l10n.say("live.noMoment"), of: text, isError: true)
        case .goOn: resume(in: &model)
        case .step(let count, .event): step(count: count, in: &model)
        case .step(let count, .tick):
            let tick = driver.greeting.tick * 1_000
            let ticks = model.world.now.microseconds / tick + min(count, 1_000_000)
            run(until: VirtualTime(microseconds: ticks * tick), in: &model)
        case .run(let span): run(until: model.world.now + span, in: &model)
        case .runUntil(let condition, let limit): run(until: condition, within: limit, in: &model)
        default: act(.script(line), text, in: &model)
        }
        return true
    }

    /// Runs a line at the cursor, and reports the result.
    private func act(_ line: AttachedLine, _ text: String, in model: inout Model) {
        let l10n = model.l10n
        if let reason = refusal(ofCommand: line.name, l10n) ?? stopReason(in: model) {
            return model.showNotice(reason, of: text, isError: true)
        }
        var runner = model.runner
        guard let cluster = try? driver.cluster(in: &runner), let world = runner.history?.world
        else { return }
        let translator = CommandTranslator(cluster: cluster, world: world, l10n: l10n)
        let commands: [ClusterCommand]
        do { commands = try translator.commands(for: line) } catch {
            return model.showNotice(error.reason, of: text, isError: true)
        }
        let check = CommandCheck(l10n)
        if let reason = commands.lazy.compactMap({ check.refusal(of: $0, in: cluster) }).first {
            return model.showNotice(reason, of: text, isError: true)
        }
        run(commands.map(SessionCommand.run), text, in: &model)
        runner = model.runner
        if let command = commands.first, let after = try? driver.cluster(in: &runner),
            let reason = check.shortfall(of: command, from: cluster, to: after)
        {
            model.showNotice(reason, of: text, isError: true)
        }
    }

    private func resume(in model: inout Model) {
        guard model.world.stoppingFinding != nil else {
            return model.showError(model.l10n.say("disabled.noInvariantIsBroken"))
        }
        run([.resume], model.l10n.say("live.wentOn"), in: &model)
    }

    private func run(_ commands: [SessionCommand], _ text: String, in model: inout Model) {
        let parent = model.history.branch
        let isAimed = text.split(separator: " ").dropFirst().contains {
            AttachedLine.nodeWords[$0] != nil || $0.hasPrefix("m") && Int($0.dropFirst()) != nil
        }
        model.drive { runner in
            do throws(ClusterDriver.Failure) {
                if isAimed, commands.count == 1, commands != [.resume] {
                    try driver.run(commands[0], aim: text, in: &runner)
                } else {
                    try driver.run(commands, in: &runner)
                }
            } catch {
                failure = error
            }
        }
        if model.history.current == parent.id {
            model.showNotice(text)
        } else {
            let names: (String, String) = (model.history.branch.name, parent.name)
            model.showNotice(
                model.l10n.say("notice.newBranch", ["branch": names.0, "parent": names.1]), of: text
            )
        }
        announce(in: &model)
    }

    /// Why nothing can happen at the cursor; nil unless a finding has stopped the cluster there.
    func stopReason(in model: Model) -> String? {
        guard model.world.stoppingFinding != nil else { return nil }
        let l10n = model.l10n
        return l10n.say("live.stopped", ["back": l10n.key(.stepBack), "goOn": l10n.key(.overrule)])
    }
}

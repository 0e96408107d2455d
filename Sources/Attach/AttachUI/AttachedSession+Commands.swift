import AttachCore
import AttachReports
import Narrators
import RaftSim
import UIState
import Visualizer

/// Lines that the user typed, or that a key stands for.
extension AttachedSession {
    package func check(_ line: String) -> OwnLine? {
        let words: [Substring] = line.split(separator: " ")
        guard let keyword = words.first, AttachedRunner.takes(String(keyword)) else { return nil }
        // A node that doesn't exist, or a missing argument, is no typo worth keeping the line for.
        var parser = ScheduleParser(line[...], nodeCount: Int(NodeID.max.rawValue))
        return words.count == 1 || (try? parser.command()) != nil ? .valid : .mistyped
    }

    package func refusal(ofCommand name: String, _ l10n: Localizer) -> String? {
        name == "rules"
            ? l10n.say("live.noRules")
            : CommandTranslator.refusal(ofCommand: name, driver.greeting, l10n)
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
        if words == ["rebuild"] {
            requestBuild(in: &model)
            return true
        }
        guard words.first == "cluster" else { return false }
        // Options that the line omits keep their values.
        let text = (["\(driver.setup)"] + words.dropFirst()).joined(separator: " ")
        do {
            let schedule = try ScheduleParser.schedule(text, defaultSetup: driver.setup)
            if !schedule.commands.isEmpty {
                model.state.showError(model.l10n.say("live.oneAtATime"))
            } else if schedule.setup.hasStore, !driver.greeting.hasStore {
                model.state.showError(model.l10n.say("live.noStore"))
            } else {
                restart(with: schedule.setup, in: &model)
            }
        } catch {
            model.state.showNotice(
                AttachNarrator(model.l10n).message(error), of: line, isError: true)
        }
        return true
    }
}

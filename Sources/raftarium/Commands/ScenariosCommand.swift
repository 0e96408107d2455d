import ArgumentParser
import ContentLibrary
import Localization
import Narrators
import TerminalUI

/// `raftarium scenarios`: the library of lessons.
struct ScenariosCommand: ParsableCommand, ValidatedCommand {
    static let configuration = CommandConfiguration(named: "scenarios", aliases: ["lessons"])

    @Flag(help: .say("cli.scenarios.text"))
    var text = false

    @OptionGroup var language: LanguageOptions

    @Argument(help: .say("cli.scenarios.name"), completion: ArgumentCompletions.lessons)
    var name: String?

    func validateOptions() throws {
        try reject(say("cli.scenarios.noName"), if: text && name == nil)
    }

    func run() throws {
        if text, let name {
            guard let scenario = ScenarioLibrary.named(name) ?? ScenarioLibrary.titled(name) else {
                throw refusal(
                    say("cli.scenarios.noScenario", "name" => name), name,
                    ScenarioLibrary.all.map(\.name))
            }
            return printOut(scenario.text, terminator: "")
        }
        let groups: [ScenarioGroup] =
            name.map { [ScenarioLibrary.group(named: $0)].compactMap(\.self) }
            ?? ScenarioLibrary.groups
        guard !groups.isEmpty, let first = ScenarioLibrary.groups.first?.scenarios.first else {
            throw refusal(
                say("cli.scenarios.noGroup", "name" => name ?? ""), name ?? "",
                ScenarioLibrary.groups.map(\.name))
        }
        let width = groups.flatMap(\.scenarios).map(\.name.count).max() ?? 0
        for group in groups {
            printOut("\(group.name): \(group.summary)")
            for scenario in group.scenarios {
                printOut("  \(TextMetrics.pad(scenario.name, columns: width))  \(scenario.summary)")
            }
            printOut("")
        }
        printOut(say("cli.scenarios.open", "name" => first.name))
        if name == nil { printOut(say("cli.scenarios.search")) }
    }

    /// Reports an unknown name and suggests existing ones.
    private func refusal(_ what: String, _ name: String, _ names: [String]) -> ExitCode {
        let list = names.joined(separator: ", ")
        let advice =
            NameSuggestion.question(for: name, among: names)
            ?? (names.count > 20
                ? say("cli.suggestion.scenarios") : say("cli.suggestion.all", "names" => list))
        return reportError("\(what); \(advice)")
    }
}

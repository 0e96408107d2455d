import Narrators
import TestSupport
import Testing

/// Tables in the docs are generated from the program's own, so that they cannot go out of date.
@Suite("Generated tables in the docs", .serialized)
struct DocTableTests {
    /// A table, and the doc that has it between markers.
    struct List: CustomTestStringConvertible {
        let name: String
        let page: String
        let text: String

        var testDescription: String { name }
    }

    static let lists: [List] = {
        let words = Localizer()
        return [
            list("prompt", "Keys", words.promptAsMarkdown),
            list("commands", "Scripts", words.commandsAsMarkdown),
            list("conditions", "Scripts", words.conditionsAsMarkdown),
            list("options", "Scripts", words.optionsAsMarkdown),
            list("keys", "Keys", words.keysAsMarkdown),
            list("symbols", "ScreenReference", words.symbolsAsMarkdown),
            list("differences", "Differences", words.differencesAsMarkdown),
            list("bugs", "InjectedBugs", words.bugsAsMarkdown),
            list("rule-sets", "Differences", words.ruleSetsAsMarkdown),
        ]
    }()

    private static func list(_ name: String, _ page: String, _ text: String) -> List {
        List(name: name, page: "Sources/Documentation/Guide/\(page).md", text: text)
    }

    @Test("each table is up to date (UPDATE=1 rewrites it)", arguments: lists)
    func current(_ list: List) throws {
        try expectGeneratedSection(list.name, in: list.page, toBe: list.text)
    }
}

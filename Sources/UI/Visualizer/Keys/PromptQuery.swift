import Narrators
import RaftSim

/// A command that the prompt and linear mode accept besides script commands. A query changes
/// only what the user looks at, so it is not recorded.
///
/// `show` runs a query on the screen; `tell` answers it as text in linear mode. If a query has only
/// `show`, linear mode runs that too and reports what changed.
struct PromptQuery: Sendable {
    /// The words after the query's name, and the whole line as it was typed.
    typealias Arguments = (words: [String], line: String)
    /// Returns false if the arguments are invalid.
    typealias ScreenHandler = @Sendable (inout Model, Arguments) -> Bool
    /// Returns nil if the arguments are invalid.
    typealias LinearHandler = @Sendable (inout LinearApp, [String]) -> [String]?

    let usage: String
    let example: String
    /// Words that may follow, for completion.
    private(set) var keywords: [String] = []
    private(set) var show: ScreenHandler?
    /// How many arguments linear mode accepts, and the function that answers the query there.
    private(set) var linearAnswer: (count: ClosedRange<Int>, answer: LinearHandler)?

    /// Which part of its line may name nodes; nil if none does.
    private var nodes: (afterWords: Int, form: NodeNames.Form)?

    var name: String { String(usage.prefix { $0 != " " }) }

    init(_ usage: String, example: String, offers: [String] = [], show: @escaping ScreenHandler) {
        (self.usage, self.example, self.keywords, self.show) = (usage, example, offers, show)
    }

    init(_ usage: String, _ count: ClosedRange<Int>, answer: @escaping LinearHandler) {
        (self.usage, example, linearAnswer) = (usage, usage, (count, answer))
    }

    /// A query that works like a mode: it reads the model and its arguments, and returns effects,
    /// or nil if the arguments are invalid.
    static func withEffects(
        _ usage: String, example: String,
        _ effects: @escaping @Sendable (Model, [String]) -> [Effect]?
    ) -> PromptQuery {
        PromptQuery(usage, example: example) { model, arguments in
            guard let effects = effects(model, arguments.words) else { return false }
            model.apply(effects)
            return true
        }
    }

    /// The same query with an answer of its own in linear mode.
    func linear(_ count: ClosedRange<Int>, answer: @escaping LinearHandler) -> PromptQuery {
        var query = self
        query.linearAnswer = (count, answer)
        return query
    }

    /// The same query, whose line may name nodes after its first words.
    func namingNodes(as form: NodeNames.Form = .words, afterWords count: Int = 1) -> PromptQuery {
        var query = self
        query.nodes = (count, form)
        return query
    }

    /// The arguments of a typed line, with IDs in place of the names of nodes.
    func arguments(of typed: String, _ names: NodeNames) -> Arguments {
        var line: String = typed
        if let nodes {
            let rest: Substring = typed.after(words: nodes.afterWords)
            line = typed.dropLast(rest.count) + names.resolving(String(rest), as: nodes.form)
        }
        return (line.split(separator: " ").dropFirst().map(String.init), line)
    }

    static let screenQueries: [PromptQuery] = table.filter { $0.show != nil }
    static let linearQueries: [PromptQuery] = table.filter { $0.linearAnswer != nil }

    static func screenQuery(named name: String) -> PromptQuery? {
        screenQueries.first { $0.name == name }
    }

    static func linear(named name: String) -> PromptQuery? {
        linearQueries.first { $0.name == name }
    }

    /// Whether linear mode accepts this many arguments. If not, the line may be a script command.
    func takes(_ rest: [String]) -> Bool { linearAnswer?.count.contains(rest.count) ?? false }

    /// Words that may complete the last word of a line.
    static func completions(of line: String) -> [String] {
        let words = line.split(separator: " ", omittingEmptySubsequences: false)
        guard let last = words.last else { return [] }
        let isWhy = words.count > 1 && words[0] == "why"
        let candidates =
            isWhy
            ? WhyQuestion.completions(after: words.dropFirst().dropLast().map(String.init))
            : words.count < 2
                ? screenQueries.map { $0.name }
                : screenQuery(named: String(words[0]))?.keywords ?? []
        return candidates.filter { $0.hasPrefix(last) && $0 != last }
    }
}

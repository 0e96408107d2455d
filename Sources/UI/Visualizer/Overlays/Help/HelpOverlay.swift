import Narrators
import RaftSim
import TerminalUI

/// The list of keys. Typing searches the help, and enter does what the best result offers.
struct HelpOverlay: KeyedOverlay {
    static let action = Action.help

    private(set) var question: String
    private var offset = 0

    init(question: String) { self.question = question }
    init(in model: Model) { self.init(question: "") }

    var effectsOfOpening: [Effect] { [.searchHelp(question)] }

    mutating func handle(_ key: Key, in model: Model) -> [Effect]? {
        let isSearching = !question.isEmpty
        let closingKeys: [Key] = [.character("q"), .character("?")]
        if !isSearching, closingKeys.contains(key.halfWidth) { return [.close] }
        switch key {
        case .escape where isSearching: return search(for: "")
        case .enter where isSearching: return view(model).offer.map { accept($0, in: model) } ?? []
        case .escape, .enter, .control("c"): return [.close]
        case .control("u") where isSearching: return search(for: "")
        case .backspace: return search(for: String(question.dropLast()))
        case .character(let character): return append(String(character))
        case .up, .down, .pageUp, .pageDown:
            // The last search may have made the page shorter.
            let last = view(model).lastOffset(on: model.size)
            let new = PageKeys.offset(min(offset, last), after: key, on: model.size)
            offset = min(new ?? offset, last)
            return []
        default: return nil
        }
    }

    mutating func handle(paste text: String, in model: Model) -> [Effect]? {
        append(text.replacing("\n", with: " "))
    }

    func render(_ model: Model, in screen: Rect, on buffer: inout ScreenBuffer) {
        view(model).render(in: screen, on: &buffer)
    }

    func spoken(in app: inout LinearApp) -> [String] {
        let help = LinearHelp(app.l10n)
        return question.isEmpty ? help.overview() : help.answer(on: question, in: app.model)
    }

    private func view(_ model: Model) -> HelpView {
        HelpView(model: model, offset: offset, filter: question)
    }

    private mutating func append(_ text: String) -> [Effect] {
        offset = 0
        return search(for: question + text.withPlainSpaces)
    }

    private mutating func search(for new: String) -> [Effect] {
        question = new
        return [.searchHelp(new)]
    }

    /// Performs what a result offers; if that is not possible, the help stays open.
    private func accept(_ offer: HelpReply.Offer, in model: Model) -> [Effect] {
        switch offer {
        case .lesson(let name): return [.close, .runLine("lessons \(name)")]
        case .run(let line): return [.close, .runLine(line)]
        case .type(let line): return draft(line)
        case .act(let action): return accept(action, in: model)
        case .press(let key):
            let action = Action.allCases.first { action in
                model.preferences.keyMap.bindings(to: action).contains { $0.name == key }
            }
            return action.map { accept($0, in: model) } ?? []
        }
    }

    /// An action that would change the cluster or quit goes into the prompt, to be confirmed.
    private func accept(_ action: Action, in model: Model) -> [Effect] {
        guard !action.onlyMoves else { return [] }
        if action == .quit { return draft("quit") }
        let asksItself = [.propose, .partition, .menu].contains(action)
        if action.row.group == .cluster, !asksItself, let command = action.command(in: model) {
            return draft(command.description)
        }
        return [.close, .trigger(action)]
    }

    private func draft(_ line: String) -> [Effect] {
        let isComplete: Bool = !line.hasSuffix(" ")
        return [
            .close,
            .open(isComplete ? Prompt(.command, suggestion: line) : Prompt(.command, text: line)),
        ]
    }
}

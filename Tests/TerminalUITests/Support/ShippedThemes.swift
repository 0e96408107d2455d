import Localization

@testable import TerminalUI

extension Theme {
    /// The names of the built-in themes that have colors.
    static let colored: [String] = BuiltInThemes.all.map(\.name).filter { $0 != "mono" }

    /// A built-in theme and those that it inherits from, nearest first.
    static func sources(of name: String) -> [TOMLTable] {
        guard let found = BuiltInThemes.all.first(where: { $0.name == name }) else { return [] }
        let table = TOMLTable.valid(found.toml)
        return [table] + sources(of: table["inherits"]?.text ?? "")
    }

    static func shipped(_ name: String) -> (theme: Theme, problems: [ThemeProblem]) {
        let sources: [TOMLTable] = sources(of: name)
        return Theme.resolve(sources[0], inheriting: Array(sources.dropFirst()))
    }

    func style(
        _ role: StyleRole, _ modifiers: Modifiers = [], under overlay: StyleRole? = nil,
        at depth: ColorDepth
    ) -> Style {
        var cell = Cell(scalar: "x", width: 1, style: role, modifiers: modifiers)
        cell.overlay = overlay
        return style(of: cell, depth: depth)
    }
}

extension StyleRole {
    /// The colors of five candidates who compete for a term.
    static let rivalCandidates: [StyleRole] = [
        .roleCandidate, .messageVote, .notice, .logTerm2, .logTerm6,
    ]
}

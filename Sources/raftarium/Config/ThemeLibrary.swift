import Localization
import Narrators
import Platform
import TerminalUI
import UIState
import Visualizer

/// All themes by name: the built-in ones, and the user's own from a folder.
///
/// A user's theme overrides a built-in one of the same name, and may inherit from it.
struct ThemeLibrary {
    private(set) var entries: [ThemeChoices.Entry] = []
    /// The user's themes that cannot be read, each with the reason.
    private(set) var broken: [(name: String, reason: String)] = []
    /// Unusable entries in theme files, each with its location. Those themes still work.
    private(set) var problems: [String] = []
    /// All theme files, the user's own first.
    private let files: [File]
    private let folder: URL?

    private struct File {
        let name: String
        /// The file's name in messages.
        let path: String
        let isOwn: Bool
        let table: TOMLTable
        /// The lines that could not be read.
        let errors: [TOMLError]

        init(name: String, path: String, toml: String, isOwn: Bool) {
            (self.name, self.path, self.isOwn) = (name, path, isOwn)
            (table, errors) = TOMLTable.readSkippingErrors(toml)
        }

        func location(of key: String) -> String { table.place(of: key, in: path) }
    }

    /// - Parameter folder: the user's themes. If nil or empty, only the built-in ones are loaded.
    init(folder: URL? = nil) {
        self.folder = folder
        let names = folder.flatMap { try? FileManager.default.contentsOfDirectory(atPath: $0.path) }
        let urls = (names ?? []).compactMap { folder?.appendingPathComponent($0) }
        var own: [File] = []
        for url in urls.sorted(by: { $0.path < $1.path }) where url.pathExtension == "toml" {
            let name = url.deletingPathExtension().lastPathComponent
            do throws(ReadError) {
                let toml = try ScriptFile.settings(in: url.path)
                own.append(File(name: name, path: url.path, toml: toml, isOwn: true))
            } catch {
                broken.append((name, error.message(file: url.path)))
            }
        }
        let builtIn = BuiltInThemes.all.map { name, toml in
            File(name: name, path: "\(name).toml", toml: toml, isOwn: false)
        }
        files = own + builtIn
        for file in builtIn where !own.contains(where: { $0.name == file.name }) { add(file) }
        for file in own { add(file) }
    }

    var names: [String] { entries.map(\.name) }

    func named(_ name: String) -> ThemeChoices.Entry? { entries.first { $0.name == name } }

    /// Explains why there is no theme of that name, and suggests valid names.
    func errorMessage(_ name: String) -> String {
        if let broken = broken.first(where: { $0.name == name }) { return broken.reason }
        if name.contains("/") || name.hasSuffix(".toml") {
            let stem = URL(fileURLWithPath: name).deletingPathExtension().lastPathComponent
            let file = (folder ?? ConfigFolder().themes).appendingPathComponent("\(stem).toml")
            return say("cli.theme.isFile", "file" => file.path, "theme" => stem)
        }
        guard let nearest = NameSuggestion.candidates(name, among: names).first else {
            return say(
                "cli.theme.noneOf", "theme" => name, "names" => names.joined(separator: ", "))
        }
        return say("cli.theme.noneBut", "theme" => name, "nearest" => nearest)
    }

    private mutating func add(_ file: File) {
        let syntaxErrors = file.errors.map {
            "\(file.path):\($0.line): \(l10n.catalog.sentence($0))"
        }
        if let first = syntaxErrors.first, file.table.values.isEmpty {
            return broken.append((file.name, first))
        }
        problems += syntaxErrors
        let (theme, found) = Theme.resolve(file.table, inheriting: bases(of: file))
        let formatter = ThemeFormatter(l10n)
        problems += found.map { "\(file.location(of: $0.path)): \(formatter.message($0))" }
        entries.append(.init(name: file.name, theme: theme, isOwn: file.isOwn))
    }

    /// The themes that a theme inherits from, nearest first. A user's theme that names no base
    /// inherits from the default theme of its kind.
    private mutating func bases(of file: File) -> [TOMLTable] {
        var bases: [TOMLTable] = []
        // Each file is used at most once, so that inheritance cycles end.
        var used = [file.path]
        let defaultBase = file.table["kind"]?.text == "light" ? "default-light" : "default-dark"
        var next = file.table["inherits"]?.text ?? (file.isOwn ? defaultBase : nil)
        while let base = next {
            guard let found = files.first(where: { $0.name == base && !used.contains($0.path) })
            else {
                let nearest = SpellingSuggester.nearest(to: base, among: files.map(\.name))
                let reason =
                    nearest.map { say("cli.theme.noBaseBut", "base" => base, "nearest" => $0) }
                    ?? say("cli.theme.noBase", "base" => base)
                problems.append("\(file.location(of: "inherits")): inherits: \(reason)")
                break
            }
            used.append(found.path)
            bases.append(found.table)
            next = found.table["inherits"]?.text ?? (found.isOwn ? defaultBase : nil)
        }
        return bases
    }
}

extension Theme {
    /// A built-in theme, or the first one if the name is unknown.
    static func builtIn(_ name: String) -> Theme {
        let library = ThemeLibrary()
        return (library.named(name) ?? library.entries.first)?.theme ?? .plain
    }
}

import ArgumentParser
import Localization
import Narrators
import Platform

/// The program's language: the one named on the command line, or else the one set in the
/// environment, or else English.
struct ProgramLanguage {
    /// The user's own language file, which applies everywhere.
    private var own: MessageCatalog?
    /// The code or the file that `--language` names; nil if the locale has chosen the language.
    private(set) var name: String?
    /// The unusable entries of a language file, each with its file, line and key.
    private(set) var problems: [String] = []
    /// Why the requested language cannot be used at all.
    private(set) var error: String?
    /// Where the texts come from, for `raftarium info`.
    private(set) var source = "en"

    /// For the command line.
    var catalog: MessageCatalog { own?.outsideOfScreen ?? .english }

    /// Reading a shipped translation takes time, which a command that doesn't need it saves.
    func load() -> MessageCatalog { own ?? BuiltInLanguages.catalog(of: source) }

    /// For the screen of a simulated cluster.
    static let onScreen: MessageCatalog = current.load()

    /// For exports. Other people read them, so the locale doesn't choose a shipped translation.
    static var ofExports: MessageCatalog {
        current.isChosen ? onScreen : .english
    }

    /// The languages that a playground switches to if its reader's browser prefers one.
    static var alternativesInBrowser: [MessageCatalog] {
        current.isChosen ? [] : BuiltInLanguages.codes.dropFirst().map(BuiltInLanguages.catalog)
    }

    private var isChosen: Bool { name != nil || own != nil }

    /// Chosen once per process, so that errors about the command line use this language too.
    static let current = ProgramLanguage(
        arguments: CommandLine.arguments, environment: ProcessInfo.processInfo.environment)

    init(arguments: [String], environment: [String: String]) {
        let words: [String] = arguments.flatMap { $0.splitAtCopiedSpaces }
        let named: String? = Self.named(in: arguments) ?? Self.named(in: words)
        self.init(named: named, environment: environment)
    }

    /// - Parameter named: a code or a file; nil for the locale's language.
    init(named: String?, environment: [String: String]) {
        let folder = ConfigFolder(environment: environment).languages
        let preferred = named.map { [LanguageTag($0)] } ?? LanguageTag.preferred(in: environment)
        let isFile = named.map(Self.isFile) ?? false
        let found =
            isFile
            ? ProgramLanguage.file(named: named ?? "")
            : ProgramLanguage.file(for: preferred, in: folder)
        name = named
        switch found {
        case .shipped(let code): source = code
        case .own(let url): read(url)
        case nil:
            guard let named else { return }
            let codes = BuiltInLanguages.codes.joined(separator: ", ")
            error = MessageCatalog.english.say(
                "language.noSuchLanguage", "name" => named, "codes" => codes,
                "folder" => folder.path)
        }
    }

    /// Whether a value of `--language` is a path, and not a code.
    static func isFile(_ name: String) -> Bool {
        name.containsSubstring("/") || name.hasSuffix(".toml")
    }

    private mutating func read(_ url: URL) {
        let bytes: [UInt8]
        do { bytes = try ScriptFile.contents(of: url.path) } catch {
            self.error = error.message(file: url.path, in: .english)
            return
        }
        guard let toml = String(validating: bytes, as: UTF8.self) else {
            error = MessageCatalog.english.say("language.noUTF8", "file" => url.path)
            return
        }
        do throws(LanguageProblem) {
            let read = try MessageCatalog.read(toml: toml)
            own = read.catalog
            problems = read.problems.map { MessageCatalog.english.sentence($0, in: url.path) }
        } catch {
            self.error = MessageCatalog.english.sentence(error, in: url.path)
        }
        source = "\(own?.code ?? source), \(url.path)"
    }

    private enum File {
        case shipped(code: String)
        case own(URL)
    }

    private static func file(named path: String) -> File? {
        FileManager.default.fileExists(atPath: path) ? .own(URL(fileURLWithPath: path)) : nil
    }

    /// The language file that best matches `preferred`: for each tag, the longest prefix that has a
    /// file. The user's own file takes precedence over a built-in one.
    private static func file(for preferred: [LanguageTag], in folder: URL) -> File? {
        let names = (try? FileManager.default.contentsOfDirectory(atPath: folder.path)) ?? []
        let own = names.sorted().filter { $0.hasSuffix(".toml") }.map { String($0.dropLast(5)) }
        for tag in preferred {
            for range in tag.ranges {
                if let name = own.first(where: { LanguageTag($0) == range }) {
                    return .own(folder.appendingPathComponent("\(name).toml"))
                }
                let code: String? = BuiltInLanguages.codes.first { LanguageTag($0) == range }
                if let code, !tag.isTraditionalChinese { return .shipped(code: code) }
            }
        }
        return nil
    }

    /// The value of `--language`, read from the raw arguments before the parser runs.
    private static func named(in arguments: [String]) -> String? {
        for (index, argument) in arguments.enumerated() {
            if argument == "--" { return nil }
            if argument.hasPrefix("--language=") { return String(argument.dropFirst(11)) }
            if argument == "--language", index + 1 < arguments.count { return arguments[index + 1] }
        }
        return nil
    }
}

/// The localizer for the command line.
let l10n = Localizer(catalog: ProgramLanguage.current.catalog)

/// Returns the text of a message in the program's language.
func say(_ phrase: MessageKey, count: Int? = nil, _ values: MessageArgument...) -> String {
    l10n.catalog.say(phrase, count: count, values)
}

extension ArgumentHelp {
    /// An option's help text in the program's language.
    static func say(_ phrase: MessageKey) -> ArgumentHelp {
        ArgumentHelp(l10n.catalog.say(phrase))
    }
}

/// The language options that all subcommands share.
struct LanguageOptions: ParsableArguments {
    @Option(help: ArgumentHelp(say("cli.language.language"), valueName: "code|file"))
    var language: String?

    @Flag(help: .say("cli.language.printLanguage"))
    var printLanguage = false

    func validate() throws {
        if printLanguage, language == nil {
            throw CleanExit.message(english)
        }
        if let refusal = ProgramLanguage.current.error { throw ValidationError(refusal) }
        guard printLanguage else { return }
        ProgramLanguage.current.problems.forEach(printError)
        let work = ProgramLanguage.onScreen.translation.map(TranslationWork.init)
        throw CleanExit.message(work?.toml ?? english)
    }

    private var english: String { TabledCatalog(BuiltInLanguages.toml(of: "en")).text }
}

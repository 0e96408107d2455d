import Exports
import Localization
import Narrators
import Platform
import RaftSim

/// How an article's figures were made. Their folder keeps it, so that the next export needs none
/// of these options. What is nil has its default.
struct FigureLook: Codable, Equatable {
    var format: String?
    var theme: String?
    var width: Int?
    var picture: String?
    var headlines: Bool?
    /// A code, or a file's path from the article. A whole path would be published with the figures.
    var language: String?

    private static let fileName = ".raftarium.json"

    /// - Returns: nil if the folder has none.
    /// - Throws: `ExitCode(2)` after printing what is wrong with the file.
    static func read(in folder: String) throws -> FigureLook? {
        let path = "\(folder)/\(fileName)"
        guard TextFile.isRegular(path) else { return nil }
        let text: String = try ScriptFile.text(of: path)
        guard let look = try? JSONDecoder().decode(FigureLook.self, from: Data(text.utf8)),
            look.isValid
        else { throw reportError(say("cli.export.badLook", "file" => path)) }
        return look
    }

    private var isValid: Bool {
        format.map { FigureFormat(rawValue: $0) != nil } ?? true
            && picture.map { PictureKind(rawValue: $0) != nil } ?? true
            && width.map((20...500).contains) ?? true
    }

    /// Keeps what `--language` names, if anything.
    mutating func remember(_ chosen: ProgramLanguage, forArticle article: String) {
        guard let name = chosen.name else { return }
        guard ProgramLanguage.isFile(name) else {
            language = name
            return
        }
        let file = URL(fileURLWithPath: name).standardized.pathComponents
        let folder = Self.folder(of: article).pathComponents
        let shared: Int = zip(file, folder).prefix { $0 == $1 }.count
        let upward = Array(repeating: "..", count: folder.count - shared)
        language = (["."] + upward + file.dropFirst(shared)).joined(separator: "/")
    }

    private static func folder(of article: String) -> URL {
        URL(fileURLWithPath: article).standardized.deletingLastPathComponent()
    }

    /// The language of the last export; nil if it had none, or if `--language` names one now.
    /// - Throws: `ExitCode(2)` after printing why that language can't be used any more.
    func language(ofArticle article: String) throws -> MessageCatalog? {
        guard var name = language, ProgramLanguage.current.name == nil else { return nil }
        if ProgramLanguage.isFile(name) {
            name = Self.folder(of: article).appendingPathComponent(name).standardized.path
        }
        let found = ProgramLanguage(named: name, environment: ProcessInfo.processInfo.environment)
        if let error = found.error { throw reportError("\(Self.fileName): \(error)") }
        found.problems.forEach(printError)
        return found.load()
    }

    func save(in folder: String) throws {
        guard self != FigureLook() else { return }
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.prettyPrinted, .sortedKeys]
        let text = String(decoding: try encoder.encode(self), as: UTF8.self)
        try TextFile.replace("\(folder)/\(Self.fileName)", with: text + "\n")
    }
}

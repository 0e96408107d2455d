import Exports
import Platform

/// An article and the folder of figures beside it. Writing them again replaces only what an earlier
/// export wrote and nobody has changed.
struct MarkdownFiles {
    let path: String

    /// `notes-figures` for `notes.md`.
    var folderName: String {
        let name: String = URL(fileURLWithPath: path).lastPathComponent
        return name.dropLast(name.hasSuffix(".md") ? ".md".count : 0) + "-figures"
    }

    /// With its closing slash; empty for the current folder.
    private var parent: String { path.lastIndex(of: "/").map { String(path[...$0]) } ?? "" }

    private var folder: String { parent + folderName }

    /// - Returns: the user's own text before and after the article.
    /// - Throws: `ExitCode(2)` after printing why the file must stay as it is.
    @discardableResult
    func checkArticle() throws -> (before: String, after: String) {
        guard SignedFiles.exists(parent + ".") else {
            let reason = SystemError(code: errno)
            throw reportError(say("cli.file.unwritable", ["file": path, "reason": reason]))
        }
        guard SignedFiles.exists(path), SignedFiles.contents(of: path) != "" else {
            return ("", "")
        }
        guard let own = SignedFiles.contents(of: path).flatMap(SignedText.surroundings) else {
            throw reportError(say("cli.export.notOurs", ["file": path]))
        }
        return own
    }

    /// - Throws: `ExitCode(2)`. If a file of the user's is in the way, nothing is written.
    func write(_ article: MarkdownArticle) throws {
        let own = try checkArticle()
        let figures: [String] = article.figures.map { "\(folder)/\($0.name)" }
        try SignedFiles.save(Array(zip(figures, article.figures.map(\.svg))), creating: folder)
        try TextFile.replace(path, with: own.before + SignedText.signing(article.text) + own.after)
        for name in (try? FileManager.default.contentsOfDirectory(atPath: folder)) ?? [] {
            // A figure that the user has renamed is theirs.
            let hasOurName: Bool = ["page-.svg", "ladder-.svg"].contains(
                name.filter { !$0.isNumber })
            let file = "\(folder)/\(name)"
            if hasOurName, !figures.contains(file), SignedFiles.isOurs(file) { unlink(file) }
        }
    }
}

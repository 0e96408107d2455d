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

    private var folder: String {
        (path.lastIndex(of: "/").map { String(path[...$0]) } ?? "") + folderName
    }

    /// - Returns: the user's own text before and after the article.
    /// - Throws: `ExitCode(2)` after printing why the file must stay as it is.
    @discardableResult
    func checkArticle() throws -> (before: String, after: String) {
        guard exists(path), contents(of: path) != "" else { return ("", "") }
        guard let own = contents(of: path).flatMap(SignedText.surroundings) else {
            throw reportError(say("cli.export.notOurs", ["file": path]))
        }
        return own
    }

    /// - Throws: `ExitCode(2)`. If a file of the user's is in the way, nothing is written.
    func write(_ article: MarkdownArticle) throws {
        let own = try checkArticle()
        let figures: [String] = article.figures.map { "\(folder)/\($0.name)" }
        if let foreign = figures.first(where: { exists($0) && !isOurs($0) }) {
            throw reportError(say("cli.export.notOurs", ["file": foreign]))
        }
        guard mkdir(folder, 0o777) == 0 || errno == EEXIST else {
            let reason = SystemError(code: errno)
            throw reportError(say("cli.file.unwritable", ["file": folder, "reason": reason]))
        }
        for (file, figure) in zip(figures, article.figures) {
            try TextFile.replace(file, with: SignedText.signing(figure.svg))
        }
        try TextFile.replace(path, with: own.before + SignedText.signing(article.text) + own.after)
        for name in (try? FileManager.default.contentsOfDirectory(atPath: folder)) ?? [] {
            // A figure that the user has renamed is theirs.
            let hasOurName: Bool = ["page-.svg", "ladder-.svg"].contains(
                name.filter { !$0.isNumber })
            let file = "\(folder)/\(name)"
            if hasOurName, !figures.contains(file), isOurs(file) { unlink(file) }
        }
    }

    private func isOurs(_ figure: String) -> Bool {
        contents(of: figure).flatMap(SignedText.surroundings).map { $0 == ("", "") } ?? false
    }

    private func exists(_ file: String) -> Bool {
        var status = stat()
        return lstat(file, &status) == 0
    }

    /// Nil for anything but a regular file in UTF-8.
    private func contents(of file: String) -> String? {
        guard TextFile.isRegular(file), let bytes = FileManager.default.contents(atPath: file)
        else { return nil }
        let text = String(decoding: bytes, as: UTF8.self)
        return text.utf8.elementsEqual(bytes) ? text : nil
    }
}

import Exports
import Platform

/// An article and its folder of figures, as they are on disk.
///
/// An untouched article is rewritten. An edited one is its author's, and only its figures change.
/// So is one with several stories, or with another story and any text of the author's.
struct MarkdownFiles {
    /// What the author has to know about an export.
    struct Report {
        var notes: [String] = []
        /// The Markdown of the pages that an edited article lacks.
        var additions = ""
        var hasRewrittenText = false
    }

    private let path: String
    /// With its closing slash; empty for the current folder.
    private let parent: String
    private let text: String
    private let links: [FigureLink]
    /// The author's text around an untouched or new article; nil if it has been edited.
    private let surroundings: (before: String, after: String)?

    /// A file that marks a folder whose article was moved away, and may still link to it.
    private static let sharedMarker = ".shared"

    /// - Throws: `ExitCode(2)` after printing why nothing can be exported to this file.
    init(path: String) throws {
        self.path = path
        parent = path.lastIndex(of: "/").map { String(path[...$0]) } ?? ""
        guard SignedFiles.exists(parent + ".") else {
            let reason = SystemError(code: errno)
            throw reportError(say("cli.file.unwritable", ["file": path, "reason": reason]))
        }
        let exact: String? = SignedFiles.exists(path) ? SignedFiles.contents(of: path) : ""
        text = exact ?? Self.text(of: path)
        links = FigureLink.all(in: text)
        let articleCount: Int = SignedText.count(in: text)
        surroundings =
            exact == ""
            ? ("", "") : articleCount == 1 ? exact.flatMap(SignedText.surroundings) : nil
        guard exact == "" || articleCount > 0 || !linkedFolders.isEmpty else {
            throw reportError(say("cli.export.notOurs", ["file": path]))
        }
    }

    /// - Throws: `ExitCode(2)`. If a file of the user's is in the way, nothing is written.
    func write(_ article: MarkdownArticle) throws -> Report {
        guard let (before, after) = surroundings else { return try refreshFigures(of: article) }
        let folder: String = ownFolder
        let stored: [FigureName: String] = figures(in: folder)
        let (formerFolder, former) = planForEditedText(of: article)
        let hasAuthorsText: Bool = !(before + after).allSatisfy {
            $0.isWhitespace || $0 == "\u{FEFF}"
        }
        let signed = FigureLink.all(in: String(text.dropFirst(before.count).dropLast(after.count)))
        if hasAuthorsText,
            !signed.contains(where: { former.matched.contains($0.name) && $0.isIn(formerFolder) })
        {
            return try refreshFigures(of: article)
        }
        let marker = "\(parent)\(folder)/\(Self.sharedMarker)"
        let otherLinks: [FigureLink] =
            FigureLink.all(in: before + after).filter { $0.isIn(folder) }
            + neighborsLinks(to: folder)
        let isOrphaned: Bool =
            !links.contains { $0.isIn(folder) }
            && stored.values.contains { SignedText.count(in: $0) > 0 }
        let isShared: Bool = isOrphaned || !otherLinks.isEmpty || SignedFiles.exists(marker)

        let plan = FigurePlan(
            article, folder: folder, keeping: isShared ? stored : [:], links: otherLinks,
            rewritesText: true)
        if isOrphaned {
            guard !plan.matched.isEmpty else {
                throw reportError(
                    say("cli.export.otherStory", ["folder": parent + folder, "file": path]))
            }
            try TextFile.replace(marker, with: "")
        }
        try save(plan.files, in: folder)
        try TextFile.replace(path, with: before + SignedText.signing(plan.text) + after)
        if !isShared {
            for name in Set(stored.keys).subtracting(plan.files.map(\.name)) where !name.isAuthors {
                if SignedFiles.isOurs(file(name, in: folder)) { unlink(file(name, in: folder)) }
            }
        }
        var notes: [String] = notes(on: folder, unmatched: plan.unmatched) + changes(in: former)
        if !isShared, !former.renumbered.isEmpty {
            let names: String = former.renumbered.map(\.description).joined(separator: ", ")
            notes.append(say("cli.export.renumbered", ["folder": parent + folder, "names": names]))
        }
        return Report(notes: notes, hasRewrittenText: true)
    }

    /// A renamed article still links to the folder with its former name, and one that was put
    /// together from several links to the folder of each.
    private func planForEditedText(of article: MarkdownArticle) -> (
        folder: String, plan: FigurePlan
    ) {
        func plan(for folder: String) -> (folder: String, plan: FigurePlan) {
            let plan = FigurePlan(
                article, folder: folder, keeping: figures(in: folder),
                links: links.filter { $0.isIn(folder) } + neighborsLinks(to: folder),
                rewritesText: false)
            return (folder, plan)
        }
        return linkedFolders.map(plan).filter { !$0.plan.matched.isEmpty }.max {
            $0.plan.matched.count < $1.plan.matched.count
        } ?? plan(for: ownFolder)
    }

    private func changes(in plan: FigurePlan) -> [String] {
        let captions: [String] = plan.changedCaptions
        return captions.isEmpty
            ? [] : [say("cli.export.changedScenes")] + captions.map { "  " + $0 }
    }

    private func refreshFigures(of article: MarkdownArticle) throws -> Report {
        let (folder, plan) = planForEditedText(of: article)
        let existing: [FigureName] = plan.files.map(\.name).filter {
            SignedFiles.exists(file($0, in: folder))
        }
        let edited: [FigureName] = existing.filter { !SignedFiles.isOurs(file($0, in: folder)) }
        let before: [FigureName: String] = figures(in: folder)
        let written = plan.files.filter { !edited.contains($0.name) }
        let changed: [FigureName] = written.filter { before[$0.name]?.hasPrefix($0.svg) == false }
            .map(\.name)
        try save(written, in: folder)

        let own: [FigureLink] = links.filter { $0.isIn(folder) }
        let linked: [FigureName] = own.map(\.name)
        var report = Report(additions: plan.additions(to: text))
        report.notes = [say("cli.export.keptText", count: changed.count, ["file": path])]
        func lines(_ names: [FigureName]) -> [String] {
            names.compactMap(plan.line).map { "  " + $0 }
        }
        if plan.matched.isEmpty { report.notes.append(say("cli.export.newStory", ["file": path])) }
        report.notes += changes(in: plan)
        // Once the author has removed its link, an old figure is no longer news.
        let unmatched: [FigureName] = plan.unmatched.filter(linked.contains)
        let unlinked: [FigureName] = existing.filter { !linked.contains($0) }
        report.notes +=
            notes(on: folder, unmatched: unmatched, edited: edited, unlinked: unlinked)
            + lines(unlinked)
        report.notes += plan.insertions.map {
            say("cli.export.newFigure", ["name": $0.name, "previous": $0.previous])
        }
        return report
    }

    private func notes(
        on folder: String, unmatched: [FigureName], edited: [FigureName] = [],
        unlinked: [FigureName] = []
    ) -> [String] {
        func list(_ names: [FigureName]) -> String? {
            names.isEmpty ? nil : names.map(\.description).joined(separator: ", ")
        }
        let folder: String = parent + folder
        return [
            list(unmatched).map {
                say("cli.export.unmatchedFigures", ["folder": folder, "names": $0])
            },
            list(edited).map { say("cli.export.editedFigures", ["folder": folder, "names": $0]) },
            list(unlinked).map {
                say("cli.export.unlinkedFigures", ["folder": folder, "names": $0])
            },
        ].compactMap(\.self)
    }

    // MARK: Folders

    /// `notes-figures` for `notes.md`.
    private var ownFolder: String {
        let name: String = URL(fileURLWithPath: path).lastPathComponent
        return name.dropLast(name.hasSuffix(".md") ? ".md".count : 0) + "-figures"
    }

    /// The folders of the exported figures that the article links to.
    private var linkedFolders: [String] {
        var folders: [String] = []
        for link in links {
            let isThere: Bool = SignedFiles.exists(parent + link.decodedFolder)
            let folder: String = !isThere && link.isIn(ownFolder) ? ownFolder : link.decodedFolder
            if !folders.contains(folder), SignedFiles.isOurs(file(link.name, in: folder)) {
                folders.append(folder)
            }
        }
        return folders
    }

    /// The links in the articles beside this one, such as its copies.
    private func neighborsLinks(to folder: String) -> [FigureLink] {
        let articles: [String] = entries(of: ".").filter {
            $0.hasSuffix(".md") || $0.hasSuffix(".markdown")
        }
        return articles.map { parent + $0 }.filter { !TextFile.isSame($0, asAnyOf: [path]) }
            .flatMap { FigureLink.all(in: Self.text(of: $0)) }.filter { $0.isIn(folder) }
    }

    private func figures(in folder: String) -> [FigureName: String] {
        let names: [FigureName] = entries(of: folder).compactMap { FigureName($0) }
        let all = Dictionary(
            uniqueKeysWithValues: names.map { ($0, Self.text(of: file($0, in: folder))) })
        let originals: [FigureStamp] = all.filter { !$0.key.isAuthors }.values.compactMap(
            FigureStamp.init(in:))
        // A file with a name of the author's is their drawing or copy, or a renamed figure.
        return all.filter { name, svg in
            guard name.isAuthors else { return true }
            guard let stamp = FigureStamp(in: svg) else { return false }
            return links.contains { $0.name == name }
                && !originals.contains(where: stamp.isOfSamePage)
        }
    }

    private func save(_ figures: [(name: FigureName, svg: String)], in folder: String) throws {
        try SignedFiles.save(
            figures.map { (file($0.name, in: folder), $0.svg) }, creating: parent + folder)
    }

    private func entries(of folder: String) -> [String] {
        (try? FileManager.default.contentsOfDirectory(atPath: parent + folder)) ?? []
    }

    private func file(_ name: FigureName, in folder: String) -> String {
        "\(parent)\(folder)/\(name)"
    }

    /// Enough of a file's text to find its links, in whatever encoding an editor has saved it.
    private static func text(of file: String) -> String {
        guard TextFile.isRegular(file) else { return "" }
        return TextEncoding.settings(in: URL(fileURLWithPath: file)) ?? ""
    }
}

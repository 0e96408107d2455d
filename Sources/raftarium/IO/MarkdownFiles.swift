import Exports
import Localization
import Narrators
import Platform

/// An article and its folder of figures, as they are on disk.
///
/// An untouched article is rewritten. An edited one is its author's, and only its figures change.
/// So is one that the author wrote first, one with several stories, and one with another story and
/// any text of the author's.
struct MarkdownFiles {
    /// What the author has to know about an export.
    struct Report {
        /// The path of the folder that has the figures.
        let folder: String
        var notes: [String] = []
        /// The Markdown of the pages that an edited article lacks.
        var additions = ""
        /// The title of its section of keys, if the one in `additions` has to replace that.
        var outdatedHandout: String?
        var hasRewrittenText = false
    }

    private let path: String
    /// With its closing slash; empty for the current folder.
    private let parent: String
    private let text: String
    private let links: [FigureLink]
    /// The author's text around an untouched or new article; nil if it has been edited.
    private let surroundings: (before: String, after: String)?
    /// The format that the user has asked for.
    private let chosenFormat: FigureFormat?
    private let images: ImageExport
    /// The format of new figures: the chosen one, the former one, or else PNG if there are any.
    private(set) var format = FigureFormat.svg
    private(set) var formerLook = FigureLook()

    /// A file that marks a folder whose article was moved away, and may still link to it.
    private static let sharedMarker = ".shared"

    /// - Throws: `ExitCode(2)` after printing why nothing can be exported to this file.
    init(path: String, format chosen: FigureFormat?, progress: ExportProgress) throws {
        self.path = path
        chosenFormat = chosen
        images = ImageExport(target: path, progress: progress)
        parent = path.lastIndex(of: "/").map { String(path[...$0]) } ?? ""
        guard SignedFiles.exists(parent + ".") else {
            let reason = SystemError(code: errno)
            throw reportError(say("cli.file.unwritable", "file" => path, "reason" => reason))
        }
        let exact: String? = SignedFiles.exists(path) ? SignedFiles.contents(of: path) : ""
        text = exact ?? Self.text(of: path)
        links = FigureLink.all(in: text)
        let articleCount: Int = SignedText.count(in: text)
        surroundings =
            exact == ""
            ? ("", "") : articleCount == 1 ? exact.flatMap(SignedText.surroundings) : nil
        let folders: [String] = linkedFolders
        guard exact == "" || articleCount > 0 || !folders.isEmpty || isAuthorsArticle else {
            throw reportError(say("cli.export.notArticle", "file" => path))
        }
        // A renamed article still links to the folder with its former name.
        let main: String = folders.contains(ownFolder) ? ownFolder : folders.first ?? ownFolder
        try readLook(of: main, formatFrom: folders + [ownFolder])
    }

    /// An article that was put together from several has a folder and a look for each story.
    /// - Throws: `ExitCode(2)` after printing what is wrong with that look.
    mutating func readLook(ofFolderWith article: @autoclosure () -> MarkdownArticle) throws {
        guard linkedFolders.count > 1 else { return }
        let (folder, plan) = planForEditedText(of: article())
        if !plan.matched.isEmpty { try readLook(of: folder, formatFrom: [folder]) }
    }

    private mutating func readLook(of folder: String, formatFrom folders: [String]) throws {
        formerLook = try FigureLook.read(in: parent + folder) ?? FigureLook()
        let former: FigureFormat? = formerLook.format.flatMap(FigureFormat.init)
        let hasPNG: Bool = folders.contains(where: hasPNGFigure)
        format = chosenFormat ?? former ?? (hasPNG ? .png : .svg)
    }

    /// Any text will do, unless it is an input that was named by mistake. A write-up may quote a
    /// log, so its name decides first.
    private var isAuthorsArticle: Bool {
        guard TextFile.isRegular(path) else { return false }
        let suffix: String = URL(fileURLWithPath: path).pathExtension.lowercased()
        if ["md", "markdown", "mdx"].contains(suffix) { return true }
        return SignedFiles.contents(of: path) != nil
            && OutputFile.protection(of: path, from: .other) == nil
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
            && stored.values.contains { SignedText.count(in: $0) > 0 || FigureStamp(in: $0) != nil }
        let isShared: Bool = isOrphaned || !otherLinks.isEmpty || SignedFiles.exists(marker)

        let plan = FigurePlan(
            article, folder: folder, keeping: isShared ? stored : [:], links: otherLinks,
            rewritesText: true, allowsRevision: false, format: format, converts: chosenFormat != nil
        )
        if isOrphaned {
            guard !plan.matched.isEmpty else {
                throw reportError(
                    say("cli.export.otherStory", "folder" => parent + folder, "file" => path))
            }
            if !SignedFiles.exists(marker) { try TextFile.replace(marker, with: "") }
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
            notes.append(
                say("cli.export.renumbered", "folder" => parent + folder, "names" => names))
        }
        return Report(folder: parent + folder, notes: notes, hasRewrittenText: true)
    }

    /// A renamed article still links to the folder with its former name, and one that was put
    /// together from several links to the folder of each.
    private func planForEditedText(of article: MarkdownArticle) -> (
        folder: String, plan: FigurePlan
    ) {
        func plan(for folder: String) -> (folder: String, plan: FigurePlan) {
            let own: [FigureLink] = links.filter { $0.isIn(folder) }
            let neighbors: [FigureLink] = neighborsLinks(to: folder)
            let plan = FigurePlan(
                article, folder: folder, keeping: figures(in: folder), links: own + neighbors,
                rewritesText: false, allowsRevision: !own.isEmpty || neighbors.isEmpty,
                format: format, converts: chosenFormat != nil)
            return (folder, plan)
        }
        return linkedFolders.map(plan).filter { !$0.plan.matched.isEmpty }.max {
            $0.plan.evidence < $1.plan.evidence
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
        try save(written, in: folder)
        let after: [FigureName: String] = figures(in: folder)
        let changed: Int = written.count {
            before[$0.name] != nil && before[$0.name] != after[$0.name]
        }

        let own: [FigureLink] = links.filter { $0.isIn(folder) }
        let linked: [FigureName] = own.map(\.name)
        let showsStory: Bool = plan.files.contains { linked.contains($0.name) }
        var report = Report(
            folder: parent + folder, additions: plan.additions(to: text, isComplete: !showsStory),
            outdatedHandout: showsStory ? plan.outdatedHandout(in: text) : nil)
        report.notes = [
            showsStory || SignedText.count(in: text) > 0
                ? say("cli.export.keptText", count: changed, "file" => path)
                : say(
                    "cli.export.ownText", count: written.count,
                    "file" => path, "folder" => parent + folder)
        ]
        func lines(_ names: [FigureName]) -> [String] {
            names.compactMap(plan.line).map { "  " + $0 }
        }
        if plan.matched.isEmpty, !before.isEmpty {
            report.notes.append(say("cli.export.newStory", "file" => path))
        }
        report.notes += changes(in: plan)
        let redescribed: [FigureName] = plan.redescribed(missingFrom: text).filter {
            linked.contains($0) && !edited.contains($0)
        }
        if !redescribed.isEmpty {
            report.notes += [say("cli.export.redescribed")] + lines(redescribed)
        }
        for (name, markdown) in showsStory ? plan.rewordings(missingFrom: text) : [] {
            report.notes += [say("cli.export.reworded", "name" => name), markdown]
        }
        // Once the author has removed its link, an old figure is no longer news.
        let unmatched: [FigureName] = plan.unmatched.filter(linked.contains)
        let unlinked: [FigureName] = existing.filter { name in
            showsStory && !linked.contains { $0.converted(to: name.format) == name }
        }
        report.notes +=
            notes(on: folder, unmatched: unmatched, edited: edited, unlinked: unlinked)
            + lines(unlinked)
        if !unmatched.isEmpty, plan.hasNewFigures {
            report.notes.append(say("cli.export.uncertain"))
        }
        report.notes += plan.insertions.map {
            say("cli.export.newFigure", "name" => $0.name, "previous" => $0.previous)
        }
        report.notes += notes(on: own, in: plan)
        return report
    }

    /// Names the links that are below the wrong caption, or that have the former format.
    private func notes(on links: [FigureLink], in plan: FigurePlan) -> [String] {
        let misplaced: [String] = plan.misplacedCaptions(among: links).map {
            say(
                "cli.export.misplacedCaption",
                "file" => path, "caption" => $0.caption, "other" => $0.above, "name" => $0.own)
        }
        let outdated: [FigureName] = links.map(\.name).filter {
            $0.format != format && plan.line(for: $0.converted(to: format)) != nil
        }
        guard !outdated.isEmpty else { return misplaced }
        let names: String = outdated.map(\.description).joined(separator: ", ")
        return misplaced + [
            say(
                "cli.export.otherFormat", "file" => path, "format" => format.rawValue,
                "names" => names)
        ]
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
                say("cli.export.unmatchedFigures", "folder" => folder, "names" => $0)
            },
            list(edited).map { say("cli.export.editedFigures", "folder" => folder, "names" => $0) },
            list(unlinked).map {
                say("cli.export.unlinkedFigures", "folder" => folder, "names" => $0)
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
            if !folders.contains(folder), isUneditedFigure(link.name, in: folder) {
                folders.append(folder)
            }
        }
        return folders
    }

    /// An image from `--svg` or `--png` has a digest too, but neither a figure's name nor a stamp.
    private func isUneditedFigure(_ name: FigureName, in folder: String) -> Bool {
        guard SignedFiles.isOurs(file(name, in: folder)) else { return false }
        return !name.isAuthors || FigureStamp(in: text(of: name, in: folder)) != nil
    }

    /// The links in the articles beside this one, such as its copies.
    private func neighborsLinks(to folder: String) -> [FigureLink] {
        let articles: [String] = entries(of: ".").filter {
            $0.hasSuffix(".md") || $0.hasSuffix(".markdown")
        }
        return articles.map { parent + $0 }.filter { !TextFile.isSame($0, asAnyOf: [path]) }
            .flatMap { FigureLink.all(in: Self.text(of: $0)) }.filter { $0.isIn(folder) }
    }

    private func hasPNGFigure(_ folder: String) -> Bool {
        figures(in: folder).contains { $0.key.format == .png && !$0.value.isEmpty }
    }

    /// The text of a figure's file. That of a PNG is its stamp.
    private func text(of name: FigureName, in folder: String) -> String {
        let path: String = file(name, in: folder)
        return name.format == .png ? StampedPNG(at: path)?.stamp ?? "" : Self.text(of: path)
    }

    private func figures(in folder: String) -> [FigureName: String] {
        let names: [FigureName] = entries(of: folder).compactMap { FigureName($0) }
        let all = Dictionary(uniqueKeysWithValues: names.map { ($0, text(of: $0, in: folder)) })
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
        let vectors = figures.filter { $0.name.format == .svg }
        let bitmaps = figures.filter { $0.name.format == .png }
        var files: [(path: String, bytes: [UInt8])] = vectors.map {
            (file($0.name, in: folder), Array(SignedText.signing($0.svg).utf8))
        }
        for (figure, png) in zip(bitmaps, try images.pngs(of: bitmaps.map(\.svg))) {
            let stamp: String = FigureStamp(in: figure.svg)?.comment ?? ""
            files.append((file(figure.name, in: folder), StampedPNG.stamping(png, with: stamp)))
        }
        try SignedFiles.save(signed: files, creating: parent + folder)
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
        return (try? ScriptFile.settings(in: file)) ?? ""
    }
}

import TerminalUI

/// Decides which file each figure of an article goes to. A name that is in use keeps its page.
package struct FigurePlan {
    /// The figures' files with their contents, both new and refreshed.
    package private(set) var files: [(name: FigureName, svg: String)] = []
    /// The story's figures whose page it no longer has.
    package private(set) var unmatched: [FigureName]
    /// The names in use that belong to its pages.
    package var matched: Set<FigureName> { Set(matches.keys) }
    /// How surely the folder is the story's. Stories with one seed share their pictures, so a
    /// file with the same caption counts twice.
    package var evidence: Int {
        matches.count + matches.values.count { $0.pages.first == $0.formerPages.first }
    }

    private let matches: [FigureName: FigureRecognizer.Match]
    private let series: String
    private let rewritesText: Bool
    private let article: MarkdownArticle
    private let folder: String
    /// The file that each figure is linked as, by its index.
    private var names: [Int: FigureName] = [:]
    /// The figure in each file. Pages that had a file each may have come to share a picture.
    private var indexes: [FigureName: Int] = [:]
    private var newFigures: Set<Int> = []
    /// The pages that an earlier export has already written or printed.
    private var knownPages: Set<String> = []

    /// - Parameters:
    ///   - stored: the files that must keep their pages, with their contents.
    ///   - links: the links into the folder that must keep theirs, even if their file is missing.
    ///   - allowsRevision: whether a file may follow a page whose caption and picture have both
    ///     changed. That would falsify another article, whose author isn't told.
    ///   - format: that of new files.
    ///   - converts: whether the files in another format get a copy in this one.
    package init(
        _ article: MarkdownArticle, folder: String, keeping stored: [FigureName: String],
        links: [FigureLink], rewritesText: Bool, allowsRevision: Bool, format: FigureFormat,
        converts: Bool
    ) {
        self.article = article
        self.folder = folder
        self.rewritesText = rewritesText
        var taken: Set<FigureName> = Set(stored.keys).union(links.map(\.name))
        let recognizer = FigureRecognizer(
            article, stored: stored, links: links, allowsRevision: allowsRevision)
        let story: FigureRecognizer.Story = recognizer.story
        (matches, unmatched) = (story.matches, story.unmatched)
        series = story.series ?? FigureStamp.digest([article.story, "\(taken.count)"])
        for (name, match) in matches.sorted(by: { $0.key < $1.key }) {
            knownPages.formUnion(match.pages)
            assign(match.figure, to: name, owner: match.pages[0])
        }
        for (name, match) in matches.sorted(by: { $0.key < $1.key }) where name.format != format {
            let copy: FigureName = name.converted(to: format)
            let isWanted: Bool = converts || taken.contains(copy)
            guard isWanted, stored[copy] == nil, matches[copy] == nil else { continue }
            assign(match.figure, to: copy, owner: match.pages[0])
            unmatched.removeAll { $0 == copy }
        }
        for (index, name) in names where indexes[name.converted(to: format)] == index {
            names[index] = name.converted(to: format)
        }
        let isFolderNew: Bool = taken.isEmpty
        for (index, figure) in article.figures.enumerated() where names[index] == nil {
            let highest: Int = taken.filter { $0.kind == figure.name.kind }.max()?.number ?? 0
            let name: FigureName =
                isFolderNew ? figure.name : FigureName(figure.name.kind ?? .page, highest + 1)
            if !isFolderNew { taken.insert(name) }
            newFigures.insert(index)
            assign(index, to: name.converted(to: format), owner: figure.pages[0].key)
        }
    }

    /// The whole article.
    package var text: String { article.blocks.map { markdown($0) + "\n\n" }.joined() }

    /// The Markdown of the pages that are new or have a new figure, with the headings that an
    /// edited article lacks.
    /// - Parameter isComplete: whether it has all pages, for an article that shows none of them.
    package func additions(to edited: String, isComplete: Bool) -> String {
        let newFigures: Set<Int> = isComplete ? Set(article.figures.indices) : newFigures
        let withNewFigure: [String] = newFigures.flatMap { article.figures[$0].pages.map(\.key) }
        let oldPages: Set<String> = knownPages.subtracting(withNewFigure)
        var heading: [String] = []
        var parts: [String] = []
        for block in article.blocks {
            switch block {
            case .heading(let text): heading = edited.containsSubstring(text) ? [] : [text]
            case .text(_, nil): break
            case .text(_, let page?) where oldPages.contains(page): break
            case .text(let text, let page?)
            where !withNewFigure.contains(page) && edited.containsSubstring(text): break
            case .figure(let index) where !newFigures.contains(index): break
            case .handout(let text, let title):
                // An author who has left the section out is not asked again until the story grows.
                let isWanted: Bool = !parts.isEmpty || edited.containsSubstring(title)
                if isWanted, !edited.containsSubstring(text) { parts.append(text) }
            case .text, .figure:
                parts += heading + [markdown(block)]
                heading = []
            }
        }
        return parts.joined(separator: "\n\n")
    }

    /// The title of "Try it yourself", if an edited article has that section with other contents.
    package func outdatedHandout(in edited: String) -> String? {
        for case .handout(let text, let title) in article.blocks
        where edited.containsSubstring(title) && !edited.containsSubstring(text) {
            return title
        }
        return nil
    }

    package var hasNewFigures: Bool { !newFigures.isEmpty }

    /// The Markdown of each reworded caption that an edited article lacks, with its file.
    package func rewordings(missingFrom edited: String) -> [(name: FigureName, markdown: String)] {
        let present: String = FigureRecognizer.letters(edited[...])
        return names.sorted { $0.key < $1.key }.flatMap { index, name in
            guard let match = matches[name], !match.formerPages.isEmpty, name.kind != .ladder else {
                return [(name: FigureName, markdown: String)]()
            }
            return article.figures[index].pages.filter { page in
                let isReworded: Bool =
                    match.pages.contains(page.key) && !match.formerPages.contains(page.key)
                let letters: String = FigureRecognizer.letters(page.caption[...])
                return isReworded && !letters.isEmpty && !present.containsSubstring(letters)
            }.map { (name, MarkdownText.paragraph($0.caption)) }
        }
    }

    /// The Markdown that shows a file; nil if it has no page.
    package func line(for name: FigureName) -> String? {
        indexes[name].map { link(to: name, article.figures[$0]) }
    }

    /// The captions whose scene is no longer the one that their figure has shown. Almost every
    /// scene changes a little with a revision, so a recording goes by its labels instead.
    package var changedCaptions: [String] {
        guard !article.hasReviewedCaptions else { return [] }
        var shown: [String: String] = [:]
        for match in matches.values {
            for page in match.pages { shown[page] = match.formerScene }
        }
        return article.figures.filter { $0.name.kind == .page }.flatMap { figure in
            figure.pages.filter { shown[$0.key] ?? figure.picture.scene != figure.picture.scene }
        }.map(\.caption).filter { !$0.isEmpty }
    }

    /// The files that show another scene now, and whose new description an edited article lacks.
    package func redescribed(missingFrom edited: String) -> [FigureName] {
        matches.filter { _, match in
            let figure: MarkdownArticle.Figure = article.figures[match.figure]
            let hasChanged: Bool = match.formerScene ?? figure.picture.scene != figure.picture.scene
            return hasChanged && !edited.containsSubstring(MarkdownText.plain(figure.gist))
        }.keys.sorted()
    }

    /// The files whose pages have other names in a new folder.
    package var renumbered: [FigureName] {
        matches.filter { name, match in
            !name.isAuthors && article.figures[match.figure].name.stem != name.stem
        }.keys.sorted()
    }

    /// The captions that are above another page's figure, each with that file and its own.
    /// - Parameter links: an article's links into the folder, in order.
    package func misplacedCaptions(among links: [FigureLink]) -> [(
        caption: String, above: FigureName, own: FigureName
    )] {
        let own: [MisplacedCaptions.Link] = links.compactMap {
            guard indexes[$0.name] != nil || unmatched.contains($0.name) else { return nil }
            return MisplacedCaptions.Link(
                name: $0.name, figure: indexes[$0.name], precedingText: $0.precedingText)
        }
        return MisplacedCaptions(of: article, among: own).all.compactMap { caption, above, figure in
            names[figure].map { (caption, above, $0) }
        }
    }

    /// The new figures that follow an old one. Their numbers don't tell where they belong.
    package var insertions: [(name: FigureName, previous: FigureName)] {
        newFigures.sorted().compactMap { index in
            guard !newFigures.contains(index - 1), let name = names[index],
                let previous = names[index - 1]
            else { return nil }
            return (name, previous)
        }
    }

    private func link(to name: FigureName, _ figure: MarkdownArticle.Figure) -> String {
        "![\(MarkdownText.plain(figure.gist))](\(MarkdownText.target("\(folder)/\(name)")))"
    }

    private func markdown(_ block: MarkdownArticle.Block) -> String {
        switch block {
        case .heading(let text), .text(let text, _), .handout(let text, _): return text
        case .figure(let index):
            let figure: MarkdownArticle.Figure = article.figures[index]
            return link(to: names[index] ?? figure.name, figure)
        }
    }

    private mutating func assign(_ index: Int, to name: FigureName, owner: String) {
        let figure: MarkdownArticle.Figure = article.figures[index]
        let others: [String] = figure.pages.map(\.key).filter { $0 != owner }
        let stamp = FigureStamp(
            story: article.story, pages: [owner] + others, series: series, picture: figure.picture)
        files.append((name, figure.svg + stamp.comment))
        indexes[name] = index
        // A new link follows the first caption, so it needs a file that will stay with that one.
        if !rewritesText || owner == figure.pages[0].key { names[index] = name }
    }

}

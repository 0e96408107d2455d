import TerminalUI

/// Decides which file each figure of an article goes to. A name that is in use keeps its page.
package struct FigurePlan {
    /// The figures' files with their contents, both new and refreshed.
    package private(set) var files: [(name: FigureName, svg: String)] = []
    /// The names in use whose page the article doesn't have.
    package private(set) var unmatched: [FigureName] = []
    /// Those of them that record another title or another cluster.
    package private(set) var ofOtherStory: Set<FigureName> = []
    /// Whether any name in use belongs to a page of the article.
    package private(set) var hasMatches = false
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
    package init(
        _ article: MarkdownArticle, folder: String, keeping stored: [FigureName: String],
        links: [FigureLink], rewritesText: Bool
    ) {
        self.article = article
        self.folder = folder
        self.rewritesText = rewritesText
        var taken: Set<FigureName> = Set(stored.keys).union(links.map(\.name))
        for name in taken.sorted() {
            let stamp: FigureStamp? =
                stored[name].flatMap(FigureStamp.init(in:))
                ?? inferredStamp(of: name, stored, links)
            refresh(name, stamp)
        }
        let isFolderNew: Bool = taken.isEmpty
        for (index, figure) in article.figures.enumerated() where names[index] == nil {
            let highest: Int = taken.filter { $0.kind == figure.name.kind }.max()?.number ?? 0
            let name: FigureName =
                isFolderNew ? figure.name : FigureName(figure.name.kind, highest + 1)
            if !isFolderNew { taken.insert(name) }
            newFigures.insert(index)
            assign(index, to: name, owner: figure.pages[0].key)
        }
    }

    /// The whole article.
    package var text: String { article.blocks.map { markdown($0) + "\n\n" }.joined() }

    /// The Markdown of the pages that are new or have a new figure, with the headings that an
    /// edited article lacks.
    package func additions(to edited: String) -> String {
        let withNewFigure: [String] = newFigures.flatMap { article.figures[$0].pages.map(\.key) }
        let oldPages: Set<String> = knownPages.subtracting(withNewFigure)
        var heading: [String] = []
        var parts: [String] = []
        for block in article.blocks {
            switch block {
            case .heading(let text): heading = edited.containsSubstring(text) ? [] : [text]
            case .text(_, nil): break
            case .text(_, let page?) where oldPages.contains(page): break
            case .figure(let index) where !newFigures.contains(index): break
            case .text, .figure:
                parts += heading + [markdown(block)]
                heading = []
            }
        }
        return parts.joined(separator: "\n\n")
    }

    /// The Markdown that shows a file; nil if it has no page.
    package func line(for name: FigureName) -> String? {
        indexes[name].map { link(to: name, article.figures[$0]) }
    }

    /// Whether a link's alt text gives a node a state that its figure no longer shows.
    package func isOutdated(_ link: FigureLink) -> Bool {
        guard let index = indexes[link.name] else { return false }
        let current: [String] = article.figures[index].description.split(separator: ". ").map(
            Self.letters)
        return link.altText.split(separator: ". ").contains {
            article.describesNode($0) && !current.contains(Self.letters($0))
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
        "![\(MarkdownText.plain(figure.description))](\(MarkdownText.target("\(folder)/\(name)")))"
    }

    private func markdown(_ block: MarkdownArticle.Block) -> String {
        switch block {
        case .heading(let text), .text(let text, _): return text
        case .figure(let index):
            let figure: MarkdownArticle.Figure = article.figures[index]
            return link(to: names[index] ?? figure.name, figure)
        }
    }

    private mutating func refresh(_ name: FigureName, _ stamp: FigureStamp?) {
        guard let stamp else { return unmatched.append(name) }
        let hasGainedTitle: Bool = !rewritesText && stamp.story == article.untitledStory
        guard stamp.story == article.story || hasGainedTitle else {
            ofOtherStory.insert(name)
            return unmatched.append(name)
        }
        knownPages.formUnion(stamp.pages)
        let owner: String = stamp.pages[0]
        let index: Int? = article.figures.firstIndex { $0.pages.contains { $0.key == owner } }
        guard let index else { return unmatched.append(name) }
        assign(index, to: name, owner: owner)
    }

    private mutating func assign(_ index: Int, to name: FigureName, owner: String) {
        let figure: MarkdownArticle.Figure = article.figures[index]
        let others: [String] = figure.pages.map(\.key).filter { $0 != owner }
        let stamp = FigureStamp(story: article.story, pages: [owner] + others)
        files.append((name, figure.svg + stamp.comment))
        indexes[name] = index
        hasMatches = hasMatches || !newFigures.contains(index)
        // A new link follows the first caption, so it needs a file that will stay with that one.
        if !rewritesText || owner == figure.pages[0].key { names[index] = name }
    }

    /// A figure from Raftarium 0.9 records nothing, and neither does a missing one. It belongs to
    /// the page whose caption precedes its link. The author may have moved that link, so either
    /// its number or its description must agree too.
    private func inferredStamp(
        of name: FigureName, _ stored: [FigureName: String], _ links: [FigureLink]
    ) -> FigureStamp? {
        let before: [String] = links.filter { $0.name == name }.map {
            Self.letters($0.precedingText)
        }
        let title: Substring? = stored[name].flatMap(Self.title)
        let isTitleUnique: Bool = stored.values.count { Self.title($0) == title } == 1
        let sentences: [Substring] = isTitleUnique ? title?.split(separator: ". ") ?? [] : []
        for figure in article.figures where figure.name.kind == name.kind {
            let description: String = SVGWriter.escaped(figure.description)
            let looksAlike: Bool =
                !sentences.isEmpty && sentences.allSatisfy { description.containsSubstring($0) }
            let pages: [MarkdownArticle.Page] = figure.pages.filter { page in
                guard looksAlike || page.number == name.number else { return false }
                let caption: String = Self.letters(page.caption[...])
                return !caption.isEmpty && before.contains { $0.containsSubstring(caption) }
            }
            if !pages.isEmpty { return FigureStamp(story: article.story, pages: pages.map(\.key)) }
        }
        return nil
    }

    private static func title(_ svg: String) -> Substring? {
        svg.prefix(longestSVGHeader).firstRange(of: "<title>").map {
            svg[$0.upperBound...].prefix { $0 != "<" }
        }
    }

    private static let longestSVGHeader = 1_000

    /// A text without all that escaping or a formatter may have changed.
    private static func letters(_ text: Substring) -> String {
        let markup: [String] = ["&lt;", "&gt;", "&amp;", "<strong>", "</strong>"]
        return markup.reduce(String(text)) { $0.replacing($1, with: "") }.filter {
            $0.isLetter || $0.isNumber
        }
    }
}

import Narrators
import RaftSim
import TerminalUI

/// Finds a story's figures among those in a folder: each by its caption, or else by its picture.
///
/// Stories may share a caption, and those with one seed share their first pictures. So the figures
/// of one series are this story's only if most of them match its pages.
struct FigureRecognizer {
    struct Match {
        /// An index into the article's figures.
        let figure: Int
        /// The pages that the file has shown already. It stays with the first.
        let pages: [String]
        /// The scene that it has shown them with; nil if that is unknown.
        var formerScene: String?
    }

    struct Story {
        /// Nil if its files record none.
        var series: String?
        var matches: [FigureName: Match] = [:]
        var unmatched: [FigureName] = []
    }

    private let article: MarkdownArticle
    private let stored: [FigureName: String]
    private let stamps: [FigureName: FigureStamp]
    private let links: [FigureLink]

    init(_ article: MarkdownArticle, stored: [FigureName: String], links: [FigureLink]) {
        self.article = article
        self.stored = stored
        self.links = links
        stamps = stored.compactMapValues(FigureStamp.init(in:))
    }

    var story: Story {
        let series: [String] = Set(stamps.values.map(\.series)).sorted()
        var story: Story =
            series.map(matching).filter(isConvincing).max { evidence(for: $0) < evidence(for: $1) }
            ?? Story()
        let unstamped: [FigureName] = Set(stored.keys).union(links.map(\.name)).sorted().filter {
            stamps[$0] == nil && !$0.isAuthors
        }
        for name in unstamped { story.matches[name] = match(byCaptions: inferredPages(of: name)) }
        if unstamped.contains(where: { story.matches[$0] != nil }) {
            story.unmatched += unstamped.filter { story.matches[$0] == nil }
        }
        return story
    }

    private func matching(series: String) -> Story {
        let own = stamps.filter { $0.value.series == series }.sorted { $0.key < $1.key }
        var story = Story(series: series)
        for (name, stamp) in own {
            story.matches[name] = match(byCaptions: stamp.pages)
            story.matches[name]?.formerScene = stamp.picture?.scene
        }
        for (name, stamp) in own where story.matches[name] == nil {
            let claimed = Set(story.matches.values.map(\.figure))
            story.matches[name] =
                stamp.picture == nil
                ? match(byCaptions: inferredPages(of: name))
                : match(byPictureOf: stamp, except: claimed)
            if story.matches[name] == nil { story.unmatched.append(name) }
        }
        return story
    }

    private func match(byCaptions pages: [String]) -> Match? {
        article.figures.firstIndex { $0.pages.contains { $0.key == pages.first } }
            .map { Match(figure: $0, pages: pages) }
    }

    private func match(byPictureOf stamp: FigureStamp, except claimed: Set<Int>) -> Match? {
        article.figures.indices
            .first { !claimed.contains($0) && article.figures[$0].picture == stamp.picture }
            .map {
                Match(
                    figure: $0,
                    pages: article.figures[$0].pages.prefix(stamp.pages.count).map(\.key))
            }
    }

    private func isConvincing(_ story: Story) -> Bool {
        // The figures of deleted pages pile up, but no longer count once their links are gone.
        let linked = Set(links.map(\.name))
        let isInUse: Bool = !linked.isDisjoint(with: story.unmatched + story.matches.keys)
        let misses: Int = story.unmatched.count { !isInUse || linked.contains($0) }
        return story.matches.count > misses && evidence(for: story) > 1
    }

    /// How many captions and pictures agree. The same title and cluster count as one more.
    private func evidence(for story: Story) -> Int {
        var count: Int = story.matches.keys.contains { stamps[$0]?.story == article.story } ? 1 : 0
        for (name, match) in story.matches {
            if stamps[name]?.pages.first == match.pages.first { count += 1 }
            if stamps[name]?.picture == article.figures[match.figure].picture { count += 1 }
        }
        return count
    }

    /// A figure from Raftarium 0.9 records nothing, and neither does a missing one. It belongs to
    /// the page whose caption precedes its link. The author may have moved that link, so either
    /// its number or its description must agree too.
    private func inferredPages(
        of name: FigureName
    ) -> [String] {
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
            if !pages.isEmpty { return pages.map(\.key) }
        }
        return []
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

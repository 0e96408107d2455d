import Narrators
import RaftSim
import TerminalUI

/// Finds a story's figures among those in a folder: each by its caption, or else by its picture.
///
/// Stories may share a caption, and those with one seed share their first pictures. So the figures
/// of one series are this story's only if most of them match its pages, or if it is their revision.
struct FigureRecognizer {
    struct Match {
        /// An index into the article's figures.
        let figure: Int
        /// The pages that the file has shown already. It stays with the first.
        let pages: [String]
        /// The scene that it has shown them with; nil if that is unknown.
        var formerScene: String?
        /// The pages that the file records, whose captions may have had other words.
        var formerPages: [String] = []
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
    private let allowsRevision: Bool

    init(
        _ article: MarkdownArticle, stored: [FigureName: String], links: [FigureLink],
        allowsRevision: Bool
    ) {
        self.allowsRevision = allowsRevision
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
        if isRevision(story) { pairInOrder(&story) }
        for name in story.matches.keys {
            story.matches[name]?.formerPages = stamps[name]?.pages ?? []
        }
        let unstamped: [FigureName] = Set(stored.keys).union(links.map(\.name)).sorted().filter {
            stamps[$0] == nil && !$0.isAuthors
        }
        var inferred: [FigureName: Match] = [:]
        for name in unstamped { inferred[name] = match(byCaptions: inferredPages(of: name)) }
        // Beside another story's figures, a single missing one is more likely that story's.
        let misses: Int = unstamped.count - inferred.count
        let isMajority: Bool = inferred.count > misses && (stamps.isEmpty || inferred.count > 1)
        guard !inferred.isEmpty, story.series != nil || isMajority else { return story }
        for (name, match) in inferred { story.matches[name] = notingChange(of: name, match) }
        story.unmatched += unstamped.filter { inferred[$0] == nil }
        return story
    }

    private func matching(series: String) -> Story {
        let own = stamps.filter { $0.value.series == series }.sorted { $0.key < $1.key }
        var story = Story(series: series)
        for (name, stamp) in own {
            story.matches[name] = match(byCaptions: stamp.pages).map { notingChange(of: name, $0) }
        }
        for (name, stamp) in own where story.matches[name] == nil {
            // A figure may be there in both formats.
            let claimed = Set(story.matches.filter { $0.key.stem != name.stem }.map(\.value.figure))
            story.matches[name] =
                stamp.picture == nil
                ? match(byCaptions: inferredPages(of: name))
                    ?? match(byDescriptionOf: name, except: claimed)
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

    /// A description says little, so the page's number must agree too.
    private func match(byDescriptionOf name: FigureName, except claimed: Set<Int>) -> Match? {
        guard let index = article.figures.firstIndex(where: { $0.name == name }),
            !claimed.contains(index), looksAlike(name, article.figures[index]) == true
        else { return nil }
        return Match(figure: index, pages: article.figures[index].pages.map(\.key))
    }

    /// Whether a file's description agrees with a figure's; nil if it has none of the nodes.
    private func looksAlike(_ name: FigureName, _ figure: MarkdownArticle.Figure) -> Bool? {
        guard let nodes = stored[name].flatMap(Self.title).map(DescribedNodes.init), !nodes.isEmpty
        else { return nil }
        return !nodes.contradicts(DescribedNodes(figure.description[...]))
    }

    private func notingChange(of name: FigureName, _ match: Match) -> Match {
        var match: Match = match
        let hasChanged: Bool = looksAlike(name, article.figures[match.figure]) == false
        match.formerScene = stamps[name]?.picture?.scene ?? (hasChanged ? "another" : nil)
        return match
    }

    /// Whether it has the same title and cluster as before, and a caption that hasn't changed.
    private func isRevision(_ story: Story) -> Bool {
        let captions = Set(
            article.figures.flatMap(\.pages).filter { !$0.caption.isEmpty }.map(\.key))
        return allowsRevision && article.hasTitle
            && story.matches.keys.contains { name in
                stamps[name]?.story == article.story
                    && !captions.isDisjoint(with: stamps[name]?.pages ?? [])
            }
    }

    /// Pairs the files and the figures that are left between the same two matches, if there are as
    /// many of each.
    private func pairInOrder(_ story: inout Story) {
        let own: Set<FigureName> = Set(story.unmatched).union(story.matches.keys)
        let linked: [FigureName] = links.map(\.name).filter(own.contains).uniqued()
        let files: [FigureName] = linked.isEmpty ? own.sorted() : linked
        let claimed = Set(story.matches.values.map(\.figure))
        // A match without a link has no known place among the files.
        let anchors = Set(files.compactMap { story.matches[$0]?.figure })
        for isLadder in [false, true] {
            var gaps: [Int?: (stems: [String], figures: [Int])] = [:]
            var anchor: Int?
            for name in files where (stamps[name]?.picture?.view == "ladder") == isLadder {
                if let match = story.matches[name] {
                    anchor = match.figure
                } else if gaps[anchor]?.stems.contains(name.stem) != true {
                    gaps[anchor, default: ([], [])].stems.append(name.stem)
                }
            }
            anchor = nil
            for (index, figure) in article.figures.enumerated()
            where (figure.name.kind == .ladder) == isLadder {
                if anchors.contains(index) {
                    anchor = index
                } else if !claimed.contains(index) {
                    gaps[anchor]?.figures.append(index)
                }
            }
            for gap in gaps.values where gap.stems.count == gap.figures.count {
                for (stem, index) in zip(gap.stems, gap.figures) {
                    pair(stem, with: index, in: &story)
                }
            }
        }
    }

    /// A figure may be there in both formats.
    private func pair(_ stem: String, with figure: Int, in story: inout Story) {
        for name in story.unmatched where name.stem == stem {
            let pages = article.figures[figure].pages.prefix(stamps[name]?.pages.count ?? 1)
            story.matches[name] = notingChange(
                of: name, Match(figure: figure, pages: pages.map(\.key)))
        }
        story.unmatched.removeAll { $0.stem == stem }
    }

    private func isConvincing(_ story: Story) -> Bool {
        if isRevision(story) { return true }
        // The figures of deleted pages pile up, but no longer count once their links are gone.
        let linked = Set(links.map(\.name))
        let isInUse: Bool = !linked.isDisjoint(with: story.unmatched + story.matches.keys)
        let misses: Int = story.unmatched.count { !isInUse || linked.contains($0) }
        guard story.matches.count > misses, evidence(for: story) > 1 else { return false }
        if misses == 0, story.matches.count >= article.figures.count { return true }
        // If only some figures match, their pictures may come from the same seed and no more.
        let captions: Int = story.matches.count {
            stamps[$0.key]?.pages.first == $0.value.pages.first
        }
        return captions >= (hasSameTitleAndCluster(story) ? 1 : 2)
    }

    private func hasSameTitleAndCluster(_ story: Story) -> Bool {
        story.matches.keys.contains { stamps[$0]?.story == article.story }
    }

    /// How many captions and pictures agree. The same title and cluster count as one more.
    private func evidence(for story: Story) -> Int {
        var count: Int = hasSameTitleAndCluster(story) ? 1 : 0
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
        for figure in article.figures where figure.name.kind == name.kind {
            let hasSameTitle: Bool = title == SVGWriter.escaped(figure.description)[...]
            let isAlike: Bool = isTitleUnique && (looksAlike(name, figure) ?? hasSameTitle)
            let pages: [MarkdownArticle.Page] = figure.pages.filter { page in
                guard isAlike || page.number == name.number else { return false }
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
    static func letters(_ text: Substring) -> String {
        let markup: [String] = ["&lt;", "&gt;", "&amp;", "<strong>", "</strong>"]
        return markup.reduce(String(text)) { $0.replacing($1, with: "") }.filter {
            $0.isLetter || $0.isNumber
        }
    }
}

/// Finds the captions in an author's text that are above the figure of another page.
///
/// Only a paragraph or a line that is the caption counts, because prose may quote its words.
struct MisplacedCaptions {
    /// A link to one of the story's figures.
    struct Link {
        let name: FigureName
        /// The index of its figure in the article; nil if the story no longer has that page.
        let figure: Int?
        let precedingText: Substring
    }

    private struct Caption {
        let text: String
        /// The figures of all pages that say this.
        let figures: [Int]
        /// Whether no other text is between it and the link.
        let isAdjacent: Bool
    }

    private let links: [Link]
    /// For each link, the story's captions since the previous link; then those after the last.
    private let captions: [[Caption]]

    init(of article: MarkdownArticle, among links: [Link]) {
        self.links = links
        var known: [String: (text: String, figures: [Int])] = [:]
        for (index, figure) in article.figures.enumerated() where figure.name.kind == .page {
            for page in figure.pages {
                let letters = FigureRecognizer.letters(MarkdownText.paragraph(page.caption)[...])
                known[letters, default: (page.caption, [])].figures.append(index)
            }
        }
        known[""] = nil
        let rest: Substring? = links.last.map {
            $0.precedingText.base[$0.precedingText.endIndex...]
        }
        captions = (links.map(\.precedingText) + [rest ?? ""]).map { text in
            let passages: [[String]] = Self.passages(in: text)
            return passages.enumerated().compactMap { index, readings in
                readings.lazy.compactMap { known[$0] }.first.map {
                    Caption(
                        text: $0.text, figures: $0.figures, isAdjacent: index == passages.count - 1)
                }
            }
        }
    }

    /// Each such caption, the file below it, and the index of its own figure.
    var all: [(caption: String, above: FigureName, figure: Int)] {
        links.indices.compactMap { index in
            guard links[index].name.kind != .ladder, let caption = captions[index].last,
                !isCaptioned(index, by: index), !isBelowItsFigure(caption, before: index),
                caption.isAdjacent || isAwayFromItsFigure(caption)
            else { return nil }
            return (caption.text, links[index].name, caption.figures[0])
        }
    }

    /// Whether the text before one link has a caption of the figure of the same or another link.
    private func isCaptioned(_ link: Int, by text: Int) -> Bool {
        guard let figure = links[link].figure else { return false }
        return captions[text].contains { $0.figures.contains(figure) }
    }

    /// Some authors put their captions below the figures.
    private func isBelowItsFigure(_ caption: Caption, before link: Int) -> Bool {
        guard link > 0, let previous = links[link - 1].figure, caption.figures.contains(previous)
        else { return false }
        return !caption.isAdjacent || isCaptioned(link, by: link + 1)
    }

    /// A caption whose figure the author has deleted is only text.
    private func isAwayFromItsFigure(_ caption: Caption) -> Bool {
        let own: [Int] = links.indices.filter {
            links[$0].figure.map(caption.figures.contains) == true
        }
        return !own.isEmpty && !own.contains { isCaptioned($0, by: $0) }
    }

    /// For each paragraph before a link, its letters and then each line's, last line first.
    private static func passages(in text: Substring) -> [[String]] {
        let starts = ["![", "<img"].compactMap { text.ranges(of: $0).last?.lowerBound }
        let lines: [String] = text[..<(starts.max() ?? text.endIndex)]
            .split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
            .map(FigureRecognizer.letters)
        return lines.split(separator: "").map { [$0.joined()] + $0.reversed() }
    }
}

/// Turns the names of lessons in an article's paragraphs into links.
struct LessonLinks {
    /// By name.
    let addresses: [String: String]

    func added(to html: String) -> String {
        html.split(separator: "\n", omittingEmptySubsequences: false).map { line in
            let isParagraph: Bool = line.hasPrefix("<p>") || line.hasPrefix("<p class=\"point\">")
            return isParagraph ? linked(line) : line
        }.joined(separator: "\n")
    }

    private func linked(_ paragraph: Substring) -> Substring {
        // Without a hyphen, a name is an ordinary word. A tag is matched so that it is skipped.
        paragraph.replacing(/<[^>]*>|[A-Za-z0-9]+(?:-[A-Za-z0-9]+)+/) { match -> String in
            let word = String(match.output)
            return addresses[word].map { "<a href=\"\(SVGWriter.escaped($0))\">\(word)</a>" }
                ?? word
        }
    }
}

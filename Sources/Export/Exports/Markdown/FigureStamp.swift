import RaftSim

/// The comments in which a figure records its story, its captions and its picture, as digests.
package struct FigureStamp: Equatable {
    /// What a figure shows, whatever its theme and size.
    struct Picture: Equatable {
        let scene: String
        /// The page's pane, or for a ladder, a constant.
        let view: String
    }

    /// The story's title and cluster at the last export.
    let story: String
    /// The figure belongs to the first of these pages, and the others share it. Never empty.
    let pages: [String]
    /// The same for all figures of one story, however it is revised.
    let series: String
    /// Nil for a figure from Raftarium 1.0, which has only the first comment.
    let picture: Picture?

    private static let pagesOpening = "<!-- raftarium-figure "
    private static let pictureOpening = "<!-- raftarium-scene "

    init(story: String, pages: [String], series: String, picture: Picture?) {
        self.story = story
        self.pages = pages
        self.series = series
        self.picture = picture
    }

    /// - Returns: nil for any other file, and for a figure from Raftarium 0.9.
    package init?(in svg: String) {
        let lines = svg.utf8.split(whereSeparator: { $0 == UInt8(ascii: "\n") })
        func words(after opening: String) -> [String] {
            guard let line = lines.last(where: { $0.starts(with: opening.utf8) }) else { return [] }
            return Substring(line).dropFirst(opening.count).split(separator: " ").dropLast().map(
                String.init)
        }
        let first: [String] = words(after: Self.pagesOpening)
        let second: [String] = words(after: Self.pictureOpening)
        guard first.count > 1 else { return nil }
        self.init(
            story: first[0], pages: Array(first.dropFirst()), series: second.first ?? first[0],
            picture: second.count > 2 ? Picture(scene: second[1], view: second[2]) : nil)
    }

    package func isOfSamePage(as other: FigureStamp) -> Bool {
        series == other.series && pages.first == other.pages.first
    }

    package var comment: String {
        let first: String = Self.pagesOpening + ([story] + pages).joined(separator: " ") + " -->\n"
        guard let picture else { return first }
        return first + "\(Self.pictureOpening)\(series) \(picture.scene) \(picture.view) -->\n"
    }

    static func story(of script: ExportSource) -> String {
        let setup: ClusterSetup = script.history.world.setup
        return digest([
            script.title ?? "", "\(setup.nodeCount)", "\(setup.seed)", setup.options.rules.rawValue,
        ])
    }

    /// A digest for each of a story's texts. Equal texts differ by their rank. Their number counts
    /// too, so that adding or removing one can't pass its figure on to another.
    static func keys(for texts: [[String]]) -> [String] {
        let totals = Dictionary(texts.map { ($0, 1) }, uniquingKeysWith: +)
        var ranks: [[String]: Int] = [:]
        return texts.map { text in
            ranks[text, default: 0] += 1
            return digest(text + ["\(ranks[text, default: 0])", "\(totals[text, default: 0])"])
        }
    }

    static func digest(_ texts: [String]) -> String {
        var digest = Digest()
        for text in texts { digest.add(Array(text.utf8)) }
        return String(digest.bits, radix: 16)
    }
}

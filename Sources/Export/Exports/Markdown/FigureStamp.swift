import RaftSim

/// The comment in which a figure records its story and its captions, each as a digest.
package struct FigureStamp: Equatable {
    let story: String
    /// The figure belongs to the first of these pages, and the others share it. Never empty.
    var pages: [String]

    private static let opening = "<!-- raftarium-figure "

    init(story: String, pages: [String]) {
        self.story = story
        self.pages = pages
    }

    /// - Returns: nil for any other file, and for a figure from Raftarium 0.9.
    init?(in svg: String) {
        let lines = svg.utf8.split(whereSeparator: { $0 == UInt8(ascii: "\n") })
        guard let line = lines.last(where: { $0.starts(with: Self.opening.utf8) }) else {
            return nil
        }
        let words = Substring(line).dropFirst(Self.opening.count).split(separator: " ").dropLast()
        guard let story = words.first, words.count > 1 else { return nil }
        self.init(story: String(story), pages: words.dropFirst().map(String.init))
    }

    var comment: String { Self.opening + ([story] + pages).joined(separator: " ") + " -->\n" }

    /// A story is its title and its cluster, which stay the same when it is revised or tidied.
    static func story(of script: ExportSource, titled title: String?) -> String {
        let setup: ClusterSetup = script.history.world.setup
        return digest([
            title ?? "", "\(setup.nodeCount)", "\(setup.seed)", setup.options.rules.rawValue,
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

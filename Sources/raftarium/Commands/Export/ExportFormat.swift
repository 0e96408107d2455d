import Localization
import Narrators
import Platform

/// What an output of `raftarium export` is. `traits` is the one place that describes each.
enum ExportFormat: CaseIterable {
    case cast, vtt, film, gif, mp4, svg, png, html, live, text, ndjson, frame, markdown, recording

    struct Traits {
        /// The option that asks for it.
        let option: String
        /// The suffix that its file usually has; nil if several formats share that.
        var suffix: String?
        var file = OutputFile.Format.other
        var tools: [ImageTool] = []
        var kind = Kind.other
        /// Nil unless it is an animation.
        var framesPerSecond: Int?
    }

    enum Kind {
        /// One picture, of the screen or of a ladder diagram.
        case still
        /// An animation of only the caption, the headline, the clock and the picture.
        case film
        /// Captions with their pictures. A script without captions gets some.
        case article
        /// Every event, without skipping idle stretches.
        case transcript
        case other
    }

    var traits: Traits {
        switch self {
        case .cast: Traits(option: "--cast", suffix: "cast", framesPerSecond: 10)
        case .vtt: Traits(option: "--vtt", suffix: "vtt", framesPerSecond: 10)
        // An animated SVG contains every frame, so it has few.
        case .film: Traits(option: "--film", file: .markup, kind: .film, framesPerSecond: 4)
        case .gif:
            Traits(
                option: "--film", suffix: "gif", file: .image, tools: [.rasterizer, .encoder],
                kind: .film, framesPerSecond: 20)
        case .mp4:
            Traits(
                option: "--film", suffix: "mp4", file: .image, tools: [.rasterizer, .encoder],
                kind: .film, framesPerSecond: 25)
        case .svg: Traits(option: "--svg", suffix: "svg", file: .markup, kind: .still)
        case .png:
            Traits(option: "--png", suffix: "png", file: .image, tools: [.rasterizer], kind: .still)
        case .html: Traits(option: "--html", suffix: "html", file: .markup, kind: .article)
        case .live: Traits(option: "--live", file: .markup, kind: .article)
        case .text: Traits(option: "--text", suffix: "txt", kind: .transcript)
        case .ndjson: Traits(option: "--ndjson", suffix: "ndjson", kind: .transcript)
        case .frame: Traits(option: "--frame", kind: .still)
        case .markdown: Traits(option: "--markdown", suffix: "md", kind: .article)
        case .recording: Traits(option: "--recording", suffix: "raft", file: .recording)
        }
    }

    /// The format that a file's name suggests.
    init?(named path: String) {
        let suffix: String = Self.suffix(of: path)
        guard let format = Self.allCases.first(where: { $0.traits.suffix == suffix }) else {
            return nil
        }
        self = format
    }

    /// The format of `--film FILE`.
    init(film path: String) {
        self = ExportFormat(named: path).flatMap { $0.traits.kind == .film ? $0 : nil } ?? .film
    }

    private static func suffix(of path: String) -> String {
        URL(fileURLWithPath: path).pathExtension.lowercased()
    }

    private static let pictureSuffixes: Set<String> = [
        "svg", "gif", "png", "jpg", "jpeg", "webp", "pdf", "mp4", "webm", "mov", "m4v", "mkv",
        "avi",
    ]

    /// The error for a file whose name promises another kind of picture; nil if it doesn't.
    func refusal(ofName path: String) -> String? {
        let suffix: String = Self.suffix(of: path)
        let own: String? = self == .film ? "svg" : traits.suffix
        guard Self.pictureSuffixes.contains(suffix), suffix != own else { return nil }
        return say(
            "cli.export.misnamed",
            "option" => traits.option, "file" => path, "format" => suffix.uppercased())
    }
}

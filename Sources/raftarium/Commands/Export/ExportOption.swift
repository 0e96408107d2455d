import Localization
import Narrators

/// An option of `raftarium export` that only some outputs use. It is refused if none of them is
/// requested, because the user would otherwise publish something else than they asked for.
enum ExportOption: String, CaseIterable {
    case ladder, detail, figures, from, to, branch, compare, rules, size, hall, headlines, picture
    case theme, color, ascii, captions, fps, speed, length
    case idleLimit = "idle-limit"

    private static let films: Set<ExportFormat> = [.film, .gif, .mp4]
    private static let animations: Set<ExportFormat> = films.union([.cast, .vtt])
    private static let figureFormats: Set<ExportFormat> = [.svg, .png, .markdown]
    /// The outputs that draw the screen, or a part of it.
    private static let screens: Set<ExportFormat> = films.union(figureFormats).union([
        .cast, .frame,
    ])

    /// The outputs that use it. Here, `--svg` and `--png` stand for both of their images.
    private func formats(hasLadder: Bool) -> Set<ExportFormat> {
        switch self {
        case .ladder, .detail: Self.figureFormats
        case .figures: [.markdown]
        case .from, .to, .branch, .rules: Set(ExportFormat.allCases).subtracting([.recording])
        case .compare: [.html, .live]
        case .size, .ascii: Self.screens
        // An article's captions are its text. Only its ladder diagrams repeat them.
        case .captions: hasLadder ? Self.screens : Self.screens.subtracting([.markdown])
        case .hall: Self.films
        case .headlines: Self.films.union([.markdown])
        case .picture: Self.screens.subtracting([.frame])
        case .theme: Self.screens.subtracting([.frame]).union([.html, .live])
        case .color: [.cast]
        case .fps: Self.animations.subtracting([.vtt])
        case .speed: Self.animations.union([.svg, .png, .frame])
        case .length, .idleLimit: Self.animations
        }
    }

    /// Whether a ladder diagram ignores it, although an image of the screen doesn't.
    private var isOnlyForScreen: Bool { [.size, .ascii, .picture, .speed].contains(self) }

    var isUsedBySite: Bool { self == .theme }

    var isUsedByPlayground: Bool { self == .theme || self == .rules }

    /// As the user writes it. Of a pair such as `--captions` and `--no-captions`, the usual one.
    var spelling: String { ([.captions, .headlines].contains(self) ? "--no-" : "--") + rawValue }

    /// - Returns: the error message if none of these outputs uses the option.
    func refusal(for outputs: [ExportFormat], hasLadder: Bool) -> String? {
        if self == .detail, !hasLadder {
            return say("cli.export.unusedOption", "option" => spelling, "outputs" => "--ladder")
        }
        let formats: Set<ExportFormat> = formats(hasLadder: hasLadder)
        let users: Set<ExportFormat> = formats.intersection(outputs)
        if users.isEmpty {
            let names: String = Self.options(for: formats)
            return say("cli.export.unusedOption", "option" => spelling, "outputs" => names)
        }
        let areAllLadders: Bool = hasLadder && users.isSubset(of: [.svg, .png])
        guard areAllLadders, isOnlyForScreen else { return nil }
        return say("cli.export.notForLadder", "option" => spelling)
    }

    private static func options(for formats: Set<ExportFormat>) -> String {
        // `--film` also stands for a GIF and an MP4.
        let named: Set<ExportFormat> = formats.subtracting([.gif, .mp4])
        return l10n.series(ExportFormat.allCases.filter(named.contains).map(\.traits.option))
    }
}

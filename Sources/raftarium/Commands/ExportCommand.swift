import ArgumentParser
import Exports
import Platform
import RaftSim
import TerminalUI

/// `raftarium export FILE`: exports a script as a recording, figure, transcript or web page.
struct ExportCommand: ParsableCommand, ValidatedCommand {
    static let configuration = CommandConfiguration(named: "export")

    /// A browser must hold a whole page or ladder in memory, so they have the lowest limit.
    static let pageStepLimit = 500_000

    @OptionGroup var language: LanguageOptions

    @Argument(
        help: ArgumentHelp(say("cli.export.file"), valueName: "file"),
        completion: ArgumentCompletions.sources)
    var files: [String] = []

    private var file: String? { files.first }

    @Option(help: .say("cli.export.cast"))
    var cast: String?

    @Option(help: .say("cli.export.vtt"))
    var vtt: String?

    @Option(help: .say("cli.export.film"))
    var film: String?

    @Option(help: .say("cli.export.svg"))
    var svg: String?

    @Option(help: .say("cli.export.html"))
    var html: String?

    @Option(help: .say("cli.export.markdown"))
    var markdown: String?

    @Option(help: .say("cli.export.live"))
    var live: String?

    @Option(help: ArgumentHelp(say("cli.export.site"), valueName: "folder"), completion: .directory)
    var site: String?

    @Option(help: .say("cli.export.text"))
    var text: String?

    @Option(help: .say("cli.export.ndjson"))
    var ndjson: String?

    @Option(help: .say("cli.export.frame"))
    var frame: String?

    @Flag(help: .say("cli.export.ladder"))
    var ladder = false

    @Option(help: .say("cli.export.detail"))
    var detail: Detail?

    @Option(help: .say("cli.export.from"))
    var from: String?

    @Option(help: .say("cli.export.to"))
    var to: String?

    @Option(help: .say("cli.export.branch"))
    var branch: String?

    @Option(help: .say("cli.export.compare"))
    var compare: String?

    @Option(help: .say("cli.run.rules"))
    var rules: RuleSet?

    @Option(help: .say("cli.export.size"), transform: ExportCommand.size)
    var size: TerminalUI.Size?

    private var screenSize: TerminalUI.Size { size ?? ScreenAnimation.Settings().size }

    @Option(help: .say("cli.export.theme"), completion: ArgumentCompletions.themes)
    var theme: String?

    @Option(help: .say("cli.export.color"), completion: .list(["true", "256", "16", "8", "none"]))
    var color = "true"

    @Flag(help: .say("cli.look.ascii"))
    var ascii = false

    @Flag(inversion: .prefixedNo, help: .say("cli.export.captions"))
    var captions = true

    @Option(help: .say("cli.export.fps"))
    var fps: Int?

    @Option(
        help: .say("cli.export.idleLimit"),
        transform: { try valid(RaftSim.Duration($0), else: say("cli.export.badSpan")) })
    var idleLimit = RaftSim.Duration.seconds(2)

    @Option(
        help: .say("cli.export.speed"),
        transform: { try valid(Speed($0[...]), else: say("cli.export.badSpeed")) })
    var speed: Speed?

    // MARK: Validation

    func validateOptions() throws {
        if let site { return try validate(site: site) }
        if files.count > 1 {
            throw ValidationError(say("cli.export.oneScript", ["file": files[1]]))
        }
        try reject(say("cli.export.noText"), if: file == nil && outputs.map(\.kind) != [.live])
        // In `export --live lesson.raft` the file is the input: never overwrite it with a page.
        if file == nil, let live, live != "-", !live.hasSuffix(".html"), !live.hasSuffix(".htm") {
            throw ValidationError(say("cli.export.noPage", ["file": live]))
        }
        try reject(say("cli.export.nothing"), if: outputs.isEmpty)
        for (index, output) in outputs.enumerated()
        where outputs[..<index].contains(where: { Self.isSameTarget($0.target, output.target) }) {
            let target = output.target == "-" ? say("cli.file.standardOutput") : output.target
            throw ValidationError(say("cli.export.twice", ["target": target]))
        }
        if let file = file.map(ScriptSource.path),
            outputs.contains(where: { TextFile.isSame($0.target, asAnyOf: [file]) })
        {
            throw ValidationError(say("cli.export.isText", ["file": file]))
        }
        try reject(say("cli.export.ladderAlone"), if: ladder && svg == nil && markdown == nil)
        try reject(say("cli.export.markdownNeedsFile"), if: markdown == "-")
        try reject(say("cli.export.compareAlone"), if: compare != nil && html == nil && live == nil)
        try reject(say("cli.export.badFPS"), if: !(1...60).contains(fps ?? 1))
        try reject(say("cli.export.badColor"), if: ColorDepth(name: color) == nil)
    }

    private func validate(site folder: String) throws {
        let choosesPart = [from, to, branch, compare].contains { $0 != nil } || rules != nil
        try reject(say("cli.export.siteAlone"), if: !outputs.isEmpty || choosesPart || ladder)
        let isFile = folder.isEmpty || folder == "-" || TextFile.isRegular(folder)
        try reject(say("cli.export.siteNeedsFolder", ["file": folder]), if: isFile)
    }

    /// Whether two outputs both go to standard output, or to one file that need not exist yet.
    private static func isSameTarget(_ target: String, _ other: String) -> Bool {
        func absolute(_ path: String) -> String {
            let url = URL(fileURLWithPath: path)
            return url.deletingLastPathComponent().resolvingSymlinksInPath()
                .appendingPathComponent(url.lastPathComponent).path
        }
        guard target != "-", other != "-" else { return target == other }
        return absolute(target) == absolute(other) || TextFile.isSame(target, asAnyOf: [other])
    }

    private enum Kind { case cast, vtt, film, svg, html, live, text, ndjson, frame, markdown }

    /// The requested outputs and their destinations.
    private var outputs: [(kind: Kind, target: String)] {
        let all: [(Kind, String?)] = [
            (.cast, cast), (.vtt, vtt), (.film, film), (.svg, svg), (.html, html), (.live, live),
            (.text, text), (.ndjson, ndjson), (.frame, frame), (.markdown, markdown),
        ]
        return all.compactMap { kind, target in target.map { (kind, $0) } }
    }

    // MARK: Exporting

    func run() throws {
        for (kind, target) in outputs { try check(target, for: kind) }
        let theme = try chosenTheme()
        if let site { return try SiteExport(folder: site, names: files, theme: theme).run() }
        let loaded = try file.map { try ScriptSource.load($0, chapter: from) } ?? .playground()
        let source = try loaded.running(under: rules)
        if let file, ScriptSource.path(of: file) != file {
            printError(say("cli.export.takesLast", ["file": source.name]))
        }
        let progress = ExportProgress()
        let walkthrough: Walkthrough
        do {
            walkthrough = try progress.showing(source.name) { () throws(Walkthrough.Failure) in
                try Walkthrough(source.session, limits: source.limits)
            }
        } catch {
            throw reportFailure(error.reason, in: source.name, line: error.line)
        }
        if live != nil, walkthrough.runner.history?.world.isObserved == true {
            throw reportError(say("cli.export.onlyWatched", ["file": source.name]))
        }
        let page =
            live == nil ? nil : LivePage(engine: try EngineFile.load(), isPlayground: file == nil)
        do {
            var script = try source.export(walkthrough, branch: branch)
            if let compare { try script.compare(with: compare) }
            script.progress = { progress.report(percent: $0) }
            let span = try script.span(from: from, to: to)
            source.warnOfCaptions(of: script, in: span)
            try progress.showing(source.name) {
                for output in outputs { try checkSize(output.kind, script, span) }
            }
            for (kind, target) in outputs {
                let product: Product = progress.showing(target == "-" ? source.name : target) {
                    make(kind, script, span, named: source.fallbackTitle, page, theme)
                }
                try save(product, to: target, as: kind)
                if kind == .film || kind == .svg { warnIfMisnamed(svg: target) }
            }
            summarize(span, titled: script.title ?? source.publicName)
        } catch let error as ExportError {
            throw reportError("\(source.name): \(ExportErrorFormatter(l10n).message(error))")
        }
    }

    private enum Product {
        case text(String)
        case film(AnimatedSVG)
        case article(MarkdownArticle)
    }

    private func check(_ target: String, for kind: Kind) throws {
        guard kind == .markdown else { return try OutputFile.check(target, for: format(of: kind)) }
        _ = try MarkdownFiles(path: target)
    }

    private func warnIfMisnamed(svg target: String) {
        let otherFormats: [String] = ["gif", "png", "jpg", "jpeg", "webp", "pdf", "mp4", "webm"]
        if otherFormats.contains(URL(fileURLWithPath: target).pathExtension.lowercased()) {
            printError(say("cli.export.onlySVG", ["file": target]))
        }
    }

    /// Tells a person, but not a script, what was written.
    private func confirm(_ target: String, as kind: Kind) {
        guard target != "-", isatty(STDERR_FILENO) == 1 else { return }
        printError(
            kind == .cast
                ? say("cli.export.wroteCast", ["file": target, "size": screenSize])
                : say("cli.export.wrote", ["file": target]))
    }

    /// Says what was exported, unless that is one picture or goes into a pipe.
    private func summarize(_ span: ExportSource.Span, titled title: String) {
        let hasPages: Bool = outputs.contains {
            $0.target != "-" && ![.svg, .frame].contains($0.kind)
        }
        guard hasPages, file != nil else { return }
        printError(say("cli.export.took", count: span.pageCount, ["title": title]))
    }

    private func save(_ product: Product, to target: String, as kind: Kind) throws {
        switch product {
        case .text(let text): try OutputFile.write(text, to: target, as: format(of: kind))
        case .article(let article): return try save(article, to: target)
        case .film(let film):
            try OutputFile.write(film.svg, to: target, as: format(of: kind))
            guard film.droppedFrames > 0 else { break }
            let all: Int = film.droppedFrames + film.frameCount
            printError(
                say("cli.export.droppedFrames", ["dropped": film.droppedFrames, "all": all]))
        }
        confirm(target, as: kind)
    }

    private func save(_ article: MarkdownArticle, to target: String) throws {
        let files = try MarkdownFiles(path: target)
        let report: MarkdownFiles.Report = try files.write(article)
        if report.hasRewrittenText { confirm(target, as: .markdown) }
        for line in article.linesWithoutInspector {
            printError(say("cli.export.noInspector", ["file": file ?? "", "line": line]))
        }
        report.notes.forEach(printError)
        guard !report.additions.isEmpty else { return }
        printError(say("cli.export.newPages", ["file": target]))
        // The blank lines let the author append the output to the article.
        let markdown = "\n\(report.additions)\n"
        let isOutputTaken: Bool = outputs.contains { $0.target == "-" }
        if isOutputTaken { printError(markdown) } else { printExport(markdown + "\n") }
    }

    private func checkSize(_ kind: Kind, _ script: ExportSource, _ span: ExportSource.Span) throws {
        switch kind {
        case .html, .live:
            try script.checkSize(of: span, limit: Self.pageStepLimit, skipsIdle: true)
        case .svg where ladder, .markdown where ladder:
            try script.checkSize(of: span, limit: Self.pageStepLimit, skipsIdle: detail != .phases)
        case .cast, .vtt, .film: try script.checkSize(of: span, limit: 4_000_000, skipsIdle: true)
        case .text, .ndjson: try script.checkSize(of: span, limit: 4_000_000, skipsIdle: false)
        case .svg, .frame, .markdown: break
        }
    }

    private func format(of kind: Kind) -> OutputFile.Format {
        switch kind {
        case .film, .svg, .html, .live: .markup
        case .frame: .frame(rows: screenSize.height)
        case .cast, .vtt, .text, .ndjson, .markdown: .other
        }
    }

    /// The theme that `--theme` names: a built-in one, or one of the user's own.
    private func chosenTheme() throws -> Theme? {
        guard let theme else { return nil }
        let library = ThemeLibrary(folder: ConfigFolder().themes)
        guard let entry = library.named(theme) else {
            throw ValidationError(library.errorMessage(theme))
        }
        if entry.isOwn { library.problems.forEach(printError) }
        return entry.theme
    }

    private func make(
        _ kind: Kind, _ script: ExportSource, _ span: ExportSource.Span, named name: String,
        _ page: LivePage?, _ chosen: Theme?
    ) -> Product {
        let theme = chosen ?? Theme.builtIn("default-dark")
        var settings = ScreenAnimation.Settings()
        settings.size = screenSize
        settings.glyphs = ascii ? .ascii : .unicode
        // An animated SVG contains every frame, so it has fewer by default.
        settings.framesPerSecond = fps ?? (kind == .film ? 4 : 10)
        settings.idleLimit = idleLimit.microseconds
        settings.speed = speed
        settings.hasCaptions = captions
        let depth = kind == .cast ? ColorDepth(name: color) ?? .trueColor : .trueColor
        settings.hasTints = kind != .frame && theme.hasTints(at: depth)
        let story: ExportSource.Span = from == nil ? script.skippingSetup(of: span) : span
        let title: String = script.title ?? name
        switch kind {
        case .cast:
            return .text(
                ScreenAnimation.asciicast(
                    script, span: story, settings: settings, theme: theme, depth: depth))
        case .vtt: return .text(ScreenAnimation.subtitles(script, span: story, settings: settings))
        case .film:
            return .film(
                AnimatedSVG(script, span: story, settings: settings, theme: theme, title: title))
        case .markdown:
            var options = MarkdownArticle.Options(theme: theme)
            options.columns = size?.width
            if ladder { options.ladders = detail.map { [$0] } ?? [.messages, .story] }
            return .article(
                MarkdownArticle(script, span: story, settings: settings, options: options))
        case .svg where ladder:
            return .text(
                LadderSVG(theme: theme, detail: detail ?? .messages).svg(script, span: span))
        case .svg:
            let screen = ScreenAnimation.lastFrame(script, span: span, settings: settings)
            return .text(ScreenSVG(theme: theme, title: title).svg(screen))
        case .html, .live:
            return .text(
                HTMLPage.html(
                    script, span: span, name: name, dark: .builtIn("default-dark"),
                    light: .builtIn("default-light"), chosen: chosen,
                    live: kind == .live ? page : nil))
        case .text: return .text(Transcript.text(script, span: span))
        case .ndjson: return .text(Transcript.json(script, span: span))
        case .frame:
            return .text(
                ScreenAnimation.lastFrame(script, span: span, settings: settings).text + "\n")
        }
    }

    // MARK: Option values

    private static func size(_ text: String) throws -> TerminalUI.Size {
        let parts = text.split(separator: "x", omittingEmptySubsequences: false)
        guard parts.count == 2, let width = Int(parts[0]), let height = Int(parts[1]),
            (20...500).contains(width), (8...200).contains(height)
        else { throw ValidationError(say("cli.export.badSize")) }
        return TerminalUI.Size(width: width, height: height)
    }

    private static func valid<Value>(_ value: Value?, else error: String) throws -> Value {
        guard let value else { throw ValidationError(error) }
        return value
    }
}

extension Detail: ExpressibleByArgument {}

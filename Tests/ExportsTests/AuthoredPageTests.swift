import Foundation
import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import Controls
@testable import Exports
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("What the author saw is what the reader gets")
struct AuthoredPageTests {
    private typealias Page = (caption: String, seen: Model)

    /// In these, a `look` and a `focus` follow the last caption.
    private static let trailingLooks: Set<Int> = [32, 39]
    private static let seeds: [Int] =
        requestedSeeds("AUTHOR_SEEDS") ?? trailingLooks.union(sample(3, of: 1...60)).sorted()

    private var settings: ScreenAnimation.Settings {
        var settings = ScreenAnimation.Settings()
        (settings.size, settings.framesPerSecond, settings.speed) = (
            Size(width: 80, height: 25), 1, .times(1)
        )
        return settings
    }

    @Test("each caption has its picture in every format", .slow, arguments: seeds)
    func randomSession(seed: Int) throws {
        let author = RandomAuthor(seed: seed, captions: 7)
        let history: History = author.model.history
        let pages: [Page] = try history.itemsOnPath(
            author.model.runner.narrationHere, on: history.branch
        )
        .filter(\.narration.isCaption).map { item in
            let caption: String = item.narration.removableText ?? ""
            var seen: Model = try #require(author.screens[caption.replacing("!", with: "")])
            // If the author went back and acted before a caption's time, it moves to that action.
            if author.model.runner.narration.first(where: { $0.order == item.order })?.later
                != item.later
            {
                seen.state.travel(to: ExactPlace(seen.history.place, later: item.later))
            }
            return (caption, seen)
        }
        let recorded = try Walkthrough(script: author.recording)
        let tidied = try Walkthrough(
            script: "\(try #require(recorded.tidied(), "\(author.recording)"))")
        checkPaging(back: author.model, pages)
        for walkthrough in [recorded, tidied] {
            let script = try ExportSource(walkthrough)
            try #require(
                script.pages.flatMap(\.sentences) == pages.map(\.caption), "\(author.recording)")
            checkPlayer(walkthrough, pages)
            checkMarkdown(script, pages)
        }
        try checkAnimations(try ExportSource(recorded), pages)
        try checkWebPage(try ExportSource(recorded), pages)
    }

    @Test("the first focused page has the same cells as a later one")
    func firstFocus() throws {
        let walkthrough = try Walkthrough(
            script: "raftarium 1\ncluster nodes=3 seed=7\nrun 400ms\nfocus commit\nsay \"Look.\"")
        let focus = try #require(try ExportSource(walkthrough).pages.first?.focus)
        var model = Model(showing: walkthrough.runner, size: settings.size, glyphs: .unicode)
        let figures: [String] = (1...2).map { _ in
            model.look(at: .focus(focus))
            return PageFigure(of: model).picture.text
        }
        #expect(figures[0].contains("t1") && figures[0] == figures[1])
    }

    @Test("a caption that is undone and said again gets the focus that was typed in between")
    func focusBeforeSecondTry() throws {
        let script = """
            raftarium 1
            cluster nodes=3
            say "Look."
            unsay
            focus n1 commit
            say "Look."
            run 10ms
            """
        let source = try ExportSource(try Walkthrough(script: script))
        #expect(source.pages.first?.focus?.fields == [.commit])
    }

    /// A screen without what only its user has: key hints and the forecast.
    /// - Parameter earlierFocus: that of an earlier page, whose rows a film keeps.
    private func published(_ original: Model, after earlierFocus: PageFocus? = nil) -> Model {
        var model = Model(
            showing: SessionRunner(history: original.history), size: original.size, glyphs: .unicode
        )
        model.state.setCatalog(original.l10n.catalog)
        model.playback.isPlaying = false
        if let earlierFocus {
            model.look(at: .focus(earlierFocus))
            model.leavePage()
        }
        model.selection = original.selection
        model.state.highlightChanges()
        if let page = original.state.focusedPage { model.look(at: .focus(page.focus)) }
        return model
    }

    private func figure(_ model: Model) -> String { PageFigure(of: published(model)).picture.text }

    private func svg(_ figure: PageFigure) -> String {
        ScreenSVG(theme: .plain, title: figure.description).svg(figure.picture)
    }

    private func checkPaging(back start: Model, _ pages: [Page]) {
        var model: Model = start
        model.selection = Selection()
        for _ in pages { model.handle(.pageDown) }
        if model.state.captions.last?.kind == .aside { model.handle(.pageUp) }
        for page in pages.reversed() {
            #expect(model.state.captions.last == .init(.narration, page.caption))
            #expect(model.world.now == page.seen.world.now)
            if model.state.visitedPage != nil { #expect(figure(model) == figure(page.seen)) }
            model.handle(.pageUp)
        }
    }

    private func checkPlayer(_ walkthrough: Walkthrough, _ pages: [Page]) {
        var model = Model(walkthrough: walkthrough, startsPresentation: true)
        for page in pages {
            repeat { model.handle(.pageDown) } while model.playback.isPlaying
            #expect(model.state.captions.map(\.text) == [page.caption])
            #expect(figure(model) == figure(page.seen))
        }
    }

    private func checkMarkdown(_ script: ExportSource, _ pages: [Page]) {
        let article = MarkdownArticle(
            script, span: script.whole, settings: settings, options: .init(theme: .plain))
        let figures = article.figures.flatMap { figure in
            figure.pages.filter { !$0.caption.isEmpty }.map { _ in figure }
        }
        #expect(figures.count == pages.count)
        for (written, page) in zip(figures, pages) {
            #expect(
                FilmPlayer.texts(ofStill: written.svg)
                    == FilmPlayer.texts(ofStill: svg(PageFigure(of: published(page.seen)))))
        }
    }

    private func checkAnimations(_ script: ExportSource, _ pages: [Page]) throws {
        let scenes = Array(ScreenAnimation(script, span: script.whole, settings: settings))
        let cast: [[Any]] = try ScreenAnimation.asciicast(
            script, span: script.whole, settings: settings, theme: .plain, depth: .trueColor
        )
        .split(separator: "\n").compactMap {
            try JSONSerialization.jsonObject(with: Data($0.utf8)) as? [Any]
        }
        let film = FilmPlayer(
            AnimatedSVG(script, span: script.whole, settings: settings, theme: .plain, title: "")
                .svg)
        var (terminal, events) = (PlainTerminal(settings.size), cast[...])
        var earlierFocus: PageFocus?
        for page in pages {
            let caption = ExportCaption(.narration, page.caption)
            let start = try #require(
                scenes.first { if case .caption(caption) = $0.change { true } else { false } })
            let time: Int = start.time + caption.readingTime - 1_000
            while let event = events.first, let due = event[0] as? Double, due * 1e6 < Double(time)
            {
                try terminal.read(events.removeFirst()[2] as? String ?? "")
            }
            let seen: Model = published(page.seen, after: earlierFocus)
            earlierFocus = page.seen.state.focusedPage?.focus ?? earlierFocus
            var screen = ScreenBuffer(size: seen.size)
            RootView(seen).render(in: screen.bounds, on: &screen)
            // Below some captions, a film has no headline whose entry the picture would mark.
            let layout: ScreenLayout = try #require(seen.state.layout)
            // History may have the same words, below the table.
            let top: String = terminal.text.split(separator: "\n", omittingEmptySubsequences: false)
                .prefix(layout.table?.y ?? 0).joined(separator: "\n")
            if let table = layout.table, !top.contains(seen.state.shownHeadline(seen.l10n).text) {
                screen.fill(table)
                seen.state.picture(in: layout, under: nil)?.render(on: &screen)
            }
            for area in [seen.state.layout?.table, seen.state.layout?.rect(of: .messages)]
                .compactMap(\.self)
            {
                #expect(terminal.text.contains(screen.text(in: area)))
                let words = FilmPlayer.texts(
                    ofStill: ScreenSVG(theme: .plain, title: "").svg(screen.compacting([area])))
                #expect(Set(words).subtracting(film.texts(at: time)).isEmpty)
            }
            #expect(
                terminal.text.contains(page.caption) && film.texts(at: time).contains(page.caption))
        }
    }

    private func checkWebPage(_ script: ExportSource, _ pages: [Page]) throws {
        let sideViews = PageSideViews(script, script.whole, dark: .plain, light: .plain)
        let (json, article) = PageData.make(
            script, span: script.whole, name: "", sideViews: sideViews)
        let data = try JSONSerialization.jsonObject(with: Data(json.utf8)) as? [String: Any]
        let stops = try #require(data?["stops"] as? [[Any]])
        let scenes = try #require(data?["scenes"] as? [[String: Any]])
        let moments: [String] = Array(
            (article ?? "").components(separatedBy: "data-stop=\"").dropFirst())
        #expect(moments.count == script.pages.count)
        for (moment, page) in zip(moments, pages) {
            let stop: [Any] = stops[try #require(Int(moment.prefix { $0.isNumber }))]
            #expect(stop[0] as? Int == page.seen.world.steps)
            #expect(stop[1] as? Int == Int(page.seen.world.now.microseconds))
            let number = try #require(moment.firstMatch(of: /data-scene="(\d+)"/)?.output.1)
            let scene: [String: Any] = scenes[try #require(Int(number))]
            #expect(scene["time"] as? Int == Int(page.seen.world.now.microseconds))
            let figures: [PageFigure] = [80, 60].compactMap {
                PageFigure(sideViewOf: published(page.seen), columns: $0)
            }
            let side: String = figures.map(svg).joined()
            #expect(Set(FilmPlayer.texts(ofStill: moment)) == Set(FilmPlayer.texts(ofStill: side)))
        }
    }
}

import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import Exports

@Suite("Pages in exports")
struct PageTests {
    private static let story = """
        cluster nodes=3 seed=11
        run until leader
        look disk
        mark "2"
        say "Every node is up."
        crash n2
        say "`n2` is **down**."
        mark later
        run 50ms
        say "Time has passed."
        restart n2
        """

    private func still(_ lines: String = story, to end: String?) throws -> String {
        let script = try ExportSourceTests.script(lines)
        return ScreenAnimation.lastFrame(
            script, span: try script.span(from: nil, to: end), settings: .init()
        ).text
    }

    @Test("a page with a wait shows that moment, and any other its caption's")
    func moments() throws {
        let script = try ExportSourceTests.script(
            "cluster nodes=3\nsay a\nrun 10ms\nsay b\nsay c\nrun 10ms\nwait\nsay d\nrun 10ms")
        #expect(script.pages.map(\.sentences) == [["a"], ["b", "c"], ["d"], []])
        #expect(script.pages.map(\.moment.later.microseconds) == [0, 20_000, 20_000, 30_000])
    }

    @Test(
        "a still has the last caption of its step, page or section",
        arguments: ["@13", "page 2", "later"])
    func stills(end: String) throws {
        let text: String = try still(to: end)
        #expect(
            text.contains("n2 is down.") && !text.contains("Earlier") && !text.contains("later"))
    }

    @Test("a mark's name wins over a page's number, and a caption that is over says so")
    func names() throws {
        #expect(try !still(to: "2").contains("crashed"))
        #expect(try still(to: nil).contains("Earlier: Time has passed."))
        #expect(throws: ExportError.notFound("5", .noPage(count: 4))) { try still(to: "5") }
    }

    @Test("Why closes when the page turns, but another view stays")
    func looks() throws {
        let why: String = Self.story.replacing("look disk", with: "look why")
        #expect(try still(why, to: "1").contains("▸Why") && !still(why, to: "3").contains("▸Why"))
        #expect(try still(to: "3").contains("▸Disk"))
    }

    @Test("a trimmed script's animation is that of the same part of the whole")
    func trimmed() throws {
        let session = try SessionParser().parse(Array("raftarium 1\n\(Self.story)".utf8))
        let whole = try ExportSource(Walkthrough(session))
        let part = try ExportSource(Walkthrough(session.trimmed(from: "later", to: nil)))
        #expect(
            ScreenAnimation.subtitles(
                part, span: part.skippingSetup(of: part.whole), settings: .init())
                == ScreenAnimation.subtitles(
                    whole, span: try whole.span(from: "later", to: nil), settings: .init()))
        #expect(
            ScreenAnimation.lastFrame(part, span: part.whole, settings: .init()).text.contains(
                "▸Disk"))
    }

    @Test("Chinese gets time to be read, fills its lines, and begins none with punctuation")
    func chinese() {
        let text: String = "n2 " + String(repeating: "领导者复制日志条目。", count: 8)
        #expect(ExportCaption(.narration, text).readingTime > 12_000_000)
        for columns in 20...40 {
            let lines: [String] = TextMetrics.wrap(text, columns: columns)
            #expect(lines.joined() == text && !lines.contains { $0.hasPrefix("。") })
            #expect(
                lines.dropLast().allSatisfy {
                    (columns - 3...columns).contains(TextMetrics.width($0))
                })
        }
    }

    @Test("a ladder has a band for a transfer's chunks, and rows for rejections and workers")
    func ladder() throws {
        let script = try ExportSourceTests.script(
            """
            cluster nodes=3 seed=11 rules=tinykv ordered=on gc-limit=8 chunk=1KiB
            run 230ms
            crash n3
            \("abcdefghij".map { "propose leader put \($0) @1KiB" }.joined(separator: "\n"))
            run 200ms
            link n2 -> n3 bandwidth=60000B
            restart n3
            run until transfers == 1
            run 100ms
            crash n3
            restart n3
            run 600ms
            """)
        let layout = LadderSVG(theme: .plain, detail: .messages).layout(script, span: script.whole)
        let sentences: [String] = layout.slots.map(\.viewModel.sentence)
        #expect(layout.arrows.contains { $0.band != nil && $0.label == "12 chunks" })
        #expect(sentences.count { $0.contains("receives chunk") } == 1)
        #expect(sentences.contains { $0.hasPrefix("n3 rejects chunk") })
        #expect(sentences.count { $0.contains("delete") } >= 2)
    }
}

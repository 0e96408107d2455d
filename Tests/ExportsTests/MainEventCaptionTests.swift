import Debugger
import RaftSim
import Testing

@testable import Exports

@Suite("Captions from a session's main events")
struct MainEventCaptionTests {
    private func script(_ lines: String) throws -> ExportSource {
        try ExportSourceTests.script("cluster nodes=3\n" + lines.replacing("; ", with: "\n"))
    }

    @Test("there are at most twelve, and many writes don't crowd out a fault")
    func limit() throws {
        let writes: String = (1...9).map { "propose n1 put x \($0); run 40ms; " }.joined()
        let source = try script("campaign n1; run 50ms; \(writes)crash n3; \(writes)wait")
        let pages: [ScriptPage] = source.captioned(source.whole).script.pages
        #expect(pages.count == 12 && pages.allSatisfy { $0.sentences.count == 1 })
        let crash = try #require(pages.first { $0.sentences == ["n3 crashes."] })
        #expect(crash.place.moves == source.history.actionMoves[10])
    }

    @Test("a part has only its own events")
    func part() throws {
        let source = try script("campaign n1; run 50ms; mark here; crash n3; run 9ms")
        let span: ExportSource.Span = source.captioned(try source.span(from: "here", to: nil)).span
        #expect(span.legs.compactMap(\.page).map(\.sentences) == [["n3 crashes."]])
    }

    @Test(
        "an author's captions and tasks get no company",
        arguments: ["say Mine", "goal leader == n2"])
    func authored(line: String) throws {
        let source = try script("campaign n1; run 50ms; \(line)")
        #expect(source.captioned(source.whole).script.pages == source.pages)
    }

    @Test("a web page's player has the same stops, which its links count")
    func player() throws {
        func stops(_ json: String) throws -> Substring {
            let start = try #require(json.firstRange(of: "\"stops\":"))
            let end = try #require(json.firstRange(of: "\"scenes\":"))
            return json[start.upperBound..<end.lowerBound]
        }
        let source = try script("campaign n1; run 50ms; mark here; crash n3; run 90ms")
        let (captioned, span) = source.captioned(source.whole)
        let page = PageData.make(captioned, span: span, name: "")
        #expect(page.article?.contains("<p>n3 crashes.</p>") == true)
        #expect(
            try stops(page.json) == stops(PageData.make(source, span: source.whole, name: "").json))
    }
}

import Foundation
import Localization
import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import Exports

@Suite("The HTML page's article")
struct ArticleTests {
    private func article(_ lines: String, point: String? = nil) throws -> String? {
        var script = try ExportSourceTests.script(lines)
        script.takeaway = point
        return PageData.make(script, span: script.whole, name: "").article
    }

    @Test("it has all narration in order, and omits marks with no narration after them")
    func everything() throws {
        let article = try #require(
            try article(
                ExportSourceTests.lesson + "\ngoal leader == n3 within 2s", point: "One <leads>.")
        )
        let wanted = [
            "<p>Nobody leads yet.</p>", "<h2>election</h2>", "<p>Somebody leads.</p>",
            "<summary>Is x committed?</summary>", "<p>Answer: yes</p>", "<h2>end</h2>",
            "leader == n3", "<p class=\"point\">One &lt;leads&gt;.</p>",
        ]
        let places = wanted.map { article.range(of: $0)?.lowerBound }
        #expect(places.allSatisfy { $0 != nil })
        #expect(places.compactMap(\.self) == places.compactMap(\.self).sorted())
        let marked = try #require(try self.article(ExportSourceTests.lesson))
        #expect(!marked.contains("<h2>end</h2>"))
    }

    @Test("a page keeps its headline, which also stands for a mark that is no word")
    func headlines() throws {
        let script = try ExportSourceTests.script(
            "cluster nodes=3\nmark a\nfocus \"Two copies\"\nsay One\nwait")
        let page = PageData.make(script, span: script.whole, name: "")
        #expect(page.article?.contains("<h2>Two copies</h2>") == true)
        #expect(page.json.contains("\"headline\":\"Two copies\""))
    }

    @Test("a goal is stated in its author's words, if it has any")
    func wordedGoal() throws {
        let exercise = """
            cluster nodes=3
            mark task
            say "Get n3 elected."
            wait
            goal leader == n3
            """
        let article = try #require(try article(exercise))
        #expect(article.contains("Your task: Get n3 elected."))
        #expect(!article.contains("leader == n3"))
        #expect(!article.contains("<h2>"))
    }

    @Test("it has the commit and applied indexes, and a snapshot's progress")
    func progress() throws {
        let script = try ExportSourceTests.script(
            """
            cluster nodes=3 gc-limit=2 chunk=1KiB
            crash n3
            campaign n1
            run 50ms
            propose n1 put x @2KiB
            propose n1 put y 1
            run 300ms
            restart n3
            run until transfers == 1
            say "sending"
            """)
        let page = PageData.make(script, span: script.whole, name: "")
        for words in [
            "commitIndex 4, lastApplied 4", "snapshot 1–4 from n1", "0 of 4 chunks",
        ] {
            #expect(page.article?.contains(words) == true, "\(words)")
        }
    }

    @Test("the picture and the tables have the tallies, and the refusals with their reasons")
    func ballots() throws {
        let script = try ExportSourceTests.script(
            "cluster nodes=2 rules=paper\ncampaign n1\ncampaign n2\nrun 30ms\nsay \"split\"")
        let page = PageData.make(script, span: script.whole, name: "")
        for words in ["1 of 2 votes, cannot win", "no: voted n1"] {
            #expect(page.json.contains(words) && page.article?.contains(words) == true)
        }
    }

    @Test("a table shows the state at its step, and is omitted if nothing has changed")
    func tables() throws {
        let article = try #require(
            try article(
                """
                cluster nodes=3 seed=30
                say "one"
                say "two"
                run until leader
                partition n3 | n1 n2
                say "three"
                """))
        let moments = article.components(separatedBy: "<div class=\"moment\"").dropFirst()
        #expect(moments.map { $0.contains("<table>") } == [true, false, true])
        let last = try #require(moments.last)
        #expect(last.contains("n3</th>\n   <td class=\"bright color-leader\">leader"))
        #expect(last.contains("network partition"))
        let written = "cluster nodes=3 seed=30\nrun 1s\npropose n3 put x 1\nrun 1s\nsay \"a\""
        let applied = "\"solid applied color-term1\">2: t1 x=1</i>"
        #expect(try self.article(written)?.contains(applied) == true)
    }

    @Test("a cell has its term's color, is hollow until committed, and is marked if it conflicts")
    func cells() throws {
        let article = try #require(
            try article(
                """
                cluster nodes=3 seed=30
                run 1s
                isolate n3
                propose n3 put x 1
                propose n3 put y 1
                run 1s
                say "a"
                """))
        let cells = article.matches(of: /<[ib] class="([a-z0-9 -]+)"/).map { String($0.output.1) }
        let stale = [
            "solid applied color-term1", "hollow color-term1", "clash", "hollow color-term1",
            "clash",
        ]
        #expect(cells.contains(stale) && cells.count { $0 == "clash" } == 2)
        #expect(cells.count { $0 == "solid applied color-term2" } == 2)
    }

    @Test("terms take eight colors in turn, and term 0 is gray")
    func termColors() {
        let colors: [PageColor] = [0, 1, 8, 9].map { PageColor(.term($0)) }
        #expect(colors == [.dim, .term1, .term8, .term1])
    }

    @Test("each color of a page is found by its style role", arguments: PageColor.allCases)
    func colorOfRole(color: PageColor) {
        #expect(PageColor(color.role) == color)
    }

    @Test("a script without narration has no article, and neither has an observed run")
    func none() throws {
        #expect(try article("cluster nodes=3 seed=30\nmark \"a\"\nrun 1s") == nil)
        let seen = "cluster nodes=2 pace=observed names=S0,S1\nsay \"a\"\n"
        #expect(try article(seen + "observe 1 \"300 STAT S0 role=L term=1 commit=7\"") == nil)
    }

    @Test("after look branches, a sentence shows both branches until the cluster advances")
    func comparison() throws {
        let html = try #require(
            try article(
                """
                cluster nodes=3
                run 1s
                branch "other" from "main" at 0
                crash n1
                run 1s
                look branches
                say "both"
                run 1s
                say "one"
                """))
        let parts = html.components(separatedBy: "<caption>")
        #expect(parts.map { $0.contains("<td>crashed") } == [false, false, true])
        #expect(html.contains("<caption>main<") && html.contains("<caption>other<"))
        #expect(html.ranges(of: "data-sides").count == 1)
    }

    @Test("an export knows which of its captions are unchecked")
    func unchecked() throws {
        let script = try ExportSourceTests.script("cluster nodes=3\nsay one\nunchecked say two")
        #expect(script.whole.uncheckedCaptions.map(\.narration) == [.say("two")])
    }

    @Test("a compared branch adds the outcome and steps through both branches")
    func compared() throws {
        var script = try ExportSourceTests.script(
            "cluster nodes=3\nrun 1s\nbranch \"other\" from \"main\" at 0\n"
                + "crash n1\ncrash n2\nrun 1s"
        )
        #expect(throws: ExportError.self) { try script.compare(with: "mian") }
        try script.compare(with: "main")
        let html = try #require(PageData.make(script, span: script.whole, name: "").article)
        #expect(html.contains("On other, the cluster ends without a leader. On main, n"))
        #expect(html.contains("Branch other has not settled") && html.contains("class=\"runs\""))
        #expect(html.ranges(of: "data-sides").count > 3)
    }

    @Test("a live page includes only the shown branch, and nothing that the author removed")
    func live() throws {
        let script = try ExportSourceTests.script(
            """
            cluster nodes=3
            say "blunder"
            unsay
            @5 propose n1 put blunder 1
            branch "better" from "main" at 4
            @4 crash n2
            """)
        let live = LivePage(engine: PageEngineFile(parts: []), lesson: nil)
        let page = PageData.make(script, span: script.whole, name: "", live: live)
        #expect(page.json.contains("\"@4 crash n2\"]]}") && !page.json.contains("blunder"))
        #expect(page.article?.contains("take over") == true)
    }

    @Test("unquoted text is reported as needing quotes", arguments: ["say", "title", "mark"])
    func quotes(command: String) {
        let error = #expect(throws: ParseError.self) {
            try SessionParser().parseLine("\(command) Nobody leads.")
        }
        #expect(error?.expected == .a(.quotesAround))
    }

    @Test("the page uses the requested language")
    func language() throws {
        var script = try ExportSourceTests.script(ExportSourceTests.lesson)
        script.catalog = MessageCatalog.english.mapped { $0.uppercased() }
        let page = HTMLPage.html(
            script, span: script.whole, name: "", dark: .plain, light: .plain)
        #expect(page.contains("aria-label=\"NEXT\"") && !page.contains("aria-label=\"Next\""))
        #expect(page.contains("\"leads\":\"{node} LEADS TERM {term}\""))
    }

    @Test("the page's files use exactly the catalog's page messages")
    func words() throws {
        let folder = Repository.url("Sources/Export")
        var used: Set<String> = []
        let page = folder.appendingPathComponent("Page")
        for file in try FileManager.default.subpathsOfDirectory(atPath: page.path)
        where file.contains(".") {
            let text = try String(contentsOf: page.appendingPathComponent(file), encoding: .utf8)
            let calls = text.matches(of: /say\('([a-zA-Z0-9]+)'/).map { String($0.output.1) }
            let places = text.matches(of: /\{\{([a-zA-Z]+)\}\}/).map { String($0.output.1) }
            used.formUnion(calls + places)
        }
        let parts: Set = [
            "language", "title", "colors", "articleStyle", "articleMedia", "playerStyle",
            "playerMedia", "article", "data", "script", "engineAllowed", "authorLanguage",
            "navigation", "contents", "introduction", "diagramStyle", "heading", "screen",
            "screenStyle", "links", "worker", "engine",
        ]
        let inSwift: Set = [
            "node", "log", "cell", "answer", "task", "taskWithin", "fields", "timeoutIn",
            "leadsToo", "lastIndex", "messageTitle",
            "moreEntries", "wordedTask", "wordedTaskWithin",
        ]
        let family = MessageCatalog.english.keys.map(\.key).filter { $0.hasPrefix("page.") }
            .map { String($0.dropFirst("page.".count)) }
        #expect(used.subtracting(parts).union(inSwift) == Set(family))
    }

    @Test("a table has what its page is about, and nothing that the page hides")
    func focus() throws {
        let script = "cluster nodes=3\ncampaign n1\nrun 99ms\nfocus n2 progress\nsay \"a\""
        let html = try #require(try article(script))
        #expect(html.ranges(of: "matchIndex 1").count == 1)
        #expect(!html.contains("commitIndex") && !html.contains("voted"))
    }

    @Test("a table accounts for the entries that it leaves out")
    func longLogs() throws {
        let writes = String(repeating: "propose n3 put x 1\n", count: 20)
        let html = try #require(
            try article(
                "cluster nodes=3 seed=30\nrun 1s\n\(writes)run 1s\ncompact n3 3\nrun 9ms\nsay \"a\""
            ))
        for text in ["1–3 compacted", "2 more entries", "5 more entries", ">6: t1 x=1"] {
            #expect(html.contains(text))
        }
    }

    @Test("a node that has installed a snapshot is not receiving it")
    func installedSnapshot() throws {
        let script =
            "cluster nodes=3 seed=19;run 300ms;crash n3;propose n1 put a 1;propose n1 put b 2;"
            + "run 100ms;compact n1 2;restart n3;run until transfers == 1;say \"a\";cut n3 -> n1;"
            + "run 100ms;say \"b\""
        let html = try #require(try article(script.replacing(";", with: "\n")))
        #expect(html.contains("0 of 2 chunks") && !html.contains("2 of 2 chunks"))
    }

    @Test("a page keeps a conflict after the committed entry is compacted everywhere")
    func compactedRival() throws {
        let script =
            "cluster nodes=5 seed=19 rules=paper gc-limit=2;run until leader;isolate n1;"
            + "propose n1 put x 0;run until leaders == 2;propose leader put a 1;"
            + "propose leader put b 2;propose leader put c 3;run 400ms;say \"a\""
        let html = try #require(try article(script.replacing(";", with: "\n")))
        #expect(html.contains("1–3 compacted") && html.contains("class=\"clash\""))
    }
}

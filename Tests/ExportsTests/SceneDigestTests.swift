import RaftSim
import TerminalUI
import Testing

@testable import Exports

/// Users' figures record these digests. If one changes, the next export tells its author that the
/// scene has changed. Never update a value: keep the old wording in `PageOutline` instead.
@Suite("A page's digest is the one that version 1.1 wrote into its figure")
struct SceneDigestTests {
    private func digest(after commands: String) throws -> String? {
        let walkthrough = try Walkthrough(script: "raftarium 1\n\(commands)\nsay \"Look.\"")
        let script = try ExportSource(walkthrough)
        let article = MarkdownArticle(
            script, span: script.whole, settings: ScreenAnimation.Settings(),
            options: .init(theme: .plain))
        return article.figures.last?.picture.scene
    }

    @Test("a candidate")
    func candidate() throws {
        let script = """
            cluster nodes=5 seed=1 engine=11
            partition n1 n2 | n3 n4 n5
            campaign n1
            run 40ms
            """
        #expect(try digest(after: script) == "c7188fadc3740f34")
    }

    @Test("a pre-candidate, and a candidate that is frozen")
    func preCandidate() throws {
        let script = """
            cluster nodes=5 seed=1 engine=11
            isolate n1
            isolate n2
            campaign n1
            run 5ms
            freeze n1
            set prevote=on
            campaign n2
            run 5ms
            """
        #expect(try digest(after: script) == "bbdd686f3c736300")
    }

    @Test("a candidate in joint consensus, with more votes than one half needs")
    func jointCandidate() throws {
        let script = """
            cluster nodes=5 voters=n1..n3 learners=n4..n5 seed=1 engine=11
            campaign n1
            run 60ms
            change n1 v4 v5 r2 r3 transition=explicit
            run 100ms
            partition n1 n4 n5 | n2 n3
            campaign n4
            run 40ms
            """
        #expect(try digest(after: script) == "539ba79ef5aa1469")
    }

    @Test("a snapshot in flight")
    func snapshot() throws {
        let script = """
            cluster nodes=3 seed=1 ordered=on gc-limit=4 chunk=1KiB bandwidth=200KiB engine=11
            campaign n1
            run 30ms
            crash n3
            propose n1 put x 2
            propose n1 put a @5KiB
            propose n1 put y 1
            propose n1 put z 1
            run until n1.truncated > 0
            run 60ms
            restart n3
            run until transfers == 1
            run 20ms
            """
        #expect(try digest(after: script) == "836bdba2841d6423")
    }

    @Test("a client that waits for its write")
    func waitingClient() throws {
        let script = """
            cluster nodes=5 seed=1 engine=11
            campaign n1
            run 60ms
            isolate n1
            propose n1 put x 1
            run 20ms
            """
        #expect(try digest(after: script) == "4f96435ddde93590")
    }
}

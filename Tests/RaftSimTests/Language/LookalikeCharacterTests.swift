import TestSupport
import Testing

@testable import RaftSim

@Suite("Lookalike characters are normalized or reported")
struct LookalikeCharacterTests {
    @Test(
        "unambiguous lookalikes are normalized",
        arguments: [
            ("propose leader put “x” 1", "propose leader put x 1"),
            ("say “Two words”", "say \"Two words\""),
            ("say „Zwei Wörter“", "say \"Zwei Wörter\""),
            ("say «Deux mots»", "say \"Deux mots\""),
            ("mark “elected”", "mark \"elected\""),
            ("partition n1 n2 ｜ n3 n4 n5", "partition n1 n2 | n3 n4 n5"),
            ("partition n1, n2 | n3, n4, n5", "partition n1 n2 | n3 n4 n5"),
            ("set loss＝5％", "set loss=5%"),
            ("expect leaders ＝＝ 1", "expect leaders == 1"),
            ("expect n2.term ≥ 3", "expect n2.term >= 3"),
            ("propose leader batch put x 1；put y 2", "propose leader batch put x 1 ; put y 2"),
            ("cut n1 → n2", "cut n1 -> n2"), ("cut n1→n2", "cut n1 -> n2"),
            ("run 500µs", "run 500us"), ("run 500μs", "run 500us"),
            ("set latency=500µs..2ms", "set latency=500us..2ms"),
            ("run until leader.", "run until leader"), ("::run 1s", "run 1s"),
            ("$ run 1s", "run 1s"), ("> run 1s", "run 1s"), ("`run 1s`", "run 1s"),
            ("run\u{A0}1s", "run 1s"), ("run\u{3000}1s  # 等", "run 1s"),
            ("\u{2003}run\u{2002}1s\u{205F}", "run 1s"), ("$\u{A0}run\u{200A}1s.", "run 1s"),
            ("say\u{A0}“a\u{3000}b”\u{A0}# c", #"say "a\u{3000}b""#),
        ])
    func meant(typed: String, read: String) throws {
        #expect(try SessionParser().parseLine(typed)?.description == read)
    }

    @Test(
        "lookalikes in keys and values are preserved",
        arguments: [
            "propose n1 put 你好，世界 再见；", "propose n1 put it’s 100％", "propose n1 put a→b ｜",
        ])
    func kept(line: String) throws {
        #expect(try SessionParser().parseLine(line)?.description == line)
    }

    @Test(
        "other lookalikes are reported with the character to type instead",
        arguments: [
            ("mark ‘elected’", "‘", "\"", 6), ("say “Never closed", "“", "\"", 5),
            ("say \"Closed so”", "”", "\"", 15), ("expect leaders ＝ 1", "＝", "=", 16),
            ("crash n1；n2", "；", ";", 9),
        ])
    func named(line: String, sign: String, plain: String, column: Int) {
        let error = #expect(throws: ParseError.self) { try SessionParser().parseLine(line) }
        #expect(error?.word == sign)
        #expect(error?.problem == .lookalike(plain: plain))
        #expect(error?.column == column)
    }

    @Test("a Markdown fence around a pasted script is ignored")
    func fence() throws {
        let text = "```raftarium\nraftarium 1\ncluster nodes=3\n```\n"
        let session = try Session(script: text)
        #expect(session.description == "raftarium 1\ncluster nodes=3\n")
    }

    @Test("in a recording, curly quotes around a key remain part of the key")
    func recorded() throws {
        let start = "raftarium 1\n# recorded by raftarium 0.4\ncluster nodes=3\n"
        let text = start + "@5 propose n1 put “x” 1  # 1ms\n"
        let session = try Session(script: text)
        #expect(session.lines.last?.description == "@5 propose n1 put \"“x”\" 1")
        let again = try Session(script: session.description)
        #expect(again.lines.last?.command == session.lines.last?.command)
    }

    @Test("a script in another encoding gives one error, not one per line")
    func otherEncoding() {
        let line: [UInt8] = [0x73, 0x61, 0x79, 0x20, 0x22, 0xC1, 0xEC, 0xB5, 0xBC, 0x22, 0x0A]
        let text = Array("raftarium 1\n".utf8) + line + line + line
        let failure = #expect(throws: ParseErrors.self) { try SessionParser().parse(text) }
        #expect(failure?.errors.map(\.line) == [2])
    }

    @Test(
        "comments are preserved",
        arguments: [
            "#\tstep\tmeaning", "# 第一步　选举领导者", "# copied\u{A0}from a web page",
            "# 👩\u{200D}🔧 می\u{200C}خواهم", "run 1s  # let\tit\trun",
        ])
    func comments(line: String) {
        #expect(SessionParser().formatted(Array((line + " \t\n").utf8)) == line + "\n")
    }
}

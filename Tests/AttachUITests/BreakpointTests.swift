import AttachCore
import AttachTrials
import Foundation
import Narrators
import Testing

@testable import AttachUI

@Suite("Breakpoints")
struct BreakpointTests {
    private let code = ["func (rf *Raft) Vote()", "a()", "", "b(", "", "a()", "c()"]

    /// One site for each line that is not empty. A line that ends with `(` continues in the next.
    private func sites(_ lines: [String], isUnused: Bool = false) throws -> [SourceMap.Site] {
        try zip(lines, 1...).filter { !$0.0.isEmpty }.map { text, line in
            let json = """
                {"file": "raft.go", "function": "Vote", "text": "\(text)", "line": \(line),
                "kind": "\(text.hasPrefix("func") ? "call" : "")", "isUnused": \(isUnused),
                "lastLine": \(text.hasSuffix("(") ? line + 1 : line)}
                """
            return try JSONDecoder().decode(SourceMap.Site.self, from: Data(json.utf8))
        }
    }

    /// The breakpoint's place, or why it is refused.
    private func answer(to typed: String, isUnused: Bool = false) throws -> String {
        let parser = BreakpointParser(
            sites: try sites(code, isUnused: isUnused), isComplete: true, fields: [],
            l10n: Localizer())
        do { return try parser.breakpoints(typed).map(\.name).joined() } catch {
            return error.reason
        }
    }

    @Test(
        "a function or a printed place names a statement",
        arguments: [
            ("Vote", 1), ("(*Raft).Vote", 1), ("rf.Vote", 1), ("lab/raft/raft.go:2", 2),
            ("raft.go:2:7:", 2), ("raft.go:5", 4),
        ])
    func accepted(typed: String, line: Int) throws {
        #expect(try answer(to: typed) == "raft.go:\(line)")
    }

    @Test("one that can never stop is refused")
    func refused() throws {
        #expect(try answer(to: "aft.go:2").contains("No traced file"))
        #expect(try answer(to: "raft.go:3").contains("never stop"))
        #expect(try answer(to: "raft.go:99").contains("never stop"))
        #expect(try answer(to: "Vote", isUnused: true).contains("never calls Vote"))
    }

    @Test("it follows its statement when that is shifted or edited, and goes with it")
    func following() throws {
        func place(after new: [String]) throws -> String? {
            try Breakpoint.line(location: "raft.go:6").following(from: sites(code), to: sites(new))?
                .name
        }
        #expect(try place(after: ["", code[0], "x()"] + code[1...]) == "raft.go:8")
        #expect(try place(after: code[..<5] + ["", "a(1)", "c()"]) == "raft.go:7")
        #expect(try place(after: code[..<5] + ["c()"]) == nil)
    }
}

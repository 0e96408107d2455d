import TestSupport
import Testing

@testable import TerminalUI

@Suite("Sanitizing output")
struct PlainTextTests {
    /// Control characters, and characters that reorder, hide or join text.
    static let hostile: [UInt32] = hostileRanges.flatMap { $0 }
    private static let hostileRanges: [ClosedRange<UInt32>] = [
        0x00...0x1F, 0x7F...0x9F, 0xAD...0xAD, 0x61C...0x61C, 0x180E...0x180E, 0x200B...0x200F,
        0x2028...0x202E, 0x2060...0x206F, 0xFEFF...0xFEFF, 0xFFF9...0xFFFB, 0xE0000...0xE007F,
    ]

    @Test("every unsafe character except line feed is escaped")
    func lines() throws {
        for value in PlainTextTests.hostile where value != 0x0A {
            let scalar = try #require(Unicode.Scalar(value))
            let text = PlainText.lines("a\(scalar)b")
            #expect(text.first == "a" && text.last == "b")
            #expect(text == "a\(ScalarRendering.escape(scalar))b")
            #expect(text.utf8.allSatisfy { (0x20...0x7E).contains($0) })
        }
        #expect(PlainText.lines("one\ntwo é\n") == "one\ntwo é\n")
        #expect(PlainText.lines("\u{1B}]0;x\u{07}") == "\\e]0;x\\u{07}")
    }

    @Test(
        "joiners and variation selectors are kept where they shape text, and otherwise escaped",
        arguments: [
            "رهبر می\u{200C}شود", "क्\u{200D}ष", "I ❤\u{FE0F} Raft", "👩\u{200D}🔧",
            "❤\u{FE0F}\u{200D}🔥",
            "1\u{FE0F}\u{20E3}",
        ])
    func shaping(text: String) {
        #expect(PlainText.lines(text) == text)
        #expect(TextMetrics.escaped(text) == text)
        #expect(PlainText.lines("x\u{200D}") == "x\\u{200D}")
        #expect(PlainText.lines("城\u{200C}") == "城\\u{200C}")
    }

    @Test("in JSON, unsafe characters become \\u escapes")
    func json() throws {
        for value in PlainTextTests.hostile where value != 0x0A {
            let scalar = try #require(Unicode.Scalar(value))
            let text = PlainText.json("\"\(scalar)\"")
            let units = text.dropFirst().dropLast().split(separator: "\\u")
            let decoded = String(
                decoding: units.compactMap { UInt16($0, radix: 16) }, as: UTF16.self)
            #expect(decoded == String(scalar))
        }
        #expect(PlainText.json("{\"x\":\"\u{E000}城\"}") == "{\"x\":\"\\ue000城\"}")
    }

    @Test("output escapes exactly the scalars that the screen escapes")
    func all() {
        for value in UInt32(0)...tiered(fast: 0x2FFF, extended: 0x10FFFF) {
            guard value != 0x0A, let scalar = Unicode.Scalar(value) else { continue }
            let isKept = PlainText.lines(String(scalar)) == String(scalar)
            guard isKept != (ScalarRendering(scalar) != .escaped) else { continue }
            Issue.record("\(String(value, radix: 16)) is kept: \(isKept)")
        }
    }

    @Test("letters of any script and a few combining marks are kept, but excess marks are not")
    func letters() {
        for text in ["São Paulo", "城市", "한국", "👍", "e\u{301}", "ก็"] {
            #expect(PlainText.lines(text) == text)
        }
        let pile = "e" + String(repeating: "\u{301}", count: 1_000)
        let plain = PlainText.lines(pile).unicodeScalars.filter { $0.value == 0x301 }
        #expect(plain.count == PlainText.markLimit)
    }
}

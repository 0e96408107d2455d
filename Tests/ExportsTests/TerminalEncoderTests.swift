import Localization
import TerminalUI
import Testing

@testable import Exports

@Suite("Encoding screens for a terminal")
struct TerminalEncoderTests {
    static let theme = Theme.resolve(
        TOMLTable.readSkippingErrors(
            """
            ui.text = "#d8dee6"
            ui.title = { fg = "#ffd75f", bg = "blue", modifiers = ["bold", "underlined"] }
            """
        ).table
    ).theme

    static func encoder(_ depth: ColorDepth = .trueColor) -> TerminalEncoder {
        TerminalEncoder(theme: theme, depth: depth)
    }

    /// Hostile input: all controls, both escape forms, and combining, wide and private characters.
    static let hostile =
        "\u{1B}]0;owned\u{7}\u{9B}2J\u{1B}[31m\u{202E}ab\u{200D}c\u{301}\u{301}\u{301} 城市 \u{E000}"
        + String(String.UnicodeScalarView((0..<0xA0).compactMap(Unicode.Scalar.init)))

    static func screen(_ text: String, size: Size = Size(width: 30, height: 4)) -> ScreenBuffer {
        var buffer = ScreenBuffer(size: size)
        for (row, line) in text.split(separator: "\n").enumerated() {
            buffer.put(String(line), at: Point(x: 0, y: row))
        }
        return buffer
    }

    @Test("a title is encoded with its modifiers and colors, according to the color depth")
    func sequences() {
        var buffer = ScreenBuffer(size: Size(width: 4, height: 1))
        buffer.put("T", at: Point(x: 1, y: 0), style: .title)
        func bytes(_ depth: ColorDepth) -> String {
            TerminalEncoderTests.encoder(depth).frame(buffer)
        }
        let end = "\u{1B}[0m\u{1B}[1;4H"
        let start = "\u{1B}[0m\u{1B}[2J\u{1B}[1;2H"
        #expect(bytes(.trueColor) == start + "\u{1B}[0;1;4;38;2;255;215;95;44mT" + end)
        #expect(bytes(.colors256) == start + "\u{1B}[0;1;4;38;5;221;44mT" + end)
        #expect(bytes(.mono).contains("\u{1B}[0;1;4;7mT"))
    }

    @Test("a diff contains only what changed, and is empty if nothing did")
    func difference() {
        let old = TerminalEncoderTests.screen("one\ntwo")
        let new = TerminalEncoderTests.screen("one\ntwX")
        let encoder = TerminalEncoderTests.encoder()
        #expect(encoder.difference(from: old, to: old) == "")
        let bytes = encoder.difference(from: old, to: new)
        #expect(
            bytes == "\u{1B}[2;3H\u{1B}[0;38;2;216;222;230mX\u{1B}[0m\u{1B}[4;30H")
    }

    @Test(
        "a terminal reproduces the screen from a frame, even with hostile text",
        arguments: [
            "plain", hostile, "城市城市\n\u{301}x", "│─┼█\n§5.4.1 →",
        ])
    func drawn(_ text: String) throws {
        let buffer = TerminalEncoderTests.screen(text)
        var terminal = PlainTerminal(buffer.size)
        try terminal.read(TerminalEncoderTests.encoder().frame(buffer))
        #expect(terminal.text == buffer.text)
    }

    @Test("successive diffs produce the same screens as full frames")
    func chain() throws {
        let texts = ["a 城 b", "城城 b", " 城城b", hostileRow, "a 城 b", ""]
        let screens = texts.map { TerminalEncoderTests.screen($0) }
        var terminal = PlainTerminal(screens[0].size)
        let encoder = TerminalEncoderTests.encoder()
        try terminal.read(encoder.frame(screens[0]))
        for (old, new) in zip(screens, screens.dropFirst()) {
            try terminal.read(encoder.difference(from: old, to: new))
            #expect(terminal.text == new.text)
        }
    }

    private var hostileRow: String { String(TerminalEncoderTests.hostile.prefix(20)) }
}

import Testing

@testable import TerminalUI

@Suite("Key decoding")
struct KeyDecoderTests {
    private func keys(_ text: String, entry: [[UInt8]: Key] = [:]) -> [Key] {
        keys(Array(text.utf8), entry: entry)
    }

    /// Decodes all keys in `bytes`, flushing at the end as after a pause.
    private func keys(_ bytes: [UInt8], entry: [[UInt8]: Key] = [:]) -> [Key] {
        var decoder = KeyDecoder(entry: entry)
        decoder.feed(bytes)
        var result: [Key] = []
        while let key = decoder.next() ?? decoder.flush() { result.append(key) }
        return result
    }

    @Test(
        "every common escape sequence of a key is recognized",
        arguments: [
            ("\u{1B}[A", Key.up), ("\u{1B}OA", .up), ("\u{1B}[1;2A", .up), ("\u{1B}[a", .up),
            ("\u{1B}[H", .home), ("\u{1B}OH", .home), ("\u{1B}[1~", .home), ("\u{1B}[7~", .home),
            ("\u{1B}[F", .end), ("\u{1B}[4~", .end), ("\u{1B}[8~", .end), ("\u{1B}[5~", .pageUp),
            ("\u{1B}[3$", .delete), ("\u{1B}[Z", .backTab), ("\u{1B}[[E", .function(5)),
            ("\u{1B}[15~", .function(5)), ("\u{1B}OP", .function(1)), ("\u{1B}[24~", .function(12)),
            ("\u{1B}OM", .enter), ("\u{1B}Ow", .character("7")), ("\u{1B}[1;5D", .alt("b")),
            ("\u{1B}[1;3C", .alt("f")), ("\u{1B}q", .alt("q")), ("\u{1B}", .escape),
            ("\u{1B}[", .alt("[")), ("ü", .character("ü")), ("漢", .character("漢")),
            ("\u{1B}é", .alt("é")), ("\u{3}", .control("c")), ("\r", .enter), ("\t", .tab),
            ("\u{1B}[99;5u", .control("c")), ("\u{1B}[27u", .escape),
            ("\u{1B}[97;2u", .character("A")),
            ("\u{1B}[13;1:1u", .enter), ("\u{1B}[27;5;99~", .control("c")),
            ("\u{1B}[57423u", .home),
            ("\u{1B}[<0;241;2M", .mouse(MouseEvent(.click, at: Point(x: 240, y: 1)))),
            ("\u{1B}[<65;1;1M", .mouse(MouseEvent(.wheelDown, at: Point(x: 0, y: 0)))),
            ("\u{1B}[<2;3;4M", .mouse(MouseEvent(.rightClick, at: Point(x: 2, y: 3)))),
            ("\u{1B}[M !!", .mouse(MouseEvent(.click, at: Point(x: 0, y: 0)))),
            ("\u{1B}[?997;1n", .background(.dark)),
        ])
    func spellings(text: String, key: Key) {
        #expect(keys(text) == [key])
        // Repeat byte by byte, and with a letter appended.
        var decoder = KeyDecoder()
        var found: [Key] = []
        for byte in text.utf8 {
            decoder.feed([byte])
            if let key = decoder.next() { found.append(key) }
        }
        #expect(found + [decoder.flush()].compactMap(\.self) == [key])
        if text.count > 2 { #expect(keys(text + "x") == [key, .character("x")]) }
    }

    @Test(
        "late terminal replies are ignored, and none of their bytes becomes a key",
        arguments: [
            "\u{1B}[?2026;2$y", "\u{1B}[?64;1;2c", "\u{1B}]11;rgb:1e1e/1e1e/2e2e\u{1B}\\",
            "\u{1B}]11;rgb:0/0/0\u{7}", "\u{1B}[24;80R", "\u{1B}[I", "\u{1B}[97;1:3u",
            "\u{1B}[<0;3;3m", "\u{1B}P1$r0m\u{1B}\\", "\u{1B}[57358u",
        ])
    func answers(text: String) {
        #expect(keys(text + "x") == [.character("x")])
    }

    @Test("a sequence with a negative number is ignored")
    func negativeNumber() {
        #expect(keys("\u{1B}[-1ux") == [.character("x")])
        #expect(keys("\u{1B}[<0;\(Int.min);1Mx") == [.character("x")])
    }

    @Test("an arrow key is recognized even if its escape byte was already flushed")
    func lateRest() {
        var decoder = KeyDecoder()
        decoder.feed([0x1B])
        #expect(decoder.next() == nil)
        #expect(decoder.wait == .escape)
        #expect(decoder.flush() == .escape)
        decoder.feed(Array("[A".utf8), isSoon: true)
        #expect(decoder.next() == .up)
        decoder.feed([0x1B])
        _ = decoder.flush()
        decoder.feed(Array("[".utf8), isSoon: true)
        #expect(decoder.next() == .character("["))
        // A multibyte character is a separate key.
        decoder.feed([0x1B])
        _ = decoder.flush()
        decoder.feed(Array("ы".utf8), isSoon: true)
        #expect(decoder.next() == .character("ы"))
    }

    @Test(
        "the late rest of a sequence is recognized, whatever follows it",
        arguments: [
            ("", "[A\u{1B}[A", [Key.up, .up]), ("", "OAj", [.up, .character("j")]),
            ("[", "A", [.up]), ("[1;", "2D", [.left]), ("", "[<0;3;3m", []),
            ("", "[200~x\u{1B}[201~", [.paste("x")]), ("[", "q", [.character("q")]),
            ("", "Os", [.character("O"), .character("s")]),
        ])
    func latePacket(start: String, rest: String, expected: [Key]) {
        var decoder = KeyDecoder()
        decoder.feed([0x1B] + Array(start.utf8))
        _ = decoder.flush()
        decoder.feed(rest.utf8)
        var found: [Key] = []
        while let key = decoder.next() { found.append(key) }
        #expect(found == expected)
    }

    @Test("a paste is one event, however its bytes are split")
    func paste() {
        let text = "crash n1\rquit\r"
        let bytes = Array("s\u{1B}[200~\(text)\u{1B}[201~q".utf8)
        let wanted: [Key] = [.character("s"), .paste("crash n1\nquit\n"), .character("q")]
        #expect(keys(bytes) == wanted)
        for cut in bytes.indices {
            var decoder = KeyDecoder()
            var found: [Key] = []
            for part in [bytes[..<cut], bytes[cut...]] {
                decoder.feed(part)
                while let key = decoder.next() { found.append(key) }
            }
            #expect(found == wanted, "cut at \(cut)")
        }
    }

    @Test("the terminal's terminfo entry takes priority, and invalid UTF-8 is read as Latin-1")
    func others() {
        #expect(keys("\u{1B}Ax", entry: [Array("\u{1B}A".utf8): .up]) == [.up, .character("x")])
        #expect(keys([0xFC, 0x72]) == [.character("ü"), .character("r")])
    }

    @Test("letters of other scripts map to the same keys on a Latin keyboard")
    func layouts() {
        let pairs: [(Character, Character)] = [
            ("ы", "s"), ("Ы", "S"), ("й", "q"), ("і", "s"), ("σ", "s"), ("Σ", "S"), ("ד", "s"),
            ("/", "/"), ("x", "x"), ("х", "["),
        ]
        for (typed, meant) in pairs {
            #expect(Key.character(typed).onLatinKeyboard == .character(meant), "\(typed)")
        }
    }
}

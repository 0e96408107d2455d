import Narrators
import RaftSim
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("Quoting errors")
struct QuotingErrorTests {
    @Test(
        "a quoting error is reported with its column",
        arguments: [
            (#"say "open"#, #"5: "\"" is never closed; expected a closing " on this line"#),
            (
                #"say "a"b"#,
                "8: unexpected text right after a closing quote; "
                    + "expected a space after the closing quote"
            ),
            (
                #"say a"b""#,
                #"6: "\"" is in the middle of a word; expected a space before a quoted word"#
            ),
            (
                #"say "a\q""#,
                #"7: "\\" does not start a valid escape sequence; "#
                    + #"expected \" \\ \n \t \xHH or \u{...}"#
            ),
            (#"say "城\x4g""#, #"7: "\\x" needs two digits; expected a byte as \xHH"#),
            (
                #"say "\u{D800}""#,
                #"6: "\\u" does not specify a valid character; "#
                    + #"expected a code point such as \u{57CE}"#
            ),
            (
                #"say "\u{110000}""#,
                #"6: "\\u" does not specify a valid character; "#
                    + #"expected a code point such as \u{57CE}"#
            ),
            (
                #"say "\u{}""#,
                #"6: "\\u" does not specify a valid character; "#
                    + #"expected a code point such as \u{57CE}"#
            ),
            (
                #"say "\"#,
                #"6: "\\" does not start a valid escape sequence; "#
                    + #"expected \" \\ \n \t \xHH or \u{...}"#
            ),
            (#"say "\xFF""#, "5: this text is not valid UTF-8; expected text in quotes"),
            (
                "say \"a\u{7}\"",
                #"7: "\u{7}" is a control character; expected the escape sequence \u{7}"#
            ),
            (
                "say a\u{200B}b",
                #"6: "\u{200B}" (U+200B) must be in quotes; "#
                    + "expected plain spaces between words, or quotes around the word"
            ),
            (
                "step\u{0}",
                #"5: "\u{0}" (U+0000) must be in quotes; "#
                    + "expected plain spaces between words, or quotes around the word"
            ),
        ])
    func wrong(line: String, expected: String) throws {
        let error = try #require(throws: ParseError.self) {
            try SessionParser().parseLine(line)
        }
        #expect(ParseErrorFormatter(Localizer()).message(error) == "column \(expected)")
    }
}

import Localization
import Testing

@Suite("TOML")
struct TOMLTests {
    /// The parsed document with sorted keys, and strings in quotes.
    static func said(_ toml: String) throws -> String {
        said(.table(try TOMLTable.read(toml)))
    }

    private static func said(_ content: TOMLValue.Content) -> String {
        switch content {
        case .text(let text): "\"\(text)\""
        case .number(let number): "\(number)"
        case .truth(let truth): "\(truth)"
        case .list(let list): "[" + list.map { said($0.content) }.joined(separator: " ") + "]"
        case .table(let table):
            "{" + table.sorted.map { "\($0):" + said($1.content) }.joined(separator: " ") + "}"
        }
    }

    @Test(
        "values of every type are parsed",
        arguments: [
            ("#", "{}"), ("a = true # yes\nb=false", "{a:true b:false}"),
            (#"a = "tab\t \"q\" \\ \u00e9\U0001F600""#, "{a:\"tab\t \"q\" \\ é😀\"}"),
            (#"a = 'C:\new' "#, #"{a:"C:\new"}"#), ("a = \"\"\nb = ''", "{a:\"\" b:\"\"}"),
            ("a = \"\"\"\none\r\n two\"\"\"", "{a:\"one\n two\"}"),
            ("a = \"\"\"one \\  \n\n   two\"\"\"\"\"", "{a:\"one two\"\"\"}"),
            ("a = '''\n'x' \\n''''", "{a:\"'x' \\n'\"}"), ("a = \"\"\"\"\"\"", "{a:\"\"}"),
            ("a = +7\nb = -1_000\nc = 0", "{a:7 b:-1000 c:0}"),
            ("a = 0xDEAD_beef\nb = 0o755\nc = 0b1101", "{a:3735928559 b:493 c:13}"),
            ("a = [ [1, 2], # two\n\n 'x',\n]\nb = []", "{a:[[1 2] \"x\"] b:[]}"),
            ("a = { b = 1, c.d = [{}], c.e = { } }", "{a:{b:1 c:{d:[{}] e:{}}}}"),
            ("\u{FEFF}a = 1\r\n\r\nb = 2\r\n", "{a:1 b:2}"),
        ])
    func values(toml: String, wanted: String) throws {
        #expect(try TOMLTests.said(toml) == wanted)
    }

    @Test(
        "tables are defined by headers, dotted keys and braces, in any order",
        arguments: [
            ("a.b = 1\na . \"c d\" = 2\n1.2 = 3", "{1:{2:3} a:{b:1 c d:2}}"),
            ("[a.b]\nx = 1\n[a]\ny = 2\n[ 'a'.c ]", "{a:{b:{x:1} c:{} y:2}}"),
            ("[a]\nb.x = 1\nb.y = 2\n[a.b.c]\nz = 3", "{a:{b:{c:{z:3} x:1 y:2}}}"),
            (
                "[[a]]\nx = 1\n[a.b]\ny = 2\n[[a.c]]\n[[a.c]]\n[[a]]",
                "{a:[{b:{y:2} c:[{} {}] x:1} {}]}"
            ),
        ])
    func tables(toml: String, wanted: String) throws {
        #expect(try TOMLTests.said(toml) == wanted)
    }

    @Test(
        "a syntax error is reported with its line and column",
        arguments: [
            ("a = mono", .word("mono"), 1, 5), ("\na = 01", .word("01"), 2, 5),
            ("a = 1__0", .word("1__0"), 1, 5), ("a = 1.", .word("1."), 1, 5),
            ("a = .5", .word(".5"), 1, 5), ("a = 0x+1", .word("0x+1"), 1, 5),
            ("a = 2024-02-29", .word("2024-02-29"), 1, 5),
            ("a = 1.5", .word("1.5"), 1, 5), ("é = 1", .noKey, 1, 1),
            ("a = # nothing", .noValue, 1, 5), ("a = [,]", .noValue, 1, 6),
            ("a", .noEquals, 1, 2), ("a b = 1", .noEquals, 1, 3), ("= 1", .noKey, 1, 1),
            ("[]", .noKey, 1, 2), ("a. = 1", .noKey, 1, 4), ("a = 1 b = 2", .restOfLine, 1, 7),
            ("[a] b = 1", .restOfLine, 1, 5), ("a = [1 2]", .noComma, 1, 8),
            ("a = {b = 1 c = 2}", .noComma, 1, 12), ("a = 'é' 'x", .restOfLine, 1, 9),
            ("a = \"x\nb = 1", .noEnd("\""), 1, 5), ("a = '''x''", .noEnd("'''"), 1, 5),
            ("a = [1,\n2", .noEnd("]"), 1, 5), ("a = {b = 1\n}", .noEnd("}"), 1, 5),
            ("\n [a\n", .noEnd("]"), 2, 2), ("[[a]", .noEnd("]]"), 1, 1),
            (#"a = "\é""#, .escape("é"), 1, 6), (#"a = "\uD800""#, .escape("u"), 1, 6),
            (#"a = "\u12""#, .escape("u"), 1, 6), ("a = \"\u{1}\"", .control("01"), 1, 6),
        ] as [(String, TOMLError.Kind, Int, Int)])
    func faults(toml: String, kind: TOMLError.Kind, line: Int, column: Int) {
        let error = #expect(throws: TOMLError.self) { try TOMLTable.read(toml) }
        #expect(error?.kind == kind)
        #expect(error?.line == line && error?.column == column)
    }

    @Test(
        "a key cannot be defined twice, and a closed table cannot be extended",
        arguments: [
            "a = 1\na = 2", "a = 1\n[a]", "a = 1\na.b = 2", "[a]\n[a]", "a = {}\n[a.b]",
            "a = {}\na.b = 1", "a = [{}]\n[[a]]", "a = []\n[[a]]", "[a]\n[[a]]", "[[a]]\n[a]",
            "a.b = 1\n[a]", "[a.b]\n[a]\nb.c = 1", "a = {b = 1, b = 2}",
        ])
    func twice(toml: String) {
        let error = #expect(throws: TOMLError.self) { try TOMLTable.read(toml) }
        guard case .twice(_, line: 1) = error?.kind else {
            Issue.record("\(toml): \(String(describing: error))")
            return
        }
    }

    @Test("excessive nesting is an error, not a crash", arguments: ["[", "{a=", "a."])
    func depth(piece: String) {
        let start = piece == "a." ? "" : "a = "
        let error = #expect(throws: TOMLError.self) {
            try TOMLTable.read(start + String(repeating: piece, count: 100_000))
        }
        #expect(error?.kind == .tooDeep)
    }

    @Test("a key's line is found through headers, quotes and dots, or from its enclosing key")
    func lines() throws {
        let table = try TOMLTable.read(
            """
            # name = "x"
            name = "a = b"

            [ui]
            "border.focus" = { fg = "red" }
            'title' = "x"
            [palette.16]
            red.dark = "red"
            [text]
            long = \"""
            no = key
            \"""
            short = "x"
            """)
        #expect(table.line(of: "name") == 2)
        #expect(table.line(of: "ui.border.focus.fg") == 5)
        #expect(table.line(of: "ui.title") == 6)
        #expect(table.line(of: "palette.16.red.dark") == 8)
        #expect(table.line(of: "raft.role") == nil)
        #expect(table.line(of: "text.no") == 9)
        #expect(table.line(of: "text.short") == 13)
        #expect(table.place(of: "ui", in: "f") == "f:4")
        #expect(table.place(of: "x", in: "f") == "f")
    }

    @Test(
        "an invalid line loses only its own setting",
        arguments: [
            ("a = 1\nb = what\nc = 3", "{a:1 c:3}", [2]),
            ("a = 1 0\nb\nc = 3", "{c:3}", [1, 2]), ("a = 1\na = 2\nc = 3", "{a:1 c:3}", [2]),
            ("a = \"open\nc = 3", "{c:3}", [1]), ("a = \"\"\"open\nc = 3", "{c:3}", [1]),
            ("a = [\n 1,\n what,\n 3,\n]\nc = 3", "{c:3}", [3]), ("a = [1\nc = 3", "{c:3}", [2]),
            ("[s]\na = 1\n[t\na = 2", "{s:{a:1} t:{a:2}}", [3]),
            ("[s]\na = 1\n\u{200B}[t.u]\na = 2", "{s:{a:1} t:{u:{a:2}}}", [3]),
            ("[s]\na = 1\n[t]\n[s]\nb = 2", "{s:{a:1 b:2} t:{}}", [4]),
            ("s = 1\n[[s]]\nb = 2", "{s:1}", [2]), ("[s]\n[]\na = 1", "{s:{}}", [2]),
        ])
    func skipping(toml: String, rest: String, lines: [Int]) {
        let (table, errors) = TOMLTable.readSkippingErrors(toml)
        #expect(TOMLTests.said(.table(table)) == rest)
        #expect(errors.map(\.line) == lines)
    }

    @Test("a space from a web page is a space, but stays as it is in a string")
    func copiedSpaces() {
        let text = "\u{A0}[s]\na\u{2009}=\u{3000}1\u{A0}# one\nb = [\u{202F}\"x\u{A0}y\"]"
        let (table, errors) = TOMLTable.readSkippingErrors(text)
        let plain: TOMLTable = TOMLTable.readSkippingErrors("[s]\na = 1\nb = [\"x\u{A0}y\"]").table
        #expect(errors.isEmpty && TOMLTests.said(.table(table)) == TOMLTests.said(.table(plain)))
        #expect(TOMLTests.said(.table(table)).contains("\u{A0}"))
    }

    @Test("invisible characters and curly quotes are identified")
    func lookalikes() {
        let errors = TOMLTable.readSkippingErrors("a =\u{FEFF}1\nb = “x”\nc\u{200B} = 1").errors
        #expect(errors.map(\.kind) == [.invisible("FEFF"), .curlyQuote("“"), .invisible("200B")])
    }
}

extension TOMLTable {
    /// Throws the first error, where the program skips the line.
    fileprivate static func read(_ text: String) throws(TOMLError) -> TOMLTable {
        let (table, errors) = readSkippingErrors(text)
        if let first = errors.first { throw first }
        return table
    }
}

import Testing

@testable import Localization

@Suite("Translations")
struct TranslationTests {
    private static let english = MessageCatalog.english
    private static let chinese = BuiltInLanguages.catalog(of: "zh")

    @Test("a shipped language has only known keys, with the placeholders of English")
    func shipped() throws {
        for code in BuiltInLanguages.codes.dropFirst() {
            let toml: String = BuiltInLanguages.toml(of: code)
            let read = try MessageCatalog.read(toml: toml)
            #expect(read.problems.map { Self.english.sentence($0, in: code) } == [])
            // Without its fingerprint, a message would stay although its English has changed.
            let file = LanguageFile(toml: toml)
            #expect(Set(file.originals.keys) == Set(file.entries.map(\.key)))
        }
    }

    @Test("a message whose English has changed is shown in English, and is listed")
    func outdated() throws {
        let toml = """
            code = "de"
            tally.stuck = "kein Commit"
            tally.ended = "beendet"
            [original]
            "tally.stuck" = "\(Self.english.fingerprint(of: "tally.stuck"))"
            "tally.ended" = "\(Self.english.fingerprint(of: "tally.majority"))"
            """
        let (catalog, problems) = try MessageCatalog.read(toml: toml)
        #expect(problems == [])
        #expect(catalog.say("tally.stuck") == "kein Commit")
        #expect(catalog.say("tally.ended") == Self.english.say("tally.ended"))
        let missing: [MessageKey] = try #require(catalog.translation).missingKeys
        #expect(missing.contains("tally.ended") && !missing.contains("tally.stuck"))
    }

    @Test("the lines that list a message read back as the same message")
    func listing() throws {
        let keys: [MessageKey] = Self.english.keys
        let toml: String = keys.flatMap(Self.english.lines).joined(separator: "\n")
        let (again, problems) = try MessageCatalog.read(toml: toml, over: nil)
        #expect(problems == [])
        #expect(keys.filter { again.fingerprint(of: $0) != Self.english.fingerprint(of: $0) } == [])
    }

    @Test("a translation of the screen leaves everything else wholly in English")
    func scope() {
        #expect(Self.chinese.say("list.nobody") != Self.english.say("list.nobody"))
        #expect(Self.chinese.outsideOfScreen.say("list.nobody") == Self.english.say("list.nobody"))
    }

    @Test("a sentence has no gap where its list of nodes is empty")
    func emptyList() {
        func sentence(holders: String) -> String {
            let values: [MessageArgument] = ["holders" => holders]
            return Self.chinese.say("why.ofHoldItAre", count: 1, values)
        }
        #expect(sentence(holders: "").contains("个存有"))
        #expect(sentence(holders: " (n1)").contains("个（n1）存有"))
    }

    @Test(
        "joined Chinese gets full-width punctuation, and spaces only beside Latin text",
        arguments: [
            ("n1 追加 条目 3", "n1 追加条目 3"), ("n1 有 2 票, n2 有 1 票.", "n1 有 2 票，n2 有 1 票。"),
            ("已提交。 随后 n2 宕机。.", "已提交。随后 n2 宕机。"), ("只投一票 (§5.2)", "只投一票（§5.2）"),
            ("按 . 前进", "按 . 前进"), ("用时 0.312s", "用时 0.312s"), ("询问 (a) 是否", "询问 (a) 是否"),
            ("两个副本 ((a) (b))", "两个副本（(a) (b)）"), ("播放  暂停", "播放  暂停"),
            ("删除 “甲 乙, 丙” 字幕.", "删除 “甲 乙, 丙” 字幕。"),
            ("n1, n2: yes.", "n1, n2: yes."),
        ])
    func typography(joined: String, typeset: String) {
        #expect(Self.chinese.typeset(joined) == typeset)
        #expect(Self.english.typeset(joined) == joined)
    }
}

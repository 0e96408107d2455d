import Testing

@testable import Localization

@Suite("Message catalog")
struct MessageCatalogTests {
    static let base = """
        code = "en"

        [event]
        crashed = "{node} crashes"
        lost.one = "{node} loses 1 write"
        lost.other = "{node} loses {count} writes"
        wait = ["it waits for the disk", "waits"]
        """

    static func english() throws -> MessageCatalog {
        let read = try MessageCatalog.read(toml: base, over: nil)
        #expect(read.problems == [])
        return read.catalog
    }

    /// The messages for the problems in a translation file.
    static func faults(of toml: String) throws -> [String] {
        let read = try MessageCatalog.read(toml: toml, over: english())
        return read.problems.map { MessageCatalog.english.sentence($0, in: "de.toml") }
    }

    @Test("a translation can put placeholders anywhere")
    func values() throws {
        let german = try MessageCatalog.read(
            toml: "code = \"de\"\n[event]\ncrashed = \"Absturz von {node}, {{so}\"",
            over: MessageCatalogTests.english()
        ).catalog
        #expect(german.say("event.crashed", "node" => "n1") == "Absturz von n1, {so}")
        #expect(try MessageCatalogTests.english().say("event.crashed", "node" => 7) == "7 crashes")
    }

    @Test("the count selects the plural form")
    func plural() throws {
        let english = try MessageCatalogTests.english()
        #expect(english.say("event.lost", count: 1, "node" => "n1") == "n1 loses 1 write")
        #expect(english.say("event.lost", count: 0, "node" => "n1") == "n1 loses 0 writes")
    }

    @Test("a language uses its own plural forms, and falls back to English for missing keys")
    func foreignPlural() throws {
        let polish = try MessageCatalog.read(
            toml: """
                code = "pl"
                [event.lost]
                one = "{node} {count} zapis"
                few = "{node} {count} zapisy"
                other = "{node} {count} zapisów"
                """, over: MessageCatalogTests.english()
        ).catalog
        let said = [1, 2, 5, 22].map { polish.say("event.lost", count: $0, "node" => "n1") }
        #expect(said == ["n1 1 zapis", "n1 2 zapisy", "n1 5 zapisów", "n1 22 zapisy"])
        #expect(polish.say("event.crashed", "node" => "n1") == "n1 crashes")
    }

    @Test("a message's forms are listed from longest to shortest")
    func forms() throws {
        let english = try MessageCatalogTests.english()
        #expect(english.forms(of: "event.wait") == ["it waits for the disk", "waits"])
        #expect(english.say("event.wait") == "it waits for the disk")
        #expect(english.forms(of: "event.crashed", ["node" => "n2"]) == ["n2 crashes"])
    }

    @Test("a key without a message is shown as the key itself")
    func missing() throws {
        #expect(try MessageCatalogTests.english().say("event.nothing") == "event.nothing")
    }

    @Test("several unknown keys get one line, and the other messages are used")
    func unknownKeys() throws {
        let toml = "[event]\ncrashed = \"{node} stürzt ab\"\ngone = \"a\"\nleft = \"b\"\n"
        #expect(
            try MessageCatalogTests.faults(of: toml)
                == ["de.toml:3: 2 unknown keys are ignored: event.gone, event.left"])
        let many = toml + (1...600).map { "old\($0) = \"c\"\n" }.joined()
        let faults = try MessageCatalogTests.faults(of: many)
        #expect(faults.count == 1)
        #expect(faults[0].hasPrefix("de.toml:3: 602 unknown keys are ignored; the first are"))
        #expect(faults[0].count < 300)
        let read = try MessageCatalog.read(toml: many, over: MessageCatalogTests.english())
        #expect(read.catalog.say("event.crashed", "node" => "n1") == "n1 stürzt ab")
    }

    @Test("an unknown key is reported with its line and the closest key")
    func unknownKey() throws {
        #expect(
            try MessageCatalogTests.faults(of: "\n[event]\ncrashd = \"stürzt ab\"") == [
                "de.toml:3: event.crashd: there is no such key in the message catalog; "
                    + "did you mean \"event.crashed\"?"
            ])
    }

    @Test("an unknown placeholder is reported, and the message stays in English")
    func wrongPlaceholder() throws {
        let toml = "[event]\ncrashed = \"{nod} stürzt ab\""
        #expect(
            try MessageCatalogTests.faults(of: toml) == [
                "de.toml:2: event.crashed: unknown placeholder {nod}; did you mean \"node\"?"
            ])
        let read = try MessageCatalog.read(toml: toml, over: MessageCatalogTests.english())
        #expect(read.catalog.say("event.crashed", "node" => "n1") == "n1 crashes")
    }

    @Test("an omitted placeholder is reported, but the translation is used")
    func leftOut() throws {
        let toml = "event.crashed = \"Absturz\""
        #expect(
            try MessageCatalogTests.faults(of: toml) == [
                "de.toml:1: event.crashed: the placeholder {node} is missing"
            ])
        let read = try MessageCatalog.read(toml: toml, over: MessageCatalogTests.english())
        #expect(read.catalog.say("event.crashed", "node" => "n1") == "Absturz")
    }

    @Test(
        "a value that is not a valid message is rejected with its line",
        arguments: [
            ("crashed = 3", "expected a string"), ("crashed = \"{no de}\"", "a brace"),
            ("crashed = \"{\"", "a brace"), ("crashed = [1]", "expected a string"),
            ("crashed.other = 3", "expected a string"),
        ])
    func refused(line: String, start: String) throws {
        let faults = try MessageCatalogTests.faults(of: "[event]\n\(line)")
        #expect(faults.count == 1)
        #expect(faults.first?.hasPrefix("de.toml:2: event.crashed: \(start)") == true, "\(faults)")
    }

    @Test("invalid TOML is rejected with its line")
    func noTOML() throws {
        let problem = #expect(throws: LanguageProblem.self) {
            try MessageCatalog.read(
                toml: "[event]\ncrashed = ", over: MessageCatalogTests.english())
        }
        let said = try #require(problem.map { MessageCatalog.english.sentence($0, in: "de.toml") })
        #expect(said.hasPrefix("de.toml:2: not valid TOML: "), "\(said)")
    }

    @Test("every built-in language loads without problems")
    func shipped() throws {
        for code in BuiltInLanguages.codes {
            let toml = BuiltInLanguages.toml(of: code)
            let read = try MessageCatalog.read(toml: toml, over: code == "en" ? nil : .english)
            #expect(read.problems == [], "\(code)")
            #expect(read.catalog.code == code)
        }
        #expect(MessageCatalog.english.keys.count > 100)
    }

    @Test(
        "a built-in language is the same whether it is loaded at once or family by family",
        arguments: BuiltInLanguages.codes)
    func families(code: String) throws {
        let base: MessageCatalog? = code == "en" ? nil : .english
        let toml: String = BuiltInLanguages.toml(of: code)
        let whole = try MessageCatalog.read(toml: toml, over: base).catalog
        let bit = BuiltInLanguageFile(code: code, over: base).catalog
        #expect(bit.texts(ofLesson: "tour") == whole.texts(ofLesson: "tour"))
        #expect(whole.keys.filter { bit.lines(of: $0) != whole.lines(of: $0) } == [])
        #expect(bit.keys == whole.keys && bit.text("event.ofNoKind") == nil)
    }

    @Test("a built-in translation is not used where the English has changed")
    func changedEnglish() {
        let changed = MessageCatalog.english.mapped { $0 + "!" }
        let chinese = BuiltInLanguageFile(code: "zh", over: changed).catalog
        #expect(chinese.say("list.nobody") == changed.say("list.nobody"))
    }
}

@Suite("Plural rules")
struct PluralRuleTests {
    @Test(
        "counts get the plural forms that CLDR specifies",
        arguments: [
            ("en", "other one other other other other other"),
            ("de-AT", "other one other other other other other"),
            ("fr", "one one other other other other other"),
            ("ja", "other other other other other other other"),
            ("ru", "many one few many many one few"),
            ("pl", "many one few many many many few"),
            ("cs", "other one few other other other other"),
            ("ar", "zero one two few many many many"),
            ("pt", "one one other other other other other"),
            ("pt-BR", "one one other other other other other"),
            ("pt-PT", "other one other other other other other"),
        ])
    func forms(code: String, wanted: String) {
        let rule = PluralRule(of: code)
        let forms = [0, 1, 2, 5, 11, 21, 22].map { rule.form(of: $0).rawValue }
        #expect(forms.joined(separator: " ") == wanted)
    }
}

extension Catalogue {
    /// Loads a language that is built into the program. Missing texts fall back to English.
    package init(shipped code: String) {
        var texts = Catalogue.english.all()
        LanguageSource(shipped: Languages.toml(of: code))
            .addTexts(to: &texts, rule: PluralRule(of: code))
        self.init(code: code, texts: texts)
    }

    /// Reads a language file.
    ///
    /// Texts that are missing from the file, or unusable, fall back to `base`.
    /// - Parameter base: the language that defines which phrases exist; nil only for the first one.
    /// - Throws: `LanguageProblem` if nothing in the file can be read.
    package static func read(
        toml: String, over base: Catalogue? = .english
    ) throws(LanguageProblem) -> (catalogue: Catalogue, problems: [LanguageProblem]) {
        let source = LanguageSource(toml: toml)
        if let error = source.errors.first, source.entries.isEmpty {
            throw LanguageProblem(key: "", line: error.line, kind: .noTOML(error))
        }
        let code = source.header["code"] ?? base?.code ?? ""
        var reader = CatalogueReader(base: base, rule: PluralRule(of: code))
        for entry in source.entries { reader.take(entry) }
        let skipped = source.errors.map {
            LanguageProblem(key: "", line: $0.line, kind: .unreadableLine($0))
        }
        let problems = (reader.problems + skipped).sorted { $0.line < $1.line }
        return (Catalogue(code: code, texts: reader.texts), problems)
    }
}

extension LanguageSource {
    /// Parses a built-in language file. A test checks that these files have no errors.
    init(shipped toml: String) {
        self.init(toml: toml)
        precondition(errors.isEmpty, "a shipped language is no TOML")
    }

    func addTexts(to texts: inout [Phrase: Catalogue.Text], rule: PluralRule) {
        for entry in entries {
            texts[Phrase(stringLiteral: entry.key)] = Catalogue.Text(entry.value, rule: rule)
        }
    }
}

/// Turns a file's entries into texts, and records the problems that it finds.
private struct CatalogueReader {
    let base: Catalogue?
    let rule: PluralRule
    var texts: [Phrase: Catalogue.Text]
    var problems: [LanguageProblem] = []

    init(base: Catalogue?, rule: PluralRule) {
        self.base = base
        self.rule = rule
        texts = base?.all() ?? [:]
    }

    mutating func take(_ entry: LanguageSource.Entry) {
        let phrase = Phrase(entry.key)
        if let base, base.find(phrase) == nil {
            if phrase.isRetired { return }
            let nearest = Spelling.nearest(to: entry.key, among: base.phrases.map(\.key))
            return note(.unknownKey(nearest: nearest), entry)
        }
        guard let text = Catalogue.Text(entry.value, rule: rule) else {
            return note(.noText, entry)
        }
        do throws(Template.BadBrace) {
            for template in text.templates { try template.check() }
            if let base, let known = base.places(of: phrase) {
                guard checkPlaces(of: text, known: known, entry) else { return }
            }
            texts[phrase] = text
        } catch {
            note(.badBrace(error.text), entry)
        }
    }

    /// Whether the text uses only known placeholders. Omitting one is only a warning.
    private mutating func checkPlaces(
        of text: Catalogue.Text, known: [String], _ entry: LanguageSource.Entry
    ) -> Bool {
        let used = Set(text.templates.flatMap(\.places))
        // A plural text gets a count even if the English wording does not show it.
        let count = base?.isPlural(Phrase(entry.key)) == true ? ["count"] : []
        for name in used.subtracting(known + count).sorted() {
            let nearest = Spelling.nearest(to: name, among: known)
            note(.unknownPlace(name, nearest: nearest), entry)
            return false
        }
        for name in known where !used.contains(name) && name != "count" {
            note(.missingPlace(name), entry)
        }
        return true
    }

    private mutating func note(_ kind: LanguageProblem.Kind, _ entry: LanguageSource.Entry) {
        problems.append(LanguageProblem(key: entry.key, line: entry.line, kind: kind))
    }
}

extension Catalogue.Text {
    /// Returns nil if the value cannot be used as a text.
    fileprivate init?(_ value: LanguageSource.Value, rule: PluralRule) {
        switch value {
        case .texts(let texts): self = .forms(texts.map(Template.init))
        case .plural(let forms): self = .plural(forms.mapValues { $0.map(Template.init) }, rule)
        case .other: return nil
        }
    }
}

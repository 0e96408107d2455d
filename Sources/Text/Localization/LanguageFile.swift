/// The parsed contents of a language file, before validation.
struct LanguageFile {
    struct Entry {
        let key: String
        let value: TOMLValue
        /// For a plural, the line of the `other` form, which every language has.
        let line: Int
    }

    /// Unordered.
    var entries: [Entry] = []
    /// The file's top-level strings, such as `code`.
    var header: [String: String] = [:]
    /// By a message's key, the fingerprint of the English that it was translated from.
    var originals: [String: String] = [:]
    var summaries: [String: String] = [:]
    var lessons: [String: [String: String]] = [:]
    /// The lines that could not be read.
    let errors: [TOMLError]

    init(toml: String) {
        let table: TOMLTable
        (table, errors) = TOMLTable.readSkippingErrors(toml)
        for (key, value) in table.values {
            switch key {
            case "original": originals = value.textsByKey
            case "lessonSummary": summaries = value.textsByKey
            case "lessonText": lessons = value.table?.values.mapValues { $0.textsByKey } ?? [:]
            default: if let text = value.text { header[key] = text } else { add(value, at: key) }
            }
        }
    }

    /// Whether the English has changed since an entry was translated.
    func isOutdated(_ entry: Entry, in english: MessageCatalog) -> Bool {
        let key = MessageKey(entry.key)
        guard let original = originals[entry.key], english.find(key) != nil else { return false }
        return original != english.fingerprint(of: key)
    }

    private mutating func add(_ value: TOMLValue, at key: String) {
        guard let table = value.table else {
            return entries.append(Entry(key: key, value: value, line: value.line))
        }
        if let other = table[PluralForm.other.rawValue] {
            return entries.append(Entry(key: key, value: value, line: other.line))
        }
        for (name, value) in table.values { add(value, at: "\(key).\(name)") }
    }
}

extension MessageCatalog {
    /// Reads a language file.
    ///
    /// Messages that are missing, invalid or outdated fall back to `base`.
    /// - Parameter base: the language that defines which keys exist; nil only for English itself.
    /// - Throws: `LanguageProblem` if nothing in the file can be read.
    package static func read(
        toml: String, over base: MessageCatalog? = .english
    ) throws(LanguageProblem) -> (catalog: MessageCatalog, problems: [LanguageProblem]) {
        let source = LanguageFile(toml: toml)
        if let error = source.errors.first, source.entries.isEmpty {
            throw LanguageProblem(key: "", line: error.line, kind: .noTOML(error))
        }
        let code = source.header["code"] ?? base?.code ?? ""
        var reader = MessageCatalogReader(
            base: base, rule: PluralRule(of: code), texts: base?.all() ?? [:])
        for entry in source.entries {
            if let base, source.isOutdated(entry, in: base) { continue }
            reader.add(entry)
        }
        let translation = Translation(source, toml: toml)
        reader.reportUnknownKeys()
        let skipped = source.errors.map {
            LanguageProblem(key: "", line: $0.line, kind: .unreadableLine($0))
        }
        let problems = (reader.problems + skipped).sorted { $0.line < $1.line }
        return (MessageCatalog(code: code, texts: reader.texts, translation: translation), problems)
    }
}

extension LanguageFile {
    /// Parses a built-in language file. A test checks that these files have no errors.
    init(shipped toml: String) {
        self.init(toml: toml)
        precondition(errors.isEmpty, "invalid TOML in a built-in language")
    }

    func addTexts(to texts: inout [MessageKey: MessageCatalog.Text], rule: PluralRule) {
        for entry in entries { texts[MessageKey(entry.key)] = entry.value.message(rule: rule) }
    }
}

/// Validates a file's entries against the base language, and collects messages and problems.
private struct MessageCatalogReader {
    let base: MessageCatalog?
    let rule: PluralRule
    var texts: [MessageKey: MessageCatalog.Text]
    var problems: [LanguageProblem] = []
    var unknown: [LanguageFile.Entry] = []

    mutating func add(_ entry: LanguageFile.Entry) {
        let key = MessageKey(entry.key)
        if let base, base.find(key) == nil {
            unknown.append(entry)
            return
        }
        guard let text = entry.value.message(rule: rule) else {
            report(.noText, entry)
            return
        }
        if let brace = text.templates.compactMap({ $0.badBrace }).first {
            report(.badBrace(brace), entry)
            return
        }
        if let known = base?.placeholders(of: key) {
            guard checkPlaceholders(of: text, known: known, entry) else { return }
        }
        texts[key] = text
    }

    /// Reports all unknown keys as one problem. Only a single one is likely to be a typo.
    mutating func reportUnknownKeys() {
        let sorted = unknown.sorted { $0.line < $1.line }
        guard let first = sorted.first, let base else { return }
        if sorted.count == 1 {
            let nearest = SpellingSuggester.nearest(to: first.key, among: base.keys.map { $0.key })
            report(.unknownKey(nearest: nearest), first)
        } else {
            let keys: [String] = sorted.map { $0.key }
            problems.append(LanguageProblem(key: "", line: first.line, kind: .unknownKeys(keys)))
        }
    }

    /// Whether the message uses only known placeholders. Omitting one is only a warning.
    private mutating func checkPlaceholders(
        of text: MessageCatalog.Text, known: [String], _ entry: LanguageFile.Entry
    ) -> Bool {
        let used = Set(text.templates.flatMap { $0.placeholders })
        // A plural message gets a count even if the English wording does not show it.
        let count = base?.isPlural(MessageKey(entry.key)) == true ? ["count"] : []
        for name in used.subtracting(known + count).sorted() {
            let nearest = SpellingSuggester.nearest(to: name, among: known)
            report(.unknownPlace(name, nearest: nearest), entry)
            return false
        }
        for name in known where !used.contains(name) && name != "count" {
            report(.missingPlace(name), entry)
        }
        return true
    }

    private mutating func report(_ kind: LanguageProblem.Kind, _ entry: LanguageFile.Entry) {
        problems.append(LanguageProblem(key: entry.key, line: entry.line, kind: kind))
    }
}

extension TOMLValue {
    /// The strings of a table.
    fileprivate var textsByKey: [String: String] {
        table?.values.compactMapValues { $0.text } ?? [:]
    }

    /// Nil if the value is neither a string, a list of strings nor a plural table.
    fileprivate func message(rule: PluralRule) -> MessageCatalog.Text? {
        guard let table else { return templates.map { .forms($0) } }
        var forms: [PluralForm: [MessageTemplate]] = [:]
        for (name, value) in table.values {
            guard let form = PluralForm(rawValue: name), let templates = value.templates
            else { return nil }
            forms[form] = templates
        }
        return .plural(forms, rule)
    }

    /// One wording, or several from long to short.
    private var templates: [MessageTemplate]? {
        texts.flatMap { $0.isEmpty ? nil : $0.map(MessageTemplate.init) }
    }
}

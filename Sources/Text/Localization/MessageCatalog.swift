/// All messages of one language.
///
/// Formatting never fails: an unknown key yields the key, and a placeholder without a value keeps
/// its braces. It costs one dictionary lookup and one pass over the template.
package struct MessageCatalog: Sendable {
    /// One message in one language.
    enum Text: Sendable {
        /// One wording, or several from long to short for different widths.
        case forms([MessageTemplate])
        /// The wordings for each plural form, with the plural rule of their language.
        case plural([PluralForm: [MessageTemplate]], PluralRule)
    }

    /// The language code, such as `en`.
    package let code: String
    /// Look up one message, or all of them. These are closures so that a language can load lazily.
    let find: @Sendable (MessageKey) -> Text?
    let all: @Sendable () -> [MessageKey: Text]
    /// Nil for English.
    package internal(set) var translation: Translation?
    /// Whether text is joined without spaces and with full-width punctuation.
    package let isChinese: Bool

    init(
        code: String, find: @escaping @Sendable (MessageKey) -> Text?,
        all: @escaping @Sendable () -> [MessageKey: Text], translation: Translation?
    ) {
        self.code = code
        self.find = find
        self.all = all
        self.translation = translation
        isChinese = code.prefix { $0.isLetter } == "zh"
    }

    /// Returns a message with its placeholders filled in.
    /// - Parameters:
    ///   - count: the number that selects the plural form; it also fills `{count}`.
    ///   - nodeNames: the names to show instead of `n1` and so on.
    ///   - brevity: which wording to use if there are several: 0 is the longest, and a number
    ///     past the end selects the shortest.
    /// - Returns: the key if there is no such message.
    package func say(
        _ key: MessageKey, count: Int? = nil, brevity: Int = 0, _ values: [MessageArgument],
        nodeNames: [String] = []
    ) -> String {
        guard let templates = find(key)?.templates(for: count), !templates.isEmpty else {
            return key.description
        }
        let template: MessageTemplate = templates[min(max(0, brevity), templates.count - 1)]
        return typeset(template.filled(with: values, count: count, nodeNames: nodeNames))
    }

    package func say(_ key: MessageKey, count: Int? = nil, _ values: MessageArgument...) -> String {
        say(key, count: count, values)
    }

    /// Returns all wordings of a message, from long to short.
    package func forms(
        of key: MessageKey, count: Int? = nil, _ values: [MessageArgument] = [],
        nodeNames: [String] = []
    ) -> [String] {
        find(key)?.templates(for: count)
            .map { typeset($0.filled(with: values, count: count, nodeNames: nodeNames)) }
            ?? [key.description]
    }

    /// Like `say`, but not typeset, as for a message around an author's text.
    package func quoting(_ key: MessageKey, _ values: MessageArgument...) -> String {
        find(key)?.templates(for: nil).first?.filled(with: values, count: nil) ?? key.description
    }

    /// Adapts the punctuation and the spaces with which messages were joined to the language.
    package func typeset(_ text: String) -> String {
        isChinese ? ChineseTypography.applied(to: text) : text
    }

    /// Returns a message that has no placeholders, or nil if the language lacks it.
    package func text(_ key: MessageKey) -> String? {
        find(key) == nil ? nil : say(key)
    }

    // MARK: Introspection

    /// All keys, sorted.
    package var keys: [MessageKey] { all().keys.sorted { $0.key < $1.key } }

    /// A message's placeholder names, sorted; nil if there is no such message.
    package func placeholders(of key: MessageKey) -> [String]? {
        find(key).map { text in Set(text.templates.flatMap { $0.placeholders }).sorted() }
    }

    /// Whether a message has plural forms.
    package func isPlural(_ key: MessageKey) -> Bool {
        if case .plural? = find(key) { true } else { false }
    }

    /// Returns a copy with `transform` applied to all text except the placeholders.
    ///
    /// For tests: any output that stays unchanged did not come from the catalog.
    package func mapped(_ transform: (String) -> String) -> MessageCatalog {
        MessageCatalog(
            code: code, texts: all().mapValues { $0.mapped(transform) }, translation: translation)
    }
}

extension MessageCatalog {
    init(code: String, texts: [MessageKey: Text], translation: Translation?) {
        self.init(code: code, find: { texts[$0] }, all: { texts }, translation: translation)
    }
}

extension MessageCatalog.Text {
    /// The templates for `count`, from long to short.
    func templates(for count: Int?) -> [MessageTemplate] {
        switch self {
        case .forms(let templates): return templates
        case .plural(let forms, let rule):
            // A language without plurals may still say something else of a single thing.
            let form: PluralForm = count == 1 ? .one : rule.form(of: count ?? 0)
            return forms[form] ?? forms[.other] ?? []
        }
    }

    var templates: [MessageTemplate] {
        switch self {
        case .forms(let templates): templates
        case .plural(let forms, _): PluralForm.allCases.flatMap { forms[$0] ?? [] }
        }
    }

    func mapped(_ transform: (String) -> String) -> MessageCatalog.Text {
        switch self {
        case .forms(let templates): .forms(templates.map { $0.mapped(transform) })
        case .plural(let forms, let rule):
            .plural(forms.mapValues { $0.map { $0.mapped(transform) } }, rule)
        }
    }
}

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

    /// Returns the display name of a value, or nil to use its `description`.
    package typealias DisplayName = (any CustomStringConvertible) -> String?

    /// The language code, such as `en`.
    package let code: String
    /// Look up one message, or all of them. These are closures so that a language can load lazily.
    let find: @Sendable (MessageKey) -> Text?
    let all: @Sendable () -> [MessageKey: Text]

    /// Returns a message with its placeholders filled in.
    /// - Parameters:
    ///   - count: the number that selects the plural form; it also fills `{count}`.
    ///   - displayName: gives display names for values whose `description` should not be used.
    ///   - brevity: which wording to use if there are several: 0 is the longest, and a number
    ///     past the end selects the shortest.
    /// - Returns: the key if there is no such message.
    @_specialize(where Values == MessageArguments)
    package func say<Values: Sequence<MessageArguments.Element>>(
        _ key: MessageKey, count: Int? = nil, brevity: Int = 0,
        _ values: Values = MessageArguments(), displayName: DisplayName? = nil
    ) -> String {
        guard let templates = find(key)?.templates(for: count), !templates.isEmpty else {
            return key.description
        }
        return templates[min(max(0, brevity), templates.count - 1)]
            .filled(with: values, count: count, displayName: displayName)
    }

    /// Returns all wordings of a message, from long to short.
    package func forms(
        of key: MessageKey, count: Int? = nil, _ values: MessageArguments = [:],
        displayName: DisplayName? = nil
    ) -> [String] {
        find(key)?.templates(for: count)
            .map { $0.filled(with: values, count: count, displayName: displayName) }
            ?? [key.description]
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
        find(key).map { text in Set(text.templates.flatMap(\.placeholders)).sorted() }
    }

    /// Whether a message has plural forms.
    package func isPlural(_ key: MessageKey) -> Bool {
        if case .plural? = find(key) { true } else { false }
    }

    /// Returns a copy with `transform` applied to all text except the placeholders.
    ///
    /// For tests: any output that stays unchanged did not come from the catalog.
    package func mapped(_ transform: (String) -> String) -> MessageCatalog {
        MessageCatalog(code: code, texts: all().mapValues { $0.mapped(transform) })
    }
}

extension MessageCatalog {
    init(code: String, texts: [MessageKey: Text]) {
        self.init(code: code, find: { texts[$0] }, all: { texts })
    }
}

extension MessageCatalog.Text {
    /// The templates for `count`, from long to short.
    func templates(for count: Int?) -> [MessageTemplate] {
        switch self {
        case .forms(let templates): templates
        case .plural(let forms, let rule):
            forms[rule.form(of: count ?? 0)] ?? forms[.other] ?? []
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

/// A catalog as rows of strings, which is how a web page gives its language to the browser engine.
extension MessageCatalog {
    /// Encodes a message. Each row has the key, the plural rule and form (both empty if it has no
    /// plural forms), and then the wordings from long to short.
    package func rows(of key: MessageKey) -> [[String]] {
        switch find(key) {
        case nil: []
        case .forms(let templates): [[key.description, "", ""] + templates.map(\.text)]
        case .plural(let forms, let rule):
            PluralForm.allCases.compactMap { form in
                forms[form].map {
                    [key.description, rule.rawValue, form.rawValue] + $0.map(\.text)
                }
            }
        }
    }

    package init(code: String, rows: [[String]]) {
        var texts: [MessageKey: Text] = [:]
        for row in rows where row.count > 3 {
            let key = MessageKey(row[0])
            let templates = row[3...].map(MessageTemplate.init)
            guard let rule = PluralRule(rawValue: row[1]), let form = PluralForm(rawValue: row[2])
            else {
                texts[key] = .forms(templates)
                continue
            }
            var forms: [PluralForm: [MessageTemplate]] = [:]
            if case .plural(let known, _) = texts[key] { forms = known }
            forms[form] = templates
            texts[key] = .plural(forms, rule)
        }
        self.init(code: code, texts: texts)
    }
}

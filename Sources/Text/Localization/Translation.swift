/// What a language file holds besides its messages.
package struct Translation: Sendable {
    /// The file itself, which a web page passes on to the browser engine.
    package let toml: String
    /// Whether it is only for what a student sees of a simulated cluster.
    package let isForScreenOnly: Bool
    /// The summaries of lessons and of their groups, by their English text.
    package let summaries: [String: String]
    /// For each translated lesson, its texts by their English text.
    package let lessons: [String: [String: String]]

    init(_ file: LanguageFile, toml: String) {
        self.toml = toml
        isForScreenOnly = file.header["scope"] == "screen"
        summaries = file.summaries
        lessons = file.lessons
    }

    /// The families that a translation of the screen leaves out: the command line, linear mode,
    /// the stories of bugs and searches, attached code, and logs.
    private static let otherFamilies: Set<Substring> = [
        "cli", "language", "toml", "linear", "query", "tale", "fuzz", "attach", "source",
        "explain", "incident", "forecast",
    ]

    /// The English messages that still need a translation.
    package var missingKeys: [MessageKey] {
        let file = LanguageFile(toml: toml)
        let translated = Set(file.entries.map { $0.key })
        let outdated = Set(file.entries.filter { file.isOutdated($0, in: .english) }.map { $0.key })
        return MessageCatalog.english.keys.filter { key in
            let isLeftOut: Bool =
                isForScreenOnly && Self.otherFamilies.contains(key.key.prefix { $0 != "." })
            return outdated.contains(key.key) || !isLeftOut && !translated.contains(key.key)
        }
    }
}

extension MessageCatalog {
    /// The catalog for the command line, linear mode, stories, attached code and logs. Falling back
    /// message by message would put a translated fragment into an English sentence.
    package var outsideOfScreen: MessageCatalog {
        translation?.isForScreenOnly == true ? .english : self
    }

    /// The summary of a lesson or of a group, in this language if the translation has it.
    package func summary(_ english: String) -> String { translation?.summaries[english] ?? english }

    /// A lesson's texts in this language, by their English text.
    package func texts(ofLesson name: String) -> [String: String] {
        translation?.lessons[name] ?? [:]
    }

    /// Identifies the wording of a message, so that a translation can name what it was made from.
    package func fingerprint(of key: MessageKey) -> String {
        // FNV-1a, which is the same on every platform.
        var hash: UInt32 = 0x811C_9DC5
        for template in find(key)?.templates ?? [] {
            for byte in template.text.utf8 { hash = (hash ^ UInt32(byte)) &* 0x0100_0193 }
        }
        return String(hash, radix: 16)
    }

    /// A message as the lines of a language file, with its whole key.
    package func lines(of key: MessageKey) -> [String] {
        func value(_ templates: [MessageTemplate]) -> String {
            let forms: [String] = templates.map { $0.text.tomlQuoted }
            return forms.count == 1 ? forms[0] : "[\(forms.joined(separator: ", "))]"
        }
        switch find(key) {
        case nil: return []
        case .forms(let templates): return ["\(key) = \(value(templates))"]
        case .plural(let forms, _):
            return PluralForm.allCases.compactMap { form in
                forms[form].map { "\(key).\(form.rawValue) = \(value($0))" }
            }
        }
    }
}

extension String {
    /// The text as a string of a TOML file.
    package var tomlQuoted: String {
        let escapes: [Character: String] = ["\"": "\\\"", "\\": "\\\\", "\n": "\\n"]
        return "\"" + map { escapes[$0] ?? String($0) }.joined() + "\""
    }
}

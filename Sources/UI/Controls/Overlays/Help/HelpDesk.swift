import HelpSearch
import Narrators

/// Answers questions from the help.
package struct HelpDesk: Sendable {
    /// Lessons and troubleshooting topics that help searches besides the program's own texts.
    package var library = HelpLibrary() {
        didSet { index = nil }
    }
    /// The search index of all help, built on first use because that takes a moment.
    private var index: HelpIndex?

    package init() {}

    /// Searches the help. This is done once for each question, not for each frame.
    package mutating func reply(to question: String, _ l10n: Localizer) -> HelpReply? {
        question.isEmpty ? nil : HelpReply(to: question, from: loadIndex(l10n))
    }

    /// Whether the help explains a script keyword beyond its reference page.
    package mutating func explains(_ word: String, _ l10n: Localizer) -> Bool {
        loadIndex(l10n).explains(word)
    }

    private mutating func loadIndex(_ l10n: Localizer) -> HelpIndex {
        let loaded = index ?? library.makeIndex(adding: HelpEntryBuilder(l10n).entries)
        index = loaded
        return loaded
    }
}

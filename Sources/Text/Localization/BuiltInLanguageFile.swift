import EmbeddedFiles
import Synchronization

/// A built-in language file, parsed on demand, one family of keys at a time.
///
/// A command uses a few dozen of the thousands of messages, and parsing them all would take half
/// the startup time. A family is the part of a key before the first dot, such as `event`.
final class BuiltInLanguageFile: Sendable {
    /// Byte ranges of the file, by their family.
    private typealias Parts = [Substring: [Range<Int>]]

    private struct State {
        var texts: [MessageKey: MessageCatalog.Text] = [:]
        /// Each family's lines, until they are read.
        var unread: Parts = [:]
        /// Each family's lines in the table `original`.
        var originals: Parts = [:]
    }

    private let code: String
    /// The language of the messages that are missing or outdated; nil for English.
    private let base: MessageCatalog?
    private let translation: Translation?
    private let state: Mutex<State>

    private static func file(of code: String) -> UnsafePointer<CChar> {
        embeddedText("Languages/\(code).toml")
    }

    /// A comment such as `# [event]` begins a family, and the first table ends the messages. A test
    /// checks that no text has a line that looks like either.
    init(code: String, over base: MessageCatalog?) {
        let file = Self.file(of: code)
        let header = 0..<lengthBeforeText(file, "\n# [")
        let messagesEnd: Int = lengthBeforeText(file, "\n[")
        let fileEnd: Int = messagesEnd + lengthBeforeAny(file + messagesEnd, "")
        var state = State()
        state.unread = Self.parts(beginningWith: "\n# [", in: 0..<messagesEnd, of: file)
        let tables = Self.parts(beginningWith: "\n[", in: messagesEnd..<fileEnd, of: file)
        if let table = tables["original"]?.first {
            state.originals = Self.parts(beginningWith: "\n\"", in: table, of: file)
        }
        let summaries = tables["lessonSummary"] ?? []
        let lessons = tables["lessonText"] ?? []
        if base == nil {
            translation = nil
        } else {
            let rest = LanguageFile(shipped: Self.text([header] + summaries + lessons, of: file))
            translation = Translation(rest, toml: String(cString: file))
        }
        self.code = code
        self.base = base
        self.state = Mutex(state)
    }

    var catalog: MessageCatalog {
        MessageCatalog(
            code: code, find: { self.text($0) }, all: { self.all() }, translation: translation)
    }

    private func text(_ key: MessageKey) -> MessageCatalog.Text? {
        state.withLock { state in
            if let text = state.texts[key] { return text }
            read(key.description.prefix { $0 != "." }, into: &state)
            return state.texts[key] ?? base?.find(key)
        }
    }

    private func all() -> [MessageKey: MessageCatalog.Text] {
        state.withLock { state in
            for family in state.unread.keys { read(family, into: &state) }
            guard var texts = base?.all() else { return state.texts }
            for (key, text) in state.texts { texts[key] = text }
            return texts
        }
    }

    private func read(_ family: Substring, into state: inout State) {
        guard let lines = state.unread.removeValue(forKey: family) else { return }
        let file = Self.file(of: code)
        let originals: String = Self.text(state.originals[family] ?? [], of: file)
        var source = LanguageFile(shipped: Self.text(lines, of: file) + "\n[original]" + originals)
        if let base { source.entries = source.entries.filter { !source.isOutdated($0, in: base) } }
        source.addTexts(to: &state.texts, rule: PluralRule(of: code))
    }

    /// Cuts a range of the file before each `opening`, which a family's name follows.
    private static func parts(
        beginningWith opening: String, in range: Range<Int>, of file: UnsafePointer<CChar>
    ) -> Parts {
        var parts: Parts = [:]
        var start = range.lowerBound + lengthBeforeText(file + range.lowerBound, opening)
        while start < range.upperBound {
            let next = start + 1 + lengthBeforeText(file + start + 1, opening)
            let end = min(next, range.upperBound)
            let nameStart = start + opening.utf8.count
            let name = nameStart..<nameStart + lengthBeforeAny(file + nameStart, ".]")
            parts[text(name, of: file)[...], default: []].append(start..<end)
            start = end
        }
        return parts
    }

    private static func text(_ ranges: [Range<Int>], of file: UnsafePointer<CChar>) -> String {
        ranges.map { text($0, of: file) }.joined()
    }

    private static func text(_ range: Range<Int>, of file: UnsafePointer<CChar>) -> String {
        let bytes = UnsafeRawBufferPointer(start: file + range.lowerBound, count: range.count)
        return String(decoding: bytes, as: UTF8.self)
    }
}

import EmbeddedFiles
import HelpSearch

/// The help entries other than lessons, read from the text files that `help.txt` lists.
///
/// Blank lines separate the entries, and the first character of a line says what it is:
///
///     ! a message as programs print it, or a symptom; … stands for what varies
///     ? a question; another wording; a third one
///     ~ a label on the screen, word for word; another one
///     What it means, in a sentence or two, which
///     may continue on the next line.
///     $ a line to be pasted
///     - a usual cause, the likeliest first
///     > the-lesson-that-shows-it another-lesson#chapter
///
/// A lab test begins with `=` instead. `wordings.txt` explains `@` and `~`, and `#` begins a
/// comment.
package enum HelpText {
    package static let answers: [HelpEntry] =
        entries(of: "answers") + productionEntries(of: "operations") + entries(of: "uses", as: .use)
    /// Specific ones come before general ones.
    package static let troubles: [HelpEntry] =
        entries(of: "messages") + ofSystems + symptoms
    /// Messages of etcd and others, whose wordings are exactly as logs have them.
    package static let ofSystems: [HelpEntry] = productionEntries(of: "systems")
    package static let symptoms: [HelpEntry] = entries(of: "symptoms")
    package static let tests: [HelpEntry] = entries(of: "tests")
    /// The everyday words for keys, commands, options and pages; each is named by an entry's `id`.
    package static let wordings: [HelpEntry] = entries(of: "wordings")

    package static let vectors = WordVectors(
        staticLines: lines(of: "vectors").map(UnsafeBufferPointer.init(rebasing:)))

    private static let groups =
        FileGroup.all(in: String(cString: embeddedText("help.txt")))

    private static func entries(
        of group: String, as kind: HelpEntry.Kind = .answer
    ) -> [HelpEntry] {
        lines(of: group).filter { $0.first != UInt8(ascii: "#") }.split { $0.isEmpty }
            .map { HelpEntry(paragraph: $0, kind: kind) }
    }

    private static func productionEntries(of group: String) -> [HelpEntry] {
        entries(of: group).map { entry in
            var entry = entry
            entry.isAboutProduction = true
            return entry
        }
    }

    /// The lines of a group's files, with an empty line after each file.
    private static func lines(of group: String) -> [EmbeddedLine] {
        groups.filter { $0.name == group }.flatMap { $0.files }.flatMap { file in
            EmbeddedLine.all(of: "Help/\(file).txt")
                + [UnsafeBufferPointer(start: nil, count: 0)[...]]
        }
    }
}

extension HelpEntry {
    /// Reads the lines between two blank ones.
    fileprivate init(paragraph lines: ArraySlice<EmbeddedLine>, kind: Kind) {
        var (kind, name) = (kind, "")
        var (phrases, patterns): ([String], [String]) = ([], [])
        var (pasted, causes): ([String], [String]) = ([], [])
        var places: [Place] = []
        var body: [UInt8] = []
        /// A test's lesson has a chapter named after the test.
        func place(_ text: EmbeddedLine) -> Place {
            let parts = text.split(separator: UInt8(ascii: "#"), maxSplits: 1).map { $0.string }
            return Place(lesson: parts[0], chapter: kind == .test ? name : parts.dropFirst().first)
        }
        for line in lines {
            let text = line.dropFirst(2)
            let marker = line.dropFirst().first == UInt8(ascii: " ") ? line.first : nil
            switch marker.map(UnicodeScalar.init) {
            case "!": (kind, name) = (.trouble, text.string)
            case "=": (kind, name) = (.test, text.string)
            case "@": name = text.string
            case "?": text.addQuestions(to: &phrases)
            case "~": text.addQuestions(to: &patterns)
            case "$": pasted.append(text.string)
            case "-": causes.append(text.string)
            case ">": places = text.split(separator: UInt8(ascii: " ")).map(place)
            default:
                if causes.isEmpty {
                    body.reserveCapacity(1_000)
                    body += UnsafeBufferPointer(rebasing: line)
                    body.append(UInt8(ascii: " "))
                } else {
                    causes[causes.count - 1] += " " + line.string
                }
            }
        }
        if name.isEmpty { name = phrases.first ?? "" }
        self.init(
            kind, name, title: name, meaning: String(decoding: body.dropLast(), as: UTF8.self),
            causes: causes, places: places, phrases: phrases, lines: pasted)
        self.patterns = patterns
    }
}

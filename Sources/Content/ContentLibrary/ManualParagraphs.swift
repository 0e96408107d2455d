import EmbeddedFiles
import HelpSearch

/// The user guide as help entries: one for each paragraph, list item and table row.
///
/// Text between two HTML comments is skipped: it is generated from tables that help reads directly.
package enum ManualParagraphs {
    static let pages = [
        "CommandLine", "CheckingYourLogs", "RealClusters", "RecordingsAndExports", "Screen",
        "Configuration", "Scripts", "Attach", "Debugger", "Source", "ScreenReference",
        "DebuggerReference", "ExportReference", "RecordingFormat", "AttachReference", "Lessons",
        "Keys", "Installing",
    ]

    package static var entries: [HelpEntry] { pages.flatMap(entries) }

    private static func entries(of page: String) -> [HelpEntry] {
        var entries: [HelpEntry] = []
        var heading = ""
        var isInCode = false
        var isGenerated = false
        var paragraph: [UInt8] = []
        func end() {
            let text = plain(paragraph)
            paragraph.removeAll(keepingCapacity: true)
            // A sentence that introduces a picture or an example says nothing alone.
            guard text.utf8.count > 40, text.utf8.last != UInt8(ascii: ":") else { return }
            entries.append(HelpEntry(.use, heading, title: heading, meaning: text))
        }
        for line in EmbeddedLine.all(of: "Documentation/Guide/\(page).md") {
            func begins(_ start: StaticString) -> Bool { line.after(start) != nil }
            let isFence = begins("```") || begins("<!--")
            if begins("```") { isInCode.toggle() }
            if begins("<!--") { isGenerated.toggle() }
            let isSkipping: Bool = isInCode || isGenerated
            let item = line.after("| ") ?? line.after("- ")
            if line.isEmpty || item != nil || begins("#") { end() }
            if isSkipping || isFence || begins("    ") || begins("!") || begins("|-") { continue }
            if begins("#") {
                heading = line.drop { $0 == UInt8(ascii: "#") || $0 == UInt8(ascii: " ") }.string
            } else {
                if !paragraph.isEmpty { paragraph.append(UInt8(ascii: " ")) }
                paragraph += UnsafeBufferPointer(rebasing: item ?? line)
            }
        }
        end()
        return entries
    }

    /// Strips Markdown: a link becomes its text, and a colon separates table cells.
    private static func plain(_ text: [UInt8]) -> String {
        var plain: [UInt8] = []
        plain.reserveCapacity(text.count)
        var bracket: Int?
        var isInTarget = false
        for byte in text {
            switch byte {
            case UInt8(ascii: ")") where isInTarget: isInTarget = false
            case _ where isInTarget, UInt8(ascii: "`"), UInt8(ascii: "*"): break
            case UInt8(ascii: "["):
                bracket = plain.count
                plain.append(byte)
            case UInt8(ascii: "(") where plain.last == UInt8(ascii: "]") && bracket != nil:
                plain.removeLast()
                plain.remove(at: bracket ?? 0)
                isInTarget = true
            case UInt8(ascii: "|") where plain.last == UInt8(ascii: " "):
                plain[plain.count - 1] = UInt8(ascii: ":")
            case UInt8(ascii: "|") where plain.last == UInt8(ascii: "\\"):
                plain[plain.count - 1] = byte
            default: plain.append(byte)
            }
        }
        // The bar after the last cell does not become a colon.
        if text.last == UInt8(ascii: "|") { plain.removeLast() }
        return String(decoding: plain, as: UTF8.self)
    }
}

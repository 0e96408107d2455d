import Foundation
import Testing

@Suite("One notation for an entry")
struct EntryNotationTests {
    @Test("no kept screen or conversation writes a term before an index, or without its t")
    func everywhere() throws {
        let old = try Regex(#"(^|[^0-9.])[0-9]+:(-|\?|gc|[a-z城]+[=…~])"#)
        let folder = URL(fileURLWithPath: #filePath).deletingLastPathComponent()
        for name in ["Screens", "Linear"] {
            let place = folder.appendingPathComponent(name)
            for file in try FileManager.default.contentsOfDirectory(atPath: place.path) {
                let text = try String(
                    contentsOf: place.appendingPathComponent(file), encoding: .utf8)
                let found = text.firstMatch(of: old).map { String(text[$0.range]) }
                #expect(found == nil, "\(file)")
            }
        }
    }
}

import Localization
import Testing

@testable import raftarium

@Suite("A translator's copy of the messages")
struct TabledCatalogTests {
    @Test("it has the keys in tables, and says the same as the shipped file")
    func same() throws {
        let copy: String = TabledCatalog(BuiltInLanguages.toml(of: "en")).text
        #expect(copy.contains("\n[role.name]\nfollower = "))
        let read = try MessageCatalog.read(toml: copy, over: nil)
        let english = MessageCatalog.english
        #expect(read.problems == [])
        #expect(english.keys.filter { english.lines(of: $0) != read.catalog.lines(of: $0) } == [])
    }
}

import Localization
import TestSupport
import Testing

@Suite("Message keys")
struct MessageKeyTests {
    private static let calls = Result {
        let tree = try SourceTree.shared
        // The catalog also has the headings of the tables that tests generate for the docs.
        let tables = tree.tests.filter { $0.path.hasSuffix("/MarkdownTables.swift") }
        return (tree.sources + tables).flatMap(MessageCall.all)
    }

    @Test("every key in the sources has a message, with exactly the placeholders that are passed")
    func texts() throws {
        var wrong: [String] = []
        let calls = try MessageKeyTests.calls.get()
        for call in calls {
            let place = "\(call.path):\(call.line)"
            if call.isForwarded { wrong.append("\(place): the phrase's name is not written here") }
            guard let filled = call.places else {
                wrong.append("\(place): the placeholders are not written here")
                continue
            }
            for key in call.keys {
                guard
                    let places = MessageCatalog.english.placeholders(
                        of: MessageKey(stringLiteral: key))
                else {
                    wrong.append("\(place): \(key) has no text")
                    continue
                }
                let isPlural = MessageCatalog.english.isPlural(MessageKey(stringLiteral: key))
                if isPlural && !call.hasCount { wrong.append("\(place): \(key) wants a count") }
                // A form such as "one entry" need not name the number.
                let unused = filled.subtracting(places).subtracting(isPlural ? ["count"] : [])
                // This file's own `say` adds the server to every message.
                let implied = call.path.hasSuffix("/FindingNarrator.swift") ? ["server"] : []
                let unfilled = Set(places).subtracting(filled).subtracting(implied)
                if !unused.isEmpty { wrong.append("\(place): \(key) has no \(unused.sorted())") }
                if !unfilled.isEmpty {
                    wrong.append("\(place): \(key) is not given \(unfilled.sorted())")
                }
            }
        }
        #expect(wrong == [])
        #expect(calls.count > 400)
    }

    /// The message keys and reason families that event descriptors use.
    static func told() throws -> (phrases: Set<String>, families: Set<String>) {
        let files = try SourceTree.shared.sources.filter {
            $0.path.contains("/Reports/EventDescriptor")
        }
        var told: (phrases: Set<String>, families: Set<String>) = ([], [])
        for file in files {
            for match in file.text.matches(of: /(of: )?"([a-z]+[.][A-Za-z.]+|loss|open)"/) {
                let name = String(match.output.2)
                if match.output.1 == nil {
                    told.phrases.insert(name)
                } else {
                    told.families.insert(name)
                }
            }
        }
        // Families whose keys are built from a case name.
        for (_, line) in try SourceTree.shared.sources.flatMap({
            $0.lines(containing: "stringLiteral: ")
        }) {
            for match in line.matches(of: /stringLiteral: "([a-z.]+)[.]\\[(]/) {
                told.families.insert(String(match.output.1))
            }
        }
        return told
    }

    @Test("every key that an event descriptor uses exists")
    func descriptorKeys() throws {
        let told = try MessageKeyTests.told()
        let known = Set(MessageCatalog.english.keys.map(\.key))
        #expect(told.phrases.subtracting(known) == [])
        #expect(told.phrases.count > 80)
        for family in told.families {
            #expect(known.contains { $0.hasPrefix(family + ".") }, "\(family)")
        }
    }

    @Test("a search for a key finds its message", arguments: BuiltInLanguages.codes)
    func searchable(code: String) throws {
        let text = try Repository.text("Sources/Content/Languages/\(code).toml")
        let starts = Set(text.split(separator: "\n").map { String($0.prefix { $0 != " " }) })
        let keys = MessageCatalog.english.keys.map(\.key).filter { key in
            code == "en" || starts.contains("\"\(key)\"")
        }
        #expect(keys.count > 3_000)
        #expect(keys.filter { !starts.contains($0) && !starts.contains($0 + ".other") } == [])
    }

    @Test("every message is used somewhere")
    func said() throws {
        let calls = try MessageKeyTests.calls.get()
        let told = try MessageKeyTests.told()
        let table = try Repository.text("Sources/Text/Narrators/Formatting/SourcePhrases.swift")
        let bySource = Set(table.matches(of: /"(.+)"/).map { String($0.1) })
        #expect(bySource.subtracting(MessageCatalog.english.keys.map(\.key)) == [])
        let subcommands = try SourceTree.shared.sources
            .flatMap { $0.lines(containing: "CommandConfiguration(named: ") }
            .map { "cli." + $0.line.split(separator: "\"")[1] }
        let help = Set(subcommands.flatMap { [$0 + ".abstract", $0 + ".discussion"] })
        #expect(help.subtracting(MessageCatalog.english.keys.map(\.key)) == [])
        let keys = Set(calls.flatMap(\.keys)).union(told.phrases).union(bySource).union(help)
        let families = (Set(calls.compactMap(\.family)).union(told.families)).map { $0 + "." }
        // The headings of the docs' tables, and two keys that stay for existing translations.
        let unused = ["help.table.", "caption.besideStep", "caption.besideStop"]
        let silent = MessageCatalog.english.keys.map(\.key).filter { key in
            !keys.contains(key) && !(families + unused).contains { key.hasPrefix($0) }
        }
        #expect(silent == [])
    }

    @Test(
        "a call's keys and placeholders are parsed",
        arguments: [
            ("say(\"a.b\")", ["a.b"], [], false),
            (
                "words.say(\n  \"a.b\", count: x(1, 2), \"n\" => \"q\", \"m\" => f(\"z\" => 1))",
                ["a.b"], ["count", "n", "m"], true
            ),
            ("forms(isOne ? \"a.one\" : \"a.two\", \"n\" => 1)", ["a.one", "a.two"], ["n"], false),
        ] as [(String, [String], Set<String>, Bool)])
    func reading(text: String, keys: [String], places: Set<String>, hasCount: Bool) throws {
        let file = SourceTree.File(path: "x", text: text)
        let call = try #require(MessageCall.all(in: file).first)
        #expect(call.keys == keys)
        #expect(call.places == places)
        #expect(call.hasCount == hasCount)
    }

    @Test("a notice with finished text is ignored, and a forwarded key is detected")
    func noPhrases() {
        let file = SourceTree.File(
            path: "x", text: "say(words.cost(1, 2))\nwords.say(name)\nsay(\"Oh, no.\")")
        #expect(MessageCall.all(in: file).map(\.isForwarded) == [true])
    }
}

import ContentLibrary
import HelpSearch
import LogEvents
import Narrators
import RaftSim
import TestSupport
import Testing

@testable import Controls
@testable import Panes
@testable import Scenes
@testable import UIState
@testable import Visualizer
@testable import raftarium

@Suite("Help on keys, commands and symbols")
struct HelpLookupTests {
    private let index = HelpCommand.index

    @Test(
        "advice for production systems follows an answer only if the question is about one",
        arguments: [
            ("restarting the leader leaves the cluster without a leader", false),
            ("what happens when a node loses its disk", false),
            ("restarting the Consul leader leaves the cluster without a leader", true),
            ("what happens when an etcd node loses its disk", true),
        ])
    func productionAdvice(question: String, isShown: Bool) {
        let found = index.answers(to: question).dropFirst()
        #expect(found.contains { $0.entry.isAboutProduction }, "there is advice to leave out")
        let further = index.search(question).ranked.dropFirst()
        #expect(further.contains { $0.entry.isAboutProduction } == isShown)
    }

    @Test(
        "a how-to question gets the key, command or option first",
        arguments: [
            ("how do I force a snapshot", ":snapshot n1"),
            ("What key brings a dead server back?", "X restarts"),
            ("is there a way to make n3 the leader", "E Transfer"),
            ("how can I simulate packet loss", ":set loss=10%"),
            ("how to run with 7 nodes", "--nodes 7"),
            ("can I turn on pre-vote", ":set prevote=on"),
            ("I want to save this as a gif", "--film vote.gif"),
            ("how do I run the fuzzer", "raftarium help fuzz"),
            ("how do I undo the partition so everyone can talk again", "Restore all links"),
            ("how do I speed this up, waiting for the timeout takes forever", "Play faster"),
            ("I crashed n3 by accident, how do I get it back", "X restarts"),
            ("how do I reproduce figure 8 from the paper", "raftarium figure-8"),
            ("how do I get two leaders at the same time for my lecture", "Isolate the leader"),
            ("how do I run the paper's Raft", ":rules paper"),
            ("how can I switch to TinyKV's rules", "tinykv, etcd"),
        ])
    func howTo(question: String, expected: String) {
        let opening = HelpCommandTests.opening(question)
        #expect(opening.contains(expected), "\(opening)")
        // The ranked search finds some of these too, which would hide a broken lookup.
        #expect(!index.search(question).direct.isEmpty)
    }

    /// Each task in the guide's table, and what its first answer has.
    private static let tasks: [String: String] = [
        "set a breakpoint": ":stop when", "change a timeout": ":set election=",
        "cut one direction of a link": ":cut n1 -> n2", "name the nodes": "names=",
        "make a gif": "--film vote.gif", "keep a session from being recorded": "--no-record",
        "open a file from an older version": "earlier version", "install": ".ci/install",
        "turn on shell completion": "completions", "uninstall": "share/raftarium",
        "use windows": "WSL", "use a screen reader": "--linear",
        "use raftarium in a browser or on a phone": "--live playground.html",
    ]

    @Test("every task in the guide's \"How do I\" table has an answer")
    func guidesTasks() throws {
        let guide: String = try Repository.text("Sources/Documentation/README.md")
        let table = try #require(guide.firstMatch(of: /(?s)## How do I.*?---\|\n(.*?)\n\n/)).1
        let listed: [String] = table.split(separator: "\n").flatMap { row in
            row.split(separator: "|")[0].lowercased().split(separator: /, (?:or )?/).map {
                $0.split(separator: " ").joined(separator: " ")
            }
        }
        #expect(Set(listed) == Set(Self.tasks.keys))
        for (task, expected) in Self.tasks {
            let answer: String = HelpCommandTests.answer("how do I \(task)")
            #expect(answer.split(separator: "Other matches")[0].contains(expected), "\(answer)")
        }
    }

    @Test(
        "each of TinyKV's names gets an answer that starts with it",
        arguments: [
            "MsgHup", "MsgBeat", "MsgPropose", "HasReady", "SaveReadyState", "Append",
            "ApplySnapshot", "Send", "processAdminRequest", "ScheduleCompactLog", "regionSched",
            "Advance", "RaftLocalState", "RaftApplyState", "RegionLocalState",
        ])
    func tinyKVName(name: String) {
        let answer = index.search(name).ranked.first?.entry.meaning ?? ""
        #expect(answer.prefix(40).contains(name), "\(answer)")
    }

    @Test("a certain match is not followed by answers that only share a word with it")
    func noLooseMatches() {
        #expect(!HelpCommandTests.answer("how do I force a snapshot").contains("force-new-cluster"))
    }

    @Test(
        "a how-to question about Raft, a lab or another system goes to the ranked search",
        arguments: [
            "how do I implement log compaction", "how do I back up etcd",
            "how do I update the commit index", "how to install a snapshot in peer storage",
            "can I write to a follower", "how to skip whole term when append entries is rejected",
        ])
    func aboutRaft(question: String) {
        let (direct, ranked) = index.search(question)
        #expect(direct.map(\.id) == [])
        #expect(ranked.first?.entry.kind.isProse == true)
    }

    @Test("every key, command, option and subcommand has a pattern, and every pattern an entry")
    func patternsAreComplete() {
        let worded = Set(HelpText.wordings.filter { !$0.patterns.isEmpty }.map(\.name))
        let moves = Set(Action.allCases.filter(\.onlyMoves).map { "[\($0.configName)]" })
        let required = index.entries.filter { [.key, .command, .option, .page].contains($0.kind) }
            .filter { $0.kind != .command || $0.id.hasPrefix(":") }.map(\.id)
        let unworded: Set<String> = Set(required).subtracting(worded).subtracting(moves)
        #expect(unworded == ["help"])
        let names = HelpText.wordings.map(\.name)
        #expect(Set(names).count == names.count)
        let classes = Set(names.filter { $0.allSatisfy(\.isUppercase) })
        let known: Set<String> = classes.union(index.entries.map(\.id))
        #expect(Set(names).subtracting(known) == [])
        let used = HelpText.wordings.flatMap(\.patterns)
            .flatMap { $0.split { $0 == " " || $0 == "|" } }
            .filter { $0.contains(where: \.isUppercase) }
        let undefined: Set<String> = Set(used.map { String($0) }).subtracting(classes)
        #expect(undefined == [])
    }

    @Test("every option has an example, and every example runs")
    func examples() {
        #expect(index.entries.filter { $0.kind == .option && $0.lines.isEmpty }.map(\.id) == [])
        for line in HelpText.wordings.flatMap(\.lines).map({ String($0.dropFirst()) }) {
            guard Query(rawValue: String(line.prefix { $0 != " " })) == nil else {
                continue
            }
            let cluster = line.hasPrefix("cluster") ? "" : "cluster nodes=5\n"
            #expect(throws: Never.self, "\(line)") {
                try Session(script: "raftarium 1\n\(cluster)\(line)\n")
            }
        }
    }

    @Test("every glyph, legend symbol and abbreviation is found")
    func everySymbol() throws {
        let source = try Repository.text("Sources/UI/TerminalUI/Text/Glyphs.swift")
        let glyphs = Set(source.filter { !$0.isASCII }.map(String.init))
        #expect(glyphs.count > 30)
        let legend = LegendSymbol.allCases.flatMap { symbol in
            [symbol.plainSample(Localizer(), .unicode), symbol.plainSample(Localizer(), .ascii)]
        }
        let abbreviations = ObservedMessage.Kind.allCases.map(\.rawValue)
        // A bare number is an index or a term, and only its style makes it a symbol.
        for symbol in glyphs.union(legend + abbreviations) where Int(symbol) == nil {
            #expect(!index.search(symbol).direct.isEmpty, "\(symbol)")
            #expect(!index.search("what does \(symbol) mean?").direct.isEmpty, "\(symbol)")
        }
    }

    @Test(
        "a symbol is found with any number in it",
        arguments: [
            ("gc40", "log compaction"), ("what is t2?", "is a term"), ("n4", "is a node"),
            ("what does \"m39\" in the history mean", "is a message"), ("r12", "client request"),
            ("s3", "snapshot transfer"), ("AE+", "AppendEntries"), ("k=17", "sets the key"),
            ("42 t4", "log entry at index"), ("░░░░", "compacted"), ("what does E do", "Transfer"),
        ])
    func symbol(question: String, expected: String) {
        let opening = HelpCommandTests.opening(question)
        #expect(opening.contains(expected), "\(opening)")
    }
}

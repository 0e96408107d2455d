import ContentLibrary
import HelpSearch
import Narrators
import RaftSim
import TestSupport
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer
@testable import raftarium

@Suite("raftarium help")
struct HelpCommandTests {
    static let index = HelpCommand.index
    static let screenIndex = HelpLibrary.builtIn.makeIndex(
        adding: HelpEntryBuilder(Localizer()).entries)

    static func answer(_ question: String) -> String {
        HelpCommand.answer(to: question, from: index) ?? ""
    }

    /// An answer without the question above it.
    static func body(of answer: String) -> String {
        String(answer.drop { $0 != "\n" }.dropFirst())
    }

    // MARK: Questions as people ask them

    @Test(
        "nineteen of twenty questions have the right answer",
        arguments: sample(
            1,
            of: [
                "first-sixty.tsv", "other-forty.tsv", "later.tsv", "in-public.tsv", "what-if.tsv",
            ]))
    func questions(file: String) throws {
        let list = try HelpCommandTests.list(file)
        let score = try HelpScore(list) { HelpCommand.matches(for: $0, in: HelpCommandTests.index) }
        #expect(score.count >= 40)
        #expect(20 * score.missed.count <= score.count, "\(score.report)")
    }

    @Test("none of these common questions is missed")
    func commonQuestions() throws {
        let list = try HelpCommandTests.list("common.tsv")
        let score = try HelpScore(list) { HelpCommand.matches(for: $0, in: HelpCommandTests.index) }
        #expect(score.count >= 40)
        #expect(score.missed == [])
    }

    private static func list(_ file: String) throws -> String {
        try Repository.text("Tests/RaftariumTests/Questions/\(file)")
    }

    @Test("a plain question is answered first: what follows only shows it", .slow)
    func plainQuestions() throws {
        let list = try HelpCommandTests.list("plain.tsv")
        let score = try HelpScore(list, answer: HelpCommandTests.opening)
        #expect(score.count >= 150)
        #expect(20 * score.missed.count <= score.count, "\(score.report)")
    }

    /// What is read before anything else: the first sentences, without what leads on.
    static func opening(_ question: String) -> String {
        var lines: [String] = []
        for line in HelpReplyFormatter(Localizer()).lines(
            of: HelpReply(to: question, from: screenIndex))
        {
            switch line {
            case .title(let text) where lines.isEmpty: lines.append(text)
            case .text(let text), .pasted(let text): lines.append(text)
            case .row(let row) where lines.isEmpty:
                return "\(row.command) \(row.summary)"
            default: return lines.joined(separator: " ")
            }
        }
        return lines.joined(separator: " ")
    }

    @Test(
        "each question of the answers leads to its own answer",
        arguments: sample(10, of: HelpText.answers))
    func answers(_ entry: HelpEntry) {
        for question in entry.phrases {
            #expect(
                HelpCommandTests.index.answers(to: question).first?.entry == entry, "\(question)")
        }
    }

    @Test("a question mark changes nothing", arguments: ["Is Raft slow", "Can Raft deadlock"])
    func questionMark(question: String) {
        let first = { (text: String) in HelpCommandTests.index.answers(to: text).first?.entry }
        #expect(first(question) != nil && first(question + "?") == first(question))
    }

    @Test(
        "an entry's own wording is found in small letters, and with the line end of a pipe",
        arguments: [
            ("VerifyLeader", "verifyleader"), ("can Raft deadlock", "can Raft  deadlock\n"),
        ])
    func ownWording(written: String, typed: String) {
        let first = { (text: String) in HelpCommandTests.index.answers(to: text).first?.entry }
        #expect(first(written) != nil && first(typed) == first(written))
    }

    @Test("the page on signs begins with the rows, which the screen opens with")
    func signs() {
        let lines = HelpTopic.signs.lines(.unicode, Localizer())
        #expect(lines.first?.hasPrefix("The table of nodes") == true)
        #expect(lines.contains { $0.contains("noop is the empty entry") })
    }

    @Test(
        "an answer starts with its question, whether or not that is what was asked",
        arguments: [
            "can two clusters be merged",
            "we would love to merge our staging and production clusters",
        ])
    func titles(question: String) {
        let answer = HelpCommandTests.answer(question)
        #expect(
            answer.contains("can two clusters be merged\n  Two clusters cannot be"), "\(answer)")
    }

    @Test("other matches are titles, and each title opens its match")
    func others() throws {
        let question = "the leader crashed, is my entry lost"
        let answer = HelpCommandTests.answer(question)
        #expect(answer.contains("open one with raftarium help \"TITLE\""))
        let others = HelpReply(to: question, from: HelpCommandTests.index).parts.dropFirst()
            .compactMap { if case .explained(let entry, _) = $0 { entry } else { nil } }
        try #require(others.count >= 3)
        for entry in others {
            #expect(answer.contains("\n    \(entry.title)\n"))
            #expect(!answer.contains(entry.meaning.prefix(40)))
            #expect(HelpCommandTests.answer(entry.title).hasPrefix(entry.title + "\n"))
        }
    }

    @Test("nine replies in ten fit 24 lines")
    func length() throws {
        let questions = try HelpCommandTests.list("common.tsv").split(separator: "\n")
            .map { String($0.prefix { $0 != "\t" }) }
        let long = questions.filter { HelpCommandTests.answer($0).count { $0 == "\n" } >= 24 }
        #expect(10 * long.count <= questions.count, "\(long)")
    }

    @Test("a pattern that no answer has is missed, and a question without an answer too")
    func score() throws {
        let list = "split vote\tsplit-vote\nsplit vote\tno such words\nxyzzy\t.\nno tab\n"
        let score = try HelpScore(list) { HelpCommand.matches(for: $0, in: HelpCommandTests.index) }
        #expect(score.count == 3)
        #expect(score.missed == ["split vote", "xyzzy"])
    }

    @Test(
        "forms of words, their order, hyphens and capitals do not matter",
        arguments: [
            ["split vote", "votes were split", "Split-Votes", "a vote that splits"],
            ["disk full", "the disk is full", "full disks", "no space left on device"],
            ["stale leader", "a leader that is stale", "old leaders"],
            ["matchIndex", "match index", "match-index", "matchindex"],
            ["prevote", "PreVote", "pre-vote", "pre vote"],
        ])
    func wordForms(questions: [String]) {
        let lessons = questions.map {
            HelpReply(to: $0, from: HelpCommandTests.index).lessonNames.first
        }
        #expect(lessons[0] != nil)
        #expect(Set(lessons).count == 1, "\(lessons)")
    }

    @Test(
        "a single word leads to lessons first, and to options and commands below",
        arguments: [
            ("heartbeat", "heartbeats", "Option: heartbeat"),
            ("prevote", "rejoin-with-prevote", "Option: prevote"),
            ("snapshot", "snapshot", "snapshot NODE"),
            ("partition", "a-partition", "partition SET"),
        ])
    func singleWords(word: String, lesson: String, page: String) throws {
        let answer = HelpCommandTests.answer(word)
        let first = try #require(answer.firstRange(of: "raftarium \(lesson)"), "\(answer)")
        let second = try #require(answer.firstRange(of: page), "\(answer)")
        #expect(first.lowerBound < second.lowerBound)
    }

    @Test("when nothing fits, help says so")
    func unknown() {
        #expect(HelpCommand.answer(to: "xyzzy plugh", from: HelpCommandTests.index) == nil)
        for question in ["how do I order a pizza", "how do I write a poem", "is RAID 5 enough"] {
            let reply = HelpReply(to: question, from: HelpCommandTests.index)
            #expect(!reply.isAnswer, "\(question)")
            #expect(HelpCommandTests.opening(question) == "No help was found for that")
        }
    }

    @Test("before a shell keys come last, unless a key is asked for")
    func keysInShell() {
        let removal = HelpCommandTests.answer("remove the leader")
        #expect(
            HelpCommandTests.body(of: removal).hasPrefix("  Remove the leader like any"),
            "\(removal)")
        let crash = HelpCommandTests.answer("key that crashes a node")
        #expect(HelpCommandTests.body(of: crash).hasPrefix("  x crashes"))
    }

    @Test(
        "the pages for users are searched too, paragraph by paragraph",
        arguments: [
            ("explain detects lost lines from rotation", "at most suspicious"),
            ("the recording folder is read-only", "\"not recorded\""),
            ("contrast of the themes", "7:1"),
        ])
    func pages(question: String, text: String) {
        let answer = HelpCommand.matches(for: question, in: HelpCommandTests.screenIndex)
        #expect(answer?.contains(text) == true)
    }

    // MARK: Messages

    @Test(
        "messages of the testers are known, whatever their numbers",
        arguments: [
            "committed values at index 3 do not match (1 != 2)",
            "server 2 snapshot doesn't match m.SnapshotIndex", "snapshot decode error",
            "nil snapshot", "wrong value 5 committed for index 3; expected [1 2]",
            "cmd 102 missing in [100 101]", "expected index 4, got 5",
            "term is 0, but should be at least 1", "test took longer than 120 seconds",
            "apply error", "can't get leader of region 1", "len(resp.Responses) != 1",
            "resp.Responses[0].CmdType != raft_cmdpb.CmdType_Put",
            "can't get value 7631 for key 6b31", "unexpected truncated state",
            "apply error: commit index=4 server=1 7381 != server=2 102",
            "server 0 apply out of order, expected index 130, got 150",
            "Rejecting vote request since our last index is greater",
        ])
    func messages(message: String) throws {
        let first = try #require(HelpCommandTests.index.answers(to: message).first).entry
        #expect(first.kind == .trouble)
        let fixed = { (text: String) in text.lowercased().filter { $0.isLetter || $0 == " " } }
        let words = Set(fixed(message).split(separator: " "))
        let title = Set(fixed(first.title).split(separator: " "))
        #expect(words.intersection(title).count * 2 >= title.count, "\(first.title)")
        // The same in the middle of what `go test` prints.
        let log = "=== RUN   TestX\nraft: 17 ok\n    test_test.go:81: \(message)\nFAIL\texit 1\n"
        #expect(HelpCommandTests.answer(log).contains(first.title))
    }

    @Test("inside the program a word of Raft leads to its lesson too, and then to its page")
    func insideTheProgram() throws {
        let scenario = try #require(ScenarioLibrary.named("split-vote"))
        var model = try LessonPresentationTests.model(scenario)
        model.help.library = HelpLibrary.builtIn
        model.acceptCommand("help prevote")
        #expect(model.modes.overlay?.unwrapped(as: HelpOverlay.self)?.question == "prevote")
        #expect(
            model.modes.overlay?.unwrapped(as: HelpOverlay.self)?.reply?.offer
                == .lesson("rejoin-with-prevote"))
        // `stop` is the program's own word: its page is all that there is to say.
        #expect(HelpCommandTests.answer("stop").hasPrefix("stop when"))
    }

    // MARK: What is printed can be pasted

    @Test(
        "it explains the screen's labels with any numbers, and admits a poor match",
        arguments: [
            ("what does \"4 of 5 votes\" mean?", "  The tally"),
            ("conflicts with n4", "  An entry marked"),
            ("not known committed", "t1│\n  A pale"), ("WriteToDB", "  In TinyKV"),
            ("region_task.go", "No good answer"),
            ("rejoined node has conflicting entries", "how is a follower"),
            ("the best pizza topping for a leader", "No good answer"),
        ])
    func labels(question: String, start: String) {
        let answer = HelpCommandTests.answer(question)
        let startsWithBody = start.hasPrefix(" ")
        #expect((startsWithBody ? HelpCommandTests.body(of: answer) : answer).hasPrefix(start))
    }

    @Test("lines to be pasted are never wrapped")
    func pastedLines() {
        let entries = HelpLibrary.builtIn.entries.filter { !$0.lines.isEmpty }
        #expect(entries.count > 10)
        for entry in entries {
            let matches = HelpCommand.matches(for: entry.title, in: HelpCommandTests.index) ?? ""
            let answer = matches.split(separator: "\n")
            for line in entry.lines {
                #expect(line.count <= 72, "\(line)")
                #expect(answer.contains { $0.drop { $0 == " " } == line }, "\(line)")
            }
        }
        // The argument parser wraps the examples of a subcommand at 80 columns.
        var discussions = [Raftarium.configuration.discussion]
        for command in Raftarium.configuration.subcommands {
            discussions.append(command.configuration.discussion)
        }
        let examples = discussions.flatMap { $0.split(separator: "\n") }
            .filter { $0.hasPrefix("  raftarium") }
        #expect(examples.count > 10)
        for example in examples { #expect(example.count < 80, "\(example)") }
    }

    @Test("every lesson and chapter that help names opens as it is printed")
    func commands() throws {
        let places = Set(HelpLibrary.builtIn.entries.flatMap(\.places))
        // A lesson named like a subcommand could not be opened. One is parsed for all: the parser
        // of a debug build looks at every command each time.
        let subcommands = Set(Raftarium.configuration.subcommands.map { $0._commandName })
        let any = try #require(places.first { $0.chapter != nil })
        let command = try Raftarium.parseAsRoot([any.lesson, "--from", any.chapter ?? ""])
        #expect((command as? WatchCommand)?.source == any.lesson)
        let byLesson = Dictionary(grouping: places, by: \.lesson).sorted { $0.key < $1.key }
        for (lesson, places) in sample(10, of: byLesson) {
            #expect(!subcommands.contains(lesson))
            let scenario = try #require(ScenarioLibrary.named(lesson), "\(lesson)")
            let walkthrough = try ScriptSource(scenario).run()
            for chapter in places.compactMap(\.chapter) {
                var model = Model(walkthrough: walkthrough, startsPresentation: true)
                #expect(model.begin(at: chapter) == nil, "\(lesson) \(chapter)")
            }
        }
    }

    @Test("a chapter that is not there is told with those that are")
    func noChapter() throws {
        let scenario = try #require(ScenarioLibrary.named("figure-8"))
        var model = Model(
            walkthrough: try ScriptSource(scenario).run(), startsPresentation: true)
        #expect(model.begin(at: "z") == ["a", "b", "c", "d", "e"])
        #expect(model.begin(at: "c") == nil)
        #expect(model.begin(at: "@3") == nil)
    }
}

extension HelpReply {
    /// The lessons that are shown, the first one first.
    fileprivate var lessonNames: [String] {
        parts.flatMap { part -> [String] in
            switch part {
            case .explained(_, let rows), .lessons(let rows):
                rows.compactMap(\.place?.lesson)
            case .program, .nothing: []
            }
        }
    }
}

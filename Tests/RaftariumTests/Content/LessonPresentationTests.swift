import ContentLibrary
import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer
@testable import raftarium

@Suite("Lessons can be presented to a class")
struct LessonPresentationTests {
    /// The tour is interactive, so it is not presented page by page.
    static let lessons = ScenarioLibrary.all.filter { $0.name != "tour" }

    static func model(_ scenario: Scenario) throws -> Model {
        Model(walkthrough: try ScriptSource(scenario).run(), startsPresentation: true)
    }

    /// The narration and questions, in order.
    static func sentences(_ scenario: Scenario) -> [String] {
        ((try? Session(script: scenario.text))?.lines ?? []).compactMap { line in
            guard case .narration(let narration) = line.command, narration.isCaption else {
                return nil
            }
            return narration.removableText
        }
    }

    @Test(
        "each page has a caption or question, and the last one ends with a sentence",
        arguments: sample(20, of: lessons))
    func pages(_ scenario: Scenario) throws {
        let script = try #require(try LessonPresentationTests.model(scenario).lessonState.script)
        for (number, stop) in script.stops.enumerated() {
            let said = script.captions(upTo: stop.items.upperBound, from: stop.items.lowerBound)
            #expect(!said.isEmpty || stop.question != nil, "page \(number + 1)")
        }
        let last = try #require(script.stops.last)
        let said = script.captions(upTo: last.items.upperBound, from: last.items.lowerBound)
        let end = try #require(said.last)
        #expect(end.split(separator: " ").count > 5)
        #expect([".", ")", "?"].contains(end.last), "\(end)")
    }

    @Test("each sentence fits in the two caption rows of an 80-column terminal")
    func length() {
        for scenario in LessonPresentationTests.lessons {
            for sentence in LessonPresentationTests.sentences(scenario) {
                let rows = TextMetrics.wrap(sentence, columns: 76, glyphs: .unicode)
                #expect(rows.count <= 2, "\(scenario.name): \(sentence)")
            }
        }
    }

    @Test("a lesson has at most twelve pages", arguments: sample(20, of: lessons))
    func sitting(_ scenario: Scenario) throws {
        let script = try #require(try LessonPresentationTests.model(scenario).lessonState.script)
        #expect(script.stops.count <= 12)
    }

    @Test(
        "no key press plays longer than ten seconds without a new sentence", .slow,
        arguments: sample(6, of: lessons))
    func waits(_ scenario: Scenario) throws {
        var model = try LessonPresentationTests.model(scenario)
        let stops = try #require(model.lessonState.script).stops.count
        for _ in 0..<3 * stops where model.lessonState.presentation?.nextStop != nil {
            model.handle(.pageDown)
            var told = model.state.captions.map(\.text)
            var seconds = 0
            while model.playback.isPlaying, seconds <= 10 {
                model.elapse(microseconds: 1_000_000)
                let now = model.state.captions.map(\.text)
                seconds = now == told ? seconds + 1 : 0
                told = now
            }
            #expect(seconds <= 10, "after \(told)")
            guard !model.playback.isPlaying else { return }
        }
        #expect(model.lessonState.presentation?.nextStop == nil)
    }

    @Test("lessons on the MIT labs use the labs' terms")
    func labWords() {
        let words = [
            "Start()", "applyCh", "lastApplied", "commitIndex", "nextIndex", "matchIndex", "XTerm",
            "XIndex", "Snapshot(index, data)", "AppendEntries", "RequestVote", "InstallSnapshot",
            "GetState()", "currentTerm", "votedFor", "persist", "RPC",
        ]
        let labs = LessonPresentationTests.lessons.filter { $0.name.hasPrefix("mit-") }
        let texts = labs.map { LessonPresentationTests.sentences($0).joined(separator: " ") }
        for (lab, text) in zip(labs, texts) {
            #expect(words.contains(where: text.contains), "\(lab.name)")
        }
        for word in words { #expect(texts.contains { $0.contains(word) }, "\(word)") }
    }

    @Test("captions can be read aloud: they use no notation of tables or scripts")
    func notation() {
        for scenario in ScenarioLibrary.all {
            for line in scenario.text.split(separator: "\n")
            where ["say ", "ask ", "showing "].contains(where: line.hasPrefix) {
                // A command in backticks is there to be typed.
                let spoken = line.replacing(/`[^`]*`/, with: "")
                #expect(
                    !spoken.contains(/\b[tsm]\d+\b|keep=|\d \d \d/), "\(scenario.name): \(line)")
            }
        }
    }

    @Test(
        "both courses follow the tour, use their rules, and lead from lesson to lesson",
        arguments: [(1, "paper"), (2, "tinykv")])
    func course(index: Int, rules: String) throws {
        let group = ScenarioLibrary.groups[index]
        #expect(ScenarioLibrary.groups[0].scenarios.map(\.name) == ["tour", "the-screen"])
        #expect(group.name.hasPrefix(rules) && group.scenarios.count == 8)
        var model = Model()
        model.offerLibrary()
        for (scenario, next) in zip(group.scenarios, group.scenarios.dropFirst()) {
            model.lessonState.lessonName = scenario.name
            #expect(model.lessonState.nextLesson?.name == next.name)
        }
        for scenario in group.scenarios {
            #expect(scenario.text.contains("rules=\(rules)") && scenario.point != nil)
        }
    }

    @Test("Figure 7 keeps its rows in order on every page, labeled (a) to (f)")
    func figure7() throws {
        var model = try Self.model(try #require(ScenarioLibrary.named("figure-7")))
        for stop in try #require(model.lessonState.script).stops {
            model.state.travel(to: stop.place)
            let names = model.world.partitionGroups.map { $0.map(model.l10n.name) }
            #expect(names == [["n1", "(a)", "(b)", "(c)", "(d)", "(e)", "(f)"]])
        }
    }
}

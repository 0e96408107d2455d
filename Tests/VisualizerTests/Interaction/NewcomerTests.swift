import ContentLibrary
import Narrators
import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import Visualizer

@Suite("The keys do what a newcomer expects")
struct NewcomerTests {
    private func model(_ keys: String, start: String = ":campaign n1\n:run 50ms\n") -> Model {
        var model = Model(setup: ClusterSetup(nodeCount: 5, seed: 1))
        model.runner.beginRecord()
        model.pin(.rows)
        model.pause()
        press(start + keys, on: &model)
        return model
    }

    private func text(_ keys: String) -> String { screen(of: model(keys)).text }

    private func lesson(_ name: String) throws -> Model {
        try PresentationTests.model(try #require(ScenarioLibrary.named(name)).text)
    }

    @Test("typing replaces a suggestion, but not what was edited or opened for editing")
    func suggestions() {
        #expect(model("pput y 2").input.prompt?.field.text == "put y 2")
        #expect(model("a4get x").input.prompt?.field.text == "propose n1 get x")
        #expect(model(":say one\n;!").input.prompt?.field.text == "one!")
        var edited: Model = model("p")
        edited.handle(.backspace)
        press("7", on: &edited)
        #expect(edited.input.prompt?.field.text == "put x 7")
    }

    @Test(
        "the screen says what keys act on, and how to get back",
        arguments: [
            ("3", "History"), ("3", "esc deselect n3  x crash n3"), ("3", "? help"),
            ("r", "esc close"),
            (":stop when leader == n2\n3", "stops when leader == n2"),
            ("P", "log length 2, compaction limit 32"), ("P..", "log length 11, limit 32"),
            ("py=2\n", "put y 2"), ("pset y 2\n", "\"put\"?"),
            ("rrrrrrr", "r: History"), ("rrrrrrrr", "─ History"),
            (":cut n2 -> n3\n", "the cut is one-way"), (":cut n2 n3\n", "in both directions"),
            (":propose n1 put \"c3 00000001\" \"x 3 24 y\"\n", "c3/1=c3#24"),
            ("?", "start an election"), ("?", "split vote"), ("?", "< >"), ("?", "Quit."),
            ("", "recording"), ("l", "s and S step"), ("3xu", "new branch, take-2"),
            ("3xp\n:run 50ms\nW", "lets n3 vote for n3"), (":record\n", "raftarium export last"),
            (":break\n", ":stop when"), (":undo\n", "press u"),
            (":caption Hi there\n3", "Hi there"),
        ])
    func guidance(keys: String, words: String) { #expect(text(keys).contains(words)) }

    @Test("ctrl-u clears the search in help")
    func clearingASearch() {
        var searching: Model = model("?vote")
        searching.handle(.control("u"))
        #expect(screen(of: searching).text == text("?"))
    }

    @Test("guessed commands work, and are undone as one")
    func guesses() {
        #expect(
            model(":crash all\n:restart n2..n3\n").world.nodes.map(\.isUp) == [
                false, true, true, false, false,
            ])
        #expect(model(":crash n1..n5\nu").world.nodes.count(where: \.isUp) == 5)
        #expect(model(":set prevote on\n").world.options.prevote)
    }

    @Test("in the ballot grid, D and + act on the message, and x on the node")
    func ballots() throws {
        let start = "1e:run 2ms\n4l"
        let before: Model = model("", start: start)
        let message: Int = try #require(before.messageInFocus)
        #expect(screen(of: before).text.contains("a drop or delay m\(message)"))
        for keys in ["D", "aD", "a-"] {
            #expect(model(keys, start: start).world.network.flight(message) == nil)
        }
        #expect(
            model("+", start: start).world.network.inFlightCount == before.world.network
                .inFlightCount + 1)
        #expect(!model("x", start: start).world.nodes[3].isUp)
    }

    @Test("in the Network view, the menu cuts and restores one direction")
    func links() {
        let cut: Network = model("rra\n").world.network
        #expect(cut[NodeID(1), NodeID(2)].isCut && !cut[NodeID(2), NodeID(1)].isCut)
        #expect(!model("rra\na\n").world.network[NodeID(1), NodeID(2)].isCut)
        #expect(Set(model("rr").menu.map(\.key)).count == model("rr").menu.count)
    }

    @Test("a lesson names its rules, and has a caption or a headline at every step")
    func steppingInLesson() throws {
        var model: Model = try lesson("split-vote")
        model.handle(.resize(Size(width: 80, height: 24)))
        for _ in 0..<12 {
            #expect(screen(of: model).text.contains("paper rules"))
            press("s", on: &model)
            #expect(model.captions.first?.kind != .title)
            #expect(screen(of: model).text.prefix(10).contains { $0.isLetter })
        }
    }

    @Test("in a lesson, a what-if starts on the last action, and not on a later caption")
    func whatIf() throws {
        var model: Model = try lesson("split-vote")
        _ = model.begin(at: "3")
        press("=", on: &model)
        #expect(model.text(of: try #require(model.selectedEntry)).hasPrefix("campaign"))
    }

    @Test("a question stays whole above its answer", arguments: [(20, 1), (3, 20), (35, 20)])
    func longQuestion(questionWords: Int, answerWords: Int) throws {
        let question = String(repeating: "word ", count: questionWords) + "who?"
        let answer = String(repeating: "word ", count: answerWords) + "nobody"
        var model: Model = try PresentationTests.model(
            "raftarium 1\ncluster nodes=3\nask \"\(question)\" answer \"\(answer)\"\n")
        model.handle(.resize(Size(width: 80, height: 24)))
        for _ in 0..<2 { model.handle(.pageDown) }
        let text: String = screen(of: model).text
        #expect(text.contains("who?") && text.contains("nobody"))
    }

    @Test("space gives each caption its reading time, and stops at the question")
    func autoplay() throws {
        var model: Model = try lesson("split-vote")
        var shown: [CaptionView.Piece: Int] = [:]
        press(" ", on: &model)
        for _ in 0..<2_000 where model.playback.isPlaying {
            if model.lessonState.presentation?.isAtStop == true {
                shown[model.captions[0], default: 0] += 100_000
            }
            model.elapse(microseconds: 100_000)
        }
        #expect(
            model.captions.first?.kind == .question
                && model.lessonState.presentation?.isAnswered == false)
        #expect(
            shown.count == model.lessonState.presentation?.stop
                && shown.allSatisfy { $0.readingTime <= $1 })
    }

    @Test("a comparison keeps its page's caption, and the remote leaves it")
    func remote() throws {
        var model: Model = try lesson("prevote-side-by-side")
        for _ in 0..<40 where model.input.overlay == nil { model.handle(.right) }
        #expect(
            model.input.overlay != nil
                && screen(of: model).text.contains(model.captions[0].text.prefix(30)))
        let page: Int = try #require(model.lessonState.presentation?.stop)
        model.handle(.pageUp)
        #expect(model.input.overlay == nil && model.lessonState.presentation?.stop == page - 1)
    }
}

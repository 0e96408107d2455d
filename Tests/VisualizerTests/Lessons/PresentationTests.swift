import Narrators
import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("Presenting a walkthrough")
struct PresentationTests {

    private func said(_ model: Model) -> [String] { model.state.captions.map(\.text) }

    @Test("page down plays to the next wait, and a second press skips there")
    func stops() throws {
        var model = try modelPresenting()
        #expect(said(model) == ["A crash"])
        #expect(!model.playback.isPlaying && !model.playback.isForecastShown)
        #expect(screen(of: model).text.contains(" 5 pages  0."))
        model.handle(.pageDown)
        #expect(said(model) == ["One leader."])
        #expect(screen(of: model).text.contains(" page 1 of 5  0."))
        let first = model.history.place
        model.handle(.pageDown)
        #expect(model.playback.isPlaying)
        #expect(said(model) == ["One leader."])
        // It plays to the next wait .
        var told: [String] = []
        for _ in 0..<2_000 where model.playback.isPlaying {
            model.elapse(microseconds: 33_000)
            if told.last != said(model).last { told.append(said(model).last ?? "") }
        }
        #expect(told == ["One leader.", "It is committed."])
        #expect(model.selection.focus == .log)
        let second = model.history.place
        #expect(second == model.lessonState.script?.stops[1].place)
        // Going back and skipping forward again reaches the same position.
        model.handle(.pageUp)
        #expect(model.history.place == first && said(model) == ["One leader."])
        #expect(model.selection.focus == .nodes)
        model.handle(.character("."))
        model.handle(.character("."))
        #expect(model.history.place == second && !model.playback.isPlaying)
        #expect(said(model) == ["It is committed."])
    }

    @Test("a question hides its answer until the next key press")
    func questions() throws {
        var model = try modelPresenting()
        for _ in 0..<3 { model.handle(.pageDown) }
        model.handle(.pageDown)
        #expect(said(model) == ["Who wins?", "Power fails."])
        #expect(!screen(of: model).text.contains("the longer log"))
        model.handle(.pageDown)
        #expect(said(model) == ["Who wins?", "→ the longer log"])
        // The wait after the question is the one that reveals the answer.
        model.handle(.pageDown)
        model.handle(.pageDown)
        #expect(said(model) == ["A new leader."])
        #expect(model.state.selectedNode == model.world.leader)
        model.handle(.pageUp)
        #expect(said(model) == ["Who wins?", "Power fails."])
        #expect(model.state.selectedNode == nil)
    }

    @Test("when space is short, the newest sentence and the answer stay visible")
    func shortOfRoom() throws {
        let long = Array(repeating: "many words of old", count: 8).joined(separator: " ")
        var model = try modelPresenting(
            """
            raftarium 1
            cluster nodes=3 seed=7
            say "\(long)"
            say "This is the newest."
            wait
            run 1ms
            ask "\(long)?" answer "the longer log wins"
            wait
            """, size: Size(width: 60, height: 24))
        model.handle(.pageDown)
        #expect(screen(of: model).text.contains("This is the newest."))
        for _ in 0..<3 where model.lessonState.presentation?.question == nil {
            model.handle(.pageDown)
        }
        #expect(screen(of: model).text.contains("many words of old"))
        #expect(!screen(of: model).text.contains("the longer log wins"))
        model.handle(.pageDown)
        #expect(screen(of: model).text.contains("the longer log wins"))
    }

    @Test("input outside the script creates a branch, and page down returns to the script")
    func beside() throws {
        var model = try modelPresenting()
        for _ in 0..<3 { model.handle(.pageDown) }
        let place = model.history.place
        press("1x", on: &model)
        #expect(model.history.branch.name == "what-if-1")
        #expect(said(model).first?.hasSuffix("Press pgdn to return to it.") == true)
        press("sss", on: &model)
        model.handle(.pageDown)
        #expect(model.history.place == place && said(model) == ["It is committed."])
        #expect(model.history.branches.count == 2)
        model.handle(.pageDown)
        #expect(said(model).first == "Who wins?")
    }

    @Test("home goes to the start of the scene, then to the previous scene")
    func scenes() throws {
        var model = try modelPresenting()
        for _ in 0..<7 { model.handle(.pageDown) }
        #expect(said(model) == ["A new leader."])
        let marks = model.runner.marks
        model.handle(.home)
        #expect(model.history.place == marks[1].place)
        #expect(said(model) == ["the crash"])
        model.handle(.pageDown)
        #expect(said(model).first == "Who wins?")
        model.handle(.home)
        model.handle(.home)
        #expect(model.history.place == marks[0].place && said(model) == ["calm"])
        model.handle(.pageDown)
        #expect(said(model) == ["One leader."])
        model.handle(.home)
        model.handle(.home)
        #expect(said(model) == ["A crash"])
    }

    @Test("manual stepping also advances the script, and the last page is announced")
    func byHand() throws {
        var model = try modelPresenting()
        model.handle(.pageDown)
        press("dd", on: &model)
        for _ in 0..<200 where model.lessonState.presentation?.stop == 0 { press("s", on: &model) }
        let stop = model.lessonState.presentation?.stop ?? 0
        #expect(stop >= 1 && model.state.isOnScript)
        model.handle(.pageDown)
        model.handle(.pageDown)
        let next = model.lessonState.presentation?.stop ?? 0
        #expect(next == stop + 1 || model.lessonState.presentation?.isAnswered == true)
        for _ in 0..<30 { model.handle(.pageDown) }
        #expect(said(model) == ["The end."])
        #expect(model.input.notice?.text == "this is the last page")
        let isAtTip = model.history.isAtTip
        #expect(isAtTip)
        model.handle(.function(5))
        let isPresenting = model.lessonState.presentation != nil
        #expect(!isPresenting)
        #expect(screen(of: model).text.contains("The end."))
    }

    @Test("an entry's card is hidden until the pending question is answered")
    func cardWaits() throws {
        var model = try modelPresenting(
            "raftarium 1\ncluster nodes=3\nrun 400ms\nlook log 1\nask \"Safe?\" answer yes\nwait\n")
        for _ in 0..<3 where model.lessonState.presentation?.question == nil {
            model.handle(.pageDown)
        }
        #expect(model.selection.logCursor == 1 && !screen(of: model).text.contains("Committed by"))
        model.handle(.pageDown)
        #expect(screen(of: model).text.contains("History of entry 1"))
    }

    @Test("the caption area keeps its height from page to page")
    func stillCaption() throws {
        for size in [Size(width: 80, height: 24), Size(width: 120, height: 40)] {
            var model = try modelPresenting(size: size)
            var rows: Set<Int> = []
            for _ in 0..<12 {
                rows.insert(try #require(model.state.layout?.rect(of: .nodes)).y)
                model.handle(.pageDown)
            }
            #expect(rows.count == 1)
        }
    }

    @Test("outside presentation mode, captions appear at their step and are dimmed after it")
    func steppingBy() throws {
        var model = try modelPresenting(presents: false)
        #expect(said(model) == ["The end."])
        #expect(model.state.captions.map(\.kind) == [.narration])
        press("[", on: &model)
        #expect(said(model) == ["It is committed.", "Power fails.", "Who wins?"])
        #expect(model.state.captions.last?.kind == .question)
        press("s", on: &model)
        #expect(model.state.captions.last?.text == "Who wins? → the longer log")
        #expect(model.state.captions.allSatisfy { $0.kind == .aside })
        press("gg", on: &model)
        #expect(said(model).isEmpty)
    }

    @Test("a goal is shown, announced with its cost, and unmet again after stepping back")
    func goals() throws {
        let text = """
            raftarium 1
            cluster nodes=3 seed=7
            run until leader
            goal n1.alive == no and n2.alive == no within 5s
            forbid isolate
            forbid partition
            """
        var model = try modelPresenting(text, size: Size(width: 120, height: 40), presents: false)
        press("G", on: &model)
        #expect(
            screen(of: model).text.contains("goal: n1.alive == no and n2.alive == no within 5s"))
        #expect(screen(of: model).text.contains("without isolate, partition"))
        press("1i", on: &model)
        #expect(model.input.notice?.text == "isolate: isolate is not allowed in this exercise")
        press("|", on: &model)
        #expect(model.modes.prompt == nil && model.input.notice?.isError == true)
        press(":isolate n1\n", on: &model)
        #expect(model.input.notice?.text == "isolate is not allowed in this exercise")
        press("xss", on: &model)
        let steps = model.history.stepCount
        press("12x", on: &model)
        #expect(model.input.notice?.text.hasPrefix("goal reached: n1.alive == no") == true)
        #expect(model.input.notice?.text.hasSuffix("and 2 inputs") == true)
        #expect(screen(of: model).text.contains("✓ reached: "))
        #expect(model.history.stepCount == steps)
        press("S", on: &model)
        #expect(!screen(of: model).text.contains("✓ reached: "))
        press("s", on: &model)
        #expect(screen(of: model).text.contains("✓ reached: "))
    }

    @Test(
        "a goal reached by breaking Raft does not count, until you go back and do without",
        arguments: [
            (":break double-vote\n", "a bug was injected"),
            (":crash n3\n:wipe n3\n", "a disk was wiped"),
        ])
    func foul(keys: String, reason: String) throws {
        let text = """
            raftarium 1
            cluster nodes=3 seed=7
            run until leader
            goal n1.alive == no
            """
        var model = try modelPresenting(text, size: Size(width: 120, height: 40), presents: false)
        press("G", on: &model)
        let start = model.history.moves
        press(keys + ":crash n1\n", on: &model)
        #expect(model.input.notice?.text.contains("doesn't count, because " + reason) == true)
        #expect(screen(of: model).text.contains("rejected: n1.alive == no, " + reason))
        #expect(!model.state.hasSolvedExercise)
        model.runner.history?.go(toMove: start)
        model.synchronize()
        press(":crash n1\n", on: &model)
        #expect(model.state.hasSolvedExercise)
    }

    @Test("a goal reached after its deadline does not count")
    func late() throws {
        let text = """
            raftarium 1
            cluster nodes=3 seed=7
            run until leader
            goal n1.alive == no within 10ms
            """
        var model = try modelPresenting(text, size: Size(width: 120, height: 40), presents: false)
        press("G:run 20ms\n1x", on: &model)
        #expect(model.input.notice?.text.contains("goal") != true)
        #expect(screen(of: model).text.contains("too late"))
    }

    @Test("a goal is not late before its deadline, at the start or after going back")
    func ahead() throws {
        let text = """
            raftarium 1
            cluster nodes=3 seed=2
            run until leader
            say "Make n3 the leader."
            wait
            run 1s
            goal leader == n3 within 10ms
            """
        var model = try modelPresenting(text, size: Size(width: 120, height: 40))
        press("G", on: &model)
        #expect(screen(of: model).text.contains("goal: leader == n3 within 10ms"))
        press(":run 20ms\n", on: &model)
        #expect(screen(of: model).text.contains("too late"))
        press("ggs", on: &model)
        #expect(!screen(of: model).text.contains("too late"))
    }

    @Test("a lesson names its rules, and has a caption or a headline at every step")
    func steppingInLesson() throws {
        var model: Model = try modelPresenting(lesson: "split-vote")
        model.handle(.resize(Size(width: 80, height: 24)))
        for _ in 0..<12 {
            #expect(screen(of: model).text.contains("paper rules"))
            press("s", on: &model)
            #expect(model.state.captions.first?.kind != .title)
            let captions: Rect = try #require(model.state.layout).captions
            #expect(screen(of: model).text(in: captions).prefix(10).contains { $0.isLetter })
        }
    }

    @Test("a question stays whole above its answer", arguments: [(20, 1), (3, 20), (35, 20)])
    func longQuestion(questionWords: Int, answerWords: Int) throws {
        let question = String(repeating: "word ", count: questionWords) + "who?"
        let answer = String(repeating: "word ", count: answerWords) + "nobody"
        var model: Model = try modelPresenting(
            "raftarium 1\ncluster nodes=3\nask \"\(question)\" answer \"\(answer)\"\n")
        model.handle(.resize(Size(width: 80, height: 24)))
        for _ in 0..<2 { model.handle(.pageDown) }
        let text: String = screen(of: model).text
        #expect(text.contains("who?") && text.contains("nobody"))
    }

    @Test("a long wait between two captions passes in a few seconds, and ends at the caption")
    func longWait() throws {
        let script = """
            raftarium 1
            cluster nodes=3 seed=3
            run until leader
            say "Before"
            wait
            run 20s
            say "After"
            """
        let walkthrough = try Walkthrough(SessionParser().parse(Array(script.utf8)))
        var model = Model(walkthrough: walkthrough, startsPresentation: true)
        while said(model) != ["Before"] { model.handle(.pageDown) }
        model.handle(.pageDown)
        // One frame passes hundreds of moves without looking at each.
        var (player, budget, looks) = (model.player, 9_000_000.0, 0)
        let pace = try #require(model.lessonState.presentation?.pace)
        while player.world.now.microseconds < 15_000_000,
            player.playMove(budget: &budget, pace: pace, attached: nil)
        {
            looks += 1
        }
        #expect(10 * looks < player.history.moves - model.history.moves, "\(looks)")
        var frames = 0
        while model.playback.isPlaying, frames < 1_000 {
            model.elapse(microseconds: 100_000)
            frames += 1
        }
        #expect(said(model) == ["After"] && frames < 95)
        #expect(model.history.place == model.lessonState.script?.stops.last?.place)
    }

    @Test("space gives each caption its reading time, and stops at the question")
    func autoplay() throws {
        var model: Model = try modelPresenting(lesson: "split-vote")
        var shown: [CaptionPiece: Int] = [:]
        press(" ", on: &model)
        for _ in 0..<2_000 where model.playback.isPlaying {
            if model.lessonState.presentation?.isAtStop == true {
                shown[model.state.captions[0], default: 0] += 100_000
            }
            model.elapse(microseconds: 100_000)
        }
        #expect(
            model.state.captions.first?.kind == .question
                && model.lessonState.presentation?.isAnswered == false)
        #expect(
            shown.count == model.lessonState.presentation?.stop
                && shown.allSatisfy { $0.readingTime <= $1 })
    }

    @Test("a comparison keeps its page's caption, and the remote leaves it")
    func remote() throws {
        var model: Model = try modelPresenting(lesson: "prevote-side-by-side")
        for _ in 0..<40 where model.modes.overlay == nil { model.handle(.right) }
        #expect(
            model.modes.overlay != nil
                && screen(of: model).text.contains(model.state.captions[0].text.prefix(30)))
        let page: Int = try #require(model.lessonState.presentation?.stop)
        model.handle(.pageUp)
        #expect(model.modes.overlay == nil && model.lessonState.presentation?.stop == page - 1)
    }
}

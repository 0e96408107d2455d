import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

/// Input typed in the UI is checked as a reader would see it: by parsing the recording again.
@Suite("Authoring a walkthrough in the UI")
struct AuthoringTests {
    private var model: Model

    init() {
        var runner = SessionRunner(history: History(setup: ClusterSetup(nodeCount: 3, seed: 7)))
        runner.beginRecord()
        model = Model(runner: runner, otherwise: ClusterSetup())
    }

    private mutating func type(_ lines: String...) {
        for line in lines { press(":\(line)\n", on: &model) }
    }

    /// Recalls the previous command and edits its end.
    private mutating func recall(dropping count: Int, adding end: String) {
        press(":", on: &model)
        model.handle(.up)
        for _ in 0..<count { model.handle(.backspace) }
        press(end + "\n", on: &model)
    }

    private mutating func recording() throws -> Walkthrough {
        model.runner.noteProgress(now: true)
        var lines = model.takeRecord()
        lines.insert("# recorded by raftarium 0.6", at: 1)
        let text = lines.map { $0 + "\n" }.joined()
        return try Walkthrough(script: text)
    }

    private mutating func published() throws -> [String] {
        try recording().presentedItems.filter { $0.narration.removableText != nil }.map {
            "\($0.step) \($0.narration)"
        }
    }

    @Test("say, mark and ask need no quotes at the prompt")
    mutating func unquoted() throws {
        type(
            "mark the start", "say It's n1, or \"n2\".",
            "ask Is there an answer yet? answer not yet")
        #expect(model.state.hasUserCaptions)
        #expect(
            try published() == [
                #"0 mark "the start""#, #"0 say "It's n1, or \"n2\".""#,
                #"0 ask "Is there an answer yet?" answer "not yet""#,
            ])
        type("say \"One\" too many")
        #expect(model.input.notice?.isError == true)
    }

    @Test("unsay removes the line at the cursor, not the last one typed")
    mutating func atTheCursor() throws {
        type("step 3", "say frist", "step 9", "say second", "goto 3", "unsay")
        #expect(model.input.notice?.text.hasPrefix(#"say "frist": removed"#) == true)
        recall(dropping: 5, adding: "irst\"")
        type("goto 0", "unsay")
        #expect(model.input.notice?.isError == true)
        #expect(try published() == [#"3 say "first""#, #"12 say "second""#])
    }

    @Test(
        "unsay one step away deletes nothing, and suggests a command that would",
        arguments: [11, 13])
    mutating func oneStepOff(step: Int) throws {
        type("step 3", "say first", "step 9", "say second", "step 3", "goto \(step)", "unsay")
        let notice = try #require(model.input.notice)
        #expect(notice.isError && model.runner.narration.count == 2)
        let advice = try #require(notice.text.split(separator: ":").last)
        type(String(advice), "goto 15")
        #expect(try published() == [step == 11 ? #"12 say "second""# : #"3 say "first""#])
    }

    @Test("an edited line keeps its step and its order among the others")
    mutating func keepsItsPosition() throws {
        type("step 3", "mark tpyo", "say below", "step 9", "unsay tpyo")
        recall(dropping: 4, adding: "ypo\"")
        #expect(try published() == [#"3 mark "typo""#, #"3 say "below""#])
    }

    @Test("unsay removes only the line at the cursor, not identical ones elsewhere")
    mutating func equalWords() throws {
        type("step 3", "say again", "step 3", "say again", "step 3", "goto 5", "crash n1")
        type("step 1", "say again", "step 3", "say again", "goto 6", "unsay")
        let walkthrough = try recording()
        let all = walkthrough.items.filter { $0.narration == .say("again") }
        #expect(all.map { [$0.place.branch, $0.step] } == [[0, 3], [0, 6], [1, 9]])
    }

    @Test("retake removes a mistaken input from the recording", arguments: ["2x", "2xS", "2xss"])
    mutating func retake(keys: String) throws {
        type("retake")
        #expect(model.input.notice?.isError == true)
        type("run until leader", "isolate n3", "say before")
        press(keys, on: &model)
        type("retake")
        #expect(model.input.notice?.text.hasPrefix("crash n2") == true)
        type("run 1s", "say after")
        let text = try #require(try recording().tidied()).description
        #expect(text.contains("isolate n3\nsay \"before\"\nstep") && !text.contains("crash"))
    }

    @Test("retake also removes the narration about that input")
    mutating func saidAboutInput() throws {
        type("step 5", "crash n1", "step 20", "goto 5", "say n1 is down", "retake", "say all run")
        #expect(try published() == [#"5 say "all run""#])
    }

    @Test("unsay with an identical line still pending leaves the recording readable")
    mutating func stillWaiting() throws {
        type("say x", #"@500 say "x""#, "unsay", "step 600")
        #expect(try published() == [#"0 say "x""#])
    }

    @Test("u and ctrl-r undo and redo adding, editing and removing a caption")
    mutating func undoing() throws {
        var texts: [String] { model.runner.narrationHere.compactMap(\.narration.removableText) }
        type("crash n1", "mark top", "say one", "say two")
        press(";!\n=-=-=-⎋", on: &model)
        let stages: [[String]] = [
            [], ["top"], ["top", "one"], ["top", "one", "two!"], ["top", "one", "two"],
            ["top", "one"],
        ]
        for stage in stages {
            #expect(texts == stage)
            press("u", on: &model)
        }
        for _ in 1...3 { model.handle(.control("r")) }
        #expect(model.history.branches.count == 1)
        #expect(try published() == [#"0 mark "top""#, #"0 say "one""#, #"0 say "two!""#])
    }

    @Test("taking back an action keeps the caption before it", arguments: ["u", "S", ":retake\n"])
    mutating func takenBack(keys: String) throws {
        press(":run 1s\n:say A\nx\(keys)1i:say B\n", on: &model)
        #expect(try recording().presentedItems.compactMap(\.narration.removableText) == ["A", "B"])
    }

    @Test("an edit and a removal are for the caption on the screen, even beside an equal one")
    mutating func shownCaption() throws {
        press(":run 1s\n:say A\nx:say A\n:say B\n⇞:unsay\n:say A\n⇞⇞;!\n", on: &model)
        #expect(
            try recording().presentedItems.compactMap(\.narration.removableText) == [
                "A!", "A", "B",
            ])
    }

    @Test("at the prompt, # is text, and Chinese needs no blanks")
    mutating func typedText() throws {
        type(
            "say MsgAppend #3 is lost.", "ask 谁会赢？answer n2", "ask \"Which?\" answer see #3",
            "say “快照”来了")
        #expect(
            try recording().items.map(\.narration) == [
                .say("MsgAppend #3 is lost."), .ask("谁会赢？", answer: "n2"),
                .ask("Which?", answer: "see #3"), .say("“快照”来了"),
            ])
    }

    @Test("a list shows a question without the script's keyword, which editing it needs")
    mutating func listedQuestion() throws {
        type("ask Who wins? answer n2")
        let entry = try #require(model.state.pastEntries().last)
        #expect(model.state.label(of: entry) == "Who wins? Answer: n2")
        #expect(model.state.text(of: entry) == "Who wins? answer n2")
    }

    @Test("a focus is refused with a reason, and a headline without large letters still shows")
    mutating func focusing() {
        type("focus Logs repaired")
        #expect(model.input.notice?.text.contains("quotes") == true)
        type("focus \"x\" n9")
        #expect(model.input.hasError && model.runner.narration.isEmpty)
        type("layout hall", "focus \"日志已修复\"", "say Done.")
        #expect(screen(of: model).text.contains("日志已修复"))
    }

    @Test(
        "a caption records the open pane or inspector, and its reader can turn the page",
        arguments: ["w", "ww", "dsw", "2\n", "2W", ":inspect m1\n", ":entry 1\n", "l\n"])
    mutating func openPane(keys: String) throws {
        press(":run until leader\n" + keys, on: &model)
        while model.state.isSearching { model.advanceSearch() }
        let seen: Model = model
        type("say Look.", "run 9ms", "say Next.")
        var reader = Model(walkthrough: try recording(), startsPresentation: true)
        press("⇟", on: &reader)
        #expect(reader.selection.focus == seen.selection.focus)
        #expect(reader.modes.overlay?.subject == seen.modes.overlay?.subject)
        #expect(
            reader.state.explainedRow.map(reader.state.headline)
                == seen.state.explainedRow.map(seen.state.headline))
        #expect(reader.state.pictured.world.steps == seen.state.pictured.world.steps)
        #expect(PageFigure(sideViewOf: reader) != nil)
        press("⇟⇟", on: &reader)
        #expect(reader.state.captions.map(\.text) == ["Next."] && reader.modes.overlay == nil)
    }

    @Test("a caption moves to the present moment, and one undo moves it back")
    mutating func moving() throws {
        type("step 3", "say one", "step 6", "say two", "step 3", "move o")
        #expect(model.input.hasError)
        press("⇞:goto 5\n:move\n:goto 7\n:move ONE\n:goto 8\n:move\nu", on: &model)
        #expect(try published() == [#"5 say "two""#, #"7 say "one""#])
    }

    /// Each page's step and focus.
    private mutating func publishedFocuses() throws -> [String] {
        ScriptPage.pages(of: try recording().presentedItems, end: nil).map { page in
            let focus: String = page.focus.map { "\(Narration.look(.focus($0)))" } ?? "none"
            return "\(page.captions[0].step) \(focus)"
        }
    }

    @Test("a moved caption keeps its focus")
    mutating func movingFocus() throws {
        type("step 3", "focus n2 votes", "say one", "step 3", "move")
        #expect(try publishedFocuses() == ["6 focus n2 votes"])
    }

    @Test("a focus that is typed on a page is saved with that page", arguments: [":move\n", ";\n"])
    mutating func refocusing(keys: String) throws {
        type("step 3", "say one", "step 3", "say two")
        press("⇞:focus n2 votes\n" + keys, on: &model)
        #expect(try publishedFocuses() == ["3 focus n2 votes", "6 none"])
    }

    @Test("after a step back, move takes the newest caption, and not the earlier one on the screen")
    mutating func movingBack() throws {
        type("step 3", "say one", "step 6", "say two", "goto 6", "move")
        #expect(try published() == [#"3 say "one""#, #"6 say "two""#])
    }

    @Test("the page keys still turn pages after an edit, and home stays in the list")
    mutating func revising() {
        press(":step 3\n:say one\n:step 3\nr:say two\n:step 3\n⎋⇞;\n⇞", on: &model)
        #expect(model.state.captions.map(\.text) == ["one"])
        press("G=", on: &model)
        model.handle(.home)
        #expect(
            model.history.stepCount == 9 && model.state.selectedEntry.map(model.state.text) == "one"
        )
    }

    @Test("an inserted action marks only the pages whose scene it changes")
    mutating func inserting() throws {
        type("campaign n1", "run 80ms", "say one", "run 50ms", "say two", "run 250ms", "say three")
        func insert(_ action: String, after caption: String) throws -> [Bool] {
            model.select(
                try #require(
                    model.state.pastEntries().first { model.state.text(of: $0) == caption }))
            model.change(nil, to: action)
            while model.state.isSearching { model.advanceSearch() }
            return model.runner.narrationHere.filter(\.narration.isCaption).map(\.isUnchecked)
        }
        #expect(try insert("crash n3", after: "one") == [false, true, true])
        #expect(try insert("restart n3", after: "two") == [false, true, false])
        let recorded: [Narrated] = try recording().presentedItems.filter(\.isUnchecked)
        #expect(recorded.map(\.narration) == [.say("two")])
    }

    @Test("several operations without batch get an error that names it")
    mutating func batch() {
        type("propose n1 put a 1; put b 2")
        #expect(model.input.notice?.text.contains("batch put") == true)
    }

    @Test("a second title replaces the first")
    mutating func title() throws {
        type("title Lab 2B", "step 3", "title Lab 2A")
        let walkthrough = try recording()
        #expect(walkthrough.title == "Lab 2A")
        #expect(walkthrough.tidied()?.description.contains("2B") == false)
    }

    @Test(
        "an unchecked caption is shown with its scene before it is confirmed",
        arguments: [";", "\n"])
    mutating func checking(key: String) {
        type("campaign n1", "run 80ms", "say one", "run 50ms", "say two", "run 250ms", "say three")
        press("=kk*crash n3\n", on: &model)
        while model.state.isSearching { model.advanceSearch() }
        press("=k" + key, on: &model)
        #expect(model.state.captions.map(\.text) == ["(unchecked) two"])
    }
}

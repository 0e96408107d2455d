import TerminalUI
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("Pasted text")
struct PasteTests {
    private func model(_ keys: [Key]) -> Model {
        var model = Model(size: Size(width: 100, height: 30))
        for key in keys { model.handle(key) }
        return model
    }

    @Test("a paste opens the prompt instead of acting as keys")
    func noPrompt() {
        let model = model([.paste("run until quiet\n")])
        #expect(!model.hasQuit)
        #expect(model.modes.prompt?.field.text == "run until quiet")
        #expect(model.history.moves == 0)
    }

    @Test("several pasted lines wait in the prompt, and one enter runs them in order")
    func lines() {
        let keys: [Key] = [.character(":"), .paste("run until leader\ncrash n2\r")]
        let waiting = model(keys)
        #expect(waiting.history.moves == 0)
        #expect(waiting.modes.prompt?.field.text.contains("\n") == true)
        let done = model(keys + [.enter])
        #expect(done.modes.prompt == nil)
        #expect(done.world.leader != nil)
        #expect(done.world.nodes[1].isUp == false)
    }

    @Test("a failing line stops the paste and returns to the prompt with the remaining lines")
    func failure() {
        let model = model([.paste("crash n1\nnonsense\ncrash n2"), .enter])
        #expect(model.world.nodes[0].isUp == false)
        #expect(model.world.nodes[1].isUp)
        #expect(model.modes.prompt?.field.text == "nonsense\ncrash n2")
        #expect(model.input.notice?.isError == true)
    }

    @Test(
        "a wrapped paragraph is one caption, however it ends",
        arguments: ["candidate", "candidate.", "a candidate", "候选人"])
    func paragraph(end: String) {
        let say: [Key] = ":say ".map(Key.character)
        let model = model(say + [.burst("When its timer runs out, it becomes\n\(end)")])
        #expect(model.modes.prompt?.field.text.hasSuffix("becomes \(end)") == true)
    }

    @Test("a sentence that is pasted by mistake doesn't act as keys")
    func prose() {
        let model = model([.burst("except the next quorum")])
        #expect(!model.hasQuit && model.history.moves == 0)
        #expect(model.modes.prompt?.field.text == "except the next quorum")
    }

    @Test("a burst of input counts as a paste, even without bracketed paste")
    func burst() {
        let pasted = model([.burst("run until quiet")])
        #expect(pasted.modes.prompt?.field.text == "run until quiet")
        let lines = model([.character(":"), .burst("crash n1\ncrash n2\n")])
        #expect(lines.modes.prompt?.field.text == "crash n1\ncrash n2")
        // Input from a program that types commands still counts as key presses.
        #expect(model([.burst(":crash n2\n")]).world.nodes[1].isUp == false)
        #expect(model([.character(":"), .burst("crash n2\n")]).world.nodes[1].isUp == false)
    }

    @Test("an extra leading colon is ignored")
    func colon() {
        let model = model([.character(":"), .paste(":crash n2"), .enter])
        #expect(model.world.nodes[1].isUp == false)
    }

    @Test("on a searchable page, a paste goes into the search")
    func search() {
        let typed = model([.character("?")] + "why crash".map { .character($0) })
        let pasted = model([.character("?"), .paste("why crash\n")])
        let burst = model([.character("?"), .burst("why crash")])
        #expect(screen(of: burst).text == screen(of: typed).text)
        #expect(screen(of: pasted).text.contains("why crash"))
    }

    @Test("a paste over the length limit is truncated, with a notice")
    func limit() {
        let model = model([.paste(String(repeating: "x", count: TextField.limit + 7))])
        #expect(model.modes.prompt?.field.text.count == TextField.limit)
        #expect(model.input.notice?.text.contains("7 pasted characters") == true)
    }
}

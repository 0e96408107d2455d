import RaftSim
import TerminalUI
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("Typed text is neither lost nor run by accident")
struct TypedTextTests {
    private var model = modelAfter("campaign n1\nrun 60ms", nodes: 3, isRecorded: true)

    @Test("lines pasted after say are one caption", arguments: [true, false])
    mutating func pastedParagraph(isBracketed: Bool) {
        let paragraph = "Next we\ncrash n1"
        press(":say ", on: &model)
        model.handle(isBracketed ? .paste(paragraph) : .burst(paragraph))
        press("\n", on: &model)
        #expect(model.state.captions.map(\.text) == ["Next we crash n1"])
        #expect(model.world.leader == NodeID(1))
    }

    @Test("a pasted script runs line by line, even if it starts with say")
    mutating func pastedScript() {
        model.handle(.paste("say \"Look.\"\ncrash n1"))
        press("\n", on: &model)
        #expect(model.world.leader == nil)
    }

    @Test("a mistyped command stays at the prompt, and an impossible one doesn't")
    mutating func typo() {
        press(":sya A long sentence.\n", on: &model)
        #expect(model.modes.prompt?.field.text == "sya A long sentence." && model.input.hasError)
        press(":crash n9\n", on: &model)
        #expect(model.modes.prompt == nil && model.input.hasError)
    }

    @Test("alt-enter leaves the prompt open")
    mutating func unknownKey() {
        press(":say Half", on: &model)
        model.handle(.alt("\r"))
        #expect(model.modes.prompt?.field.text == "say Half")
    }

    @Test("undo after a title leaves the caption before it alone")
    mutating func undoAfterTitle() {
        press(":say Kept.\n:title Mine\nu", on: &model)
        #expect(model.state.captions.map(\.text) == ["Kept."])
    }

    @Test("a window that is too small says what a key did")
    func smallWindow() {
        var small = modelAfter("campaign n1\nrun 60ms", size: Size(width: 38, height: 10))
        press("x", on: &small)
        #expect(screen(of: small).text.contains("n1"))
    }
}

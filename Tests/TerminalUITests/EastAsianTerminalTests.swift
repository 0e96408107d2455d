import Testing

@testable import TerminalUI

@Suite("East Asian terminals and input methods")
struct EastAsianTerminalTests {
    @Test("full-width characters and Chinese punctuation map to their keys")
    func keys() {
        for (typed, meant) in zip("：。，？；！、《》【】\u{3000}ｑＳ３｜～你", ":.,?;!/<>[] qS3|~你") {
            #expect(Key.character(typed).onLatinKeyboard == .character(meant))
        }
        #expect(Key.character("й").halfWidth == .character("й"))
    }

    @Test("wide text is drawn, but no character of ambiguous width is")
    func text() {
        var buffer = ScreenBuffer(size: Size(width: 20, height: 1), glyphs: .cjk)
        let text = "“你好”→한ｱé"
        let columns = buffer.put(text, at: Point(x: 0, y: 0))
        #expect(buffer.text == #""你好"->한ｱ\u{E9}"#)
        #expect(columns == TextMetrics.width(text, glyphs: .cjk))
    }

    @Test("the cursor follows the search text and stays in the frame", arguments: [2, 40])
    func cursor(length: Int) {
        var buffer = ScreenBuffer(size: Size(width: 30, height: 3))
        let typed = String(repeating: "你", count: length)
        var frame = PaneFrame("Keys", note: typed + " enter", isBoxed: true)
        frame.noteBeforeCursor = typed
        _ = frame.render(in: buffer.bounds, on: &buffer)
        #expect(buffer.textCursor == Point(x: length == 2 ? 22 : 28, y: 0))
    }
}

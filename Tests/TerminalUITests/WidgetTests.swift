import TestSupport
import Testing

@testable import TerminalUI

struct WidgetTests {
    private func drawn(
        _ view: some View, _ width: Int, _ height: Int, glyphs: Glyphs = .unicode
    ) -> ScreenBuffer {
        var buffer = ScreenBuffer(size: Size(width: width, height: height), glyphs: glyphs)
        view.render(in: buffer.bounds, on: &buffer)
        return buffer
    }

    /// `PaneFrame` is not a view, because it returns the area left for its contents.
    private struct Framed: View {
        let pane: PaneFrame

        func render(in rect: Rect, on buffer: inout ScreenBuffer) {
            let inside = pane.render(in: rect, on: &buffer)
            buffer.fill(inside, with: "x")
        }
    }

    @Test("no view writes outside its rectangle or fails on a small one")
    func clipping() {
        let views: [any View] = [
            StyledLine([.init("漢字"), .init("abc", .title)]),
            ProgressBar(part: 3, of: 4, style: .timer),
            Framed(pane: PaneFrame("Nodes", note: "5 nodes", isFocused: true, isBoxed: true)),
            Framed(pane: PaneFrame("Nodes", note: "5 nodes", isBoxed: false)),
            PromptLine(StyledLine(":", .prompt), field: TextField("crash n漢")),
        ]
        for view in views {
            for width in 0...14 {
                for height in 0...4 {
                    var buffer = ScreenBuffer(size: Size(width: 18, height: 8))
                    buffer.fill(buffer.bounds, with: "#", style: .cursor)
                    let rect = Rect(x: 2, y: 2, width: width, height: height)
                    view.render(in: rect, on: &buffer)
                    for y in 0..<8 {
                        for x in 0..<18 where !rect.contains(Point(x: x, y: y)) {
                            #expect(buffer[x, y].scalar == "#", "\(view) at \(rect)")
                            #expect(buffer[x, y].style == .cursor)
                        }
                    }
                }
            }
        }
    }

    @Test("a line that does not fit ends in an ellipsis")
    func lineCut() {
        let line = StyledLine([.init("n1 "), .init("leader", .roleLeader)])
        let buffer = drawn(line, 6, 1)
        #expect(buffer.text == "n1 le…")
        #expect(buffer.styleGrid == "...LLL")
        #expect(drawn(line, 9, 1).text == "n1 leader")
    }

    @Test(
        "a progress bar is full only at 100%",
        arguments: [
            (0, 4, "[.....]"), (1, 4, "[#....]"), (3, 4, "[###..]"), (4, 4, "[#####]"),
            (9, 4, "[#####]"), (-1, 4, "[.....]"), (1, 0, "[.....]"),
            (Int.max - 1, Int.max, "[####.]"),
        ])
    func bar(part: Int, whole: Int, shown: String) {
        #expect(
            drawn(
                ProgressBar(part: Int64(part), of: Int64(whole), style: .timer), 7, 1,
                glyphs: .ascii
            ).text
                == shown)
    }

    @Test("a progress bar has no brackets in Unicode")
    func unicodeBar() {
        let buffer = drawn(ProgressBar(part: 5, of: 8, style: .progressDone), 8, 1)
        #expect(buffer.text == "█████░░░")
        #expect(buffer.styleGrid == "DDDDDEEE")
    }

    @Test("panes show their title, note and focus, boxed or not")
    func panes() {
        let rule = Framed(pane: PaneFrame("Log", note: "3/9", isFocused: true, isBoxed: false))
        #expect(
            drawn(rule, 22, 2, glyphs: .ascii).text == "=*Log ========== 3/9 =\n" + row("x", 22))
        let box = Framed(pane: PaneFrame("Log", note: "3/9", isBoxed: true))
        #expect(
            drawn(box, 18, 3).text == "┌ Log ────── 3/9 ┐\n│" + row("x", 16) + "│\n└" + row("─", 16)
                + "┘")
    }

    private func row(_ character: Character, _ count: Int) -> String {
        String(repeating: character, count: count)
    }
}

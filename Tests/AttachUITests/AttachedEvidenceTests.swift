import AttachCore
import RaftSim
import TerminalUI
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("The evidence of a finding in the picture")
struct AttachedEvidenceTests {
    /// The words in the color of an error, with a line for each row of the screen.
    private func redText(of screen: AttachedScreen) -> String {
        var buffer = ScreenBuffer(size: screen.model.size, glyphs: .unicode)
        RootView(screen.model).render(in: buffer.bounds, on: &buffer)
        let red: [StyleRole] = [.noticeError, .logConflict]
        let rows: [String] = (0..<buffer.size.height).map { y in
            let cells = (0..<buffer.size.width).map { buffer[$0, y] }
            return String(cells.filter { red.contains($0.style) }.map { Character($0.scalar) })
        }
        return rows.joined(separator: "\n")
    }

    @Test(
        "both ballots of a double vote are red, and no label takes their place",
        arguments: [80, 140])
    func doubleVote(width: Int) throws {
        let screen = try AttachedScreen([.forgetsVote], after: AttachedScreen.doubleVote)
        screen.model.handle(.resize(Size(width: width, height: 30)))
        #expect(redText(of: screen).contains(/! yes *! yes/))
        #expect(!screen.text.contains("violated an invariant"))
    }

    @Test("a wrong matchIndex is red, in the row of its follower")
    func wrongMatchIndex() throws {
        let screen = try AttachedScreen([.overratesN3], after: "elect; propose n1; step")
        #expect(screen.text.contains(/n3 follower.*n1's matchIndex 9/))
        #expect(redText(of: screen).contains("n1's matchIndex 9"))
    }

    @Test("a deadlocked node is blocked, has not crashed, and shows no value of its own")
    func deadlock() throws {
        let screen = try AttachedScreen([.deadlocksOnPropose], after: "elect; settle; propose n1")
        #expect(screen.text.contains(/n1 blocked.*commit \?.*\n.*term \?/))
        screen.press("w")
        #expect(screen.text.contains("n1 is blocked forever"))
        #expect(!screen.text.contains("crash"))
    }

    @Test("what a finding assumes is in Why, and not in the headline")
    func assumption() throws {
        let screen = try AttachedScreen(
            [.forgetsVote, .guessesVote], after: AttachedScreen.doubleVote)
        let headline: Substring = screen.text.prefix { $0 != "▄" }
        #expect(headline.contains("voted twice") && !headline.contains("assumes"))
        // The sentence wraps before the name of the field.
        #expect(screen.text.contains(/assumes that votedFor can be read from\s+Raft.ballot/))
    }
}

import ContentLibrary
import RaftSim
import Testing

/// A page shows the moment of its `wait`, so a caption that precedes its action is false there.
@Suite("A lesson acts first, and then says what happened")
struct CaptionOrderTests {
    /// Captions that an action follows before their `wait`, or after a page that checks nothing.
    private func misplacedCaptions(in text: String) throws -> [String] {
        var misplaced: [String] = []
        var caption: String?
        var (isChecked, hasWaited) = (false, false)
        for line in try SessionParser(file: "lesson").parse(Array(text.utf8)).lines {
            switch line.command {
            case .narration(.say(let text)):
                if hasWaited { isChecked = false }
                (caption, hasWaited) = (text, false)
            // A question is about what comes next.
            case .narration(.ask): (caption, hasWaited) = (nil, true)
            case .narration(.wait): hasWaited = true
            case .narration(.expect): if !hasWaited { isChecked = true }
            case .narration: break
            default:
                if let caption, !hasWaited || !isChecked { misplaced.append(caption) }
                (caption, isChecked, hasWaited) = (nil, false, false)
            }
        }
        return misplaced
    }

    /// In the tour, a caption asks the user for the action.
    @Test(
        "no caption precedes its action",
        arguments: ScenarioLibrary.all.filter { $0.name != "tour" })
    func lessons(_ scenario: Scenario) throws {
        let misplaced: [String] = try misplacedCaptions(in: scenario.text)
        #expect(misplaced == [])
    }

    @Test(
        "only a page's own expect excuses an action after it",
        arguments: [
            (#"say "A";wait;heal"#, ["A"]),
            (#"say "A";expect agree;run 1s;wait"#, ["A"]),
            (#"say "A";expect agree;wait;say "B";wait;heal"#, ["B"]),
            (#"heal;say "A";expect cuts == 0;wait;crash n1"#, []),
        ])
    func orders(lines: String, captions: [String]) throws {
        let text: String = "raftarium 1;cluster nodes=3;\(lines)".replacing(";", with: "\n")
        #expect(try misplacedCaptions(in: text) == captions)
    }
}

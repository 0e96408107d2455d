import Narrators
import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("Clicks alone")
struct ClickPropertyTests {
    private static let sizes: [Size] = [
        Size(width: 62, height: 36), Size(width: 80, height: 24), Size(width: 150, height: 44),
    ]

    @Test(
        "from wherever clicks lead, three visible clicks lead back", arguments: sizes,
        PictureKind.allCases)
    func wayBack(size: Size, picture: PictureKind) {
        for seed in requestedSeeds("CLICK_RUNS") ?? sample(1, of: 1...12) {
            var random = Random(seed: UInt64(seed))
            var model: Model = ModeTests.start
            model.handle(.resize(size))
            model.state.preferPicture(option: picture, setting: nil)
            for count in 1...40 {
                let before: Model = model
                let (kind, point) = Self.nextUse(of: model, &random)
                model.mouse(kind, at: point)
                if model.hasQuit || model.preferences.usesMouse == false { model = before }
                #expect(
                    Self.returns(from: model, within: 3),
                    "seed \(seed), click \(count):\n\(screen(of: model).text)")
            }
        }
    }

    /// Mostly a click on something that is offered, since that leads furthest.
    private static func nextUse(of model: Model, _ random: inout Random) -> (MouseEvent.Kind, Point)
    {
        let anywhere = Point(
            x: random.next(below: model.size.width),
            y: random.next(below: model.size.height))
        let offered: [Point] = offers(in: model).filter { $0.click != .keys([.escape]) }.map(
            \.point)
        switch random.next(below: 10) {
        case 0, 1: return (.rightClick, anywhere)
        case 2: return (.doubleClick, anywhere)
        case 3, 4: return (.click, anywhere)
        default:
            return (.click, offered.isEmpty ? anywhere : offered[random.next(below: offered.count)])
        }
    }

    /// Each click that the screen offers, at its first visible character.
    private static func offers(in model: Model) -> [(click: Click, point: Point)] {
        let frame: ScreenBuffer = RootView(model).clickableFrame
        var found: Set<Click> = [.ignored]
        return (0..<model.size.height * model.size.width).compactMap { index in
            let point = Point(x: index % model.size.width, y: index / model.size.width)
            guard frame[point.x, point.y].scalar != " ", let click = frame.click(at: point) else {
                return nil
            }
            return found.insert(click).inserted ? (click, point) : nil
        }
    }

    private static func returns(from model: Model, within clicks: Int) -> Bool {
        let hasNoMode: Bool = model.modes.active(in: model.state).allSatisfy {
            [.panes, .drag].contains($0.layer)
        }
        if hasNoMode, model.state.layout?.rect(of: .nodes) != nil { return true }
        guard clicks > 0 else { return false }
        let waysOut: [Click] = [.keys([.escape]), .keys([.character("z")])]
        var points: [Point] = offers(in: model).filter { waysOut.contains($0.click) }.map(\.point)
        // A notice may cover the keys, and a click removes it.
        if model.input.notice != nil { points.append(Point(x: 2, y: model.size.height - 1)) }
        return points.contains { point in
            var next: Model = model
            next.mouse(.click, at: point)
            return returns(from: next, within: clicks - 1)
        }
    }

    @Test("a click on a hint does what its key does", arguments: ModeTests.openings)
    func hints(opening: ModeTests.Opening) {
        var model: Model = opening.model()
        model.handle(.resize(Size(width: 140, height: 30)))
        if !model.state.searches.isRunning, !model.state.backend.isBuilding {
            model.state.clearNotice()
        }
        let rows: [Substring] = screen(of: model).text.split(
            separator: "\n", omittingEmptySubsequences: false)
        var clicked = 0
        for hint in HostButtons(model.state, modes: model.modes).bar {
            let text = " \(hint.key) \(hint.label)"
            guard let y = rows.lastIndex(where: { $0.contains(text) }),
                let range = rows[y].firstRange(of: text)
            else { continue }
            let start: Int = TextMetrics.width(String(rows[y][..<range.lowerBound]))
            var byKey: Model = model
            for key in hint.keys { byKey.handle(key) }
            for x in [start + 1, start + TextMetrics.width(text) - 1] {
                var byClick: Model = model
                byClick.mouse(.click, at: Point(x: x, y: y))
                #expect(screen(of: byClick).text == screen(of: byKey).text, "\(text)")
                #expect(
                    byClick.world.digest == byKey.world.digest && byClick.hasQuit == byKey.hasQuit,
                    "\(text)")
            }
            clicked += 1
        }
        // These show their progress in place of the hints.
        let showsProgress: Bool = model.input.notice != nil
        #expect(clicked > 0 || showsProgress, "\(rows.suffix(2))")
    }
}

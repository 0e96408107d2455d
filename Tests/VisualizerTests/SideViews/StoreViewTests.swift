import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import Controls
@testable import Panes
@testable import SideViews
@testable import UIState
@testable import Visualizer

@Suite("Store views")
struct StoreViewTests {

    static func text(_ model: Model) -> String {
        var buffer = ScreenBuffer(size: model.size, glyphs: .unicode)
        RootView(model).render(in: buffer.bounds, on: &buffer)
        return buffer.text
    }

    static let sending = """
        set gc-limit=8 gc-tick=20ms chunk=8B bandwidth=16KiB
        run until leader
        isolate n1
        workload clients=2 keys=5 puts=100% rate=100/s
        run 300ms
        workload off
        run 200ms
        heal
        run until transfers > 0
        """

    @Test("a read's result is shown in a notice")
    func answer() {
        let model = modelAfter(
            """
            run until leader
            run 20ms
            propose leader put x 42
            run 50ms
            propose leader get x
            run 50ms
            """, nodes: 3)
        #expect(model.input.notice?.text == "get x: value 42")
    }

    @Test("compacted entries look different before and after they are deleted from disk")
    func truncated() {
        var model = modelAfter(
            """
            set gc-limit=1000 disk=5ms..5ms
            run until leader
            run 50ms
            propose leader put x 1
            propose leader put x 2
            propose leader put x 3
            run 200ms
            compact n1 2
            """, nodes: 3)
        #expect(StoreViewTests.text(model).contains("are still on its disk"))
        model.perform("run 100ms")
        #expect(!StoreViewTests.text(model).contains("are still on its disk"))
        #expect(StoreViewTests.text(model).contains("1–2"))
    }

    @Test("every side view renders for a healthy, a crashed and a lagging node")
    func everyView() {
        var model = modelAfter(StoreViewTests.sending + "\ncrash n3", nodes: 3)
        for _ in SideView.allCases {
            model.handle(.character("r"))
            for number in 1...3 {
                model.handle(.character(Character(String(number))))
                for height in [16, 24, 40] {
                    model.handle(.resize(Size(width: height * 3, height: height)))
                    #expect(!StoreViewTests.text(model).isEmpty)
                }
            }
        }
    }

    @Test("X restarts the node that crashed last, even after a new leader is elected")
    func restart() {
        var model = modelAfter("run until leader\ncrash leader\nrun until leader", nodes: 3)
        let down = model.world.nodes.first { !$0.isUp }?.id
        model.handle(.character("X"))
        #expect(down.flatMap(model.world.node)?.isUp == true)
    }

    @Test(
        "help has a nonempty page for each topic",
        arguments: sample(1, of: [80, 120]))
    func pages(width: Int) {
        for topic in HelpTopic.allCases {
            var model = Model(size: Size(width: width, height: 24))
            for key in ":help \(topic.rawValue)" { model.handle(.character(key)) }
            model.handle(.enter)
            guard let page = model.modes.page else {
                Issue.record("no page about \(topic)")
                continue
            }
            #expect(page.lines.count > 2)
            for _ in 0..<tiered(fast: 5, extended: 500) { model.handle(.down) }
            #expect(StoreViewTests.text(model).contains(page.title))
            model.handle(.escape)
            #expect(model.modes.overlay == nil)
        }
    }
}

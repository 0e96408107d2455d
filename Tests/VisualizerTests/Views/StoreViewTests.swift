import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import Visualizer

@Suite("Store views")
struct StoreViewTests {
    static func model(_ session: String, nodes: Int = 3) -> Model {
        var model = Model(
            setup: ClusterSetup(nodeCount: nodes), size: Size(width: 120, height: 40))
        model.handle(.character(" "))
        for line in session.split(separator: "\n") { model.perform(String(line)) }
        return model
    }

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

    @Test("a transfer's chunks are shown as acknowledged, arrived, in flight, lost or unsent")
    func chunks() throws {
        var model = StoreViewTests.model(StoreViewTests.sending)
        var seen: Set<TransferViewModel.Chunk> = []
        let lossy = "link leader n1 loss=40%"
        model.perform(lossy)
        for _ in 0..<400 {
            model.perform("step")
            let readings = SnapshotRow.all(in: model.world).compactMap { row in
                if case .sending(let reading) = row.state { return reading }
                return nil
            }
            for reading in readings {
                seen.formUnion(reading.chunks)
                let first = reading.chunks.prefix(reading.transfer.acknowledged)
                #expect(first.allSatisfy { $0 == .acknowledged })
                #expect(reading.cells(3).count == 3)
                #expect(reading.cells(1_000) == reading.chunks)
                if reading.chunks.contains(.lost) {
                    #expect(reading.cells(3).contains(.lost), "a lost chunk is never hidden")
                }
            }
        }
        #expect(seen == [.unsent, .inFlight, .lost, .arrived, .acknowledged])
    }

    @Test("a snapshot is shown while it is generated, sent and applied")
    func snapshotStates() {
        var model = StoreViewTests.model(
            StoreViewTests.sending.replacingOccurrences(
                of: "run until transfers > 0", with: "set disk=5ms..5ms"))
        var seen: Set<String> = []
        for _ in 0..<2_000 where seen.count < 3 {
            model.perform("step")
            for row in SnapshotRow.all(in: model.world) {
                switch row.state {
                case .generating: seen.insert("generating")
                case .sending: seen.insert("sending")
                case .applying: seen.insert("taking over")
                case .wanted: break
                }
            }
        }
        #expect(seen == ["generating", "sending", "taking over"])
    }

    @Test("a request passes its stages in order, and the next stage has no time yet")
    func request() throws {
        var model = StoreViewTests.model("run until leader\nrun 20ms\npropose leader put x 1")
        var reached: [RequestStage] = []
        for _ in 0..<200 {
            let record = try #require(model.followedRequest)
            let reading = RequestViewModel(record, in: model.world, model.l10n)
            for stage in RequestStage.allCases where reading.progress(of: stage) == .passed {
                if !reached.contains(stage) { reached.append(stage) }
            }
            if let next = reading.next { #expect(reading.time(of: next) == nil) }
            #expect(!reading.statusSentence.isEmpty)
            guard record.isOpen else { break }
            model.perform("step")
        }
        #expect(reached == RequestStage.allCases)
    }

    @Test("a read's result is shown in a notice")
    func answer() {
        let model = StoreViewTests.model(
            """
            run until leader
            run 20ms
            propose leader put x 42
            run 50ms
            propose leader get x
            run 50ms
            """)
        #expect(model.input.notice?.text == "get x: value 42")
    }

    @Test("compacted entries look different before and after they are deleted from disk")
    func truncated() {
        var model = StoreViewTests.model(
            """
            set gc-limit=1000 disk=5ms..5ms
            run until leader
            run 50ms
            propose leader put x 1
            propose leader put x 2
            propose leader put x 3
            run 200ms
            compact n1 2
            """)
        #expect(StoreViewTests.text(model).contains("are still on its disk"))
        model.perform("run 100ms")
        #expect(!StoreViewTests.text(model).contains("are still on its disk"))
        #expect(StoreViewTests.text(model).contains("1–2"))
    }

    @Test("every side view renders for a healthy, a crashed and a lagging node")
    func everyView() {
        var model = StoreViewTests.model(StoreViewTests.sending + "\ncrash n3")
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
        var model = StoreViewTests.model("run until leader\ncrash leader\nrun until leader")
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
            guard let page = model.input.page else {
                Issue.record("no page about \(topic)")
                continue
            }
            #expect(page.lines.count > 2)
            for _ in 0..<tiered(fast: 5, extended: 500) { model.handle(.down) }
            #expect(StoreViewTests.text(model).contains(page.title))
            model.handle(.escape)
            #expect(model.input.overlay == nil)
        }
    }
}

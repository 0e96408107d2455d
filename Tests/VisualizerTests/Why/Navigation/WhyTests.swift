import Narrators
import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("Why")
struct WhyTests {
    private static let sessions = [
        ScreenFixture.repair, ScreenFixture.transfer, ScreenFixture.overwritten,
        "run until leader\nworkload clients=2\nrun 200ms\ncrash leader\nrun 1s",
        "set prevote=on checkquorum=on\nrun until leader\nisolate leader\nrun 1s\nheal\nrun 1s",
    ]

    private func pane(_ model: Model, _ size: Size) -> [String] {
        var buffer = ScreenBuffer(size: size)
        WhyView(state: model.state).render(in: buffer.bounds, on: &buffer)
        return buffer.text.split(separator: "\n").map(String.init)
    }

    @Test("a vote is explained with both operands, its cause, its rule and its effects")
    func vote() {
        var model = modelAfter("run until leader == n3 or leader\nrun 20ms")
        for key in ":why vote n1" { model.handle(.character(key)) }
        model.handle(.enter)
        let text = pane(model, Size(width: 100, height: 20)).joined(separator: "\n")
        #expect(text.contains("same last entry"))
        #expect(text.contains("Caused by RequestVote m"))
        #expect(text.contains("(§5.4.1)"))
        #expect(text.contains("Then "))
        #expect(text.contains("Try: w its cause"))
        #expect(WhyView(state: model.state).sources.hasPrefix("§5.4.1"))
        press("z", on: &model)
        #expect(screen(of: model).text.contains("§5.4.1, §5.1"))
    }

    @Test("a row's cause always precedes it", arguments: sessions)
    func causes(_ session: String) {
        let model = modelAfter(session)
        let finder = CauseFinder(events: model.history.events)
        var found = 0
        for row in model.state.story.rows where row.events.lowerBound > 0 {
            let cause = finder.cause(of: row, in: model.history.events)
            guard let event = cause.event else { continue }
            found += 1
            #expect(event.number < model.history.events[row.events.lowerBound].number)
            if case .message(_, _, let from) = cause.kind {
                #expect(event.node == from)
            }
        }
        #expect(found > model.state.story.rows.count / 2)
    }

    @Test(
        "the pane shows only complete sentences at every size", arguments: sample(2, of: sessions))
    func whole(_ session: String) {
        var model = modelAfter(session)
        for row in sample(4, of: model.state.story.rows.indices) {
            model.state.selectedRow = row
            let paragraphs = WhyView(state: model.state).paragraphs
            for (columns, rows) in [(78, 2), (78, 3), (33, 20), (33, 8), (118, 36)] {
                let lines = WhyPage(paragraphs, columns: columns, rows: rows, .unicode).lines
                    .filter { !$0.spans.isEmpty }
                #expect(!lines.isEmpty && lines.count <= rows)
                let numbers = lines.compactMap { Int($0.spans[0].text.prefix(while: \.isNumber)) }
                #expect(numbers == numbers.indices.map { $0 + 1 })
                var place = 0
                var count = 0
                for paragraph in paragraphs {
                    let block = WhyPage([paragraph], columns: columns, rows: 99, .unicode).lines
                    let texts = lines.dropFirst(place).map { $0.spans.dropFirst() }
                    guard texts.starts(with: block.map { $0.spans.dropFirst() }) else { continue }
                    place += block.count
                    count += 1
                }
                // Only the first sentence and the deciding comparison may be truncated.
                let hasComparison = paragraphs.contains { $0.rank == 1 && !$0.operands.isEmpty }
                #expect(
                    place == lines.count || count <= (hasComparison ? 1 : 0) && lines.count == rows)
            }
        }
    }

    @Test("w follows effects to their causes, and esc retraces the path")
    func walk() {
        var model = modelAfter("run until leader\nrun 1ms")
        let start = model.state.selectedRow
        let detail = model.playback.detail
        model.handle(.character("w"))
        #expect(model.selection.focus == .why && model.state.selectedRow == start)
        var rows: [Int] = []
        for _ in 0..<2 {
            model.handle(.character("w"))
            rows.append(model.state.selectedRow ?? -1)
        }
        #expect(rows == rows.sorted(by: >) && Set(rows).count == 2)
        let first = model.state.story.rows[rows[1]]
        #expect(model.history.events[first.events.lowerBound].kind.isElectionTimeout)
        for expected in [rows[0], nil] {
            model.handle(.escape)
            #expect(model.state.selectedRow == expected)
        }
        #expect(model.state.selectedRow == start && model.playback.detail == detail)
    }

    @Test("user input has no cause, and w says so")
    func outside() {
        var model = modelAfter("run until leader\ncrash n1")
        model.handle(.character("w"))
        model.handle(.character("w"))
        #expect(model.input.notice?.text.hasPrefix("the chain ends at this action") == true)
    }

    @Test("on a small screen, w zooms the pane and esc restores the layout")
    func zoom() {
        var model = modelAfter("run until leader", size: Size(width: 80, height: 16))
        model.handle(.character("w"))
        #expect(model.selection.isZoomed && model.selection.focus == .why)
        model.handle(.escape)
        #expect(!model.selection.isZoomed)
        model = modelAfter("run until leader")
        model.state.pin(.rows)
        model.handle(.character("w"))
        #expect(screen(of: model).text.contains("Caused by"))
        model.handle(.escape)
        #expect(model.selection.focus == .nodes && model.state.layout?.rect(of: .history) != nil)
    }

    @Test("wherever playback is paused, the first lines show the current headline")
    func commentary() {
        var playing = Model(size: Size(width: 80, height: 24))
        var said: [String] = []
        for _ in 0..<70 {
            playing.elapse(microseconds: 100_000)
            var model = playing
            press(" ", on: &model)
            let headline = model.headline
            let lines = screen(of: model).text.split(separator: "\n")
            #expect(lines[0].hasPrefix(" " + headline.text))
            #expect(lines[1].hasPrefix(" " + headline.more) || headline.more.isEmpty)
            for line in [headline.text, headline.more] where !said.contains(line) {
                said.append(line)
            }
        }
        #expect(said.first?.hasPrefix("No leader. n") == true)
        #expect(said.contains { $0.hasSuffix("starts an election for term 1") })
        #expect(said.contains { $0.hasPrefix("it has 1 of 5 votes and needs 2 more; ") })
        #expect(said.contains { $0.hasSuffix("leads term 1") })
        #expect(!said.contains { $0.contains("Split") })
    }
}

extension Event.Kind {
    fileprivate var isElectionTimeout: Bool {
        if case .timer(.electionTimedOut) = self { return true }
        return false
    }
}

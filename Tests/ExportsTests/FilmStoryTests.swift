import Narrators
import RaftSim
import TerminalUI
import Testing

@testable import Exports

@Suite("An animation between its captions")
struct FilmStoryTests {
    private func frames(_ lines: String) throws -> [(time: Int, text: String)] {
        let script = try ExportSourceTests.script(lines.replacing("; ", with: "\n"))
        var settings = ScreenAnimation.Settings()
        settings.size = Size(width: 80, height: 24)
        settings.framesPerSecond = 2
        let span: ExportSource.Span = script.skippingSetup(of: script.whole)
        return ScreenAnimation(script, span: span, settings: settings).compactMap {
            if case .frame(let screen) = $0.change { ($0.time, screen.text) } else { nil }
        }
    }

    @Test(
        "a view stays only if both captions have it",
        arguments: [("disk", true), ("network", false)])
    func view(next: String, stays: Bool) throws {
        let all = try frames(
            "cluster nodes=3; campaign n1; showing disk say A; mark next; run 9ms; "
                + "showing \(next) say B"
        ).drop { !$0.text.contains("▌ A") }
        #expect(all.count > 4)
        #expect(all.dropLast(2).allSatisfy { $0.text.contains("▸Disk") } == stays)
    }

    @Test("playback's sentences take the caption's place, and no frame is without words")
    func sentences() throws {
        let all = try frames("cluster nodes=3 seed=7; say Before; run until leader; say After")
        let tops: [String] = all.map { $0.text.split(separator: "\n").prefix(2).joined() }
        #expect(tops.contains { $0.contains("election for term 1") && !$0.contains("Before") })
        let expected: [String] = ["Before", "no leader", "election for", "votes for", "After"]
        #expect(tops.filter { !expected.contains(where: $0.contains) } == [])
    }

    @Test("a command leaves the corner once the cluster has moved on")
    func command() throws {
        let all = try frames(
            "cluster nodes=3 seed=7; say A; campaign n1; run 40ms; say B")
        let times: [Int] = all.filter { $0.text.contains(":campaign n1") }.map(\.time)
        let stay: Int = (times.last ?? 0) - (times.first ?? 0)
        #expect((3_000_000...4_000_000).contains(stay))
    }

    @Test(
        "each sentence can be read, and one about the state never outlasts an event",
        arguments: [
            ([2, 4], 6, [0, 2, 4]), ([0, 1, 1], 3, [0]), ([3], 4, []), ([], 1, []), ([], 2, [0]),
            ([2, 3], 7, [0, 2, 3]),
        ])
    func plan(events: [Int], end: Int, told: [Int]) {
        let second = 1_000_000
        let plan = SentencePlan(
            opening: SentencePlan.Sentence(time: 0, commentary: .noLeader),
            events: events.map { SentencePlan.Sentence(time: $0 * second, commentary: .state) },
            until: end * second)
        let starts: [Int] = plan.changes(in: 0..<end * second)
        #expect(starts.map { $0 / second } == told)
        for (start, next) in zip(starts, starts.dropFirst() + [end * second]) {
            #expect(next - start >= SentencePlan.shortestStay)
        }
    }
}

import Narrators
import RaftSim
import TerminalUI
import Testing

@testable import Exports

@Suite("A ladder says what the screen says")
struct LadderTests {
    private func layout(_ lines: String, detail: Detail = .messages) throws -> LadderLayout {
        let script = try ExportSourceTests.script(lines.replacing("; ", with: "\n"))
        let span = try script.span(from: "here", to: nil)
        return LadderLayout(ScriptOutline(script, span), detail: detail)
    }

    @Test(
        "a refusal is one even if nobody counts it, or it was sent before the ladder begins",
        arguments: ["mark here", "run until sent MsgVoteResp; mark here"])
    func staleTerm(start: String) throws {
        let ladder = try layout(
            "cluster nodes=3 rules=tinykv; isolate n1; isolate n2; campaign n2; campaign n2; "
                + "crash n3; run 20ms; heal; campaign n1; \(start); run 30ms")
        let reply = try #require(ladder.arrows.first { $0.viewModel.to == NodeID(1) })
        #expect(reply.shortLabel == "MsgRequestVoteResponse: no")
        #expect(reply.style == .messageReplyNo)
    }

    @Test("a caption comes after the rows of its step, and a question has its answer")
    func captions() throws {
        let ladder = try layout(
            "cluster nodes=3; mark here; campaign n1; run until leader; say \"n1 **当选**\"; "
                + "run 30ms; ask \"Who leads?\" answer n1")
        #expect(ladder.captions.map(\.lines) == [["n1 当选"], ["Who leads? Answer: n1"]])
        let above = ladder.slots.last { $0.position < ladder.captions[0].position }
        #expect(above?.viewModel.sentence.contains("becomes leader") == true)
    }

    @Test("a lost reply to a chunk is not a snapshot")
    func chunkReply() throws {
        let ladder = try layout(
            "cluster nodes=3 gc-limit=2 chunk=1KiB; crash n3; campaign n1; run 50ms; "
                + "propose n1 put x @2KiB; propose n1 put y 1; run 300ms; restart n3; "
                + "run until transfers == 1; mark here; cut n3 -> n1; run 20ms")
        let lost = ladder.slots.filter { $0.viewModel.arrow?.from == NodeID(3) }.map(\.viewModel)
        #expect(lost.contains { $0.arrow?.label == "chunk reply" })
        #expect(!lost.contains { $0.sentence.hasPrefix("InstallSnapshot") })
    }

    @Test("among the main events, a reply comes with its request")
    func requests() throws {
        let ladder = try layout(
            "cluster nodes=2; campaign n1; run 60ms; mark here; propose n1 put x 1; run 20ms",
            detail: .story)
        #expect(ladder.arrows.prefix(2).map(\.label) == ["AppendEntries x=1", "reply"])
    }

    @Test("a crash comes with the apply before it, and with its violation")
    func violation() throws {
        let ladder = try layout(
            "cluster nodes=3 rules=tinykv; campaign n1; run 60ms; mark here; "
                + "break data-and-applied-index-in-two-batches; propose n1 put b 3; run 40ms; "
                + "propose n1 put c 3; run until n1.commit == 8; step; crash n1 keep=1; "
                + "expect violation")
        #expect(ladder.slots.contains { $0.lines[0].hasPrefix("n1 applies") })
        #expect(ladder.slots.last?.violationLineCount ?? 0 > 0)
    }
}

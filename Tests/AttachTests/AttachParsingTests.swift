import RaftCore
import Testing

@testable import AttachCore

@Suite("The attach protocol and schedules as text")
struct AttachParsingTests {
    private func answer(_ json: String) throws(ProtocolError) -> NodeAnswer {
        try Array(json.utf8).withUnsafeBufferPointer(NodeAnswer.init)
    }

    @Test("an answer may have spaces, nulls, escapes and unknown fields")
    func lenientAnswer() throws {
        let answer = try answer(
            #"""
            { "mine": {"a": ["}", 1]}, "accepted": null,
              "state": {"role": "leader", "term": 3, "commit": 18446744073709551615,
                        "log": {"base": 1, "terms": [2, 3]}},
              "send": [{"to": 2, "kind": "Gossip", "data": {"x": [1, "\"]"]}}],
              "problems": [{"kind": "polling", "message": "a\n\u00e9\ud83d\ude00\\"}] }
            """#)
        #expect(answer.state?.log?.term(at: 3) == 3)
        #expect(answer.state?.vote == nil)
        #expect(answer.state?.commit == 1 << 56)
        #expect(answer.sent.first?.kind == .other(name: "Gossip"))
        #expect(answer.sent.first?.data == Array(#"{"x": [1, "\"]"]}"#.utf8))
        #expect(answer.problems.first?.message == "a\né😀\\")
        #expect(!answer.isFatal)
    }

    @Test("the data of an indented answer is passed on in one line")
    func indentedAnswer() throws {
        let answer = try answer("{\"send\": [{\"to\": 2, \"data\": [\r\n1\n]}]}")
        #expect(answer.sent.first?.data == Array("[  1 ]".utf8))
    }

    @Test(
        "a wrong answer names what was expected",
        arguments: [
            ("starting up", ProtocolError.Reason.expected("{")),
            (#"{"state":{"role":"leader"}}"#, .missing(field: "term")),
            (#"{"send":[{"to":2}]}"#, .missing(field: "data")),
            ("{}\n{}\n", .surplus),
            (#"{"busy":1}"#, .expected("true, false")),
            (#"{"x":"\"#, .expected("\"")),
        ])
    func wrongAnswer(json: String, reason: ProtocolError.Reason) {
        #expect(throws: ProtocolError.self) { try answer(json) }
        do { _ = try answer(json) } catch { #expect(error.reason == reason) }
    }

    @Test(
        "a known field of another form is an error, and is never skipped",
        arguments: [#"{"paused":false}"#, #"{"state":{"match":{"2":1},"role":"leader","term":3}}"#])
    func wrongForm(json: String) {
        #expect(throws: ProtocolError.self) { try answer(json) }
    }

    @Test("a request is one line of JSON")
    func request() {
        var message = NodeMessage(.vote, to: NodeID(2))
        (message.call, message.data) = (4, Array(#""abc""#.utf8))
        var line: [UInt8] = []
        NodeRequest(
            node: NodeID(2), draw: 9, action: .deliver(from: NodeID(1), message, hasMore: false)
        )
        .encode(into: &line)
        #expect(
            String(decoding: line, as: UTF8.self)
                == #"{"do":"deliver","from":1,"call":4,"data":"abc","node":2,"draw":9}"# + "\n")
    }

    @Test("every command prints as it is written")
    func roundTrip() throws {
        let lines = [
            "cluster nodes=5 seed=7 base=5 snapshot-every=2 faults=lab blocking=7000ms "
                + "reply-delay=50ms stagger=1 strict=1 max-inflight=2 pre-vote=1", "step", "tick",
            "tick n2 3",
            "tick until sent", "timeout n1", "run 200ms n1 n2", "elect", "settle n4 n5", "recover",
            "recover leader", "propose leader", "propose n1 put x 1", "deliver n1 -> n2 3",
            "drop from n1", "duplicate n1 -> n2", "hold to n1", "release to n1",
            "delay n1 -> n2 2 50ms", "crash n1", "restart n1", "compact n1", "partition n1 n2 | n3",
            "isolate n1", "cut n1 -> n2", "heal n1 -> n2", "heal n1", "heal", "stabilize",
            "stabilize leader n1 n2 n3",
            "task n1", "batch n1 3", "pause n2 applier/2", "resume n2", "resume",
            "burst leader 250", "idle",
        ]
        let schedule = try ScheduleParser.schedule(
            lines.joined(separator: " # comment\r\n"), defaultSetup: AttachSetup())
        #expect(schedule.lines == lines)
        let names = Set(lines.dropFirst().map { String($0.prefix { $0 != " " }) })
        #expect(names == Set(ScheduleParser.commandNames))
    }

    @Test("a wrong command is reported with its line")
    func wrongCommand() {
        #expect(throws: ScheduleError(line: 3, found: "n4", expected: .node(count: 3))) {
            try ScheduleParser.schedule("step; step\n\ncrash n4", defaultSetup: AttachSetup())
        }
    }
}

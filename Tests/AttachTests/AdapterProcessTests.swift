import AttachProcess
import RaftCore
import TestSupport
import Testing

@testable import AttachCore

@Suite("An adapter in a child process")
struct AdapterProcessTests {
    @Test("announced requests arrive whole and once, even if the pipe takes only some at a time")
    func longAnnouncement() throws {
        // It answers each request with the request's length as its term.
        let script = """
            read -r _; echo '{"protocol":1}'
            while read -r line; do echo '{"state":{"role":"follower","term":'${#line}'}}'; done
            """
        let adapter = try AdapterProcess(
            command: ["sh", "-c", script], sourceFolder: "/", isBuiltIn: true)
        let requests: [NodeRequest] = (0..<4_000).map {
            NodeRequest(node: NodeID(1), draw: 0, action: $0 % 7 == 0 ? .restart : .tick)
        }
        let alone = requests.prefix(7).map { adapter.ask($0).state }
        try #require(alone[0] != alone[1])
        adapter.announce(requests)
        let wrong = requests.indices.first { adapter.ask(requests[$0]).state != alone[$0 % 7] }
        #expect(wrong == nil)
    }

    @Test(
        "a new run gets a new process only if the last one has grown large", .slow,
        arguments: [Growth.slight, .resident, .mapped], [false, true])
    func growth(_ growth: Growth, reusesAnswers: Bool) throws {
        // It keeps another copy of a string for each request.
        let script = """
            node=x
            while [ ${#node} -lt \(growth == .slight ? 1 : 4 << 20) ]; do node=$node$node; done
            read -r _; echo '{"protocol":1}'
            while read -r _; do kept=$kept$node; echo '{"state":{"role":"follower","term":0}}'; done
            """
        // Settings in the environment can make malloc map its memory in advance.
        let adapter = try AdapterProcess(
            command: ["env", "-i", "/bin/sh", "-c", script], sourceFolder: "/", isBuiltIn: true)
        if growth != .mapped { adapter.growthLimit.resident = 4 << 20 }
        if growth != .resident { adapter.growthLimit.mapped = 4 << 20 }
        for _ in 0..<3 {
            let tree = AnswerTree(adapter, reusesAnswers: reusesAnswers)
            #expect(AttachedCluster(AttachSetup(), on: tree).failure == nil)
        }
        #expect(adapter.generation == (growth == .slight ? 0 : 2))
    }

    /// Which size of the process exceeds its limit.
    enum Growth { case slight, resident, mapped }
}

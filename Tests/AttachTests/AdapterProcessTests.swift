import AttachProcess
import RaftCore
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
}

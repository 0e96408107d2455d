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

    @Test(
        "a new run gets a new process only if the last one has grown large",
        arguments: [1, 200], [false, true])
    func growth(megabytes: Int, reusesAnswers: Bool) throws {
        let script = """
            import mmap, sys
            input(); print('{"protocol":1}')
            nodes = []
            for line in sys.stdin:
                nodes.append(mmap.mmap(-1, \(megabytes) << 20))
                print('{"state":{"role":"follower","term":0}}')
            """
        let adapter = try AdapterProcess(
            command: ["python3", "-uc", script], sourceFolder: "/", isBuiltIn: true)
        for _ in 0..<3 {
            let tree = AnswerTree(adapter, reusesAnswers: reusesAnswers)
            #expect(AttachedCluster(AttachSetup(), on: tree).failure == nil)
        }
        #expect(adapter.generation == (megabytes == 1 ? 0 : 2))
    }
}

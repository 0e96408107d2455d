import RaftCore
import Testing

@testable import AttachCore

@Suite("Following a value through traces")
struct TracedRunTests {
    @Test("a write of a whole struct is the origin only of the members that it changes")
    func wholeStruct() throws {
        let json = """
            {"lines": [
              {"writes": [{"name": "a", "field": "s.Last", "old": "5", "value": "6"}]},
              {"writes": [{"field": "s", "old": "{Term:1 Last:6}", "value": "{Term:2 Last:6}"}]},
              {"reads": [{"field": "s.Last", "value": "6"}, {"field": "s.Term", "value": "2"}]}
            ]}
            """
        let run = TracedRun(on: nil)
        run.requests = [TracedRun.Request(node: NodeID(1), trace: Trace(json: Array(json.utf8)))]
        let place = TracedRun.Place(0, 2)
        let reads = try #require(run[place]).reads
        #expect(reads.map { run.origin(of: $0, at: place)?.line } == [0, 1])
    }
}

@testable import AttachTrials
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
        run.requests = [TracedRun.Request(node: NodeID(1)) { Array(json.utf8) }]
        let place = TracedRun.Place(0, 2)
        let reads = try #require(run[place]).reads
        #expect(reads.map { Provenance(run).origin(of: $0, at: place)?.place.line } == [0, 1])
    }

    @Test("a member of a message leads to the sender, and there into the line that set it")
    func message() throws {
        let args = #"{"name": "args", "value": "{Term:2 Log:[t1 t2]}", "local": "#
        let sender = """
            {"sent": [[{"name": "Term", "value": "2"}, {"name": "Log", "value": "[t1 t2]"}]],
            "lines": [
              {"writes": [{"value": "{Term:2}", "local": "1@1"}]},
              {"writes": [{"value": "[t1 t2]", "local": "1@1.Log"}]},
              {"file": "a.go", "line": 3, "does": "spawn", "reads": [\(args)"1@1"}]},
              {"thread": 2, "kind": "call", "startedAt": "a.go:3", "writes": [\(args)"2@1"}]},
              {"thread": 2, "does": "send", "to": [2], "reads": [\(args)"2@1"}]}
            ]}
            """
        let receiver = #"{"lines": [{"kind": "call", "writes": [\#(args)"9@1"}]}]}"#
        let run = TracedRun(on: nil)
        run.requests = zip([sender, receiver], 1...).map { json, node in
            TracedRun.Request(node: NodeID(node)) { Array(json.utf8) }
        }
        (run.requests[0].sent, run.requests[1].delivered) = ([7], 7)
        let whole = try #require(run[TracedRun.Place(1, 0)]?.writes.first)
        let origins = whole.members.map {
            Provenance(run).origin(of: whole.selecting($0.name), at: TracedRun.Place(1, 1))?.place
        }
        #expect(origins == [TracedRun.Place(0, 0), TracedRun.Place(0, 1)])
    }

    @Test(
        "a traced replay that is too slow has not answered differently", arguments: [true, false])
    func obstacle(isSlow: Bool) {
        let adapter = ScriptedAdapter()
        var cluster = AttachedCluster(AttachSetup(), on: AnswerTree(adapter), recordsEvents: true)
        let run = TracedRun(on: adapter)
        run.requests = cluster.takeEvents().compactMap {
            if case .step(let step, _) = $0.kind { TracedRun.Request(step) } else { nil }
        }
        adapter.start =
            isSlow ? NodeAnswer(problems: [NodeProblem(.loop)]) : .state(.leader, term: 9)
        #expect(run.trace(0) == nil)
        #expect(run.obstacle == (isSlow ? .overload : .departure))
    }

    @Test("the condition that led to a line may be on the other side of a channel")
    func channel() {
        let json = """
            {"lines": [
              {"line": 1, "kind": "condition", "result": "true", "until": 3},
              {"line": 2, "does": "put", "text": "rf.won <- true"},
              {"thread": 2, "line": 8, "kind": "branch", "does": "take", "text": "case <-rf.won:"},
              {"thread": 2, "line": 9}
            ]}
            """
        let run = TracedRun(on: nil)
        run.requests = [TracedRun.Request(node: NodeID(1)) { Array(json.utf8) }]
        #expect(Lineage(run).condition(leadingTo: TracedRun.Place(0, 3))?.line == 0)
    }

    @Test("two locks from one line are not both given to the goroutine that ran it last")
    func locksFromOneLine() {
        let json = """
            {"locks": ["a.go:3", "a.go:3"], "lines": [
              {"file": "a.go", "line": 3, "thread": 1}, {"file": "a.go", "line": 3, "thread": 2}
            ]}
            """
        let run = TracedRun(on: nil)
        run.requests = [TracedRun.Request(node: NodeID(1)) { Array(json.utf8) }]
        #expect(Goroutines(after: 0, in: run).locks.map(\.holder.line) == [1])
    }
}

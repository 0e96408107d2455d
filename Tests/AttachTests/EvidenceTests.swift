@testable import AttachTrials
import RaftCore
import Testing

@testable import AttachCore

@Suite("Choosing the lines of a finding")
struct EvidenceTests {
    private let lostEntries = AttachFinding(
        .observed(.acceptedWithoutStoring(leader: NodeID(2), match: 2, last: 0)), node: NodeID(1))
    private let truncation =
        #"{"line": 7, "writes": [{"field": "r.store.ent", "old": "[3:t1 4:t2]", "value": "[]"}]}"#
    private let condition = #"{"line": 9, "kind": "condition", "result": "false"}"#

    /// The number of the line at which the finding opens, after requests with these lines.
    private func focus(of finding: AttachFinding, after requests: [String]) -> Int? {
        let run = TracedRun(on: nil)
        let fields = #""fields": [{"name": "r.store.ent", "holds": "log"}]"#
        run.requests = requests.map { lines in
            TracedRun.Request(node: NodeID(1)) {
                Array(#"{"lines": [\#(lines)], \#(fields)}"#.utf8)
            }
        }
        let evidence = Evidence(of: finding, in: run, through: requests.count - 1)
        return evidence.focus.flatMap { run[$0]?.number }
    }

    @Test("the adapter says which field is the log")
    func logName() {
        #expect(focus(of: lostEntries, after: [truncation + "," + condition]) == 7)
    }

    @Test("only the end of a very long run is searched")
    func reach() {
        let idle = [String](repeating: "", count: Evidence.reach)
        #expect(focus(of: lostEntries, after: [truncation] + idle.dropFirst()) == 7)
        #expect(focus(of: lostEntries, after: [truncation, ""] + idle) == nil)
    }

    @Test("a wrongly applied entry leads to the send on applyCh")
    func send() {
        let finding = AttachFinding(
            .observed(.appliedAfterSnapshot(index: 1, snapshot: 2)), node: NodeID(1))
        let send = #"{"line": 3, "does": "apply"}"#
        #expect(focus(of: finding, after: [send + "," + condition]) == 3)
    }

    @Test("the skeleton's filters are shown only where they apply", arguments: [true, false])
    func skeleton(applies: Bool) {
        let line =
            #"{"file": "kv/a.go", "function": "checkMessage", "line": 9, "#
            + #""kind": "condition", "result": "\#(applies)"}"#
        #expect(focus(of: lostEntries, after: [line]) == (applies ? 9 : nil))
    }

    @Test("a store's finding opens at the call of a helper of the skeleton")
    func storageHelper() {
        let violation = StoreViolation.wrongTruncatedTerm(index: 10, saved: 5, actual: 15)
        let finding = AttachFinding(.store(violation, .applySnapshot), node: NodeID(1))
        let lines = [
            #""function": "ApplySnapshot", "line": 4, "depth": 0, "kind": "call""#,
            #""function": "ApplySnapshot", "line": 5, "depth": 0"#,
            #""function": "ClearMeta", "line": 8, "depth": 1, "kind": "call""#,
            #""function": "ClearMeta", "line": 9, "depth": 1, "kind": "condition""#,
            #""function": "ClearMeta", "line": 10, "depth": 1"#,
            #""function": "ClearMeta", "line": 11, "depth": 1"#,
        ].map { #"{"file": "kv/a.go", \#($0)}"# }
        #expect(focus(of: finding, after: [lines.joined(separator: ",")]) == 5)
    }

    @Test("w stops at a channel's receive, and only a listing goes on", arguments: [false, true])
    func receive(guessesSends: Bool) {
        let value = #"[{"name": "note", "local": "note@1", "value": "2"}]"#
        let lines: [String] = [
            #"{"does": "put", "reads": [{"name": "last", "value": "2"}]}"#,
            #"{"does": "take", "thread": 2, "writes": \#(value)}"#,
            #"{"thread": 2, "reads": \#(value)}"#,
        ]
        let run = TracedRun(on: nil)
        let json = #"{"lines": [\#(lines.joined(separator: ","))]}"#
        run.requests = [TracedRun.Request(node: NodeID(1)) { Array(json.utf8) }]
        let use = TracedRun.Place(0, 2)
        let origins: [Int]? = run[use]?.reads.compactMap {
            Provenance(run, guessesSends: guessesSends).origin(of: $0, at: use)?.place.line
        }
        #expect(origins == [guessesSends ? 0 : 1])
    }
}

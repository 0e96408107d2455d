import AttachCore

extension GoKind {
    /// A solution to project 2 of TinyKV, at any point from the first election on.
    static let tinykv = GoKind(name: "tinykv") { source in
        source.contains("func newRaft(") && source.importPath(endingIn: "eraftpb") != nil
    } binding: { source in
        let stage = source.lastStage
        return HostBinding(
            folder: "_intree/tinykv",
            files: ["binding", stage == .snapshots ? "rawnode" : "early"],
            messages: source.importPath(endingIn: "eraftpb") ?? "", stage: stage)
    }
}

extension GoSource {
    /// How far the solution may have come, judging by the functions that are still the skeleton's.
    fileprivate var lastStage: Stage {
        let stubs: [String: [String]] = [
            " NewRawNode(": ["return nil, nil"], "RawNode) Ready(": ["return Ready{}"],
            "RawNode) HasReady(": ["return false"], "RawNode) Advance(": [],
        ]
        // The tests of part 2AC pass without this.
        let sends = ["Messages:", "Messages =", "Messages=", ".Messages,"].contains { contains($0) }
        if sends, stubs.allSatisfy({ statements(ofFunction: $0.key) ?? $0.value != $0.value }) {
            return .snapshots
        }
        // The tests of part 2AB need this function.
        let isStub = statements(ofFunction: "RaftLog) nextEnts(") == ["return nil"]
        return isStub ? .elections : .replication
    }
}

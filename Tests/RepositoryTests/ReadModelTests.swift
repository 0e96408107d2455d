import Testing

@Suite("The read model")
struct ReadModelTests {
    /// `RaftSim` hides `Node.peer`, but the compiler can't forbid an import.
    @Test("code that shows any cluster has no way around SimulatorAccess")
    func accessIsNeeded() throws {
        let layers = ["UI", "Text", "Export", "Attach", "raftarium"].map { "Sources/\($0)/" }
        let wrong = try SourceTree.shared.sources.filter { file in
            layers.contains(where: file.path.hasPrefix)
                && !file.lines(containing: "import RaftWorld").isEmpty
        }
        #expect(wrong.map(\.path) == [], "Use NodeState or peer(access).")
    }
}

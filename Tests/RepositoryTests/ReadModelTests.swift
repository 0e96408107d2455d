import Testing

@Suite("The read model")
struct ReadModelTests {
    /// The compiler hides `Node.peer`, but it can't hide an initializer or forbid an import.
    @Test(
        "code that shows any cluster has no way around SimulatorAccess",
        arguments: ["import RaftWorld", "NodeStatus(", "NodeStatus.init"])
    func accessIsNeeded(bypass: String) throws {
        let layers = ["UI", "Text", "Export", "Attach", "raftarium"].map { "Sources/\($0)/" }
        let wrong = try SourceTree.shared.sources.filter { file in
            layers.contains(where: file.path.hasPrefix) && !file.lines(containing: bypass).isEmpty
        }
        #expect(wrong.map(\.path) == [], "Use NodeState, status(access) or statuses(knowing:).")
    }
}

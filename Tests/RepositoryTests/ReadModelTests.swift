import Testing

@Suite("The read model")
struct ReadModelTests {
    /// What is blank, or holds placeholders, in an attached or logged cluster.
    private static let blanks = [".peer", "NodeStatus", "world.violation", "world.overruled"]
    /// Other members of those names.
    private static let harmless = ["ends.peer", "row.peer", "region.peer", "world.violations"]

    /// The files and folders that only run for a simulated cluster.
    private static let simulatedOnly = [
        "Narrators/Stories/", "Narrators/Entries/", "Narrators/ClusterQueries.swift",
        "ClaimParts.swift", "HeadlineClaim.swift", "HeadlineEvent.swift", "HeadlineFormatter.swift",
        "DepartureExplainer.swift", "ElectionClaim.swift", "TraceWriter.swift", "Panes/Disk/",
        "Panes/ReadyLoop/", "Panes/Snapshots/", "RequestViewModel.swift",
        "LinearNetworkPresenter.swift", "PartialCompaction.swift", "SearchLimitation.swift",
        "ActionMenuViewModel+Lecture.swift",
    ]
    /// These also run for attached code, once `AttachedOutlook` has found their fields known.
    private static let afterOutlook = [
        "CommitClaim.swift", "CommitExplainer.swift", "ElectionExplainer.swift",
    ]

    private static func mentions(_ word: String, in line: Substring) -> Bool {
        let code = harmless.reduce(String(line)) { $0.replacing($1, with: "") }
        return code.ranges(of: word).contains { code[$0.upperBound...].first?.isLetter != true }
    }

    @Test("only code for simulated clusters reads what is blank in the others")
    func blanksAreNotRead() throws {
        let layers = ["Sources/UI/", "Sources/Text/", "Sources/Export/", "Sources/Attach/"]
        let exceptions = Self.simulatedOnly + Self.afterOutlook
        var unused = Set(exceptions)
        var wrong: [String] = []
        for file in try SourceTree.shared.sources where layers.contains(where: file.path.hasPrefix)
        {
            let found = Self.blanks.flatMap { word in
                file.lines(containing: word).filter { Self.mentions(word, in: $0.line) }
            }
            guard let first = found.first else { continue }
            if let exception = exceptions.first(where: { file.path.contains($0) }) {
                unused.remove(exception)
            } else {
                wrong.append("\(file.path):\(first.index + 1)")
            }
        }
        #expect(wrong.isEmpty, "Use NodeState, simulatedPeer or verdict in these places.")
        #expect(unused.isEmpty, "These exceptions are no longer needed.")
    }
}

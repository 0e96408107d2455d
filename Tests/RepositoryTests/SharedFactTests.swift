import Testing

/// The libraries' public API has the raw material of every fact, so the compiler can't hide it.
@Suite("Views present the facts in RaftWorld/Facts, and derive none")
struct SharedFactTests {
    /// A way to work out a fact again.
    struct Shortcut: CustomStringConvertible, Sendable {
        /// A text that every match contains, because searching for that is much faster.
        let clue: String
        let pattern: String
        let instead: String
        /// Parts of the paths that may use it, because they say nothing about that fact.
        var exceptions: [String] = []

        var description: String { pattern }
    }

    private static let views = ["Sources/Text/", "Sources/UI/", "Sources/Export/"]

    /// The code that aims keys and commands, for which `leader` may be a deposed leader.
    private static let aiming = [
        "/Keys/", "/Model/", "/UIState/State/", "/Simulation+Keys.", "/Commands/", "/WhatIf/",
        "/LinearApp+Queries.", "/CauseCheck.",
    ]

    static let shortcuts: [Shortcut] = [
        Shortcut(
            clue: ".leader", pattern: #"([wW]orld(\(.*\))?|\.end)\.leader\b[^(]"#,
            instead: "currentLeader or leaders", exceptions: aiming),
        Shortcut(
            clue: "== .leader",
            pattern: #"(states|statuses|nodes)\.(filter|first|count).*role == \.leader"#,
            instead: "leaders", exceptions: aiming),
        Shortcut(
            clue: "orld.quorum", pattern: #"orld\.quorum\b[^(]"#,
            instead: "quorum(of:) or clusterQuorum"),
        Shortcut(
            clue: "orld.configuration", pattern: #"orld\.configuration\b"#,
            instead: "clusterConfiguration", exceptions: aiming + ["/TraceWriter."]),
        Shortcut(
            clue: "count", pattern: #"count / 2 \+ 1|2 \* .*count > |count \* 2 > "#,
            instead: "Quorum", exceptions: ["/WordHash."]),
        // These read one node's log or disk: what a step or a crash did to it, or its commands.
        Shortcut(
            clue: ".matches(", pattern: #"(log|entries)\??\.matches\("#,
            instead: "copies(of:) or copy(of:at:)",
            exceptions: ["/Stories/", "/ClaimParts.", "/LostCommands."]),
        Shortcut(
            clue: "digest(at:", pattern: #"digest\(at:"#, instead: "standing(of:)",
            exceptions: ["/StepChanges.", "/PageState."]),
        Shortcut(
            clue: ".stable", pattern: #"(status|state)\.stable\b"#, instead: "LogStanding.unwritten"
        ),
        Shortcut(
            clue: ".outgoing", pattern: #"(peer|access\)|Peer\?)\.outgoing|outgoingSnapshots"#,
            instead: "incomingSnapshots"),
    ]

    @Test("no view takes a shortcut", arguments: shortcuts)
    func shortcut(_ shortcut: Shortcut) throws {
        let pattern = try Regex(shortcut.pattern).wordBoundaryKind(.simple)
        let wrong = try SourceTree.shared.sources.filter { file in
            Self.views.contains(where: file.path.hasPrefix)
                && !shortcut.exceptions.contains { file.path.contains($0) }
                && file.lines(containing: shortcut.clue).contains {
                    "\($0.line) ".contains(pattern)
                }
        }
        #expect(wrong.map(\.path) == [], "Use \(shortcut.instead).")
    }
}

import RaftSim

/// A state as an exam question gives it: `1 1 4 | 1 1 | 1 2 2 leader=n1 term=4`.
package struct GivenLogs: Sendable {
    /// Why no cluster starts.
    package enum Refusal: Error, Hashable, Sendable {
        case noLogs
        case unknownWord(String)
        /// A row that has more than one reading.
        case unclear(String)
        case hole
        case tooManyNodes, tooManyEntries, termOutOfRange
        /// The value of `leader=`, `term=`, `commit=`, `down=` or `rules=`.
        case badValue(name: String, value: String)
        case badName(String)
        case leaderIsDown
        case commitNeedsLeader
        /// The entry is not from the leader's term, or not on a majority.
        case cannotCommit(LogIndex)
        case impossible(Impossibility)
        /// The simulator didn't follow the history that was found.
        case notPlayed
    }

    package static let mostNodes = 9
    package static let mostEntries = 30
    package static let highestTerm = 99
    /// A single log is padded with empty ones.
    private static let leastNodes = 3

    package private(set) var logs = LogSet([])
    /// Empty if the nodes have their usual names.
    package private(set) var names: [String] = []
    private var leader: NodeID?
    /// One for all nodes, one for each, or none.
    private var terms: [Term] = []
    private var commit: LogIndex = 0
    private var down: NodeSet = []
    private var rules = RuleSet.paper

    // MARK: Reading

    /// Commas and brackets are ignored, and `-` is an empty log.
    package init(_ text: String) throws(Refusal) {
        let typed = try LogsText(text)
        var labels: [String?] = []
        for row in typed.rows {
            labels.append(try row.name())
            logs.logs.append(TermList(try row.terms()))
        }
        guard !labels.isEmpty else { throw .noLogs }
        guard labels.count <= Self.mostNodes else { throw .tooManyNodes }
        if labels.count == 1 {
            logs.logs += Array(repeating: TermList(), count: Self.leastNodes - 1)
        }
        let usual: [String] = logs.nodes.map { $0.description }
        names = usual.indices.map { labels.dropFirst($0).first.flatMap { $0 } ?? usual[$0] }
        // In `Server 1 1 2 | Server 2 1`, a part of each label would count as an entry.
        guard Set(names).count == names.count else { throw .badName(names.joined(separator: ", ")) }
        for setting in typed.settings { try read(setting) }
        try readRoles(of: typed.rows)
        if names == usual { names = [] }
    }

    /// Reads `S1 (leader):` as `leader=S1`, and `S2 (down):` as `down=S2`.
    private mutating func readRoles(of rows: [TypedRow]) throws(Refusal) {
        for (node, row) in zip(logs.nodes, rows) {
            if row.role == .down { down.insert(node) }
            guard row.role == .leader else { continue }
            if let leader, leader != node {
                let both: String = names[leader.arrayIndex] + "," + names[node.arrayIndex]
                throw .badValue(name: "leader", value: both)
            }
            leader = node
        }
    }

    private mutating func read(_ setting: String) throws(Refusal) {
        let name = String(setting.prefix { $0 != "=" })
        let value = String(setting.dropFirst(name.count + 1))
        let items: [String] = value.split(separator: ",").map { String($0) }
        let numbers: [Int] = items.compactMap { Int($0) }
        let nodes: [NodeID] = items.compactMap { node(named: $0) }
        let isValid: Bool
        switch name {
        case "leader":
            leader = nodes.first
            isValid = items.count == 1 && nodes.count == 1
        case "down":
            down = NodeSet(nodes)
            isValid = nodes.count == items.count
        case "term", "terms":
            terms = numbers
            isValid =
                numbers.count == items.count && [1, logs.logs.count].contains(numbers.count)
                && numbers.allSatisfy { (0...Self.highestTerm).contains($0) }
        case "commit":
            commit = numbers.first ?? 0
            isValid = items.count == 1 && numbers.count == 1 && commit >= 0
        case "rules":
            rules = RuleSet(rawValue: value) ?? rules
            isValid = rules.rawValue == value
        default: throw .unknownWord(setting)
        }
        guard isValid else { throw .badValue(name: name, value: value) }
    }

    /// By its label, its usual name, or its number.
    private func node(named word: String) -> NodeID? {
        // If the labels count from S0, then 1 means S1 and not the first log.
        let spellings: [String] = ["", "s", "n"].map { $0 + word.lowercased() }
        let byLabel: NodeID? = logs.nodes.first {
            spellings.contains(names[$0.arrayIndex].lowercased())
        }
        // The paper calls its servers S1, S2 and so on.
        let number: Substring = word.lowercased().drop { $0 == "n" || $0 == "s" }
        return byLabel ?? logs.nodes.first { $0.description == "n" + number }
    }

    // MARK: Playing

    /// The `cluster` line's arguments.
    package func clusterPlan() throws(Refusal) -> ClusterPlan {
        var line: String = "cluster nodes=\(logs.logs.count) rules=\(rules.rawValue) start=0/0"
        if !names.isEmpty { line += " names=" + names.joined(separator: ",") }
        guard case .cluster(let plan) = (try? SessionParser().parseLine(line))?.command else {
            throw .badName(names.joined(separator: ", "))
        }
        return plan
    }

    /// The terms that lead to these logs.
    package func history() throws(Refusal) -> [LedTerm] {
        if let leader, down.contains(leader) { throw .leaderIsDown }
        let limits: [Term] = terms.count == 1 ? logs.logs.map { _ in terms[0] } : terms
        if let leader, !limits.isEmpty, limits[leader.arrayIndex] == 0 {
            throw .badValue(name: "term", value: "0")
        }
        let history: [LedTerm]
        do {
            history = try HistorySearch.history(
                of: logs, terms: limits.isEmpty ? nil : limits, leader: leader)
        } catch {
            throw .impossible(error)
        }
        guard commit > 0 else { return history }
        guard let leader, let last = history.last(where: { $0.leader == leader }) else {
            throw .commitNeedsLeader
        }
        let entry: TermList = logs[leader].prefix(commit)
        let isOwn: Bool = entry.count == commit && entry.rank.term == last.term
        guard isOwn, logs.logs.count(where: { $0.holds(entry) }) >= logs.majority else {
            throw .cannotCommit(commit)
        }
        return history
    }

    /// Plays a history in a session whose cluster is that of `clusterPlan`.
    package func play(_ history: [LedTerm], in runner: SessionRunner) throws(Refusal)
        -> SessionRunner
    {
        let player: TermPlayer
        do {
            player = try played(history, in: runner)
        } catch {
            throw .notPlayed
        }
        let reached: [TermList] = player.world.states.map { state in
            TermList(state.knownLog.entries(from: 1).map { $0.term })
        }
        let hasLeader: Bool = player.world.leaders.map { $0.id } == [leader].compactMap { $0 }
        guard reached == logs.logs, hasLeader, player.world.committedIndex == commit else {
            throw .notPlayed
        }
        return player.runner
    }

    private func played(_ history: [LedTerm], in runner: SessionRunner) throws(TermPlayer.Deviation)
        -> TermPlayer
    {
        var player = try TermPlayer(runner)
        try player.set("noop", to: "off")
        let givenTerm: Term = history.last { $0.leader == leader }?.term ?? .max
        for led in history {
            let commits: Bool = led.term == givenTerm && commit > 0
            // A node that is to be in this term hears of it from the candidate.
            let listeners: [NodeID] = logs.nodes.filter { term(of: $0) == led.term }
            try player.play(
                led, telling: NodeSet(listeners), commit: commits ? commit : nil,
                keeping: led.term > givenTerm ? leader : nil)
        }
        for old in player.world.leaders where old.id != leader { try player.demote(old.id) }
        for node in logs.nodes {
            let reached: Term = player.world.state(of: node).term ?? 0
            guard let term = term(of: node), reached < term else { continue }
            try player.campaign(node, upTo: term)
            try player.silence(node)
            try player.demote(node)
        }
        for node in down { try player.run("crash \(node)") }
        try player.finish()
        return player
    }

    /// The term that a node has to end in. One term for all doesn't apply to a crashed node.
    private func term(of node: NodeID) -> Term? {
        guard terms.count == 1 else { return terms.dropFirst(node.arrayIndex).first }
        return down.contains(node) ? nil : terms[0]
    }
}

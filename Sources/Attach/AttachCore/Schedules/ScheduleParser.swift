import RaftCore

/// Reads the text of a schedule, one line at a time.
package struct ScheduleParser {
    private var words: ArraySlice<Substring>
    private let nodeCount: Int
    private let line: Int
    /// Gives the nodes that a word such as `leader` or `followers` stands for; nil for other words.
    package var resolve: (Substring) -> NodeSet? = { _ in nil }

    /// The first word of each command.
    package static let commandNames: [String] = [
        "step", "tick", "timeout", "run", "elect", "settle", "recover", "propose", "deliver",
        "drop", "duplicate", "hold", "release", "delay", "crash", "restart", "compact",
        "partition", "isolate", "cut", "heal", "stabilize", "pause", "resume", "burst", "task",
        "idle", "batch",
    ]
    /// The most ticks or milliseconds in one command, so that each ends soon.
    package static let longestWait = 60_000

    /// Parses a whole schedule in its canonical form. Commands end at a line break or a semicolon,
    /// and `#` starts a comment.
    /// - Parameter setup: applies if the text has no `cluster` line.
    package static func schedule(_ text: String, defaultSetup setup: AttachSetup)
        throws(ScheduleError) -> Schedule
    {
        var schedule = Schedule(setup)
        let lines = text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
        for (offset, line) in lines.enumerated() {
            for part in parts(of: line) {
                var parser = ScheduleParser(
                    part, nodeCount: schedule.setup.nodeCount, line: offset + 1)
                if schedule.commands.isEmpty, let setup = try parser.setup() {
                    schedule.setup = setup
                } else {
                    schedule.commands.append(try parser.command())
                }
            }
        }
        return schedule
    }

    /// The commands in one line.
    package static func parts(of line: Substring) -> [Substring] {
        line.prefix { $0 != "#" }.split(separator: ";").filter { !$0.allSatisfy(\.isWhitespace) }
    }

    package init(_ text: Substring, nodeCount: Int, line: Int = 1) {
        words = text.split { $0.isWhitespace }[...]
        (self.nodeCount, self.line) = (nodeCount, line)
    }

    /// Reads the whole line as one command.
    package mutating func command() throws(ScheduleError) -> ClusterCommand {
        guard take("first") else { return try wholeCommand() }
        let steps = try number(in: 1...1_000_000_000)
        _ = take("of")
        return .partial(try wholeCommand(), steps: steps)
    }

    private mutating func wholeCommand() throws(ScheduleError) -> ClusterCommand {
        guard let name = words.first, ScheduleParser.commandNames.contains(String(name)) else {
            throw error(.command)
        }
        words.removeFirst()
        let command = try command(named: name)
        guard words.isEmpty else { throw error(.endOfLine) }
        return command
    }

    private mutating func command(named name: Substring) throws(ScheduleError) -> ClusterCommand {
        switch name {
        case "tick":
            if words == ["until", "sent"] {
                words = []
                return .tickUntilSent
            }
            let node = words.first?.first?.isLetter == true ? try node() : nil
            let count = words.isEmpty ? 1 : try number(in: 1...ScheduleParser.longestWait)
            return .tick(node, count: count)
        case "timeout": return .timeout(try node())
        case "run": return .run(milliseconds: try duration(), among: try group())
        case "elect": return .elect(among: try group())
        case "settle": return .settle(among: try group())
        case "recover": return .recover(commits: !take("leader"))
        case "stabilize":
            let commits = !take("leader")
            return .stabilize(try group(), commits: commits)
        case "idle": return .idle
        case "pause":
            let node = try node()
            guard let point = words.popFirst() else { throw error(.point) }
            return .pause(node, point: String(point))
        case "resume": return .resume(words.isEmpty ? nil : try node())
        case "burst":
            return .burst(take("leader") ? nil : try node(), count: try number(in: 1...1_000))
        case "propose":
            let node = take("leader") ? nil : try node()
            defer { words = [] }
            return .propose(node, text: words.isEmpty ? nil : words.joined(separator: " "))
        case "deliver": return .message(.deliver, try selection())
        case "drop": return .message(.drop, try selection())
        case "duplicate": return .message(.duplicate, try selection())
        case "hold": return .message(.hold, try selection())
        case "release": return .message(.release, try selection())
        case "delay":
            let selection = try selection()
            return .message(.delay(milliseconds: try duration()), selection)
        case "crash":
            let node = try node()
            guard words.starts(with: ["before", "write"]) else { return .crash(node) }
            words.removeFirst(2)
            return .crashBeforeWrite(node, count: try number(in: 1...1_000))
        case "task": return .task(try node())
        case "batch": return .batch(try node(), count: try number(in: 1...1_000))
        case "restart": return .restart(try node())
        case "compact": return .compact(try node())
        case "partition":
            var groups: [NodeSet] = []
            repeat { groups.append(try nodeList().union(try group())) } while take("|")
            return .partition(groups)
        case "isolate": return .isolate(try node())
        case "cut": return .link(from: try node(), to: try receiver(), isCut: true)
        case "heal" where words.count > 1:
            return .link(from: try node(), to: try receiver(), isCut: false)
        case "heal": return .heal(words.isEmpty ? nil : try node())
        default: return .step
        }
    }

    /// Reads the whole line as a `cluster` line; nil if it is another one.
    package mutating func setup() throws(ScheduleError) -> AttachSetup? {
        guard take("cluster") else { return nil }
        var setup = AttachSetup()
        while let word = words.first {
            let (name, text) = (word.prefix { $0 != "=" }, word.drop { $0 != "=" }.dropFirst())
            let isDuration = name == "blocking" || name == "reply-delay"
            let value = (isDuration && text != "0" ? milliseconds(text) : Int(text)) ?? -1
            switch (name, value) {
            case ("blocking", 0...): setup.blockingTime = value
            case ("reply-delay", 0...): setup.replyDelay = value
            case ("strict", 0...1): setup.isStrict = value == 1
            case ("stagger", 0...1): setup.isStaggered = value == 1
            case (_, 0...1_000_000) where LibraryOption.choices.contains { $0.name == name }:
                setup.libraryOptions.removeAll { $0.name == name }
                let option = LibraryOption(name: String(name), value: value)
                if value > 0 { setup.libraryOptions.append(option) }
            case ("nodes", AttachSetup.nodeCounts): setup.nodeCount = value
            case ("seed", 0...): setup.seed = value
            case ("base", 0...1_000_000): setup.base = value
            case ("snapshot-every", 0...1_000_000): setup.snapshotEvery = value
            case _ where word == "faults=lab": setup.usesAllFaults = false
            case _ where word == "faults=all": setup.usesAllFaults = true
            case _ where word == "clock=shared": setup.sharesClock = true
            case _ where word == "layer=raft": setup.hasStore = false
            case _ where word == "layer=raftstore": setup.hasStore = true
            default: throw error(.option)
            }
            words.removeFirst()
        }
        return setup
    }

    // MARK: Values

    /// Checks that every word such as `n4` in the rest of the line is a node of the cluster.
    package mutating func checkNodes() throws(ScheduleError) {
        while let word = words.first {
            if word.first == "n", Int(word.dropFirst()) != nil {
                _ = try node()
            } else {
                words.removeFirst()
            }
        }
    }

    private mutating func node() throws(ScheduleError) -> NodeID {
        guard let nodes = words.first.flatMap(nodes), let node = nodes.first, nodes.count == 1
        else { throw error(.node(count: nodeCount)) }
        words.removeFirst()
        return node
    }

    /// The nodes in `n1`, `n1..n3` or `followers`.
    private func nodes(in word: Substring) -> NodeSet? {
        let ends = word.split(separator: "..", omittingEmptySubsequences: false).map { name in
            name.first == "n" ? Int(name.dropFirst()) ?? 0 : 0
        }
        guard ends.count <= 2, let first = ends.first, let last = ends.last, first >= 1,
            first <= last, last <= nodeCount
        else { return resolve(word) }
        return NodeSet((first...last).map { NodeID($0) })
    }

    private mutating func receiver() throws(ScheduleError) -> NodeID {
        guard take("->") || take("→") else { throw error(.arrow) }
        return try node()
    }

    private mutating func group() throws(ScheduleError) -> NodeSet {
        var group = NodeSet()
        while let word = words.first, word != "|" { group = group.union(try nodeList()) }
        return group
    }

    /// Reads one word with one node, or with several as in `n1,n3..n5`.
    private mutating func nodeList() throws(ScheduleError) -> NodeSet {
        let names = words.first?.split(separator: ",") ?? []
        guard !names.isEmpty else { return [try node()] }
        words.replaceSubrange(words.startIndex...words.startIndex, with: names)
        var list = NodeSet()
        for name in names {
            guard let nodes = nodes(in: name), !nodes.isEmpty else {
                throw error(.node(count: nodeCount))
            }
            list = list.union(nodes)
            words.removeFirst()
        }
        return list
    }

    private mutating func selection() throws(ScheduleError) -> MessageSelection {
        if take("to") { return .to(try node()) }
        if take("from") { return .from(try node()) }
        let (from, to) = (try node(), try receiver())
        let position = words.first?.last?.isNumber == true ? try number(in: 1...100_000) : 1
        return .one(from: from, to: to, position: position - 1)
    }

    private mutating func number(in range: ClosedRange<Int>) throws(ScheduleError) -> Int {
        guard let number = words.first.flatMap({ Int($0) }), range.contains(number) else {
            throw error(.number(range))
        }
        words.removeFirst()
        return number
    }

    private mutating func duration() throws(ScheduleError) -> Int {
        guard let value = words.first.flatMap(milliseconds) else { throw error(.duration) }
        words.removeFirst()
        return value
    }

    private func milliseconds(_ word: Substring) -> Int? {
        let digits = word.prefix { $0.isNumber || $0 == "." }
        guard let unit = ["ms": 1.0, "s": 1_000][word.dropFirst(digits.count)],
            let count = Double(digits).flatMap({ Int(exactly: ($0 * unit).rounded()) }),
            (1...ScheduleParser.longestWait).contains(count)
        else { return nil }
        return count
    }

    private mutating func take(_ word: Substring) -> Bool {
        guard words.first == word else { return false }
        words.removeFirst()
        return true
    }

    private func error(_ expected: ScheduleError.Expected) -> ScheduleError {
        ScheduleError(line: line, found: words.first.map(String.init), expected: expected)
    }
}

package struct ScheduleError: Error, Hashable, Sendable {
    package enum Expected: Hashable, Sendable {
        case command, option, arrow, duration, point, endOfLine
        case node(count: Int)
        case number(ClosedRange<Int>)
    }

    package var line: Int
    /// Nil at the end of the line.
    package var found: String?
    package var expected: Expected
}

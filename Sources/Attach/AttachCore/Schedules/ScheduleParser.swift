import RaftCore

/// Reads the text of a schedule, one line at a time.
package struct ScheduleParser {
    private var words: ArraySlice<Substring>
    private let nodeCount: Int
    private let line: Int

    /// The first word of each command.
    package static let commandNames: [String] = [
        "step", "tick", "timeout", "run", "elect", "settle", "recover", "propose", "deliver",
        "drop", "duplicate", "hold", "release", "delay", "crash", "restart", "compact",
        "partition", "isolate", "cut", "heal", "stabilize", "pause", "resume", "burst",
    ]
    /// The most ticks or milliseconds in one command, so that each ends soon.
    private static let longestWait = 60_000

    /// Parses a whole schedule. Commands end at a line break or a semicolon, and `#` starts a
    /// comment.
    /// - Parameters:
    ///   - setup: applies if the text has no `cluster` line.
    ///   - correct: returns what a line that does not parse was probably meant to be, or nil.
    package static func schedule(
        _ text: String, defaultSetup setup: AttachSetup,
        correcting correct: (Substring) -> String? = { _ in nil }
    ) throws(ScheduleError) -> Schedule {
        var schedule = Schedule(setup)
        let lines = text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
        for (offset, line) in lines.enumerated() {
            let count = schedule.commands.count
            do { try add(line, number: offset + 1, to: &schedule) } catch {
                schedule.commands.removeSubrange(count...)
                guard let corrected = correct(line) else { throw error }
                try add(corrected[...], number: offset + 1, to: &schedule)
            }
        }
        return schedule
    }

    private static func add(_ line: Substring, number: Int, to schedule: inout Schedule)
        throws(ScheduleError)
    {
        for part in line.prefix(while: { $0 != "#" }).split(separator: ";") {
            var parser = ScheduleParser(part, nodeCount: schedule.setup.nodeCount, line: number)
            if parser.words.isEmpty { continue }
            if schedule.commands.isEmpty, parser.take("cluster") {
                schedule.setup = try parser.setup()
            } else {
                schedule.commands.append(try parser.command())
            }
        }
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
        case "crash": return .crash(try node())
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

    private mutating func setup() throws(ScheduleError) -> AttachSetup {
        var setup = AttachSetup()
        while let word = words.first {
            let (name, text) = (word.prefix { $0 != "=" }, word.drop { $0 != "=" }.dropFirst())
            let isDuration = name == "blocking" || name == "reply-delay"
            let value = (isDuration && text != "0" ? milliseconds(text) : Int(text)) ?? -1
            switch (name, value) {
            case ("blocking", 0...): setup.blockingTime = value
            case ("reply-delay", 0...): setup.replyDelay = value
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
            default: throw error(.option)
            }
            words.removeFirst()
        }
        return setup
    }

    // MARK: Values

    private mutating func node() throws(ScheduleError) -> NodeID {
        guard let word = words.first, word.first == "n", let number = Int(word.dropFirst()),
            (1...nodeCount).contains(number)
        else { throw error(.node(count: nodeCount)) }
        words.removeFirst()
        return NodeID(number)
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

    /// Reads one word with one node, or with several as in `n1,n2`.
    private mutating func nodeList() throws(ScheduleError) -> NodeSet {
        let names = words.first?.split(separator: ",") ?? []
        guard !names.isEmpty else { return [try node()] }
        words.replaceSubrange(words.startIndex...words.startIndex, with: names)
        var list = NodeSet()
        for _ in names { list.insert(try node()) }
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
        let digits = word.prefix { $0.isNumber }
        guard let unit = ["ms": 1, "s": 1_000][word.dropFirst(digits.count)],
            let count = Int(digits), (1...ScheduleParser.longestWait / unit).contains(count)
        else { return nil }
        return count * unit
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

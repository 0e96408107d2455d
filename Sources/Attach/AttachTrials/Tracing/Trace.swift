import AttachCore

/// The lines of the user's code that ran during one request. AttachProtocol.md has its JSON form.
package struct Trace {
    package struct Line {
        package enum Kind: String { case statement, call, condition, branch, `return` }

        package var (file, number, function, text) = ("", 0, "", "")
        package var kind = Kind.statement
        package var (thread, depth) = (1, 1)
        /// The outcome of a condition, or what the function returned.
        package var result: String?
        package var (reads, writes): ([Value], [Value]) = ([], [])
        /// The first line of its call in this request, and the line that made that call.
        package var (start, caller): (Int, Int?) = (0, nil)

        // The facts, which an adapter need not supply.
        package var operation: Operation?
        /// The number of its call, which is the same in all requests.
        var call: Int?
        /// For the first line of a goroutine, the location of its `go` statement.
        var startedAt: String?
        /// For a condition, the last line that depends on it, and what the other branch would do.
        var (until, skips): (Int?, [String]) = (nil, [])
        /// The nodes to which it sends, and the records of a store that it stages or saves.
        var (receivers, records): ([Int], [String]) = ([], [])
        var computes = false
        /// Whether its goroutine is still at this line when the request ends.
        package var waits = false

        package var location: String { "\(file):\(number)" }
        /// Tells apart the statements that share a line.
        var statement: String { location + " " + text }
        package var isCondition: Bool { kind == .condition || kind == .branch }
        /// Whether it is a condition whose other outcome would have left the block.
        var isPassedGuard: Bool { skips.contains("!leave") }
        /// Whether it only prints, locks or unlocks.
        var isChore: Bool { operation == .print || operation == .lock || operation == .unlock }
    }

    /// What a line does apart from reading and writing variables.
    package enum Operation: String {
        case lock, unlock, wait, sleep, wake, timer, spawn, put, take, print
        case send, apply, stage, save, restore, load, schedule, answer
    }

    /// Something that a search looks for, so that it can pass over the traces without it.
    enum Key: Hashable {
        case write(String), skip(String), call(Int), entry(Int)
    }

    package private(set) var lines: [Line] = []
    /// The node's fields afterward.
    package private(set) var fields: [Value] = []
    /// The fields of each message that was sent.
    package private(set) var sent: [[Value]] = []
    /// Where the locks were taken that are held afterward.
    private(set) var locks: [String] = []
    /// Whether lines are missing because there were too many.
    package private(set) var isCut = false

    /// Reads as much as is valid.
    package init(json: [UInt8], skipsLines: Bool = false) {
        json.withUnsafeBufferPointer { bytes in
            var reader = JSONReader(bytes)
            try? reader.object { reader, key throws(ProtocolError) in
                switch key {
                case "lines" where !skipsLines: lines = try reader.array(Line.init)
                case "fields": fields = try reader.array(Value.init)
                case "sent":
                    sent = try reader.array { r throws(ProtocolError) in try r.array(Value.init) }
                case "locks": locks = try reader.strings()
                case "cut": isCut = try reader.boolean()
                default: try reader.skipValue()
                }
            }
        }
        for index in fields.indices { fields[index].field = fields[index].name }
        // The latest line of each call that is under way, by thread.
        var stacks: [Int: [Int]] = [:]
        for (index, line) in lines.enumerated() {
            var stack = stacks[line.thread, default: []].filter { lines[$0].depth <= line.depth }
            let sibling = stack.last.map { lines[$0].depth } == line.depth ? stack.popLast() : nil
            lines[index].start =
                sibling.flatMap { line.kind == .call ? nil : lines[$0].start } ?? index
            lines[index].caller = stack.last
            stacks[line.thread] = stack + [index]
            lines[index].reads.removeAll { read in line.writes.contains { $0.name == read.name } }
            if let caller = stack.last, let result = line.result, !line.isCondition {
                lines[caller].reads.append(
                    Value(name: line.function + "()", text: result, returnedAt: index))
            }
        }
    }

    var keys: Set<Key> {
        var keys: Set<Key> = []
        for line in lines {
            for write in line.writes {
                keys.insert(.write(write.root))
                // A field without an owner in its path is the owner in its members' paths.
                guard write.field?.contains(".") == false else { continue }
                keys.formUnion(write.members.map { .write($0.name) })
            }
            for skip in line.skips { keys.insert(.skip(skip)) }
            if let call = line.call { keys.insert(line.kind == .call ? .entry(call) : .call(call)) }
        }
        return keys
    }

    /// The lines whose calls have led to this one, innermost first.
    package func callers(of line: Int) -> [Int] {
        Array(sequence(first: line) { lines[$0].caller }.dropFirst())
    }

    /// The first lines of the calls that say little: accessors, loggers and idle loops.
    package func minorCalls(isTick: Bool) -> Set<Int> {
        var (sizes, effective, helpers): ([Int: Int], Set<Int>, Set<Int>) = ([:], [], [])
        for (index, line) in lines.enumerated() {
            for start in ([index] + callers(of: index)).map({ lines[$0].start }) {
                sizes[start, default: 0] += 1
                if line.writes.contains(where: \.isChange) { effective.insert(start) }
            }
            if !line.isCondition && line.result ?? "nil" != "nil" || line.operation == .save {
                helpers.insert(line.start)
            }
        }
        return Set(sizes.keys).filter { start in
            let (line, size) = (lines[start], sizes[start] ?? 0)
            guard let caller = line.caller else {
                return !effective.contains(start)
                    && (isTick || line.thread == 1 && line.kind == .call && start > 0)
            }
            let isHelper = lines[caller].isChore || helpers.contains(start) && size < 40
            let isEmpty =
                size <= 3 && lines[start...].prefix(size).dropFirst().allSatisfy(\.writes.isEmpty)
            return (isHelper || isEmpty) && !effective.contains(start)
        }
    }
}

extension Trace.Line {
    fileprivate init(_ reader: inout JSONReader) throws(ProtocolError) {
        try reader.object { reader, key throws(ProtocolError) in
            switch key {
            case "file": file = try reader.string()
            case "line": number = try reader.integer()
            case "function": function = try reader.string()
            case "text": text = try reader.string()
            case "kind":
                let name = try reader.string()
                kind = Kind(rawValue: name) ?? .statement
                if name == "save" { operation = .save }
            case "thread": thread = try reader.integer()
            case "depth": depth = min(try reader.integer(), 100)
            case "result": result = try reader.string()
            case "reads": reads = try reader.array(Trace.Value.init)
            case "writes": writes = try reader.array(Trace.Value.init)
            default: try readFact(key, &reader)
            }
        }
    }

    private mutating func readFact(_ key: JSONReader.Key, _ reader: inout JSONReader)
        throws(ProtocolError)
    {
        switch key {
        case "does": operation = Trace.Operation(rawValue: try reader.string())
        case "call": call = try reader.integer()
        case "startedAt": startedAt = try reader.string()
        case "until": until = try reader.integer()
        case "skips": skips = try reader.strings()
        case "to": receivers = try reader.integers()
        case "records": records = try reader.strings()
        case "computes": computes = try reader.boolean()
        case "waits": waits = try reader.boolean()
        default: try reader.skipValue()
        }
    }
}

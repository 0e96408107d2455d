/// The lines of the user's code that ran during one request. AttachProtocol.md has its JSON form.
package struct Trace {
    /// An operand, a result, or a field.
    package struct Value: Hashable {
        package var name = "", text = ""
        /// What a write has replaced.
        package var old: String?
        /// Where it is kept: a field of the node, or a variable of one call.
        package var field, local: String?
        /// For the result of a call, the line that returned it.
        var returnedAt: Int?

        package var isChange: Bool { field != nil && old != text }

        /// Whether this write of a whole struct has left one of its members as it was.
        func keeps(_ member: Value) -> Bool {
            guard let old, let field, let path = member.field, path.hasPrefix(field + "."),
                let name = path.split(separator: ".").last
            else { return false }
            return old.split { " {}".contains($0) }.contains("\(name):\(member.text)")
        }

        /// Whether one of the two is the other or a part of it, as `log[2]` is of `log`.
        func overlaps(_ other: Value) -> Bool {
            guard let one = field ?? local, let two = other.field ?? other.local else {
                return false
            }
            return zip(one.utf8, two.utf8).allSatisfy(==)
                && [one.utf8.dropFirst(two.utf8.count), two.utf8.dropFirst(one.utf8.count)]
                    .allSatisfy { $0.first.map(".[".utf8.contains) ?? true }
        }
    }

    package struct Line {
        package var (file, number, function, text, kind) = ("", 0, "", "", "")
        package var (thread, depth) = (1, 1)
        /// The outcome of a condition, or what the function returned.
        package var result: String?
        package var (reads, writes): ([Value], [Value]) = ([], [])
        /// The first line of its call, and the line that made that call.
        package var (start, caller): (Int, Int?) = (0, nil)

        package var location: String { "\(file):\(number)" }
        package var isCondition: Bool { kind == "condition" || kind == "branch" }
    }

    package private(set) var lines: [Line] = []
    /// The node's fields afterward.
    package private(set) var fields: [Value] = []
    /// The fields of each message that was sent.
    package private(set) var sent: [[Value]] = []
    /// Whether lines are missing because there were too many.
    package private(set) var isCut = false
    package let json: [UInt8]

    /// Reads as much as is valid.
    package init(json: [UInt8]) {
        self.json = json
        json.withUnsafeBufferPointer { bytes in
            var reader = JSONReader(bytes)
            try? reader.object { reader, key throws(ProtocolError) in
                switch key {
                case "lines": lines = try reader.array(Line.init)
                case "fields": fields = try reader.array(Value.init)
                case "sent": sent = try reader.array { r throws(ProtocolError) in try r.values() }
                case "cut": isCut = try reader.boolean()
                default: try reader.skipValue()
                }
            }
        }
        // The latest line of each call that is under way, by thread.
        var stacks: [Int: [Int]] = [:]
        for (index, line) in lines.enumerated() {
            var stack = stacks[line.thread, default: []].filter { lines[$0].depth <= line.depth }
            let sibling = stack.last.map { lines[$0].depth } == line.depth ? stack.popLast() : nil
            lines[index].start =
                sibling.flatMap { line.kind == "call" ? nil : lines[$0].start } ?? index
            lines[index].caller = stack.last
            stacks[line.thread] = stack + [index]
            lines[index].reads.removeAll { read in line.writes.contains { $0.name == read.name } }
            if let caller = stack.last, let result = line.result, !line.isCondition {
                lines[caller].reads.append(
                    Value(name: line.function + "()", text: result, returnedAt: index))
            }
        }
    }

    /// The lines whose calls have led to this one, innermost first.
    package func callers(of line: Int) -> [Int] {
        Array(sequence(first: line) { lines[$0].caller }.dropFirst())
    }

    /// The first lines of the calls that say little: accessors, setters, loggers and idle loops.
    package func minorCalls(isTick: Bool) -> Set<Int> {
        var (sizes, effective, answering): ([Int: Int], Set<Int>, Set<Int>) = ([:], [], [])
        for (index, line) in lines.enumerated() {
            for start in ([index] + callers(of: index)).map({ lines[$0].start }) {
                sizes[start, default: 0] += 1
                if line.writes.contains(where: \.isChange) { effective.insert(start) }
            }
            if !line.isCondition, line.result ?? "nil" != "nil" { answering.insert(line.start) }
        }
        return Set(sizes.keys).filter { start in
            let (line, name) = (lines[start], lines[start].function.lowercased())
            if line.caller != nil, sizes[start] ?? 0 <= 3 { return true }
            let isChore = ["print", "log", "debug", "persist", "lock", "string"].contains {
                name.contains($0)
            }
            return !effective.contains(start)
                && (line.caller == nil
                    ? isTick || line.thread == 1 && line.kind == "call" && start > 0
                    : isChore || answering.contains(start) && sizes[start] ?? 0 < 40)
        }
    }
}

extension JSONReader {
    fileprivate mutating func values() throws(ProtocolError) -> [Trace.Value] {
        try array(Trace.Value.init)
    }
}

extension Trace.Value {
    fileprivate init(_ reader: inout JSONReader) throws(ProtocolError) {
        try reader.object { reader, key throws(ProtocolError) in
            switch key {
            case "name": name = try reader.string()
            case "value": text = try reader.string()
            case "old": old = try reader.string()
            case "field": field = try reader.string()
            case "local": local = try reader.string()
            default: try reader.skipValue()
            }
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
            case "kind": kind = try reader.string()
            case "thread": thread = try reader.integer()
            case "depth": depth = min(try reader.integer(), 100)
            case "result": result = try reader.string()
            case "reads": reads = try reader.values()
            case "writes": writes = try reader.values()
            default: try reader.skipValue()
            }
        }
    }
}

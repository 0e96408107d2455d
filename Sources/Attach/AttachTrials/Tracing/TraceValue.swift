import AttachCore
import RaftCore

extension Trace {
    /// An operand, a result, or a field.
    package struct Value: Hashable {
        package var name = "", text = ""
        /// What a write has replaced.
        package var old: String?
        /// Where it is kept: a field of the node, or a variable of one call.
        package var field, local: String?
        /// For the result of a call, the line that returned it.
        var returnedAt: Int?
        /// For an operand in a struct literal, the member that it is used for.
        package var into: String?
        /// For one of the node's fields, what the adapter knows it to hold.
        var variable: RaftVariable?

        package var isChange: Bool { field != nil && old != text }
        /// What a write has replaced, as a value to follow. A read stays as it is.
        package var replaced: Value {
            old.map { Value(name: name, text: $0, old: $0, field: field, local: local) } ?? self
        }
        var path: String { field ?? local ?? "" }

        /// The variable, or the node's outermost field, that it is a part of.
        var root: String {
            let parts = path.utf8.split { $0 == UInt8(ascii: ".") || $0 == UInt8(ascii: "[") }
            return String(Substring(parts.prefix(field == nil ? 1 : 2).last ?? ""[...].utf8))
        }

        /// The last name in its path, as a condition's `skips` has it: `.matchIndex`, or `count`.
        var lastName: String {
            let whole = name.hasPrefix("len(") ? name.dropFirst(4) : name[...]
            return String(
                (path.lastIndex(of: ".").map { path[$0...] } ?? whole).prefix {
                    $0 != "[" && $0 != ")"
                })
        }

        /// The members of a struct, which the protocol writes as `{Term:2 Entries:[t1 t2]}`.
        package var members: [(name: String, text: String)] {
            guard text.hasPrefix("{"), text.hasSuffix("}") else { return [] }
            var (members, depth): ([(name: String, text: String)], Int) = ([], 0)
            for word in text.dropFirst().dropLast().split(separator: " ") {
                let name = word.prefix { $0.isLetter || $0.isNumber || $0 == "_" }
                if depth == 0, word.dropFirst(name.count).first == ":" {
                    members.append((String(name), String(word.dropFirst(name.count + 1))))
                } else if !members.isEmpty {
                    members[members.count - 1].text += " " + word
                }
                depth += word.count { "{[".contains($0) } - word.count { "}]".contains($0) }
            }
            return members
        }

        /// One member of a struct, as a value of its own.
        package func selecting(_ member: String) -> Value {
            let suffix = "." + member
            return Value(
                name: name + suffix, text: members.first { $0.name == member }?.text ?? "",
                old: old.flatMap { Value(text: $0).members.first { $0.name == member }?.text },
                field: field.map { $0 + suffix }, local: field == nil ? path + suffix : nil,
                returnedAt: returnedAt)
        }

        /// The member of this struct that another value is in; nil if it is not in one.
        func member(containing part: Value) -> String? {
            let rest = part.path.dropFirst(path.count)
            return rest.first == "." ? String(rest.dropFirst().prefix { !".[".contains($0) }) : nil
        }

        /// Whether one of the two is the other or a part of it, as `log[2]` is of `log`.
        package func overlaps(_ other: Value) -> Bool {
            let (one, two) = (path.utf8, other.path.utf8)
            return !one.isEmpty && !two.isEmpty && zip(one, two).allSatisfy(==)
                && (one.dropFirst(two.count).first ?? two.dropFirst(one.count).first)
                    .map(".[".utf8.contains) ?? true
        }
    }

    /// The node's fields that hold a variable. Their names decide only if the adapter can't.
    func fields(holding variable: RaftVariable) -> [Value] {
        let known = fields.filter { $0.variable == variable }
        // An adapter that lists no fields may still say which ones a line writes.
        let all = fields.isEmpty ? lines.flatMap(\.writes).filter { $0.field != nil } : fields
        return known.isEmpty
            ? all.filter { $0.variable == nil && RaftVariable(guessing: $0) == variable } : known
    }

    /// The same, but of matchIndex and nextIndex only the element for one follower, if it is known.
    func fields(holding variable: RaftVariable, for follower: NodeID?) -> [Value] {
        let all = fields(holding: variable)
        guard let follower, variable == .match || variable == .next else { return all }
        let countsFromZero = all.contains { $0.name.contains("[0]") }
        let own = all.filter {
            $0.name.contains("[\(follower.arrayIndex + (countsFromZero ? 0 : 1))]")
        }
        return own.isEmpty ? all : own
    }
}

extension Trace.Value {
    init(_ reader: inout JSONReader) throws(ProtocolError) {
        try reader.object { reader, key throws(ProtocolError) in
            switch key {
            case "name": name = try reader.string()
            case "value": text = try reader.string()
            case "old": old = try reader.string()
            case "field": field = try reader.string()
            case "local": local = try reader.string()
            case "into": into = try reader.string()
            case "holds": variable = try reader.choice() as RaftVariable
            default: try reader.skipValue()
            }
        }
    }
}

/// What a field of the user's struct can hold.
enum RaftVariable: String, CaseIterable {
    case role, term, vote, log, base, snapshot, commit, applied, stable, match, next, timer, outbox
    /// The raftstore's copies of its records, and its waiting clients.
    case savedLast, savedVote, savedApplied, truncated, proposals

    /// Those that a restart must not lose.
    static let persistent: [RaftVariable] = [.term, .vote, .log, .base, .snapshot]

    /// Whether it decides what a Ready holds.
    var isForReady: Bool { self == .applied || self == .stable || self == .snapshot }

    /// The member of a Ready through which a persistent variable is saved.
    var readyMember: String {
        switch self {
        case .log: "Entries"
        case .base, .snapshot: "Snapshot"
        default: "HardState"
        }
    }

    /// Parts of the usual names. The first that fits decides.
    private static let spellings: [(RaftVariable?, [String])] = [
        (nil, ["votes", "count", "prev"]), (.timer, ["time", "elapsed", "beat"]),
        (.base, ["include", "base", "snapshotind", "snapshotterm"]), (.snapshot, ["snap"]),
        (.match, ["match"]), (.next, ["next"]), (.commit, ["commit"]), (.applied, ["appl"]),
        (.stable, ["stable"]), (.vote, ["vote"]), (.term, ["term"]), (.log, ["log", "entries"]),
        (.role, ["state", "role", "status"]),
    ]

    fileprivate init?(guessing field: Trace.Value) {
        let name = field.lastName.lowercased()
        let match = RaftVariable.spellings.first { $0.1.contains { name.contains($0) } }
        guard let variable = match?.0 else { return nil }
        self = variable
    }
}

import RaftCore

/// An adapter's answer to `hello`: what it hosts, and how that expects to be tested.
package struct Greeting: Hashable, Sendable {
    package var name = "Raft"
    /// The milliseconds in one tick.
    package var tick = 10
    package var faults = FaultModel.all
    /// The last stage that the adapter can run.
    package var stage = Stage.snapshots
    /// The last stage of whose code the adapter has seen a sign.
    package var written: Stage?
    /// Why it is not a later stage, as a clause that can follow "because".
    package var untestedReason: String?
    /// The index and term of the snapshot from which a cluster starts once snapshots work.
    package var base = 0
    package var notes: [String] = []
    /// Why the adapter cannot run as the user has configured it.
    package var refusal: String?
    /// Whether several processes of the adapter may run at once.
    package var isParallel = false
    /// Whether the code must also satisfy the tester of MIT's lab, with its deadlines.
    package var isMITLab = false
    /// The names in `LibraryOption.choices` that the adapter supports.
    package var options: [String] = []
    package var points: [PausePoint] = []
    /// Whether it reports the lines that run, when a request asks for them.
    package var canTrace = false
    /// Whether each node has a key-value store around its Raft, and reports on it.
    package var hasStore = false
    /// The user's fields that the adapter has chosen by their names and their behavior.
    package var guessedFields: [Premise: String] = [:]

    /// The version of the protocol in AttachProtocol.md.
    package static let version = 1
    package static let request: [UInt8] = Array(
        "{\"do\":\"hello\",\"protocol\":\(version)}\n".utf8)

    package init() {}

    package init(json: UnsafeBufferPointer<UInt8>) throws(ProtocolError) {
        var reader = JSONReader(json)
        var version: Int?
        try reader.object { reader, key throws(ProtocolError) in
            switch key {
            case "protocol": version = try reader.integer()
            case "name": name = try reader.string()
            case "tick": tick = min(max(try reader.integer(), 1), 60_000)
            case "faults": faults = try reader.choice()
            case "stage": stage = try reader.choice()
            case "written": written = try reader.choice() as Stage
            case "untested": untestedReason = try reader.string()
            case "base": base = max(try reader.integer(), 0)
            case "notes": notes = try reader.strings()
            case "error": refusal = try reader.string()
            case "parallel": isParallel = try reader.boolean()
            case "trace": canTrace = try reader.boolean()
            case "store": hasStore = try reader.boolean()
            case "tester": isMITLab = try reader.string() == "mit"
            case "guessed":
                for text in try reader.strings() { addGuess(text) }
            case "options": options = try reader.strings()
            case "points": points = try reader.array(PausePoint.init)
            default: try reader.skipValue()
            }
        }
        let spoken = try reader.required(version, "protocol")
        guard spoken == Greeting.version else { throw reader.error(.unsupportedVersion(spoken)) }
    }

    /// - Parameter text: such as `commit=Raft.commitIndex`.
    private mutating func addGuess(_ text: String) {
        let parts: [String] = text.split(separator: "=").map(String.init)
        guard parts.count == 2, let premise = Premise(rawValue: parts[0]) else { return }
        guessedFields[premise] = parts[1]
    }

    /// The faults that the implementation's own tests never inject.
    package var harshFaults: Set<HarshFault> {
        faults.harshFaults.union(hasStore ? [.crashesBetweenWrites] : [])
            .union(isMITLab ? [.clockOffsets] : [])
    }

    /// The pause point with this name or at this location.
    package func point(_ name: String) -> PausePoint? {
        points.first { $0.name == name || $0.location == name }
    }
}

/// A place in the user's code, or in the service above it, at which a goroutine can be paused.
package struct PausePoint: Hashable, Sendable {
    /// What the goroutine is about to do.
    package enum Operation: String, CaseIterable, Sendable { case lock, send, read, call }

    /// A function, a slash, and what tells the points in that function apart, as in `applier/2`.
    package var name = ""
    /// Such as `raft.go:212`; nil for a point of the service.
    package var location: String?
    package var operation = Operation.lock
    /// How often the fuzzer chooses it, relative to the others.
    package var weight = 1
    /// If the point counts only after a change of the node's role or term, the role after it.
    package var newRole: Role?

    init(_ reader: inout JSONReader) throws(ProtocolError) {
        try reader.object { reader, key throws(ProtocolError) in
            switch key {
            case "name": name = try reader.string()
            case "where": location = try reader.string()
            case "before": operation = try reader.choice()
            case "after": newRole = try Role(&reader)
            case "weight": weight = min(max(try reader.integer(), 0), 1_000)
            default: try reader.skipValue()
            }
        }
        // It has to be one word of a command, and is sent back without escapes.
        guard !name.isEmpty, name.allSatisfy({ $0.isLetter || $0.isNumber || "_./-".contains($0) })
        else { throw reader.error(.missing(field: "name")) }
    }
}

/// How far an implementation has come. Each stage includes the earlier ones.
package enum Stage: String, CaseIterable, Comparable, Sendable {
    case elections, replication, persistence, snapshots

    package var previous: Stage? { Stage.allCases.last { $0 < self } }

    package static func < (one: Stage, other: Stage) -> Bool {
        allCases.prefix { $0 != other }.contains(one)
    }
}

/// The faults that an implementation's own tests inject. All of them lose messages, partition the
/// network and restart nodes.
package enum FaultModel: String, CaseIterable, Sendable {
    /// Each link delivers in order.
    case tinykv
    /// All clocks run together, a request arrives within a tick or never, and replies may be late.
    case mit
    case all

    /// The faults that these tests never inject.
    package var harshFaults: Set<HarshFault> {
        switch self {
        case .tinykv: [.reordering, .duplication]
        case .mit: [.duplication, .longDelays, .clockDrift]
        case .all: []
        }
    }
}

/// A fault that Raft must tolerate, but that some labs do not test.
package enum HarshFault: String, CaseIterable, Sendable {
    case reordering, duplication, longDelays, clockOffsets, clockDrift, crashesBetweenWrites
}

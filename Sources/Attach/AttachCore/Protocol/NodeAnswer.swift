/// What a node did for one request.
package struct NodeAnswer: Hashable, Sendable {
    /// Nil if it did not change, or if the node is busy.
    package var state: ReportedState?
    /// Whether the state cannot be read now, so that the last reported one may be out of date.
    package var isBusy = false
    package var sent: [NodeMessage] = []
    /// The index at which the node accepted the proposed command.
    package var accepted: Int?
    /// After a restart, the index from which the state machine resumes.
    package var restored = 0
    package var applied: [AppliedEntry] = []
    package var problems: [NodeProblem] = []
    /// After a tick, why goroutines have been waiting for a lock.
    package var blockage: Blockage?
    /// The names of the points at which goroutines have begun to wait.
    package var paused: [String] = []
    /// Nil if the node has no store, or if nothing happened in it.
    package var store: StoreReport?
    /// Why the adapter itself cannot go on.
    package var abortReason: String?
    /// What the node's code printed meanwhile.
    package var output = ""
    /// The JSON of a `Trace`, if the request asked for one.
    package var trace: [UInt8] = []

    package init(problems: [NodeProblem] = []) { self.problems = problems }

    package init(json: UnsafeBufferPointer<UInt8>) throws(ProtocolError) {
        var reader = JSONReader(json)
        try reader.object { reader, key throws(ProtocolError) in
            switch key {
            case "state": state = try ReportedState(&reader)
            case "busy": isBusy = try reader.boolean()
            case "send": sent = try reader.array(NodeMessage.init)
            case "accepted": accepted = try reader.integer()
            case "restored": restored = try reader.integer()
            case "applied": applied = try reader.array(AppliedEntry.init)
            case "problems": problems = try reader.array(NodeProblem.init)
            case "blocked": blockage = try Blockage(&reader)
            case "paused": paused = try reader.strings()
            case "store": store = try StoreReport(&reader)
            case "trace": trace = try reader.rawValue()
            case "abort": abortReason = try reader.string()
            default: try reader.skipValue()
            }
        }
        try reader.expectEnd()
    }

    /// Whether the node cannot take any more requests.
    package var isFatal: Bool { problems.contains { $0.kind.isFatal } }

    /// Whether the node did the same in both. Output and warnings don't count: they may contain the
    /// time of day, or be given only once.
    package func agrees(with other: NodeAnswer) -> Bool {
        state == other.state && sent == other.sent && applied == other.applied
            && isFatal == other.isFatal && store?.replies == other.store?.replies
    }
}

/// An entry or a snapshot that a node handed to its state machine.
package struct AppliedEntry: Hashable, Sendable {
    package var index = 0
    /// 0 for a no-op.
    package var command = 0
    package var isSnapshot = false
    /// The commands in a snapshot, ending with the one at `index`. Empty if they are unknown.
    package var commands: [Int] = []

    package init(index: Int, command: Int = 0, isSnapshot: Bool = false) {
        (self.index, self.command, self.isSnapshot) = (index, command, isSnapshot)
    }

    init(_ reader: inout JSONReader) throws(ProtocolError) {
        try reader.object { reader, key throws(ProtocolError) in
            switch key {
            case "index": index = try reader.integer()
            case "command": command = try reader.integer()
            case "snapshot": isSnapshot = try reader.boolean()
            case "commands": commands = try reader.integers()
            default: try reader.skipValue()
            }
        }
    }
}

/// Why a node's goroutines have been waiting for a lock. Unlike a deadlock, that may still end.
package struct Blockage: Hashable, Sendable {
    /// A clause that says who holds the lock, what the holder waits for, and who needs the lock.
    package var message = ""
    /// Where the holder waits, innermost first.
    package var locations: [String] = []
    /// The number of the node for whose reply the holder waits.
    package var callee: Int?

    package init(message: String, callee: Int? = nil) {
        self.message = message
        self.callee = callee
    }

    init(_ reader: inout JSONReader) throws(ProtocolError) {
        try reader.object { reader, key throws(ProtocolError) in
            switch key {
            case "message": message = try reader.string()
            case "where": locations = try reader.strings()
            case "callee": callee = try reader.integer()
            default: try reader.skipValue()
            }
        }
    }
}

/// Misbehavior of a node's code, as opposed to a violation of Raft's rules.
package struct NodeProblem: Hashable, Sendable {
    package enum Kind: String, CaseIterable, Sendable {
        case panic, exit, loop, deadlock, flood, memory, invalid, misreport, polling, sleepWithLock
        /// Something that only the lab's own tester rejects.
        case tester

        package var isWarning: Bool { self == .polling || self == .sleepWithLock }
        /// Whether the node was stopped for using too much time, memory or output.
        package var isRunaway: Bool { self == .loop || self == .memory || self == .flood }
        package var isFatal: Bool { !isWarning && self != .tester }
    }

    package var kind = Kind.panic
    package var message = ""
    /// Locations such as `raft.go:214`, innermost first.
    package var locations: [String] = []
    /// A test of the lab that fails because of it.
    package var labTest: String?
    /// The function that has returned something wrong.
    package var function: String?

    /// Whether a Raft has returned a Ready that no store could save or apply.
    package var isWrongReady: Bool { kind == .invalid && message.hasPrefix("Ready.") }

    package init(_ kind: Kind, message: String = "", locations: [String] = []) {
        (self.kind, self.message, self.locations) = (kind, message, locations)
    }

    init(_ reader: inout JSONReader) throws(ProtocolError) {
        try reader.object { reader, key throws(ProtocolError) in
            switch key {
            case "kind": kind = try reader.choice()
            case "message": message = try reader.string()
            case "test": labTest = try reader.string()
            case "function": function = try reader.string()
            case "where": locations = try reader.strings()
            default: try reader.skipValue()
            }
        }
    }
}

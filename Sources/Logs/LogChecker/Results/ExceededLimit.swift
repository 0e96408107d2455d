/// A place in a log where a check was skipped, although the log may have had what it needs.
package struct ExceededLimit: Hashable, Sendable {
    package enum Kind: String, Sendable, CaseIterable {
        /// A compressed file ends early.
        case damagedFile
        /// A file among a real system's logs has no line of a known system.
        case unknownFile
        /// A trace line is too long to be read whole.
        case longLine
        /// A real system's message begins too late in its line.
        case longPrefix
        /// A trace line names a server by too high a number.
        case serverNumber
        /// Our own Raft can't stand in for a server of so large a cluster.
        case serverCount
        /// A reply answers a request that has been forgotten.
        case oldRequest
        /// A server answers a client's request that has been forgotten.
        case oldCall
        /// Too many findings were waiting for later lines.
        case undecided
    }

    package let kind: Kind
    /// Nil if only one file was read.
    package var file: String?
    /// Nil if no single line is the reason.
    package var line: Int?

    package init(_ kind: Kind, file: String? = nil, line: Int? = nil) {
        self.kind = kind
        self.file = file
        self.line = line
    }
}

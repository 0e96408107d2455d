/// Reads lines that are not in our own format, and marks what it had to guess.
struct FreeTextReader {
    private let patterns: [UserLinePattern]
    private let debugLines = DebugLineReader()
    private var sentences = SentenceReader()
    private var structDumps = StructDumpReader()
    private var serverLog = ServerLogReader()

    init(patterns: [UserLinePattern]) { self.patterns = patterns }

    /// - Parameter isServerLog: whether a known system wrote the log; set once a line shows that.
    /// - Returns: nil if the line was not understood.
    mutating func read(
        _ fields: LineFields, _ line: LogLineSplitter.Line, isServerLog: inout Bool,
        _ names: inout ServerNames
    ) -> LineMeaning? {
        for pattern in patterns {
            if let events = pattern.read(line, &names) { return LineMeaning(events: events) }
        }
        if let known = serverLog.read(line, &names) {
            isServerLog = true
            return known
        }
        if ServerLogReader.isRoleChange(line.bytes) {
            let meaning = sentences.read(line, &names)
            // Students copy these words, but have neither groups nor etcd's long member IDs.
            let hasMemberID = meaning?.events.contains { names.names[$0.server].count > 11 }
            if meaning?.group != nil || hasMemberID == true { isServerLog = true }
            return meaning
        }
        let events = debugLines.read(fields, line, &names)
        let understood = events.isEmpty ? sentences.read(line, &names) : LineMeaning(events: events)
        var meaning = understood ?? LineMeaning()
        if !isServerLog { meaning.events += structDumps.read(line, &names) }
        guard understood != nil || !meaning.events.isEmpty else { return nil }
        meaning.isGuess = !DebugLineReader.isDocumented(fields)
        return meaning
    }
}

/// A line of free text in an unknown wording, and what it was taken to mean.
package struct GuessedLine: Hashable, Sendable {
    package enum Meaning: Hashable, Sendable {
        case role(ServerRole, term: Int)
        case vote(for: ServerID, term: Int)
        case logEnd(Int)
        case commit(Int)
        case applied(Int)
        case term(Int)
    }

    package let line: Int
    let bytes: ArraySlice<UInt8>
    package let server: ServerID
    package let meaning: Meaning

    package var text: String { bytes.prefix(500).string }

    /// - Returns: nil if the event says nothing about a server's state.
    init?(_ event: ObservedEvent, in bytes: ArraySlice<UInt8>) {
        var server = event.server
        switch event.kind {
        case .state(let state):
            if let role = state.role, let term = state.term {
                meaning = .role(role, term: term)
            } else if let candidate = event.candidate, let term = state.term {
                meaning = .vote(for: candidate, term: term)
            } else if let other = state.last.map({ Meaning.logEnd($0.index) })
                ?? state.commit.map(Meaning.commit) ?? state.term.map(Meaning.term)
            {
                meaning = other
            } else {
                return nil
            }
        case .received(let reply) where reply.kind == .voteReply:
            guard let term = reply.term else { return nil }
            (server, meaning) = (reply.from, .vote(for: reply.to, term: term))
        case .applied(let position, _): meaning = .applied(position.index)
        default: return nil
        }
        (line, self.bytes, self.server) = (event.location.line, bytes, server)
    }
}

extension ObservedEvent {
    static func state(_ state: ServerState, of server: ServerID, line: Int) -> ObservedEvent {
        ObservedEvent(server: server, location: LogLocation(line: line), kind: .state(state))
    }

    static func received(_ message: ObservedMessage, line: Int) -> ObservedEvent {
        ObservedEvent(
            server: message.to, location: LogLocation(line: line), kind: .received(message))
    }
}

/// What a line of free text says.
struct LineMeaning {
    /// The group of servers that the line belongs to, if a program runs several.
    var group: String?
    var events: [ObservedEvent] = []
    /// The server that says it starts an election, and the term. Some logs give the old term.
    var campaign: (server: ServerID, term: Int)?
    /// Whether the line has no documented or known format, so that it may have been misread.
    var isGuess = false
}

extension ArraySlice<UInt8> {
    /// The message in a line of JSON, of `key="value"` pairs or of TiKV's log package; otherwise
    /// the whole line.
    var sentence: (text: ArraySlice<UInt8>, rest: ArraySlice<UInt8>) {
        for opening in ["\"msg\":\"", "\"message\":\"", "msg=\"", "] [\""] as [StaticString] {
            guard let start = index(past: opening) else { continue }
            var end = start
            while end < endIndex, self[end] != UInt8(ascii: "\"") {
                end += self[end] == UInt8(ascii: "\\") ? 2 : 1
            }
            end = Swift.min(end, endIndex)
            return (self[start..<end], self[end...])
        }
        return (self, self[endIndex...])
    }
}

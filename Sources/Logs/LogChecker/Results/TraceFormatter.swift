/// Formats events for display as lines of our own trace, whatever log they were read from.
struct TraceFormatter {
    let names: [String]

    /// - Parameters:
    ///   - command: the name of the command in the event's entry.
    ///   - source: the original line of the log.
    func line(_ event: ObservedEvent, _ command: String?, from source: ArraySlice<UInt8>) -> String
    {
        let server = name(event.server)
        switch event.kind {
        case .state(let state): return "STAT \(server)" + text(state)
        case .sent(let message): return "SEND " + text(message)
        case .received(let message): return "RECV " + text(message)
        case .applied(let position, _): return "APPLY \(server)" + text(position, command)
        case .started(let position, _): return "START \(server)" + text(position, command)
        case .snapshot(let position): return "SNAP \(server)" + text(position, nil)
        case .killed: return "KILL \(server)"
        case .booted: return "BOOT \(server)"
        case .cluster(let count): return "CLUSTER n=\(count)"
        case .limits(let limits):
            // Times are written in milliseconds, whatever the log's unit was.
            return "CLUSTER" + (limits.unit == nil ? "" : " unit=ms")
                + part("window", limits.window)
                + part(
                    "quorum",
                    limits.quorumTimeout.map { Int((Double($0) * (limits.unit ?? 1)).rounded()) })
                + (limits.changesMembersOnApply ? " members=applied" : "")
        case .store:
            // Use the original line, because keys and values are kept only as hashes.
            var words = TraceFormatter.note(source).split(separator: " ", maxSplits: 2)
            if words.count > 1 { words[1] = server[...] }
            return words.joined(separator: " ")
        }
    }

    /// A line without its time.
    static func note(_ text: ArraySlice<UInt8>) -> String {
        var rest = text.drop { $0 <= 0x20 }
        // Drop the time, which is already shown in front of the line.
        if let end = rest.firstIndex(where: { $0 <= 0x20 }), rest[..<end].decimal != nil {
            rest = rest[end...].drop { $0 <= 0x20 }
        }
        return rest.prefix(200).string
    }

    func name(_ server: ServerID) -> String { names.indices.contains(server) ? names[server] : "" }

    private func text(_ position: LoggedPosition, _ command: String?) -> String {
        part("index", position.index) + part("term", position.term)
            + (command.map { " cmd=\($0)" } ?? "")
    }

    private func text(_ state: ServerState) -> String {
        let role =
            switch state.role {
            case .follower: " role=F"
            case .preCandidate: " role=P"
            case .candidate: " role=C"
            case .leader: " role=L"
            case nil: ""
            }
        let vote =
            switch state.vote {
            case .nobody: " vote=-"
            case .server(let server): " vote=\(name(server))"
            case nil: ""
            }
        let end = state.lastEntry.map { " last=\(text($0))" } ?? ""
        return role + part("term", state.term) + vote + (state.log.map(text) ?? end)
            + part("commit", state.commit) + part("applied", state.applied)
    }

    private func text(_ log: TermLog) -> String {
        let runs = log.runs.map { "\($0.start):\($0.term)" }.joined(separator: ",")
        let snapshot = log.base > 0 ? log.baseTerm.map { " snap=\(log.base)/\($0)" } : nil
        return " log=\(runs)..\(log.lastIndex)" + (snapshot ?? "")
    }

    private func text(_ message: ObservedMessage) -> String {
        let position = message.position.map(text)
        let isAppend = message.kind == .append
        return "\(name(message.from))>\(name(message.to)) \(message.kind.rawValue)"
            + part("id", message.id) + part("term", message.term)
            + part(isAppend ? "prev" : "last", position) + part("n", message.count)
            + part("commit", message.commit) + part("ok", message.success.map { $0 ? 1 : 0 })
            + part("match", message.match)
    }

    /// `13/5`: index and term.
    private func text(_ position: LoggedPosition) -> String {
        "\(position.index)" + (position.term.map { "/\($0)" } ?? "")
    }

    private func part(_ name: String, _ value: (some CustomStringConvertible)?) -> String {
        value.map { " \(name)=\($0)" } ?? ""
    }
}

extension ObservedEvent {
    /// The same event with its servers renumbered.
    func renumbered(by renumber: (ServerID) -> ServerID) -> ObservedEvent {
        var event = self
        event.server = renumber(server)
        switch kind {
        case .state(var state):
            if let vote = state.vote?.server { state.vote = .server(renumber(vote)) }
            state.members = state.members?.map { Set($0.map(renumber)) }
            event.kind = .state(state)
        case .sent(var message):
            (message.from, message.to) = (renumber(message.from), renumber(message.to))
            event.kind = .sent(message)
        case .received(var message):
            (message.from, message.to) = (renumber(message.from), renumber(message.to))
            event.kind = .received(message)
        case .applied, .started, .snapshot, .killed, .booted, .cluster, .limits, .store: break
        }
        return event
    }
}

/// Reads the lines of our own trace: `008259 STAT S1 role=F term=5 vote=3 log=10:4..14`.
///
/// A field that cannot be read counts as unknown. So does a line that another was printed into.
package struct TraceReader {
    /// The log of each server as it was last written: most lines repeat it.
    private var logs = ByServer<(text: ArraySlice<UInt8>, log: TermLog)>()
    /// The last member list that was parsed, with its text.
    private var lastMembers: (text: ArraySlice<UInt8>, members: [Set<ServerID>]) = ([], [])
    private var unknownField: (name: String, line: Int)?
    /// A bit for each standard field (role, term, …) that any state line has had.
    private var seenFields = 0
    /// Whether the last line said that a server begins with an empty disk.
    package private(set) var isNewServer = false
    /// Tells torn lines from whole ones.
    package var tornLines = TornLineDetector()

    package init() {}

    /// The event in a trace line; nil if it is not a trace line or cannot be read.
    package mutating func read(
        _ fields: LineFields, _ line: LogLine, _ names: inout ServerNames
    ) -> ObservedEvent? {
        tornLines.isTorn = false
        guard let (verbIndex, isDouble) = TraceReader.verb(in: fields) else { return nil }
        tornLines.isTorn = isDouble
        isNewServer = false
        guard !isDouble else { return nil }
        let verb = fields.word(verbIndex)
        var location = LogLocation(line: line.number)
        if verbIndex > 0 {
            location.time = fields[verbIndex - 1].decimal.map { $0 - line.clockOffset }
            tornLines.timeLength = fields[verbIndex - 1].count
        }
        if verb == TraceKeyword.cluster {
            return TraceReader.cluster(fields, verbIndex + 1..<fields.count).map {
                ObservedEvent(server: 0, location: location, kind: $0)
            }
        }
        let who = fields[verbIndex + 1]
        let rest = verbIndex + 2..<fields.count
        if verb == TraceKeyword.send || verb == TraceKeyword.receive {
            guard let (from, to) = who.splitOnce(at: UInt8(ascii: ">")),
                let sender = server(from, &names), let receiver = server(to, &names),
                let message = message(fields, rest, from: sender, to: receiver)
            else {
                tornLines.isTorn = true
                return nil
            }
            return verb == TraceKeyword.send
                ? ObservedEvent(server: sender, location: location, kind: .sent(message))
                : ObservedEvent(server: receiver, location: location, kind: .received(message))
        }
        guard let server = server(who, &names),
            let kind = eventKind(verb, of: server, fields, rest, line.number, &names)
        else {
            tornLines.isTorn = true
            return nil
        }
        return ObservedEvent(server: server, location: location, kind: kind)
    }

    /// A line's verb and time; nil if it is not a trace line, or is two lines mixed together.
    package static func head(of fields: LineFields) -> (verb: UInt64, time: Double?)? {
        guard let (index, isDouble) = verb(in: fields), !isDouble else { return nil }
        return (fields.word(index), index > 0 ? fields[index - 1].decimal : nil)
    }

    /// Finds the verb, such as `STAT`; a logger may have printed a prefix before it. Two verbs mean
    /// that two lines were printed into each other.
    private static func verb(in fields: LineFields) -> (index: Int, isDouble: Bool)? {
        var found: Int?
        for index in fields.indices.dropLast() {
            let count = fields.range(index).count
            guard count >= 4, count <= 7 else { continue }
            let word = fields.word(index)
            if word == TraceKeyword.cluster, index < 2 { return (index, false) }
            guard TraceKeyword.begins(word, before: fields[index + 1]) else { continue }
            if let found { return (found, true) }
            found = index
        }
        return found.map { ($0, false) }
    }

    private func server(_ text: ArraySlice<UInt8>, _ names: inout ServerNames) -> ServerID? {
        guard text.first == UInt8(ascii: "S"), let number = text.dropFirst().number, number < 1000
        else { return nil }
        return names.server(number)
    }

    private mutating func eventKind(
        _ verb: UInt64, of server: ServerID, _ fields: LineFields, _ rest: Range<Int>, _ line: Int,
        _ names: inout ServerNames
    ) -> ObservedEvent.Kind? {
        switch verb {
        case TraceKeyword.stat: return .state(state(of: server, fields, rest, line, &names))
        case TraceKeyword.kill: return .killed
        case TraceKeyword.boot:
            isNewServer = rest.contains { fields[$0].begins(with: "new=1") }
            return TraceReader.hasFailure(fields, rest) ? .store(.cannotStart) : .booted
        case TraceKeyword.call, TraceKeyword.tell, TraceKeyword.write:
            return TraceReader.storeEvent(verb, fields, rest).map { .store($0) }
        case TraceKeyword.hand: return transfer(fields, rest, &names).map { .store($0) }
        default: break
        }
        var index: Int?
        var term: Int?
        var command: UInt64?
        for field in rest {
            guard let value = fields.value(field) else { continue }
            switch fields.key(field) {
            case TraceKeyword.index: index = value.number
            case TraceKeyword.term: term = value.number
            case TraceKeyword.command:
                if field != rest.last || tornLines.isWhole(fields, field) { command = value.hash }
            default: break
            }
        }
        guard let index else { return nil }
        let entry = LoggedPosition(index: index, term: term)
        switch verb {
        case TraceKeyword.apply: return .applied(entry, command: command)
        case TraceKeyword.start: return .started(entry, command: command)
        case TraceKeyword.change: return .store(.membershipChange(entry))
        default: return .snapshot(entry)
        }
    }

    /// The first unknown field since the last call, and the standard fields that no state had.
    package mutating func takeUnknownField() -> UnknownStateField? {
        defer { (unknownField, seenFields) = (nil, 0) }
        guard let unknownField else { return nil }
        let missing = TraceKeyword.standardFields.filter {
            seenFields & TraceKeyword.bit(forField: key(of: $0)) == 0
        }
        return UnknownStateField(name: unknownField.name, line: unknownField.line, missing: missing)
    }

    /// Reads a leadership transfer: `HAND S1 to=2 term=5`. With `ok=0`, the leader refuses a
    /// command because of the transfer; `HAND S1 to=-` ends it.
    private func transfer(
        _ fields: LineFields, _ rest: Range<Int>, _ names: inout ServerNames
    ) -> LoggedStoreEvent? {
        let receiver = fields.value(named: TraceKeyword.receiver, in: rest).flatMap {
            vote($0, &names)
        }
        let term = fields.value(named: TraceKeyword.term, in: rest)?.number
        let isRefusal = TraceReader.hasFailure(fields, rest)
        return receiver.map { .leadershipTransfer(to: $0.server, term: term, isRefusal: isRefusal) }
    }

    // MARK: States

    private mutating func state(
        of server: ServerID, _ fields: LineFields, _ rest: Range<Int>, _ line: Int,
        _ names: inout ServerNames
    ) -> ServerState {
        var state = ServerState()
        var snapshot: LoggedPosition?
        var mask = 0
        for field in rest {
            guard let value = fields.value(field) else { continue }
            let key = fields.key(field)
            mask |= TraceKeyword.bit(forField: key)
            switch key {
            case TraceKeyword.role: state.role = TraceReader.role(value)
            case TraceKeyword.term: state.term = value.number
            case TraceKeyword.vote: state.vote = vote(value, &names)
            case TraceKeyword.commit: state.commit = value.number
            case TraceKeyword.applied: state.applied = value.number
            case TraceKeyword.snapField: snapshot = TraceReader.position(value)
            case TraceKeyword.log: state.log = log(value, of: server)
            case TraceKeyword.last: state.lastEntry = TraceReader.position(value)
            case TraceKeyword.disk: state.disk = TraceReader.disk(value)
            case TraceKeyword.data:
                state.data = value.hash
                if field != rest.last { _ = tornLines.isWhole(fields, field) }
            case TraceKeyword.kept:
                state.persisted = value.splitOnce(at: UInt8(ascii: "/")).flatMap { index, data in
                    index.number.map { ($0, data.hash) }
                }
            case TraceKeyword.members:
                // A list that ends in a comma was cut off.
                if field == rest.last, fields[field].last == UInt8(ascii: ",") {
                    tornLines.isTorn = true
                } else {
                    state.members = members(value, &names)
                }
            default:
                let name = fields.name(field).prefix(40).string
                unknownField = unknownField ?? (name, line)
            }
        }
        seenFields |= mask
        if tornLines.isCut(mask, fields, rest, of: server) {
            return self.state(of: server, fields, rest.dropLast(), line, &names)
        }
        if let snapshot, snapshot.index == state.log?.base { state.log?.baseTerm = snapshot.term }
        return state
    }

    private static func role(_ text: ArraySlice<UInt8>) -> ServerRole? {
        switch text.first.map({ $0 | 0x20 }) {
        case UInt8(ascii: "f"): .follower
        case UInt8(ascii: "c"): .candidate
        case UInt8(ascii: "l"): .leader
        case UInt8(ascii: "p"): .preCandidate
        default: nil
        }
    }

    private func vote(_ text: ArraySlice<UInt8>, _ names: inout ServerNames) -> LoggedVote? {
        if text.first == UInt8(ascii: "-") { return .nobody }
        if let number = text.number { return number < 1000 ? .server(names.server(number)) : nil }
        return server(text, &names).map { .server($0) }
    }

    /// `13/5`: index and term.
    package static func position(_ text: ArraySlice<UInt8>) -> LoggedPosition? {
        guard let (index, term) = text.splitOnce(at: UInt8(ascii: "/")) else {
            return text.number.map { LoggedPosition(index: $0, term: nil) }
        }
        return index.number.map { LoggedPosition(index: $0, term: term.number) }
    }

    /// `10:4,12:5..14`, or `..9` for a log without entries.
    private mutating func log(_ text: ArraySlice<UInt8>, of server: ServerID) -> TermLog? {
        if let (known, log) = logs[server], known == text { return log }
        guard let log = TraceReader.log(text) else { return nil }
        logs[server] = (text, log)
        return log
    }

    private static func log(_ text: ArraySlice<UInt8>) -> TermLog? {
        guard let dot = text.firstIndex(of: UInt8(ascii: ".")),
            text[(dot + 1)...].first == UInt8(ascii: "."), let last = text[(dot + 2)...].number
        else { return nil }
        var log = TermLog(runs: [], lastIndex: last)
        for part in text[..<dot].split(separator: UInt8(ascii: ",")) {
            guard let (start, term) = part.splitOnce(at: UInt8(ascii: ":")),
                let index = start.number,
                let term = term.number, index > log.runs.last?.start ?? -1, index <= last
            else { return nil }
            log.runs.append(TermLog.Run(start: index, term: term))
        }
        // Many labs keep a dummy at index 0.
        if log.runs.first?.start == 0 {
            log.runs[0].start = 1
            if last == 0 || log.runs.dropFirst().first?.start == 1 { log.runs.removeFirst() }
        }
        return log
    }

    /// `1,2,3`, or `1,2,3+2,3,4` for a joint configuration.
    private mutating func members(
        _ text: ArraySlice<UInt8>, _ names: inout ServerNames
    ) -> [Set<ServerID>]? {
        if lastMembers.text == text, !text.isEmpty { return lastMembers.members }
        var sets: [Set<ServerID>] = []
        for half in text.split(separator: UInt8(ascii: "+")) {
            var members: Set<ServerID> = []
            for part in half.split(separator: UInt8(ascii: ",")) {
                guard let number = part.number, number < 1000 else { return nil }
                members.insert(names.server(number))
            }
            sets.append(members)
        }
        guard !sets.isEmpty else { return nil }
        lastMembers = (text, sets)
        return sets
    }

    // MARK: Messages

    private func message(
        _ fields: LineFields, _ rest: Range<Int>, from: ServerID, to: ServerID
    ) -> ObservedMessage? {
        guard let first = rest.first, let kind = TraceReader.kind(fields.word(first)) else {
            return nil
        }
        var message = ObservedMessage(kind: kind, from: from, to: to)
        for field in rest.dropFirst() {
            guard let value = fields.value(field) else { continue }
            switch fields.key(field) {
            case TraceKeyword.id: message.id = value.number
            case TraceKeyword.term: message.term = value.number
            case TraceKeyword.previous, TraceKeyword.last:
                message.position = TraceReader.position(value)
            case TraceKeyword.count: message.count = value.number
            case TraceKeyword.commit: message.commit = value.number
            case TraceKeyword.match: message.match = value.number
            case TraceKeyword.newest: message.newestSnapshot = value.number
            case TraceKeyword.disk: message.persisted = TraceReader.position(value)
            case TraceKeyword.ok:
                message.success = value.number.map { $0 != 0 } ?? value.begins(with: "t")
            default: break
            }
        }
        return message
    }

    private static func kind(_ word: UInt64) -> ObservedMessage.Kind? {
        TraceKeyword.messages.first { $0.word == word }?.kind
    }

    // MARK: Clients, members and limits

    /// `CLUSTER n=5`, or `CLUSTER unit=ms window=4 quorum=450 members=applied`.
    private static func cluster(_ fields: LineFields, _ rest: Range<Int>) -> ObservedEvent.Kind? {
        guard let size = rest.first(where: { fields.key($0) == TraceKeyword.count }) else {
            return limits(fields, rest)
        }
        return fields.value(size)?.number.map { .cluster(count: $0) }
    }

    /// The second event of a line such as `CLUSTER n=3 unit=s`.
    package func limitsBesideSize(_ fields: LineFields, of event: ObservedEvent) -> ObservedEvent? {
        guard case .cluster = event.kind else { return nil }
        return TraceReader.limits(fields, fields.indices).map {
            ObservedEvent(server: event.server, location: event.location, kind: $0)
        }
    }

    private static func limits(_ fields: LineFields, _ rest: Range<Int>) -> ObservedEvent.Kind? {
        func field(_ key: UInt64) -> ArraySlice<UInt8>? { fields.value(named: key, in: rest) }
        var limits = ClusterLimits()
        limits.window = field(TraceKeyword.window)?.number
        limits.quorumTimeout = field(TraceKeyword.quorum)?.number
        limits.changesMembersOnApply = field(TraceKeyword.members)?.begins(with: "applied") == true
        limits.unit = field(TraceKeyword.unit).flatMap {
            ClusterLimits.millisecondsByUnit[$0.string]
        }
        return limits == ClusterLimits() ? nil : .limits(limits)
    }

    /// `CALL S1 id=12`, `CALL S1 id=12 index=16 term=5`, `TELL S1 id=12 ok=1`.
    private static func storeEvent(_ verb: UInt64, _ fields: LineFields, _ rest: Range<Int>)
        -> LoggedStoreEvent?
    {
        func field(_ key: UInt64) -> ArraySlice<UInt8>? { fields.value(named: key, in: rest) }
        let (id, index) = (field(TraceKeyword.id)?.number, field(TraceKeyword.index)?.number)
        let (key, value) = (field(TraceKeyword.keyField)?.hash, field(TraceKeyword.value)?.hash)
        let (term, command) = (field(TraceKeyword.term)?.number, field(TraceKeyword.command)?.hash)
        let isDone = field(TraceKeyword.ok)?.meansNo != true
        if verb == TraceKeyword.write {
            guard let index, let key, let value else { return nil }
            return .wrote(index: index, key: key, value: value)
        }
        guard let id else {
            guard let command, let value else { return nil }
            return .computedResult(command: command, value: value)
        }
        return verb == TraceKeyword.call
            ? .clientRequest(
                id: id, at: index.map { LoggedPosition(index: $0, term: term) }, command: command)
            : .clientReply(id: id, isDone: isDone, seen: index, key: key, value: value)
    }

    /// `10:4,12:5..14`, or `10:4,12:5..14/5` with the last term as the disk stores it separately.
    private static func disk(_ text: ArraySlice<UInt8>) -> TermLog? {
        guard let (entries, term) = text.splitOnce(at: UInt8(ascii: "/")) else { return log(text) }
        var disk = log(entries)
        disk?.baseTerm = term.number
        return disk
    }

    /// `ok=0`, `ok=false`.
    private static func hasFailure(_ fields: LineFields, _ rest: Range<Int>) -> Bool {
        rest.contains { fields.key($0) == TraceKeyword.ok && fields.value($0)?.meansNo == true }
    }
}

extension ArraySlice<UInt8> {
    fileprivate var meansNo: Bool { number == 0 || begins(with: "f") }
}

/// A field of a state with an unknown name, such as `trem=4`.
package struct UnknownStateField: Hashable, Sendable {
    package let name: String
    package let line: Int
    /// The standard fields that no state had: the name may be a typo for one of them.
    package let missing: [String]
}

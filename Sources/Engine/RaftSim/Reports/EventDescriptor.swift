import RaftCore

/// The description of one kind of event. JSON, printed lines, narration, the levels of detail and
/// the history filter all use it; events are described nowhere else.
package struct EventDescriptor: Sendable {
    /// Its name in reports.
    package let name: String
    /// The coarsest level of detail at which it is shown; nil if it only serves as an explanation.
    package let level: Detail?
    /// The subject under which the history filter lists it; nil if it has none.
    package let subject: EventSubject?
    /// The message key of its sentence, which the operands fill in; nil if such events need more
    /// than one sentence.
    package let messageKey: String?
    /// The number that decides between singular and plural in the sentence.
    package let count: Int?
    package let operands: [EventOperand]

    /// Builds an `EventDescriptor`, optionally without the operands, which are the expensive part.
    package struct Builder: Sendable {
        let includesOperands: Bool

        func callAsFunction(
            _ name: String, _ level: Detail? = nil, _ subject: EventSubject? = nil,
            says messageKey: String? = nil, count: Int? = nil,
            _ operands: @autoclosure () -> [EventOperand] = []
        ) -> EventDescriptor {
            EventDescriptor(
                name: name, level: level, subject: subject, messageKey: messageKey, count: count,
                operands: includesOperands ? operands() : [])
        }
    }
}

/// What events are about.
package enum EventSubject: String, Sendable, CaseIterable {
    case votes, appends, commits, snapshots, clients, faults
}

/// One operand of an event: its name and value in reports, and how a sentence shows it.
package struct EventOperand: Sendable {
    package enum Value: Sendable {
        case number(Int)
        case node(NodeID)
        case nodes(NodeSet)
        case position(Position)
        case flag(Bool)
        case word(String)
        case kind(MessageKind)
        case time(VirtualTime)
        case bytes(Int)
        /// Parts per million.
        case share(Int)
        /// One of several cases, each with its own message, such as `loss.linkCut`. That message
        /// may refer to the other operands.
        case one(String, phrase: String)
    }

    package let key: String
    package let value: Value
    /// The placeholder that it fills.
    package let placeholder: String
    /// The number to show in a sentence if it differs, such as a chunk counted from 1.
    package let displayValue: Int?

    private init(_ key: String, _ value: Value, _ placeholder: String?, shownAs: Int? = nil) {
        self.key = key
        self.value = value
        self.placeholder = placeholder ?? key
        self.displayValue = shownAs
    }

    static func number(_ key: String, _ value: Int, as placeholder: String? = nil) -> EventOperand {
        EventOperand(key, .number(value), placeholder)
    }
    /// The index of a snapshot chunk. Sentences number chunks from 1.
    static func chunk(_ key: String, _ index: Int) -> EventOperand {
        EventOperand(key, .number(index), nil, shownAs: index + 1)
    }
    static func node(_ key: String, _ id: NodeID, as placeholder: String? = nil) -> EventOperand {
        EventOperand(key, .node(id), placeholder)
    }
    static func nodes(_ key: String, _ set: NodeSet) -> EventOperand {
        EventOperand(key, .nodes(set), nil)
    }
    static func position(_ key: String, _ value: Position, as placeholder: String? = nil)
        -> EventOperand
    {
        EventOperand(key, .position(value), placeholder)
    }
    static func flag(_ key: String, _ value: Bool) -> EventOperand {
        EventOperand(key, .flag(value), nil)
    }
    static func word(_ key: String, _ value: String) -> EventOperand {
        EventOperand(key, .word(value), nil)
    }
    static func kind(_ key: String, _ value: MessageKind) -> EventOperand {
        EventOperand(key, .kind(value), "kind")
    }
    static func time(_ key: String, _ value: VirtualTime) -> EventOperand {
        EventOperand(key, .time(value), nil)
    }
    static func bytes(_ key: String, _ value: Int, as placeholder: String? = nil) -> EventOperand {
        EventOperand(key, .bytes(value), placeholder)
    }
    static func share(_ key: String, _ value: Int) -> EventOperand {
        EventOperand(key, .share(value), nil)
    }

    // Operands that many events share.
    static func reason(_ value: some CustomStringConvertible) -> EventOperand {
        .word("reason", value.description)
    }
    static func peer(_ id: NodeID) -> EventOperand { .node("peer", id) }
    static func message(_ number: MessageNumber) -> EventOperand {
        .number("m", number, as: "message")
    }
    static func client(_ id: ClientID) -> EventOperand { .word("client", id.description) }
    static func entry(_ key: String, _ value: Position) -> EventOperand {
        .position(key, value, as: "place")
    }
    static func index(_ key: String, _ value: LogIndex) -> EventOperand {
        .number(key, value, as: "index")
    }
    static func state(_ key: String, _ state: ProgressState) -> EventOperand {
        .one(key, state, word: state.word, of: "loop.state")
    }
    /// Why a leader has paused sending.
    static func pause(_ state: ProgressState) -> EventOperand {
        .one("state", state, word: state.word, of: "fact.paused", as: "why")
    }

    /// One of several reasons or states; the catalog keys are named after the enum's cases.
    /// - Parameter word: Its name in reports, if that is not the name of the case.
    static func one(
        _ key: String, _ value: some CustomStringConvertible, word: String? = nil,
        of family: String,
        as placeholder: String? = nil
    ) -> EventOperand {
        let name = value.description
        return EventOperand(key, .one(word ?? name, phrase: "\(family).\(name)"), placeholder)
    }
}

extension EventOperand {
    func write(to json: inout JSONText) {
        switch value {
        case .number(let value), .bytes(let value), .share(let value): json.field(key, value)
        case .node(let id): json.field(key, id)
        case .nodes(let set): json.field(key, set)
        case .position(let position): json.field(key, position)
        case .flag(let value): json.field(key, value)
        case .word(let value), .one(let value, _): json.field(key, value)
        case .kind(let kind): json.field(key, kind.word)
        case .time(let time): json.field(key, WorldReport.milliseconds(time))
        }
    }

    /// `name=value`, for one printed line.
    var text: String {
        let text: String =
            switch value {
            case .number(let value), .bytes(let value), .share(let value): "\(value)"
            case .node(let id): "\(id)"
            case .nodes(let set): set.map({ $0.description }).joined(separator: ",")
            case .position(let position): "\(position.index)t\(position.term)"
            case .flag(let value): value ? "yes" : "no"
            case .word(let value), .one(let value, _): value
            case .kind(let kind): kind.word
            case .time(let time): WorldReport.milliseconds(time)
            }
        return "\(key)=\(text)"
    }
}

extension Event: CustomStringConvertible {
    /// A line with the event's step, time, node, name, operands, number and cause. Identical runs
    /// produce identical lines.
    public var description: String {
        let (name, operands) = report
        let nodeName = node == .none ? "" : " \(node)"
        let time = WorldReport.milliseconds(time)
        return "\(step) \(time)\(nodeName) \(name)" + operands.map { " " + $0.text }.joined()
            + " event=\(number)" + (cause > 0 ? " because=\(cause)" : "")
    }

    /// Writes the event and its fact as one JSON object.
    public func write(to json: inout JSONText) {
        let (name, operands) = report
        json.object { json in
            json.field("kind", name)
            json.field("step", step)
            json.field("time_ms", raw: WorldReport.milliseconds(time))
            if node != .none { json.field("node", node) }
            for operand in operands { operand.write(to: &json) }
            json.field("event", number)
            if cause > 0 { json.field("because", cause) }
        }
    }

    /// The event's name and operands. For a fact, the rule that decided it comes last.
    private var report: (String, [EventOperand]) {
        let descriptor = kind.descriptor
        guard case .fact(let fact) = kind else { return (descriptor.name, descriptor.operands) }
        return (descriptor.name, descriptor.operands + [.word("rule", fact.reportedRule.name)])
    }
}

extension Fact {
    /// The rule named in reports. Programs read reports, so these facts keep their original rule.
    fileprivate var reportedRule: Rule {
        switch self {
        case .leader(.acknowledged): .acknowledgeWhatMatched
        case .read(.dropped), .read(.forwarded): .readConfirmedByQuorum
        case .leadership(.transferForwarded), .leadership(.transferRefused): .transferWhenCaughtUp
        default: rule
        }
    }
}

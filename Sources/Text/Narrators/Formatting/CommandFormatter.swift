import Localization
import RaftSim

/// Formats the commands in log entries and their results.
package struct CommandFormatter: Localizing {
    package let l10n: Localizer

    package init(_ l10n: Localizer) { self.l10n = l10n }

    /// An entry's command in full.
    package func full(_ payload: [UInt8]) -> String {
        if payload.isEmpty { return say("message.noOp") }
        guard let command = KeyValueCommand(payload: payload) else { return l10n.text(payload) }
        return command.operations.map { operation in
            switch operation {
            case .put(let key, let value): "put \(l10n.text(key)) \(self.value(value))"
            case .get(let key): "get \(l10n.text(key))"
            case .delete(let key): "delete \(l10n.text(key))"
            case .scan(let range): "scan \(l10n.text(range.start)) \(l10n.text(range.end))"
            case .compactLog(let position): "compact-log \(position)"
            }
        }.joined(separator: " ; ")
    }

    /// A value as the user would type it; filler by its size.
    private func value(_ bytes: [UInt8]) -> String {
        if case .filler = ProposedValue(bytes) { return "\(ProposedValue(bytes))" }
        return l10n.text(bytes)
    }

    /// An answer in a few words.
    package func answer(_ answer: AnswerKind) -> String {
        if l10n.wording == .tinykv, let name = answer.tinyKVError { return name }
        return switch answer {
        case .result(let position): say("answer.result", "index" => position.index)
        case .outdated: say("answer.outdated")
        case .sessionExpired: say("answer.sessionExpired")
        case .staleCommand: say("answer.staleCommand")
        case .notLeader(let hint):
            hint == .none ? say("answer.notLeader") : say("answer.notLeaderHint", "hint" => hint)
        case .epochNotMatch(let epoch): say("answer.epochNotMatch", "epoch" => epoch)
        case .keyNotInRegion: say("answer.keyNotInRegion")
        case .regionNotFound: say("answer.regionNotFound")
        case .dropped: say("answer.dropped")
        case .forwarded(let leader): say("answer.forwarded", "leader" => leader)
        case .connectionLost: say("answer.connectionLost")
        }
    }

    /// A refusal without its details.
    func errorName(_ refusal: AnswerKind) -> String {
        if case .notLeader = refusal { return answer(.notLeader(hint: .none)) }
        var brief: Localizer = l10n
        brief.brevity = 1
        return CommandFormatter(brief).answer(refusal)
    }

    /// An entry's command, as its log cell shows it.
    package func cell(_ entry: Entry) -> String {
        if entry.change?.isLeave == true { return say("rows.jointEnds") }
        return entry.isNoOp ? say("rows.emptyEntry") : summary(entry)
    }

    /// A key with its value, such as `x=1`.
    package func pair(_ key: [UInt8], _ value: [UInt8]) -> String {
        "\(l10n.text(key))=\(shortValue(value))"
    }

    /// The short form of a simple put, such as `x=1`; nil for any other command.
    package func shortPut(_ payload: [UInt8]) -> String? {
        assignment(payload).map { "\($0.key)=\($0.value)" }
    }

    /// The key and value of a put that can be read aloud; nil for filler and other commands.
    func assignment(_ payload: [UInt8]) -> (key: String, value: String)? {
        guard let operations = KeyValueCommand(payload: payload)?.operations, operations.count == 1,
            case .put(let key, let value) = operations[0], case .bytes = ProposedValue(value),
            !pair(key, value).contains(" ")
        else { return nil }
        return (l10n.text(key), l10n.text(value))
    }

    /// An entry's command for a narrow cell.
    package func short(_ payload: [UInt8]) -> String {
        if payload.isEmpty { return "-" }
        guard let command = KeyValueCommand(payload: payload), let first = command.operations.first
        else { return spelledOut(label: l10n.text(payload)) }
        let more = command.operations.count > 1 ? "+" : ""
        switch first {
        case .put(let key, let value):
            if case .filler = ProposedValue(value) {
                return say("rows.putOf", "key" => l10n.text(key)) + more
            }
            return pair(key, value) + more
        case .get(let key): return "get \(l10n.text(key))\(more)"
        case .delete(let key): return "del \(l10n.text(key))\(more)"
        case .scan: return "scan\(more)"
        case .compactLog: return say("rows.compactCommand")
        }
    }

    /// Recordings of an attached store have `?x` for a read.
    func spelledOut(label: String) -> String {
        guard l10n.source.isAttached, label.hasPrefix("?") else { return label }
        return label == "?.." ? "scan" : "get \(label.dropFirst())"
    }

    /// A value for a narrow cell. Filler is shown by its size: `(1KiB)`.
    func shortValue(_ bytes: [UInt8]) -> String {
        guard case .filler(let count) = ProposedValue(bytes) else { return l10n.text(bytes) }
        let size: String =
            count >= 1 << 20
            ? "\(count >> 20)MiB" : count >= 1 << 10 ? "\(count >> 10)KiB" : "\(count)B"
        return "(\(size))"
    }

    /// An entry's command in short form; for a membership change, only its steps.
    private func summary(_ entry: Entry) -> String {
        guard let change = entry.change else { return short(entry.payload) }
        let steps: [String] = change.steps.map { step in
            switch step {
            case .voter(let node): "+\(l10n.name(node))"
            // The same step adds a learner, or takes a voter's vote away.
            case .learner(let node): say("rows.makesLearner", "node" => node)
            case .removal(let node): "-\(l10n.name(node))"
            }
        }
        return steps.isEmpty ? "\(change)" : steps.joined(separator: " ")
    }

    /// The result of a read; nil for a write.
    package func result(_ reply: StateMachine.Reply) -> String? {
        switch reply {
        case .done: return nil
        case .value(let value):
            guard let value else { return say("request.noKey") }
            let text = l10n.text(value, limit: 80)
            return say("request.value", "text" => text)
        case .pairs(let pairs):
            if pairs.isEmpty { return say("request.noKeys") }
            let texts = pairs.prefix(20).map { l10n.text($0, limit: 40) }
            let shown = stride(from: 0, to: texts.count - 1, by: 2).map {
                "\(texts[$0])=\(texts[$0 + 1])"
            }
            let list = shown.joined(separator: " ")
            let count = pairs.count / 2 - 10
            return count > 0 ? say("request.moreKeys", count: count, "list" => list) : list
        }
    }
}

extension AnswerKind {
    /// The name in TinyKV's source code, which is never translated.
    fileprivate var tinyKVError: String? {
        switch self {
        case .staleCommand: "ErrStaleCommand"
        case .notLeader: "ErrNotLeader"
        case .epochNotMatch: "ErrEpochNotMatch"
        case .keyNotInRegion: "ErrKeyNotInRegion"
        case .regionNotFound: "ErrRegionNotFound"
        case .dropped: "ErrProposalDropped"
        case .result, .outdated, .sessionExpired, .forwarded, .connectionLost: nil
        }
    }
}

extension Entry {
    /// Whether this is the empty entry with which a leader begins its term.
    package var isNoOp: Bool { payload.isEmpty && change == nil }

    /// The payload to display; for a membership change, its script command.
    package var displayPayload: [UInt8] { change.map { Array("change \($0)".utf8) } ?? payload }
}

extension Entry {
    /// Whether its command compacts the log.
    package var isCompaction: Bool {
        guard case .compactLog = KeyValueCommand(payload: payload)?.operations.first else {
            return false
        }
        return true
    }
}

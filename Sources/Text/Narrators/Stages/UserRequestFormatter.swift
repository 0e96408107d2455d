import Localization
import RaftSim

/// The words for a request of the user, and for its ending.
package struct UserRequestFormatter: Localizing {
    package let l10n: Localizer
    private let request: UserRequest

    package init(_ request: UserRequest, _ l10n: Localizer) {
        self.request = request
        self.l10n = l10n
    }

    /// What the picture says at the request's node, the longest form first.
    package var labels: [String] {
        let client: String = request.client?.description ?? say("ending.label.client")
        return switch request.outcome {
        case .waiting(let count) where count > 1 && request.waitsAmongWrites:
            forms("ending.label.writesWait", "count" => count)
        case .waiting(let count):
            forms("ending.label.waits", count: count, "client" => client, "command" => command)
        case .unknown: forms("ending.label.unknown", "command" => command)
        case .forwarded(let leader):
            forms("ending.label.forwarded", "command" => command, "leader" => leader)
        // The name of that error means nothing outside TinyKV's code.
        case .refusal(.staleCommand) where l10n.wording != .tinykv:
            forms("ending.label.unconfirmed", "command" => command)
        case .refusal(.staleCommand):
            forms("ending.label.stale", "command" => command, "reply" => reply)
        case .success, .refusal, .reported:
            forms("ending.label.reply", "command" => command, "client" => client, "reply" => reply)
        }
    }

    package var headline: Headline {
        let node: NodeID = request.node
        switch request.outcome {
        case .waiting:
            return Headline(text: labels[0])
        case .unknown:
            return Headline(
                text: say("ending.noReply", "node" => node, "command" => subject),
                more: say("ending.isUnknown"))
        case .forwarded(let leader):
            return Headline(
                text: say(
                    "ending.forwards", "node" => node, "command" => subject, "leader" => leader),
                more: say("ending.isUnknown"))
        case .success, .refusal, .reported:
            return Headline(
                text: say("ending.replies", "node" => node, "command" => subject, "reply" => reply),
                more: meaning)
        }
    }

    /// That some requests are sent together: which one, or how many.
    static func sending(_ requests: [UserRequest], _ l10n: Localizer) -> String {
        let node: NodeID = requests[0].node
        guard requests.count == 1 else {
            return l10n.say("event.commandsProposed", "count" => requests.count, "node" => node)
        }
        if case .payload(let payload) = requests[0].command,
            let put = CommandFormatter(l10n).assignment(payload)
        {
            return l10n.say(
                "event.putProposed", "key" => put.key, "value" => put.value, "node" => node)
        }
        let command: String = UserRequestFormatter(requests[0], l10n).command
        return l10n.say("headline.sends", "command" => command, "node" => node)
    }

    /// What a read has returned, as a row of History.
    var result: String {
        say("ending.returns", "node" => request.node, "command" => command, "reply" => reply)
    }

    /// The most characters of a command or a value, which the user may make arbitrarily long.
    private static let maxLength = 24

    private static func shortened(_ text: String) -> String {
        text.count <= maxLength ? text : String(text.prefix(maxLength - 1)) + "…"
    }

    /// How a headline names it. The last command of a burst stands for all of them.
    var subject: String {
        request.burstSize > 1 ? say("ending.lastOfBurst", "count" => request.burstSize) : command
    }

    package var command: String {
        switch request.command {
        case .payload(let payload):
            let format = CommandFormatter(l10n)
            return Self.shortened(format.shortPut(payload) ?? format.full(payload))
        case .reported(let text): return Self.shortened(text)
        }
    }

    /// `OK`, a read's value, or an error's name.
    package var reply: String {
        switch request.outcome {
        case .success(let replies):
            let values: [String] = replies.compactMap(CommandFormatter(l10n).result)
            return values.isEmpty
                ? say("clients.ok") : Self.shortened(values.joined(separator: "; "))
        case .refusal(let answer): return CommandFormatter(l10n).errorName(answer)
        case .reported(_, let text): return text.isEmpty ? say("clients.ok") : Self.shortened(text)
        case .waiting, .forwarded, .unknown: return ""
        }
    }

    private var meaning: String {
        switch request.outcome {
        // The entry may survive on other nodes.
        case .refusal(.staleCommand): say("ending.isUnknown")
        case .refusal(.notLeader(let hint)) where hint != .none:
            say("ending.namesLeader", "leader" => hint)
        default: ""
        }
    }
}

extension Simulation {
    /// What the user sends in an event. The proposals of one burst belong together.
    func requests(sentWith event: Event) -> [UserRequest] {
        switch event.kind {
        case .order(.proposed): lastBurst(to: event.node, at: event.time).map { UserRequest($0) }
        case .client(.clientSent(_, let number, _, _)) where event.cause == 0:
            requests.record(number).map { [UserRequest($0)] } ?? []
        case .cluster(.readAsked(let number)) where number <= reads.count:
            [UserRequest(reads[number - 1])]
        default: []
        }
    }

    private func lastBurst(to node: NodeID, at time: VirtualTime) -> [RequestRecord] {
        let proposals: [RequestRecord] = requests.records.filter {
            $0.client == nil && $0.node == node && $0.sentAt == time
        }
        return proposals.filter { $0.burst == proposals.last?.burst }
    }
}

extension Event.Kind {
    var isProposal: Bool { if case .order(.proposed) = self { true } else { false } }
}

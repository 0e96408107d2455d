import AttachCore
import AttachReports
import LogEvents
import RaftCore
import TerminalUI

/// Turns the events of one command into the steps that the screen shows and a recording keeps.
/// AttachedSessions.md describes their lines.
struct StepWriter {
    struct Step {
        /// Microseconds since the start.
        var time: Int
        /// The lines about the network, and then those about what one node did.
        var changes: [String] = []
        /// The messages that were sent or lost. They come last, so that a finding stays in the
        /// history row of its node.
        var messages: [String] = []
        /// How far the command has come by now, as `ClusterCommand.partial` counts.
        var progress = 0
        /// The requests up to the next step, including those that changed nothing.
        var requests: [NodeStep] = []
        var finding: AttachFinding?

        /// The pauses that began. Each has a history row of its own.
        var pauses: [String] = []

        var lines: [String] { changes + messages + pauses }
    }

    /// Never empty. A request that changes nothing has no step.
    private(set) var steps: [Step] = []

    private let before: AttachedCluster?
    private let after: AttachedCluster
    private let narrator: AttachNarrator
    /// What the screen shows of each node.
    private var shown: [NodeID: (state: ReportedState?, applied: Int)] = [:]
    /// The last `PEERS` line of each node that leads, with its term.
    private var shownIndexes: [NodeID: (term: Int, line: String)] = [:]
    private var isStale: [NodeID: Bool] = [:]
    private var store: StoreLines
    private var progress = 0
    /// Whether the last step has only the command's own lines so far.
    private var isEmpty = true
    /// Whether the last step ends with the last request, so that a finding is about that step.
    private var isCurrent = true

    /// - Parameter before: nil if the events start the cluster.
    init(
        _ events: [ClusterEvent], from before: AttachedCluster?, to after: AttachedCluster,
        _ narrator: AttachNarrator
    ) {
        (self.before, self.after, self.narrator) = (before, after, narrator)
        store = StoreLines(after: before, narrator.l10n)
        for node in after.allNodes {
            shown[node] = before.map { ($0[node].state?.withoutProgress, $0.applied(at: node)) }
            if before?[node].isUp == true { _ = indexLines(of: node, before?[node].state) }
        }
        steps = [Step(time: events.first?.time ?? 0)]
        for event in events { add(event) }
    }

    private var last: Step {
        get { steps[steps.count - 1] }
        _modify { yield &steps[steps.count - 1] }
    }

    private mutating func add(_ event: ClusterEvent) {
        switch event.kind {
        case .command(let command):
            progress += 1
            last.changes += networkLines(for: command)
        case .step(let step, let applied):
            progress += 1
            let lines = lines(for: step, applied: applied)
            let pauses = step.answer.paused.compactMap(after.greeting.point).map {
                "PAUSE \(step.node.traceName) "
                    + PrintedOutput.line($0.location ?? $0.name, limit: 200)
            }
            isCurrent = !lines.isEmpty || !step.sent.isEmpty || !pauses.isEmpty
            if isCurrent { beginStep(at: event.time) } else if isEmpty { last.time = event.time }
            let state = step.request.action == .crash ? nil : step.answer.state
            last.requests.append(step)
            last.changes += lines + indexLines(of: step.node, state) + staleLines(for: step)
            last.pauses += pauses
            last.messages += step.sent.map(StepWriter.line)
        case .lost(let flight):
            progress += 1
            // A message on a cut link is lost by the step that sent it or cut the link.
            if !after.network.isCut(from: flight.from, to: flight.to) { beginStep(at: event.time) }
            last.messages.append("drop m\(flight.number)")
        case .finding(let finding):
            if !isCurrent { beginStep(at: event.time) }
            last.finding = finding
            last.changes += lines(for: finding)
        }
        // The quiet rest of a tick belongs to the step too.
        if event.time == last.time { last.progress = progress }
    }

    /// The headline has little room, so what it can do without is left to Why.
    private func lines(for finding: AttachFinding) -> [String] {
        let keyword = finding.isWarning ? "WARNING" : "FINDING"
        let node: String = finding.node?.traceName ?? "-"
        let whole: String = narrator.sentence(finding)
        let headline: String = finding.isBlockage ? narrator.headline(finding) : whole
        let details: [String] = [
            String(whole.dropFirst(headline.count + 1)),
            narrator.guesses(behind: finding, after.greeting) ?? "",
        ]
        let name: String = finding.rule?.name ?? finding.ruleName
        return ["\(keyword) \(node) \(name) " + PrintedOutput.line(headline, limit: 1_000)]
            + details.filter { !$0.isEmpty }.map {
                "DETAIL " + PrintedOutput.line($0, limit: 1_000)
            }
    }

    /// All nodes start in one step.
    private mutating func beginStep(at time: Int) {
        if isEmpty || before == nil { last.time = time } else { steps.append(Step(time: time)) }
        isEmpty = false
    }

    // MARK: The network

    /// What a command does to the network, in the script language.
    private func networkLines(for command: ClusterCommand) -> [String] {
        guard let before else { return [] }
        switch command {
        case .partition(let groups):
            // A script may not name a node twice.
            let sides = Dictionary(grouping: after.allNodes) { node in
                groups.map { $0.contains(node) }
            }
            .values.sorted { $0[0] < $1[0] }.map { NodeSet($0) }
            return ["\(sides.count > 1 ? ClusterCommand.partition(sides) : .heal(nil))"]
        case .isolate, .link, .heal: return ["\(command)"]
        case .recover, .idle: return reconnecting(before.allNodes, in: before)
        case .stabilize(let group, _):
            return reconnecting(group.isEmpty ? before.allNodes : group, in: before)
        case .message(let action, let selection):
            return before.network.messages(selection).flatMap { flight -> [String] in
                switch action {
                case .deliver, .drop: []
                case .duplicate, .hold, .release: ["\(action) m\(flight.number)"]
                case .delay(let milliseconds):
                    (flight.isHeld ? ["release m\(flight.number)"] : []) + [
                        "delay m\(flight.number) \(milliseconds)ms"
                    ]
                }
            }
        default: return []
        }
    }

    /// The lines that remove the faults within a majority, and cut off the other nodes.
    private func reconnecting(_ group: NodeSet, in before: AttachedCluster) -> [String] {
        let nodes = before.allNodes
        guard 2 * group.count > nodes.count else { return [] }
        let hasCuts = nodes.contains { from in
            nodes.contains { before.network.isCut(from: from, to: $0) }
        }
        return (hasCuts ? ["heal"] : [])
            + before.network.messages.filter(\.isHeld).map { "release m\($0.number)" }
            + nodes.subtracting(group).map { "\(ClusterCommand.isolate($0))" }
    }

    private static func line(for flight: MessageInFlight) -> String {
        let message = flight.message
        let position = message.index.map { index in
            "\(index)" + (message.logTerm.map { "/\($0)" } ?? "")
        }
        let (positionName, kindName): (String, String?) =
            switch message.kind {
            case .append: ("prev", nil)
            case .vote, .preVote, .snapshot: ("last", nil)
            case .other(let name): ("index", PrintedOutput.word(name.isEmpty ? "?" : name))
            case .snapshotReply: ("index", message.kind.name)
            default: ("index", nil)
            }
        return
            "SEND \(flight.from.traceName)>\(flight.to.traceName) \(message.kind.counterpart.word)"
            + field("kind", kindName) + field("term", message.term) + field(positionName, position)
            + field("n", message.count) + field("commit", message.commit)
            + field("ok", message.isSuccess.map { $0 ? 1 : 0 })
    }

    // MARK: Nodes

    private mutating func lines(for step: NodeStep, applied: Int) -> [String] {
        let (node, name) = (step.node, step.node.traceName)
        let old = shown[node]
        let state = step.answer.state?.withoutProgress ?? old?.state
        shown[node] = (state, applied)
        let stored = store.lines(for: step)
        var lines = stored.request + (trigger(of: step, state).map { [$0] } ?? []) + stored.writes
        if let state, state != old?.state || applied != old?.applied {
            lines += entries(in: state.log, after: old?.state?.log)
            lines.append("STAT \(name)" + StepWriter.fields(of: state) + " applied=\(applied)")
        }
        lines += stored.replies
        if step.request.action == .restart { lines.append("BOOT \(name)") }
        let hasCrashed = step.request.action == .crash || step.answer.store?.hasCrashed == true
        if hasCrashed || step.answer.isFatal { lines.append("KILL \(name)") }
        return lines + PrintedOutput.lines(step.answer.output).map { "PRINT \(name) \($0)" }
    }

    /// Says when a node stops or resumes reporting its state. That never begins a step.
    private mutating func staleLines(for step: NodeStep) -> [String] {
        let (node, answer) = (step.node, step.answer)
        let new = answer.isBusy && answer.state == nil && answer.store?.hasCrashed != true
        let old =
            isStale.updateValue(new, forKey: node) ?? (before?.isBusy(node) == true ? nil : false)
        return old == new ? [] : ["STALE \(node.traceName) \(new ? 1 : 0)"]
    }

    /// A leader's matchIndex and nextIndex, if they have changed. They never begin a step, so the
    /// steps are the same as in recordings that lack them.
    private mutating func indexLines(of node: NodeID, _ state: ReportedState?) -> [String] {
        guard let state else { return [] }
        let old = shownIndexes.removeValue(forKey: node)
        let lists = [state.matchIndexes, state.nextIndexes]
        guard state.role == .leader, !lists.contains([]) else { return [] }
        let texts = lists.map { $0.map(String.init).joined(separator: ",") }
        let line = "PEERS \(node.traceName) match=\(texts[0]) next=\(texts[1])"
        shownIndexes[node] = (state.term, line)
        return old?.term == state.term && old?.line == line ? [] : [line]
    }

    /// The line that says what the node reacted to.
    private func trigger(of step: NodeStep, _ state: ReportedState?) -> String? {
        if let flight = step.delivered { return "deliver m\(flight.number)" }
        switch step.request.action {
        case .propose(let command, _):
            return step.answer.accepted.map {
                "START \(step.node.traceName) index=\($0)" + StepWriter.field("term", state?.term)
                    + " cmd=\(label(of: command))"
            }
        case .resume where !after.setup.hasStore: return "RESUME \(step.node.traceName)"
        case .tick where step.sent.contains { [.vote, .preVote].contains($0.message.kind) }:
            return "campaign \(step.node)"
        case .tick where state?.role == .leader && !step.sent.isEmpty: return "beat \(step.node)"
        default: return nil
        }
    }

    /// The commands of the entries that are new in a log.
    private func entries(in log: ReportedLog?, after old: ReportedLog?) -> [String] {
        guard let log, log != old else { return [] }
        return log.indices.compactMap { index in
            guard let term = log.term(at: index), let command = log.command(at: index),
                term != old?.term(at: index)
            else { return nil }
            return "ENTRY \(index) \(term)" + (command == 0 ? "" : " \(label(of: command))")
        }
    }

    private func label(of command: Int) -> String {
        let text = after.text(ofCommand: command)
        if after.setup.hasStore { return PrintedOutput.word(StoreLines.label(of: text)) }
        return text.map(PrintedOutput.word) ?? "#\(command)"
    }

    private static func fields(of state: ReportedState) -> String {
        let log = state.log?.termLog
        let runs = log.map {
            $0.runs.map { "\($0.start):\($0.term)" }.joined(separator: ",") + "..\($0.lastIndex)"
        }
        let snapshot = state.log.flatMap { log in
            log.base > 0 ? log.baseTerm.map { "\(log.base)/\($0)" } : nil
        }
        return field("role", state.role.word.prefix(1).uppercased()) + field("term", state.term)
            + field("vote", state.vote.map { $0 == .none ? "-" : $0.traceName })
            + field("log", runs) + field("snap", snapshot) + field("commit", state.commit)
    }

    private static func field(_ name: String, _ value: (some CustomStringConvertible)?) -> String {
        value.map { " \(name)=\($0)" } ?? ""
    }
}

extension NodeID {
    var traceName: String { "S\(rawValue)" }
}

extension NodeMessage.Kind {
    /// The simulator's kind that is used to draw this one.
    fileprivate var counterpart: MessageKind {
        switch self {
        case .vote: .vote
        case .voteReply: .voteResponse
        case .preVote: .preVote
        case .preVoteReply: .preVoteResponse
        case .append: .append
        case .appendReply, .snapshotReply: .appendResponse
        case .heartbeat: .heartbeat
        case .heartbeatReply: .heartbeatResponse
        case .snapshot: .snapshot
        case .other(let name) where name.containsSubstring("TimeoutNow"): .timeoutNow
        case .other(let name) where name.containsSubstring("Transfer"): .transferLeader
        case .other: .proposal
        }
    }
}

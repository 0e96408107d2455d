import AttachCore
import RaftCore

/// An adapter in this process, for a Raft that sends one entry at a time. n1 times out first.
final class ToyRaft: Adapter {
    enum Quirk {
        case forgetsVote, votesTwice, neverVotes, panicsOnPropose, hidesLog, printsColors
        case winsOnAnyReply, deadlocksOnPropose, guessesVote
        /// A leader with an entry reports matchIndex 9 for n3.
        case overratesN3
        /// As in the paper, a new leader starts at the end of its log, and so gets rejections.
        case startsAtLogEnd
        /// A reply to RequestVote has the previous term, and leaves in the node's next step.
        case repliesLate
        /// A candidate asks for votes again before its timer runs out.
        case asksAgain
        /// The timeouts change each time a node is started.
        case dependsOnPast
    }

    private struct Node {
        var state = ReportedState(role: .follower, term: 0)
        var vote = NodeID.none
        var log = ReportedLog()
        var commit = 0
        var elapsed = 0
        var isPaused = false
        var voters = NodeSet()
        var unsent: [NodeMessage] = []
        var next: [NodeID: Int] = [:]
        var match: [NodeID: Int] = [:]
    }

    var greeting = Greeting()
    let generation = 0
    private(set) var requestCount = 0

    private let quirks: Set<Quirk>
    private var nodes: [NodeID: Node] = [:]
    private var size = 0
    private var starts = 0
    /// The node that handles the current request, and its answer.
    private var (id, node, answer) = (NodeID.none, Node(), NodeAnswer())

    init(_ quirks: Set<Quirk> = []) {
        self.quirks = quirks
        (greeting.name, greeting.stage) = ("Toy Raft", .persistence)
        if quirks.contains(.guessesVote) { greeting.guessedFields[.vote] = "Raft.ballot" }
        let hello = #"{"protocol":1,"points":[{"name":"f/1","where":"toy.go:40"}]}"#
        greeting.points =
            (try? Array(hello.utf8).withUnsafeBufferPointer(Greeting.init))?.points ?? []
    }

    func stop() {}

    /// The votes that a node itself has counted.
    func voters(of id: NodeID) -> NodeSet { nodes[id]?.voters ?? [] }

    func ask(_ request: NodeRequest) -> NodeAnswer {
        requestCount += 1
        (id, node, answer) = (request.node, nodes[request.node] ?? Node(), NodeAnswer())
        let oldVote = node.vote
        (answer.sent, node.unsent) = (node.unsent, [])
        switch request.action {
        case .start(let count, _, _, _, _):
            (size, node) = (count, Node())
            starts += 1
            if quirks.contains(.dependsOnPast), starts > count { node.elapsed = 5 }
        case .tick: tick()
        case .deliver(let sender, let message, _): receive(message, from: sender)
        case .propose(let command, _): propose(command)
        case .restart:
            (node.state.role, node.commit, node.elapsed) = (.follower, 0, 0)
            if quirks.contains(.forgetsVote) { node.vote = .none }
        case .pause(let point): (node.isPaused, answer.paused) = (true, [point])
        case .resume, .crash: node.isPaused = false
        case .fail, .compact, .task, .arm: break
        }
        nodes[id] = node
        var state = node.state
        (state.vote, state.commit) = (node.vote, node.commit)
        if state.role == .leader {
            state.matchIndexes = NodeSet(first: size).map { node.match[$0, default: 0] }
            state.nextIndexes = NodeSet(first: size).map { node.next[$0, default: 1] }
            if quirks.contains(.overratesN3), node.log.lastIndex > 0 { state.matchIndexes[2] = 9 }
        }
        answer.state = state
        if !quirks.contains(.hidesLog) { answer.state?.log = node.log }
        if node.isPaused { (answer.state, answer.isBusy) = (nil, true) }
        if request.isTraced { answer.trace = Array(trace(of: request, oldVote).utf8) }
        return answer
    }

    /// Each request checks the vote, calls an accessor, and then may change the vote.
    private func trace(of request: NodeRequest, _ oldVote: NodeID) -> String {
        func line(_ number: Int, _ text: String, depth: Int = 1, _ rest: String) -> String {
            #"{"file":"toy.go","line":\#(number),"function":"f\#(depth)","text":"\#(text)","#
                + #""depth":\#(depth),\#(rest)}"#
        }
        let (old, new) = (oldVote.rawValue, node.vote.rawValue)
        let vote = #""name":"r.vote","field":"r.vote","value":"#
        var lines = [
            line(10, "if free(r.vote)", #""kind":"condition","reads":[{\#(vote)"\#(old)"}]"#),
            line(50, "return <b>secret", depth: 2, #""kind":"return","result":"true""#),
        ]
        if old != new {
            let number = request.action == .restart ? 30 : 20
            lines.append(
                line(number, "r.vote = x", #""writes":[{\#(vote)"\#(new)","old":"\#(old)"}]"#))
        }
        if request.action != .restart { lines.append(line(40, "save()", #""kind":"save""#)) }
        let sent = answer.sent.map { #"[{"name":"Hint","value":"to\#($0.to)"}]"# }
        return #"{"lines":[\#(lines.joined(separator: ","))],"#
            + #""fields":[{"name":"r.vote","value":"\#(new)"}],"#
            + #""sent":[\#(sent.joined(separator: ","))]}"#
    }

    private var peers: [NodeID] { NodeSet(first: size).filter { $0 != id } }
    private func term(at index: Int) -> Int { node.log.term(at: index) ?? 0 }

    private func send(_ kind: NodeMessage.Kind, to peer: NodeID, index: Int? = nil, ok: Bool? = nil)
    {
        var message = NodeMessage(kind, to: peer)
        (message.term, message.index, message.isSuccess) = (node.state.term, index, ok)
        if let index, ok == nil { message.logTerm = term(at: index) }
        if let index, kind == .append {
            let entry = [node.log.term(at: index + 1), node.log.command(at: index + 1)]
            message.data = entry.compactMap { $0.map(UInt8.init) }
            (message.count, message.commit) = (message.data.count / 2, node.commit)
        }
        answer.sent.append(message)
    }

    private func replicate() {
        for peer in peers { send(.append, to: peer, index: node.next[peer, default: 1] - 1) }
    }

    private func tick() {
        node.elapsed += 1
        let isLeader = node.state.role == .leader
        if quirks.contains(.asksAgain), node.state.role == .candidate, node.elapsed == 3 {
            for peer in peers { send(.vote, to: peer, index: node.log.lastIndex) }
        }
        guard node.elapsed >= (isLeader ? 5 : 10 * Int(id.rawValue)) else { return }
        node.elapsed = 0
        if isLeader { return replicate() }
        node.state = ReportedState(role: .candidate, term: node.state.term + 1)
        (node.vote, node.voters) = (id, [id])
        for peer in peers { send(.vote, to: peer, index: node.log.lastIndex) }
    }

    private func propose(_ command: Int) {
        guard node.state.role == .leader else { return }
        if quirks.contains(.deadlocksOnPropose) {
            answer.problems = [NodeProblem(.deadlock)]
            return
        }
        if quirks.contains(.panicsOnPropose) {
            answer.problems = [
                NodeProblem(.panic, message: "index out of range", locations: ["log.go:127"])
            ]
            return
        }
        node.log.terms.append(node.state.term)
        node.log.commands.append(command)
        answer.accepted = node.log.lastIndex
        replicate()
    }

    private func receive(_ message: NodeMessage, from sender: NodeID) {
        let (theirs, index) = (message.term ?? 0, message.index ?? 0)
        if theirs > node.state.term {
            (node.state, node.vote) = (ReportedState(role: .follower, term: theirs), .none)
        }
        guard theirs == node.state.term else { return }
        switch message.kind {
        case .vote:
            let own = (term(at: node.log.lastIndex), node.log.lastIndex)
            let isFree = [.none, sender].contains(node.vote) || quirks.contains(.votesTwice)
            let ok = isFree && !quirks.contains(.neverVotes) && (message.logTerm ?? 0, index) >= own
            if ok { (node.vote, node.elapsed) = (sender, 0) }
            answer.output =
                quirks.contains(.printsColors)
                ? "\u{1B}[31mred\u{1B}[0m\u{7}\rSTAT S1 term=99\n" : "granted: \(ok)\n"
            send(.voteReply, to: sender, ok: ok)
            guard quirks.contains(.repliesLate) else { return }
            node.unsent = [answer.sent.removeLast()]
            node.unsent[0].term = theirs - 1
        case .voteReply
        where node.state.role == .candidate
            && (message.isSuccess == true || quirks.contains(.winsOnAnyReply)):
            node.voters.insert(sender)
            guard 2 * node.voters.count > size else { return }
            (node.state.role, node.elapsed, node.next, node.match) = (.leader, 0, [:], [:])
            for peer in peers where quirks.contains(.startsAtLogEnd) {
                node.next[peer] = node.log.lastIndex + 1
            }
            replicate()
        case .append where quirks.contains(.startsAtLogEnd) && message.logTerm != term(at: index):
            (node.state.role, node.elapsed) = (.follower, 0)
            send(.appendReply, to: sender, index: 0, ok: false)
        case .append: append(message, after: index, from: sender)
        case .appendReply where node.state.role == .leader:
            (node.next[sender], node.match[sender]) = (index + 1, index)
            let holders = 1 + node.match.values.count { $0 >= index }
            if 2 * holders > size, term(at: index) == node.state.term { commit(through: index) }
        default: break
        }
    }

    /// By default, a new leader starts at index 1, so the previous entry always matches.
    private func append(_ message: NodeMessage, after index: Int, from leader: NodeID) {
        (node.state.role, node.elapsed) = (.follower, 0)
        let entry = message.data.map(Int.init)
        if let term = entry.first, term != self.term(at: index + 1) {
            node.log.terms[index...] = [term]
            node.log.commands[index...] = [entry[1]]
        }
        commit(through: min(message.commit ?? 0, index + entry.count / 2))
        send(.appendReply, to: leader, index: index + entry.count / 2, ok: true)
    }

    private func commit(through last: Int) {
        while node.commit < last {
            node.commit += 1
            answer.applied.append(
                AppliedEntry(index: node.commit, command: node.log.command(at: node.commit) ?? 0))
        }
    }
}

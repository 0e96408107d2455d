import RaftCore

@testable import AttachCore

/// An adapter whose nodes give the answers that a test prepares, and otherwise do nothing.
final class ScriptedAdapter: Adapter {
    var greeting = Greeting()
    private(set) var generation = 0
    var start = NodeAnswer.state(.follower, term: 0)
    var answers: [NodeAnswer] = []
    private(set) var requests: [NodeRequest] = []

    func ask(_ request: NodeRequest) -> NodeAnswer {
        requests.append(request)
        if case .start = request.action { return start }
        return answers.isEmpty ? NodeAnswer() : answers.removeFirst()
    }

    func stop() { generation += 1 }
}

/// Three nodes whose every answer is written in the test.
struct ScriptedCluster {
    let adapter = ScriptedAdapter()
    let tree: AnswerTree
    var cluster: AttachedCluster

    init(_ setup: AttachSetup = AttachSetup(), faults: FaultModel = .all) {
        adapter.greeting.faults = faults
        tree = AnswerTree(adapter)
        cluster = AttachedCluster(setup, on: tree)
    }

    var failure: AttachFinding.Kind? { cluster.failure?.kind }

    /// Runs commands, and gives these answers to their requests.
    mutating func run(_ text: String, _ answers: NodeAnswer...) throws {
        adapter.answers = answers
        cluster.run(try ScheduleParser.schedule(text, defaultSetup: cluster.setup).commands)
    }

    /// Elects a node with the vote of one other. Both have the same log.
    mutating func elect(_ node: Int, by voter: Int, term: Int, log: [Int] = []) throws {
        try run(
            "tick n\(node); deliver n\(node) -> n\(voter); deliver n\(voter) -> n\(node)",
            .state(.candidate, term: term, log: log).sending(.vote, to: voter, term: term),
            .state(.follower, term: term, log: log).sending(.voteReply, to: node, term: term),
            .state(.leader, term: term, log: log))
    }
}

extension NodeAnswer {
    /// - Parameter log: the entries' terms.
    static func state(_ role: Role, term: Int, log: [Int] = [], base: Int = 0, commit: Int = 0)
        -> NodeAnswer
    {
        var answer = NodeAnswer()
        answer.state = ReportedState(role: role, term: term)
        answer.state?.commit = commit
        answer.state?.log = ReportedLog(base: base, terms: log)
        return answer
    }

    /// Adds a message. A reply grants or accepts.
    func sending(
        _ kind: NodeMessage.Kind, to node: Int, term: Int,
        _ edit: (inout NodeMessage) -> Void = { _ in }
    ) -> NodeAnswer {
        var message = NodeMessage(kind, to: NodeID(node))
        (message.term, message.isSuccess) = (term, true)
        edit(&message)
        var answer = self
        answer.sent.append(message)
        return answer
    }

    func with(_ edit: (inout ReportedState) -> Void) -> NodeAnswer {
        var answer = self
        if var state = answer.state {
            edit(&state)
            answer.state = state
        }
        return answer
    }

    func applying(_ index: Int, command: Int) -> NodeAnswer {
        var answer = self
        answer.applied.append(AppliedEntry(index: index, command: command))
        return answer
    }
}

import LogChecker
import LogEvents
import RaftCore

/// Checks each step of an attached cluster, and reports violations in the log checker's terms.
///
/// Correct implementations differ in what they do and when, so every check is of something that no
/// correct node can do, and uses only values that the adapter reported. Unlike a log, the steps are
/// complete and in order, so a finding is certain at once.
package struct StepChecker {
    /// What is known about one node.
    package struct NodeRecord {
        var state: ReportedState?
        /// Whether `state` may be out of date.
        var isBusy = false
        /// Whether the next state is the first since a restart.
        var hasRestarted = false
        /// The highest term in which the node has granted a vote, accepted entries, or led.
        var promisedTerm = 0
        /// The last entry of its log that it has acknowledged.
        var promisedIndex = 0
        /// The highest term in which it has asked for votes.
        var campaignTerm = 0
        /// The term in which it has asked for votes while it reported a vote for itself.
        var ownVoteTerm: Int?
        /// The term in which it has restarted without a vote that it had reported.
        var lostVoteTerm: Int?
        /// How its log ended before and after the last restart that shortened it, in which term.
        var lostTail: (term: Int, from: Int, to: Int)?
        /// The latest term in which it has sent an AppendEntries.
        var appendTerm = 0
        /// Whether it has received something that may be a vote of any term.
        var hasUndatedGrant = false
        var timer = ElectionTimer()
        /// The term in which it got its leader's request as a candidate, and its ticks since.
        var heardAsCandidate: (term: Int, ticks: Int)?
        /// The votes that it has received.
        var grants: [Grant] = []
        var applied: Int
        /// The index from which the state machine resumed after the last restart.
        var restored = 0
        /// The index of the last snapshot that it has handed to its state machine since then.
        var installed = 0
        /// The highest command number that it has applied.
        package var newestCommand = 0
    }

    /// A step together with the node's state before and after it.
    struct Transition {
        let step: NodeStep
        let old: ReportedState?
        let new: ReportedState?
        /// Whether both states are up to date, so that this step alone caused the difference.
        let isExact: Bool
        let isRestart: Bool

        var node: NodeID { step.node }
    }

    package var nodes: [NodeRecord]
    package var leaders: [Int: NodeID] = [:]
    package var votes: [NodeTerm: NodeID] = [:]
    /// The candidates that have led, or have received the votes of a majority.
    var winners: Set<NodeTerm> = []
    /// The highest index that each follower has given the leader of a term reason to count on.
    var acknowledged: [NodeTerm: Int] = [:]
    /// How much of that may have reached the leader, even after its term.
    var receivedAcknowledgments: [NodeTerm: Int] = [:]
    /// The highest index that each follower's successful replies covered; `Int.max` if unknown.
    var stated: [NodeTerm: Int] = [:]
    /// The followers with a reply whose outcome or index is unknown.
    var unreadable: Set<NodeTerm> = []
    /// The followers with a reply that may have acknowledged only a part of its request.
    var mayBePartial: Set<NodeTerm> = []
    /// The longest log that each follower had when it replied in a term; `Int.max` if unknown.
    var stored: [NodeTerm: Int] = [:]
    /// Each candidate's last entry.
    var candidacies: [NodeTerm: LoggedPosition] = [:]
    /// Every entry that any log has held.
    var entries: [LoggedPosition: KnownEntry] = [:]
    var committed: CommittedLog
    /// The first node to make each kind of promise, in order.
    package var firstPromises: [(promise: Promise, node: NodeID)] = []
    /// Whether an AppendEntries has seemed to end beyond its sender's log, as it does if the code
    /// sends the previous entry along. Then nothing tells what a reply acknowledges.
    var hasMiscountedRequests = false
    /// Whether the index in an accepted reply is an entry that the follower has, and not the next
    /// one that it wants; nil until a reply has shown that.
    var repliesNameStoredEntry: Bool?
    /// Whether applying an entry again after a restart is only a warning. TinyKV's raftstore may
    /// skip such entries.
    let toleratesReapplying: Bool
    /// Whether a reported log is the saved one, which may lag behind the log in memory.
    let seesSavedLogs: Bool
    /// The milliseconds in a tick, if election timers are checked. etcd resets its timer by design.
    private let checkedTick: Int?
    private var findings: [AttachFinding] = []

    init(_ setup: AttachSetup, _ greeting: Greeting) {
        nodes = Array(repeating: NodeRecord(applied: setup.base), count: setup.nodeCount)
        committed = CommittedLog(base: setup.base)
        toleratesReapplying = greeting.faults == .tinykv
        seesSavedLogs = greeting.faults == .tinykv
        checkedTick = greeting.isMITLab ? greeting.tick : nil
    }

    package subscript(node: NodeID) -> NodeRecord {
        get { nodes[node.arrayIndex] }
        _modify { yield &nodes[node.arrayIndex] }
    }

    package var majority: Int { nodes.count / 2 + 1 }

    /// - Returns: the findings, with causes before their consequences.
    mutating func check(_ step: NodeStep) -> [AttachFinding] {
        let (node, answer) = (step.node, step.answer)
        findings = answer.problems.map {
            AttachFinding(.problem($0), node: node, isWarning: $0.kind.isWarning)
        }
        guard !answer.isFatal else { return findings }
        if case .restart = step.request.action {
            (self[node].hasRestarted, self[node].installed) = (true, 0)
            (self[node].applied, self[node].restored) = (answer.restored, answer.restored)
        }
        if let delivered = step.delivered {
            receive(delivered)
            receiveAcknowledgment(delivered)
        }
        if let checkedTick, let violation = nodes[node.arrayIndex].timer.check(step, checkedTick) {
            report(violation, by: node, isWarning: true)
        }
        if step.request.action == .tick { self[node].heardAsCandidate?.ticks += 1 }
        let wasBusy = self[node].isBusy
        // A crashed node keeps its last state, which may have been out of date.
        if step.request.action != .crash { self[node].isBusy = answer.isBusy }
        let hasActed: Bool = answer.state != nil || !step.sent.isEmpty || !answer.applied.isEmpty
        let shouldHaveActed: Bool =
            step.delivered?.message.kind == .heartbeat && self[node].state?.role == .candidate
        guard hasActed || shouldHaveActed else { return findings }
        let transition = Transition(
            step: step, old: self[node].state, new: answer.state ?? self[node].state,
            isExact: !wasBusy && !answer.isBusy, isRestart: self[node].hasRestarted)
        if let new = answer.state {
            (self[node].state, self[node].hasRestarted) = (new, false)
            checkTerm(transition, new)
        }
        for flight in step.sent { checkSent(flight, transition) }
        if let new = answer.state, new.role == .leader { checkLeader(transition, new) }
        checkCandidate(transition)
        checkReplication(transition)
        if let new = answer.state {
            forgetGrants(of: node, before: new.term)
            checkLog(transition, new)
        }
        checkPromises(transition)
        if let new = answer.state { checkCommit(transition, new) }
        for entry in answer.applied { checkApplied(entry, transition) }
        return findings
    }

    mutating func report(_ violation: LogViolation, by node: NodeID, isWarning: Bool = false) {
        findings.append(AttachFinding(.violation(violation), node: node, isWarning: isWarning))
    }

    mutating func report(_ violation: AttachViolation, by node: NodeID, isWarning: Bool = false) {
        findings.append(AttachFinding(.observed(violation), node: node, isWarning: isWarning))
    }
}

/// A node in one term.
package struct NodeTerm: Hashable {
    package let node: NodeID
    let term: Int

    package init(node: NodeID, term: Int) {
        self.node = node
        self.term = term
    }
}

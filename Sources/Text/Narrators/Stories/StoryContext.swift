import RaftSim

extension EntryLog {
    /// The command in one of its entries; nil for an empty entry and for a membership change.
    func payload(at position: Position) -> [UInt8]? {
        guard position.index >= firstIndex, matches(position) else { return nil }
        let entry = self[position.index]
        return entry.payload.isEmpty || entry.change != nil ? nil : entry.payload
    }
}

/// The context from the surrounding story that is needed to describe one event.
struct StoryContext {
    /// Whether to report only what leads to the ending.
    private(set) var isStory = false
    /// The violation that ends the story, if any.
    private(set) var ending: Violation?
    private(set) var bugs: [Bug] = []
    /// The indexes at which the story has entries of different terms.
    private(set) var contested: Set<LogIndex> = []
    /// The payloads of the clients' entries.
    private(set) var payloads: [Position: [UInt8]] = [:]
    /// The messages that a command has delayed, or has let another message overtake.
    private(set) var late: [MessageNumber] = []
    /// The AppendEntries that the event is about, or that has caused it.
    var append: Message?
    /// Whether an entry would be the empty one of a new leader.
    var isOpening = false
    /// Whether links change in these events. Later losses on cut links are not mentioned.
    var isCutting = false
    /// Whether the event is in the step that violates the invariant.
    var isEnding = false
    /// The votes that were counted last.
    var grants: NodeSet = []
    var requests: [Position: Int] = [:]

    init() {}

    /// Runs the commands once in advance, to learn which entries conflict.
    init(story commands: [Command], from start: SessionRunner, ending: Violation?) {
        (isStory, self.ending, bugs) = (true, ending, commands.injectedBugs)
        var runner = start
        var terms: [LogIndex: Term] = [:]
        for command in commands {
            let outcome = runner.run(SessionLine(command))
            for event in runner.events(since: outcome) {
                guard case .fact(.leader(.proposalAppended(let position, let count))) = event.kind
                else { continue }
                let log = runner.history?.world.node(event.node)?.simulatedPeer?.raft.log.entries
                payloads[position] = log?.payload(at: position)
                for index in position.index..<position.index + count
                where terms.updateValue(position.term, forKey: index) ?? position.term
                    != position.term
                {
                    contested.insert(index)
                }
            }
        }
    }

    mutating func noteLateMessages(by command: Command, in world: Simulation) {
        if case .message(let number, .delay) = command { late.append(number) }
        guard case .message(let number, .deliver) = command, isStory,
            let message = world.network.flight(number)?.message
        else { return }
        late += (0..<number).filter { earlier in
            world.network.flight(earlier).map {
                $0.message.from == message.from && $0.message.to == message.to
            } ?? false
        }
    }

    /// The bug, if exactly one is injected.
    var bug: Bug? { bugs.count == 1 ? bugs.first : nil }

    /// Whether the story omits events that merely keep this node up to date.
    func isInBackground(_ node: NodeID) -> Bool { isStory && ending?.node != node }

    /// Whether the story ends by violating one of these invariants; true if every event is
    /// reported.
    func isAbout(_ invariants: Invariant...) -> Bool {
        !isStory || ending.map { invariants.contains($0.invariant) } == true
    }

    var isAboutVotes: Bool {
        isAbout(.voteOnce, .electionSafety, .electedByMajority, .onlyVotersLead, .monotonic)
    }

    var isAboutLogs: Bool {
        isAbout(
            .logMatching, .stateMachineSafety, .leaderCompleteness, .electableIsComplete,
            .matchIsDurable, .committedByMajority, .appendOnly, .logTerms)
    }

    var isAboutReads: Bool {
        isAbout(.readIsFresh, .readIndexIsFresh, .clientHistory, .linearizable)
    }

    var isAboutAnswers: Bool { isAbout(.answeredOnce, .acknowledgedIsCommitted) }

    /// Whether the story is about a client's command, and one of these entries replaces it.
    func decidesAnswer(_ first: LogIndex, _ last: LogIndex) -> Bool {
        isStory && isAboutAnswers && contested.contains { $0 >= first && $0 <= last }
    }
}

/// How an attached cluster starts.
package struct AttachSetup: Hashable, Sendable {
    package var nodeCount = 3
    /// Decides the nodes' random timeouts.
    package var seed = 1
    /// The index and term of the snapshot that every node starts with.
    package var base = 0
    /// After how many applied entries a node compacts its log; 0 for never.
    package var snapshotEvery = 0
    /// Whether to include faults that the implementation's own tests never inject.
    package var usesAllFaults = true
    /// How long a call to a node that is down or cut off blocks before it fails, in milliseconds.
    package var blockingTime = 0
    /// How long the reply to a call is in flight, in milliseconds.
    package var replyDelay = 0
    /// Whether nodes that start together do so one tick after another.
    package var isStaggered = false
    /// Whether all nodes read the same time. Older recordings of MIT's lab depend on its being off.
    package var sharesClock = false
    /// Whether to make the checks that change the course of a run, which older recordings lack.
    package var isStrict = false
    package var libraryOptions: [LibraryOption] = []
    /// Whether the nodes run with the store around their Raft.
    package var hasStore = false

    package static let nodeCounts: ClosedRange<Int> = 1...9

    package init() {}

    /// The setup for an implementation that has reached `stage`.
    package init(for greeting: Greeting, at stage: Stage) {
        base = stage == .snapshots ? greeting.base : 0
        self = fitting(greeting)
    }

    /// This setup with what the adapter dictates. A store always starts from its own snapshot, and
    /// MIT's lab from none, because only the student's code can write the state that goes with one.
    package func fitting(_ greeting: Greeting) -> AttachSetup {
        var setup = self
        setup.hasStore = greeting.hasStore
        if greeting.hasStore || greeting.isMITLab && greeting.base == 0 {
            setup.base = greeting.base
        }
        return setup
    }

    package func allows(_ fault: HarshFault, _ greeting: Greeting) -> Bool {
        usesAllFaults || !greeting.harshFaults.contains(fault)
    }

    /// This setup with the timing and the checks of the implementation's own tester.
    package func timed(like greeting: Greeting) -> AttachSetup {
        var setup = self
        setup.isStrict = true
        if greeting.isMITLab { (setup.blockingTime, setup.isStaggered) = (7_000, true) }
        setup.sharesClock = greeting.isMITLab
        return setup
    }
}

/// A setting of the Raft library itself, which its adapter receives with `start`.
package struct LibraryOption: Hashable, Sendable {
    package let name: String
    package let value: Int

    package init(name: String, value: Int) {
        self.name = name
        self.value = value
    }

    /// Each option with the values that the fuzzer tries, where 0 is the adapter's default.
    package static let choices: [(name: String, values: [Int])] = [
        ("max-inflight", [0, 1, 2]), ("max-message-bytes", [0, 0, 1, 20]), ("pre-vote", [0, 1]),
        ("check-quorum", [0, 0, 1]), (sendErrors, [1]),
    ]
    /// A store's `Send` fails if the receiver is down or partitioned, as in TinyKV's tests.
    static let sendErrors = "send-errors"
}

extension AttachSetup: CustomStringConvertible {
    package var description: String {
        var words = ["cluster", "nodes=\(nodeCount)", "seed=\(seed)"]
        if hasStore || base > 0 { words.append(hasStore ? "layer=raftstore" : "base=\(base)") }
        if snapshotEvery > 0 { words.append("snapshot-every=\(snapshotEvery)") }
        if !usesAllFaults { words.append("faults=lab") }
        if blockingTime > 0 { words.append("blocking=\(blockingTime)ms") }
        if replyDelay > 0 { words.append("reply-delay=\(replyDelay)ms") }
        if isStaggered { words.append("stagger=1") }
        if sharesClock { words.append("clock=shared") }
        if isStrict { words.append("strict=1") }
        return (words + libraryOptions.map { "\($0.name)=\($0.value)" }).joined(separator: " ")
    }
}

/// Everything that decides a run of an attached cluster, besides the nodes' code.
package struct Schedule: Hashable, Sendable {
    package var setup: AttachSetup
    package var commands: [ClusterCommand]

    package init(_ setup: AttachSetup, commands: [ClusterCommand] = []) {
        (self.setup, self.commands) = (setup, commands)
    }

    /// The latest stage of the lab that it makes use of.
    package var stage: Stage {
        let stages: [Stage] = commands.map { command in
            switch command {
            case .compact: .snapshots
            case .restart: .persistence
            case .propose, .burst, .stabilize(_, commits: true), .recover(commits: true):
                .replication
            default: .elections
            }
        }
        return setup.snapshotEvery > 0 ? .snapshots : stages.max() ?? .elections
    }

    /// - Parameter extendingLast: whether it is a `run` that only makes the last one longer.
    package mutating func append(_ command: ClusterCommand, extendingLast: Bool) {
        guard extendingLast, case .run(let time, let group) = commands.last,
            case .run(let more, _) = command
        else { return commands.append(command) }
        commands[commands.count - 1] = .run(milliseconds: time + more, among: group)
    }

    package var hasPause: Bool { commands.contains { if case .pause = $0 { true } else { false } } }

    /// The schedule as text: the `cluster` line and then the commands.
    package var lines: [String] { [setup.description] + commands.map(\.description) }
}

import RaftCore
import RaftStore

/// All settings of a cluster. The initial values are the script language's defaults.
public struct Options: Hashable, Sendable {
    /// How long one tick of a node's logical clock takes.
    public var tick = Duration.milliseconds(10)
    /// The options for every node; `raft(isTimed:)` adds those that depend on the engine and pace.
    package var raft = RaftOptions()
    /// How long a message takes, drawn at random for each message.
    public var latency = DurationRange(low: .milliseconds(2), high: .milliseconds(8))
    /// Messages lost, in parts per million.
    public var loss = 0
    /// Messages that arrive twice, in parts per million.
    public var duplicate = 0
    /// How long a synced write takes; zero: writes finish at once.
    public var disk = DurationRange(low: .milliseconds(1), high: .milliseconds(2))
    /// Whether messages are stepped while a write is in progress, as with etcd's asynchronous
    /// storage, or wait for its end, as in TinyKV.
    public var async = false
    /// Whether clients number their requests, so that a late copy changes nothing (§8, D §6.3).
    public var sessions = true
    /// Whether a removed peer is destroyed, as in TinyKV, instead of running on as a non-voter.
    public var destroy = false
    /// For how many entries the session of an idle client is kept.
    public var remember = ClientSessions.lifetime
    /// Bytes per virtual second that a link carries; 0: no limit.
    public var bandwidth: ByteCount = 0
    /// Messages that arrive damaged, in parts per million: the receiver's checksum drops them.
    public var corrupt = 0
    /// Whether the messages of a link arrive in the order in which they left, as over TCP.
    public var ordered = false
    /// How many applied entries the log may hold before it is compacted.
    public var gcLimit = 32
    /// How often a leader checks whether its log has grown beyond `gcLimit`; zero: never.
    public var gcTick = Duration.milliseconds(100)
    /// Bytes in one chunk of a snapshot.
    public var chunk = 4 << 10
    /// Whether the key-value state survives a crash or is rebuilt.
    public var machine = Machine.durable
    /// The keys that the region of this cluster holds.
    public var region = KeyRange.all
    /// The log position of the first snapshot, from which a cluster starts.
    public var start = Position.zero
    /// The engine version; nil stands for the newest. See `Session.settleEngine` for older files.
    public var engine: Engine? {
        didSet { raft.switches = rules.switches(in: actualEngine) }
    }
    /// The engine that a cluster with these options runs on.
    package var actualEngine: Engine { engine ?? .newest }
    public var speed = Speed.auto
    public var detail = Detail.story
    public var words = Wording.paper
    /// The pace that `set` has chosen, auto or manual; nil keeps that of the `cluster` line.
    package var pace: Pace?
    /// The rule set, which also provides the defaults of the other options.
    package private(set) var rules = RuleSet.default

    public init() {}

    /// The defaults under a rule set.
    /// - Parameter version: the engine whose defaults are meant; it does not set `engine`.
    package init(rules: RuleSet, asOf version: Engine? = nil) {
        self.rules = rules
        let version: Engine = version ?? .newest
        raft.switches = rules.switches(in: version)
        switch rules {
        case .default, .etcd: break
        case .paper:
            (noop, forward, stepdown, machine) = (false, false, true, .volatile)
            if version.hasRefinedRuleSets { entries = 0 }
        case .tinykv:
            (start, entries, words) = (Position(index: 5, term: 5), 0, .tinykv)
            if version.followsTinyKVLoop { forward = false }
        }
    }

    /// These options under another rule set. An option keeps its value if it is in `explicit` or
    /// differs from its current default.
    package func under(_ rules: RuleSet, keeping explicit: Set<String> = []) -> Options {
        over(Options(rules: rules, asOf: engine), keeping: explicit)
    }

    /// These options on another engine, whose defaults may differ; see `under`.
    package func on(_ engine: Engine, keeping explicit: Set<String>) -> Options {
        var result = over(Options(rules: rules, asOf: engine), keeping: explicit)
        result.engine = engine
        return result
    }

    private func over(_ defaults: Options, keeping explicit: Set<String>) -> Options {
        var result = defaults
        for row in OptionRow.table where explicit.contains(row.name) || !row.isDefault(in: self) {
            row.write(&result, row.read(self))
        }
        return result
    }

    /// The options of a cluster started interactively: links keep messages in order, like real
    /// ones. Scripts name their own options, so they still run as they were written.
    public static var ofNewSession: Options {
        var options = Options()
        options.ordered = true
        return options
    }

    /// The defaults that the first recordings assume. Their `cluster` lines list only what differs
    /// from these values, so they must stay the same even if the defaults change.
    package static let firstRecordingDefaults: Options = {
        var options = Options()
        options.tick = .milliseconds(10)
        options.raft = RaftOptions(
            heartbeatTicks: 5, electionTicks: 15, preVote: false, checkQuorum: false,
            forwardsProposals: true, maxEntries: 64, maxInflight: 256, appendsEmptyEntry: true,
            reads: .quorum, stepsDownOnRemoval: false)
        (options.raft.writes, options.destroy) = (1, false)
        options.latency = DurationRange(low: .milliseconds(2), high: .milliseconds(8))
        (options.loss, options.duplicate, options.corrupt, options.bandwidth) = (0, 0, 0, 0)
        options.disk = DurationRange(low: .milliseconds(1), high: .milliseconds(2))
        (options.async, options.ordered) = (false, false)
        options.remember = 10_000
        (options.gcLimit, options.gcTick) = (32, .milliseconds(100))
        (options.chunk, options.machine) = (4 << 10, .durable)
        (options.region, options.start) = (.all, .zero)
        (options.speed, options.detail, options.words) = (.auto, .story, .paper)
        return options
    }()
}

/// Where the key-value state lives.
public enum Machine: String, Hashable, Sendable, CaseIterable {
    /// On disk with its applied index, as in TinyKV.
    case durable
    /// In memory: after a crash it is rebuilt from the snapshot and the log, as in MIT's 6.5840.
    case volatile
}

/// What happens when an election timer runs out.
public enum TimeoutMode: String, Hashable, Sendable, CaseIterable {
    /// The node starts an election.
    case auto
    /// The node waits until it is told to campaign. Every other timer works as usual.
    case manual
}

/// Options that cannot be combined.
public enum OptionConflict: Error, Hashable, Sendable {
    /// Followers would campaign between two heartbeats.
    case timeouts(heartbeat: Int, election: Int)
    /// The record that a peer was destroyed is stored on disk with the applied state.
    case destroyNeedsDisk
}

/// The playback speed: virtual time per real time.
public enum Speed: Hashable, Sendable {
    /// Slow while there is something to see, faster while there is not.
    case auto
    /// `25x`: this many times faster than real time, 1 to 1,000.
    case times(Int)
    /// `1/25`: this many times slower, 2 to 100,000.
    case fraction(Int)
}

extension Speed: CustomStringConvertible {
    public var description: String {
        switch self {
        case .auto: "auto"
        case .times(let factor): "\(factor)x"
        case .fraction(let divisor): "1/\(divisor)"
        }
    }
}

/// How fine-grained a step on the screen is.
public enum Detail: String, Hashable, Sendable, CaseIterable {
    /// Role changes, rejections, commits, conflicts and snapshots.
    case story
    case messages
    /// Also persist, send, apply, advance and syncs.
    case phases
}

/// Whose terminology the screen uses: AppendEntries, MsgApp or MsgAppend.
public enum Wording: String, Hashable, Sendable, CaseIterable {
    case paper, etcd, tinykv
}

extension Options {
    /// The options that each Raft module in this cluster gets.
    func raft(isTimed: Bool) -> RaftOptions {
        var result = raft
        result.mistakes = actualEngine.mistakes
        result.makesSnapshots = isTimed
        return result
    }

    /// Whether the rule set has the mechanism that `bug` breaks.
    package func allows(_ bug: Bug) -> Bool {
        switch bug {
        case .heartbeatCommitUncapped: !raft.switches.contains(.emptyAppendHeartbeats)
        case .windowIgnored: !raft.switches.contains(.nextOnReply)
        case .commitNotPersisted: !raft.switches.contains(.volatileCommit)
        case .dataAndAppliedIndexInTwoBatches, .appliedIndexNeverPersisted, .writeBatchWrittenTwice:
            machine == .durable || Options(rules: rules).machine == .durable
        default: true
        }
    }

    /// Whether messages are stepped while a write is in progress.
    var stepsWhileBusy: Bool { async || raft.writes > 1 }
}

/// The Raft options under their names in scripts; see `RaftOptions` for their meaning.
extension Options {
    public var heartbeat: Int {
        get { raft.heartbeatTicks }
        set { raft.heartbeatTicks = newValue }
    }
    public var election: Int {
        get { raft.electionTicks }
        set { raft.electionTicks = newValue }
    }
    public var timeouts: TimeoutMode {
        get { raft.holdsElectionTimer ? .manual : .auto }
        set { raft.holdsElectionTimer = newValue == .manual }
    }
    public var writes: Int {
        get { raft.writes }
        set { raft.writes = newValue }
    }
    public var prevote: Bool {
        get { raft.preVote }
        set { raft.preVote = newValue }
    }
    public var checkquorum: Bool {
        get { raft.checkQuorum }
        set { raft.checkQuorum = newValue }
    }
    package var sticky: Bool {
        get { raft.isSticky }
        set { raft.isSticky = newValue }
    }
    package var resend: Bool {
        get { raft.resendsVotes }
        set { raft.resendsVotes = newValue }
    }
    public var noop: Bool {
        get { raft.appendsEmptyEntry }
        set { raft.appendsEmptyEntry = newValue }
    }
    public var forward: Bool {
        get { raft.forwardsProposals }
        set { raft.forwardsProposals = newValue }
    }
    public var reads: ReadMode {
        get { raft.reads }
        set { raft.reads = newValue }
    }
    public var stepdown: Bool {
        get { raft.stepsDownOnRemoval }
        set { raft.stepsDownOnRemoval = newValue }
    }
    public var entries: Int {
        get { raft.maxEntries }
        set { raft.maxEntries = newValue }
    }
    public var inflight: Int {
        get { raft.maxInflight }
        set { raft.maxInflight = newValue }
    }
}

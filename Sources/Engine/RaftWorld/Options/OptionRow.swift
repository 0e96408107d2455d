import RaftCore
import RaftStore

/// An accessor for one stored property of a value. Key paths would need the whole runtime library,
/// which is not available when the engine runs in a web page.
typealias FieldAccessor<Whole, Part> = @Sendable (inout Whole, (inout Part) -> Void) -> Void

func part<Whole, Part>(_ field: FieldAccessor<Whole, Part>, of whole: Whole) -> Part {
    var (whole, found) = (whole, Part?.none)
    field(&whole) { found = $0 }
    guard let found else { preconditionFailure("a field that hands nothing over") }
    return found
}

/// One option: its name and its allowed values. The parser, the printer, `:help` and the README's
/// table are built from these rows; the catalog holds the descriptions.
public struct OptionRow: Sendable {
    public let name: String
    /// Whether `set` may change it while the cluster runs.
    public let mayChange: Bool
    package let kind: OptionKind
    package let read: @Sendable (Options) -> OptionValue
    package let write: @Sendable (inout Options, OptionValue) -> Void

    /// The value as text, such as `2ms..8ms`.
    public func text(in options: Options) -> String { read(options).description }

    /// The default value as text.
    public var defaultText: String { text(in: Options()) }

    /// Whether the option has the default value of the rule set.
    package func isDefault(in options: Options) -> Bool {
        read(options) == read(Options(rules: options.rules, asOf: options.engine))
    }

    /// Options that affect only the display, not the simulation.
    package static let displayOptionNames = ["speed", "detail", "words"]

    /// Newer options. They enter the digest only when changed, so older digests stay valid.
    static let newerOptionNames = [
        "ordered", "reads", "stepdown", "destroy", "writes", "remember", "sticky", "resend",
        "timeouts",
    ]

    public static func named(_ name: String) -> OptionRow? { table.first { $0.name == name } }

    /// The pace of a running cluster. It is not in `table`, because the `cluster` line has a
    /// setting of its own with that name.
    package static let pace = OptionRow(
        "pace", { $1(&$0.pace) }, .pace, wrap: { .pace($0) },
        unwrap: { if case .pace(let value) = $0 { .some(value) } else { nil } })

    /// Every row in which the options of one run can differ.
    package static let tableWithPace: [OptionRow] = table + [pace]

    private init<Value>(
        _ name: String, _ field: @escaping FieldAccessor<Options, Value>, _ kind: OptionKind,
        mayChange: Bool = true, wrap: @escaping @Sendable (Value) -> OptionValue,
        unwrap: @escaping @Sendable (OptionValue) -> Value?
    ) {
        self.name = name
        self.mayChange = mayChange
        self.kind = kind
        read = { wrap(part(field, of: $0)) }
        write = { options, value in
            guard let value = unwrap(value) else {
                preconditionFailure("option \(name) cannot hold \(value)")
            }
            field(&options) { $0 = value }
        }
    }

    /// Every option, in the order in which it is printed.
    public static let table: [OptionRow] = [
        span("tick", { $1(&$0.tick) }, .duration(low: .microseconds(1), high: .seconds(60))),
        number("heartbeat", { $1(&$0.raft.heartbeatTicks) }, 1...1_000_000),
        number("election", { $1(&$0.raft.electionTicks) }, 2...1_000_000),
        OptionRow(
            "timeouts", { $1(&$0.timeouts) }, .timeouts, wrap: { .timeouts($0) },
            unwrap: { if case .timeouts(let value) = $0 { value } else { nil } }),
        range("latency", { $1(&$0.latency) }),
        share("loss", { $1(&$0.loss) }),
        share("duplicate", { $1(&$0.duplicate) }),
        size("bandwidth", { $1(&$0.bandwidth) }, 0...(1 << 40)),
        share("corrupt", { $1(&$0.corrupt) }),
        flag("ordered", { $1(&$0.ordered) }),
        range("disk", { $1(&$0.disk) }),
        flag("async", { $1(&$0.async) }),
        number("writes", { $1(&$0.raft.writes) }, 1...1_000),
        flag("prevote", { $1(&$0.raft.preVote) }),
        flag("checkquorum", { $1(&$0.raft.checkQuorum) }),
        flag("sticky", { $1(&$0.raft.isSticky) }),
        flag("resend", { $1(&$0.raft.resendsVotes) }),
        flag("noop", { $1(&$0.raft.appendsEmptyEntry) }),
        flag("forward", { $1(&$0.raft.forwardsProposals) }),
        OptionRow(
            "reads", { $1(&$0.raft.reads) }, .reads, wrap: { .reads($0) },
            unwrap: { if case .reads(let value) = $0 { value } else { nil } }),
        flag("stepdown", { $1(&$0.raft.stepsDownOnRemoval) }),
        flag("destroy", { $1(&$0.destroy) }),
        flag("sessions", { $1(&$0.sessions) }),
        number("remember", { $1(&$0.remember) }, 1...1_000_000, mayChange: false),
        number("entries", { $1(&$0.raft.maxEntries) }, 0...1_000_000),
        number("inflight", { $1(&$0.raft.maxInflight) }, 1...1_000_000),
        number("gc-limit", { $1(&$0.gcLimit) }, 1...1_000_000),
        span("gc-tick", { $1(&$0.gcTick) }, .duration(low: .zero, high: .seconds(3_600))),
        OptionRow(
            "chunk", { $1(&$0.chunk) }, .size(1...(64 << 20)), wrap: { .size(ByteCount($0)) },
            unwrap: { if case .size(let value) = $0 { Int(exactly: value) } else { nil } }),
        OptionRow(
            "machine", { $1(&$0.machine) }, .machine, mayChange: false,
            wrap: { .machine($0) },
            unwrap: { if case .machine(let value) = $0 { value } else { nil } }),
        OptionRow(
            "region", { $1(&$0.region) }, .keys, mayChange: false,
            wrap: { .keys($0) },
            unwrap: { if case .keys(let value) = $0 { value } else { nil } }),
        OptionRow(
            "start", { $1(&$0.start) }, .start, mayChange: false,
            wrap: { .start($0) },
            unwrap: { if case .start(let value) = $0 { value } else { nil } }),
        OptionRow(
            "engine", { $1(&$0.engine) }, .engine, mayChange: false,
            wrap: { .engine($0) },
            unwrap: { if case .engine(let value) = $0 { value } else { nil } }
        ),
        OptionRow(
            "speed", { $1(&$0.speed) }, .speed, wrap: { .speed($0) },
            unwrap: { if case .speed(let value) = $0 { value } else { nil } }),
        OptionRow(
            "detail", { $1(&$0.detail) }, .detail,
            wrap: { .detail($0) },
            unwrap: { if case .detail(let value) = $0 { value } else { nil } }),
        OptionRow(
            "words", { $1(&$0.words) }, .words,
            wrap: { .words($0) },
            unwrap: { if case .words(let value) = $0 { value } else { nil } }),
    ]
}

/// Helpers that build the rows for each type of value.
extension OptionRow {
    /// Whether an engine has this option. The digests of the others leave it out.
    func exists(in engine: Engine) -> Bool {
        engine.hasSessions || name != "sessions" && name != "engine"
    }

    private static func span(
        _ name: String, _ field: @escaping FieldAccessor<Options, Duration>,
        _ kind: OptionKind
    ) -> OptionRow {
        OptionRow(
            name, field, kind, wrap: { .duration($0) },
            unwrap: { if case .duration(let value) = $0 { value } else { nil } })
    }

    private static func range(
        _ name: String, _ field: @escaping FieldAccessor<Options, DurationRange>
    ) -> OptionRow {
        OptionRow(
            name, field, .range, wrap: { .range($0) },
            unwrap: { if case .range(let value) = $0 { value } else { nil } })
    }

    private static func number(
        _ name: String, _ field: @escaping FieldAccessor<Options, Int>,
        _ range: ClosedRange<Int>, mayChange: Bool = true
    ) -> OptionRow {
        OptionRow(
            name, field, .number(range), mayChange: mayChange, wrap: { .number($0) },
            unwrap: { if case .number(let value) = $0 { value } else { nil } })
    }

    private static func size(
        _ name: String, _ field: @escaping FieldAccessor<Options, ByteCount>,
        _ range: ClosedRange<ByteCount>
    ) -> OptionRow {
        OptionRow(
            name, field, .size(range), wrap: { .size($0) },
            unwrap: { if case .size(let value) = $0 { value } else { nil } })
    }

    private static func share(
        _ name: String, _ field: @escaping FieldAccessor<Options, Int>
    ) -> OptionRow {
        OptionRow(
            name, field, .share, wrap: { .share($0) },
            unwrap: { if case .share(let value) = $0 { value } else { nil } })
    }

    private static func flag(
        _ name: String, _ field: @escaping FieldAccessor<Options, Bool>
    ) -> OptionRow {
        OptionRow(
            name, field, .flag, wrap: { .flag($0) },
            unwrap: { if case .flag(let value) = $0 { value } else { nil } })
    }
}

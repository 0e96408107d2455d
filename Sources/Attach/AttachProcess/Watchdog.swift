import AttachCore

/// What the watchdog looks at. Each value is nil if the system does not report it.
protocol WatchedProcess {
    var cpuNanoseconds: Int? { get }
    var residentBytes: Int? { get }
    /// Whether one of its threads runs or waits for a processor.
    var isRunnable: Bool? { get }
}

/// Decides when a request has gone wrong. It measures the adapter's CPU time rather than the time
/// of day, so that a busy machine does not make correct code look stuck.
struct Watchdog {
    enum Verdict: Equatable {
        case problem(NodeProblem.Kind)
        /// There was no answer for this long, and the system does not report enough to say why.
        case cannotTell(seconds: Int)
    }

    /// The milliseconds between checks.
    static let interval: Int32 = 50
    static let outputLimit = 8 << 20
    private static let memoryLimit = 1 << 30
    private static let checksPerSecond = 1_000 / Int(interval)

    private let cpuLimit: Int
    /// After how many checks without progress the adapter counts as blocked. Checks are counted,
    /// because the clock also advances while Raftarium is suspended.
    private let idleLimit: Int
    /// How long to wait if progress cannot be measured. A slow request needs time to finish, but
    /// a leak may be filling the memory unseen.
    private let unmeasuredSeconds: Int
    private var lastCheck: ContinuousClock.Instant?
    private var firstCPU: Int?
    /// The CPU time at which the current idle period began.
    private var idleCPU = 0
    private var idleChecks = 0

    /// - Parameter isStarting: whether this is the greeting, before which an adapter may have to
    ///   compile or to study the implementation.
    /// - Parameter isTraced: whether the request is traced, which makes it many times slower.
    init(isStarting: Bool, isTraced: Bool = false) {
        cpuLimit = (isStarting ? 30 : isTraced ? 5 : 1) * 1_000_000_000
        idleLimit = (isStarting ? 60 : 3) * Watchdog.checksPerSecond
        unmeasuredSeconds = isStarting ? 60 : 10
    }

    /// Whether the adapter has now been idle for as long as any request may take.
    var hasJustBecomeIdle: Bool { idleChecks == 3 * Watchdog.checksPerSecond }

    static func usesTooMuchMemory(_ child: some WatchedProcess) -> Bool {
        child.residentBytes ?? 0 > memoryLimit
    }

    /// Call this at least once in each `interval` while there is no answer.
    /// - Returns: nil if the request may continue.
    mutating func check(
        _ child: some WatchedProcess, printed: Int, at now: ContinuousClock.Instant = .now
    ) -> Verdict? {
        if printed > Watchdog.outputLimit { return .problem(.flood) }
        if lastCheck == nil { lastCheck = now }
        guard let last = lastCheck, now - last >= .milliseconds(Watchdog.interval) else {
            return nil
        }
        lastCheck = now
        if Watchdog.usesTooMuchMemory(child) { return .problem(.memory) }
        idleChecks += 1
        guard let cpu = child.cpuNanoseconds else { return verdictWithoutData }
        if firstCPU == nil { (firstCPU, idleCPU) = (cpu, cpu) }
        if cpu - (firstCPU ?? cpu) > cpuLimit {
            // A loop that prints or allocates is better described by that.
            if printed > Watchdog.outputLimit / 8 { return .problem(.flood) }
            return .problem(child.residentBytes ?? 0 > Watchdog.memoryLimit / 4 ? .memory : .loop)
        }
        // Timers and the runtime use a little CPU time even in a blocked process.
        if cpu - idleCPU > 100_000_000 { (idleCPU, idleChecks) = (cpu, 1) }
        guard idleChecks > idleLimit else { return nil }
        // On an overloaded machine, a process can wait for seconds without being blocked.
        guard let isRunnable = child.isRunnable else { return verdictWithoutData }
        return isRunnable ? nil : .problem(.deadlock)
    }

    private var verdictWithoutData: Verdict? {
        idleChecks > unmeasuredSeconds * Watchdog.checksPerSecond
            ? .cannotTell(seconds: unmeasuredSeconds) : nil
    }
}

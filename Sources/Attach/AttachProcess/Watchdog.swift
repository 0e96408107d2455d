import AttachCore

/// What the watchdog looks at.
protocol WatchedProcess {
    var cpuNanoseconds: Int? { get }
    var residentBytes: Int? { get }
    /// Whether one of its threads runs or waits for a processor.
    var isRunnable: Bool { get }
}

extension ChildProcess: WatchedProcess {
    var isRunnable: Bool { RunningThread(of: id) != nil }
}

/// Decides when a request has gone wrong. It measures the adapter's CPU time rather than the time
/// of day, so that a busy machine does not make correct code look stuck.
struct Watchdog {
    /// The milliseconds between checks.
    static let interval: Int32 = 50
    static let outputLimit = 8 << 20
    private static let memoryLimit = 1 << 30

    private let cpuLimit: Int
    /// After how many checks without progress the adapter counts as blocked. Checks are counted,
    /// because the clock also advances while Raftarium is suspended.
    private let idleLimit: Int
    private var lastCheck: ContinuousClock.Instant?
    private var firstCPU: Int?
    /// The CPU time at which the current idle period began.
    private var idleCPU = 0
    private var idleChecks = 0

    /// - Parameter isStarting: whether this is the greeting, before which an adapter may have to
    ///   compile or to study the implementation.
    init(isStarting: Bool) {
        cpuLimit = (isStarting ? 30 : 1) * 1_000_000_000
        idleLimit = (isStarting ? 60_000 : 3_000) / Int(Watchdog.interval)
    }

    /// Whether the adapter has now been idle for as long as any request may take.
    var hasJustBecomeIdle: Bool { idleChecks == 3_000 / Int(Watchdog.interval) }

    static func usesTooMuchMemory(_ child: some WatchedProcess) -> Bool {
        child.residentBytes ?? 0 > memoryLimit
    }

    /// Call this at least once in each `interval` while there is no answer.
    mutating func check(_ child: some WatchedProcess, printed: Int) -> NodeProblem.Kind? {
        if printed > Watchdog.outputLimit { return .flood }
        let now = ContinuousClock.now
        if lastCheck == nil { lastCheck = now }
        guard let last = lastCheck, now - last >= .milliseconds(Watchdog.interval) else {
            return nil
        }
        lastCheck = now
        if Watchdog.usesTooMuchMemory(child) { return .memory }
        let cpu = child.cpuNanoseconds ?? 0
        if firstCPU == nil { (firstCPU, idleCPU) = (cpu, cpu) }
        if cpu - (firstCPU ?? cpu) > cpuLimit {
            // A loop that prints or allocates is better described by that.
            if printed > Watchdog.outputLimit / 8 { return .flood }
            return child.residentBytes ?? 0 > Watchdog.memoryLimit / 4 ? .memory : .loop
        }
        // Timers and the runtime use a little CPU time even in a blocked process.
        if cpu - idleCPU > 100_000_000 { (idleCPU, idleChecks) = (cpu, 0) }
        idleChecks += 1
        // On an overloaded machine, a process can wait for seconds without being blocked.
        return idleChecks > idleLimit && !child.isRunnable ? .deadlock : nil
    }
}

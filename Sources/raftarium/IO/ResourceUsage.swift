import Platform
import RaftSim
import Synchronization

/// Microseconds of real time since an arbitrary starting point.
func realMicroseconds() -> Int { nanoseconds(CLOCK_MONOTONIC) / 1_000 }

/// The same, as the screen counts it.
func realClock() -> Int64 { Int64(realMicroseconds()) }

/// CPU time of this process so far.
func cpuNanoseconds() -> Int { nanoseconds(CLOCK_PROCESS_CPUTIME_ID) }

/// The CPU time of this process and of its children that have ended, in seconds.
func cpuSecondsWithChildren() -> Double {
    var usage = tms()
    times(&usage)
    let ticks = usage.tms_utime + usage.tms_stime + usage.tms_cutime + usage.tms_cstime
    return Double(ticks) / Double(sysconf(Int32(_SC_CLK_TCK)))
}

private func nanoseconds(_ clock: clockid_t) -> Int {
    var time = timespec()
    clock_gettime(clock, &time)
    return Int(time.tv_sec) * 1_000_000_000 + Int(time.tv_nsec)
}

/// Measures the process's memory for the limit on scripts.
///
/// The engine's own estimate can be off by a factor of four in either direction, because copies of
/// the world share most of their data.
enum ProcessMemory {
    /// Set by `main`. In a test process, other tests' memory would count as the script's.
    static let isMeasured = Atomic(false)

    /// The limits for a script that starts now.
    /// - Parameter printsJSON: whether the events are printed as JSON, which doubles the memory.
    static func scriptLimits(printsJSON: Bool) -> HistoryLimits {
        var limits = HistoryLimits.ofText
        guard isMeasured.load(ordering: .relaxed) else { return limits }
        // A peak that an earlier script reached does not count against this one.
        let earlier = peak + 32 << 20
        limits.gauge = MemoryGauge {
            let bytes = peak
            return bytes > earlier ? bytes * (printsJSON ? 2 : 1) : 0
        }
        return limits
    }

    /// A memory size from `/proc/self/status`; nil if the system does not report it.
    static func kibibytes(_ field: String) -> Int? {
        let status = try? String(contentsOfFile: "/proc/self/status", encoding: .utf8)
        let line = status?.split(separator: "\n").first { $0.hasPrefix(field + ":") }
        return line.flatMap { Int($0.filter(\.isNumber)) }
    }

    /// The peak resident size in bytes.
    private static var peak: Int {
        var usage = rusage()
        // RUSAGE_SELF has another type in each C library.
        getrusage(0, &usage)
        return peak(usage)
    }

    static func peak(_ usage: rusage) -> Int {
        #if canImport(Darwin)
            return usage.ru_maxrss
        #else
            return usage.ru_maxrss << 10
        #endif
    }
}

extension Raftarium {
    /// The running program's file.
    static var path: String {
        #if canImport(Darwin)
            let path = Bundle.main.executableURL?.resolvingSymlinksInPath().path
        #else
            let path = try? FileManager.default.destinationOfSymbolicLink(atPath: "/proc/self/exe")
        #endif
        return path ?? CommandLine.arguments[0]
    }
}

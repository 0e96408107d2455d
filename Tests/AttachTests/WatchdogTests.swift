import AttachCore
import Testing

@testable import AttachProcess

@Suite("The watchdog")
struct WatchdogTests {
    private struct Usage: WatchedProcess {
        var cpuNanoseconds: Int? = 0
        var residentBytes: Int? = 0
        var isRunnable: Bool? = false
    }

    /// Watches a request for up to a minute, and returns the first verdict and its second.
    private func watch(_ usage: (_ milliseconds: Int) -> Usage) -> (Watchdog.Verdict?, Int) {
        var watchdog = Watchdog(isStarting: false)
        let start = ContinuousClock.now
        for time in stride(from: 0, to: 60_000, by: Int(Watchdog.interval)) {
            let verdict = watchdog.check(usage(time), printed: 0, at: start + .milliseconds(time))
            if let verdict { return (verdict, time / 1_000) }
        }
        return (nil, 60)
    }

    @Test("a deadlock, a loop and a leak are told apart")
    func problems() {
        #expect(watch { _ in Usage() } == (.problem(.deadlock), 3))
        #expect(watch { Usage(cpuNanoseconds: $0 * 1_000_000) } == (.problem(.loop), 1))
        #expect(watch { Usage(residentBytes: $0 << 20) } == (.problem(.memory), 1))
    }

    @Test("a process that waits for a processor is not blocked")
    func overloadedMachine() {
        #expect(watch { Usage(isRunnable: $0 < 30_000) } == (.problem(.deadlock), 30))
    }

    @Test("without CPU time or thread states, it waits longer and accuses nobody")
    func missingData() {
        let nothing = Usage(cpuNanoseconds: nil, residentBytes: nil, isRunnable: nil)
        for usage in [nothing, Usage(cpuNanoseconds: nil), Usage(isRunnable: nil)] {
            #expect(watch { _ in usage } == (.cannotTell(seconds: 10), 10))
        }
    }

    @Test("the data that there is still counts")
    func partialData() {
        let leak = watch { Usage(cpuNanoseconds: nil, residentBytes: $0 << 20, isRunnable: nil) }
        let loop = watch { Usage(cpuNanoseconds: $0 << 20, residentBytes: nil, isRunnable: nil) }
        #expect(leak.0 == .problem(.memory) && loop.0 == .problem(.loop))
    }

    @Test("this system reports on a process until it has ended")
    func realProcess() throws {
        let child = try ChildProcess(["sh", "-c", "echo; read -r _"])
        var output: [UInt8] = []
        #expect(output.appendRead(from: child.output) == 1)
        let usage = child.usage
        #expect(try #require(usage.cpuNanoseconds) < 1_000_000_000)
        #expect(try #require(usage.residentBytes) < 1 << 30)
        #expect(usage.isRunnable != nil)
        child.end()
        #expect(usage.residentBytes == nil && usage.isRunnable == nil)
    }
}

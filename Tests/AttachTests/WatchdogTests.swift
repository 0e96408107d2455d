import AttachCore
import Testing

@testable import AttachProcess

@Suite("The watchdog")
struct WatchdogTests {
    /// A process that gets no CPU time.
    private struct Stalled: WatchedProcess {
        let cpuNanoseconds: Int? = 0
        let residentBytes: Int? = 0
        let isRunnable: Bool
    }

    @Test("a process that waits for a processor is not blocked")
    func overloadedMachine() async throws {
        var watchdog = Watchdog(isStarting: false)
        // The limit is 60 checks.
        for _ in 0..<65 {
            #expect(watchdog.check(Stalled(isRunnable: true), printed: 0) == nil)
            try await Task.sleep(for: .milliseconds(Watchdog.interval))
        }
        #expect(watchdog.check(Stalled(isRunnable: false), printed: 0) == .deadlock)
    }
}

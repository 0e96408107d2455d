import Dispatch
import Platform
import RaftTrials
import Synchronization

extension ParallelExecutor {
    /// - Parameter requested: the number of threads; nil for one per core.
    static func threads(_ requested: Int? = nil) -> ParallelExecutor {
        let count = requested ?? ProcessInfo.processInfo.activeProcessorCount
        return ParallelExecutor(size: count) { jobs, work in
            let next = Atomic(0)
            DispatchQueue.concurrentPerform(iterations: min(count, jobs)) { _ in
                while case let job = next.add(1, ordering: .relaxed).oldValue, job < jobs {
                    work(job)
                }
            }
        }
    }

    /// The results in job order. Jobs that have not started when the user interrupts are skipped.
    func mapUntilInterrupted<Result: Sendable>(
        jobs: Int, _ work: @Sendable (Int) -> Result
    ) -> [Result] {
        map(jobs: jobs) { Interruption.isRequested ? nil : work($0) }.compactMap(\.self)
    }
}

/// Turns ctrl-c and SIGTERM into a request to stop, so that long work can report what it has.
enum Interruption {
    /// The signal that arrived; 0 if none did.
    private static let received = Atomic<Int32>(0)

    static var isRequested: Bool { received.load(ordering: .relaxed) != 0 }

    /// Catches the signals while `body` runs.
    static func catching<Result>(
        _ signals: [Int32] = [SIGINT, SIGTERM], _ body: () throws -> Result
    ) rethrows -> Result {
        let before = signals.map { number in
            signal(number) { Interruption.received.store($0, ordering: .relaxed) }
        }
        defer {
            for (number, handler) in zip(signals, before) { signal(number, handler) }
            received.store(0, ordering: .relaxed)
        }
        return try body()
    }

    /// Ends the program with the signal that arrived, so that its caller sees the interruption.
    static func exitIfRequested() {
        let number = received.load(ordering: .relaxed)
        guard number != 0 else { return }
        flushOutput()
        printError(say("cli.fuzz.interrupted"))
        signal(number, SIG_DFL)
        raise(number)
    }
}

/// Calls `isDone`, which runs one piece of a search, until it returns true, time runs out, or the
/// user interrupts. The caller then reports the results so far.
func searchUntilInterrupted(seconds: Int?, _ isDone: (ProgressLine) -> Bool) {
    let progress = ProgressLine(after: 300_000)
    let end = seconds.map { realMicroseconds() + $0 * 1_000_000 } ?? .max
    Interruption.catching {
        while !isDone(progress), !Interruption.isRequested, realMicroseconds() < end {}
    }
    progress.end()
}

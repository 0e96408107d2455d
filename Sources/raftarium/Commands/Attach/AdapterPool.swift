import AttachCore
import AttachProcess
import AttachTrials
import Localization
import Narrators
import Platform
import RaftTrials
import Synchronization

/// Several processes of one adapter, each of which is used by one thread at a time.
final class AdapterPool: Sendable {
    /// A job takes an adapter for itself, so no two threads ever use the same one.
    nonisolated(unsafe) private let adapters: [AdapterProcess]

    /// - Parameter jobs: nil for one per core, if the adapter allows several processes.
    init(_ first: AdapterProcess, jobs: Int?) throws(AttachTargetError) {
        let cores = ProcessInfo.processInfo.activeProcessorCount
        var adapters = [first]
        while adapters.count < min(jobs ?? (first.greeting.isParallel ? cores : 1), cores) {
            do { adapters.append(try first.sibling()) } catch { throw AttachTargetError(error) }
        }
        self.adapters = adapters
    }

    /// The CPU time of Raftarium and the adapters together.
    var cpuSeconds: Double {
        Double(adapters.reduce(cpuNanoseconds()) { $0 + $1.cpuNanoseconds }) / 1e9
    }

    /// Runs seeds until the tally needs no more, the time is up, or the user interrupts.
    func fuzz(with fuzzer: AttachFuzzer, _ search: AttachRun.Search) throws(AttachTargetError)
        -> FuzzTally
    {
        let errors = Mutex<[(run: Int, error: AdapterError)]>([])
        let tally = Mutex(FuzzTally(runs: search.runs, keepsGoing: search.keepsGoing))
        let end = search.microseconds.map { realMicroseconds() + $0 } ?? .max
        forEachAdapter { adapter, isFirst in
            let progress = isFirst ? ProgressLine(after: 300_000) : nil
            var (number, checks, isAbandoned) = (0, 0, false)
            let tree = AnswerTree(adapter, reusesAnswers: false) {
                checks += 1
                isAbandoned =
                    Interruption.isRequested || realMicroseconds() > end
                    || checks % 64 == 0 && !tally.withLock { $0.needs(run: number) }
                return isAbandoned
            }
            while !isAbandoned, let next = tally.withLock({ $0.claim() }) {
                number = next
                let run = fuzzer.run(
                    seed: search.firstSeed &+ next, on: tree, keepsGoing: search.keepsGoing)
                if let error = adapter.takeError() {
                    errors.withLock { $0.append((next, error)) }
                    tally.withLock { $0.end(after: next) }
                }
                let (runs, steps) = tally.withLock { tally in
                    if !isAbandoned || !run.failures.isEmpty { tally.add(run, number: next) }
                    return (tally.runCount, tally.stepCount)
                }
                progress?.show(say("cli.attach.progress", "runs" => runs, "steps" => steps))
            }
            progress?.end()
        }
        var result = tally.withLock { $0 }
        result.finish()
        // With one job, the search would have ended before a later run broke its adapter.
        if let first = errors.withLock({ $0.min { $0.run < $1.run } }), result.needs(run: first.run)
        {
            throw AttachTargetError(first.error)
        }
        return result
    }

    private func forEachAdapter(_ work: @Sendable (AdapterProcess, _ isFirst: Bool) -> Void) {
        _ = ParallelExecutor.threads(adapters.count).map(jobs: adapters.count) { job in
            work(adapters[job], job == 0)
        }
    }
}

import Dispatch
import Localization
import Narrators
import RaftSim
import Synchronization

/// A progress line on the terminal, shown only if the work takes a while.
final class ProgressLine {
    private let delay: Int
    private let start = realMicroseconds()
    private var shownAt = 0

    /// The minimum time between two updates, in microseconds.
    private static let interval = 100_000

    /// - Parameter delay: microseconds to wait before the line first appears.
    init(after delay: Int) { self.delay = delay }

    func show(_ text: @autoclosure () -> String) {
        let now = realMicroseconds()
        guard now - start > delay, now - shownAt > ProgressLine.interval else { return }
        shownAt = now
        showProgress(text())
    }

    /// Clears the line.
    func end() { if shownAt > 0 { showProgress(nil) } }
}

/// Shows how much of a long log has been read, until the verdict is ready.
final class ReadingProgress {
    private let line = ProgressLine(after: 1_000_000)
    /// The total size of all files in bytes; nil if any size is unknown.
    private let total: Int?
    private var count = 0

    init(of files: [LogFile]) {
        let sizes = files.map(\.size)
        total = sizes.contains(nil) ? nil : sizes.compactMap(\.self).reduce(0, +)
    }

    func advance(_ bytes: Int) {
        count += bytes
        line.show(
            total.map { say("explain.reading", "percent" => min(99, count * 100 / max(1, $0))) }
                ?? say("explain.readingOn", "size" => count / 1_000_000))
    }

    func end() { line.end() }
}

/// Shows progress on the terminal while a long script loads, until the screen can be drawn.
final class OpeningProgress {
    private let name: String
    /// The number of steps that the script's lines name, across all branches.
    private let total: Int
    private let line = ProgressLine(after: 400_000)

    init(of source: ScriptSource) {
        name = source.name
        total = source.session.stepCount
    }

    /// - Parameter steps: how many steps have run so far.
    func show(_ steps: Int) {
        let percent = total > 0 ? min(99, steps * 100 / total) : nil
        line.show(
            percent.map { say("cli.file.openingPart", "name" => name, "percent" => $0) }
                ?? say("cli.file.opening", "name" => name, "steps" => steps))
    }

    /// Clears the progress line.
    func end() { line.end() }
}

/// Shows an export's progress from another thread, because not all of the work can report any.
final class ExportProgress: Sendable {
    private let start = realMicroseconds()
    private let percent = Atomic(0)

    func report(percent: Int) { self.percent.store(percent, ordering: .relaxed) }

    /// Does work that prints nothing. The line appears once the export has taken a second.
    func showing<Result, Failure>(_ name: String, _ work: () throws(Failure) -> Result)
        throws(Failure) -> Result
    {
        let (finished, thread) = (DispatchSemaphore(value: 0), DispatchGroup())
        report(percent: 0)
        DispatchQueue.global().async(group: thread) { [self] in
            let line = ProgressLine(after: start + 1_000_000 - realMicroseconds())
            while finished.wait(timeout: .now() + 0.11) == .timedOut {
                let seconds = (realMicroseconds() - start) / 1_000_000
                let percent = min(99, percent.load(ordering: .relaxed))
                line.show(
                    percent == 0
                        ? say("cli.export.working", "name" => name, "seconds" => seconds)
                        : say(
                            "cli.export.workingPart",
                            "name" => name, "percent" => percent, "seconds" => seconds))
            }
            line.end()
        }
        defer {
            finished.signal()
            thread.wait()
        }
        return try work()
    }
}

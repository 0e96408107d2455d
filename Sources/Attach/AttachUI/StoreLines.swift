import AttachCore
import AttachReports
import LogEvents
import Narrators
import RaftCore

/// The lines of a step that concern a node's store. AttachedSessions.md describes them.
struct StoreLines {
    private let l10n: Localizer
    /// The tasks that the screen shows for each node.
    private var tasks: [NodeID: [String]] = [:]

    init(after cluster: AttachedCluster?, _ l10n: Localizer) {
        self.l10n = l10n
        for node in cluster?.allNodes ?? [] { tasks[node] = cluster?.tasks(of: node) }
    }

    /// A request as the simulator's log cells show it. An entry without one is a CompactLog.
    static func label(of request: String?) -> String {
        switch request.flatMap(ClientOperation.init) {
        case .put(let key, let value): "\(key)=\(value)"
        case .get(let key): "?\(key)"
        case .delete(let key): "-\(key)"
        case .scan: "?.."
        case nil: "gc"
        }
    }

    mutating func lines(for step: NodeStep) -> (
        request: [String], writes: [String], replies: [String]
    ) {
        let (name, report) = (step.node.traceName, step.answer.store)
        var request: [String] = []
        if case .propose(let number, let operation?) = step.request.action {
            request = ["REQUEST \(name) \(number) \(operation)"]
        }
        var writes = (report?.writes ?? []).map {
            "WRITE \(name) " + PrintedOutput.line($0.description, limit: 200)
        }
        if let report, let task = line(forTaskOf: report) { writes.append("RAN \(name) \(task)") }
        if let waiting = report?.tasks, waiting != tasks[step.node] ?? [] {
            tasks[step.node] = waiting
            writes.append(
                (["TASKS", name] + waiting.map(PrintedOutput.word)).joined(separator: " "))
        }
        let replies = (report?.replies ?? []).map { reply in
            let result = reply.values.isEmpty ? "" : " " + StoreNarrator(l10n).text(reply.values)
            let outcome = reply.error.map { "error " + PrintedOutput.line($0, limit: 120) }
            return "REPLY \(name) \(reply.command) " + (outcome ?? "ok" + result)
        }
        return (request, writes, replies)
    }

    /// Nil if no task has run, or if it has achieved nothing.
    private func line(forTaskOf report: StoreReport) -> String? {
        guard let task = report.ran else { return nil }
        guard task.name == "gc" else {
            return task.term == 0
                ? nil
                : PrintedOutput.word(task.name)
                    + " at=\(task.index)/\(task.term) keys=\(task.keys) bytes=\(task.bytes)"
        }
        let indexes: [Int] = report.writes.compactMap {
            if case .entry(let index) = $0.place.key { index } else { nil }
        }
        return indexes.min().map { "gc at=\($0)/\(indexes.max() ?? $0)" }
    }
}

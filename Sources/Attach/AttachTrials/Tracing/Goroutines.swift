import AttachCore
import RaftCore

/// Where a node's goroutines wait after a request, and which of them hold a lock.
package struct Goroutines {
    package typealias Place = TracedRun.Place

    package let node: NodeID
    /// The lines at which they wait, latest first.
    package private(set) var waits: [Place] = []
    /// Where each held lock was taken, and the last line that its holder has reached since.
    package private(set) var locks: [(taken: Place, holder: Place)] = []

    init(after request: Int, in run: TracedRun) {
        let (end, node) = (Place(request, .max), run.requests[request].node)
        let birth = run.requests[...request].lastIndex { $0.node == node && $0.isRestart } ?? 0
        self.node = node
        var calls: Set<Int?> = []
        waits = run.lines(before: end, since: birth, limit: 1_000) { line, _ in
            calls.insert(line.call).inserted && line.waits
        }
        // Of several locks from one line, only the latest can be traced to its holder.
        var locations: Set<String> = []
        for location in run.trace(request)?.locks ?? [] where locations.insert(location).inserted {
            let taken = run.last(before: end) { line, _ in !line.waits && line.location == location
            }
            guard let taken else { continue }
            // The outermost call stands for the goroutine.
            func root(_ place: Place) -> Int? {
                sequence(first: place, next: Provenance(run).caller).lazy.compactMap { run[$0] }
                    .first { $0.depth == 1 }?.call
            }
            let (owner, thread) = (root(taken), run[taken]?.thread)
            let exit = run.last(before: Place(taken.request, .max)) { line, _ in
                line.thread == thread
            }
            // The holder may have run again since the request in which it took the lock.
            let later = run.last(before: end, since: taken.request + 1) { line, _ in
                owner != nil && line.call == owner
            }
            let wait = waits.first { owner != nil && root($0) == owner }
            locks.append((taken, wait ?? later ?? exit ?? taken))
        }
    }
}

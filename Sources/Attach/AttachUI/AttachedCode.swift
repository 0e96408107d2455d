import AttachCore
import AttachReports

/// One build of the user's code.
package struct AttachedCode {
    /// Why the code cannot be built or started. It may have several lines.
    package struct BuildFailure: Error {
        package let message: String

        package init(_ message: String) { self.message = message }
    }

    let adapter: any Adapter
    let notes: [String]
    let problem: () -> String?
    package var tracer = Tracer()

    /// - Parameters:
    ///   - notes: what is tested and what is not, in sentences.
    ///   - problem: says how the adapter itself has broken, if it has.
    package init(
        _ adapter: any Adapter, notes: [String] = [], problem: @escaping () -> String? = { nil }
    ) {
        (self.adapter, self.notes, self.problem) = (adapter, notes, problem)
    }
}

/// A family of Raft packages that share an adapter. Each is defined by one file in `Kinds`.
package struct GoKind: Sendable {
    /// `tinykv`, `raftstore`, `etcd` or `mit`.
    package let name: String
    package var minimumVersion = GoVersion(minor: 19)
    /// The fields of the user's code that the user may point out.
    package var fieldNames: [String] = []
    let recognizes: @Sendable (GoSource) -> Bool
    /// Adds the adapter, whose entry point must be the package `main`.
    let addAdapter: @Sendable (inout GoOverlay, _ fields: [String: String]) throws(GoError) -> Void
    /// Whether its goroutines can be paused, which takes the instrumenter.
    var hasPausePoints = false
    /// Files that simplify the build, by their absolute paths; nil removes a file. If the package
    /// does not build with them, it is built as it is.
    var substitutes: @Sendable (GoSource) -> [String: String?] = { _ in [:] }
    /// The package that runs the Raft package, relative to the folder that contains both.
    var storeFolder: String?
    /// Why the adapter cannot run this code, as far as the source shows it.
    var obstacle: @Sendable (_ raft: GoSource) -> GoError? = { _ in nil }
    /// Nil if a standalone test cannot drive this kind of package.
    var binding: (@Sendable (GoSource) -> HostBinding)?

    static let all: [GoKind] = [.tinykv, .etcd, .mit]
    /// In `fieldNames`, this stands for the name of any RPC handler.
    static let anyHandler = "HANDLER"

    func hasField(named name: String) -> Bool {
        fieldNames.contains(name)
            || fieldNames.contains(GoKind.anyHandler + name.drop { $0 != "." })
    }
}

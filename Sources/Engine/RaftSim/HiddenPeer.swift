// The web engine is a single module, in which nothing can be shadowed.
#if !hasFeature(Embedded)
    /// If the compiler names this type, write `node.peer(access)` or read a `NodeState`.
    package struct NeedsSimulatorAccess {}

    extension Node {
        /// Shadows the public `peer` throughout the package, so that reading a blank peer doesn't
        /// compile. Library clients, and files that import `RaftWorld` itself, get the public one.
        @_disfavoredOverload package var peer: NeedsSimulatorAccess { NeedsSimulatorAccess() }

        /// Stops compiling if a future Swift no longer prefers the shadow.
        private var shadowCheck: NeedsSimulatorAccess {
            let inferred = \Node.peer
            return self[keyPath: inferred]
        }
    }
#endif

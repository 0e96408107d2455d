/// The premises of Raft's theorems. A statement about the future needs one of them, or a replay.
extension Simulation {
    /// Whether every node is known to follow Raft's rules from now on. That is never known of
    /// attached code, or of a cluster that is read from a log.
    package var nodesFollowRules: Bool {
        !isObserved && nodes.indices.allSatisfy { nodes[$0].bugs.isEmpty }
    }

    /// Whether the properties in Figure 3 are proven for this run. Repairing a bug doesn't restore
    /// them, because the damage may be in a log or in a message already.
    package var isSafetyGuaranteed: Bool {
        !isObserved && !hasHadBugOrWipe && violation == nil && overruled.isEmpty
    }
}

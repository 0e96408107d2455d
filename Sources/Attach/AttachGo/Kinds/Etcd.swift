extension GoKind {
    /// etcd's raft 3.4 to 3.7, under any import path.
    static let etcd = GoKind(name: "etcd") { source in
        source.contains("func NewRawNode(") && source.importPath(endingIn: "raftpb") != nil
    } binding: { source in
        let passesPointers = source.contains("RawNode) Step(m *pb.Message)")
        return HostBinding(
            folder: "_intree/etcd", files: ["binding", passesPointers ? "pointers" : "values"],
            messages: source.importPath(endingIn: "raftpb") ?? "")
    }
}

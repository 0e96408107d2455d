import AttachCore

extension GoKind {
    /// TinyKV's raftstore, together with the raft package that it runs.
    static let raftstore = GoKind(
        name: "raftstore", recognizes: { _ in false },
        addAdapter: { overlay, _ in overlay.addStoreAdapter() }, storeFolder: "kv/raftstore")
}

extension GoSource {
    /// The place of a line such as `go applier.run()` or `applyCh <- entries`. It may be dead code,
    /// so it only explains why a store does not build or applies nothing.
    var applyWorker: String? {
        lines(containing: "ppl").first { line in
            let code = line.text.lowercased()
            let subject = code.prefix { !"<(=".contains($0) }
            let hands = code.hasPrefix("go ") || code.dropFirst(subject.count).hasPrefix("<- ")
            return hands && subject.contains("appl") && !code.contains("snap")
        }.map { "kv/raftstore/\($0.file):\($0.number)" }
    }
}

extension GoProject {
    /// Whether the checkout has a raftstore that can be tested.
    package enum Store: Sendable {
        case written(GoProject)
        /// Its functions, or those of RawNode, are still the skeleton's.
        case unwritten
        case absent
    }

    /// Nil unless this is TinyKV's raft package.
    package var store: Store? {
        guard kind.name == GoKind.tinykv.name else { return nil }
        let source = GoSource(folder: folder.parentFolder + "/kv/raftstore")
        guard let handler = source.statements(ofFunction: ") HandleRaftReady(") else {
            return .absent
        }
        let isStub = Set(handler).isSubset(of: ["if d.stopped {", "return", "}"])
        var project = self
        project.kind = .raftstore
        return isStub || kind.binding?(GoSource(folder: folder)).stage != .snapshots
            ? .unwritten : .written(project)
    }
}

extension GoOverlay {
    /// The skeleton's files that a student leaves alone, whose lines would only distract.
    static let storeScaffolding: Set<String> = [
        "bootstrap.go", "cmd_resp.go", "node.go", "raft_worker.go", "raftstore.go", "router.go",
        "store_worker.go", "ticker.go",
    ]

    fileprivate mutating func addStoreAdapter() {
        guard let store, let binding = GoKind.tinykv.binding?(raft.source) else { return }
        aliases = binding.aliases
        (aliases["library"], aliases["raft"]) = (raft.importPath, store.importPath)
        for path in binding.paths + ["host/serve.go", "host/stage.go"] { add(path, to: raft) }
        for name in ["greeting", "store"] { add("_intree/tinykv/\(name).go", to: raft) }
        for package in ["badger", "badger/table", "badger/y"] {
            for owner in ["Connor1996", "coocood"] {
                shims["github.com/\(owner)/\(package)"] = package
            }
        }
        let source = store.source
        let body = source.statements(ofFunction: ") ApplySnapshot(") ?? []
        let stage: Stage =
            body.count <= 6 && body.last == "return nil, nil" ? .persistence : .snapshots
        add(stage: max(stage, requestedStage), written: min(stage, binding.written), to: store)
        let isEarlySkeleton = source.contains("type RaftBatchSystem struct")
        let worker = source.applyWorker ?? ""
        for path in AdapterFiles.paths(in: "_intree/raftstore") {
            var text = AdapterFiles.text(path)
                .replacingText(#"zzApplyWorker = """#, with: "zzApplyWorker = `\(worker)`")
            if isEarlySkeleton { text = text.replacingText("Raftstore", with: "RaftBatchSystem") }
            add(text: text, named: path.fileName, to: store)
        }
        edit(store) { $0.replacingText("PeerStorage) Snapshot(", with: "PeerStorage) zzSnapshot(") }
        edit(store) { $0.replacingText(".Ready()", with: ".ZZReady()") }
        add("host/main/main.go", toPackage: "main")
    }
}

import AttachCore

/// What connects a package with a `RawNode`, or its precursor, to `Adapters/host`.
struct HostBinding {
    /// The folder in `Adapters`.
    let folder: String
    /// The files that implement `zzRaft`, without their extension.
    let files: [String]
    /// The import path of the package with the message types.
    let messages: String
    /// The last stage that the binding can run, and the last whose code exists.
    var stage = Stage.snapshots
    var written = Stage.snapshots

    /// The real import path for each `raftarium/NAME` that the binding imports.
    var aliases: [String: String] {
        ["pb": messages, "tracker": messages.parentFolder + "/tracker"]
    }

    /// The host and the binding, as paths in `Adapters`.
    var paths: [String] { ["host/host.go"] + files.map { "\(folder)/\($0).go" } }
}

extension GoKind {
    /// A kind that `Adapters/host` runs.
    init(
        name: String, recognizes: @escaping @Sendable (GoSource) -> Bool,
        obstacle: @escaping @Sendable (GoSource) -> GoError? = { _ in nil },
        binding: @escaping @Sendable (GoSource) -> HostBinding
    ) {
        self.init(
            name: name, recognizes: recognizes,
            addAdapter: { overlay, _ in
                let binding = binding(overlay.raft.source)
                overlay.aliases = binding.aliases
                for path in binding.paths + ["host/serve.go", binding.folder + "/greeting.go"] {
                    overlay.add(path, to: overlay.raft)
                }
                // Only the later stages need a RawNode.
                let stage = max(binding.stage, min(overlay.requestedStage, .replication))
                overlay.add(stage: stage, written: binding.written, to: overlay.raft)
                overlay.add("host/main/main.go", toPackage: "main")
            }, obstacle: obstacle, binding: binding)
    }
}

extension GoOverlay {
    mutating func add(stage: Stage, written: Stage, to package: GoPackage) {
        let text = AdapterFiles.text("host/stage.go")
            .replacingText(#""snapshots", "snapshots""#, with: #""\#(stage)", "\#(written)""#)
        add(text: text, named: "stage.go", to: package)
    }
}

import AttachCore

/// What connects a package with a `RawNode`, or its precursor, to `Adapters/host`.
struct HostBinding {
    /// The folder in `Adapters`.
    let folder: String
    /// The files that implement `zzRaft`, without their extension.
    let files: [String]
    /// The import path of the package with the message types.
    let messages: String
    /// The last stage whose code exists.
    var stage = Stage.snapshots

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
                let stage = AdapterFiles.text("host/stage.go")
                    .replacingText("\"snapshots\"", with: "\"\(binding.stage)\"")
                overlay.add(text: stage, named: "stage.go", to: overlay.raft)
                overlay.add("host/main/main.go", toPackage: "main")
            }, binding: binding)
    }
}

import AttachCore
import AttachProcess
import Platform

/// A built adapter. Its program exists as long as this value does.
package struct GoAdapter {
    package let command: [String]
    /// The folder of the Raft package, as it appears in stack traces.
    package let sourceFolder: String
    package let temporaryFolder: TemporaryFolder
    /// Whether its goroutines cannot be paused, although those of its kind can.
    package let lacksPausePoints: Bool
    /// Builds the same text of the code with tracing.
    package let buildTraced: () throws(GoError) -> (command: [String], map: SourceMap?)
}

/// A Raft package in Go, for which an adapter can be built without writing to its checkout.
package struct GoProject: Sendable {
    /// The folder of the Raft package.
    package let folder: String
    package internal(set) var kind: GoKind
    /// The value of `--stage`.
    package var requestedStage: Stage?
    /// Variables to set for the `go` command, such as another `PATH`.
    package var environment: [String: String] = [:]

    /// Finds the Raft package in a folder or below it.
    package init(folder path: String) throws(GoError) {
        guard let resolved = path.resolvedPath else { throw .noFolder(path: path) }
        var root = path.hasSuffix(".go") ? resolved.parentFolder : path.resolvingParent
        if root.hasSuffix("/kv/raftstore") { root = root.parentFolder.parentFolder }
        let found = GoProject.search(root)
        guard let first = found.first else { throw .noPackage(folder: path) }
        guard found.count == 1 else { throw .severalPackages(folders: found.map(\.folder)) }
        self = first
    }

    /// - Parameter path: a folder, or a link to one.
    private init?(packageAt path: String) {
        let source = GoSource(folder: path)
        guard let kind = GoKind.all.first(where: { $0.recognizes(source) }) else { return nil }
        // A link may lead into a checkout, or from a checkout to a solution that is kept elsewhere.
        let resolved = path.resolvedPath ?? path
        folder = [resolved, path].first(where: source.fitsCheckout) ?? resolved
        self.kind = kind
    }

    /// Searches breadth first, and gives up on a folder that is as large as a whole disk.
    private static func search(_ root: String) -> [GoProject] {
        var found: [GoProject] = []
        var (queue, seen): (ArraySlice<String>, Set<String>) = ([root], [])
        // Reading every Go file is slow, so the usual name comes first.
        var unusual: [String] = []
        while seen.count < 20_000, let folder = queue.popFirst() {
            guard let resolved = (folder + "/.").resolvedPath, seen.insert(resolved).inserted else {
                continue
            }
            let names = GoSource.names(in: folder)
            if folder == root || names.contains("raft.go"),
                let project = GoProject(packageAt: folder)
            {
                found.append(project)
                continue
            }
            if names.contains(where: { $0.hasSuffix(".go") }) { unusual.append(folder) }
            // A name with @ is a module in Go's cache.
            queue += names.filter { !["vendor", "node_modules"].contains($0) && !$0.contains("@") }
                .map { resolved + "/" + $0 }
        }
        return found.isEmpty ? unusual.prefix(2_000).compactMap(GoProject.init(packageAt:)) : found
    }

    /// Compiles the package as it is now, together with its adapter.
    /// - Parameter fields: what the user calls the fields in `kind.fieldNames`.
    package func build(fields: [String: String] = [:]) throws(GoError) -> GoAdapter {
        if let name = fields.keys.sorted().first(where: { !kind.hasField(named: $0) }) {
            throw .unknownField(name: name, known: kind.fieldNames)
        }
        let source = GoSource(folder: folder)
        if let obstacle = kind.obstacle(source) { throw obstacle }
        let substitutes = kind.substitutes(source)
        do { return try build(fields, substitutes) } catch let first where !substitutes.isEmpty {
            do { return try build(fields, [:]) } catch {
                // Dependencies that the user's code does not need must not hide its errors.
                if case .compile = first, case .missingDependencies = error { throw first }
                throw error
            }
        }
    }

    private func build(_ fields: [String: String], _ substitutes: [String: String?])
        throws(GoError) -> GoAdapter
    {
        let scratch: TemporaryFolder
        do { scratch = try TemporaryFolder() } catch { throw .system(error) }
        let path = scratch.path.resolvedPath ?? scratch.path
        var go = try GoToolchain(
            in: folder, scratch: path, requiring: kind.minimumVersion, variables: environment)
        try go.substitute(substitutes, as: "substitute")
        var plain = try overlay(for: go)
        plain.requestedStage = requestedStage ?? .elections
        // The user may edit the files before the traced adapter is built.
        let (raft, texts) = (plain.raft, plain.solutionTexts)
        let instrumented =
            kind.hasPausePoints
            ? try plain.instrumented(texts, pauses: true, traces: false, using: go) : nil
        var firstErrors: String?
        for (start, hasPoints) in (instrumented.map { [($0, true)] } ?? []) + [(plain, false)] {
            var overlay = start
            try kind.addAdapter(&overlay, fields)
            // Some loggers have a `Fatal` with other parameters.
            for trapsExits in [true, false] {
                guard let errors = try compile(overlay, trapsExits: trapsExits, with: go) else {
                    WorkingFolder.create(at: path + "/work", like: raft.folder)
                    return GoAdapter(
                        command: [path + "/adapter"], sourceFolder: plain.sourceFolder,
                        temporaryFolder: scratch,
                        lacksPausePoints: kind.hasPausePoints && !hasPoints
                    ) { [go] () throws(GoError) in
                        try buildTraced(
                            plain, texts, fields, pauses: hasPoints, trapsExits: trapsExits,
                            with: go)
                    }
                }
                // Without the overlay, the errors are exactly those of the user's own build.
                if firstErrors == nil, plain.store == nil, let own = try go.build(["."]) {
                    throw GoError(ownBuild: own)
                }
                if firstErrors == nil || trapsExits { firstErrors = errors }
            }
        }
        let error = GoError(adapterBuild: firstErrors ?? "", isOwnCodeBuilt: plain.store == nil)
        if case .incompatible = error, let line = plain.store?.source.applyWorker {
            throw .applyWorker(location: line)
        }
        throw error
    }

    /// Shows the compiler's errors to the instrumenter, until it has left out what causes them.
    private func buildTraced(
        _ plain: GoOverlay, _ texts: [String: String], _ fields: [String: String], pauses: Bool,
        trapsExits: Bool, with go: GoToolchain
    ) throws(GoError) -> (command: [String], map: SourceMap?) {
        var failures: [String] = []
        while failures.count(where: { $0 == failures.last }) < 3, failures.count < 20,
            var traced = try plain.instrumented(
                texts, pauses: pauses, traces: true, failures: failures, using: go)
        {
            try kind.addAdapter(&traced, fields)
            let errors = try compile(traced, as: "traced", trapsExits: trapsExits, with: go)
            guard let errors else { return ([go.scratch + "/traced"], traced.sourceMap) }
            failures.append(errors)
        }
        throw .incompatible(output: failures.last ?? "")
    }

    private func overlay(for go: GoToolchain) throws(GoError) -> GoOverlay {
        guard let packages = try go.packages(), let raft = packages.last else {
            throw GoError(ownBuild: try go.build(["."]) ?? "")
        }
        guard let folder = kind.storeFolder else {
            return GoOverlay(raft: raft, among: packages, version: go.version)
        }
        let path = raft.importPath.parentFolder + "/" + folder
        guard let all = try go.dependencies(of: path), let store = all.last, !store.name.isEmpty
        else { throw GoError(ownBuild: try go.build([path]) ?? "") }
        return GoOverlay(raft: raft, store: store, among: all, version: go.version)
    }

    /// - Returns: Go's messages if the build fails.
    private func compile(
        _ adapter: GoOverlay, as name: String = "adapter", trapsExits: Bool, with go: GoToolchain
    ) throws(GoError) -> String? {
        var (overlay, go) = (adapter, go)
        overlay.instrument(trapsExits: trapsExits)
        try go.substitute(overlay.files, as: "overlay")
        let main = overlay.importPath(of: "main", from: overlay.raft.folder)
        let errors = try go.build(["-ldflags=-w", "-o", go.scratch + "/" + name, main])
        return errors?.split(separator: "\n").map(go.restoringPath).joined(separator: "\n")
    }
}

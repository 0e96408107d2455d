import AttachCore

/// The files that `go build -overlay` sees in addition to the user's, or in their place.
///
/// The adapter's packages appear in a folder inside the Raft package, as soon as something imports
/// them. In the copies of the user's files, every line keeps its number.
struct GoOverlay {
    /// Part of every added path. `Adapters/shared/protocol` knows it too.
    static let marker = "zz_raftarium"

    let raft: GoPackage
    /// The package that runs `raft`, if it is attached too.
    let store: GoPackage?
    /// The user's own packages among `raft` and its dependencies.
    let localPackages: [GoPackage]
    /// The adapter's package that replaces each of these imports in the user's packages.
    var shims = ["math/rand": "shared/rand"]
    /// The real import path for each `raftarium/NAME` that is not one of the adapter's packages.
    var aliases: [String: String] = [:]
    /// A stage that the adapter is to run if it can, even without a sign of its code.
    var requestedStage = Stage.elections
    /// Nil without tracing.
    var sourceMap: SourceMap?
    /// The text of each added or replaced file, by its absolute path.
    private(set) var files: [String: String] = [:]
    private var addedPackages: Set<String> = []

    /// - Parameter packages: the dependencies of `raft`, and `raft` itself.
    init(raft: GoPackage, store: GoPackage? = nil, among packages: [GoPackage], version: GoVersion)
    {
        (self.raft, self.store) = (raft, store)
        localPackages = packages.filter {
            $0.folder == raft.folder
                || $0.isInMainModule
                    ?? (($0.folder + "/").hasPrefix(raft.folder.parentFolder + "/")
                        && !$0.importPath.contains("/vendor/"))
        }
        if version.minor >= 22 { shims["math/rand/v2"] = "shared/randv2" }
    }

    /// The folder to which the names of the user's files are relative.
    var sourceFolder: String { store == nil ? raft.folder : raft.folder.parentFolder }

    /// The text of each file that the student has written, by its path.
    var solutionTexts: [String: String] {
        var texts: [String: String] = [:]
        for package in store.map({ [raft, $0] }) ?? solutionPackages {
            for (name, text) in package.source.files
            where package.folder != store?.folder || !GoOverlay.storeScaffolding.contains(name) {
                texts[package.folder + "/" + name] = text
            }
        }
        return texts
    }

    // MARK: Adding files

    /// Adds a file from `Adapters` to one of the adapter's own packages.
    mutating func add(_ path: String, toPackage name: String) {
        add(text: AdapterFiles.text(path), named: path.fileName, toPackage: name)
    }

    mutating func add(text: String, named file: String, toPackage name: String) {
        let folder = folder(of: name)
        files[folder + "/" + file] = resolvingImports(in: text, from: folder)
    }

    /// Adds a file from `Adapters` to one of the user's packages.
    mutating func add(_ path: String, to package: GoPackage) {
        add(text: AdapterFiles.text(path), named: path.fileName, to: package)
    }

    mutating func add(text: String, named file: String, to package: GoPackage) {
        let lines = text.split(separator: "\n", omittingEmptySubsequences: false)
            .map { $0.hasPrefix("package ") ? "package " + package.name : String($0) }
        files["\(package.folder)/\(GoOverlay.marker)_\(file)"] = resolvingImports(
            in: lines.joined(separator: "\n"), from: package.folder)
    }

    /// Changes the copies of the files of one of the user's packages.
    mutating func edit(_ package: GoPackage, _ change: (String) -> String) {
        for (name, original) in package.source.files {
            let path = package.folder + "/" + name
            let changed = change(files[path] ?? original)
            if changed != original { files[path] = changed }
        }
    }

    /// Takes the instrumenter's versions of some of the user's files, before any other change.
    mutating func replace(_ texts: [String: String]) { files.merge(texts) { $1 } }

    /// Points the user's packages at the shims, and starts the protocol before they print.
    /// - Parameter trapsExits: whether `log.Fatal` and `os.Exit` become panics with a location.
    mutating func instrument(trapsExits: Bool) {
        for package in localPackages {
            let paths = shims.mapValues { importPath(of: $0, from: package.folder) }
            edit(package) { text in
                let text = paths.reduce(text) {
                    $0.replacingText("\"\($1.key)\"", with: "\"\($1.value)\"")
                }
                return trapsExits ? GoOverlay.trappingExits(in: text) : text
            }
            add("shared/hook/hook.go", to: package)
        }
    }

    /// Turns `log.Fatalf(` into `zzFatalf(log.Fatalf)(`, and likewise the other ways to exit.
    private static func trappingExits(in text: String) -> String {
        var text = text.replacingText("\tos.Exit(", with: "\tzzExit(os.Exit)(")
            .replacingText(" os.Exit(", with: " zzExit(os.Exit)(")
        for (method, trap) in ["Fatal": "zzFatal", "Fatalln": "zzFatal", "Fatalf": "zzFatalf"] {
            while let offset = text.offset(of: ".\(method)(") {
                let bytes = text.utf8
                let dot = bytes.index(bytes.startIndex, offsetBy: offset)
                let receiver = String(
                    text[..<dot].reversed().prefix {
                        $0.isLetter || $0.isNumber || "._".contains($0)
                    }
                    .reversed())
                // The receiver of `logger().Fatal(` is not a name. A space ends its match.
                let isName = receiver.first.map { $0 != "." } ?? false
                let start = bytes.index(dot, offsetBy: -receiver.utf8.count)
                text.replaceSubrange(
                    start..<bytes.index(dot, offsetBy: method.utf8.count + 1),
                    with: isName ? "\(trap)(\(receiver).\(method))" : "\(receiver).\(method) ")
            }
        }
        return text
    }

    // MARK: Import paths

    private func folder(of name: String) -> String {
        name == "raft" ? raft.folder : "\(raft.folder)/\(GoOverlay.marker)/\(name)"
    }

    /// How the code in a folder imports `raftarium/NAME`, where `raft` is the user's package
    /// and `lab` the folder that contains it. Adds the package if it is one of the adapter's.
    mutating func importPath(of name: String, from importer: String) -> String {
        if let alias = aliases[name] { return alias }
        if name.hasPrefix("lab/") { return raft.importPath.parentFolder + name.dropFirst(3) }
        if addedPackages.insert(name).inserted {
            for path in AdapterFiles.paths(in: name) { add(path, toPackage: name) }
        }
        let target = folder(of: name)
        if raft.isImportable { return raft.importPath + target.dropFirst(raft.folder.count) }
        let (from, to) = (importer.split(separator: "/"), target.split(separator: "/"))
        let shared = zip(from, to).prefix { $0 == $1 }.count
        let up = from.count == shared ? ["."] : Array(repeating: "..", count: from.count - shared)
        return (up + to[shared...].map(String.init)).joined(separator: "/")
    }

    private mutating func resolvingImports(in text: String, from folder: String) -> String {
        var text = text
        while let offset = text.offset(of: "\"raftarium/") {
            let rest = text.utf8.dropFirst(offset + "\"raftarium/".utf8.count)
            let name = String(decoding: rest.prefix { $0 != UInt8(ascii: "\"") }, as: UTF8.self)
            // A raw string literal, so that a module named raftarium cannot match again.
            let path = "`\(importPath(of: name, from: folder))`"
            text = text.replacingText("\"raftarium/\(name)\"", with: path)
        }
        return text
    }
}

extension String {
    var fileName: String { String(split(separator: "/").last ?? "") }
}

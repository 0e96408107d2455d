extension GoKind {
    /// A solution to the Raft lab of MIT's 6.824 or 6.5840, in any layout since 2016.
    static let mit = GoKind(
        name: "mit",
        // For testing/synctest.
        minimumVersion: GoVersion(minor: 25),
        fieldNames: ["role", "vote", "commit", "log", "base", "baseTerm", "match", "next"]
            + ["term", "index", "logTerm", "entries", "commit", "replyTerm", "ok"].map {
                "\(anyHandler).\($0)"
            },
        recognizes: { $0.contains("func Make(") && $0.contains("labrpc.ClientEnd") },
        addAdapter: { overlay, fields throws(GoError) in try overlay.addLabAdapter(fields) },
        hasPausePoints: true,
        substitutes: { $0.labSubstitutes })
}

extension GoOverlay {
    fileprivate mutating func addLabAdapter(_ fields: [String: String]) throws(GoError) {
        let pairs = fields.sorted { $0.key < $1.key }.map { "\(literal($0)): \(literal($1))" }
        let main = AdapterFiles.text("mit/main/main.go")
            .replacingText("string{}", with: "string{\(pairs.joined(separator: ", "))}")
            .replacingText(
                "testerYear = 0",
                with: "testerYear = \(GoSource(folder: raft.folder).testerYear ?? 0)")
        add(text: main, named: "main.go", toPackage: "main")
        for package in localPackages where package.name == "labrpc" {
            try redirectCalls(in: package)
        }
        for package in solutionPackages { monitorLocksAndTime(in: package) }
    }

    /// The packages that the student has written, as opposed to those of the lab.
    var solutionPackages: [GoPackage] {
        localPackages.filter {
            $0.folder == raft.folder || !["labrpc", "labgob", "tester"].contains($0.name)
        }
    }

    /// A Go string literal for the name of a field.
    private func literal(_ name: String) -> String {
        "`" + name.filter { !"`\"".contains($0) } + "`"
    }

    /// Gives `ClientEnd` a function that the adapter sets, and makes `Call` use it.
    private mutating func redirectCalls(in labrpc: GoPackage) throws(GoError) {
        let (type, method) = ("type ClientEnd struct {", "*ClientEnd) Call(")
        let signature = "(method string, args, reply interface{}) bool"
        guard labrpc.source.contains(type), labrpc.source.contains(method) else {
            throw .incompatible(output: "\(labrpc.folder): func (*ClientEnd) Call")
        }
        edit(labrpc) { text in
            text.replacingText(type, with: "\(type) Raftarium func\(signature);")
                .replacingText(method, with: "*ClientEnd) unusedCall(")
        }
        let call =
            "func (e *ClientEnd) Call\(signature) { return e.Raftarium(method, args, reply) }"
        add(text: "package labrpc\n\n\(call)\n", named: "call.go", to: labrpc)
    }

    /// Replaces the imports of `sync`, `time` and go-deadlock. The first two are also common words
    /// in other strings.
    private mutating func monitorLocksAndTime(in package: GoPackage) {
        let standIns = [
            ("sync", "mit/sync"), ("time", "mit/time"),
            ("github.com/sasha-s/go-deadlock", "mit/deadlock"),
        ]
        let paths = standIns.map { ($0, importPath(of: $1, from: package.folder)) }
        edit(package) { text in
            // The adapter itself uses the Persister.
            guard
                text.offset(of: "type Persister struct") == nil
                    || text.offset(of: "func Make(") != nil
            else { return text }
            let end = ["\nfunc ", "\ntype ", "\nvar ", "\nconst "].compactMap(text.offset).min()
            let split = text.utf8.index(text.startIndex, offsetBy: end ?? text.utf8.count)
            let imports = paths.reduce(String(text[..<split])) {
                $0.replacingText("\"\($1.0)\"", with: "\"\($1.1)\"")
            }
            return imports + text[split...]
        }
    }
}

extension GoSource {
    /// The first year whose tester behaves like the one in this checkout; nil if it has none.
    var testerYear: Int? {
        let tester = GoSource.names(in: folder.parentFolder + "/tester1")
        if tester.contains("sockrpc") || !tester.isEmpty && files["proxy.go"] != nil { return 2026 }
        if !tester.isEmpty { return 2025 }
        guard let config = files.values.first(where: { $0.offset(of: "func make_config(") != nil })
        else { return nil }
        if config.offset(of: "ingestSnap(") == nil { return 2021 }
        return config.offset(of: ".CondInstallSnapshot(") == nil ? 2023 : 2022
    }

    /// Leaves out what only the lab's tester and the other labs need, so that Go has nothing to
    /// download. Since 2025, the tester is among the Raft package's own dependencies.
    fileprivate var labSubstitutes: [String: String?] {
        var substitutes: [String: String?] = [:]
        let root = folder.parentFolder
        if let module = GoSource(folder: root, names: ["go.mod"]).files["go.mod"] {
            substitutes[root + "/go.mod"] = module.split(whereSeparator: \.isNewline)
                .filter { $0.hasPrefix("module ") || $0.hasPrefix("go ") }.joined(separator: "\n")
        }
        let tester = GoSource(folder: root + "/tester1")
        guard tester.files["persister.go"] != nil else { return substitutes }
        let unused =
            tester.files.keys.filter { $0 != "persister.go" }.map { "\(tester.folder)/\($0)" }
            + ["server.go", "test.go", "proxy.go"].filter { files[$0] != nil }.map {
                "\(folder)/\($0)"
            }
        for path in unused { substitutes.updateValue(nil, forKey: path) }
        substitutes["\(tester.folder)/\(GoOverlay.marker).go"] =
            AdapterFiles.text("mit/tester/annotations.go")
        return substitutes
    }
}

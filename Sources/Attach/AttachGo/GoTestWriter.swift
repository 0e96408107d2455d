import AttachCore
import LogChecker
import RaftCore

/// Writes a failure as a Go test for the user's package. The test needs neither Raftarium nor an
/// overlay: it contains the adapter's host, a small cluster, and a check of the violated rule.
package struct GoTestWriter {
    private let source: GoSource
    private let binding: HostBinding

    /// - Returns: nil if the kind of the project does not support tests.
    package init?(for project: GoProject) {
        source = GoSource(folder: project.folder)
        guard let binding = project.kind.binding?(source) else { return nil }
        self.binding = binding
    }

    /// - Parameters:
    ///   - isExact: whether the commands fail whatever the random timeouts are.
    ///   - tick: the milliseconds in one tick.
    ///   - path: where the test will be saved. The file's name decides the test's.
    ///   - summary: lines that describe the failure, for the comment at the top.
    package func text(
        for finding: AttachFinding, in schedule: Schedule, isExact: Bool, tick: Int, path: String,
        summary: [String]
    ) -> String {
        let check = GoTestWriter.check(for: finding)
        let setup: String =
            "nodes: \(schedule.setup.nodeCount), base: \(schedule.setup.base), "
            + "snapshotEvery: \(schedule.setup.snapshotEvery), attempts: \(isExact ? 10 : 500)"
            + GoTestWriter.options(of: schedule.setup) + (check.map { ", check: " + $0 } ?? "")
            + (finding.isWarning || finding.rule == .applyBehindSnapshot ? ", isStrict: true" : "")
        let support =
            (["runner", "cluster", "commands"].map { "host/gotest_\($0).go" } + binding.paths)
            .map { GoFile(AdapterFiles.text($0)) }
        let name = GoTestWriter.name(ofFile: path)
        let code = [
            "{{Name}}": name, "{{package}}": source.packageName ?? "raft", " {{setup}} ": setup,
            "{{imports}}": imports(of: support),
            "{{commands}}": schedule.commands.map {
                "\t\tc." + $0.goCall(tick: tick)
            }
            .joined(separator: "\n"),
            "{{check}}": check.map(GoTestWriter.function) ?? GoTestWriter.builtInCheck,
            "{{support}}": support.map(\.declarations).joined(separator: "\n\n"),
        ].reduce(AdapterFiles.text("host/gotest.go.in")) {
            $0.replacingText($1.key, with: $1.value)
        }
        let comment = summary.flatMap { $0.split(whereSeparator: \.isNewline) }.map { "// " + $0 }
        return GoTestWriter.renaming(code, prefix: unusedPrefix(near: path))
            .replacingText("{{summary}}", with: comment.joined(separator: "\n"))
    }

    /// The library's options as a field of `zzSetup`, with its comma; empty if there are none.
    private static func options(of setup: AttachSetup) -> String {
        var fields: [String] = setup.libraryOptions.compactMap { option in
            switch option.name {
            case "max-inflight": "maxInflight: \(option.value)"
            case "max-message-bytes": "maxMessageBytes: \(option.value)"
            case "pre-vote": "preVote: true"
            case "check-quorum": "checkQuorum: true"
            default: nil
            }
        }
        if setup.isStrict { fields.append("strict: true") }
        return fields.isEmpty ? "" : ", options: zzOptions{\(fields.joined(separator: ", "))}"
    }

    private func imports(of files: [GoFile]) -> String {
        let all = Set(files.flatMap(\.imports)).map { line in
            binding.aliases.reduce(line) { $0.replacingText("raftarium/" + $1.key, with: $1.value) }
        }
        let (named, plain) = (all.filter { !$0.hasPrefix("\"") }, all.filter { $0.hasPrefix("\"") })
        let groups = [plain.sorted(), named.sorted()].map { $0.map { "\t\($0)\n" }.joined() }
        return "import (\n" + groups.joined(separator: "\n") + ")"
    }

    /// "TwoLeaders" for `two_leaders_test.go`.
    private static func name(ofFile path: String) -> String {
        let file = path.fileName.prefix { $0 != "." }
        return file.split { !($0.isASCII && ($0.isLetter || $0.isNumber)) }
            .filter { $0 != "test" && $0 != "raftarium" }
            .map { $0.prefix(1).uppercased() + $0.dropFirst() }.joined()
    }

    /// A prefix that starts no name in the package, which may have other tests like this one.
    private func unusedPrefix(near path: String) -> String {
        let folders = [source.folder, path.parentFolder]
        let sources = folders.map { folder in
            GoSource(
                folder: folder, names: GoSource.names(in: folder).filter { $0.hasSuffix(".go") })
        }
        let prefixes = (1...).lazy.map { $0 == 1 ? "sim" : "sim\($0)" }
        return prefixes.first { prefix in
            !sources.contains { $0.contains("type " + prefix) || $0.contains("func " + prefix) }
        } ?? "sim"
    }

    /// Replaces the prefix `zz` of the top-level names, which a capital letter follows.
    private static func renaming(_ code: String, prefix: String) -> String {
        [" ", "\t", "\n", "*", "(", "[", "]", "&", "{", "!", "+", "-", "."].reduce(code) {
            $0.replacingText($1 + "zz", with: $1 + prefix)
        }
    }

    private static let builtInCheck =
        "// The cluster itself fails the test if a step panics or hangs, or if progress stops."

    /// A function of `gotest_checks.go` with its comment.
    private static func function(_ name: String) -> String {
        let functions = AdapterFiles.text("host/gotest_checks.go").split(separator: "\n\n")
        return functions.first { $0.hasPrefix("// \(name) ") }?.split(separator: "\n")
            .joined(separator: "\n") ?? ""
    }

    /// The function of `gotest_checks.go` that corresponds to a check of `StepChecker`.
    private static func check(for finding: AttachFinding) -> String? {
        switch finding.kind {
        case .observed(.matchIndexTooHigh), .observed(.acceptedWithoutStoring): "zzCheckMatchIndex"
        case .observed(.appendWithoutLeading): "zzCheckSender"
        case .violation(.term), .observed(.campaignNotSaved), .observed(.voteLost): "zzCheckTerm"
        case .observed(.acceptedMissingEntry): "zzCheckAcknowledgment"
        case .observed(.acknowledgedBeyondSnapshot): "zzCheckSnapshotReply"
        case .observed(.yieldedToOldTerm): "zzCheckOldTerm"
        case .violation(.vote(.twice)): "zzCheckOneVote"
        case .violation(.vote(.inOldTerm)), .violation(.vote(.forOlderLog)),
            .observed(.misstatedLog):
            "zzCheckGrant"
        case .violation(.vote), .violation(.log(.leadsWithoutCommitted)), .observed(.keptLeading):
            "zzCheckElection"
        case .violation(.log(.acceptedStaleAppend)), .violation(.log(.acceptedMismatch)):
            "zzCheckAppend"
        case .violation(.log(.differs)): "zzCheckLogMatching"
        case .observed(.keptConflictingEntries): "zzCheckSnapshot"
        case .observed(.stayedCandidate): "zzCheckCandidate"
        case .violation(.log), .observed(.snapshotWentBack), .observed(.acknowledgedEntryLost):
            "zzCheckDeletion"
        case .violation(.commit(.olderTerm)): "zzCheckCommitTerm"
        case .violation(.commit), .observed(.acceptedOtherEntry),
            .observed(.leaderCommittedBeyondLog), .observed(.committedUnsaved):
            "zzCheckCommit"
        case .violation(.service), .observed(.appliedAfterSnapshot): "zzCheckApplying"
        case .violation, .observed(.timerNeverExpired), .problem, .stall, .endlessMessages, .store:
            nil
        }
    }
}

/// One of our own Go files, which gofmt has formatted.
private struct GoFile {
    let imports: [String]
    /// Everything after the imports.
    let declarations: String

    init(_ text: String) {
        let start = text.offset(of: "\nimport ") == nil ? "package " : "import "
        let lines = text.split(separator: "\n", omittingEmptySubsequences: false)
            .drop { !$0.hasPrefix(start) }
        let header = lines.first == "import (" ? lines.prefix { $0 != ")" } : lines.prefix(1)
        imports = header.filter { $0.hasSuffix("\"") }
            .map { String($0.trimmingPrefix("import ").trimmingPrefix("\t")) }
        declarations = lines.dropFirst(header.count).drop { $0 == ")" || $0.isEmpty }.dropLast()
            .joined(separator: "\n")
    }
}

extension ClusterCommand {
    /// The call of a method in `gotest_commands.go`.
    fileprivate func goCall(tick: Int) -> String {
        func call(_ method: String, _ arguments: String...) -> String {
            "\(method)(\((arguments + nodes.map(\.goNumber)).joined(separator: ", ")))"
        }
        return switch self {
        case .step: "step()"
        case .idle: "idle()"
        case .partial(let command, _): command.goCall(tick: tick)
        case .tick(_, let count): call("tick", "\(count)")
        case .tickUntilSent: "tickUntilSent()"
        case .timeout: call("timeout")
        case .run(let milliseconds, _): call("run", "\(max(1, milliseconds / tick))")
        case .elect: call("elect")
        case .settle: call("settle")
        case .recover(let commits): "recover(\(commits))"
        case .stabilize(_, let commits): call("stabilize", "\(commits)")
        case .burst(let node, let count): "burst(\(node?.goNumber ?? "c.leader()"), \(count))"
        // These libraries have no goroutines to pause.
        case .pause, .resume, .crashBeforeWrite, .task, .batch: "tick(0)"
        case .propose(let node, _): "propose(\(node?.goNumber ?? "c.leader()"))"
        case .message(.hold, let selection): "delay(1<<30, \(selection.goCall))"
        case .message(.release, let selection): "delay(0, \(selection.goCall))"
        case .message(.delay(let milliseconds), let selection):
            "delay(\(max(1, milliseconds / tick)), \(selection.goCall))"
        case .message(let action, let selection): "\(action)(\(selection.goCall))"
        case .crash: call("crash")
        case .restart: call("restart")
        case .compact: call("compact")
        case .partition(let groups):
            "partition(\(groups.map(\.goSlice).joined(separator: ", ")))"
        case .isolate(let node): "setLinks(\(node.goNumber), true)"
        case .link(let from, let to, let isCut):
            "setLink(\(from.goNumber), \(to.goNumber), \(isCut))"
        case .heal(let node): node.map { "setLinks(\($0.goNumber), false)" } ?? "heal()"
        }
    }
}

extension MessageSelection {
    fileprivate var goCall: String {
        switch self {
        case .one(let from, let to, 0): "c.oldest(\(from.goNumber), \(to.goNumber))"
        case .one(let from, let to, let position):
            "c.nth(\(position + 1), \(from.goNumber), \(to.goNumber))"
        case .to(let node): "c.allTo(\(node.goNumber))"
        case .from(let node): "c.allFrom(\(node.goNumber))"
        }
    }
}

extension NodeID {
    fileprivate var goNumber: String { "\(rawValue)" }
}

extension NodeSet {
    fileprivate var goSlice: String { "[]uint64{\(map(\.goNumber).joined(separator: ", "))}" }
}

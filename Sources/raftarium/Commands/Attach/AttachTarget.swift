import AttachCore
import AttachGo
import AttachProcess
import AttachReports
import AttachTrials
import Localization
import Narrators
import Platform

/// What the user asked to attach: a Go package that we build an adapter for, or their own adapter.
struct AttachTarget {
    private enum Source {
        case go(GoProject, fields: [String: String])
        case shellCommand(String)
    }

    /// The folder or the command, as the user typed it.
    let name: String
    private var source: Source
    /// The last stage to test; nil for the last one with a sign of its code.
    var stage: Stage?

    init(folder: String?, command: String?, fields: [String: String]) throws(AttachTargetError) {
        name = folder ?? command ?? ""
        do throws(GoError) {
            source =
                folder == nil
                ? .shellCommand(name) : .go(try GoProject(folder: name), fields: fields)
        } catch {
            throw AttachTargetError(error)
        }
    }

    /// Has Go fetch a newer release if this code needs one.
    mutating func upgradeGo() throws(AttachTargetError) {
        guard case .go(var project, let fields) = source, let upgrade = GoUpgrade(for: project)
        else { return }
        project.environment = try GoUpgradeRun(upgrade: upgrade).run()
        source = .go(project, fields: fields)
    }

    /// The raftstore of the same checkout; nil unless it has been written.
    var store: AttachTarget? {
        guard case .go(let project, let fields) = source, case .written(let store) = project.store
        else { return nil }
        var target = self
        target.source = .go(store, fields: fields)
        return target
    }

    /// Why the raftstore does not run with this target, or how it would; nil unless it is TinyKV's.
    var storeNote: String? {
        guard case .go(let project, _) = source else { return nil }
        return switch project.store {
        case nil: nil
        case .absent: say("cli.attach.store.absent")
        case .unwritten: say("cli.attach.store.unwritten")
        case .written: say("cli.attach.store.separate")
        }
    }

    /// Nil if no Go test can be written for this kind of code.
    var testWriter: GoTestWriter? {
        if case .go(let project, _) = source { GoTestWriter(for: project) } else { nil }
    }

    /// Builds the code as it is now, starts it, and finds out how far it has come.
    /// - Parameter seconds: how long the user wants to wait for a search; nil for no limit.
    func launch(seconds: Int?) throws(AttachTargetError) -> Attachment {
        var built: GoAdapter?
        if case .go(var project, let fields) = source {
            project.requestedStage = stage
            do { built = try project.build(fields: fields) } catch {
                throw AttachTargetError(error)
            }
        }
        let adapter: AdapterProcess
        do {
            adapter = try AdapterProcess(
                command: built?.command ?? [
                    "/bin/sh", "-c", AttachTarget.replacingShell(in: name),
                ],
                sourceFolder: built?.sourceFolder ?? FileManager.default.currentDirectoryPath,
                isBuiltIn: built != nil)
        } catch {
            throw AttachTargetError(error)
        }
        // The trial of the stages takes correct code a fraction of a second.
        let end = seconds.map { realMicroseconds() + max($0, 10) * 1_000_000 } ?? .max
        let probe = StageProbe(adapter, chosen: stage) {
            realMicroseconds() > end || Task.isCancelled
        }
        let attachment = Attachment(adapter: adapter, probe: probe, built: built)
        attachment.storeNote = storeNote
        try attachment.checkAdapter()
        return attachment
    }

    /// Makes the last command of a list such as `cd sub && ./adapter` replace the shell, so that
    /// the watchdog measures the adapter.
    static func replacingShell(in command: String) -> String {
        var (start, depth, previous): (String.Index, Int, Character) = (command.startIndex, 0, " ")
        var quote: Character?
        for (index, character) in zip(command.indices, command) {
            defer { previous = previous == "\\" ? " " : character }
            if previous == "\\", quote != "'" { continue }
            if quote != nil {
                quote = character == quote ? nil : quote
                continue
            }
            if "'\"`".contains(character) { quote = character }
            depth += character == "(" ? 1 : character == ")" ? -1 : 0
            let endsCommand = character == ";" || character == "&" && previous == "&"
            let rest = command[index...].dropFirst()
            if endsCommand, depth == 0, !rest.allSatisfy(\.isWhitespace) { start = rest.startIndex }
        }
        let last = command[start...].drop(while: \.isWhitespace)
        return last.hasPrefix("exec ") || last.hasPrefix("(")
            ? command : command[..<start] + "exec env " + last
    }
}

/// A running adapter, and the stage that its Raft has reached.
final class Attachment {
    let adapter: AdapterProcess
    let probe: StageProbe
    /// How what is tested relates to TinyKV's raftstore.
    var storeNote: String?
    /// Keeps the adapter's program on disk, so that it can be started again.
    fileprivate let built: GoAdapter?

    fileprivate init(adapter: AdapterProcess, probe: StageProbe, built: GoAdapter?) {
        (self.adapter, self.probe, self.built) = (adapter, probe, built)
    }

    var setup: AttachSetup { probe.setup }

    var hasOwnAdapter: Bool { built == nil }

    /// A process that reports the lines that run. For Go, that takes another build.
    lazy var tracer: Tracer = {
        var tracer = Tracer()
        guard let built else {
            tracer.adapter = adapter.greeting.canTrace ? try? adapter.sibling() : nil
            return tracer
        }
        do {
            let (command, map) = try built.buildTraced()
            tracer.adapter = try AdapterProcess(
                command: command, sourceFolder: built.sourceFolder, isBuiltIn: true)
            tracer.map = map
        } catch {
            var reason = (error as? AdapterError).map { AttachTargetError($0).message }
            if let error = error as? GoError { reason = AttachTargetError(error).message }
            if case GoError.incompatible(let output) = error { reason = output }
            let line = reason?.split(separator: "\n").first { !$0.hasPrefix("#") } ?? ""
            tracer.problem = say(
                "source.notTraced", "reason" => PrintedOutput.line(String(line), limit: 300))
        }
        let here = FileManager.default.currentDirectoryPath + "/"
        tracer.folder = String((built.sourceFolder + "/").trimmingPrefix(here))
        return tracer
    }()

    /// What is tested and what is not.
    var notes: [String] {
        AttachNarrator(l10n).notes(adapter.greeting, probe) + (storeNote.map { [$0] } ?? [])
            + (built?.lacksPausePoints == true ? [say("cli.attach.noPauses")] : [])
    }

    /// - Throws: if the adapter itself has broken, so that its answers mean nothing.
    func checkAdapter() throws(AttachTargetError) {
        if let error = adapter.error { throw AttachTargetError(error) }
    }
}

/// Why the user's code cannot be built or run.
struct AttachTargetError: Error {
    /// May have several lines, with Go's own text.
    let message: String

    init(message: String) { self.message = message }

    init(_ error: AdapterError) {
        let narrator = AttachNarrator(l10n)
        switch error {
        case .launch(let error) where error.code == EACCES && error.path.hasSuffix("/adapter"):
            message = say("cli.attach.noExec", "path" => error.path)
        case .limit(.outsideWait, let problem):
            message = say("cli.attach.limit.outsideWait", "place" => problem.locations.first ?? "?")
        case .limit(let limit, let problem):
            let culprit: String = say(limit == .adapter ? "cli.attach.adapter" : "cli.attach.code")
            message =
                narrator.sentence(problem, culprit) + "\n"
                + say(.member(limit.rawValue, of: "cli.attach.limit"))
        case .launch(let error): message = AttachTargetError.message(error)
        case .protocolViolation(let error): message = narrator.message(error)
        case .refused(let reason): message = reason
        case .unanswered(let seconds): message = say("cli.attach.unanswered", "seconds" => seconds)
        case .noGreeting(let problem, let output):
            let sentence = narrator.sentence(problem, say("cli.attach.adapter"))
            let lines = output.split(separator: "\n").suffix(20).map(String.init)
            message =
                ([say("cli.attach.noGreeting", "problem" => sentence)]
                + (lines.count > 1 ? lines : [])
                + (problem.kind == .deadlock ? [say("cli.attach.flush")] : []))
                .joined(separator: "\n")
        }
    }

    init(_ fault: AdapterFault) { message = AttachNarrator(l10n).message(fault) }

    init(_ error: GoError) {
        message =
            switch error {
            case .noGo(let required): say("cli.attach.noGo", "required" => "\(required)")
            case .oldGo(let found, let required):
                say("cli.attach.oldGo", "found" => "\(found)", "required" => "\(required)")
            case .goFailed(let output): say("cli.attach.goFailed", "output" => output)
            case .noFolder(let path): say("cli.attach.noFolder", "folder" => path)
            case .noPackage(let folder): say("cli.attach.noPackage", "folder" => folder)
            case .severalPackages(let folders):
                say("cli.attach.severalPackages", "folders" => folders.joined(separator: "\n  "))
            case .compile(let output): say("cli.attach.doesNotCompile", "output" => output)
            case .missingDependencies(let output):
                say("cli.attach.missingDependencies", "output" => output)
            case .incompatible(let output): say("cli.attach.incompatible", "output" => output)
            case .notInStandIn(let output): say("cli.attach.store.notInStandIn", "output" => output)
            case .machine(let output): say("cli.attach.limit.machine") + "\n" + output
            case .skeleton: say("cli.attach.store.skeleton")
            case .applyWorker(let place): say("cli.attach.store.applyWorker", "place" => place)
            case .unknownField(_, []): say("cli.attach.noFields")
            case .unknownField(let name, let known):
                say("cli.attach.noField", "name" => name, "known" => known.joined(separator: ", "))
            case .system(let error): AttachTargetError.message(error)
            }
    }

    private static func message(_ error: LaunchError) -> String {
        say("cli.attach.cannotLaunch", "path" => error.path, "reason" => error.reason)
    }
}

import ArgumentParser
import AttachCore
import Localization
import Narrators
import Platform

/// `raftarium attach`: runs the user's own Raft code as the nodes, on the screen or under a fuzzer.
struct AttachCommand: ParsableCommand, ValidatedCommand {
    static let configuration = CommandConfiguration(named: "attach")

    enum Faults: String, CaseIterable, ExpressibleByArgument { case lab, all }
    enum Layer: String, CaseIterable, ExpressibleByArgument { case raft, raftstore }

    @Argument(help: .say("cli.attach.folder"), completion: .directory)
    var folder: String?

    @Option(help: ArgumentHelp(say("cli.attach.command"), valueName: "program"))
    var command: String?

    @Option(help: .say("cli.attach.layer"))
    var layer: Layer?

    @Option(help: .say("cli.attach.stage"))
    var stage: Stage?

    @Option(help: .say("cli.attach.nodes"))
    var nodes: Int?

    @Option(help: .say("cli.attach.seed"))
    var seed: Int?

    @Flag(help: .say("cli.attach.fuzz"))
    var fuzz = false

    @Option(help: .say("cli.attach.seconds"))
    var seconds: Int?

    @Option(help: .say("cli.attach.runs"))
    var runs: Int?

    @Flag(help: .say("cli.attach.keepGoing"))
    var keepGoing = false

    @Option(help: .say("cli.attach.jobs"))
    var jobs: Int?

    @Option(help: .say("cli.attach.faults"))
    var faults: Faults?

    @Option(help: ArgumentHelp(say("cli.attach.ignore"), valueName: "rule"))
    var ignore: [String] = []

    @Option(help: ArgumentHelp(say("cli.attach.field"), valueName: "name=field"))
    var field: [String] = []

    @Option(help: ArgumentHelp(say("cli.attach.replay"), valueName: "file"), completion: .file())
    var replay: String?

    @Option(help: ArgumentHelp(say("cli.attach.test"), valueName: "file"), completion: .file())
    var test: String?

    @Option(help: ArgumentHelp(say("cli.attach.save"), valueName: "file"), completion: .file())
    var save: String?

    @Flag(help: .say("cli.attach.source"))
    var source = false

    @Flag(help: .say("cli.attach.json"))
    var json = false

    @OptionGroup var appearance: AppearanceOptions

    var ignoredRules: Set<String> {
        Set(ignore.flatMap { $0.split(separator: ",") }.map(String.init))
    }

    /// The seconds for fuzzing; nil if they are not limited.
    var timeLimit: Int? {
        seconds ?? (fuzz && runs == nil ? AttachRun.defaultSeconds : nil)
    }

    private var fields: [String: String] {
        let pairs = field.map { $0.split(separator: "=").map(String.init) }.filter { $0.count == 2 }
        return Dictionary(pairs.map { ($0[0], $0[1]) }) { $1 }
    }

    func validateOptions() throws {
        try reject(say("cli.attach.oneTarget"), if: (folder == nil) == (command == nil))
        try validateModes()
        try check("--nodes", nodes, in: AttachSetup.nodeCounts)
        try check("--seed", seed, in: 0...1_000_000_000)
        try check("--seconds", seconds, in: 1...1_000_000)
        try check("--runs", runs, in: 1...1_000_000_000)
        try check("--jobs", jobs, in: 1...256)
        if let rule = ignoredRules.subtracting(AttachFinding.ruleNames).min() {
            let question = NameSuggestion.question(for: rule, among: AttachFinding.ruleNames)
            throw ValidationError(
                say("cli.attach.noRule", "rule" => rule) + (question.map { " " + $0 } ?? ""))
        }
        if let wrong = field.first(where: { $0.split(separator: "=").count != 2 }) {
            throw ValidationError(say("cli.attach.badField", "text" => wrong))
        }
        try reject(say("cli.attach.badTest"), if: test?.hasSuffix("_test.go") == false)
    }

    /// Rejects options that would have no effect.
    private func validateModes() throws {
        try reject(say("cli.attach.fuzzOrReplay"), if: fuzz && replay != nil)
        let forFuzzing = [
            ("--seconds", seconds != nil), ("--runs", runs != nil), ("--faults", faults != nil),
            ("--keep-going", keepGoing), ("--jobs", jobs != nil), ("--stage", stage != nil),
        ]
        let forReports = [("--json", json), ("--test", test != nil), ("--save", save != nil)]
        let unused = fuzz ? [] : replay == nil ? forFuzzing + forReports : forFuzzing
        if let (name, _) = unused.first(where: \.1) {
            throw ValidationError(say("cli.attach.needsFuzz", "option" => name))
        }
        try reject(say("cli.attach.ownNodes"), if: nodes != nil && (fuzz || replay != nil))
        try reject(say("cli.attach.ownSeed"), if: seed != nil && replay != nil)
        try reject(say("cli.attach.noFields"), if: command != nil && !field.isEmpty)
        try reject(say("cli.attach.store.noLayers"), if: command != nil && layer != nil)
        try reject(say("cli.attach.needsSave"), if: source && save == nil)
        try reject(say("cli.attach.sameFile"), if: test != nil && test == save)
    }

    func run() throws {
        do {
            try attach()
        } catch let error as AttachTargetError {
            showProgress(nil)
            throw reportError(error.message.replacing("\t", with: "    "))
        }
    }

    private func attach() throws {
        let start = realMicroseconds()
        try checkOutputFiles()
        let script = try replay.map(AttachScript.init)
        let isReporting = fuzz || script != nil
        if !isReporting { try appearance.checkTerminal() }
        var target = try target(
            wantsStore: layer.map { $0 == .raftstore } ?? script?.hasStore ?? false)
        if test != nil, target.testWriter == nil { throw reportError(say("cli.attach.noTest")) }
        try target.upgradeGo()
        let attachment = try launch(target)
        let greeting = attachment.adapter.greeting
        if script?.hasStore == true, !greeting.hasStore {
            throw reportError(say("cli.attach.store.needed", "file" => replay ?? ""))
        }
        guard isReporting else {
            var setup = attachment.setup.timed(like: greeting)
            (setup.nodeCount, setup.seed) = (nodes ?? setup.nodeCount, seed ?? setup.seed)
            // The limit of the lab's tests for part 2C.
            if greeting.hasStore, attachment.probe.stage == .snapshots { setup.snapshotEvery = 10 }
            return try AttachScreen(target, attachment, appearance).show(
                Schedule(setup), ignoring: ignoredRules)
        }
        try AttachReporter(self, target, attachment, script).run(since: start)
    }

    private func target(wantsStore: Bool) throws -> AttachTarget {
        var target = try AttachTarget(folder: folder, command: command, fields: fields)
        target.stage = stage
        guard wantsStore, folder != nil else { return target }
        guard let store = target.store else {
            throw reportError(target.storeNote ?? say("cli.attach.store.noLayers"))
        }
        return store
    }

    func launch(_ target: AttachTarget) throws(AttachTargetError) -> Attachment {
        let progress = WaitingLine { [name = target.name, folder] seconds in
            seconds < 5 || folder == nil
                ? say("cli.attach.building", "name" => name)
                : say("cli.attach.stillBuilding", "seconds" => seconds)
        }
        defer { progress.end() }
        return try target.launch(seconds: timeLimit)
    }

    /// Fails before the search if its result could not be saved.
    private func checkOutputFiles() throws {
        for file in [test, save].compactMap(\.self) {
            if FileManager.default.fileExists(atPath: file) {
                throw reportError(say("cli.attach.exists", "file" => file))
            }
            guard access(URL(fileURLWithPath: file).deletingLastPathComponent().path, W_OK) == 0
            else {
                let reason = SystemError(code: errno)
                throw reportError(say("cli.file.unwritable", "file" => file, "reason" => reason))
            }
        }
    }
}

extension Stage: ExpressibleByArgument {}

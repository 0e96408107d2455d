import ArgumentParser
import ContentLibrary
import Localization
import Narrators
import Platform
import RaftSim
import Visualizer

/// A script and its origin: a file, standard input, a scenario from the library, or the
/// newest recording.
struct ScriptSource {
    /// Its name in error messages.
    let name: String
    let text: [UInt8]
    private(set) var session: Session
    /// Whether the program recorded it.
    let isRecording: Bool
    /// The incomplete last line of a recording whose writer was killed. It is left out of `text`.
    let unfinishedLine: String?
    /// The name of the lesson; nil if the script is not from the library.
    private(set) var lessonName: String?

    /// The alias for the newest recording, unless a file has that name.
    private static let newest = "last"

    private static var stories: [Scenario] {
        Bug.allCases.map { ScenarioLibrary.story(of: $0.name) }
    }

    static func isStory(_ name: String) -> Bool { stories.contains { $0.path == name } }

    /// Resolves the alias `last` to a path.
    static func path(of name: String) -> String {
        guard name == newest, !FileManager.default.fileExists(atPath: name) else { return name }
        return StateFolder().latestRecording()?.path ?? name
    }

    /// Reads and parses a script.
    /// - Parameter others: words that could have been meant instead of a file, such as subcommands.
    /// - Throws: `ExitCode(2)` after printing every error.
    static func load(
        _ name: String, others: [String] = [], admitsAbsentNodes: Bool = false
    ) throws -> ScriptSource {
        let isLatest: Bool = name != path(of: name)
        let name = path(of: name)
        if isLatest, !FileManager.default.fileExists(atPath: name) {
            throw reportError(say("cli.file.latestIsGone", "file" => name))
        }
        // A folder, such as an exported site, doesn't hide the lesson that it is named after.
        if !TextFile.isRegular(name), let scenario = ScenarioLibrary.named(name) {
            return try ScriptSource(scenario)
        }
        if !FileManager.default.fileExists(atPath: name), name != "-" {
            if name == newest {
                throw reportError(say("cli.resume.none", "folder" => StateFolder().recordings.path))
            }
            if let story = stories.first(where: { $0.path == name }) {
                return try ScriptSource(name: name, text: Array(story.text.utf8))
            }
            if let scenario = ScenarioLibrary.titled(name) { return try ScriptSource(scenario) }
            let names =
                name.hasPrefix("stories/")
                ? stories.map(\.path) : ScenarioLibrary.all.map(\.name) + others
            let advice =
                NameSuggestion.question(for: name, among: names) ?? say("cli.suggestion.scenarios")
            throw reportError(say("cli.file.noSuchText", "name" => name, "advice" => advice))
        }
        return try ScriptSource(
            name: ScriptFile.name(of: name), text: try ScriptFile.bytes(of: name),
            admitsAbsentNodes: admitsAbsentNodes)
    }

    init(_ scenario: Scenario) throws {
        try self.init(name: scenario.name, text: Array(scenario.text.utf8))
        lessonName = scenario.name
    }

    /// A lesson in another language; any other script as it is.
    func translated(with catalog: MessageCatalog) throws -> ScriptSource {
        guard catalog.translation != nil, let lesson = lessonName.flatMap(ScenarioLibrary.named)
        else { return self }
        var source = try ScriptSource(name: name, text: Array(lesson.text(in: catalog).utf8))
        source.lessonName = lessonName
        return source
    }

    init(name: String, text: [UInt8], admitsAbsentNodes: Bool = false) throws {
        self.name = name
        var text = text
        isRecording = Recorder.wrote(text)
        let (end, isWhole) = Recorder.unfinishedEnd(of: text)
        let lastLine = end.map { String(decoding: text[$0...], as: UTF8.self) }
        if let end, !isWhole { text.removeSubrange(end...) }
        self.text = text
        unfinishedLine = isWhole ? nil : lastLine
        do {
            session = try SessionParser(file: name, admitsAbsentNodes: admitsAbsentNodes)
                .parse(text)
        } catch {
            ParseErrorFormatter(l10n).messages(error).forEach(printError)
            if let version = Recorder.newerWriter(of: text) {
                printError(say("cli.file.newer", "file" => name, "version" => version))
            }
            throw ExitCode(2)
        }
        warnOfAbsentNodes()
        guard let lastLine else { return }
        printError(
            say(
                isWhole ? "cli.file.unfinishedButWhole" : "cli.file.unfinished",
                "file" => name, "line" => lastLine))
    }

    /// Earlier versions accepted a `focus` on a node that doesn't exist, so it is not an error.
    private func warnOfAbsentNodes() {
        let count: Int = session.lines.reduce(1) { count, line in
            switch line.command {
            case .cluster(let plan): max(count, plan.nodes)
            case .add(let node): max(count, Int(node.rawValue))
            default: count
            }
        }
        for line in session.lines {
            guard case .narration(let narration) = line.command,
                let node = narration.focus?.absentNode(among: count)
            else { continue }
            printError(
                say(
                    "cli.file.focusOnAbsentNode",
                    "file" => name, "line" => line.number, "node" => node, "last" => NodeID(count)))
        }
    }

    /// The limits for a run: a recording may hold hours of work; any other script must end soon.
    var limits: HistoryLimits { limits(printsJSON: false) }

    func limits(printsJSON: Bool) -> HistoryLimits {
        isRecording ? .ofRecording : ProcessMemory.scriptLimits(printsJSON: printsJSON)
    }

    /// Whether it stays on its engine, in this release and the next, if a recorder appends to it.
    var hasFixedEngine: Bool {
        guard session.plan?.isEngineInferred == true else { return session.namedEngine != nil }
        return isRecording || session.isRecorded
    }

    /// The same script without what only a recording may keep.
    var published: ScriptSource {
        var source = self
        source.session = PrintedOutputFilter.published(session)
        return source
    }

    /// What `export --recording` writes.
    /// - Throws: `ExitCode(1)` after printing the line that failed, if the copy needs a replay.
    func copyOfRecording() throws -> RecordingCopy {
        let copy = RecordingCopy(of: text, session: session, isSigned: isRecording) { try? run() }
        guard let copy else { throw ExitCode(1) }
        return copy
    }

    /// The same script on another engine.
    func running(on engine: Engine) -> ScriptSource {
        var source = self
        source.session.run(on: engine)
        return source
    }

    /// The same script under the current version of the rule set that `--rules` names, if any.
    /// - Throws: `ExitCode(2)` for a recording, or if the script's options do not allow the rules.
    func running(under rules: RuleSet?) throws -> ScriptSource {
        guard let rules else { return self }
        var source = self
        for (index, line) in session.lines.enumerated() {
            guard case .cluster(var plan) = line.command else { continue }
            // Digests and positions hold only on the engine that made them.
            if plan.options.rules == rules, isRecording || session.isRecorded { continue }
            guard !isRecording else {
                let own = plan.options.rules.rawValue
                throw reportError(say("cli.file.hasRules", "file" => name, "rules" => own))
            }
            plan.run(on: .newest)
            do { try plan.adopt(rules) } catch {
                throw reportError("\(name):\(line.number): \(ErrorFormatter(l10n).message(error))")
            }
            source.session.lines[index].command = .cluster(plan)
        }
        source.session.labelCaptions(writtenFor: session, limits: limits)
        return source
    }

    /// - Throws: `ExitCode(2)` if the script created no cluster.
    func checkCluster(_ runner: SessionRunner) throws {
        guard runner.history == nil else { return }
        throw reportError(say("cli.file.noCluster", "file" => name))
    }

    /// Refuses an observed cluster, which cannot run a changed script.
    /// - Parameter status: by default, the exit code for a script that cannot be improved.
    func checkSimulated(_ runner: SessionRunner, status: Int32 = 1) throws {
        try checkCluster(runner)
        guard let world = runner.history?.world else { return }
        do {
            _ = try SimulatorAccess(to: world)
        } catch {
            throw reportError("\(name): \(ErrorFormatter(l10n).message(error))", status: status)
        }
    }

    /// Runs the script.
    /// - Parameter isLimited: false to run without limits, as when the user resumes a recording.
    /// - Throws: `ExitCode(1)` after printing the line that failed.
    func run(isLimited: Bool = true) throws -> Walkthrough {
        let progress = OpeningProgress(of: self)
        defer { progress.end() }
        do {
            return try Walkthrough(
                session, limits: isLimited ? limits : nil, progress: progress.show)
        } catch {
            throw reportFailure(error.reason, in: name, line: error.line)
        }
    }
}

/// Prints why a line of a script failed, and returns `ExitCode(1)` to throw after it.
func reportFailure(_ failure: SessionRunner.Failure, in file: String, line: Int) -> ExitCode {
    reportError("\(file):\(line): \(ErrorFormatter(l10n).message(failure))", status: 1)
}

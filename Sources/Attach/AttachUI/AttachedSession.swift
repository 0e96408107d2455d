import AttachCore
import AttachReports
import Controls
import Debugger
import Localization
import Narrators
import RaftSim
import UIState
import Visualizer

/// Connects the screen to the user's code: its keys and commands, its findings, and rebuilding.
///
/// It is `Sendable` only because the model is. The main loop is its only caller.
package final class AttachedSession: ClusterBackend, BackendFacts, @unchecked Sendable {
    package typealias Build = () throws(AttachedCode.BuildFailure) -> AttachedCode

    private(set) var runner: AttachedRunner
    package var facts: any BackendFacts { self }
    package var nodes: (any AttachedNodes)? { runner }
    var driver: ClusterDriver { runner.driver }

    private let name: String
    private let arguments: String
    private let startBuild: () -> BackgroundBuild
    private var showsIntroduction: Bool
    private var runningBuild: BackgroundBuild?
    /// The branch on which the user has last been at a failure.
    private var openedBranch: BranchID?
    /// The driver's counts when the user was last told about findings and departures.
    private var announced = (steps: 0, departures: 0, finding: ObservedMisstep?.none)
    /// A session that the last build could not finish. It is retried unless the user has moved on.
    private var unfinished: (replay: SessionReplay, stepCount: Int)?

    /// Runs a schedule, and returns a model that shows its end.
    /// - Parameters:
    ///   - name: the folder or the command.
    ///   - isCommand: whether `name` is a command.
    ///   - showsNotes: whether a page with the code's notes opens first.
    ///   - inBackground: starts a build without waiting for it; nil to wait instead.
    ///   - build: builds and starts the code as it is now.
    package static func model(
        of code: AttachedCode, named name: String, isCommand: Bool = false,
        after schedule: Schedule, ignoring rules: Set<String> = [], showsNotes: Bool,
        _ l10n: Localizer, inBackground: ((@escaping Build) -> BackgroundBuild)? = nil,
        build: @escaping Build
    ) throws(AttachedCode.BuildFailure) -> Model {
        let driver = ClusterDriver(code, schedule.setup, ignoring: rules, l10n)
        do {
            let runner = try driver.newSession(after: schedule.commands)
            var model = Model(runner: runner, otherwise: ClusterSetup())
            model.backend = AttachedSession(
                driver, name: name, isCommand: isCommand, showsNotes: showsNotes
            ) { inBackground?(build) ?? BackgroundBuild(build) }
            model.state.highlightChanges()
            return model
        } catch {
            throw AttachedCode.BuildFailure(error.message(l10n))
        }
    }

    private init(
        _ driver: ClusterDriver, name: String, isCommand: Bool, showsNotes: Bool,
        startBuild: @escaping () -> BackgroundBuild
    ) {
        arguments =
            (isCommand ? "--command " : "") + ShellWord.quoted(name)
            + (driver.setup.hasStore && !isCommand ? " --layer raftstore" : "")
        (runner, self.name, self.startBuild) = (AttachedRunner(driver), name, startBuild)
        showsIntroduction = showsNotes
    }

    package func catchUp(_ model: inout Model) -> Bool {
        driver.longTask = model.source?.longTask
        if model.world.stoppingFinding != nil { openedBranch = model.history.current }
        // A new page would interrupt a line that is being typed.
        if let build = runningBuild, model.modes.prompt == nil {
            if let outcome = build.outcome() {
                runningBuild = nil
                replay(on: outcome, in: &model)
                return true
            }
            if model.input.notice == nil, !announce(in: &model) {
                showBuilding(in: &model)
                return true
            }
        }
        guard showsIntroduction else { return announce(in: &model) }
        showsIntroduction = false
        let l10n = model.l10n
        let keys = l10n.say(
            "live.keys",
            "step" => l10n.key(.stepForward), "back" => l10n.key(.stepBack),
            "timeout" => l10n.key(.campaign),
            "why" => l10n.key(.why), "rebuild" => l10n.key(.rebuild))
        // A folder or a command would leave no room for the keys in the title row.
        let title = l10n.say(
            "live.title", "name" => PrintedOutput.line(driver.greeting.name, limit: 24))
        var welcome = page(title, driver.code.notes + ["", keys])
        welcome.isWelcome = true
        model.open(welcome)
        _ = announce(in: &model)
        return true
    }

    @discardableResult
    package func announce(in model: inout Model) -> Bool {
        let (l10n, before) = (model.l10n, announced)
        let finding = model.world.missteps.last
        announced = (driver.stepCount, driver.departures, finding)
        if let failure = runner.failure.take() {
            model.state.pause()
            model.state.showError(failure.message(l10n))
        } else if driver.departures > before.departures {
            model.state.pause()
            model.state.showError(l10n.say("live.notRepeatable"))
        } else if driver.stepCount > before.steps, model.world.stoppingFinding != nil {
            model.state.showFailedStore()
            let keys = (l10n.key(.why), l10n.key(.rebuild), l10n.key(.overrule))
            // The headline has the finding.
            model.state.showNotice(
                l10n.say(
                    "live.afterFinding", "why" => keys.0, "rebuild" => keys.1, "goOn" => keys.2))
        } else if let finding, finding.isDoubtful, finding != before.finding,
            driver.stepCount > before.steps
        {
            model.state.showNotice(l10n.say("live.warning", "finding" => finding.says))
        } else {
            return false
        }
        return true
    }

    // MARK: Starting over

    package var isBuilding: Bool { runningBuild != nil }

    /// Starts a build. Until it ends, the session goes on with the code that it has.
    package func requestBuild(in model: inout Model) {
        model.state.pause()
        runningBuild?.cancel()
        runningBuild = startBuild()
        showBuilding(in: &model)
    }

    package func cancelBuild(in model: inout Model) {
        runningBuild.take()?.cancel()
        model.state.showNotice(model.l10n.say("live.buildCanceled"))
    }

    private func showBuilding(in model: inout Model) {
        model.state.showNotice(model.l10n.say("live.building", "name" => name))
    }

    private func replay(on outcome: BackgroundBuild.Outcome, in model: inout Model) {
        let l10n = model.l10n
        model.state.pause()
        model.state.clearNotice()
        let code: AttachedCode
        do { code = try outcome.get() } catch {
            let lines = error.message.split(separator: "\n", omittingEmptySubsequences: false).map(
                String.init)
            let advice = l10n.say("live.buildAgain", "key" => l10n.key(.rebuild))
            return model.open(page(l10n.say("live.buildFailed"), lines + ["", advice]))
        }
        let kept = unfinished?.stepCount == driver.stepCount ? unfinished?.replay : nil
        guard let replay = kept ?? SessionReplay(model.runner, opened: openedBranch) else { return }
        let new = ClusterDriver(code, driver.setup, ignoring: driver.ignoredRules, l10n)
        new.longTask = driver.longTask
        do {
            let result = try replay.run(on: new, arguments: arguments, l10n)
            let notes = code.notes == driver.code.notes ? [] : [""] + code.notes
            // The first build outlives the screen, so it would keep its process until the end.
            driver.code.adapter.stop()
            driver.code.tracer.adapter?.stop()
            let moved = (model.source as? SourceDebugger)?.moveBreakpoints(
                from: driver.code.tracer.map, to: code.tracer.map, l10n)
            show(result.runner, of: new, in: &model)
            unfinished = result.isCutShort ? (replay, new.stepCount) : nil
            let warning = new.departures > 0 ? [l10n.say("live.notRepeatable")] : []
            let verdict = result.verdict + warning + (moved ?? []) + notes
            model.open(page(l10n.say("live.rebuilt"), verdict))
        } catch .canceled {
            model.state.showNotice(l10n.say("live.buildCanceled"))
        } catch {
            model.open(page(l10n.say("live.buildFailed"), [error.message(l10n)]))
        }
    }

    /// Starts a new cluster of the same code.
    func restart(with setup: AttachSetup, in model: inout Model) {
        let new = ClusterDriver(driver.code, setup, ignoring: driver.ignoredRules, model.l10n)
        do {
            show(try new.newSession(), of: new, in: &model)
            model.state.showNotice(model.l10n.say("notice.newCluster", count: setup.nodeCount))
        } catch {
            model.state.showError(error.message(model.l10n))
        }
    }

    private func show(_ runner: SessionRunner, of new: ClusterDriver, in model: inout Model) {
        (self.runner, unfinished) = (AttachedRunner(new), nil)
        model.replaceSession(with: runner)
        announced = (new.stepCount, new.departures, model.world.missteps.last)
    }

    private func page(_ title: String, _ lines: [String]) -> TextPage {
        TextPage(
            title: PrintedOutput.line(title, limit: 200),
            lines: lines.map { PrintedOutput.line($0.replacing("\t", with: "    "), limit: 2_000) })
    }
}

extension ClusterDriver.Failure {
    func message(_ l10n: Localizer) -> String {
        switch self {
        case .session(let failure): ErrorFormatter(l10n).message(failure)
        case .adapter(let message): message
        case .canceled: l10n.say("source.canceled")
        }
    }
}

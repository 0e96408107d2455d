import AttachCore
import AttachProcess
import AttachUI
import Platform
import Synchronization
import Visualizer

/// Opens the screen with the user's code as the nodes, and records the session.
struct AttachScreen {
    private let target: AttachTarget
    private let attachment: Attachment
    private let appearance: AppearanceOptions

    init(_ target: AttachTarget, _ attachment: Attachment, _ appearance: AppearanceOptions) {
        (self.target, self.attachment, self.appearance) = (target, attachment, appearance)
    }

    /// Runs a schedule, and opens the screen at its end or its first failure.
    func show(_ schedule: Schedule, ignoring rules: Set<String>) throws {
        // After a report, the user has already read the notes.
        let showsNotes = schedule.commands.isEmpty
        if appearance.linear.isOn {
            for note in attachment.notes + attachment.tracer.omissions(l10n) where showsNotes {
                printOut(note)
            }
        } else {
            ControllingTerminal()?.replaceInput()
        }
        let isFolder = (try? FileManager.default.contentsOfDirectory(atPath: target.name)) != nil
        let start: ((@escaping AttachedSession.Build) -> BackgroundBuild)? =
            appearance.linear.isOn ? nil : { BuildTask.start($0) }
        var model: Model
        do throws(AttachedCode.BuildFailure) {
            model = try AttachedSession.model(
                of: attachment.code, named: target.name, isCommand: !isFolder, after: schedule,
                ignoring: rules, showsNotes: showsNotes && !appearance.linear.isOn, l10n,
                inBackground: start, build: build)
        } catch {
            throw reportError(error.message)
        }
        model.offerLibrary()
        try appearance.show(model)
    }

    private func build() throws(AttachedCode.BuildFailure) -> AttachedCode {
        do {
            return try target.launch(seconds: nil).code
        } catch {
            throw AttachedCode.BuildFailure(error.message)
        }
    }
}

/// Builds the user's code on another thread. Nothing else touches the new adapter until it is done.
private final class BuildTask: @unchecked Sendable {
    private let build: AttachedSession.Build
    private var outcome: BackgroundBuild.Outcome?
    /// Set after `outcome`.
    private let isDone = Atomic(false)

    private init(_ build: @escaping AttachedSession.Build) { self.build = build }

    static func start(_ build: @escaping AttachedSession.Build) -> BackgroundBuild {
        let state = BuildTask(build)
        let task = Task.detached {
            state.outcome = BackgroundBuild.Outcome(catching: state.build)
            state.isDone.store(true, ordering: .releasing)
        }
        return BackgroundBuild(
            outcome: { state.isDone.load(ordering: .acquiring) ? state.outcome : nil },
            cancel: task.cancel)
    }
}

extension Attachment {
    /// The closure also keeps the built program on disk.
    fileprivate var code: AttachedCode {
        var code = AttachedCode(adapter, notes: notes + tracer.omissions(l10n)) {
            self.adapter.error.map { AttachTargetError($0).message }
        }
        code.tracer = tracer
        return code
    }
}

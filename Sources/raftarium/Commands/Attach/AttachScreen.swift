import AttachCore
import AttachReports
import AttachUI
import Platform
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
            for note in attachment.notes where showsNotes { printOut(note) }
        } else {
            ControllingTerminal()?.replaceInput()
        }
        let isFolder = (try? FileManager.default.contentsOfDirectory(atPath: target.name)) != nil
        var model: Model
        do {
            model = try AttachedSession.model(
                of: attachment.code, named: target.name, isCommand: !isFolder, after: schedule,
                ignoring: rules, showsNotes: showsNotes && !appearance.linear.isOn, l10n,
                build: build)
        } catch {
            throw reportError(error.message)
        }
        try model.offerLibrary()
        try appearance.show(model, recorder: Recorder(folder: StateFolder()))
    }

    private func build() throws(AttachedCode.BuildFailure) -> AttachedCode {
        do {
            let code = try target.launch(seconds: nil).code
            // This one outlives the screen, so it would keep its process until the program ends.
            attachment.adapter.stop()
            return code
        } catch {
            throw AttachedCode.BuildFailure(error.message)
        }
    }
}

extension Attachment {
    /// The closure also keeps the built program on disk.
    fileprivate var code: AttachedCode {
        AttachedCode(adapter, notes: notes) {
            self.adapter.error.map { AttachTargetError($0).message }
        }
    }
}

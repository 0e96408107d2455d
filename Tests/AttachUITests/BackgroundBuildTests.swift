import AttachCore
import AttachUI
import Narrators
import TerminalUI
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("Rebuilding in the background")
final class BackgroundBuildTests {
    private var (isDone, isCanceled) = (false, false)
    private var model = Model()

    init() throws {
        let slow: (@escaping AttachedSession.Build) -> BackgroundBuild = { [unowned self] build in
            BackgroundBuild(
                outcome: { self.isDone ? BackgroundBuild.Outcome(catching: build) : nil },
                cancel: { self.isCanceled = true })
        }
        model = try AttachedSession.model(
            of: AttachedCode(ToyRaft()), named: "toy", after: Schedule(AttachSetup()),
            showsNotes: false, Localizer(), inBackground: slow
        ) { AttachedCode(ToyRaft()) }
        press(.character("U"))
    }

    private func press(_ key: Key) {
        model.handle(key)
        _ = model.backend.catchUp(&model)
    }

    @Test("the session goes on during a build, and is replayed after it")
    func responds() {
        press(.character("s"))
        #expect(
            model.history.stepCount == 2 && model.input.notice?.text.contains("building") == true)
        isDone = true
        _ = model.backend.catchUp(&model)
        #expect(model.screenText.contains("Rebuilt and replayed") && model.history.stepCount == 2)
    }

    @Test("ctrl-c cancels the build, and does not quit")
    func cancels() {
        press(.control("c"))
        isDone = true
        _ = model.backend.catchUp(&model)
        #expect(isCanceled && !model.hasQuit && model.modes.overlay == nil)
    }
}

/// A build of the user's code that may still be running.
package struct BackgroundBuild {
    package typealias Outcome = Result<AttachedCode, AttachedCode.BuildFailure>

    /// nil until the build has ended.
    let outcome: () -> Outcome?
    let cancel: () -> Void

    /// A build that runs when its outcome is first asked for, and blocks until it has ended.
    init(_ build: @escaping AttachedSession.Build) {
        self.init(outcome: { Outcome(catching: build) }, cancel: {})
    }

    package init(outcome: @escaping () -> Outcome?, cancel: @escaping () -> Void) {
        (self.outcome, self.cancel) = (outcome, cancel)
    }
}
